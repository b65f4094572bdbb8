//! The address bar: what the fragment asks for. Links never hold the window layout.

/// The page or lab that the URL fragment asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Route {
    /// The front page, or a place on it.
    Front,
    /// A live migration, running.
    Watch,
    /// An empty rack.
    Build,
    /// A healthy cluster to break.
    Break,
    /// Everything open, no task.
    Free,
    /// A running guest cluster to break.
    Guests,
    /// Host HA, a guest cluster and load balancing side by side.
    Designs,
    /// CloudStack above a failover cluster.
    Cloud,
    /// Storage Spaces Direct on three nodes.
    Spaces,
    /// Two clusters in two sites, with Hyper-V Replica.
    TwoSites,
    /// The lab that was built from files, or the run of an incident.
    Imported,
    /// One of the runs behind a plan.
    PlanRun,
    /// A lesson of the course: its name, and after a slash its variant.
    Lesson(String),
    /// An incident of On call, by its seed; the whole fragment.
    Incident(String),
    /// A figure with its settings, or a scene of the lecture; the whole fragment.
    Figure(String),
    /// A page without a lab.
    Subpage(Subpage),
    /// A large datacenter with this many hosts.
    Room(u32),
    /// A shared run; the whole fragment without `#`.
    Link(String),
    /// A trainer's set of lessons; the whole fragment.
    Set(String),
    /// A lesson or a set in a file beside the lab; the whole fragment.
    ShortAddress(String),
}

/// The pages without a lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subpage {
    /// The list of lessons.
    Course,
    /// Sets up an exam. The page reads from the address which one.
    Exam,
    /// The incidents to take, and the learner's readiness.
    OnCall,
    /// The incidents of a shift. The page reads from the address which one.
    Shift,
    /// Hands out a shift.
    MakeShift,
    /// What a trainer can do.
    Teach,
    /// Makes an exercise.
    Author,
    /// Chooses lessons to hand out together.
    MakeSet,
    /// Marks hand-ins.
    Mark,
    /// About the user's own cluster.
    ImportPage(ImportPage),
    /// The plan of a cluster.
    Plan(PlanSource),
}

/// Where the cluster of a plan comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlanSource {
    /// The form. The page reads its values from the address.
    Form,
    OpenLab,
    Files,
}

/// The pages about an administrator's files.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ImportPage {
    Import,
    /// The exercise with this seed.
    Autopsy(u32),
}

impl Route {
    /// Reads a fragment, with or without `#`.
    pub(crate) fn parse(fragment: &str) -> Route {
        let fragment = fragment.trim_start_matches('#');
        match fragment {
            "watch" => Route::Watch,
            "build" => Route::Build,
            "break" => Route::Break,
            "free" => Route::Free,
            "guests" => Route::Guests,
            "cloud" => Route::Cloud,
            "s2d" => Route::Spaces,
            "two-sites" => Route::TwoSites,
            "designs" => Route::Designs,
            "hosts-16" => Route::Room(16),
            "hosts-64" => Route::Room(64),
            "teach" => Route::Subpage(Subpage::Teach),
            "author" => Route::Subpage(Subpage::Author),
            "make-set" => Route::Subpage(Subpage::MakeSet),
            "mark" => Route::Subpage(Subpage::Mark),
            "learn" => Route::Subpage(Subpage::Course),
            name if name == "exam" || name.starts_with("exam-") => Route::Subpage(Subpage::Exam),
            "on-call" => Route::Subpage(Subpage::OnCall),
            name if name.starts_with("on-call-") => Route::Incident(name.to_owned()),
            name if name == "shift" || name.starts_with("shift-") => Route::Subpage(Subpage::Shift),
            "make-shift" => Route::Subpage(Subpage::MakeShift),
            "imported" => Route::Imported,
            "import" => Route::Subpage(Subpage::ImportPage(ImportPage::Import)),
            "plan-lab" | "weak-points" => Route::Subpage(Subpage::Plan(PlanSource::OpenLab)),
            "plan-run" => Route::PlanRun,
            "plan-files" => Route::Subpage(Subpage::Plan(PlanSource::Files)),
            name if name.starts_with("plan") => Route::Subpage(Subpage::Plan(PlanSource::Form)),
            name if name.starts_with("autopsy") => {
                let seed = name.strip_prefix("autopsy-").and_then(|seed| seed.parse().ok());
                Route::Subpage(Subpage::ImportPage(ImportPage::Autopsy(seed.unwrap_or(1))))
            }
            name if name.starts_with("figure-") || name.starts_with("lecture") => {
                Route::Figure(name.to_owned())
            }
            name if name.starts_with("lesson-") => Route::Lesson(name["lesson-".len()..].to_owned()),
            link if link.starts_with("set-") && link.contains(['.', '~']) => Route::Set(link.to_owned()),
            name if name.starts_with("set-") || name.starts_with("file-") => {
                Route::ShortAddress(name.to_owned())
            }
            link if is_link(link) => Route::Link(link.to_owned()),
            // A place on the front page.
            _ => Route::Front,
        }
    }

