//! WMI shows the same lab as the cmdlets, and every usual name of a computer reaches it.

use lab_session::{Session, Start};
use lab_shell::Shell;
use lab_world::preset::Preset;

const LAB: &str = r"Use-LabPreset two-node-csv -Era 2022 -Seed 1
    Enter-PSSession HV1
    $cluster = @{ Namespace = 'root\MSCluster' }
    $hyperV = @{ Namespace = 'root\virtualization\v2' }";

/// Runs the scripts one after another in one lab. An error shows only its message.
#[track_caller]
pub(super) fn check(cases: &[(&str, &str)]) {
    let (mut shell, mut session) = (Shell::new(), Session::new(Start { preset: Preset::Empty, seed: 1 }));
    shell.run(LAB, &mut session);
    for (script, expected) in cases {
        let mut lines = shell.run(script, &mut session).lines();
        lines.retain(|line| !line.starts_with("  "));
        assert_eq!(lines.join("|"), *expected, "{script}");
    }
}

/// A debug build also asserts that each property of a class has its source.
#[test]
fn every_class_has_instances_in_old_and_new_versions() {
    let empty = r"Enter-PSSession HV1
        Set-ClusterOwnerNode -Group SQL1 -Owners HV2
        Checkpoint-VM SQL1
        foreach ($name in 'cimv2', 'MSCluster', 'virtualization\v2', 'Microsoft\Windows\Storage') {
            $classes = try { Get-CimClass -Namespace root\$name -ErrorAction Stop } catch { }
            $classes | Where-Object { -not (Get-WmiObject $_.Name -Namespace root\$name) } | ForEach-Object Name
        }";
    let of_cimv2 = "WARNING: Gap in the lab, line 6: The lab does not model the updates that Windows comes with. \
        It has one update, which shows after Invoke-CauRun, or after Install-WindowsUpdate and a restart.|Win32_QuickFixEngineering|WARNING: Gap in the lab, line 6: \
        The lab does not model most services of Windows. Get-Service lists those that it has.";
    check(&[
        (empty, &format!("{of_cimv2}|MSCluster_AvailableDisk|MSFT_StorageJob|MSFT_VirtualDisk")),
        (
            &format!("Use-LabPreset two-node-csv -Era 2008R2; {empty}"),
            &format!("{of_cimv2}|MSCluster_AvailableDisk"),
        ),
    ]);
}

