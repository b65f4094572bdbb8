//! Exports of RVTools, as workbooks and as CSV files.

use std::io::{Cursor, Write};

use lab_design::Design;
use lab_import::inventory::Kind;
use lab_import::{Findings, Reader};
use lab_rehearsal::plan::Plan;
use lab_units::BitsPerSec;
use rust_xlsxwriter::{ExcelDateTime, Format, Formula, Workbook};

use crate::support::{assert_has, read};

const VINFO: &str = "\
VM,Powerstate,Template,CPUs,Memory,Datacenter,Cluster,Host
web,poweredOn,False,4,8192,North,PROD,esx1.prod.example
sql,poweredOn,False,8,65536,North,PROD,esx2.prod.example
golden,poweredOff,True,2,4096,North,PROD,esx2.prod.example
web,poweredOff,False,2,2048,North,Test,esx1.test.example
nas,poweredOn,False,1,1024,North,,esx9.example
";
const VHOST: &str = "\
Host,Datacenter,Cluster,# CPU,Cores per CPU,# Cores,# Memory
esx1.prod.example,North,PROD,2,16,32,262144
esx2.prod.example,North,PROD,2,16,32,262144
esx1.test.example,North,Test,1,8,8,65536
esx2.test.example,North,Test,1,8,8,65536
esx9.example,North,,1,4,4,32768
";
const VNIC: &str = "\
Host,Datacenter,Cluster,Network Device,Driver,Speed,Duplex
esx1.prod.example,North,PROD,vmnic0,ntg3,1000,True
esx1.prod.example,North,PROD,vmnic1,nmlx5_core,25000,True
esx2.prod.example,North,PROD,vmnic1,nmlx5_core,25000,True
esx1.test.example,North,Test,vmnic0,ntg3,1000,True
esx1.test.example,North,Test,vmnic1,nmlx5_core,0,False
";
const TABS: [(&str, &str); 3] = [("vInfo", VINFO), ("vHost", VHOST), ("vNIC", VNIC)];

/// Numbers and truth values get cells of their own types, as in RVTools.
pub(crate) fn workbook(tabs: &[(&str, &str)]) -> Workbook {
    let mut workbook = Workbook::new();
    for (name, csv) in tabs {
        let sheet = workbook.add_worksheet().set_name(*name).expect("it is a valid name for a sheet");
        for (row, line) in (0..).zip(csv.lines()) {
            for (column, text) in (0..).zip(line.split(',')) {
                match (text.parse::<u32>(), text) {
                    (Ok(number), _) => sheet.write(row, column, number),
                    (_, "True" | "False") => sheet.write(row, column, text == "True"),
                    _ => sheet.write(row, column, text),
                }
                .expect("the cell is within the sheet");
            }
        }
    }
    workbook
}

fn read_bytes(bytes: &[u8]) -> Findings {
    let mut reader = Reader::default();
    reader.open("export.xlsx");
    bytes.chunks(1_000).for_each(|piece| reader.feed(piece));
    reader.finish()
}

pub(crate) fn read_workbook(mut workbook: Workbook) -> Findings {
    read_bytes(&workbook.save_to_buffer().expect("the workbook can be saved"))
}

fn design_of(findings: &mut Findings, cluster: &str) -> Design {
    findings.choose_cluster(cluster).expect("the export has this cluster");
    assert!(findings.inventory.mixed_clusters().is_none());
    Plan::of(findings).design().expect("the cluster has hosts")
}

fn choices(findings: &Findings) -> Vec<(&str, usize, usize)> {
    findings.clusters().iter().map(|it| (it.name.as_str(), it.hosts, it.vms)).collect()
}

/// The one sentence with which a file is refused.
#[track_caller]
fn refusal(findings: Findings) -> String {
    assert_eq!((findings.files.len(), findings.inventory.rows.len()), (1, 0));
    findings.files[0].problem.clone().expect("the file is refused")
}

#[test]
fn a_workbook_and_its_csv_tabs_give_the_chosen_cluster() {
    for mut findings in [read_workbook(workbook(&TABS)), read(&TABS)] {
        assert_eq!(findings.inventory.unread, [""; 0]);
        assert_eq!(choices(&findings), [("PROD", 2, 2), ("Test", 2, 1), ("(no cluster)", 1, 1)]);
        let summary = |design: Design| {
            let hosts = Vec::from_iter(design.nodes.iter().map(|it| it.memory.0 >> 30));
            let vms =
                Vec::from_iter(design.vms.iter().map(|it| (it.memory.0 >> 30, it.processors, it.is_off)));
            (design.name.to_string(), hosts, vms, design.fastest_link())
        };
        let vms = vec![(8, Some(4), false), (64, Some(8), false)];
        let expected = ("PROD".into(), vec![256, 256], vms, Some(BitsPerSec::giga(25)));
        assert_eq!(summary(design_of(&mut findings, "prod")), expected);
        let expected = ("Test".into(), vec![64, 64], vec![(2, Some(2), true)], Some(BitsPerSec::giga(1)));
        assert_eq!(summary(design_of(&mut findings, "Test")), expected);
    }
}