    /// The fragment that asks for it, without `#`.
    pub(crate) fn fragment(&self) -> String {
        match self {
            Route::Front => String::new(),
            Route::Watch => "watch".into(),
            Route::Build => "build".into(),
            Route::Break => "break".into(),
            Route::Free => "free".into(),
            Route::Subpage(Subpage::Course) => "learn".into(),
            Route::Subpage(Subpage::Exam) => "exam".into(),
            Route::Subpage(Subpage::OnCall) => "on-call".into(),
            Route::Subpage(Subpage::Shift) => "shift".into(),
            Route::Subpage(Subpage::MakeShift) => "make-shift".into(),
            Route::Subpage(Subpage::Teach) => "teach".into(),
            Route::Subpage(Subpage::Author) => "author".into(),
            Route::Subpage(Subpage::MakeSet) => "make-set".into(),
            Route::Subpage(Subpage::Mark) => "mark".into(),
            Route::Subpage(Subpage::ImportPage(ImportPage::Import)) => "import".into(),
            Route::Subpage(Subpage::Plan(PlanSource::Form)) => "plan".into(),
            Route::Subpage(Subpage::Plan(PlanSource::OpenLab)) => "plan-lab".into(),
            Route::Subpage(Subpage::Plan(PlanSource::Files)) => "plan-files".into(),
            Route::Subpage(Subpage::ImportPage(ImportPage::Autopsy(seed))) => format!("autopsy-{seed}"),
            Route::Imported => "imported".into(),
            Route::PlanRun => "plan-run".into(),
            Route::Lesson(name) => format!("lesson-{name}"),
            Route::Guests => "guests".into(),
            Route::Cloud => "cloud".into(),
            Route::Spaces => "s2d".into(),
            Route::TwoSites => "two-sites".into(),
            Route::Designs => "designs".into(),
            Route::Room(nodes) => format!("hosts-{nodes}"),
            Route::Link(link)
            | Route::Set(link)
            | Route::ShortAddress(link)
            | Route::Figure(link)
            | Route::Incident(link) => link.clone(),
        }
    }
}

/// Whether a fragment is a shared link, even a truncated or damaged one. Opening it reports the damage. Links
/// begin with a letter and a number, and have a checksum after a tilde.
fn is_link(fragment: &str) -> bool {
    let begins_as_one = matches!(fragment.as_bytes(), [b'a'..=b'z', b'0'..=b'9', ..]);
    // Browsers without support for text fragments leave them in the address.
    let is_text = fragment.starts_with(":~:");
    begins_as_one || fragment.contains('~') && !is_text
}

/// Parses the current URL fragment.
pub(crate) fn current() -> Route {
    Route::parse(&fragment())
}

/// The current URL fragment, without `#`.
pub(crate) fn fragment() -> String {
    let hash = web_sys::window().and_then(|w| w.location().hash().ok());
    hash.unwrap_or_default().trim_start_matches('#').to_owned()
}

