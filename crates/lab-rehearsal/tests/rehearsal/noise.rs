//! Makes the files of a simulated incident look like real ones: weeks of unrelated trouble around it, the wordings of
//! Windows Server 2012, and one line in ten missing.

use lab_kernel::Rng;

/// One of these every hour, also during the incident.
const HOURLY: [&str; 5] = [
    "INFO  [API] s_ApiGetQuorumResource final status 0.",
    "WARN  [API] s_ApiOpenResourceEx: Resource not found, status = 5007",
    "ERR   [RCM] [GIM] ResType Virtual Machine has no resources, not collecting local utilization info",
    "ERR   [RES] Network Name <Cluster Name>: Dns: Failed DNS registration with error 9005",
    "DBG   [NETFTAPI] Signaled NetftLocalRemove event for 169.254.7.9",
];
/// Each once a day, at any time.
const DAILY: [&str; 4] = [
    "INFO  [IM] got event: LocalEndpoint 10.9.0.1:~3343~ has missed two consecutive heartbeats from 10.9.0.2:~3343~",
    "WARN  [RES] Physical Disk <Backup disk>: PR reserve failed, status 170",
    "ERR   [RCM] rcm::RcmResource::HandleFailure: (Nightly report)",
    "INFO  [RCM] rcm::RcmGroup::Move: (Available Storage, 1)",
];
/// Once each, in the month before.
const ONCE: [&str; 2] = [
    "WARN  Cluster network 'Old backup' is partitioned.",
    "WARN  Cluster Shared Volume 'Volume9' ('Backup disk') has entered a paused state because of '(c0130021)'.",
];

pub(crate) fn weathered(files: &[(String, String)], seed: u64) -> Vec<(String, String)> {
    let mut rng = Rng::stream(seed, "noise");
    let mut weather = |text: &str| {
        let end_of_head =
            ["[=== Cluster Logs ===]\n", "\n"].iter().find_map(|end| Some(text.find(end)? + end.len()));
        let (head, body) = text.split_at(end_of_head.expect("every log has a head"));
        let mut lines: Vec<_> = body.lines().filter(|_| rng.below(10) > 0).map(str::to_owned).collect();
        if head.starts_with("[===") {
            lines = lines.iter().filter_map(|line| older(line, files)).chain(noise(&mut rng)).collect();
            lines.sort_by(|a, b| a[19..42].cmp(&b[19..42]));
        }
        format!("{head}{}\n", lines.join("\n"))
    };
    let is_log = |name: &str| name.ends_with("_cluster.log") || name.ends_with("_events.csv");
    files
        .iter()
        .map(|(name, text)| (name.clone(), if is_log(name) { weather(text) } else { text.clone() }))
        .collect()
}

/// From February 24 to the end of March, in which the incident lies.
fn noise(rng: &mut Rng) -> Vec<String> {
    let mut lines = Vec::new();
    let mut log = |(month, day): (u32, u32), hour: Option<u32>, text: &str| {
        let (hour, minute, second) = (hour.unwrap_or(rng.below(24)), rng.below(60), rng.below(60));
        lines.push(format!(
            "00000a10.00000c24::2026/{month:02}/{day:02}-{hour:02}:{minute:02}:{second:02}.000 {text}"
        ));
    };
    (24..).zip(ONCE).for_each(|(day, text)| log((2, day), None, text));
    for day in (1..=31).map(|day| (3, day)) {
        (0..24).zip(HOURLY.iter().cycle()).for_each(|(hour, text)| log(day, Some(hour), text));
        DAILY.iter().for_each(|text| log(day, None, text));
    }
    lines
}

/// Older logs have no `[NETWORK]` lines: they name a peer by its id or address.
fn older(line: &str, files: &[(String, String)]) -> Option<String> {
    if let Some((stamp, route)) = line.split_once("got event: Remote endpoint ") {
        let (there, here) = route.split_once(" unreachable from ")?;
        return Some(format!("{stamp}Marking Route from {here} to {there} as down"));
    }
    let Some((stamp, words)) = line.split_once("[NETWORK] ") else { return Some(line.to_owned()) };
    let head = format!("name ({}) id (", words.strip_prefix("Lost connection to node ")?);
    let id = files.iter().find_map(|(_, text)| Some(text.split_once(&head)?.1.split_once(')')?.0))?;
    Some(format!("{stamp}[NODE] Connection to Node {id} is broken."))
}
