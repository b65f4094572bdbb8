//! A run as a report to read, and as series of numbers for other programs.

use lab_explain::Story;
use lab_text::csv;
use lab_text::markdown::{code_cell, escape};
use lab_view::availability::{AvailabilityView, Cause, Ledger};
use lab_view::events;
use lab_view::migration::{self, MigrationView};
use lab_view::recovery::describe_writes;
use lab_view::text::clock;

use crate::state::lab::Lab;

/// The row limit of the report's tables. A series has no limit.
const MAX_ROWS: usize = 200;

/// Rows of numbers and words with a header.
pub(super) struct Series {
    /// Part of the file's name.
    pub(super) name: &'static str,
    header: &'static [&'static str],
    rows: Vec<Vec<Value>>,
}

/// A cell.
enum Value {
    Text(String),
    Number(u64),
}

fn text(words: impl Into<String>) -> Value {
    Value::Text(words.into())
}

impl Series {
    /// CSV (RFC 4180) with a header, and a column that marks the data as simulated.
    pub(super) fn csv(&self) -> String {
        let mut out = self.header.join(",") + ",simulated\r\n";
        for row in &self.rows {
            let cells = row.iter().map(|cell| match cell {
                Value::Text(words) => words.clone(),
                Value::Number(number) => number.to_string(),
            });
            out += &csv::line(&cells.chain(["true".to_owned()]).collect::<Vec<_>>());
        }
        out
    }

    /// One object with the rows as objects.
    pub(super) fn json(&self) -> String {
        let row = |row: &Vec<Value>| {
            let cells = self.header.iter().zip(row).map(|(name, cell)| match cell {
                Value::Text(words) => format!("{}:{}", json_string(name), json_string(words)),
                Value::Number(number) => format!("{}:{number}", json_string(name)),
            });
            format!("  {{{}}}", cells.collect::<Vec<_>>().join(","))
        };
        let rows: Vec<String> = self.rows.iter().map(row).collect();
        format!(
            "{{\"simulated\":true,\"series\":{},\"rows\":[\n{}\n]}}\n",
            json_string(self.name),
            rows.join(",\n")
        )
    }
}

fn json_string(words: &str) -> String {
    let mut out = String::from("\"");
    for letter in words.chars() {
        match letter {
            '"' => out.push_str("\\\""),
            '\\' => out.push_str("\\\\"),
            '\n' => out.push_str("\\n"),
            control if control < ' ' => out.push_str(&format!("\\u{:04x}", u32::from(control))),
            other => out.push(other),
        }
    }
    out + "\""
}

/// Every event up to now.
pub(super) fn events(lab: &Lab) -> Series {
    let (world, log) = (lab.session.world(), lab.session.log());
    let rows = log.iter().filter(|record| !events::is_hidden(log, record)).map(|record| {
        let event = events::view(world, record);
        vec![
            Value::Number(event.time.as_nanos()),
            text(clock(event.time)),
            text(crate::state::view_model::events::level(event.level).1),
            text(event.who.to_string()),
            text(event.number.map(|number| number.to_string()).unwrap_or_default()),
            text(event.sentence),
        ]
    });
    Series {
        name: "events",
        header: &["time_ns", "clock", "level", "source", "id", "what"],
        rows: rows.collect(),
    }
}

fn vm_availability(lab: &Lab) -> Vec<AvailabilityView> {
    lab_view::availability::availability(lab.session.world(), lab.session.log(), lab.session.now())
}

/// Each VM's downtime by cause. In a lab with a second site, its lost data follows.
pub(super) fn availability(lab: &Lab) -> Series {
    let omitted = if lab.session.world().replication().is_some() { 0 } else { 2 };
    let row = |view: &AvailabilityView| {
        let of = |cause: &Cause| Value::Number(view.of(*cause).as_nanos());
        // Readers of the file count its columns, so newer causes stand behind the total.
        let (early, later) = Cause::OF_VMS.split_at(10);
        let first = [text(view.name.to_string()), Value::Number(view.now.since(view.began).as_nanos())];
        first
            .into_iter()
            .chain(early.iter().map(of))
            .chain([Value::Number(view.lost.as_nanos())])
            .chain(later.iter().map(of))
            .chain([view.lost_data.span.as_nanos(), view.lost_data.bytes.0].map(Value::Number))
            .take(HEADER.len() - omitted)
            .collect()
    };
    let rows = vm_availability(lab).iter().map(row).collect();
    const HEADER: &[&str] = &[
        "vm",
        "observed_ns",
        "brownout_ns",
        "blackout_ns",
        "planned_ns",
        "detection_ns",
        "waiting_ns",
        "restart_ns",
        "quorum_lost_ns",
        "storage_ns",
        "ordered_ns",
        "no_cluster_ns",
        "lost_ns",
        "boot_ns",
        "unreachable_ns",
        "stalled_ns",
        "lost_data_ns",
        "lost_data_bytes",
    ];
    Series { name: "availability", header: &HEADER[..HEADER.len() - omitted], rows }
}

