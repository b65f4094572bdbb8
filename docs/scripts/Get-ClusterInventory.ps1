# Describes a failover cluster in one JSON file, which Wolfpack turns into a lab.
#
# It reads:  the cluster's settings, quorum, nodes, sites, networks, roles, group sets, affinity rules, resources and volumes;
#            which VMs and volumes are replicated;
#            with Storage Spaces Direct, its pool, drives, virtual disks, tiers and racks;
#            from each node that answers, its memory, processors, storage paths, VMs with their ISO files, and the events of the last week,
#            and its network adapters, teams, virtual switches, VLANs and bandwidth limits.
# It writes: the one file, and nothing else. It changes nothing in the cluster and sends nothing anywhere.
#            The file holds names, addresses, paths, serial numbers and the texts of events, which may name user accounts.
#            It asks for no passwords or keys.
#
# Run it on any node, in an elevated Windows PowerShell 5.1. Use an account that is an administrator of
# every node. What cannot be read is skipped, and named both on the screen and in the file.
param(
    [string]$Path = 'ClusterInventory.json',
    # How far back events are read: a week by default. 0 leaves them out.
    [int]$Hours = 168,
    # The limit for each node and each kind of event. The newest are kept.
    [int]$MaxEvents = 2000
)

$skipped = New-Object System.Collections.ArrayList
function Skip-Part([string]$What, [string]$Why) {
    Write-Host "  Skipped ${What}: $Why"
    [void]$skipped.Add("${What}: $Why")
}

function Read-Part([string]$What, [scriptblock]$Read) {
    Write-Host "Reading $What"
    try { & $Read } catch { Skip-Part $What $_.Exception.Message }
}

# Copies the properties that this version of Windows has. States and owners become words, or JSON would
# hold numbers and whole objects for them.
function Copy-Property($From, [string[]]$Words, [string[]]$Values) {
    $row = [ordered]@{}
    foreach ($name in $Words) {
        if ($null -ne $From.$name) { $row[$name] = [string]$From.$name }
    }
    foreach ($name in $Values) {
        if ($null -ne $From.$name) { $row[$name] = $From.$name }
    }
    $row
}

# The preferred owners of a role, or the possible owners of a resource.
function Read-Owner($Of) {
    try {
        foreach ($owner in ($Of | Get-ClusterOwnerNode -ErrorAction Stop).OwnerNodes) { [string]$owner }
    } catch { Skip-Part "the owners of $($Of.Name)" $_.Exception.Message }
}

# Listing every node for every resource would make up most of a large cluster's file.
function Add-PossibleOwner($Row, $Resource) {
    $owners = @(Read-Owner $Resource)
    if ($owners.Count -eq 0) { return }
    if ($owners.Count -eq $found['Nodes'].Count) { $Row['AnyOwner'] = $true } else { $Row['PossibleOwners'] = $owners }
}

function Add-Parameter($Row, $Of, [string[]]$Names) {
    try {
        foreach ($parameter in ($Of | Get-ClusterParameter -ErrorAction Stop)) {
            if ($Names -contains $parameter.Name) { $Row[[string]$parameter.Name] = [string]$parameter.Value }
        }
    } catch { Skip-Part "the parameters of $($Of.Name)" $_.Exception.Message }
}

function Read-Event([string]$Computer, [hashtable]$Filter) {
    # Under some regional formats, Windows PowerShell returns events without their messages.
    $culture = $null
    if ((Get-Culture).Name -ne (Get-UICulture).Name) {
        try {
            $culture = Get-Culture
            [Threading.Thread]::CurrentThread.CurrentCulture = Get-UICulture
        } catch { $culture = $null }
    }
    try {
        Get-WinEvent -ComputerName $Computer -FilterHashtable $Filter -MaxEvents $MaxEvents -ErrorAction Stop
    } catch {
        # Get-WinEvent reports a quiet log as an error. Its text is translated, but its id is not.
        # A node without Hyper-V lacks its logs.
        $isAbsent = $Filter['LogName'] -like '*Hyper-V*' -and $_.FullyQualifiedErrorId -like 'NoMatchingLogsFound*'
        if (-not $isAbsent -and $_.FullyQualifiedErrorId -notlike 'NoMatchingEventsFound*') { throw }
    } finally {
        if ($culture) { [Threading.Thread]::CurrentThread.CurrentCulture = $culture }
    }
}

