use miniz_oxide::deflate::compress_to_vec;

use crate::inventory::Kind;
use crate::{Findings, Reader};

const NODES: &[u8] = b"Name,State\nN1,Up\nN2,Down\n";
const ROLES: &[u8] = b"Name,OwnerNode,State\nweb,N1,Online\n";
const LOG: &[u8] = b"0a.0b::2025/03/04-13:05:07.000 WARN  [QUORUM] Node 1: Lost quorum (1)\n";

/// The ways to write an entry, as bits.
const DEFLATE: u8 = 1;
const ZIP64: u8 = 2;
const DESCRIPTOR: u8 = 4;
const UNSIGNED: u8 = 8;

fn entry(style: u8, name: &[u8], data: &[u8]) -> Vec<u8> {
    let has = |bit| style & bit != 0;
    let packed = if has(DEFLATE) { compress_to_vec(data, 6) } else { data.to_vec() };
    let size = |bytes: &[u8]| (bytes.len() as u64).to_le_bytes()[..if has(ZIP64) { 8 } else { 4 }].to_vec();
    let crc = crc32fast::hash(data).to_le_bytes().to_vec();
    let sums = [crc.clone(), size(&packed), size(data)].concat();
    let (sums, extra, descriptor) = if has(DESCRIPTOR) {
        (vec![0; 12], vec![], [if has(UNSIGNED) { vec![] } else { b"PK\x07\x08".to_vec() }, sums].concat())
    } else if has(ZIP64) {
        let extra = [vec![9, 9, 1, 0, 0, 1, 0, 16, 0], size(data), size(&packed)].concat();
        ([crc, vec![255; 8]].concat(), extra, vec![])
    } else {
        (sums, vec![], vec![])
    };
    let fixed = [45, 0, 8 * u8::from(has(DESCRIPTOR)), 0, 8 * u8::from(has(DEFLATE)), 0, 0, 0, 0, 0];
    let lengths = [name.len() as u8, 0, extra.len() as u8, 0];
    [b"PK\x03\x04", &fixed[..], &sums, &lengths, name, &extra, &packed, &descriptor].concat()
}

fn zip(entries: &[Vec<u8>]) -> Vec<u8> {
    [entries.concat(), b"PK\x01\x02".to_vec()].concat()
}

fn read_in_pieces(bytes: &[u8], size: usize) -> Findings {
    let mut reader = Reader::default();
    reader.open("p.zip");
    bytes.chunks(size).for_each(|piece| reader.feed(piece));
    reader.finish()
}

fn read(bytes: &[u8]) -> Findings {
    let findings = read_in_pieces(bytes, usize::MAX);
    assert_eq!(findings, read_in_pieces(bytes, 7));
    findings
}

fn names(findings: &Findings) -> Vec<&str> {
    findings.files.iter().map(|file| file.name.as_str()).collect()
}

#[test]
fn every_style_of_zip_entry_is_unpacked() {
    for style in 0..16 {
        let inner = zip(&[entry(style, b"N1_cluster.log", LOG), entry(style, b"roles.csv", ROLES)]);
        let findings = read(&zip(&[
            entry(style, "Tür\\".as_bytes(), b""),
            entry(style, b"trace.etl", b"PK\x07\x08 and other bytes before PK\x03\x04"),
            entry(style, "Tür\\nodes.csv".as_bytes(), NODES),
            entry(style, b"day.ZIP", &inner),
        ]));
        let expected =
            ["p.zip", "p.zip/Tür/nodes.csv", "p.zip/day.ZIP/N1_cluster.log", "p.zip/day.ZIP/roles.csv"];
        assert_eq!(names(&findings), expected, "style {style}");
        assert_eq!((findings.events[0].source.file, findings.events[0].on.as_deref()), (2, Some("N1")));
        assert_eq!(findings.inventory.of(Kind::Group).next().unwrap().fields[0].source.file, 3);
        assert!(findings.inventory.unread.is_empty());
    }
}

#[test]
fn a_zip_header_or_descriptor_is_read_across_a_block_boundary() {
    for length in super::BLOCK_BYTES - 140..super::BLOCK_BYTES {
        let style = DESCRIPTOR | ZIP64;
        let bytes = zip(&[entry(style, b"a.etl", &vec![0; length]), entry(style | DEFLATE, b"n", NODES)]);
        assert_eq!(names(&read(&bytes)), ["p.zip", "p.zip/n"]);
    }
}

#[test]
fn the_next_input_is_read_after_the_members_of_an_archive() {
    let mut reader = Reader::default();
    reader.open("p.zip");
    assert_eq!(reader.file_count(), 1);
    reader.feed(&zip(&[entry(0, b"empty", b""), entry(0, b"n", NODES)]));
    reader.open("next");
    assert_eq!(reader.file_count(), 4);
    assert_eq!(names(&reader.finish()), ["p.zip", "p.zip/n", "p.zip/empty", "next"]);
}