/// Every migration.
pub(super) fn migrations(lab: &Lab) -> Series {
    let row = |view: &MigrationView| {
        vec![
            text(view.name.to_string()),
            text(view.from.to_string()),
            text(view.to.to_string()),
            text(view.stage.word()),
            Value::Number(view.started.as_nanos()),
            Value::Number(view.took.as_nanos()),
            Value::Number(view.blackout.map_or(0, |span| span.as_nanos())),
            Value::Number(view.sent.0),
            Value::Number(view.passes.iter().filter(|pass| !pass.blackout).count() as u64),
        ]
    };
    let all = migration::migrations(lab.session.world(), lab.session.now());
    const HEADER: &[&str] =
        &["vm", "from", "to", "state", "started_ns", "took_ns", "blackout_ns", "sent_bytes", "passes"];
    Series { name: "migrations", header: HEADER, rows: all.iter().rev().map(row).collect() }
}

/// The run as a report: set-up, commands, events and downtime.
pub(super) fn markdown(lab: &Lab) -> String {
    let session = &lab.session;
    let origin = session.origin();
    let mut out = format!(
        "# Wolfpack: report of a simulated run\n\nEverything here is simulated. {}, seed {}, from {} to {}, branch {}.\n",
        escape(&lab.scenario()),
        session.start().seed,
        clock(origin),
        clock(session.now()),
        escape(&lab.branch()),
    );
    if session.is_frozen() {
        out += "\nA step of a lesson may begin with a new lab. This report covers only the last one.\n";
    }
    out += "\n## What was done\n\n";
    let done = &session.journal()[..session.played()];
    out += &markdown_table(
        &["Time", "Command"],
        done.len(),
        done.iter().enumerate().map(|(place, entry)| {
            vec![clock(entry.time), code_cell(&lab_shell::mirror::line_at(session, place))]
        }),
    );
    out += "\n## What happened\n\n";
    let log = session.log();
    let notable = (session.events_at_origin()..log.len()).filter_map(|at| log.get(at));
    let notable: Vec<_> = notable.map(|record| events::view(session.world(), record)).collect();
    out += &markdown_table(
        &["Time", "Level", "Who", "What"],
        notable.len(),
        notable.iter().map(|event| {
            let level = crate::state::view_model::events::level(event.level).1;
            vec![clock(event.time), level.to_owned(), escape(event.who.as_str()), escape(&event.sentence)]
        }),
    );
    out += "\n## Live migrations\n\n";
    let moves = migration::migrations(session.world(), session.now());
    out += &markdown_table(
        &["VM", "From", "To", "State", "Took", "Blackout"],
        moves.len(),
        moves.iter().rev().map(|view| {
            let span = |span: lab_kernel::SimDuration| lab_view::text::span(span);
            let still = view.blackout.map(span).unwrap_or_default();
            vec![
                escape(view.name.as_str()),
                escape(view.from.as_str()),
                escape(view.to.as_str()),
                view.stage.word().to_owned(),
                span(view.took),
                still,
            ]
        }),
    );
    out += "\n## Downtime\n\n";
    let story = Story::since(session, &mut Ledger::default(), origin).text(session.world());
    if !story.is_empty() {
        out += &format!("{}\n\n", escape(&story));
    }
    let mut lost = vm_availability(lab);
    lost.retain(|view| !view.lost.is_zero() || view.lost_data.bytes.0 > 0);
    let has_lost_data = lost.iter().any(|view| view.lost_data.bytes.0 > 0);
    out += &markdown_table(
        if has_lost_data {
            &["VM", "Available", "Lost time", "Lost data"]
        } else {
            &["VM", "Available", "Lost"]
        },
        lost.len(),
        lost.iter().map(|view| {
            let cells = [escape(view.name.as_str()), view.percent(), lab_view::text::span(view.lost)];
            cells.into_iter().chain(has_lost_data.then(|| describe_writes(view.lost_data))).collect()
        }),
    );
    out += &format!("\nWritten at the simulated time {}.\n", clock(session.now()));
    out
}

