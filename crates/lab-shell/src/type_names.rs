//! The names that .NET has for the lab's objects (facts: powershell §4).

/// Namespaces, and their types.
const NAMESPACES: &[(&str, &str)] = &[
    (
        "Microsoft.FailoverClusters.PowerShell",
        "Cluster ClusterGroup ClusterNetwork ClusterNetworkInterface ClusterNode ClusterOwnerNodeList ClusterParameter \
         ClusterResource ClusterResourceType ClusterSharedVolume",
    ),
    (
        "Microsoft.HyperV.PowerShell",
        "DvdDrive HardDiskDrive VirtualMachine VMFirmware VMHost VMMemory VMNetworkAdapter VMProcessor VMSnapshot VMSwitch",
    ),
    ("Microsoft.Management.Infrastructure", "CimSession"),
    ("Microsoft.Vhd.PowerShell", "VirtualHardDisk"),
    ("System.Management.Automation.Runspaces", "PSSession"),
    ("System.ServiceProcess", "ServiceController"),
];

pub(crate) fn full(name: &str) -> Option<String> {
    let (namespace, _) = NAMESPACES.iter().find(|(_, types)| types.split(' ').any(|known| known == name))?;
    Some([namespace, name].join("."))
}
