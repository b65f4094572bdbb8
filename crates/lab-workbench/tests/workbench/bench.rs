//! A builder who finds parts and gestures by the names that the page shows.

use lab_kernel::SimDuration;
use lab_session::{Session, Start};
use lab_units::WindowsVersion;
use lab_view::mark::Mark;
use lab_view::proof::{Proof, Proving, Verdict};
use lab_workbench::needs::{self, Finding};
use lab_workbench::picture::Picture;
use lab_workbench::{Gesture, Part, Problem, Stock, fields, table};
use lab_world::preset::Preset;

#[derive(Clone)]
pub(crate) struct Bench {
    pub(crate) session: Session,
    pub(crate) version: WindowsVersion,
    pub(crate) gestures: usize,
}

impl Bench {
    pub(crate) fn new(preset: Preset, version: WindowsVersion) -> Self {
        lab_world::install();
        lab_view::install();
        Self { session: Session::new(Start { preset, seed: 1 }), version, gestures: 0 }
    }

    pub(crate) fn empty() -> Self {
        Self::new(Preset::Empty, WindowsVersion::Ws2022)
    }

    /// Two hosts with their roles and switches, on Public and Heartbeat.
    pub(crate) fn with_hosts() -> Self {
        Self::with_hosts_of(WindowsVersion::Ws2022)
    }

    pub(crate) fn with_hosts_of(version: WindowsVersion) -> Self {
        let mut bench = Self::new(Preset::Empty, version);
        ["Host", "Host", "Network", "Network"].into_iter().for_each(|stock| bench.add(stock));
        for host in ["HV1", "HV2"] {
            bench.drag("Public", host);
            bench.drag("Heartbeat", host);
            bench.click(&format!("Install Hyper-V on {host}"));
            bench.click(&format!("Restart {host}"));
            bench.click(&format!("Install Failover Clustering on {host}"));
            bench.drag("Virtual switch", host);
        }
        bench
    }

    /// The same with two formatted LUNs that both hosts see.
    pub(crate) fn with_disks() -> Self {
        let mut bench = Self::with_hosts();
        ["Storage array", "LUN", "LUN"].into_iter().for_each(|stock| bench.add(stock));
        bench.drag("iSCSI", "HV1");
        bench.drag("iSCSI", "HV2");
        for lun in ["Quorum", "Volume1"] {
            for host in ["HV1", "HV2"] {
                bench.drag(lun, host);
                bench.click(&format!("Log in to {lun} from {host}"));
            }
            bench.click(&format!("Bring {lun} online on HV1"));
            bench.click(&format!("Format {lun}"));
        }
        bench
    }

    /// A whole cluster with VM1 on HV1.
    pub(crate) fn finished() -> Self {
        let mut bench = Self::with_disks();
        bench.show_me();
        bench.drag("Quorum", "Witness");
        bench.click("Make Volume1 a Cluster Shared Volume");
        bench.drag("Virtual machine", "Volume1");
        bench
    }

    pub(crate) fn picture(&self) -> Picture {
        Picture::of(self.session.world())
    }

    pub(crate) fn part(&self, name: &str) -> Part {
        let stock = Stock::COMMON.into_iter().chain(Stock::MORE).find(|stock| stock.title() == name);
        let tile = || self.picture().tiles().find(|tile| tile.full_name() == name).map(|tile| tile.part);
        stock.map(Part::Shelf).or_else(tile).unwrap_or_else(|| panic!("there is no {name}"))
    }

    pub(crate) fn try_to(&mut self, gesture: &Gesture) -> Result<(), Problem> {
        gesture.rehearse(&self.session)?.carry_out(&mut self.session, |_, _| ());
        self.gestures += 1;
        Ok(())
    }

    fn perform(&mut self, gesture: &Gesture) {
        self.try_to(gesture).unwrap_or_else(|problem| panic!("{}: {}", gesture.label, problem.sentence()));
    }

    pub(crate) fn drop(&self, what: &str, onto: &str) -> Gesture {
        let gesture = table::drop(self.session.world(), self.version, self.part(what), self.part(onto));
        gesture.unwrap_or_else(|| panic!("dropping {what} on {onto} means nothing"))
    }

    pub(crate) fn drag(&mut self, what: &str, onto: &str) {
        self.perform(&self.drop(what, onto));
    }

    pub(crate) fn add(&mut self, stock: &str) {
        let gesture = table::drop(self.session.world(), self.version, self.part(stock), Part::Rack);
        self.perform(&gesture.expect("it needs no place"));
    }

    /// Presses a chip of the picture.
    pub(crate) fn click(&mut self, label: &str) {
        let chip =
            self.picture().chips().filter_map(|chip| chip.gesture.clone()).find(|it| it.label == label);
        self.perform(&chip.unwrap_or_else(|| panic!("no chip does “{label}”")));
    }

    pub(crate) fn choose(&mut self, part: &str, label: &str) {
        let menu = table::menu(self.session.world(), self.version, self.part(part));
        let gesture = menu.iter().find(|it| it.label == label);
        self.perform(gesture.unwrap_or_else(|| panic!("“{label}” is not among {menu:?}")));
    }

    pub(crate) fn typing(&self, part: &str, label: &str, text: &str) -> Gesture {
        let part = self.part(part);
        let field = fields::of(self.session.world(), part).into_iter().find(|it| it.label == label);
        field.expect("it has that field").set(part, text)
    }

    pub(crate) fn set(&mut self, part: &str, label: &str, text: &str) {
        self.perform(&self.typing(part, label, text));
    }

    pub(crate) fn show_me(&mut self) {
        let step =
            needs::next_step(&self.session, self.version).unwrap_or_else(|it| panic!("{}", it.sentence()));
        self.perform(&step.expect("something is missing"));
    }

    /// Presses Show me until it has nothing to show. Returns the labels of its steps.
    pub(crate) fn finish(&mut self) -> Result<Vec<String>, Problem> {
        let mut steps = Vec::new();
        while let Some(gesture) = needs::next_step(&self.session, self.version)? {
            self.perform(&gesture);
            steps.push(gesture.label);
            assert!(
                steps.len() < 300,
                "Show me goes in a circle:\n{}",
                lab_shell::scenario::write(&self.session)
            );
        }
        Ok(steps)
    }

    /// The warnings and failures of the list.
    pub(crate) fn findings(&self) -> Vec<Finding> {
        let needs = needs::of(&self.session, self.version);
        needs.into_iter().flat_map(|need| need.findings).filter(|it| it.mark != Mark::Off).collect()
    }

    pub(crate) fn pass(&mut self, seconds: u64) {
        self.session.advance_by(SimDuration::from_secs(seconds));
    }

    pub(crate) fn prove(&self, proof: Proof) -> Verdict {
        let mut proving = Proving::new(&self.session, proof);
        std::iter::repeat_with(|| proving.step()).flatten().next().expect("a proof ends")
    }

    pub(crate) fn assert_works(&self) {
        for proof in [Proof::LiveMove, Proof::HostLoss] {
            let verdict = self.prove(proof);
            assert!(verdict.has_passed, "{}", verdict.sentence);
        }
    }

    pub(crate) fn note(&self, name: &str) -> String {
        let part = self.part(name);
        self.picture().tiles().find(|tile| tile.part == part).expect("it has a tile").note.clone()
    }
}
