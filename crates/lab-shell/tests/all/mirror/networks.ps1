# Each line changes the lab.
'A', 'B', 'Slot 3' | ForEach-Object { Add-LabNic N1 Switch1 -Name $_ -Vlan 10, '20-29' }
Set-LabSwitchPort N1 A -Vlan None
Get-LabSwitchPort N1 A | Set-LabSwitchPort -Vlan All
Set-NetAdapter A -VlanID 10
Set-NetAdapter A -VlanID 0
New-NetLbfoTeam 'Team 1' 'A', 'B' -TeamNicName T -TeamingMode Lacp -Confirm:$false
Get-NetLbfoTeam | Set-NetLbfoTeam -TeamingMode SwitchIndependent -LoadBalancingAlgorithm IPAddresses
Add-NetLbfoTeamMember 'Slot*' 'Team 1' Standby
Get-NetLbfoTeamMember 'Slot 3' | Set-NetLbfoTeamMember -AdministrativeMode Active
Remove-NetLbfoTeamMember 'Slot 3' 'Team 1'
Set-NetLbfoTeamNic -Team 'Team 1' -VlanID 20
New-NetIPAddress '172.16.0.1' -InterfaceAlias T -PrefixLength 16
New-VMSwitch Old -NetAdapterName T -AllowNetLbfoTeams $true
Set-VMSwitch Old -DefaultFlowMinimumBandwidthAbsolute 1000000
Set-VMNetworkAdapter -ManagementOS -Name Old -MinimumBandwidthAbsolute 1GB -MaximumBandwidth 2GB
Set-VMNetworkAdapter -ManagementOS -Name Old -MinimumBandwidthAbsolute 3GB -MaximumBandwidth 4GB
Set-VMNetworkAdapter -ManagementOS -Name Old -MinimumBandwidthAbsolute 1GB -MaximumBandwidth 2GB
Remove-VMSwitch Old -Force
Get-NetLbfoTeam | Remove-NetLbfoTeam
New-VMSwitch Plain -NetAdapterName A
Set-VMNetworkAdapterVlan -ManagementOS -VMNetworkAdapterName Plain -Access -VlanId 10
Set-VMNetworkAdapter -ManagementOS -Name Plain -MaximumBandwidth 1GB -VmqWeight 0
Remove-VMSwitch Plain -Force
New-VMSwitch Set -NetAdapterName 'A', 'B' -MinimumBandwidthMode Weight -EnableIov $true
Set-VMSwitch Set -DefaultFlowMinimumBandwidthWeight 30
Set-VMSwitchTeam Set -TeamingMode SwitchIndependent -LoadBalancingAlgorithm Dynamic
Add-VMSwitchTeamMember -VMSwitch (Get-VMSwitch Set) -NetAdapterName 'Slot 3'
Remove-VMSwitchTeamMember Set -NetAdapterName 'A', 'B'
Set-VMSwitchTeam Set -NetAdapterName 'B', 'A'
Add-VMNetworkAdapter -ManagementOS -Name 'L M' -SwitchName Set -Passthru | Set-VMNetworkAdapter -MinimumBandwidthWeight 5 -IeeePriorityTag On
Get-VMNetworkAdapter -ManagementOS -SwitchName Set | Set-VMNetworkAdapterVlan -Trunk -NativeVlanId 10 -AllowedVlanIdList '20-29'
Set-VMNetworkAdapterVlan -ManagementOS -VMNetworkAdapterName 'L M' -Untagged
Set-VMNetworkAdapterTeamMapping -ManagementOS -VMNetworkAdapterName 'L M' -PhysicalNetAdapterName A
Get-VMNetworkAdapterTeamMapping -ManagementOS -Name 'L M' | Remove-VMNetworkAdapterTeamMapping
Get-VMNetworkAdapter -ManagementOS -Name 'L M' | Remove-VMNetworkAdapter
Get-VM SQL1 | Set-VMNetworkAdapter -MinimumBandwidthWeight 5 -MaximumBandwidth 100MB
Get-NetAdapter A | Set-NetAdapterAdvancedProperty -DisplayName 'Jumbo Packet' -DisplayValue '9014 Bytes'
Set-NetAdapterAdvancedProperty A -RegistryKeyword '*FlowControl' -DisplayValue Disabled
Install-WindowsFeature 'FS-SMBBW', 'Data-Center-Bridging'
Set-SmbBandwidthLimit -Category LiveMigration -BytesPerSecond 750MB
Get-SmbBandwidthLimit | Remove-SmbBandwidthLimit
Start-LabTraffic One -From SQL1 -Connections 4 -Rate 5Gbps
Start-LabTraffic Two -From N1 -To N2 -ToAdapter SMB2
Get-LabTraffic 'One', 'Two' | Stop-LabTraffic
Enable-NetAdapterRdma 'vEthernet (SMB*'
Disable-NetAdapterQos -InterfaceDescription A
New-NetQosPolicy 'Live Migration' -LiveMigration -Priority 5 -ThrottleRate 1GB | Remove-NetQosPolicy
New-NetQosTrafficClass SMB -Priority 3, 4 -BandwidthPercentage 50 -Algorithm ETS
Get-NetQosTrafficClass | Remove-NetQosTrafficClass
Enable-NetQosFlowControl 3 -PassThru | Disable-NetQosFlowControl
Set-NetQosDcbxSetting -Willing $false
Set-NetQosDcbxSetting -Willing $true -InterfaceAlias A
(Get-Cluster).SMBBandwidthLimitFactor = 1000
