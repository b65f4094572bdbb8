use base64::Engine;
use serde_json::{Value, json};

use crate::Reader;

const REPORT: &str = r#"<html><body><div class="title">Failover Cluster Validation Report</div><table>
<tr><td><div class="propertyName">Node: </div></td><td><div class="property">N1.example.org</div></td><td>Validated</td></tr>
<tr><td><div class="propertyName">Node: </div></td><td><div class="property">N2.example.org</div></td><td>Validated</td></tr>
<tr><td>Started<td>3/4/2025 1:05:06 PM</table>
<h2>Results by Category</h2><table><tr><td>Network<td><IMG name="FailImg"><td>Failed</table>
<h2>Network</h2><table><tr><th>Name<th>Result<th>Description
<tr><td><a>Paths</a><td><IMG name="WarningImg"><td>Warning<tr><td>Firewall<td><IMG name="FailImg"><td>Failed
<tr><td>Subnets<td><IMG name="SuccessImg"><td>Success</table>
<h2>Memory</h2><h3><img name="NodeImg">N1.example.org</h3><table><tr><th>Item<th>Value
<tr><td>Total Physical Memory<td>64.00 GB<tr><td>b<td>1 GB<tr><td>c<td>1 GB<tr><td>d<td>1 GB<tr><td>e<td>1 GB<tr><td>f<td>0 bytes</table>
<h2>System</h2><h3>N2.example.org</h3><table><tr><td>Version<td>10.0.17784<tr><td>Build Number<td>17784</table>
<h2>Services</h2><h3>N2.example.org</h3><table><tr><th>Name<th>State<tr><td>Spooler<td>Running</table>
<h2>Subnets</h2><div><b>Network:</b> Cluster Network 1</div><div class="info">Network Role: Internal</div>
<table><tr><th>Prefix<th>Prefix Length<tr><td>fd00::<td>64<tr><td>10.1.0.0<td>24</table>
<table><tr><td>Network Interface<td>N1.example.org - Tür - 1<tr><td>IP Address<td>10.1.0.1</table>
<h2>Paths</h2><div class="info">Start.</div><div class="warn">One<br>path.</div><div class="warn">One path.</div>
<h2>Firewall</h2><div class="error">Port 3343 is closed.</div></body></html>"#;

fn answer(texts: &[&str]) -> Value {
    let mut reader = Reader::default();
    for (index, text) in texts.iter().enumerate() {
        reader.open(&index.to_string());
        reader.feed(text.as_bytes());
    }
    reader.finish().json()
}

#[test]
fn a_validation_report_gives_nodes_networks_and_results_in_any_wrapping() {
    let mht = |encoding: &str, body: &str| {
        format!(
            "MIME-Version: 1.0\nContent-Type: multipart/related; boundary=\"b\"\n\n--b\nContent-Type: text/html\nContent-Transfer-Encoding: {encoding}\n\n{body}\n--b--\n"
        )
    };
    let translated = [
        ("Failover Cluster", "x"),
        ("Node:", "Węzeł:"),
        ("Total Physical", "x"),
        (">Failed", ">x"),
        ("64.00", "64,00"),
    ];
    for text in [
        REPORT.to_owned(),
        REPORT.replace('"', "").replace("td>", "TD>"),
        translated.iter().fold(REPORT.to_owned(), |text, (old, new)| text.replace(old, new)),
        mht("8bit", REPORT),
        mht("quoted-printable", &REPORT.replace('=', "=3D").replace("<td", "<t=\nd")),
        mht("base64", &base64::engine::general_purpose::STANDARD.encode(REPORT)),
    ] {
        let answer = answer(&[&text]);
        let networks = json!([{ "name": "Cluster Network 1", "role": "Cluster", "subnet": "10.1.0.0/24" }]);
        let nodes = json!([{ "name": "N1" }, { "name": "N2", "build": 17784 }]);
        assert_eq!(
            ["nodes", "networks"].map(|part| &answer["inventory"][part]),
            [&nodes, &networks],
            "{text}"
        );
        assert_eq!(answer["details"]["hosts"], json!([{ "name": "N1", "memoryBytes": 64_i64 << 30 }]));
        let adapter = json!({ "name": "N1 - Tür - 1", "node": "N1", "network": "Cluster Network 1", "address": "10.1.0.1" });
        assert_eq!(answer["details"]["interfaces"], json!([adapter]));
        let results = [
            "Of the validation tests run on 3/4/2025 1:05:06 PM, 1 failed, 1 gave a warning, 1 passed.",
            "The validation test 'Firewall' failed. \"Port 3343 is closed.\"",
            "The validation test 'Paths' gave a warning. \"One path.\"",
        ];
        assert_eq!(answer["follows"].as_array().unwrap()[..3], results);
        assert!(answer["unread"].is_null());
    }
}

