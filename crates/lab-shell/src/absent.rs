//! Windows commands and parameters that the console lacks, each with the reason and an alternative.

pub(crate) mod cluster;
mod host;

use lab_script::format::view::View;

/// Names, in which `*` matches any text, and the reason why they are absent.
type Absent = (&'static [&'static str], &'static str);

/// The same for parameters, with the pattern of their cmdlets in front.
type AbsentParameters = (&'static str, &'static [&'static str], &'static str);

const COMMANDS: &[Absent] = &[
    // Programs.
    (
        &["iscsicpl", "iscsicpl.exe"],
        "That program opens a window. Use Get-IscsiTarget and Connect-IscsiTarget instead.",
    ),
    (
        &["iscsicli", "iscsicli.exe"],
        "The console does not have this program. Use Get-IscsiTarget and Connect-IscsiTarget instead.",
    ),
    (
        &["diskpart", "diskpart.exe"],
        "The console does not have this program. Use Set-Disk, Initialize-Disk and New-Partition instead.",
    ),
    (
        &["servermanagercmd", "servermanagercmd.exe"],
        "The console does not have this program. Use Install-WindowsFeature instead.",
    ),
    // PowerShell itself.
    (&["Show-Command"], "That command opens a window. Get-Help shows the parameters of a cmdlet."),
    (
        &["Suspend-Job", "Resume-Job", "Debug-Job", "*-ScheduledJob"],
        "The console runs one thing at a time. Start-Job runs a block immediately.",
    ),
    (
        &["*ScheduledTask", "schtasks", "schtasks.exe"],
        "The lab has only some of the commands for scheduled tasks. Register-ScheduledTask creates a task.",
    ),
    (&["*-History"], "The console keeps what it has shown. Start-Transcript writes a log that you can save."),
    (
        &["Invoke-WebRequest", "Invoke-RestMethod", "*-BitsTransfer", "Find-Module", "Update-Help"],
        "The lab has no outside connection. Out-File writes a report that you can save.",
    ),
    (&["*-Process"], "The lab has no processes or compiled code. Get-Service shows what runs on a host."),
    (
        &["*-ItemProperty*", "*-Acl", "*-PSDrive"],
        "Hosts in the lab have no access lists. Get-ItemProperty and Set-ItemProperty reach their registry.",
    ),
    (&["Rename-Computer"], "Set-LabHost -NewName renames a host immediately, without a restart."),
    (
        &["*-SecureString", "*-PSRemoting", "*-WSMan*"],
        "The lab has one administrator, who may do everything. Omit this line.",
    ),
    (
        &["*-Xml", "Format-Custom", "Format-Hex"],
        "The console lacks this format. Use ConvertTo-Json or Export-Csv.",
    ),
    (
        &["Export-Counter", "Import-Counter"],
        "The lab has no counter log files. Get-Counter reads the few counters that the lab models.",
    ),
    (
        &["*-ADUser", "*-ADGroup*", "*-ADOrganizationalUnit", "*-ADForest", "New-AD*", "Set-AD*"],
        "The lab's directory holds only computer objects, which Get-ADComputer finds.",
    ),
    (
        &["*-WU*", "*-WindowsUpdate", "wusa", "wusa.exe", "UsoClient*", "wuauclt*"],
        "The lab has one update. Install-WindowsUpdate and Invoke-CauRun install it.",
    ),
    // Windows Server Backup.
    (
        &["*-WB*", "wbadmin", "wbadmin.exe"],
        "The lab can only take single backups of shared volumes, with Start-WBBackup, and cannot restore them.",
    ),
    // Storage Replica.
    (
        &[
            "New-SRGroup",
            "*-SRAccess",
            "*-SRDelegation",
            "*-SRNetworkConstraint",
            "*-SRConfiguration",
            "Clear-SRMetadata",
            "*-SRDestination",
            "Test-SRTopology",
        ],
        "The lab does not model this part of Storage Replica. New-SRPartnership checks the volumes and creates both groups.",
    ),
    // Network Load Balancing.
    (
        &["New-NlbCluster", "Add-NlbClusterNode", "Get-NlbCluster", "Get-NlbClusterNode"],
        "Use New-LabService -ComputerName to load-balance a service across computers, and Get-LabService to view it.",
    ),
];

/// The reason that the console lacks a Windows command, and what to use instead.
pub fn command(name: &str) -> Option<&'static str> {
    host::command(name).or_else(|| cluster::command(name)).or_else(|| reason(COMMANDS, name))
}

/// The reason that a cmdlet lacks a parameter that it has in Windows.
pub fn parameter(cmdlet: &str, name: &str) -> Option<&'static str> {
    cluster::parameter(cmdlet, name).or_else(|| host::parameter(cmdlet, name))
}