#[test]
fn conditions_follow_wql() {
    let names = |filter: &str| format!("(gcim MSCluster_ResourceGroup @cluster -Filter \"{filter}\").Name");
    check(&[
        (&names("name = 'sql1' OR Name LIKE 'W_B[0-9]%'"), "SQL1|WEB1"),
        (&names("State = 1 OR State = 0 AND IsCore = 'True'"), "Available Storage|Cluster Group|TEST1"),
        (&names("NOT (IsCore = TRUE OR 0 < State) AND Name <> 'WEB1'"), "SQL1"),
        (&names("PreferredSite IS NOT NULL OR Name LIKE '*'"), ""),
        (r#"(gwmi Win32_Volume -Filter "Name = 'C:\\'").DriveLetter"#, "C:"),
        (&names("Name = SQL1"), "ERROR: Invalid query: WQL expects a number, or a text in quotes."),
        (&names(&"(".repeat(10_000)), "ERROR: Invalid query: WQL expects fewer brackets."),
        (&names("Banana = 1"), "ERROR: The lab does not model Banana of MSCluster_ResourceGroup."),
        (
            "$it = gwmi -Query 'select Name from Win32_ComputerSystem'; $it.Name; $null -eq $it.Model",
            "HV1|True",
        ),
    ]);
}

#[test]
fn the_cluster_shows_its_states_as_numbers() {
    check(&[
        ("Suspend-ClusterNode HV2 | Out-Null; (gcim MSCluster_Node @cluster).State", "0|2"),
        ("Stop-LabHost HV2 -TurnOff; Wait-Lab 1m; (gcim MSCluster_Node @cluster).State", "0|1"),
        ("(gcim MSCluster_Cluster @cluster).QuorumTypeValue", "3"),
        (
            "(gcim MSCluster_Resource @cluster -Filter \"Type = 'IP Address'\").PrivateProperties.Address",
            "10.0.1.100",
        ),
        (
            "$volume = gwmi MSCluster_ClusterSharedVolume @cluster
            $free = (Get-ClusterSharedVolume).SharedVolumeInfo.Partition.FreeSpace
            $volume.GetRelated('MSCluster_DiskPartition').FreeSpace -eq [math]::Floor($free / 1MB)",
            "True",
        ),
        (
            "(gwmi MSCluster_ClusterToQuorumResource @cluster).PartComponent",
            "MSCluster_Resource.Name=\"Cluster Disk 1\"",
        ),
    ]);
}

#[test]
fn a_vm_leads_to_its_settings_and_its_guest() {
    check(&[
        ("$vm = gwmi Msvm_ComputerSystem @hyperV -Filter \"ElementName = 'SQL1'\"; $vm.__SERVER", "HV1"),
        ("$vm.Name -eq (Get-VM SQL1).Id; ([wmi]$vm.__PATH).EnabledState", "True|2"),
        ("$vm.GetRelated('Msvm_VirtualSystemSettingData').GetRelated('Msvm_MemorySettingData').VirtualQuantity", "4096"),
        (
            "$pairs = gwmi @hyperV -Query \"ASSOCIATORS OF {$vm} WHERE ResultClass = Msvm_KvpExchangeComponent\"
            ([xml]($pairs.GuestIntrinsicExchangeItems -match 'OSName')[0]).INSTANCE.PROPERTY[0].VALUE",
            "WARNING: Gap in the lab, line 2: The lab models only some of a guest's KVP items. \
            Rely only on its name and on the name and version of its Windows.|Windows Server 2022 Datacenter",
        ),
        (
            "$service = gwmi Msvm_VirtualSystemManagementService @hyperV
            $service.GetSummaryInformation($null, 1).SummaryInformation.EnabledState",
            "2|2|3",
        ),
        ("$vm.GetRelated()", "ERROR: The lab does not model the way from Msvm_ComputerSystem to every class."),
    ]);
}

#[test]
fn what_the_machine_lacks_is_an_error_and_what_the_lab_lacks_is_a_gap() {
    let silenced = |query: &str| format!("try {{ gwmi {query} -ErrorAction Stop }} catch {{ }}");
    check(&[
        (&silenced(r"Msvm_ComputerSystem -Namespace root\virtualization"), ""),
        (&silenced("MSCluster_Node"), ""),
        (
            &silenced("Win32_Fan"),
            r"WARNING: Gap in the lab, line 1: The lab does not model the class Win32_Fan. Get-CimClass -Namespace root\cimv2 lists its classes.",
        ),
        ("$c = gwmi MSCluster_Cluster @cluster; $c.Name = 'a'; $c.Name; (Get-Cluster).Name", "a|CLUSTER1"),
        ("$c.Put()", "ERROR: The lab does not model changes through WMI."),
    ]);
}

#[test]
fn a_guest_has_booted_with_its_vm_however_late_it_is_first_asked() {
    let minutes = "(gcim Win32_OperatingSystem -ComputerName WEB1).LastBootUpTime,
        (Get-WinEvent -ComputerName WEB1 -FilterHashtable @{ LogName = 'System'; Id = 6005 } -MaxEvents 1).TimeCreated |
        % { [int]((Get-Date) - $_).TotalMinutes }";
    check(&[
        (&format!("Wait-Lab 1h; {minutes}"), "60|60"),
        (&format!("Restart-Computer WEB1 -Force; Wait-Lab 10m; {minutes}"), "9|9"),
    ]);
}

#[test]
fn a_guest_logs_a_crash_from_before_it_was_first_asked() {
    check(&[(
        "Invoke-LabFault GuestCrash SQL1; Wait-Lab 20m; (Get-WinEvent -ComputerName SQL1 -LogName System).Id",
        "6005|6008|41|6005",
    )]);
}

#[test]
fn dates_are_text_only_in_the_old_cmdlet() {
    check(&[(
        "$old = gwmi Win32_OperatingSystem; $booted = (gcim Win32_OperatingSystem).LastBootUpTime
        $old.LastBootUpTime -is [string]
        $old.ConvertToDateTime($old.LastBootUpTime) -eq $booted
        [Management.ManagementDateTimeConverter]::ToDateTime('20260105130000.000000+060').Hour",
        "True|True|12",
    )]);
}

#[test]
fn volumes_are_found_by_path_and_by_file() {
    check(&[
        (
            "(gcim Win32_LogicalDisk -ComputerName HV2).FreeSpace -eq (Get-Volume C -CimSession HV2).SizeRemaining",
            "True",
        ),
        (
            "(Get-Volume -Path (Get-ClusterSharedVolume).SharedVolumeInfo.Partition.Name).FileSystemLabel",
            "Volume1",
        ),
        (r"(Get-Volume -FilePath C:\ClusterStorage\Volume10).DriveLetter", "C"),
        (r"Get-Volume -FilePath Z:\a", r"ERROR: 'Z:\a' is on no volume of HV1."),
    ]);
}

#[test]
fn disks_lead_to_their_drives() {
    check(&[(
        r#"foreach ($disk in gwmi Win32_DiskDrive) {
            $part = gwmi -Query "ASSOCIATORS OF {Win32_DiskDrive.DeviceID='$($disk.DeviceID)'} WHERE AssocClass = Win32_DiskDriveToDiskPartition"
            "$($part.Name)=$($part.GetRelated('Win32_LogicalDisk').DeviceID)"
        }"#,
        "Disk #0, Partition #0=C:|Disk #1, Partition #0=F:|Disk #2, Partition #0=",
    )]);
}