#[test]
fn unrelated_and_duplicate_zip_entries_are_counted_but_not_imported() {
    let mut entries = vec![entry(0, b"GetNetRoute.txt", NODES), entry(0, b"N1_health.log", LOG)];
    entries.extend(vec![entry(0, b"notes.txt", b"hello"); 199]);
    entries.push(entry(0, b"setup.log", b"2025/03/04-13:05:07.000 ERR [Setup] No licence."));
    let useless = read(&zip(&entries));
    assert!(useless.files[0].problem.as_ref().unwrap().starts_with("Nothing about a cluster"));
    entries.extend([entry(0, b"a/n", NODES), entry(0, b"b/n", NODES)]);
    let findings = read(&zip(&entries));
    assert_eq!(names(&findings), ["p.zip", "p.zip/a/n"]);
    let left_out = "unrelated or unusable: GetNetRoute.txt and 201 other files; copies of other files: 1";
    assert_eq!(findings.files[0].reads[1].1, left_out);
}

#[test]
fn identical_team_files_are_kept_for_each_node() {
    let team = b"Name : T\nMembers : {A, B}\nTeamNics : T\n";
    let entries =
        [entry(0, b"Node_A/GetNetLbfoTeam.txt", team), entry(0, b"Node_B/GetNetLbfoTeam.txt", team)];
    let findings = read(&zip(&entries));
    assert_eq!(findings.inventory.wirings().iter().map(|it| it.node).collect::<Vec<_>>(), ["A", "B"]);
}

#[test]
fn a_damaged_zip_entry_is_reported_without_losing_the_others() {
    let changed = |style, at: usize, byte| {
        let mut bytes = entry(style, b"r", ROLES);
        bytes[at] = byte;
        bytes
    };
    let deep = (0..3).fold(entry(0, b"r", ROLES), |inner, _| entry(0, b"z.zip", &zip(&[inner])));
    for (bad, why) in [
        (changed(0, 6, 1), "A password is needed for r;"),
        (changed(DESCRIPTOR, 8, 9), "other than Deflate"),
        (changed(0, 53, b'x'), "damaged, so r could not"),
        (changed(DEFLATE, 31, 255), "damaged, so r could not"),
        (entry(0, b"z.zip", b"hello"), "damaged, so z.zip could not"),
        (deep, "nested at most 3 levels deep"),
    ] {
        let alone = read(&zip(std::slice::from_ref(&bad)));
        assert!(alone.files[0].problem.as_ref().unwrap().contains(why), "{why}");
        let findings = read(&zip(&[bad, entry(0, b"n", NODES)]));
        assert_eq!(names(&findings), ["p.zip", "p.zip/n"]);
        assert!(matches!(&findings.inventory.unread[..], [only] if only.contains(why)), "{why}");
    }
}

#[test]
fn a_truncated_archive_is_reported_and_yields_no_partial_file() {
    let bytes = zip(&[entry(0, b"n", NODES), entry(DESCRIPTOR | DEFLATE, b"r", ROLES)]);
    for end in 4..bytes.len() {
        let findings = read(&bytes[..end]);
        let why = findings.files[0].problem.as_ref().or(findings.inventory.unread.first());
        assert!(why.unwrap().ends_with("copy or download it again."));
        assert!(matches!(findings.inventory.rows.len(), 0 | 2));
    }
}

#[test]
fn a_zip_that_expands_too_much_or_has_too_many_files_is_refused() {
    let problem = |bytes: &[u8]| read_in_pieces(bytes, usize::MAX).files.remove(0).problem.unwrap();
    let inner = zip(&vec![entry(DEFLATE, b"b", &vec![1; 1 << 20]); 200]);
    assert!(problem(&zip(&[entry(DEFLATE, b"z.zip", &inner)])).contains("500 times"));
    assert!(problem(&zip(&vec![entry(0, b"d/", b""); 50_001])).contains("50,000 files"));
}

#[test]
fn a_renamed_log_with_only_unknown_errors_is_recognised_by_its_lines() {
    let findings = read(&zip(&[
        entry(0, b"a.log", b"00000a10.00000b20::2026/03/14-10:00:00.000 ERR   [NEW] It broke\n"),
        entry(0, b"b.log", b"2026/03/14-10:00:00.000 ERR   [RCM] It broke\n"),
        entry(0, b"agent.log", b"2026-03-14 10:00:00.000 WARN [main] It broke\n"),
    ]));
    assert_eq!(names(&findings), ["p.zip", "p.zip/a.log", "p.zip/b.log"]);
}
