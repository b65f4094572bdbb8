//! Times the program `wolfpack`.

use std::io::{BufRead, BufReader, Write};
use std::path::Path;
use std::process::{self, Command, Stdio};
use std::{env, fs};

use lab_lessons::course;
use lab_tests::clock::wall_ms;

use crate::Timings;
use crate::labs::{DONE, Lab, PANELS, with_report};

const COLLECTOR: &str = include_str!("../../../../docs/scripts/Get-ClusterInventory.ps1");
const HAND_INS: &str = include_str!("../../../links/hand-ins-v1.txt");

/// Types the lab's lines at the prompt of `wolfpack console`.
pub(crate) fn console(program: &Path, lab: &Lab, size: u32) -> Timings {
    let mut console = Command::new(program);
    let mut console =
        console.arg("console").stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("it starts");
    let mut input = console.stdin.take().expect("it is piped");
    let mut output =
        BufReader::new(console.stdout.take().expect("it is piped")).lines().map_while(Result::ok);
    let mut time = |line: &str| {
        let begun = wall_ms();
        writeln!(input, "{}", with_report(line)).expect("the console is reading");
        let report = output.find(|it| it.starts_with(DONE));
        assert_eq!(report, Some(format!("{DONE}True")), "{line}");
        (line.to_owned(), wall_ms() - begun)
    };
    time(&format!("$n = {size}"));
    let timings = lab.lines.iter().filter(|line| **line != PANELS).map(|line| time(line)).collect();
    drop(input);
    console.wait().expect("it ends with its input");
    timings
}

/// Runs the subcommands in a new folder. Later ones read the files that earlier ones write.
pub(crate) fn subcommands(program: &Path, scale: u32) -> Timings {
    let folder = env::temp_dir().join(format!("wolfpack-waits-{}", process::id()));
    fs::create_dir_all(&folder).expect("a folder can be made");
    write_inputs(&folder, scale);
    let time = |(what, arguments): (&str, String)| {
        let begun = wall_ms();
        let output = Command::new(program)
            .current_dir(&folder)
            .args(arguments.split(' '))
            .output()
            .expect("it starts");
        assert!(output.status.success(), "{arguments}: {}", String::from_utf8_lossy(&output.stderr));
        (what.to_owned(), wall_ms() - begun)
    };
    let timings = calls(scale).into_iter().map(time).collect();
    fs::remove_dir_all(&folder).expect("the folder can be removed");
    timings
}

fn write_inputs(folder: &Path, scale: u32) {
    let outage = "Stop-LabHost N1 -TurnOff; Wait-Lab 10m; Start-LabHost N1; Wait-Lab 10m";
    let lab = |hosts: u32, vms: u32| {
        format!("Use-LabPreset datacenter -Nodes {hosts} -Luns 3 -VMs {vms} -Era 2019")
    };
    let hand_in =
        HAND_INS.lines().find_map(|line| line.strip_prefix("a-host-dies solved 2 ")).expect("it is stored");
    for (name, text) in [
        ("outage.ps1", format!("{}; {outage}", lab(5 * scale, 150 * scale))),
        ("five-hosts.ps1", lab(5, 15 * scale)),
        (
            "collect.ps1",
            format!("{}; .\\collector.ps1; Get-ClusterLog -Destination logs", outage.replace("N1", "HV1")),
        ),
        ("collector.ps1", COLLECTOR.into()),
        ("hand-ins.txt", (0..30 * scale).map(|learner| format!("P{learner}: {hand_in}\n")).collect()),
    ] {
        fs::write(folder.join(name), text).expect("the folder can be written");
    }
}

/// The name of each row, and its arguments.
fn calls(scale: u32) -> Vec<(&'static str, String)> {
    let lessons = course::FILES.iter().take(5 * scale as usize).map(|(file, _)| course::name_of(file));
    let lessons = lessons.collect::<Vec<_>>().join(" ");
    let design =
        format!("--hosts {} --memory 768GB --vms {}x12GB,{}x48GB:high", 5 * scale, 120 * scale, 10 * scale);
    vec![
        ("run", "run outage.ps1".into()),
        ("link", "link outage.ps1 --out link.txt".into()),
        ("open", "open link.txt".into()),
        ("explore", "explore outage.ps1".into()),
        ("explore --pairs, with more VMs", "explore five-hosts.ps1 --pairs".into()),
        ("sweep", "sweep outage.ps1 --seeds 1..5 --for-merge --out shard.txt".into()),
        ("merge", "merge shard.txt".into()),
        ("plan", format!("plan {design}")),
        ("plan with a second site", format!("plan {design} --replication hyperv")),
        (
            "run the collector and Get-ClusterLog",
            format!(
                "run collect.ps1 --dir . --allow-gaps --on HV2 --hosts {} --vms {}x4GB",
                2 * scale,
                40 * scale
            ),
        ),
        ("import", "import ClusterInventory.json logs".into()),
        ("import --script", "import ClusterInventory.json --script".into()),
        ("import --report", "import ClusterInventory.json --report".into()),
        ("lesson list", "lesson list".into()),
        ("lesson test", format!("lesson test {lessons}")),
        ("lesson pack", format!("lesson pack {lessons} --site https://lab.example/ --out class")),
        ("mark", "mark a-host-dies hand-ins.txt".into()),
    ]
}
