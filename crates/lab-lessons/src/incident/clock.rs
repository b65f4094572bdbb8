//! Times as people on call say them. Every lab begins at midnight on a Monday.

use lab_kernel::{SimDuration, SimTime};

const DAYS: [&str; 7] = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];

/// `02:14`.
pub fn time_of_day(time: SimTime) -> String {
    let minutes = time.as_millis() / 60_000;
    format!("{:02}:{:02}", minutes / 60 % 24, minutes % 60)
}

/// `Thu 02:14`.
pub fn day_and_time(time: SimTime) -> String {
    format!("{} {}", DAYS[(time.as_millis() / 86_400_000 % 7) as usize], time_of_day(time))
}

/// `41 min` or `4 h 20 min`, rounded up.
pub fn minutes(span: SimDuration) -> String {
    match span.as_millis().div_ceil(60_000) {
        minutes @ ..120 => format!("{minutes} min"),
        minutes => format!("{} h {} min", minutes / 60, minutes % 60),
    }
}

#[cfg(test)]
mod tests {
    use lab_session::{Session, Start};
    use lab_shell::Shell;
    use lab_world::preset::Preset;

    use super::*;

    #[test]
    fn the_clock_agrees_with_the_console() {
        let mut lab = Session::new(Start { preset: Preset::Empty, seed: 1 });
        let shown = Shell::new().run("Wait-Lab 4454m; Get-Date -Format 'ddd HH:mm'", &mut lab).lines();
        assert_eq!(shown, ["Thu 02:14"]);
        assert_eq!(day_and_time(lab.now()), "Thu 02:14");
    }
}
