//! What is different in the console of a lesson.

use crate::support::Console;

const ON_A_HOST: &str = "Use-LabPreset two-node-csv -Era 2022; Enter-PSSession HV1";

#[test]
fn a_lesson_lists_the_system_drive_only_if_it_is_named() {
    let mut console = Console::after(ON_A_HOST);
    assert_eq!(console.run("(Get-Volume | Get-Partition -ErrorAction Stop).DiskNumber"), ["0", "1", "2"]);
    console.shell.hide_system_drives();
    let script = "(Invoke-Command HV1 { Get-Volume }).DiskNumber; (Get-Volume C).DiskNumber";
    assert_eq!(console.run(script), ["1", "2", "0"]);
}

#[test]
fn in_a_lesson_restarting_an_adapter_plugs_its_cable_in() {
    let mut console = Console::after(ON_A_HOST);
    console.shell.hide_system_drives();
    let script = "Disable-LabNic HV1 Heartbeat; (Restart-NetAdapter Heartbeat -PassThru 3>$null).Status";
    assert_eq!(console.run(script), ["Up"]);
}