#[test]
fn validation_failures_and_warnings_are_reported_as_problems() {
    let mut reader = Reader::default();
    reader.feed(REPORT.as_bytes());
    let problems = reader.finish().wrong_now();
    assert_eq!(problems[0].sentence, "Cluster validation failed in 'Firewall', run on 3/4/2025 1:05:06 PM.");
    assert_eq!(problems[0].sources[0].line, 7);
    assert!(problems.last().unwrap().sentence.contains("warning in 'Paths'"));
}

#[test]
fn a_validation_report_supplies_only_values_that_other_files_lack() {
    let both =
        answer(&[REPORT, "Name,State,BuildNumber\nN2,Up,20348", "Name,Address,AddressMask\nCSV,10.1.0.0,24"]);
    assert_eq!(both["inventory"]["nodes"], json!([{ "name": "N2", "state": "Up", "build": 20348 }]));
    assert_eq!(both["inventory"]["networks"], json!([{ "name": "CSV", "subnet": "10.1.0.0/24" }]));
    assert!(both["unread"].to_string().contains("left out (N1)"));
    let two = answer(&[&REPORT.replace(".example", "x.example"), REPORT]);
    assert_eq!(two["inventory"], answer(&[REPORT])["inventory"]);
    assert!(two["unread"].to_string().contains("another cluster (N1x, N2x)"));
}

#[test]
fn a_truncated_validation_report_is_reported_as_incomplete() {
    assert!(answer(&[&REPORT[..900]])["unread"].to_string().contains("ends in the middle"));
    let tests = &REPORT[REPORT.find("<h2>Network").unwrap()..REPORT.find("<h2>Memory").unwrap()];
    assert!(answer(&[tests])["inventory"].is_null());
}

#[test]
fn a_nested_owner_object_gives_an_owner_name_and_a_node() {
    for text in [
        r#"{"Name":"web","State":2,"OwnerNode":{"Name":"N1","NodeWeight":0,"State":2}}"#,
        r#"{"Name":"web","State":2,"OwnerNode":"@{Name=N1; NodeWeight=0; State=Paused}"}"#,
        "Name,State,OwnerNode\nweb,Failed,@{Name=N1; NodeWeight=0; State=Paused}",
        "Name : web\nState : Failed\nOwnerNode : @{Name=N1; NodeWeight=0; State=Paused; Id=1...",
        "@{OwnerNode=@{State=Paused; Name=N1; NodeWeight=0}; Name=web; State=Failed}",
        "<Objs><Obj><MS><S N='Name'>web</S><S N='State'>Failed</S><Obj N='OwnerNode'><Props><S N='Name'>N1</S>\
         <By N='NodeWeight'>0</By><S N='State'>Paused</S></Props></Obj></MS></Obj></Objs>",
    ] {
        let answer = answer(&[text]);
        let groups = json!([{ "name": "web", "owner": "N1", "state": "Failed" }]);
        let nodes = json!([{ "name": "N1", "state": "Paused", "vote": 0 }]);
        assert_eq!(answer["inventory"], json!({ "groups": groups, "nodes": nodes }), "{text}");
        assert!(answer["notSaid"].to_string().contains("nodes that own no role"));
    }
}

#[test]
fn quorum_output_gives_the_witness_state_without_implying_a_one_node_cluster() {
    let text = r#"{"QuorumType":1,"QuorumResource":{"Name":"W","State":4,"OwnerNode":"N1","OwnerGroup":"G","ResourceType":{"Name":"Cloud Witness"}}}"#;
    let witness = json!({ "name": "W", "state": "Failed", "type": "Cloud Witness" });
    assert_eq!(answer(&[text])["inventory"], json!({ "resources": [witness] }));
}

#[test]
fn a_tss_bundle_gives_cluster_parts_and_formatted_settings() {
    let text = "<Objs><Obj><MS><S N='Name'>C</S><Nil N='Quorum' /><Obj N='Node'><Props><S N='Name'>N1</S></Props></Obj>\
        <Obj N='Param'><Props><S N='ClassId2e4f51ef'>x</S><Obj N='listViewFieldList'><LST><Obj><Props>\
        <S N='propertyName'>SameSubnetDelay</S><Obj N='formatPropertyField'><Props><S N='propertyValue'>500</S>\
        </Props></Obj></Props></Obj></LST></Obj></Props></Obj></MS></Obj></Objs>";
    let cluster = json!({ "name": "C", "properties": { "SameSubnetDelay": 500 } });
    assert_eq!(answer(&[text])["inventory"], json!({ "cluster": cluster, "nodes": [{ "name": "N1" }] }));
}

