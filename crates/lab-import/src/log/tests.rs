use super::*;
use crate::{Findings, Reader};

/// A logs in UTC+1 at the even seconds, B in UTC at the odd ones. B's events have no zone and name no host.
fn read() -> (Findings, Log) {
    let mut reader = Reader::default();
    for (node, clock, hour, first) in [("A", "local time", 11, 0), ("B", "UTC", 10, 1)] {
        reader.open(&format!("{node}_cluster.log"));
        let head = "[=== Cluster ===]\nthe time zone offset of this machine is -60 minutes\nThe logs were generated using";
        reader.feed(format!("{head} {clock}\n").as_bytes());
        for n in (first..3000).step_by(2) {
            let words = if n % 100 < 2 { "ERR   [X] Call failed, status 5, for" } else { "INFO  [X] Über" };
            let line = format!("0a.0b::2026/01/20-{hour}:{:02}:{:02}.000 {words} n{n}.\n", n / 60, n % 60);
            reader.feed(line.as_bytes());
        }
    }
    reader.open("B.csv");
    reader.feed(b"TimeCreated,Id,Message\n20.01.2026 11:55:00,1135,\"Node 'A'\nleft\"");
    reader.finish_with_log()
}

fn search(log: &Log, filter: &Filter) -> Vec<u32> {
    let mut search = Search::new(log, filter);
    std::iter::repeat_with(|| search.advance(log)).flatten().next().unwrap()
}

#[test]
fn log_files_are_merged_in_time_order_with_a_lane_for_each_node() {
    let (findings, log) = read();
    assert_eq!(log.lanes(), ["A", "B"]);
    for index in (0..3000).step_by(7) {
        let line = log.line(index);
        assert!(line.text.ends_with(&format!(" n{index}.")) && line.mark.lane == index % 2, "{line:?}");
    }
    assert_eq!(log.index_of(&findings.events[0].source), Some(3000));
    assert_eq!(log.mark(3000).at.spoken(), "2026-01-20 10:55:00 UTC");
    assert_eq!(log.original(2, 2).iter().map(|line| line.number).collect::<Vec<_>>(), [4, 5, 6, 7]);
}

#[test]
fn log_search_supports_words_phrases_and_exclusions() {
    let (_, log) = read();
    let words = |words: &str| Filter { words: words.into(), ..Filter::default() };
    assert_eq!(search(&log, &words("N2999. Über")), [2999]);
    assert_eq!(search(&log, &words("\"for n29\" -01.")), [2900]);
    assert_eq!(
        search(&log, &Filter { hidden_lanes: vec![0], range: Some(0..200), ..words("call") }),
        [1, 101]
    );
    assert_eq!(search(&log, &Filter { only_understood: true, ..words("") }), [3000]);
}

#[test]
fn unknown_errors_are_grouped_across_files() {
    let (findings, log) = read();
    let [Group { id, count: 60, first: 0, last: 2901, .. }] = log.unknown(0..log.len())[..] else { panic!() };
    assert_eq!(search(&log, &Filter { group: Some(id), ..Filter::default() }).len(), 60);
    assert!(findings.files.iter().all(|file| file.problem.is_none()));
}

#[test]
fn an_error_message_continues_across_lines() {
    let mut reader = Reader::default();
    reader.open("A_cluster.log");
    for level in ["ERR  ", "INFO "] {
        reader.feed(
            format!("0a.0b::2026/01/20-10:00:00.000 {level} [X] Call\nThe operation failed.\n").as_bytes(),
        );
    }
    let (_, log) = reader.finish_with_log();
    assert_eq!([1, 3].map(|index| log.mark(index).level), [Level::Error, Level::Warning]);
}

#[test]
fn search_finds_a_time_as_the_list_shows_it() {
    let (_, log) = read();
    let find = |words: &str| search(&log, &Filter { words: words.into(), ..Filter::default() });
    for minute in ["2026-01-20 10:02", "\"2026-01-20 10:02\"", "2026-01-20T10:02"] {
        assert_eq!(find(minute), Vec::from_iter(120..180), "{minute}");
    }
    assert_eq!(find("10:01:40 call"), [100]);
    assert_eq!(find("2026-01-20T10:00:02.000Z"), [2]);
    assert_eq!([find("2026-01-20").len(), find("2026-01-21").len(), find("-2026-01-20").len()], [3001, 0, 0]);
}

#[test]
fn a_line_that_two_files_of_one_node_have_is_listed_once() {
    let line = |second: &u32| format!("0a.0b::2026/01/20-10:00:0{second}.000 ERR   [X] Call failed\n");
    let events = "TimeCreated,Id,Message\n20.01.2026 11:55:00,1135,Node 'A' left\n";
    let mut reader = Reader::default();
    for (name, seconds) in
        [("A_cluster.log", [1, 1, 2]), ("A_cluster.log", [1, 2, 3]), ("B_cluster.log", [1, 2, 3])]
    {
        reader.open(name);
        reader.feed(String::from_iter(seconds.iter().map(line)).as_bytes());
        reader.open("events.csv");
        reader.feed(events.as_bytes());
    }
    let (findings, log) = reader.finish_with_log();
    assert_eq!((findings.events.len(), log.len()), (1, 8));
    assert_eq!(search(&log, &Filter { words: "call".into(), ..Filter::default() }), Vec::from_iter(0..7));
}

#[test]
fn a_line_is_found_by_the_time_in_its_file_as_well_as_in_utc() {
    let (_, log) = read();
    for words in ["2026-01-20 10:55", "2026-01-20 11:55"] {
        assert_eq!(search(&log, &Filter { words: words.into(), ..Filter::default() }), [3000], "{words}");
    }
}