#[test]
fn the_error_for_an_unknown_cluster_lists_the_known_clusters() {
    let error = read(&TABS).choose_cluster("DMZ").unwrap_err();
    assert_eq!(error, "The files have no cluster named 'DMZ'; choose from PROD, Test and (no cluster).");
}

#[test]
fn cluster_names_are_matched_regardless_of_case() {
    let retyped = VHOST.replacen("PROD", "Prod", 1);
    assert_eq!(choices(&read(&[TABS[0], ("vHost", &retyped)])), choices(&read(&TABS)));
}

#[test]
fn clusters_with_the_same_name_in_two_datacenters_are_listed_separately() {
    let tabs = TABS.map(|(name, csv)| (name, csv.replace("North,Test", "South,PROD")));
    assert_eq!(choices(&read(&tabs))[..2], [("North/PROD", 2, 2), ("South/PROD", 2, 1)]);
}

#[test]
fn a_value_cites_the_correct_sheet_and_row_despite_empty_rows() {
    let mut workbook = workbook(&[("vHost", VHOST), ("tabvInfo", &VINFO.replace("\nsql", "\n\nsql"))]);
    let sheet = workbook.worksheet_from_index(1).unwrap();
    sheet.write_row(0, 8, ["Annotation", "Creation date"]).unwrap();
    sheet.write(1, 8, "Owner: \"Web, Ltd.\"\n<table><tr><td>Name</td></tr>\nName : HV1").unwrap();
    let created = ExcelDateTime::parse_from_str("2024-03-04 05:06:07").unwrap();
    sheet.write_with_format(3, 9, &created, &Format::new().set_num_format("dd/mm/yyyy hh:mm")).unwrap();
    let mut findings = read_workbook(workbook);
    findings.choose_cluster("PROD").unwrap();
    let sql = findings.inventory.of(Kind::Vm).find(|it| it.text("name") == "sql").unwrap();
    let source = &sql.field("startupBytes").unwrap().source;
    assert_eq!((findings.files[source.file].name.as_str(), source.line), ("export.xlsx/vInfo", 4));
    assert_has(sql.text("created"), "2024-03-04");
    assert_eq!((findings.inventory.of(Kind::Vm).count(), findings.inventory.unread.len()), (2, 0));
}

#[test]
fn names_in_a_workbook_are_read_as_text() {
    let mut workbook = workbook(&TABS[..1]);
    let sheet = workbook.worksheet_from_index(0).unwrap();
    let names = ["007", "=1+1", "<b>a, \"b\"</b>"];
    for (row, name) in [1, 2, 4].into_iter().zip(names) {
        sheet.write_string(row, 0, name).unwrap();
    }
    sheet.write(5, 0, Formula::new("=LOWER(\"NAS\")").set_result("nas")).unwrap();
    let findings = read_workbook(workbook);
    let read = Vec::from_iter(findings.inventory.of(Kind::Vm).map(|it| it.text("name")));
    assert_eq!(read, [&names[..], &["nas"]].concat());
}

#[test]
fn a_workbook_without_vms_of_rvtools_is_refused() {
    for tabs in [[("Budget", "Item,Cost\nRack,900")], [("vInfo", "Item,Cost\nRack,900")], [TABS[1]]] {
        assert_has(&refusal(read_workbook(workbook(&tabs))), "not an Excel workbook of RVTools");
    }
}

#[test]
fn a_damaged_workbook_is_refused_or_read_correctly() {
    let bytes = workbook(&TABS).save_to_buffer().unwrap();
    assert_has(&refusal(read_bytes(&bytes[..bytes.len() / 2])), "damaged");
    let whole = read_bytes(&bytes).inventory;
    for place in (4..bytes.len()).step_by(13) {
        let mut changed = bytes.clone();
        changed[place] ^= 0x10;
        let findings = read_bytes(&changed);
        assert!(findings.files[0].problem.is_some() || findings.inventory == whole, "byte {place}");
    }
}

#[test]
fn a_workbook_past_a_limit_is_refused() {
    let mut bytes = workbook(&TABS).save_to_buffer().unwrap();
    bytes.resize(65 << 20, 0);
    assert_has(&refusal(read_bytes(&bytes)), "larger than 64 MB");

    let mut sparse = workbook(&TABS);
    sparse.worksheet_from_index(0).unwrap().write(1_000_000, 300, "end").unwrap();
    assert_has(&refusal(read_workbook(sparse)), "more than a million cells");
}

#[test]
fn a_part_that_unpacks_to_too_much_is_refused_before_it_is_unpacked() {
    let mut archive = zip::ZipWriter::new(Cursor::new(Vec::new()));
    archive.start_file("xl/sharedStrings.xml", zip::write::SimpleFileOptions::default()).unwrap();
    archive.write_all(&[b' '; 10_000]).unwrap();
    let bytes = archive.finish().unwrap().into_inner();
    // The size stands in the part's own header and in the directory.
    let with_size = |size: u32| {
        let mut bytes = bytes.clone();
        while let Some(at) = bytes.windows(4).position(|it| it == 10_000_u32.to_le_bytes()) {
            bytes[at..at + 4].copy_from_slice(&size.to_le_bytes());
        }
        refusal(read_bytes(&bytes))
    };
    assert_has(&with_size(300 << 20), "256 MB when unpacked");
    assert_has(&with_size(100), "damaged");
}
