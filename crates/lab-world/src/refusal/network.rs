//! Refusals about teams, VLANs and limits.

use lab_units::Name;

use super::Refusal;
use super::table::refusals;

refusals! {
    pub enum NetworkRefusal in Refusal::Network {
        MemberCount(most: u32) => "This type of team has 1 to {most} members.",
            remedy "Change the number of adapters.", rule "facts: networks T1, T4";
        NeedsOneAdapter => "A virtual switch without embedded teaming has one adapter.",
            remedy "Specify one, or add -EnableEmbeddedTeaming $true.", rule "facts: networks T4";
        AdapterInTeam(adapter: Name, team: Name) => "The adapter {adapter} is a member of the team {team}.",
            remedy "Use the team's adapter, or remove the member from the team.", rule "facts: networks T8";
        NotPhysical(adapter: Name) => "{adapter} is not a physical adapter.",
            remedy "Specify one from Get-NetAdapter -Physical.", rule "facts: networks T8";
        TakenOver(adapter: Name) => "{adapter} belongs to a team or virtual switch and has no traffic of its own.",
            remedy "Set this on a virtual adapter.", rule "facts: networks A3";
        NoMember(adapter: Name, team: Name) => "{adapter} is not a member of {team}.",
            remedy "Specify one of its members.", rule "the lab";
        LastMember => "The last member of a team cannot be removed.",
            remedy "Remove the team or its switch instead.", rule "facts: networks T3";
        UnlikeMembers(one: Name, other: Name) => "{one} and {other} differ in speed, but an embedded team needs identical adapters.",
            remedy "Use adapters of the same speed.", rule "facts: networks T4";
        NotInEmbeddedTeam => "An embedded team is switch independent, has no standby, and balances by HyperVPort or Dynamic.",
            remedy "Choose one of these.", rule "facts: networks T4";
        StandbyUnfit => "A standby member needs a switch-independent team with an active member and no other standby.",
            remedy "Make the current standby active first, or use the mode SwitchIndependent.", rule "facts: networks T3";
        NeedsOneSwitch(mode: &'static str) => "In the mode {mode}, all members must be on one physical switch.",
            remedy "Use the mode SwitchIndependent.", rule "facts: networks T1";
        LbfoDeprecated(team: Name) => "Attaching a virtual switch to an LBFO team such as {team} is deprecated.",
            remedy "Remove the team and give its members to New-VMSwitch, or add -AllowNetLbfoTeams $true.",
            rule "facts: networks T7";
        LbfoUnsupported(team: Name) => "This version cannot attach a virtual switch to an LBFO team such as {team}.",
            remedy "Remove the team and give its members to New-VMSwitch.", rule "facts: networks T7";
        LbfoBeforeUpgrade(team: Name) => "The new version does not support a virtual switch on the LBFO team {team}.",
            remedy "Replace both with a switch with embedded teaming first.", rule "facts: networks T7";
        NoEmbeddedTeam(adapter: Name) => "{adapter} is not a virtual adapter on a switch with embedded teaming.",
            remedy "Map only such adapters.", rule "facts: networks A2";
        VlanUnfit(text: Name) => "'{text}' is not a VLAN list.",
            remedy "Use numbers up to 4094, as in 10,20-29.", rule "facts: networks A3";
        FrameUnfit => "A frame has 1514 to 9614 bytes.",
            remedy "Use 9014 for jumbo frames.", rule "facts: networks A7";
        OnNoSwitch(adapter: Name) => "{adapter} is not on a virtual switch.",
            remedy "Set this on a virtual adapter.", rule "facts: networks B2";
        BandwidthUnfit => "A weight is at most 100, and a bandwidth at most 1,000 Gbit/s.",
            remedy "Use a lower number. Bandwidth is in bits per second.", rule "facts: networks B2, B3";
        OtherReservation(switch: Name, mode: &'static str) => "The switch {switch} uses bandwidth mode {mode}, which does not allow this minimum.",
            remedy "To change the mode, recreate the switch with -MinimumBandwidthMode.",
            rule "facts: networks B1";
        Overbooked(switch: Name) => "The minimums on {switch} would add up to more than its speed.",
            remedy "Lower the minimums.", rule "facts: networks B2";
        MinimumAboveMaximum => "The minimum bandwidth would be above the maximum.",
            remedy "Change the other limit first.", rule "facts: networks B3";
        NoSmbLimitFeature(host: Name) => "The feature SMB Bandwidth Limit is not installed on {host}.",
            remedy "Run Install-WindowsFeature FS-SMBBW.", rule "facts: networks B5";
        SmbLimitUnfit => "An SMB limit must be at least 1 MB per second.",
            remedy "Use bytes per second, as in 750MB.", rule "facts: networks B5";
        StreamUnfit => "Test traffic needs two different ends and 1 to 16 connections.",
            remedy "Check -From, -To and -Connections.", rule "the lab";
        NoAddress(adapter: Name) => "The adapter {adapter} has no address.",
            remedy "Choose another, or assign one with New-NetIPAddress.", rule "the lab";
    }
}
