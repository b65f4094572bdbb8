//! Who is ready for which symptom, from the incidents that a class has handed in.

use lab_charts::Table;
use lab_incident::Symptom;
use lab_incident::readiness::Record;

use super::{ClassTable, Learner, Row};

impl ClassTable<'_> {
    pub fn has_incidents(&self) -> bool {
        self.rows.iter().any(|row| row.lesson.as_ref().is_some_and(|it| it.incident.is_some()))
    }

    /// A row for each learner, and a column for each symptom that somebody has tried.
    pub fn readiness_sheet(&self) -> Table {
        let records: Vec<Record> = self.learners.iter().map(|it| self.record_of(it)).collect();
        let is_tried = |symptom: &&Symptom| records.iter().any(|it| it.readiness(symptom).tries > 0);
        let symptoms: Vec<&Symptom> = Symptom::all().iter().filter(is_tried).collect();
        let header: Vec<&str> =
            ["Learner"].into_iter().chain(symptoms.iter().map(|it| it.title.as_str())).collect();
        let row = |(learner, record): (&Learner<'_>, &Record)| {
            let cell = |symptom: &&Symptom| match record.readiness(symptom) {
                readiness if readiness.tries == 0 => readiness.word().to_owned(),
                readiness => {
                    format!("{} ({} of {} solved)", readiness.word(), readiness.solved, readiness.tries)
                }
            };
            [learner.name.clone()].into_iter().chain(symptoms.iter().map(cell)).collect()
        };
        Table { rows: self.learners.iter().zip(&records).map(row).collect(), ..Table::new(&header) }
    }

    /// In the order of the hand-ins, and within one in the order of the learner's work.
    fn record_of(&self, learner: &Learner<'_>) -> Record {
        let key = learner.cells.iter().flatten().next().map(|cell| cell.row.learner_key());
        let mut rows: Vec<&Row> = self.rows.iter().filter(|row| Some(row.learner_key()) == key).collect();
        rows.sort_by_key(|row| row.handed_in_at());
        let mut record = Record::default();
        rows.into_iter().filter_map(|row| row.first_try.clone()).for_each(|it| record.add(it));
        record
    }
}