#[test]
fn cluster_parts_may_be_nested_under_cmdlet_nouns() {
    let text = r#"{"Name":"C","ClusterNodes":["N1"],"ClusterNetwork":[{"Name":"CSV"}]}"#;
    let inventory =
        json!({ "cluster": { "name": "C" }, "nodes": [{ "name": "N1" }], "networks": [{ "name": "CSV" }] });
    assert_eq!(answer(&[text])["inventory"], inventory);
}

#[test]
fn tables_are_read_from_comments_mails_and_forum_posts() {
    for text in [
        "Name   OwnerNode  State\nweb 1  N1         Failed\n",
        "Name    Status   Owner Node\nweb 1   Failed   N1\n",
        "Name OwnerNode State\n—- ——— —–\nweb 1 N1 Failed\nAny idea why it is down\n",
        "# Name  OwnerNode State\n# ----  --------- -----\n# web 1 N1        Failed\nMove-ClusterGroup web\n",
        "  #Name  OwnerNode State\n  #web 1 N1        Failed\n",
        "# Name  OwnerNode State  #\n# ----  --------- -----  #\n# web 1 N1        Failed #\n",
        "> > Name      : web 1\n> > OwnerNode : N1\n> > State     : Failed\n",
    ] {
        let groups = json!([{ "name": "web 1", "owner": "N1", "state": "Failed" }]);
        assert_eq!(answer(&[text])["inventory"], json!({ "groups": groups }), "{text}");
    }
}

#[test]
fn prose_and_other_programs_give_no_rows() {
    for text in [
        "# Cluster Node Status\n# Shows each node\n",
        "Cluster Node State\nEverything is up\n",
        "$vms += @{ VMName = 'web'; Memory = 4GB }",
        r#"{"resources":[{"name":"vm","type":"x","apiVersion":"1"}]}"#,
        r#"{"Name":"app","Network":{"Name":"bridge","Id":1}}"#,
        "<Objs><Obj><TN><T>CimInstance#ROOT/StandardCimv2/MSFT_NetLbfoTeam</T></TN><Props><S N='Name'>T</S><S N='State'>Up</S></Props></Obj></Objs>",
    ] {
        assert!(answer(&[text])["inventory"].is_null(), "{text}");
    }
}

#[test]
fn cell_contents_do_not_affect_format_detection() {
    for note in ["<table><tr><td>x</table>", "<Objs>"] {
        let object = json!({"Name": "Sum", "State": "Failed", "OwnerNode": "N1", "Notes": note});
        for text in
            [object.to_string(), format!("Name,State,OwnerNode,Notes\nSum,Failed,N1,{note}\nTotal,1,1,\n")]
        {
            assert_eq!(
                answer(&[&text])["inventory"]["groups"],
                json!([{"name": "Sum", "owner": "N1", "state": "Failed"}])
            );
        }
    }
    let events = "TimeCreated,Id,ProviderName,Message\n2026-03-14 10:00:00,1177,FailoverClustering,x\n\
                  2026-03-14 10:00:01,5,App,\"It said:\n2026-03-14 10:00:01.123 INFO starting\"\n";
    assert_eq!(answer(&[events])["events"][0]["at"], "2026-03-14T10:00:00");
}

#[test]
fn one_paste_may_hold_a_table_and_lines_of_a_log() {
    let found = answer(&[
        "Name State\n---- -----\nN1   Down\n2026/03/14-10:00:00.000 WARN [QUORUM] Lost quorum (1)\n",
    ]);
    assert_eq!(found["inventory"]["nodes"], json!([{"name": "N1", "state": "Down"}]));
    assert_eq!(found["events"][0]["says"], "quorum-lost-here");
}

#[test]
fn json_with_escapes_events_and_deep_nesting_is_still_read() {
    let deep = format!("{}1, \"]\"{}", "[".repeat(12), "]".repeat(12));
    let text = r#"{"Events": [{"Utc" : "2026-03-14T10:00:00Z", "Id": 1177}], "Deep": DEEP, "": {}, "Nodes": [
        {"N\u0061me": "ä\"}\\", "Site": null, "Tags": [], "NodeWeight":1}, {"Name": "N2", "NodeWeight": 0.0 }]}"#;
    let found = answer(&[&text.replace("DEEP", &deep)]);
    assert_eq!(
        found["inventory"]["nodes"],
        json!([{"name": "ä\"}\\", "vote": 1}, {"name": "N2", "vote": 0}])
    );
    assert_eq!(found["events"][0]["says"], "quorum-lost-here");
}

