<#
.SYNOPSIS
    Validates prepared hosts, forms a cluster with shared volumes, and logs each step.
.EXAMPLE
    .\New-HyperVCluster.ps1 -Name PROD -Node N1, N2
.NOTES
    Lab: Use-LabPreset cluster; Remove-Cluster -Force -CleanupAD
#>
#Requires -Modules FailoverClusters
[CmdletBinding()]
param(
    [ValidateLength(1, 15)][string]$Name = 'HVCLUSTER',
    [string[]]$Node = @('N1', 'N2'),
    [ipaddress]$Address = '10.0.1.100',
    [string]$LogPath = "$env:TEMP\$Name-build.log"
)
Set-StrictMode -Version Latest
$ErrorActionPreference = 'Stop'

function Write-Log {
    param([string]$Message, [ValidateSet('INFO', 'ERROR')][string]$Level = 'INFO')
    '{0:s} [{1}] {2}' -f (Get-Date), $Level, $Message | Tee-Object -FilePath $LogPath -Append | Write-Host
}

function Invoke-Step {
    param([string]$Title, [scriptblock]$Action)
    try {
        $took = Measure-Command $Action
        Write-Log "$Title took $([int]$took.TotalSeconds) s"
    }
    catch {
        Write-Log "$Title failed: $($_.Exception.Message)" -Level ERROR
        throw
    }
}

foreach ($computer in $Node) {
    Invoke-Step "Preparing $computer" {
        if (-not (Test-Connection $computer -Count 1 -Quiet)) { throw "$computer does not answer." }
        if (-not (Get-WindowsFeature Failover-Clustering -ComputerName $computer).Installed) {
            Install-WindowsFeature Failover-Clustering -ComputerName $computer -IncludeManagementTools
        }
    }
}
Invoke-Step 'Validating' { Test-Cluster -Node $Node }
Invoke-Step 'Forming the cluster' {
    $settings = @{ Name = $Name; Node = $Node; StaticAddress = $Address; NoStorage = $true }
    # It warns that there is no witness, which the next step adds.
    New-Cluster @settings -WarningAction SilentlyContinue
}
Invoke-Step 'Adding storage' {
    $witness, $volumes = Get-ClusterAvailableDisk -Cluster $Name | Sort-Object Size | Add-ClusterDisk
    Set-ClusterQuorum -Cluster $Name -DiskWitness $witness.Name
    $volumes | Add-ClusterSharedVolume
}
Write-Log "$Name is ready with $(@(Get-ClusterNode -Cluster $Name).Count) nodes"