/// A table of cells that are Markdown already.
fn markdown_table(header: &[&str], count: usize, rows: impl Iterator<Item = Vec<String>>) -> String {
    if count == 0 {
        return "Nothing.\n".to_owned();
    }
    let line = |cells: Vec<String>| format!("| {} |\n", cells.join(" | "));
    let mut out = line(header.iter().map(|h| (*h).to_owned()).collect());
    out += &format!("|{}\n", "---|".repeat(header.len()));
    for row in rows.take(MAX_ROWS) {
        out += &line(row);
    }
    if count > MAX_ROWS {
        out += &format!("\nAnd {} more.\n", count - MAX_ROWS);
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::route::Route;

    fn lab_after_migration() -> Lab {
        let mut lab = Lab::open(&Route::Watch).expect("is a lab");
        lab.session.advance_by(lab_kernel::SimDuration::from_secs(120));
        lab
    }

    #[test]
    fn report_covers_the_whole_run_and_states_that_it_is_simulated() {
        let report = markdown(&lab_after_migration());
        for part in [
            "simulated",
            "## What was done",
            "Move-ClusterVirtualMachineRole",
            "| SQL1 | HV1 | HV2 | Completed |",
        ] {
            assert!(report.contains(part), "{part} is missing in\n{report}");
        }
    }

    /// Names may come with a shared link.
    #[test]
    fn report_quotes_a_command_with_the_host_it_ran_on() {
        let mut lab = Lab::open(&Route::Free).expect("is a lab");
        let script = "Stop-VM WEB1 -TurnOff -ComputerName HV1; Move-ClusterGroup WEB1 HV2";
        lab_shell::Shell::new().run(script, &mut lab.session);
        let report = markdown(&lab);
        assert!(
            report.contains("-TurnOff -ComputerName HV1") && report.contains("from HV1 to HV2"),
            "{report}"
        );
    }

    #[test]
    fn markup_in_names_is_escaped_in_the_report() {
        let mut lab = lab_after_migration();
        let network = lab_world::command::NetworkSpec {
            name: "<img src=x onerror=alert(1)>".into(),
            subnet: "10.9.0.0/24".into(),
            bandwidth: lab_units::BitsPerSec::giga(1),
            latency_nanos: 0,
            loss_permille: 0,
        };
        lab.submit(lab_world::Command::AddNetwork(network)).expect("it can be made");
        let report = markdown(&lab);
        let mentions: Vec<&str> = report.lines().filter(|line| line.contains("onerror")).collect();
        assert!(mentions.len() >= 2, "{report}");
        assert!(
            mentions.iter().all(|line| line.contains("\\<img") || line.contains("'<img")),
            "{mentions:#?}"
        );
    }

    #[test]
    fn exported_rows_match_their_header_and_are_marked_as_simulated() {
        let lab = lab_after_migration();
        for series in [events(&lab), availability(&lab), migrations(&lab)] {
            assert!(!series.rows.is_empty(), "{}", series.name);
            assert!(series.rows.iter().all(|row| row.len() == series.header.len()), "{}", series.name);
            assert!(series.csv().lines().next().is_some_and(|line| line.ends_with("simulated")));
            assert!(series.json().starts_with("{\"simulated\":true"));
        }
    }

    #[test]
    fn csv_and_json_exports_escape_quotes_and_formulas() {
        let series =
            Series { name: "", header: &["a", "b"], rows: vec![vec![text("a,\"b\""), text("=1+1")]] };
        assert_eq!(series.csv(), "a,b,simulated\r\n\"a,\"\"b\"\"\",\"'=1+1\",true\r\n");
        assert_eq!(json_string("a\"\\\n\u{1}"), "\"a\\\"\\\\\\n\\u0001\"");
    }
}