function Copy-Event($Entry) {
    $row = [ordered]@{ TimeCreated = '{0:s}.{0:fff}Z' -f $Entry.TimeCreated.ToUniversalTime() }
    foreach ($name in 'Id', 'Level') { $row[$name] = [int]$Entry.$name }
    foreach ($name in 'ProviderName', 'MachineName', 'Message') { $row[$name] = [string]$Entry.$name }
    # Translations change the order of the names in a message. That of the properties is fixed.
    $properties = $Entry.PSObject.Properties['Properties'].Value
    $row['Properties'] = @(foreach ($property in $properties) { [string]$property.PSObject.Properties['Value'].Value })
    $row
}

# Each kind has its own limit, so that a flood of one does not push out the others. Drivers are not asked for by
# name, because Get-WinEvent fails on a provider that is not installed.
$eventKinds = [ordered]@{
    'cluster events' = @{ LogName = 'System'; ProviderName = 'Microsoft-Windows-FailoverClustering' }
    'restarts and crashes' = @{ LogName = 'System'; Id = 41, 1001, 1074, 6005, 6006, 6008, 7024, 7031, 7034 }
    'errors and warnings' = @{ LogName = 'System'; Level = 1, 2, 3 }
    'link and iSCSI events' = @{ LogName = 'System'; Id = 4, 9, 11, 13, 14, 20, 27, 31, 32, 33, 34, 16949, 16950 }
    'moves and heartbeats' = @{
        LogName = 'Microsoft-Windows-FailoverClustering/Operational'
        Id = 1061, 1062, 1201, 1204, 1641, 1650
    }
    'failed migrations and starts' = @{ LogName = 'Microsoft-Windows-Hyper-V-High-Availability-Admin'; Level = 1, 2, 3 }
    'errors of Hyper-V' = @{ LogName = 'Microsoft-Windows-Hyper-V-VMMS-Admin'; Level = 1, 2 }
}

$settings = @(
    'ClusterFunctionalLevel', 'DynamicQuorum', 'WitnessDynamicWeight', 'LowerQuorumPriorityNodeId'
    'SameSubnetDelay', 'SameSubnetThreshold', 'CrossSubnetDelay', 'CrossSubnetThreshold'
    'CrossSiteDelay', 'CrossSiteThreshold', 'QuarantineThreshold', 'QuarantineDuration'
    'ResiliencyLevel', 'ResiliencyDefaultPeriod', 'AutoBalancerMode', 'AutoBalancerLevel'
    'ClusterEnforcedAntiAffinity', 'S2DEnabled', 'DrainOnShutdown', 'SetSMBBandwidthLimit', 'SMBBandwidthLimitFactor'
    'MaximumParallelMigrations', 'ShutdownTimeoutInMinutes', 'ClusterGroupWaitDelay', 'WitnessRestartInterval', 'CsvBalancer'
    'MinimumPreemptorPriority', 'MinimumNeverPreemptPriority', 'GroupDependencyTimeout'
)
$found = [ordered]@{}
$found['Cluster'] = Read-Part 'the cluster' {
    Copy-Property (Get-Cluster -ErrorAction Stop) @('Name', 'Domain', 'PreferredSite') $settings
}
if (-not $found['Cluster']) {
    Write-Host 'No cluster answers here, so no file was written. Run this on a node that is up.'
    return
}

$found['Quorum'] = Read-Part 'the quorum' {
    $quorum = Get-ClusterQuorum -ErrorAction Stop
    $row = Copy-Property $quorum @('QuorumType', 'QuorumResource')
    if ($quorum.QuorumResource) {
        $witness = Get-ClusterResource -Name $row['QuorumResource'] -ErrorAction Stop
        $row['State'] = [string]$witness.State
        $row['ResourceType'] = [string]$witness.ResourceType
        $share = $witness | Get-ClusterParameter -Name SharePath -ErrorAction SilentlyContinue
        if ($share) { $row['SharePath'] = [string]$share.Value }
    }
    $row
}

