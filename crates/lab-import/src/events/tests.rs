use super::*;

const XML: &str = "<Event><System><Provider Name='Microsoft-Windows-FailoverClustering'/><EventID>1135</EventID>\
    <TimeCreated SystemTime='2025-03-04T13:05:06.0000001Z'/></System><EventData><Data Name='N'>N2</Data></EventData></Event>";
const FORMS: [&str; 12] = [
    XML,
    "Level,Date and Time,Source,Event ID,Task Category\r\nCritical,3/4/2025 1:05:06 PM,FailoverClustering,1135,x,Node 'N2' left",
    "Niveau\tDate et heure\tSource\tID de l’événement\tC\nCritique\t04/03/2025 13:05:06\tFailoverClustering\t1135\tx\tL'hôte « N2 » n'est plus",
    "수준,날짜,원본,이벤트,작업\n위험,2025-03-04 오후 1:05:06,FailoverClustering,1135,x,클러스터 노드 'N2'이(가) 제거",
    "#TYPE x\n\"Message\";\"Id\";\"TimeCreated\"\n\"Knoten \"\"N2\"\"\nfehlt\";\"1135\";\"04.03.2025 13:05:06\"",
    r#"{"Nodes":[{"Id":1}],"Events":[{"TimeCreated":"2025-03-04T14:05:06+01:00","Id":1135,"Message":"'N2'"}]}"#,
    "TimeCreated  : 3/4/2025 1:05:06\u{202f}PM\nId           : 1135\nMessage      : Node 'N\n               2' left\n",
    "Name : N1\nId   : 1\n\nMessage     : Node 'N2'\nId          : 1135\nTimeCreated : 04.03.2025 13:05:06\n",
    "   ProviderName: Microsoft-Windows-FailoverClustering\n\nTimeCreated           Id Message\n-----------           -- -------\n3/4/2025 1:05:06 PM 1135 Node 'N2' w...\n",
    "Log Name: System\nSource: FailoverClustering\nDate: 3/4/2025 1:05:06 PM\nEvent ID: 1135\nDescription:\nNode 'N2' left",
    "Event[0]:\n  Source: FailoverClustering\n  Date: 2025-03-04T13:05:06.000\n  Event ID: 1135\n  Description: \nNode 'N2' left",
    r#"<Objs><Obj RefId="0"><MS><DT N="TimeCreated">2025-03-04T13:05:06Z</DT><I32 N="Id">1135</I32><S N="Message">'N2'</S></MS></Obj></Objs>"#,
];

fn facts(text: &str) -> Vec<Fact> {
    from_text(0, text, false).unwrap_or_default().facts
}

fn log(text: &str) -> Evidence {
    let mut log = ClusterLog::recognise(1, "N1_cluster.log", text).unwrap();
    (1..).zip(text.lines()).for_each(|(number, line)| log.on_line(number, line));
    log.finish()
}