#[test]
fn the_system_drive_stops_no_pipeline_and_can_be_hidden() {
    let (mut shell, mut session) = (Shell::new(), Session::new(Start { preset: Preset::Empty, seed: 1 }));
    shell.run(LAB, &mut session);
    let lines = shell.run("(Get-Volume | Get-Partition -ErrorAction Stop).DiskNumber", &mut session).lines();
    assert_eq!(lines, ["0", "1", "2"]);
    shell.hide_system_drives();
    let script = "(Invoke-Command HV1 { Get-Volume }).DiskNumber; (Get-Volume C).DiskNumber";
    assert_eq!(shell.run(script, &mut session).lines(), ["1", "2", "0"]);
}

#[test]
fn a_host_that_is_unknown_or_off_does_not_stop_the_others() {
    let ask = |what: &str| {
        format!("({what} HV9, HV2, HV1 -ErrorAction SilentlyContinue -ErrorVariable e).Count; $e.Count")
    };
    check(&[
        ("Stop-LabHost HV2 -TurnOff | Out-Null", ""),
        (&ask("Get-VM -ComputerName"), "3|2"),
        (&ask("Get-Service ClusSvc, vmms -ComputerName"), "2|2"),
        (&ask("Get-Volume -CimSession"), "3|2"),
    ]);
}

#[test]
fn a_fixed_setting_takes_only_the_value_that_it_has() {
    check(&[
        ("(Get-Cluster).PlumbAllCrossSubnetRoutes = 0", ""),
        (
            "(Get-Cluster).PlumbAllCrossSubnetRoutes = 1",
            "ERROR: The lab does not model PlumbAllCrossSubnetRoutes of the cluster.",
        ),
    ]);
}

#[test]
fn every_usual_name_reaches_its_computer() {
    check(&[
        (
            "Invoke-Command localhost, '.', '127.0.0.1', '10.0.3.12', hv2.LAB.wolfpack { hostname }",
            "HV1|HV1|HV1|HV2|HV2",
        ),
        (
            "Move-ClusterGroup 'Cluster Group' HV2 | Out-Null; (Get-VMHost CLUSTER1, '10.0.1.100').Name",
            "HV2|HV2",
        ),
        ("(gcim Win32_BIOS -ComputerName HV2, CLUSTER1).PSComputerName", "HV2|CLUSTER1"),
        (
            "(Get-ClusterNode localhost -Cluster '10.0.1.12').Name; (Get-Cluster -Domain LAB).Name",
            "HV1|CLUSTER1",
        ),
        ("(gcim Win32_ComputerSystem -ComputerName HV9, HV2 -ErrorAction Ignore).Name", "HV2"),
        ("Move-ClusterGroup SQL1 -Node CLUSTER1", "ERROR: There is no cluster node named 'CLUSTER1'."),
        (
            "(Resolve-DnsName CLUSTER1).IPAddress; (Resolve-DnsName '10.0.1.12').NameHost",
            "10.0.1.100|HV2.lab.wolfpack",
        ),
        (
            "(Add-ClusterGenericServiceRole -ServiceName Web).OwnerNode -eq (Get-VMHost Web).Name
            Stop-ClusterGroup Web | Out-Null; Get-VMHost Web",
            "True|ERROR: No machine answers to 'Web', because Web is not online.",
        ),
        (
            "Exit-PSSession; Get-VM -ComputerName localhost",
            "ERROR: The console runs on the management station, not on a host.",
        ),
    ]);
}