$found['Nodes'] = @(Read-Part 'the nodes' {
    foreach ($node in (Get-ClusterNode -ErrorAction Stop)) {
        Copy-Property $node @('Name', 'Id', 'State', 'StatusInformation') @('NodeWeight', 'DynamicWeight', 'BuildNumber')
    }
})

# Sites exist from Windows Server 2016 on. A node may stand in a chassis in a rack in a site.
if ($found['Cluster']['ClusterFunctionalLevel'] -ge 9) {
    $domains = @(Read-Part 'the sites' { Get-ClusterFaultDomain -ErrorAction Stop })
    foreach ($node in $found['Nodes']) {
        $name = $node['Name']
        foreach ($level in 1..4) {
            $domain = $domains | Where-Object { $_.Name -eq $name } | Select-Object -First 1
            if ([string]$domain.Type -eq 'Site') { $node['FaultDomain'] = @("Site:$name") }
            if ([string]$domain.Type -eq 'Rack') { $node['Rack'] = [string]$name }
            $name = $domain.ParentName
        }
    }
}

$found['Networks'] = @(Read-Part 'the networks' {
    foreach ($network in (Get-ClusterNetwork -ErrorAction Stop)) {
        Copy-Property $network @('Name', 'State', 'Role', 'Address', 'AddressMask') @('Metric')
    }
})

Read-Part 'the settings for live migration' {
    $type = Get-ClusterResourceType -ErrorAction Stop | Where-Object { $_.Name -eq 'Virtual Machine' }
    if (-not $type) { return }
    Add-Parameter $found['Cluster'] $type 'MoveTypeThreshold'
    $ids = @{}
    Add-Parameter $ids $type @('MigrationNetworkOrder', 'MigrationExcludeNetworks')
    if (-not $ids['MigrationNetworkOrder'] -and -not $ids['MigrationExcludeNetworks']) { return }
    $order = $ids['MigrationNetworkOrder'] -split ';'
    $excluded = $ids['MigrationExcludeNetworks'] -split ';'
    $allowed = @(Get-ClusterNetwork -ErrorAction Stop | Where-Object { $excluded -notcontains $_.Id } | Sort-Object Metric)
    $ranked = @(foreach ($id in $order) { $allowed | Where-Object { $_.Id -eq $id } })
    $ranked += @($allowed | Where-Object { $order -notcontains $_.Id })
    $found['Cluster']['MigrationNetworks'] = @(foreach ($network in $ranked) { [string]$network.Name })
}

$found['Interfaces'] = @(Read-Part 'the network interfaces' {
    foreach ($adapter in (Get-ClusterNetworkInterface -ErrorAction Stop)) {
        Copy-Property $adapter @('Name', 'Node', 'Network', 'Address', 'State')
    }
})

$found['Groups'] = @(Read-Part 'the roles' {
    $policy = @(
        'IsCoreGroup', 'Priority', 'AutoFailbackType', 'FailbackWindowStart', 'FailbackWindowEnd'
        'FailoverThreshold', 'FailoverPeriod', 'ColdStartSetting'
    )
    foreach ($group in (Get-ClusterGroup -ErrorAction Stop)) {
        $row = Copy-Property $group @('Name', 'GroupType', 'OwnerNode', 'State') $policy
        if ($group.PreferredSite) { $row['RoleSite'] = [string]@($group.PreferredSite)[0] }
        $row['OwnerNodes'] = @(Read-Owner $group)
        $row['AntiAffinityClassNames'] = @(foreach ($name in $group.AntiAffinityClassNames) { [string]$name })
        $row
    }
})

# Group sets exist from Windows Server 2016 on. A role is in one at most, and lists its settings.
if ($found['Cluster']['ClusterFunctionalLevel'] -ge 9) {
    Read-Part 'the group sets' {
        foreach ($set in (Get-ClusterGroupSet -ErrorAction Stop)) {
            foreach ($row in $found['Groups']) {
                if ($set.GroupNames -notcontains $row['Name']) { continue }
                $row['GroupSet'] = [string]$set.Name
                if ($set.ProviderNames) { $row['GroupSetProvider'] = [string]@($set.ProviderNames)[0] }
                foreach ($name in 'StartupDelayTrigger', 'StartupCount', 'StartupDelay', 'IsGlobal') { $row[$name] = [string]$set.$name }
            }
        }
    }
}

