//! An administrator's files. An input is one file, or several with [`NEXT_FILE`] between them.

use std::hint::black_box;
use std::io::{self, Cursor, Write};

use lab_import::log::Log;
use lab_import::story::{self, Story};
use lab_import::{Findings, Reader};
use lab_rehearsal::plan::Plan;
use lab_rehearsal::replay::Replaying;
use lab_rehearsal::{Autopsy, example_files};
use lab_session::{Session, Start};
use lab_shell::{Offer, Shell};
use lab_units::WindowsVersion;
use lab_world::preset::Preset;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use crate::mutate::{self, lossy};
use crate::{Target, corpus, oracle, samples};

pub(crate) const TARGET: Target = Target { name: "imports", check, mutate: mutate::text, seeds, show: lossy };

const NEXT_FILE: &[u8] = b"\n~next~\n";
/// An .evtx file begins with this many bytes that are not read. An input leaves them out, and begins with its chunk.
const EVTX_HEAD: usize = 4_096;
/// Building a lab takes far longer than reading its files, so only one input in this many is built.
const BUILT_EVERY: u32 = 8;
/// Slices that building a lab, or playing an incident, may take.
const SLICES: usize = 300;
/// Of each file of an incident, a seed holds this many lines.
const SEED_LINES: usize = 25;

fn check(input: &[u8]) {
    let files = files(input);
    let whole = read(&files, usize::MAX);
    assert!(whole == read(&files, 61), "files say something else when they are read in pieces");
    let (findings, log) = whole;
    black_box((0..log.len()).map(|index| log.line(index).message().len()).sum::<usize>());
    findings.files.iter().flat_map(|file| &file.problem).for_each(oracle::assert_sentence);
    let is_silent =
        findings.files.iter().all(|file| file.problem.is_none()) && findings.inventory.unread.is_empty();
    let story = story::explain(&findings);
    let is_empty = story.leads(&findings, &log, story::incidents(&findings).first()).is_empty()
        && findings.inventory.rows.is_empty()
        && findings.events.is_empty()
        && log.unknown(0..log.len()).is_empty();
    assert!(!(is_empty && is_silent), "files give nothing, and no reason");
    assert_citations_exist(&findings, &story);
    let plan = Plan::of(&findings);
    black_box((
        findings.json(),
        story.json(),
        findings.events.iter().map(|it| it.sentence()).collect::<Vec<_>>(),
    ));
    if crc32fast::hash(input).is_multiple_of(BUILT_EVERY) {
        rehearse(&plan, &findings, &story);
    }
}

fn files(mut input: &[u8]) -> Vec<Vec<u8>> {
    let mut files = Vec::new();
    while let Some(end) = input.windows(NEXT_FILE.len()).position(|bytes| bytes == NEXT_FILE) {
        files.push(wrap_in_container(&input[..end]));
        input = &input[end + NEXT_FILE.len()..];
    }
    files.push(wrap_in_container(input));
    files
}

/// Adds the head of an .evtx file to its chunk, and a workbook to a sheet.
fn wrap_in_container(file: &[u8]) -> Vec<u8> {
    if file.starts_with(b"<worksheet") {
        return workbook_with(file).expect("writing to memory succeeds");
    }
    let mut head = Vec::new();
    if file.starts_with(b"ElfChnk") {
        head.extend(b"ElfFile");
        head.resize(EVTX_HEAD, 0);
    }
    [&head, file].concat()
}

