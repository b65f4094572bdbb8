//! What scripts for Hyper-V hosts expect of folders, lists and pipelines.

use crate::gaps;
use crate::hosts::check;

#[test]
fn a_vm_has_its_own_folder_until_its_files_move() {
    check(
        r#"Rename-VM OFF NEW; $vm = Get-VM NEW; $vm.Path; (New-VM PLAIN).Path
        Test-Path "$csv\OFF\Virtual Machines\$($vm.Id).vmcx"; $vm.SnapshotFileLocation -eq $vm.Path
        Move-VMStorage NEW "$csv\Other"; $vm.Path"#,
        r"C:\ClusterStorage\Volume1\OFF|C:\ProgramData\Microsoft\Windows\Hyper-V|True|True|WARNING: The lab moves disks into the destination itself. Windows uses its subfolder 'Virtual Hard Disks'.|C:\ClusterStorage\Volume1\Other",
    );
}

#[test]
fn deleting_the_folder_of_a_vm_spares_the_others() {
    check(
        r#"$vm = New-VM X -Path "$csv\" -NewVHDPath "$csv\X\x.vhdx" -NewVHDSizeBytes 1GB
        Remove-VM X -Force; Remove-Item $vm.Path -Recurse; Test-Path "$csv\X", "$csv\OFF""#,
        "False|True",
    );
}

#[test]
fn a_host_has_its_address_on_the_virtual_adapter() {
    check(
        "$nic = Get-NetAdapter | ? Name -like 'vEthernet*'; $nic.Virtual; ($nic | Get-NetIPAddress).IPAddress
        (Get-NetIPAddress 10.0.1.11).ifIndex -eq $nic.ifIndex; @(Get-NetAdapter -Physical | ? Virtual).Count
        (Get-NetAdapter -InterfaceDescription (Get-VMSwitch).NetAdapterInterfaceDescription).Name
        (Get-VMNetworkAdapter -All).IsManagementOs -join ','; @($nic | Get-NetAdapterBinding).Count",
        "True|10.0.1.11|10.0.1.100|True|0|Public|True,False,False|2",
    );
}

#[test]
fn vms_are_sorted_and_objects_lead_to_each_other() {
    check(
        "$vm = New-VM b; (Get-VM).Name -join ','; ($vm.Id | Get-VM).Name; (Get-ClusterNode | Get-VMHost).Name
        (Get-VMNetworkAdapterVlan APP).ParentAdapter.SwitchId -eq (Get-VMSwitch).Id
        Split-Path (Checkpoint-VM APP -Passthru | Get-VMHardDiskDrive).Path -Leaf",
        "APP,b,OFF|b|N1|N2|True|APP.vhd",
    );
}

#[test]
fn metering_is_kept() {
    check(
        "Get-VM | Enable-VMResourceMetering; Disable-VMResourceMetering OFF; (Get-VM).ResourceMeteringEnabled",
        "True|False",
    );
}

#[test]
fn piped_adapters_give_each_address_once() {
    check(
        "$all = @(Get-NetAdapter | Get-NetIPAddress | ? IPAddress -eq 10.0.1.11)
        $all.Count; $all[0].InterfaceAlias -like 'vEthernet*'",
        "1|True",
    );
}

#[test]
fn only_a_missing_iso_gets_a_warning() {
    check(
        r#"Set-Content "$csv\a.iso" x
        foreach ($iso in "$csv\a.iso", 'D:', 'D:\install.iso', $null, 'C:\b.iso') {
            $n += 1; New-VM "V$n" | Set-VMDvdDrive -Path $iso }
        $LabWaitPreference = 'None'; Set-VMDvdDrive OFF -Path C:\c.iso"#,
        r"WARNING: The lab has no file 'C:\b.iso', but attaches it. On Windows it must exist.",
    );
}