# Affinity rules exist from Windows Server 2022 on. Each role lists the rules that bind it. The count of all
# members shows whether there are more, such as volumes or the members of soft rules.
if ($found['Cluster']['ClusterFunctionalLevel'] -ge 11) {
    $found['Cluster']['AffinityRuleMembers'] = Read-Part 'the affinity rules' {
        $count = 0
        foreach ($rule in (Get-ClusterAffinityRule -ErrorAction Stop | Where-Object { $_.Enabled })) {
            $members = @(foreach ($member in $rule.Groups) { [string]$member })
            $count += $members.Count
            if ($rule.PSObject.Properties['SoftAntiAffinity'].Value) { continue }
            foreach ($row in $found['Groups']) {
                if ($members -contains $row['Name']) { $row['AffinityRules'] += @("$($rule.Name) ($($rule.RuleType))") }
            }
        }
        $count
    }
}

$found['Resources'] = @(Read-Part 'the resources' {
    # These values are left out, to keep a large cluster's file small.
    $unset = 4294967295
    $usual = [ordered]@{
        RestartAction = 2; RestartThreshold = 1; RestartDelay = 500
        PendingTimeout = 180000; DeadlockTimeout = 300000; LooksAlivePollInterval = $unset; IsAlivePollInterval = $unset
    }
    foreach ($resource in (Get-ClusterResource -ErrorAction Stop)) {
        $row = Copy-Property $resource @('Name', 'ResourceType', 'OwnerGroup', 'State')
        # ResourceType may print a translated name. Its own Name is the same in every language.
        if ($resource.ResourceType.Name) { $row['ResourceType'] = [string]$resource.ResourceType.Name }
        Add-PossibleOwner $row $resource
        if ($row['ResourceType'] -eq 'Virtual Machine') {
            # The defaults of these two depend on the version.
            foreach ($name in 'RestartPeriod', 'RetryPeriodOnFailure') { $row[$name] = $resource.$name }
            foreach ($name in $usual.Keys) {
                if ($resource.$name -ne $usual[$name]) { $row[$name] = $resource.$name }
            }
            Add-Parameter $row $resource @('VmId', 'CheckHeartbeat', 'OfflineAction', 'DefaultMoveType')
        }
        $row
    }
})

$found['Volumes'] = @(Read-Part 'the shared volumes' {
    foreach ($volume in (Get-ClusterSharedVolume -ErrorAction Stop)) {
        $row = Copy-Property $volume @('Name', 'OwnerNode', 'State')
        $info = $volume.SharedVolumeInfo | Select-Object -First 1
        $row['FriendlyVolumeName'] = $info.FriendlyVolumeName
        $row['Size'] = $info.Partition.Size
        $row['FreeSpace'] = $info.Partition.FreeSpace
        # The cmdlet is documented for a resource, but not for the object of a volume.
        try {
            $owners = @(foreach ($owner in (Get-ClusterOwnerNode -Resource $row['Name'] -ErrorAction Stop).OwnerNodes) { [string]$owner })
            if ($owners.Count -gt 0 -and $owners.Count -lt $found['Nodes'].Count) { $row['ResourceOwners'] = $owners }
        } catch { Skip-Part "the owners of $($volume.Name)" $_.Exception.Message }
        $row
    }
})

