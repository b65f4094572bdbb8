//! An administrator's files are read the same way in every form, encoding and order.

use lab_import::{Findings, Reader};
use serde_json::{Value, json};

#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

/// The same role, and the line of its name.
const FORMS: [(&str, u32); 10] = [
    (
        "PS C:\\> Get-ClusterGroup\n\nName   OwnerNode  State\n----   ---------  -----\nTür 1  N1        Failed\n",
        5,
    ),
    ("Group  Node Status\n------ ---- ------\nTür 1  N1   Failed (Insufficient Resources)\n", 3),
    ("\nName      : Tür \n            1\nOwnerNode : N1\nState     : Failed\n", 2),
    ("Roles;;\n;;\nName;OwnerNode;State\n\nTür 1;N1.example.org;Fehler\n", 5),
    ("@{Name=Tür 1; Note=a; b; OwnerNode=N1; State=Failed}", 1),
    (
        "{\"Groups\":{\"value\":[\n{\"Name\":\"Tür 1\",\"OwnerNode\":{\"Name\":\"N1\"},\"State\":2}],\"Count\":1}}",
        2,
    ),
    ("{\"Name\":\"Tür 1\",\"OwnerNode\":\"N1\"}\n{\"Name\":\"Tür 1\",\"OwnerNode\":\"N1\",\"State\":2}", 1),
    ("<table><tr><th>Name<th>OwnerNode<th>State\n<tr><td><b>T&#252;r</b> 1<td>N1<td>Failed</table>", 2),
    ("<table><tr><td>Name:<td>Tür 1<tr><td>OwnerNode:<td>N1<tr><td>State:<td>Failed</table>", 1),
    (
        "<Objs><Obj RefId='0'><Props><Obj N='Other' RefId='1'><ToString>N1</ToString></Obj>\n\
      <S N='Name'>Tür_x0020_1</S><Ref N='OwnerNode' RefId='1' /><I32 N='State'>2</I32></Props></Obj></Objs>",
        2,
    ),
];

fn read_files(files: &[(&str, &[u8])]) -> Findings {
    let mut reader = Reader::default();
    for (name, bytes) in files {
        reader.open(name);
        bytes.chunks(7).for_each(|piece| reader.feed(piece));
    }
    reader.finish()
}

fn import_as_json(bytes: impl AsRef<[u8]>) -> Value {
    read_files(&[("a", bytes.as_ref())]).json()
}

fn encode_utf16_le(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}

#[test]
fn every_export_format_and_encoding_yields_the_same_role() {
    let role = json!({ "groups": [{ "name": "Tür 1", "owner": "N1", "state": "Failed" }] });
    for (text, line) in FORMS {
        let latin_1 = text.chars().map(|letter| letter as u8).collect();
        let big = text.encode_utf16().flat_map(u16::to_be_bytes).collect();
        for bytes in [text.replace('\n', "\r\n").into_bytes(), encode_utf16_le(text), big, latin_1] {
            let findings = read_files(&[("a", &bytes)]);
            assert_eq!(findings.json()["inventory"], role, "{text}");
            assert_eq!(findings.inventory.rows[0].fields[0].source.line, line, "{text}");
        }
    }
}

#[test]
fn truncated_file_yields_rows_or_an_error() {
    for bytes in
        FORMS.iter().flat_map(|(text, _)| (0..text.len()).step_by(11).map(|end| &text.as_bytes()[..end]))
    {
        let findings = read_files(&[("a", bytes)]);
        assert_eq!(findings.inventory.rows.is_empty(), findings.files[0].problem.is_some());
    }
}

#[test]
fn conflicts_between_files_do_not_depend_on_their_order() {
    let files: [(&str, &[u8]); 2] = [("a", b"Name,State\nN1,Up"), ("b", b"Name,State,NodeWeight\nn1,Down,0")];
    for answer in [read_files(&files).json(), read_files(&[files[1], files[0]]).json()] {
        assert_eq!(answer["inventory"]["nodes"], json!([{ "name": "N1", "state": "Up", "vote": 0 }]));
        assert_eq!(answer["contradictions"][0]["other"], json!({ "value": "Down", "file": "b", "line": 2 }));
    }
}

#[test]
fn truncated_names_stay_distinct_and_resources_name_their_role() {
    let answer = import_as_json("Name  OwnerGroup\n----  ----------\nDi... G\nDi... G\n");
    assert_eq!(answer["cut"], json!([["resources", 0, "name"], ["resources", 1, "name"]]));
    assert_eq!(answer["inventory"]["groups"], json!([{ "name": "G" }]));
}

#[test]
fn exports_of_other_tools_are_read_with_their_own_units_and_host_columns() {
    let machine = json!([{ "name": "A", "host": "n1", "state": "Off", "startupBytes": 1 << 30 }]);
    for text in [
        "Name,ComputerName,VMHost,Status,Memory\nA,guest,n1.example.org,PowerOff,1024",
        "VM;Powerstate;Template;Memory;Host\nA;poweredOff;False;1.024;n1\nT;poweredOff;True;512;n1",
    ] {
        assert_eq!(import_as_json(text)["inventory"]["vms"], machine, "{text}");
    }
}

#[test]
fn doubtful_data_is_omitted_and_reported_with_its_line() {
    for (text, why) in [
        ("VMName,State,CreationTime\nA,Off,03/04/2025 10:00:00", "Line 2: '03/04/2025 10:00:00' is a date"),
        ("Name;MemoryStartup\nA;5,15396E+10", "rounded"),
        ("Name;MemoryStartup\nA;16", "no unit"),
        ("Name State\n---- -----\nN1   Up\nSQL\n", "Line 4: 'SQL'"),
    ] {
        assert!(import_as_json(text)["unread"].to_string().contains(why), "{}", import_as_json(text));
    }
}

#[test]
fn an_unusable_file_is_reported_with_its_type() {
    for (text, why) in [
        ("", "empty"),
        ("PK\x03\x04", "unpack"),
        ("PK\x03\x04[Content_Types].xml", "Excel"),
        ("GIF89a", "picture"),
        ("ClassId2e4f51ef21dd47e99d3c952918aff9cd,pageHeaderEntry", "Format-Table"),
        ("[{\"Name\":", "ends in the middle"),
        ("Name,State", "no rows"),
    ] {
        assert!(import_as_json(text)["problems"].to_string().contains(why), "{}", import_as_json(text));
    }
}
