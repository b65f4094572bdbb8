//! The entries for the witness.

use lab_import::inventory::Kind;

use super::draft::{Draft, Readings, first_of, read_field, read_text, read_with, text};
use super::values::WITNESSES;

impl Draft<'_> {
    pub(super) fn add_witness(&mut self) {
        if !self.findings.describes_cluster() {
            let why = "a new cluster should always have a witness";
            return self.add("Witness", Vec::new(), &WITNESSES, "File share", why);
        }
        self.add(
            "Witness",
            self.read_witness(),
            &WITNESSES,
            "None",
            "the lab assumes no witness until you name one",
        );
        if let Some(entry) = self.plan.entries.last_mut().filter(|entry| entry.is_assumed()) {
            entry.question = Some("Which witness does the cluster have?".into());
        }
        self.add_if_known(
            "Witness path",
            read_text(self.rows(Kind::Quorum).first().copied(), "sharePath"),
            &[],
        );
        if self.read_witness().first().is_some_and(|(kind, _)| kind != "None") {
            let state = read_field(self.findings.inventory.witness_state(), &|state| {
                Some(state.replace("OnlinePending", "Failed"))
            });
            self.add(
                "Witness state",
                state,
                &["Online", "Failed", "Offline"],
                "Online",
                "the lab assumes that the witness works",
            );
        }
    }

    fn read_witness(&self) -> Readings {
        let quorum = self.rows(Kind::Quorum).first().copied();
        let mut all = ["type", "resourceType"].map(|field| read_with(quorum, field, &witness_in)).concat();
        all.truncate(1);
        let core = self.findings.inventory.core_group().map(|row| row.text("name"));
        let resource = quorum.map(|row| text(row, "resource")).unwrap_or_default();
        let resources = self.rows(Kind::Resource).into_iter().filter(|row| match resource.as_str() {
            "" => core == Some(row.text("group")) || row.text("type").contains("Witness"),
            name => row.text("name") == name,
        });
        let by_resource = resources.flat_map(|row| read_with(Some(row), "type", &witness_in)).collect();
        let facts = self.findings.events.iter().filter(|fact| fact.is(lab_import::events::OF_WITNESS));
        let by_event = facts.filter_map(|fact| {
            let kind = match fact.id {
                Some(1562..=1564) => "File share".into(),
                Some(1557 | 1558) => "Disk".into(),
                _ => witness_in(&fact.source.text)?,
            };
            Some((kind, fact.source.clone()))
        });
        let named = |name| {
            self.findings.inventory.of(Kind::Resource).find(|row| row.text("name").eq_ignore_ascii_case(name))
        };
        let none = read_field(self.findings.inventory.missing_witness(), &|_| Some("None".into()));
        first_of([
            none,
            all,
            by_resource,
            read_with(quorum, "resource", &witness_in),
            read_with(quorum, "sharePath", &|_| Some("File share".into())),
            ["File Share Witness", "Cloud Witness"]
                .map(|name| read_with(named(name), "name", &witness_in))
                .concat(),
            by_event.take(1).collect(),
        ])
    }
}

fn witness_in(text: &str) -> Option<String> {
    let text = text.to_ascii_lowercase().replace(' ', "");
    let words = [
        ("diskonly", "Disk only"),
        ("fileshare", "File share"),
        ("disk", "Disk"),
        ("physicald", "Disk"),
        ("nodemajority", "None"),
        // Last, because a disk or a share may be named after a cloud.
        ("cloud", "Cloud"),
    ];
    words.iter().find(|(word, _)| text.contains(word)).map(|(_, kind)| kind.to_string())
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_witness_disk_with_cloud_in_its_name_is_still_a_disk() {
        let kinds = ["CLOUD01 Witness Disk", "Cloud Witness"].map(super::witness_in);
        assert_eq!(kinds, [Some("Disk".into()), Some("Cloud".into())]);
    }
}
