//! How the event viewer files an event: its id, level and source (facts: events).

/// The severity of an event, in the words of the event viewer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    Information,
    Warning,
    Error,
    Critical,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Filing {
    /// `None` if Windows has no such event, or its id is not known.
    pub id: Option<u32>,
    pub level: Level,
    pub source: &'static str,
}

/// The source of actions on the lab, and of facts that only the lab can know.
pub const LAB: &str = "Lab";
pub const CLUSTER: &str = "FailoverClustering";
pub const VMMS: &str = "Hyper-V-VMMS";
pub const LBFO: &str = "MsLbfoSysEvtProvider";
pub const HIGH_AVAILABILITY: &str = "Hyper-V-High-Availability";

/// Gives an enum of events its method `filing`, and the list `IDS` of the ids that its rows use.
///
/// Each row is `pattern => level, source, id;`, and the id may be left out. The first row that matches applies.
/// `nested` names the variants that wrap events with a table of their own.
#[doc(hidden)]
#[macro_export]
macro_rules! filings {
    ($vis:vis $event:ident {
        $($pattern:pat $(if $guard:expr)? => $level:ident, $source:expr $(, $id:literal)?;)*
    } $(nested { $($wrapper:pat => $inner:ident;)* })?) => {
        impl $event {
            #[doc(hidden)]
            $vis const IDS: &[u32] = &[$($($id,)?)*];

            /// The event's id, level and source in the event viewer.
            $vis fn filing(&self) -> $crate::event_log::Filing {
                match self {
                    $($($wrapper => $inner.filing(),)*)?
                    $($pattern $(if $guard)? => $crate::event_log::Filing {
                        id: [$(Some($id),)? None][0],
                        level: $crate::event_log::Level::$level,
                        source: $source,
                    },)*
                }
            }
        }
    };
}