#[test]
fn every_event_export_format_gives_the_same_fact() {
    let copied = format!("{}\nEvent Xml:\n{XML}", FORMS[9]);
    for form in FORMS.into_iter().chain([copied.as_str()]) {
        let read: Vec<_> = facts(form)
            .iter()
            .map(|fact| format!("{:.19} {} {:?}", fact.at.spoken(), fact.says.name(), fact.about))
            .collect();
        assert_eq!(read, [r#"2025-03-04 13:05:06 node-removed Some("N2")"#], "{form}");
    }
    assert_eq!(facts(FORMS[1])[0].source.line, 2);
}

#[test]
fn events_in_xml_are_read_among_prose_and_keep_their_lines() {
    for form in [XML, FORMS[11]] {
        let found =
            facts(&format!("It's < 5 s & then:\n\n{}\nAny idea <b>why?", form.replace("N2", "R&amp;D")));
        assert_eq!((found[0].about.as_deref(), found[0].source.line), (Some("R&D"), 3), "{form}");
    }
}

#[test]
fn a_time_zone_offset_is_parsed_without_its_colon() {
    let read = |text| super::Time::parse(text, true).unwrap();
    assert_eq!(read("2025-03-04T14:05:06+0130"), read("2025-03-04T12:35:06Z"));
}

#[test]
fn a_truncated_file_never_gives_a_partial_name() {
    for form in FORMS {
        for (end, _) in form.char_indices() {
            assert!(facts(&form[..end]).iter().flat_map(|fact| &fact.about).all(|name| name == "N2"));
        }
    }
}

#[test]
fn an_event_id_in_spreadsheet_number_format_is_read() {
    let rows = "Id;TimeCreated\n1.177;04.03.2025 13:05\n1177,0;04.03.2025 13:06\n;04.03.2025 13:07";
    let read = from_text(0, rows, false).unwrap();
    assert_eq!(read.facts.len(), 2);
    assert!(read.reads.iter().any(|(key, what)| *key == LEFT_OUT && what.ends_with(": 1")));
    assert!(read.reads.iter().any(|(key, _)| *key == "levels"), "the file has none");
}

#[test]
fn the_same_event_id_from_another_provider_is_ignored() {
    let read = from_text(0, &XML.replace("FailoverClustering", "GroupPolicy"), false).unwrap();
    assert!(read.facts.is_empty() && read.problem.is_some());
}

#[test]
fn a_cluster_log_supplies_the_inventory_and_its_time_zone() {
    let read = log(
        "[=== Cluster ===]\nthe time zone offset of this machine is 300 minutes\nThe logs were generated using local time\n\
        [=== Nodes ===]\nName,Odd,NodeWeight,Name\nN1,x,1,other\n\n[=== Cluster Logs ===]\n\
        [Verbose] 0a.0b::2025/03/04-13:05:07.000 WARN  Lost quorum (1)\n13:05:09.000 INFO LOG BEGIN",
    );
    assert_eq!(read.rows[0].fields.len(), 2);
    assert_eq!(read.clock.zone_minutes, Some(-300));
    assert_eq!(read.facts[1].at.to_string(), "2025-03-04T13:05:09");
}

#[test]
fn rare_events_are_retained_when_a_flood_of_events_is_reduced() {
    let flood = "13:05:07.000 WARN of the heart beats with node\n".repeat(FACTS_MAX / 2);
    let read = log(&format!("{flood}13:05:07.000 WARN Lost quorum (1)\n{flood}"));
    assert!(read.facts.len() < FACTS_MAX);
    assert!(read.facts.iter().any(|fact| fact.is(FactKind::QuorumLostHere)));
    assert!(read.reads.iter().any(|(key, _)| *key == LEFT_OUT));
}

/// The first record holds the template, whose only value is the id. A name is marked by the token before it.
fn evtx_chunk(numbers: std::ops::RangeInclusive<u32>) -> Vec<u8> {
    let wide = |text: &str| {
        [text.len() as u8].into_iter().chain(text.bytes()).flat_map(|byte| [byte, 0]).collect::<Vec<_>>()
    };
    let mut chunk = b"ElfChnk\0".to_vec();
    chunk.resize(574, 0);
    chunk[24..28].copy_from_slice(&numbers.start().to_le_bytes());
    chunk[32..36].copy_from_slice(&numbers.end().to_le_bytes());
    let instance = [15, 1, 1, 0, 12, 1, 0, 0, 0, 0, 0x26, 2, 0, 0];
    chunk[536..550].copy_from_slice(&instance);
    let names: [(u8, &str, &[u8]); 5] = [
        (1, "Event", &[2]),
        (1, "System", &[2]),
        (1, "EventID", &[2, 13, 0, 0, 6, 4]),
        (0x41, "TimeCreated", &[0; 4]),
        (6, "SystemTime", &[5, 1]),
    ];
    for (token, name, rest) in names {
        chunk.extend(&[token, 255, 255, 0, 0, 0, 0][..if token == 6 { 1 } else { 7 }]);
        chunk.extend(
            [&(chunk.len() as u32 + 4).to_le_bytes()[..], &[0; 6], &wide(name), &[0; 2], rest].concat(),
        );
    }
    chunk.extend([&wide("2025-03-04T13:05:06Z")[..], &[3, 4, 4, 0]].concat());
    let size = chunk.len() as u32 - 574;
    chunk[570..574].copy_from_slice(&size.to_le_bytes());
    let values = [&[1, 0, 0, 0, 2, 0, 6, 0][..], &1177_u16.to_le_bytes()].concat();
    chunk.extend(&values);
    chunk.resize(1 << 16, 0);
    for (place, number) in numbers.enumerate() {
        let (at, size) = if place == 0 { (512, 512_u32) } else { (768 + place * 256, 256) };
        let mut record = [&b"**\0\0"[..], &size.to_le_bytes(), &number.to_le_bytes()].concat();
        if place > 0 {
            record.extend([&[0; 12][..], &instance, &values].concat());
        }
        chunk[at..at + record.len()].copy_from_slice(&record);
        chunk[at + size as usize - 4..][..4].copy_from_slice(&size.to_le_bytes());
    }
    chunk
}

#[test]
fn a_damaged_evtx_file_gives_its_other_events_and_counts_the_lost_ones() {
    let mut whole = [vec![0; 4096], evtx_chunk(1..=4), evtx_chunk(5..=8), evtx_chunk(9..=12)].concat();
    whole[24] = 13;
    let counts = |bytes: &[u8]| (from_evtx(0, bytes).facts.len(), evtx::records(bytes).1);
    let zeroed = |start: usize, length: usize| {
        let mut bytes = whole.clone();
        bytes[4096 + (1 << 16) + start..][..length].fill(0);
        counts(&bytes)
    };
    assert_eq!(from_evtx(0, &whole).facts[0].says, FactKind::QuorumLostHere);
    assert_eq!(counts(&whole), (12, 0));
    assert_eq!(zeroed(0, 512), (12, 0), "the head of a chunk");
    assert_eq!(zeroed(1024, 1), (11, 1), "the signature of a record");
    assert_eq!(zeroed(0, 1 << 16), (8, 4), "a whole chunk");
    let mut with_remains = [&[0; 4096][..], &evtx_chunk(1..=4)].concat();
    with_remains[4096 + 32] = 2;
    with_remains[4096 + 48..][..2].copy_from_slice(&1280_u16.to_le_bytes());
    assert_eq!(counts(&with_remains), (2, 0), "records beyond the used part");
    assert_eq!(counts(&whole[..4096 + (1 << 16)]), (4, 8), "a copy that was cut off");
}

#[test]
fn every_event_pattern_cites_a_source_and_is_not_shadowed() {
    let sources = include_str!("../../../../docs/facts/sources.md");
    for row in pattern::ROWS.lines().filter(|row| !row.is_empty() && !row.starts_with('#')) {
        let cells: Vec<_> = row.split('|').map(str::trim).collect();
        assert!(cells[3] == "unsourced" || sources.contains(&format!("| {} |", cells[3])), "{row}");
        for words in cells[2].split(" / ").filter(|_| !cells[1].ends_with('+')) {
            let message = words.split(['{', '}']).step_by(2).collect::<Vec<_>>().join("7");
            let read = log(&format!("[System] 2026/03/02-00:00:00.000 DBG   {message}"));
            // Only a view tells who joined.
            assert_eq!(read.facts[0].says.name(), cells[0].replace("node-joined", "connected"), "{row}");
        }
    }
}

#[test]
fn events_without_a_time_zone_use_the_zone_of_the_cluster_log() {
    let head = "[=== Cluster ===]\nthe time zone offset of this machine is 300 minutes\n";
    let mut reader = crate::Reader::default();
    for (name, text) in [("N1_cluster.log", head), ("events.csv", FORMS[1])] {
        reader.open(name);
        reader.feed(text.as_bytes());
    }
    let (findings, log) = reader.finish_with_log();
    assert_eq!([findings.events[0].at, log.mark(0).at].map(Time::spoken), ["2025-03-04 18:05:06 UTC"; 2]);
}

#[test]
fn an_id_with_decimals_is_read_or_counted_as_damaged() {
    for form in [FORMS[1], FORMS[5]] {
        assert_eq!(facts(&form.replace("1135", "1135.0"))[0].id, Some(1135), "{form}");
    }
    let damaged = FORMS[5].replace("1135", r#"1135.5,"ProviderName":"P""#);
    let reads = from_text(0, &format!("[{},{damaged}]", FORMS[5]), false).unwrap().reads;
    assert!(reads.iter().any(|(_, text)| text.contains("damaged")), "{reads:?}");
}

/// The time and the kind of each fact. The log viewer must have a line at that time.
fn told(texts: &[&str]) -> Vec<String> {
    let mut reader = crate::Reader::default();
    for text in texts {
        reader.open("a");
        reader.feed(text.as_bytes());
    }
    let (findings, log) = reader.finish_with_log();
    assert!(findings.files.iter().all(|it| it.problem.is_none()), "{:?}", findings.files);
    assert!(findings.events.iter().all(|it| (0..log.len()).any(|line| log.mark(line).at == it.at)));
    findings.events.iter().map(|it| format!("{} {}", it.at, it.says.name())).collect()
}

const REMOVED: &str = "Cluster node 'N2' was removed from the active failover cluster membership.";

#[test]
fn a_line_of_a_log_is_read_when_it_was_copied_from_a_web_page_or_a_terminal() {
    let line =
        "00000a1c.00001b2c::2025/03/04-13:00:01.000 INFO  [QUORUM] Node 1: quorum is arbitrated by node 2";
    for text in [line.to_owned(), line.replace(' ', "\u{a0}"), format!("\u{1b}[32m{line}\u{1b}[0m")] {
        assert_eq!(told(&[&text]), ["2025-03-04T13:00:01 witness-won"], "{text}");
    }
}

#[test]
fn events_are_read_once_when_quoted_coloured_or_beside_a_log() {
    let line = "00000a1c.00001b2c::2025/03/04-13:00:01.000 INFO  [RCM] hello";
    let whole = [FORMS[8].replace("Node 'N2' w...", REMOVED), FORMS[9].replace("Node 'N2' left", REMOVED)];
    for form in [FORMS[6], FORMS[8], &whole[0], &whole[1]] {
        for text in [
            format!("{form}\n\n{line}"),
            format!("{line}\n\n{form}"),
            format!("> {}", form.replace('\n', "\n> ")),
            form.replace(' ', "\u{a0}"),
            form.replace("TimeCreated", "\u{1b}[32;1mTimeCreated\u{1b}[0m"),
        ] {
            assert_eq!(told(&[&text]), ["2025-03-04T13:05:06 node-removed"], "{text}");
        }
    }
}

#[test]
fn an_event_message_is_read_next_to_an_inventory_but_not_inside_it() {
    assert_eq!(told(&[&format!("Name State\n---- -----\nN1   Up\n\n{REMOVED}")]), ["no time node-removed"]);
    assert!(told(&[&format!("Name  : A\nState : Running\nNotes : {REMOVED}")]).is_empty());
}

#[test]
fn known_phrases_in_unrelated_messages_are_ignored() {
    let services = "Service Control Manager";
    for (provider, id, message, says) in [
        (services, 7034, "The SQL Server Agent (CLUSTER1) service terminated unexpectedly.", ""),
        (services, 7036, "The Cluster Agent service entered the stopped state.", ""),
        (services, 7034, "Dienst \"SQL Server (CLUSTER1)\" wurde unerwartet beendet.", ""),
        (services, 7034, "Dienst \"Clusterdienst\" wurde unerwartet beendet.", "service-crashed"),
        (services, 7034, "Le service Service de cluster s’est terminé.", "service-crashed"),
        (services, 7034, "The Cluster Se...", "service-crashed"),
        ("elxfc", 11, "Port 1: link down.", "storage-error"),
        ("x", 11, "Fibre Channel port 1: link down.", "storage-error"),
        ("x", 11, "The fwlink download has finished.", ""),
        ("x", 11, "Port 1: link down.", "link-down"),
        ("Hyper-V", 21502, "'Virtual Machine MIGRATION01' failed to start.", "resource-failed"),
        ("Hyper-V", 21502, "Fehler bei der Livemigration von 'MIGRATION01'.", "migration-failed"),
    ] {
        let read = facts(&format!("Time,Provider,Id,Message\n2025-03-04 13:05,{provider},{id},{message}"));
        assert_eq!(read.first().map_or("", |it| it.says.name()), says, "{message}");
    }
}

#[test]
fn the_date_order_of_one_file_applies_to_files_with_the_same_time_format() {
    let first = |others: &[&str]| {
        let times = ["4/03/2025 2:00 AM"].iter().chain(others);
        let files = Vec::from_iter(times.map(|time| format!("Time,Id\n{time},1177")));
        told(&Vec::from_iter(files.iter().map(String::as_str)))[0][..10].to_owned()
    };
    assert_eq!(first(&["25/12/2025 1:00 AM"]), "2025-03-04");
    assert_eq!(first(&["25/12/2025 13:00"]), "2025-04-03");
    assert_eq!(first(&["2025/12/25 1:00 AM"]), "2025-04-03");
    assert_eq!(first(&["25/12/2025 1:00 AM", "12/25/2025 1:00 AM"]), "2025-04-03");
}

#[test]
fn a_column_heading_can_mark_times_as_utc() {
    for time in ["2025-03-14 02:00:00", "3/14/2025 2:00 AM", "2025-03-14T03:00:00+01:00"] {
        assert_eq!(
            facts(&format!("TimeCreatedUtc,Id\n{time},1177"))[0].at.spoken(),
            "2025-03-14 02:00:00 UTC"
        );
    }
}