/// Goes back to the front page.
pub(crate) fn go_to_front() {
    navigate(&Route::Front);
}

/// Goes to another address of the page.
pub(crate) fn navigate(route: &Route) {
    if let Some(window) = web_sys::window() {
        // If the fragment cannot be set, the lab is still there.
        let _ = window.location().set_hash(&route.fragment());
    }
}

/// The address of the lab for others: without switches, and empty if it is a file on this computer.
pub(crate) fn site() -> String {
    let here = of_fragment("");
    here.split(['?', '#']).next().filter(|site| site.starts_with("http")).unwrap_or_default().to_owned()
}

/// Removes the fragment from the current history entry, so that Back does not return to it.
pub(crate) fn clear_fragment() {
    replace_fragment("");
}

/// Changes the current history entry. The page stays as it is.
pub(crate) fn replace_fragment(fragment: &str) {
    if let Some(window) = web_sys::window() {
        // If the history is unavailable, there is no entry to fix.
        let _ = window.history().and_then(|history| {
            history.replace_state_with_url(&wasm_bindgen::JsValue::NULL, "", Some(&of_fragment(fragment)))
        });
    }
}

/// The full address of `fragment` on this page.
pub(crate) fn of_fragment(fragment: &str) -> String {
    let here = web_sys::window().and_then(|w| w.location().href().ok()).unwrap_or_default();
    let base = here.split('#').next().unwrap_or_default();
    format!("{base}#{}", fragment.trim_start_matches('#'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn url_fragments_parse_to_routes() {
        let table = [
            ("", Route::Front),
            ("#", Route::Front),
            ("#watch", Route::Watch),
            ("build", Route::Build),
            ("#break", Route::Break),
            ("#free", Route::Free),
            ("#hosts-16", Route::Room(16)),
            ("#hosts-64", Route::Room(64)),
            ("#autopsy", Route::Subpage(Subpage::ImportPage(ImportPage::Autopsy(1)))),
            ("#autopsy-42", Route::Subpage(Subpage::ImportPage(ImportPage::Autopsy(42)))),
            ("#exam-7-chapters-1-2", Route::Subpage(Subpage::Exam)),
            ("#plan&hosts=5", Route::Subpage(Subpage::Plan(PlanSource::Form))),
            ("#plan-files", Route::Subpage(Subpage::Plan(PlanSource::Files))),
            ("#weak-points", Route::Subpage(Subpage::Plan(PlanSource::OpenLab))),
            ("#figure-quorum&cut=2", Route::Figure("figure-quorum&cut=2".into())),
            ("#two-sites", Route::TwoSites),
            ("#on-call", Route::Subpage(Subpage::OnCall)),
            ("#on-call-7&work=x1.A~9f", Route::Incident("on-call-7&work=x1.A~9f".into())),
            ("#shift-7&incidents=3", Route::Subpage(Subpage::Shift)),
            ("#hosts-65", Route::Front),
            ("#model-card", Route::Front),
            ("#s1.AbC-_~9f", Route::Link("s1.AbC-_~9f".into())),
            ("#r1.AbC-_%7E9f", Route::Link("r1.AbC-_%7E9f".into())),
            ("#r1.AbC", Route::Link("r1.AbC".into())),
            ("#h1.AbC", Route::Link("h1.AbC".into())),
            ("#r1", Route::Link("r1".into())),
            ("#set-x1.AbC~9f", Route::Set("set-x1.AbC~9f".into())),
            ("#set-monday", Route::ShortAddress("set-monday".into())),
            ("#file-sql1/2", Route::ShortAddress("file-sql1/2".into())),
            ("#:~:text=quorum", Route::Front),
        ];
        for (fragment, route) in table {
            assert_eq!(Route::parse(fragment), route, "{fragment}");
            assert_eq!(Route::parse(&route.fragment()), route, "{fragment}");
        }
    }
}
