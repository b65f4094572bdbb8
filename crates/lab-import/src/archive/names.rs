//! The files of a diagnostic package that are not worth unpacking. Any other file is judged by its content.

const EXTENSIONS: &str =
    "blg cab css dll dmp docx etl exe gif hiv hive jpg js mta nfo png ps1 psd1 psm1 reg wer xsl";

pub(super) fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

pub(super) fn is_unrelated(path: &str) -> bool {
    let name = file_name(path).to_lowercase();
    let (stem, extension) = name.rsplit_once('.').unwrap_or((&name, ""));
    EXTENSIONS.split(' ').any(|known| known == extension)
        // The Health Service's log has the layout of a cluster.log.
        || name.ends_with("health.log")
        || is_other_command(stem) && !is_about_adapters(path)
        || is_other_event_log(stem)
}

/// Such a file describes the node in whose folder it is, even if another node has the same text.
pub(super) fn is_about_adapters(path: &str) -> bool {
    let nouns = "netadapter netadapteradvancedproperty netipaddress netlbfoteam netlbfoteammember netlbfoteamnic \
        smbbandwidthlimit vmswitch vmswitchteam vmnetworkadapter vmnetworkadaptervlan vmnetworkadapterisolation \
        vmnetworkadapterteammapping";
    let name = file_name(path).to_lowercase().replace('-', "");
    let noun = name.split('.').next().and_then(|stem| stem.strip_prefix("get"));
    nouns.split(' ').any(|known| Some(known) == noun)
}

/// Get-SddcDiagnosticInfo saves the output of some sixty commands for each node, as in `GetNetRoute.txt`.
fn is_other_command(stem: &str) -> bool {
    let nouns = "net smb storage volume drivers hotfix process service scheduledtask windowsfeature";
    let is_one_of = |nouns: &str| {
        stem.strip_prefix("get").is_some_and(|noun| nouns.split(' ').any(|start| noun.starts_with(start)))
    };
    is_one_of(nouns) && !is_one_of("storagepool storagetier")
}

/// A package holds hundreds of event logs. The cluster's diagnostic ones repeat the cluster.log.
fn is_other_event_log(stem: &str) -> bool {
    let Some((_, channel)) = stem.split_once("microsoft-windows-") else {
        return ["security", "windows powershell"].iter().any(|log| stem.ends_with(log));
    };
    let wanted = [
        "failoverclustering",
        "hyper-v-high-availability",
        "hyper-v-vmms",
        "hyper-v-worker",
        "storagespaces-driver",
    ];
    channel.contains("diagnostic") || !wanted.iter().any(|start| channel.starts_with(start))
}