if ($found['Volumes'].Count -gt 0) {
    Read-Part 'the replication of the shared volumes' {
        $modes = @{}
        $node = $found['Nodes'] | Where-Object { $_['State'] -eq 'Up' } | Select-Object -First 1
        # Storage Replica exists from Windows Server 2016 on.
        if ($node['BuildNumber'] -ge 14393 -and (Get-WindowsFeature Storage-Replica -ComputerName $node['Name'] -ErrorAction Stop).Installed) {
            foreach ($group in (Get-SRGroup -ComputerName $node['Name'] -ErrorAction Stop | Where-Object IsPrimary)) {
                foreach ($replica in $group.Replicas) { $modes[$replica.DataVolume.TrimEnd('\')] = [string]$group.ReplicationMode }
            }
        }
        # A replica that is named by its GUID may belong to any volume.
        $isComplete = @($modes.Keys | Where-Object { $_ -like '*{*' }).Count -eq 0
        foreach ($row in $found['Volumes']) {
            $mode = $modes[[string]$row['FriendlyVolumeName']]
            if ($mode) { $row['StorageReplica'] = $mode } elseif ($isComplete) { $row['StorageReplica'] = 'None' }
        }
    }
    $found['VolumeStates'] = @(Read-Part 'the access to the shared volumes' {
        foreach ($access in (Get-ClusterSharedVolumeState -ErrorAction Stop)) {
            Copy-Property $access @('Name', 'Node', 'StateInfo', 'FileSystemRedirectedIOReason', 'BlockRedirectedIOReason')
        }
    })
}

function Copy-StorageObject($From, [string[]]$Words) {
    $row = Copy-Property $From (@('FriendlyName', 'HealthStatus') + $Words) @('Size')
    $row['OperationalStatus'] = @(foreach ($status in $From.OperationalStatus) { [string]$status })
    $row
}

if ($found['Cluster']['S2DEnabled'] -eq 1) {
    $spacesLog = 'Microsoft-Windows-StorageSpaces-Driver/Operational'
    $eventKinds['errors of drives'] = @{ LogName = $spacesLog; Id = 203, 205 }
    $eventKinds['errors of the pool and its virtual disks'] = @{ LogName = $spacesLog; Id = 102, 302, 303, 311, 312 }
    $pools = @(Read-Part 'the storage pool' { Get-StoragePool -ErrorAction Stop | Where-Object { -not $_.IsPrimordial } })
    $found['Pools'] = @(foreach ($pool in $pools) { Copy-StorageObject $pool @('IsPrimordial', 'FaultDomainAwarenessDefault', 'ReadOnlyReason') })
    # Every node sees every drive, so ask which ones are plugged into it.
    $nodeOf = @{}
    $servers = @(Read-Part 'the storage nodes' { Get-StorageNode -ErrorAction Stop })
    foreach ($server in $servers) {
        $own = @(Read-Part "the drives of $($server.Name)" { Get-PhysicalDisk -StorageNode $server -PhysicallyConnected -ErrorAction Stop })
        foreach ($drive in $own) { $nodeOf[[string]$drive.UniqueId] = [string]$server.Name }
    }
    $found['Drives'] = @(Read-Part 'the drives of the pool' {
        foreach ($drive in ($pools | Get-PhysicalDisk -ErrorAction Stop)) {
            $row = Copy-StorageObject $drive @('SerialNumber', 'DeviceId', 'MediaType', 'BusType', 'Usage', 'CanPool')
            $row['Node'] = $nodeOf[[string]$drive.UniqueId]
            $row
        }
    })
    $layout = 'ResiliencySettingName', 'PhysicalDiskRedundancy', 'NumberOfDataCopies', 'NumberOfColumns'
    $virtualDisks = @(Read-Part 'the virtual disks' { $pools | Get-VirtualDisk -ErrorAction Stop })
    $found['VirtualDisks'] = @(foreach ($disk in $virtualDisks) { Copy-StorageObject $disk ($layout + 'ProvisioningType' + 'DetachedReason') })
    $found['Tiers'] = @(Read-Part 'the tiers' {
        foreach ($disk in $virtualDisks) {
            foreach ($tier in ($disk | Get-StorageTier -ErrorAction Stop)) {
                $row = Copy-Property $tier (@('FriendlyName') + $layout) @('Size')
                $row['VirtualDisk'] = [string]$disk.FriendlyName
                $row
            }
        }
    })
}

# Adds the rows that $Rows returns to a list of the file, each with its node.
function Add-NodePart([string]$List, [string]$Subject, [string]$Computer, [scriptblock]$Rows) {
    $new = @(Read-Part "the $Subject of $Computer" $Rows)
    foreach ($row in $new) { $row['ComputerName'] = $Computer }
    $found[$List] += $new
}

function Add-Adapter([string]$Computer) {
    Add-NodePart 'Adapters' 'network adapters' $Computer {
        foreach ($adapter in (Get-NetAdapter -CimSession $Computer -ErrorAction Stop)) {
            Copy-Property $adapter @('Name', 'InterfaceDescription', 'Status', 'LinkSpeed', 'MacAddress', 'VlanID')
        }
    }
    Add-NodePart 'Addresses' 'addresses' $Computer {
        foreach ($address in (Get-NetIPAddress -CimSession $Computer -AddressFamily IPv4 -ErrorAction Stop)) {
            Copy-Property $address @('InterfaceAlias', 'IPAddress', 'PrefixLength', 'SkipAsSource')
        }
    }
    # Asking for the keyword would fail on a node whose drivers do not have it.
    Add-NodePart 'JumboFrames' 'jumbo frames' $Computer {
        foreach ($setting in (Get-NetAdapterAdvancedProperty -CimSession $Computer -ErrorAction Stop)) {
            if ($setting.RegistryKeyword -eq '*JumboPacket') { Copy-Property $setting @('Name', 'RegistryKeyword', 'RegistryValue') }
        }
    }
}

function Add-LbfoTeam([string]$Computer) {
    $before = $found['Teams'].Count
    Add-NodePart 'Teams' 'LBFO teams' $Computer {
        foreach ($team in (Get-NetLbfoTeam -CimSession $Computer -ErrorAction Stop)) {
            $row = Copy-Property $team @('Name', 'TeamingMode', 'LoadBalancingAlgorithm', 'Status')
            foreach ($part in 'Members', 'TeamNics') { $row[$part] = @(foreach ($name in $team.$part) { [string]$name }) }
            $row
        }
    }
    if ($found['Teams'].Count -eq $before) { return }
    Add-NodePart 'TeamAdapters' 'team members' $Computer {
        foreach ($member in (Get-NetLbfoTeamMember -CimSession $Computer -ErrorAction Stop)) {
            # The list shows OperationalStatus, but the CIM class calls it OperationalMode.
            $state = if ($member.PSObject.Properties['OperationalMode']) { 'OperationalMode' } else { 'OperationalStatus' }
            Copy-Property $member @('Name', 'Team', 'AdministrativeMode', $state)
        }
        foreach ($interface in (Get-NetLbfoTeamNic -CimSession $Computer -ErrorAction Stop)) {
            if ($interface.VlanID) { Copy-Property $interface @('Name', 'Team', 'VlanID') }
        }
    }
}

function Copy-VirtualAdapter($Adapter) {
    $row = Copy-Property $Adapter @('Name', 'VMName', 'SwitchName', 'MacAddress') @('IsManagementOs')
    $parts = @(
        Copy-Property $Adapter.VlanSetting @('OperationMode', 'AccessVlanId', 'NativeVlanId', 'AllowedVlanIdListString')
        Copy-Property $Adapter.PSObject.Properties['IsolationSetting'].Value @('IsolationMode', 'DefaultIsolationID')
        Copy-Property $Adapter.BandwidthSetting @('MinimumBandwidthWeight', 'MinimumBandwidthAbsolute', 'MaximumBandwidth')
    )
    foreach ($part in $parts) {
        foreach ($name in $part.Keys) { $row[$name] = $part[$name] }
    }
    $row
}

function Add-VirtualSwitch([string]$Computer) {
    Add-NodePart 'Switches' 'virtual switches' $Computer {
        $values = 'EmbeddedTeamingEnabled', 'DefaultFlowMinimumBandwidthWeight', 'DefaultFlowMinimumBandwidthAbsolute'
        foreach ($vSwitch in (Get-VMSwitch -ComputerName $Computer -ErrorAction Stop)) {
            $row = Copy-Property $vSwitch @('Name', 'SwitchType', 'BandwidthReservationMode') $values
            $bound = $vSwitch
            # The cmdlets for embedded teams exist from Windows Server 2016 on.
            if ($vSwitch.EmbeddedTeamingEnabled) {
                $bound = Read-Part "the team $($vSwitch.Name) of $Computer" {
                    Get-VMSwitchTeam -Name $vSwitch.Name -ComputerName $Computer -ErrorAction Stop
                }
                $row['LoadBalancingAlgorithm'] = [string]$bound.LoadBalancingAlgorithm
            }
            $row['NetAdapterInterfaceDescriptions'] = @(foreach ($text in $bound.NetAdapterInterfaceDescription) { [string]$text })
            $row
        }
    }
    $teamed = @(foreach ($row in $found['Switches']) {
        if ($row['ComputerName'] -eq $Computer -and $row['EmbeddedTeamingEnabled']) { $row['Name'] }
    })
    Add-NodePart 'VirtualAdapters' 'virtual adapters' $Computer {
        foreach ($adapter in (Get-VMNetworkAdapter -All -ComputerName $Computer -ErrorAction Stop)) {
            $row = Copy-VirtualAdapter $adapter
            if ($adapter.IsManagementOs -and $teamed -contains $adapter.SwitchName) {
                try {
                    $mapping = Get-VMNetworkAdapterTeamMapping -ManagementOS -Name $adapter.Name -ComputerName $Computer -ErrorAction Stop
                    if ($mapping) { $row['NetAdapterName'] = [string]$mapping.NetAdapterName }
                } catch { Skip-Part "the team mapping of $($adapter.Name) of $Computer" $_.Exception.Message }
            }
            $row
        }
    }
}

function Add-SmbLimit([string]$Computer) {
    Add-NodePart 'SmbLimits' 'SMB limits' $Computer {
        $isInstalled = [bool](Get-WindowsFeature -Name FS-SMBBW -ComputerName $Computer -ErrorAction Stop).Installed
        if ($isInstalled) {
            foreach ($limit in (Get-SmbBandwidthLimit -CimSession $Computer -ErrorAction Stop)) {
                Copy-Property $limit @('Category') @('BytesPerSecond')
            }
        }
        # This comes last, so that limits which could not be read do not pass for "no limit".
        $found['Hosts'] += @([ordered]@{ Name = $Computer; SmbLimitInstalled = $isInstalled })
    }
}

$lists = @(
    'Hosts', 'FreeMemory', 'ProcessorModels', 'Adapters', 'Addresses', 'JumboFrames', 'Teams', 'TeamAdapters'
    'Switches', 'VirtualAdapters', 'SmbLimits', 'VMs', 'Events'
)
foreach ($list in $lists) { $found[$list] = @() }
foreach ($node in $found['Nodes']) {
    $computer = $node['Name']
    # A host may run although its node is down, as in quarantine. One test saves a time-out for every part.
    if ($node['State'] -eq 'Down') {
        try { $null = Test-WSMan -ComputerName $computer -ErrorAction Stop } catch {
            Skip-Part "the adapters, VMs and events of $computer" 'It is down, and does not answer.'
            continue
        }
    }
    $found['Hosts'] += @(Read-Part "memory and processors of $computer" {
        $machine = Get-VMHost -ComputerName $computer -ErrorAction Stop
        $numbers = 'LogicalProcessorCount', 'MemoryCapacity', 'MaximumVirtualMachineMigrations'
        Copy-Property $machine @('Name', 'VirtualMachineMigrationPerformanceOption') $numbers
    })
    Add-Adapter $computer
    Add-LbfoTeam $computer
    Add-VirtualSwitch $computer
    Add-SmbLimit $computer
    $found['Hosts'] += @(Read-Part "the storage paths of $computer" {
        $disks = @(Get-Disk -CimSession $computer -ErrorAction Stop |
            Where-Object { $_.IsClustered -and [string]$_.BusType -match 'iSCSI|Fibre' })
        if ($disks.Count -eq 0) { return }
        $feature = Get-WindowsFeature -Name Multipath-IO -ComputerName $computer -ErrorAction Stop
        $row = [ordered]@{ Name = $computer; MultipathInstalled = [bool]$feature.Installed }
        $row['StorageBus'] = [string]$disks[0].BusType
        if ($feature.Installed) {
            $mpio = Get-CimInstance -ComputerName $computer -Namespace root\wmi -ClassName MPIO_DISK_INFO -ErrorAction Stop
            $counts = @($mpio.DriveInfo | Where-Object { $_ } | ForEach-Object { $_.NumberPaths } | Sort-Object)
            if ($counts.Count -eq 0) { throw 'Multipath I/O is installed, but has claimed no disk.' }
            $row['FewestStoragePaths'] = [int]$counts[0]
        }
        $row
    })
    $found['VMs'] += @(Read-Part "the VMs of $computer" {
        $hardware = @(
            'IsClustered', 'ProcessorCount', 'MemoryStartup', 'MemoryAssigned', 'MemoryMinimum', 'MemoryMaximum'
            'DynamicMemoryEnabled', 'Generation'
        )
        foreach ($vm in (Get-VM -ComputerName $computer -ErrorAction Stop)) {
            $row = Copy-Property $vm @('Name', 'VMId', 'ComputerName', 'State', 'Version', 'Path', 'ParentSnapshotName', 'ReplicationMode') $hardware
            if ($row['ReplicationMode'] -eq 'Primary') {
                try {
                    $row['ReplicationFrequencySec'] = @(Get-VMReplication -VM $vm -ErrorAction Stop)[0].FrequencySec
                } catch { Skip-Part "the replication of $($vm.Name)" $_.Exception.Message }
            }
            if ($row['ParentSnapshotName']) { $row['SnapshotFileLocation'] = [string]$vm.PSObject.Properties['SnapshotFileLocation'].Value }
            $row['DiskPaths'] = @(foreach ($drive in $vm.HardDrives) {
                if ($null -ne $drive.DiskNumber) { "Disk $($drive.DiskNumber)" } else { [string]$drive.Path }
            })
            $row['DvdPaths'] = @(foreach ($drive in $vm.DVDDrives) { if ($drive.Path) { [string]$drive.Path } })
            try {
                $row['CompatibilityForMigrationEnabled'] = (Get-VMProcessor -VM $vm -ErrorAction Stop).CompatibilityForMigrationEnabled
            } catch { Skip-Part "the processor of $($vm.Name)" $_.Exception.Message }
            $row
        }
    })
    # This follows the VMs at once, because what is neither theirs nor free counts as the host's own.
    Add-NodePart 'FreeMemory' 'free memory' $computer {
        $system = Get-CimInstance -ComputerName $computer -ClassName Win32_OperatingSystem -ErrorAction Stop
        Copy-Property $system @('FreePhysicalMemory')
    }
    Add-NodePart 'ProcessorModels' 'processor model' $computer {
        $sockets = @(Get-CimInstance -ComputerName $computer -ClassName Win32_Processor -ErrorAction Stop)
        Copy-Property $sockets[0] @('DeviceID', 'Name')
    }
    if ($Hours -le 0) { continue }
    # Every service logs its starts and stops as 7036, under its translated name.
    $service = Read-Part "the cluster service of $computer" {
        (Get-Service -Name ClusSvc -ComputerName $computer -ErrorAction Stop).DisplayName
    }
    if ($service) { $eventKinds['starts and stops'] = @{ LogName = 'System'; Id = 7036; Data = [string]$service } }
    $seen = @{}
    $found['Events'] += @(Read-Part "the events of $computer" {
        foreach ($kind in $eventKinds.Keys) {
            $entries = @(Read-Event $computer ($eventKinds[$kind] + @{ StartTime = (Get-Date).AddHours(0 - $Hours) }))
            if ($entries.Count -ge $MaxEvents) {
                Skip-Part "the older $kind of $computer" "Only $MaxEvents are kept; raise -MaxEvents."
            }
            foreach ($entry in $entries) {
                $key = "$($entry.LogName) $($entry.RecordId)"
                if (-not $seen.ContainsKey($key)) { Copy-Event $entry }
                $seen[$key] = $true
            }
        }
    })
}

$found['Cluster']['EventHours'] = $Hours
$found['Cluster']['Skipped'] = @(foreach ($note in $skipped) { [string]$note })
$found | ConvertTo-Json -Depth 5 | Set-Content -Path $Path -Encoding UTF8 -ErrorAction Stop
Write-Host "Wrote $Path, with the events of the last $Hours hours"