#[test]
fn methods_do_what_the_cmdlets_do() {
    check(&[
        (
            "$g = gwmi MSCluster_ResourceGroup @cluster -Filter \"Name = 'WEB1'\"; $g.GetPreferredOwners().NodeNames.Count",
            "0",
        ),
        (
            "$g.MoveToNewNode('HV2', 60); $g.TakeOffline(60); Get-ClusterGroup WEB1 | % { \"$($_.OwnerNode) $($_.State)\" }",
            "HV2 Offline",
        ),
        (
            "$node = gwmi MSCluster_Node @cluster -Filter \"Name = 'HV2'\"; $node.Pause(1); (Get-ClusterNode HV2).State",
            "Paused",
        ),
        ("$node.Resume(); (Get-ClusterNode HV2).State", "Up"),
        (
            "(gcim MSCluster_Resource @cluster -Filter \"Name = 'Cluster Name'\" | icim -Name GetPossibleOwners).NodeNames",
            "HV1|HV2",
        ),
        (
            "(gwmi MSCluster_ClusterSharedVolume @cluster).MoveToNewHost('HV2'); (Get-ClusterSharedVolume).OwnerNode.Name",
            "HV2",
        ),
        (
            "(gwmi Win32_Service -ComputerName HV2 -Filter \"Name = 'ClusSvc'\").StopService().ReturnValue",
            "0",
        ),
        (
            "(Get-WinEvent -ComputerName HV2 -FilterHashtable @{ LogName = 'System'; Id = 7036 })[0].Message",
            "WARNING: Gap in the lab, line 1: The lab logs the starts and stops of no service but the Cluster Service. Get-Service shows the state of the others.|The Cluster Service service entered the stopped state.",
        ),
        (
            "icim $g BringOnline @{ Flags = 1 }",
            "ERROR: The lab does not model these arguments of BringOnline of MSCluster_ResourceGroup.",
        ),
        ("(gcim Win32_PerfFormattedData_PerfOS_System).SystemUpTime -gt 60", "True"),
        ("(gwmi Win32_PerfFormattedData_CsvFsPerfProvider_ClusterCSVFileSystem).Name", "Volume1|_Total"),
    ]);
}

#[test]
fn a_number_is_not_compared_with_a_word() {
    check(&[
        (
            "gwmi MSCluster_Node @cluster -Filter \"State <> 'Up'\"",
            "ERROR: Invalid query: WQL expects a number in place of 'Up'.",
        ),
        ("(gwmi MSCluster_Node @cluster -Filter \"State = '0'\").Name", "HV1|HV2"),
    ]);
}

#[test]
fn a_cast_fetches_the_instance_or_throws() {
    check(&[
        (r#"try { [wmi]'root\mscluster:MSCluster_Node.Name="HV9"' } catch { 'caught' }"#, "caught"),
        (
            r#"([wmi]'root\mscluster:MSCluster_Node.Name="HV2"').Pause(); (Get-ClusterNode HV2).State"#,
            "Paused",
        ),
    ]);
}

#[test]
fn bad_states_of_storage_are_numbers_or_gaps() {
    for (fault, class, states, gaps) in [
        ("Stop-LabHost N2", "Virtual", "3,53251", 0),
        ("Suspend-ClusterNode N2 -Drain -Wait", "Physical", "2,53270", 0),
        ("Invoke-LabFault DriveSlow -Target WP0001", "Physical", "2,Abnormal Latency", 1),
    ] {
        let script = format!(
            "Use-LabPreset s2d; {fault}; Wait-Lab 6m
            ((gwmi MSFT_{class}Disk -ns root/microsoft/windows/storage -cn N1).OperationalStatus | sort -Unique) -join ','"
        );
        crate::gaps::check(&script, states, gaps);
    }
}

#[test]
fn an_update_or_service_that_the_lab_lacks_is_a_gap_beside_one_that_it_has() {
    for (question, gaps) in [
        ("Get-HotFix KB0000001, KB5005565 -ea 0", 1),
        ("Get-HotFix kb0000001", 0),
        ("gwmi Win32_QuickFixEngineering -Filter \"HotFixID='KB0000001' or HotFixID='KB1'\"", 1),
        ("gwmi Win32_Service -Filter \"Name='ClusSvc' or Name='Spooler'\"", 1),
    ] {
        crate::gaps::check(
            &format!("Exit-PSSession; Invoke-CauRun -Force; @({question} -ComputerName HV1).Count"),
            "1",
            gaps,
        );
    }
}

#[test]
fn under_a_switch_only_the_virtual_adapter_has_the_address() {
    let ask = "(gcim Win32_NetworkAdapterConfiguration | ? IPAddress -Contains 10.0.1.11).Description";
    crate::gaps::check(ask, "Hyper-V Virtual Ethernet Adapter", 0);
}
