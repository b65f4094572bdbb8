# Drains a node before maintenance, and lists the VMs that still run on it.
param([Parameter(Mandatory)][string]$Node)
$ErrorActionPreference = 'Stop'

Suspend-ClusterNode -Name $Node -Drain -Wait | Out-Null
$running = @(Get-VM -ComputerName $Node | Where-Object State -eq 'Running')
"$Node is drained, and $($running.Count) VMs still run on it."