#[test]
fn a_vm_keeps_room_for_its_memory_if_it_may_be_saved() {
    check(r#"(Get-ChildItem "$csv\OFF" -Recurse -File).Extension"#, ".vmcx|.vmgs|.VMRS");
    check(
        r#"function Size { [int]((Get-ChildItem "$csv\M" -Recurse -Filter *.vmrs).Length / 1GB) }
        $vm = New-VM M 2GB -Path $csv; Size; Start-VM M; Size; Stop-VM M -TurnOff
        Set-VM M -AutomaticStopAction ShutDown; Start-VM M; Size; Save-VM M; Size"#,
        "0|2|0|2",
    );
}

#[test]
fn a_running_vm_is_not_exported_before_2012_r2() {
    super::wmi::check(&[(
        r"Use-LabPreset two-node-csv -Era 2012; Export-VM WEB1 C:\B -ComputerName HV1",
        "ERROR: The lab cannot export WEB1 while it runs.",
    )]);
}

#[test]
fn move_vm_migrates_a_clustered_vm_live() {
    super::wmi::check(&[
        ("(Move-VM WEB1 HV2 -Passthru).ComputerName; (Get-ClusterGroup WEB1).OwnerNode.Name", "HV2|HV2"),
        ("@(Get-LabMigration).Count; (Get-VM WEB1 -ComputerName HV2).State", "1|Running"),
    ]);
}

#[test]
fn the_zero_of_an_enumeration_is_false() {
    check(
        "$vm = New-VM G -Generation 2; Add-VMDvdDrive G; $nic = Get-VMNetworkAdapter G
        !(Get-VMDvdDrive G).DvdMediaType; !(Get-VMFirmware G).SecureBoot; !$nic.PortMirroringMode; !$nic.DhcpGuard
        Set-VM G -LockOnDisconnect (Get-VMFirmware G).SecureBoot; !$vm.LockOnDisconnect",
        "True|True|True|False|True",
    );
}

#[test]
fn an_enumeration_that_was_text_still_serves_as_text() {
    check(
        "$lock = (Get-VM OFF).LockOnDisconnect; $all = $lock.ToLower(), ($lock + '!'), ($lock | ConvertTo-Json); $all",
        "WARNING: Gap in the lab: The lab lets the script use an enumeration as text, but PowerShell does not. \
        Call ToString() first.|WARNING: In JSON the lab writes some enumerations as words, where Windows writes numbers.\
        |off|Off!|\"Off\"",
    );
}

#[test]
fn a_server_without_the_role_refuses_queries() {
    for (query, result) in [
        ("Get-VM -ComputerName BARE", "0,1"),
        ("Get-VM -ComputerName BARE, HV1", "3,1"),
        ("Get-VMSwitch -ComputerName BARE, HV1", "1,1"),
    ] {
        let script = format!(
            "New-LabHost BARE; Add-LabNic BARE -Network Public; @({query} -ea 0).Count, @($Error -match 'Hyper-V').Count -join ','"
        );
        crate::gaps::check(&script, result, 0);
    }
}

#[test]
fn a_guest_tells_its_address_only_while_it_runs() {
    let script = "Invoke-Command SQL1 { }; $nic = Get-VMNetworkAdapter SQL1; $before = $nic.IPAddresses.Count
        Stop-VM SQL1 -TurnOff; $before, $nic.IPAddresses.Count -join ','";
    crate::gaps::check(script, "1,0", 0);
}

#[test]
fn the_disk_of_a_vm_that_is_off_is_not_called_missing() {
    for taker in [r"New-VM B -NoVHD | Add-VMHardDiskDrive -Path C:\a.vhdx", r"New-VM B -VHDPath C:\a.vhdx"] {
        let script = format!(
            r#"$null = New-VM A -NewVHDPath C:\a.vhdx -NewVHDSizeBytes 1GB
            try {{ {taker} -ErrorAction Stop }} catch {{ "$_" }}"#
        );
        let (lines, gaps) = gaps::run(&script);
        assert!(lines.iter().any(|it| it.contains("is attached to A.")), "{lines:?}");
        assert!(format!("{gaps:?}").contains("belongs to one VM"), "{gaps:?}");
    }
}

#[test]
fn a_file_is_warned_that_windows_moves_a_dynamic_disk_faster() {
    for (kind, warnings) in [("-Dynamic", 1), ("-Fixed", 0)] {
        let script =
            format!(r"New-VHD C:\a.vhdx 1GB {kind}; New-VM A -VHDPath C:\a.vhdx; Move-VMStorage A C:\New");
        let count = |script: &str| gaps::run(script).0.iter().filter(|it| it.contains("full size")).count();
        assert_eq!((count(&gaps::as_file(&script)), count(&script)), (warnings, 0), "{kind}");
    }
}

#[test]
fn a_file_is_warned_where_windows_would_ask() {
    for (call, needed) in [
        ("Remove-VM A", Some("-Force.")),
        ("Checkpoint-VM A; Get-VMSnapshot A | Restore-VMSnapshot", Some("-Confirm:$false.")),
        (r#"$ConfirmPreference = "None"; Checkpoint-VM A; Get-VMSnapshot A | Restore-VMSnapshot"#, None),
        ("Remove-VM A -Force:$false", Some("-Force.")),
        ("Remove-VM A -Force", None),
        ("Remove-VM A -WhatIf", None),
        ("Start-VM A", None),
    ] {
        let script = format!("New-VM A; {call}");
        let advice = |script: &str| {
            let lines = gaps::run(script).0;
            lines.iter().find_map(|it| Some(it.split_once("An unattended script needs ")?.1.to_owned()))
        };
        assert_eq!((advice(&gaps::as_file(&script)).as_deref(), advice(&script)), (needed, None), "{call}");
    }
}

#[test]
fn the_list_of_a_virtual_disk_ends_as_on_windows() {
    let (lines, _) = gaps::run(r"New-VHD C:\a.vhdx 1GB");
    let names = Vec::from_iter(lines.iter().filter_map(|it| Some(it.split_once(':')?.0.trim())));
    assert!(
        names.ends_with(&["DiskNumber", "IsPMEMCompatible", "AddressAbstractionType", "Number"]),
        "{names:?}"
    );
}