/// A mutation of a whole workbook would only break its checksums.
fn workbook_with(sheet: &[u8]) -> io::Result<Vec<u8>> {
    let link = |kind: &str, target: &str| {
        let kind = format!("http://schemas.openxmlformats.org/officeDocument/2006/relationships/{kind}");
        format!(r#"<Relationships><Relationship Id="r1" Type="{kind}" Target="{target}"/></Relationships>"#)
    };
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in [
        ("_rels/.rels", link("officeDocument", "xl/workbook.xml").as_bytes()),
        ("xl/_rels/workbook.xml.rels", link("worksheet", "worksheets/sheet1.xml").as_bytes()),
        ("xl/workbook.xml", br#"<workbook><sheets><sheet name="vInfo" r:id="r1"/></sheets></workbook>"#),
        ("xl/worksheets/sheet1.xml", sheet),
    ] {
        zip.start_file(name, SimpleFileOptions::default().compression_method(CompressionMethod::STORE))?;
        zip.write_all(content)?;
    }
    Ok(zip.finish()?.into_inner())
}

fn read(files: &[Vec<u8>], piece: usize) -> (Findings, Log) {
    let mut reader = Reader::default();
    for (number, file) in (1..).zip(files) {
        reader.open(&format!("N{number}_cluster.log"));
        file.chunks(piece).for_each(|piece| reader.feed(piece));
    }
    reader.finish_with_log()
}

/// The page follows these numbers to show the evidence.
fn assert_citations_exist(findings: &Findings, story: &Story) {
    let fields = findings.inventory.rows.iter().flat_map(|row| &row.fields);
    let mut sources =
        fields.map(|field| &field.source).chain(findings.events.iter().map(|fact| &fact.source));
    assert!(sources.all(|source| source.file < findings.files.len()), "a value comes from no file");
    let claims = story.claims.iter().chain(story.causes.iter().map(|cause| &cause.claim));
    assert!(
        claims.flat_map(|claim| &claim.facts).all(|fact| *fact < findings.events.len()),
        "a claim cites no event"
    );
}

/// Builds the lab, and plays the incident in it.
fn rehearse(plan: &Plan, findings: &Findings, story: &Story) -> Option<()> {
    let mut building = plan.before_incident(findings, story).begin();
    let lab = (0..SLICES).find_map(|_| building.advance())?.inspect_err(oracle::assert_sentence).ok()?;
    oracle::assert_sound(&lab);
    oracle::assert_storable(&lab);
    let mut replaying = Replaying::new(lab, findings, story).inspect_err(oracle::assert_sentence).ok()?;
    oracle::assert_sound(&(0..SLICES).find_map(|_| replaying.advance())?.session);
    Some(())
}

fn seeds() -> Vec<Vec<u8>> {
    let mut seeds = corpus::read(&corpus::file("samples", TARGET.name));
    let wide = |text: &Vec<u8>| {
        format!("\u{feff}{}", lossy(text)).encode_utf16().flat_map(u16::to_le_bytes).collect()
    };
    seeds.extend(seeds.iter().take(4).map(wide).collect::<Vec<Vec<u8>>>());
    for incident in (1..=4).flat_map(Autopsy::of).map(|it| it.files).chain([example_files()]) {
        let head = |text: &str| text.split_inclusive('\n').take(SEED_LINES).collect::<String>().into_bytes();
        let files: Vec<Vec<u8>> = incident.iter().map(|(_, text)| head(text)).collect();
        seeds.push(files.join(NEXT_FILE));
        seeds.extend(files);
    }
    seeds.extend(collector_output());
    seeds.push(rvtools_sheet());
    seeds
}

fn rvtools_sheet() -> Vec<u8> {
    let cell = |(column, text): (char, &str), row: u32| match text.parse::<u32>() {
        Ok(number) => format!(r#"<c r="{column}{row}"><v>{number}</v></c>"#),
        Err(_) => format!(r#"<c r="{column}{row}" t="inlineStr"><is><t>{text}</t></is></c>"#),
    };
    let lines =
        ["VM,Powerstate,Memory,Cluster,Host", "web,poweredOn,8192,A,esx1", "sql,poweredOff,512,B,esx2"];
    let rows = (1..).zip(lines).map(|(row, line)| {
        format!("<row>{}</row>", String::from_iter(('A'..).zip(line.split(',')).map(|it| cell(it, row))))
    });
    format!("<worksheet><sheetData>{}</sheetData></worksheet>", String::from_iter(rows)).into_bytes()
}

/// The file that the collector writes in the lab with two nodes.
fn collector_output() -> Option<Vec<u8>> {
    let mut lab = Session::new(Start { preset: Preset::TwoNodeCsv(WindowsVersion::Ws2019), seed: 1 });
    let mut shell = Shell::new();
    shell.run(&samples::texts("docs/scripts", "Get-ClusterInventory.ps1").concat(), &mut lab);
    let Offer::File { text, .. } = shell.take_offers().pop()? else { return None };
    Some(text.split_whitespace().collect::<Vec<_>>().join(" ").into_bytes())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_rvtools_seed_input_is_parsed_as_two_clusters() {
        let (findings, _) = read(&files(&rvtools_sheet()), usize::MAX);
        assert_eq!(findings.clusters().len(), 2, "{:?}", findings.files);
    }
}
