//! Lessons, exams and the tools of a trainer.

mod course;
mod exam;
mod lessons;
mod marking;
mod scorm;
mod sets;
mod workshop;