/// Services of a new Windows Server that the lab lacks, and how their long names begin.
const SERVICES: &str = "AppIDSvc BFE BITS CertPropSvc COMSysApp CryptSvc DcomLaunch Dhcp DiagTrack DPS \
    EventSystem gpsvc HvHost IKEEXT iphlpsvc KeyIso lmhosts LSM MpsSvc MSDTC msiserver Netlogon Netman \
    netprofm NlaSvc nsi pla PlugPlay PolicyAgent Power ProfSvc RemoteRegistry RpcEptMapper SamSs Schedule SENS \
    SessionEnv smphost Spooler swprv TermService Themes TrustedInstaller UsoSvc vds vmcompute vmic* VSS W32Time \
    Wecsvc WinDefend WinHttpAutoProxySvc wmiApSrv wuauserv \
    Background* DHCP*Client Hyper-V* Print*Spooler Remote* Task*Scheduler Volume*Copy Windows*";

/// The same for the resource types of a new cluster.
const RESOURCE_TYPES: &str = "DFS* DHCP* Distributed* Generic*Application Generic*Script Health* IPv6* iSCSI* \
    Scale*Server Storage* Task* Virtual*Broker Virtual*WMI Volume* WINS* MSMQ* Network*File*System SDDC*";

/// The same for the resources that Windows adds by itself from 2016 on, and for its names of file servers.
const RESOURCES: &str = "SDDC*Management Virtual*Cluster*WMI *File*Server*(*)";

/// The same for the families of built-in firewall rules, by name and by display name.
const FIREWALL_RULES: &str = "ADDS-* ComPlus* CoreNet-* DfsMgmt-* DFSR-* DNSSrv-* FailoverCluster* FileServer-* FPS-* \
    FPSSMBD-* IIS-* Microsoft-Windows-* MSDTC-* NETDIS-* Netlogon-* OpenSSH-Server-* PerfLogsAlerts-* RemoteDesktop-* \
    RemoteEventLogSvc-* RemoteFwAdmin-* RemoteSvcAdmin-* RemoteTask-* RVM-* SNMP*-In-* VIRT-MIG* VIRT-REMOTE* VIRT-VMMS-* \
    VIRT*-WMI-* vm-monitoring-* WINRM-* WMI-* \
    Active*Directory*(*) COM+*(*) Core*Networking* DFS*(*) Distributed*Transaction*(*) Failover*Cluster*(*) \
    File*and*Printer*Sharing* File*Server*Remote*(*) Hyper-V*(MIG*) Hyper-V*(REMOTE*) Hyper-V*(RPC*) Hyper-V*WMI*(*) \
    iSCSI*Target*(*) Netlogon*(*) Network*Discovery*(*) OpenSSH*(sshd) Performance*Logs*(*) Remote*Desktop*(*) \
    Remote*Event*Log* Remote*Scheduled*Tasks* Remote*Service*Management* Remote*Volume*Management* \
    Windows*Remote*Management* SNMP*(*) Virtual*Machine*Monitoring*(*) Windows*Management*Instrumentation* \
    World*Wide*Web*(*)";

/// The same for the bindings of an adapter, by component and by display name.
const BINDINGS: &str = "ms_implat ms_l2bridge ms_lldp ms_lltdio ms_pacer ms_rdma_ndk ms_rspndr ms_tcpip ms_tcpip6 vms_pp \
    Hyper-V*Extensible*Switch Internet*Protocol*(TCP/IPv4) Internet*Protocol*(TCP/IPv6) Link-Layer* Microsoft*LLDP*Driver \
    Microsoft*Multiplexor*Protocol ms_netftflt Microsoft*Failover*Cluster*Filter QoS*Packet*Scheduler";

/// The same for the scheduled tasks that scripts look for (facts: powershell §6).
const TASKS: &str = ".NET* Automatic* CleanupOldPerfLogs Cluster*Aware* Consolidator CreateObjectTask \
    Data*Integrity* MicrosoftEdge* Microsoft*Appraiser Proactive*Scan ProgramDataUpdater QueueReporting Reboot \
    Reboot_* RegIdleBackup Schedule*Scan* Scheduled*Start ScheduledDefrag Secure-Boot-Update ServerManager \
    SilentCleanup Space*Task StartComponentCleanup Storage*Tiers* SynchronizeTime* UsbCeip USO_* Windows*Defender* \
    Xbl* Background*Optimization Weekly*Scrubbing Weekly*GarbageCollection";

