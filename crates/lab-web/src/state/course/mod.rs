//! The learner's place in the course: the open lesson, its set, and the stored attempts.

pub(crate) mod attempts;
pub(crate) mod lesson;
pub(crate) mod lesson_set;
pub(crate) mod review;
pub(crate) mod short_address;