#[test]
fn events_in_broken_json_come_with_a_warning() {
    let event =
        r#"{"TimeCreated": "2026-03-14T10:00:00Z", "Id": 1177, "Message": "because quorum was lost"}"#;
    for text in [format!("{event}\n{{\"Id\":,}}\n{event}"), format!("[{event},\n]")] {
        assert!(answer(&[&text])["unread"][0].as_str().unwrap().contains("Line 2: the JSON is broken"));
    }
}

#[test]
fn blank_lines_between_the_rows_change_nothing() {
    for output in [
        "Name State Type\n---- ----- ----\nHV1  Up    Node\nHV2  Down  Node\nHV3  Up    Node",
        "Name State Type\nHV1 Up Node\nHV2 Down Node\nHV3 Up Node",
        "Name  : HV1\nState : Up\n\nName  : HV2\nState : Down\n\nName  : HV3\nState : Up",
    ] {
        let post = format!("PS C:\\> Get-ClusterNode\n{output}\nWhy is HV2 Down?").replace('\n', "\n\n");
        let mut reader = Reader::default();
        reader.feed(post.as_bytes());
        let inventory = reader.finish().inventory;
        let rows =
            Vec::from_iter(inventory.rows.iter().map(|it| [it.text("name"), it.text("state")].join(" ")));
        assert_eq!(rows, ["HV1 Up", "HV2 Down", "HV3 Up"], "{output}");
        assert!(inventory.unread.is_empty(), "{:?}", inventory.unread);
    }
}

#[test]
fn prose_after_a_table_is_not_read_as_a_row() {
    let table = "Name OwnerNode State\n---- --------- -----\nshop HV1       Online\n";
    for table in [table.to_owned() + "\n", table.replace('\n', "\n\n")] {
        for prose in ["As you can see it is Failed", "# after the node is Up"] {
            assert_eq!(answer(&[&format!("{table}{prose}")]), answer(&[&table]), "{prose}");
        }
    }
}

/// The kind and the name of each row, with one more field.
fn rows(text: &str, field: &str) -> Vec<String> {
    let rows = crate::inventory::Reading::of(0, "a", text).rows;
    rows.iter()
        .map(|it| format!("{:?} {} {}", it.kind, it.text("name"), it.text(field)).trim().into())
        .collect()
}

#[test]
fn a_property_shared_by_several_object_types_does_not_decide_the_type() {
    for (text, expected) in [
        ("Name,OwnerNode,State,StatusInformation\nA,N1,Failed,0", "Group A"),
        ("#TYPE x.ClusterGroup\nName,StatusInformation\nA,0", "Group A"),
        ("Name,OwnerGroup,StatusInformation\nA,G,0", "Resource A"),
        ("Name,StatusInformation\nA,Normal", "Node A"),
        ("Name : A\nOwnerNode : N1\nPreferredSite : {North, South}", "Group A North"),
        ("Name : A\nPreferredSite : North", "Cluster A"),
        ("Name : A\nOwnerNode : N1\nSameSubnetDelay : 1000", "Cluster A"),
    ] {
        assert_eq!(rows(text, "preferredSite"), [expected], "{text}");
    }
}

#[test]
fn the_type_hint_comes_from_the_command_whose_output_is_printed() {
    for (typed, kind) in [
        ("Get-VM -ComputerName (Get-Cluster | Get-ClusterNode).Name | ft", "Vm"),
        ("Get-ClusterNode | % { Get-VM -ComputerName $_.Name }", "Vm"),
        ("foreach ($n in Get-ClusterNode) { Get-VM -ComputerName $n }", "Vm"),
        ("Invoke-Command (Get-ClusterNode) { Get-VM }", "Vm"),
        ("Get-ClusterGroup | ? { $_.Priority } | Get-VM", "Vm"),
        ("(Get-Cluster | Get-ClusterNode)", "Node"),
        ("Get-ClusterNode | ? { Get-VM -ComputerName $_ }", "Node"),
        ("Get-ClusterNode | ft Name,@{e={Get-VM}}", "Node"),
        ("Get-ClusterNode | % { $vms = Get-VM; $_ }", "Node"),
    ] {
        let text = format!("PS C:\\> {typed}\n\nName State\n---- -----\nA    Paused\n");
        assert_eq!(rows(&text, ""), [format!("{kind} A")], "{typed}");
    }
}