/// Whether Windows may have a thing of this kind that the lab has not. The name may have stars.
pub(crate) fn is_in_windows(kind: &str, name: &str) -> bool {
    let lacking = match kind {
        "service" => SERVICES,
        "scheduled task" => TASKS,
        "resource type" => RESOURCE_TYPES,
        "firewall rule" => FIREWALL_RULES,
        "binding" => BINDINGS,
        // The lab has all features of clustering and Hyper-V.
        "role or feature" => return !any_fits(&["*clus*", "*hyper-v*"], name),
        // A list of the others is no gap here, or nearly every script would meet it.
        _ if name.contains('*') => return false,
        "resource" => RESOURCES,
        "role" | "cluster group" => "SDDC*Group",
        "cluster network" => "Cluster*Network*",
        "share" => "ClusterStorage$",
        "volume" => "System*Reserved",
        "network adapter of this host" => "Loopback*Pseudo*",
        _ => return false,
    };
    lacking.split(' ').any(|known| matches_pattern(known, name) || matches_pattern(name, known))
}

/// Whether Windows too lacks a property that the lab lacks (facts: powershell §2).
pub(crate) fn is_unreal(view: &View, name: &str) -> bool {
    view.other_properties.is_some_and(|others| !others.split(' ').any(|it| matches_pattern(it, name)))
}

/// Parameters that public scripts give to cmdlets which lack them in Windows too (facts: powershell §3).
const UNREAL_PARAMETERS: &[(&str, &str)] = &[
    ("*-VM*Drive", "VMId"),
    ("*-VMIntegrationService", "VMId"),
    ("Resume-ClusterNode", "TargetNode"),
    ("Stop-ClusterNode", "Force"),
];

pub(crate) fn is_unreal_parameter(cmdlet: &str, name: &str) -> bool {
    UNREAL_PARAMETERS.iter().any(|(of, unreal)| matches_pattern(of, cmdlet) && matches_pattern(unreal, name))
}

/// Words that Windows takes for a parameter, and the lab does not.
const CHOICES: &[(&str, &str)] = &[
    ("AdministrativeAccessPoint", "ActiveDirectory"),
    ("AuthenticationType", "MUTUALCHAP"),
    ("FaultDomainAwareness*", "StorageChassis StorageEnclosure"),
    ("FileSystem", "exFAT FAT FAT32"),
    ("IsolationMode", "*VirtualSubnet"),
    ("MediaType", "SCM Unspecified"),
    ("Type", "AAAA ALL ANY CNAME MX NS SOA SRV TXT"),
];

pub(crate) fn is_choice_in_windows(parameter: &str, word: &str) -> bool {
    CHOICES.iter().any(|(of, words)| {
        matches_pattern(of, parameter) && words.split(' ').any(|it| matches_pattern(it, word))
    })
}

fn reason(rows: &[Absent], name: &str) -> Option<&'static str> {
    rows.iter().find(|(names, _)| any_fits(names, name)).map(|(_, why)| *why)
}

fn parameter_reason(rows: &[AbsentParameters], cmdlet: &str, name: &str) -> Option<&'static str> {
    rows.iter()
        .find(|(of, names, _)| matches_pattern(of, cmdlet) && any_fits(names, name))
        .map(|(.., why)| *why)
}

fn any_fits(patterns: &[&str], name: &str) -> bool {
    patterns.iter().any(|pattern| matches_pattern(pattern, name))
}

fn matches_pattern(pattern: &str, name: &str) -> bool {
    let (pattern, name) = (pattern.to_ascii_lowercase(), name.to_ascii_lowercase());
    let mut pieces = pattern.split('*');
    let (Some(head), Some(tail)) = (pieces.next(), pieces.next_back()) else { return pattern == name };
    let middle = name.strip_prefix(head).and_then(|rest| rest.strip_suffix(tail));
    middle.and_then(|middle| pieces.try_fold(middle, |rest, piece| Some(rest.split_once(piece)?.1))).is_some()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cmdlet::all;
    use lab_script::cmdlet::find;

    #[test]
    fn no_existing_command_is_listed_as_absent() {
        for name in COMMANDS.iter().flat_map(|(names, _)| *names) {
            assert!(find(all(), name).is_none(), "{name}");
        }
    }

    #[test]
    fn suggested_substitutes_exist() {
        let reasons = COMMANDS.iter().map(|(_, why)| *why);
        for word in reasons.flat_map(str::split_whitespace) {
            let word = word.trim_end_matches([',', '.', ';']);
            let is_cmdlet = word.split_once('-').is_some_and(|(verb, noun)| {
                verb.starts_with(char::is_uppercase) && noun.starts_with(char::is_uppercase)
            });
            let is_subject = matches!(word, "Hyper-V" | "Cluster-Aware");
            assert!(!is_cmdlet || is_subject || find(all(), word).is_some(), "{word}");
        }
    }
}
