Use-LabPreset s2d -Bare -Nodes 5 -Era 2025
Add-LabDrive (Get-ClusterNode).Name -Media HDD -Size 1TB -Count 4
Add-LabDrive (Get-ClusterNode).Name -Media NVMe -Size 100GB -Count 2 -Model 'Fast one'
Enable-ClusterS2D -Autoconfig:0 -CacheState Disabled -SkipEligibilityChecks
New-StoragePool 'Cluster*' -FriendlyName "Pat's [pool]" -PhysicalDisks (Get-PhysicalDisk -CanPool $true)
Remove-StoragePool 'Pat*'
Disable-ClusterS2D
Enable-ClusterS2D -CacheDeviceModel 'Fast one' -Confirm:$false
Set-StorageHealthSetting -Name 'System.Storage.PhysicalDisk.AutoPool.Enabled' -Value False
Set-StorageHealthSetting -Name 'System.Storage.NestedResiliency.DisableWriteCacheOnNodeDown.Enabled' -Value True
Set-StorageSubSystem 'Cluster*' -VirtualDiskRepairQueueDepth 16
Set-StoragePool 'S2D*' -IsReadOnly $true
Set-StoragePool 'S2D*' -IsReadOnly $false
New-StorageTier -FriendlyName Two -PhysicalDiskRedundancy 1 -NumberOfColumns 2
New-Volume -FriendlyName 'With tiers' -StorageTierFriendlyNames 'Two', 'Capacity' -StorageTierSizes 10GB, 40GB
Remove-StorageTier Two
Resize-StorageTier 'With tiers-Capacity' -Size 80GB
New-Volume -FriendlyName Thin -Size 1TB -ProvisioningType Thin -FileSystem CSVFS_NTFS -MediaType HDD
Resize-VirtualDisk Thin -Size 2TB
New-Volume -FriendlyName Few -Size 10GB -StorageFaultDomainsToUse (Get-StorageScaleUnit 'N1', 'N2', 'N3')
Remove-VirtualDisk Few
Add-LabDrive N1 -Media HDD -Size 1TB -Contents Partitions
Clear-Disk 1007 -RemoveData -CimSession N1
Add-PhysicalDisk -PhysicalDisks (Get-PhysicalDisk -CanPool $true)
Optimize-StoragePool 'S2D*'
$drives = Get-PhysicalDisk | Where-Object SerialNumber -in 'WP0001', 'WP0002'
$drives | Set-PhysicalDisk -Usage Retired
$drives[1] | Set-PhysicalDisk -Usage AutoSelect
Get-VirtualDisk | Repair-VirtualDisk
Remove-PhysicalDisk -PhysicalDisks $drives[0]
Get-StorageScaleUnit N2 | Enable-StorageMaintenanceMode
Get-StorageScaleUnit N2 | Disable-StorageMaintenanceMode
Start-ScheduledTask 'Data Integrity Scan for Crash Recovery'
Remove-ClusterNode N5 -CleanupDisks -Force