#[test]
fn values_that_look_like_headings_do_not_start_a_table() {
    let text = "Name,Role\nDomain,Cluster\nLM,Cluster\nNode,Status\nA,Up\n";
    assert_eq!(rows(text, ""), ["Network Domain", "Network LM", "Node A"]);
}

#[test]
fn a_grouped_table_keeps_its_command_and_gets_the_value_of_its_heading() {
    for (noun, title, kind, field) in [
        ("Resource", "OwnerGroup", "Resource", "group"),
        ("Group", "OwnerNode", "Group", "owner"),
        ("SharedVolume", "OwnerNode", "Volume", "owner"),
    ] {
        let block = |n| format!("\n   {title}: X{n}\n\nName State\n---- -----\nA{n}   Online\n");
        let text = format!("PS C:\\> Get-Cluster{noun} | ft -GroupBy {title}\n{}{}", block(1), block(2));
        assert_eq!(rows(&text, field), [1, 2].map(|n| format!("{kind} A{n} X{n}")));
    }
}

#[test]
fn rows_without_column_headings_are_reported_as_unread() {
    let paste = "PS> Get-ClusterNode\nA Up\nB Down\n\nPS> Get-ClusterQuorum\nCluster QuorumResource\nC1      Cloud Witness";
    assert_eq!(answer(&[paste]).to_string().matches("the rows have no headings").count(), 1);
}

#[test]
fn input_dropped_by_a_limit_is_reported() {
    let (titles, values) = (String::from_iter((0..500).map(|n| format!("c{n},"))), "x,".repeat(500));
    let last = answer(&[&format!("{titles}Name,OwnerNode\n{values}shop,N1\n")]);
    assert!(last["problems"][0]["problem"].to_string().contains("400 columns"), "{last}");
    let first = answer(&[&format!("Name,OwnerNode,{titles}z\nshop,N1,{values}z\n")]);
    assert_eq!(first["inventory"]["groups"], json!([{ "name": "shop", "owner": "N1" }]));
    assert!(first["unread"].to_string().contains("400 columns"), "{first}");
    let deep = answer(&[&format!(
        r#"{}{{"Name": "shop", "OwnerNode": "N1"}}{}"#,
        r#"{"a":"#.repeat(12),
        "}".repeat(12)
    )]);
    assert!(deep["problems"].to_string().contains("12 levels"), "{deep}");
}

#[test]
fn a_table_with_only_host_and_memory_is_recognised() {
    for titles in ["Host,Memory GB", "Host name,RAM (GB)", "Node,Memory GB"] {
        let hosts = &answer(&[&format!("{titles}\nN1,64\n")])["details"]["hosts"];
        assert_eq!(hosts, &json!([{ "name": "N1", "memoryBytes": 64_u64 << 30 }]), "{titles}");
    }
}

#[test]
fn any_entity_of_html_is_decoded() {
    let table =
        "<table><tr><th>Name<th>OwnerNode<tr><td>Espa&ntilde;a &Scaron;&#x107;&amp;lt;<td>N1</tr></table>";
    assert_eq!(answer(&[table])["inventory"]["groups"][0]["name"], "España Šć&lt;");
}

#[test]
fn an_mht_file_is_read_in_its_own_character_set() {
    let file = "MIME-Version: 1.0\nContent-Type: text/html; charset=windows-1251\nContent-Transfer-Encoding: quoted-printable\n\n\
        <table><tr><th>Name<th>OwnerNode<tr><td>=D1=EA=EB=E0=E4<td>N1</tr></table>\n";
    assert_eq!(answer(&[file])["inventory"]["groups"][0]["name"], "Склад");
}

#[test]
fn comments_scripts_and_attributes_of_html_are_not_cells() {
    let table = "<script>row = '<tr><td>a<td>b'</script><table><tr><th>Name<th>OwnerNode\
        <!-- <tr><td>old<td>N2 --><tr><td title='a > b'>w<!-- x -->eb<td>N1</tr></table>";
    let groups = &answer(&[table])["inventory"]["groups"];
    assert_eq!((groups.as_array().unwrap().len(), &groups[0]["name"]), (1, &json!("web")));
}

#[test]
fn each_list_in_a_stream_of_clixml_is_read() {
    let list = |name| {
        format!(
            "#< CLIXML\n<Objs V='1'><Obj><MS><S N='Name'>{name}</S><S N='OwnerNode'>N1</S></MS></Obj></Objs>\n"
        )
    };
    let groups = &answer(&[&(list("R&amp;D") + &list("_xD83D__xDC3A_"))])["inventory"]["groups"];
    assert_eq!([&groups[0]["name"], &groups[1]["name"]], ["R&D", "🐺"]);
}
