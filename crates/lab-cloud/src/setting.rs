//! The global settings that have an effect in the lab (facts: cloudstack §9).

/// A global setting. Its value is seconds, a count, tenths for `ping.timeout`, or 0 and 1 for false and true.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Setting {
    PingInterval,
    PingTimeout,
    AlertWait,
    HaEnabled,
    RestartRetry,
    OwnRestart,
    StartRetry,
}

impl Setting {
    pub const ALL: [Self; 7] = [
        Self::PingInterval,
        Self::PingTimeout,
        Self::AlertWait,
        Self::HaEnabled,
        Self::RestartRetry,
        Self::OwnRestart,
        Self::StartRetry,
    ];

    /// The setting's name in CloudStack.
    pub const fn name(self) -> &'static str {
        match self {
            Self::PingInterval => "ping.interval",
            Self::PingTimeout => "ping.timeout",
            Self::AlertWait => "alert.wait",
            Self::HaEnabled => "vm.ha.enabled",
            Self::RestartRetry => "restart.retry.interval",
            Self::OwnRestart => "lab.ha.restart",
            Self::StartRetry => "start.retry",
        }
    }

    pub const fn about(self) -> &'static str {
        match self {
            Self::PingInterval => "Seconds between a host's reports.",
            Self::PingTimeout => "After this many intervals of silence, the server investigates the host.",
            Self::AlertWait => "Seconds of silence after which a host in an unknown state is marked Alert.",
            Self::HaEnabled => "Whether Offer HA has an effect, and silent hosts are investigated.",
            Self::StartRetry => "How many hosts are tried before a start fails.",
            Self::RestartRetry => "Seconds until the server tries again to restart an instance.",
            Self::OwnRestart => {
                "Only in the lab: the server restarts HA instances itself, as it does on KVM."
            }
        }
    }

    pub(crate) const fn default(self) -> u32 {
        match self {
            Self::PingInterval => 60,
            Self::PingTimeout => 25,
            Self::AlertWait => 1800,
            Self::HaEnabled => 1,
            Self::RestartRetry => 600,
            Self::OwnRestart => 0,
            Self::StartRetry => 10,
        }
    }

    /// The lab's limits, as numbers and in words.
    pub const fn allowed(self) -> (std::ops::RangeInclusive<u32>, &'static str) {
        match self {
            Self::PingInterval | Self::AlertWait | Self::RestartRetry => (5..=86_400, "5 to 86400 seconds"),
            Self::StartRetry => (1..=100, "a whole number from 1 to 100"),
            Self::PingTimeout => (10..=1_000, "a number from 1 to 100, such as 2.5"),
            Self::HaEnabled | Self::OwnRestart => (0..=1, "true or false"),
        }
    }

    /// A value as an administrator writes it.
    pub fn text(self, value: u32) -> String {
        match self {
            Self::PingInterval | Self::AlertWait | Self::RestartRetry | Self::StartRetry => value.to_string(),
            Self::PingTimeout => format!("{}.{}", value / 10, value % 10),
            Self::HaEnabled | Self::OwnRestart => (value != 0).to_string(),
        }
    }

    pub fn parse(self, text: &str) -> Option<u32> {
        match self {
            Self::PingInterval | Self::AlertWait | Self::RestartRetry | Self::StartRetry => text.parse().ok(),
            Self::PingTimeout => {
                let (whole, tenth) = text.split_once(['.', ',']).unwrap_or((text, "0"));
                format!("{whole}{tenth}").parse().ok().filter(|_| tenth.len() == 1)
            }
            Self::HaEnabled | Self::OwnRestart => {
                text.to_ascii_lowercase().parse::<bool>().ok().map(u32::from)
            }
        }
    }
}
