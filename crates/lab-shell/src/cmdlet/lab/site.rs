//! Sites, the link between them, and what their loss would cost.

use lab_view::availability::Ledger;
use lab_view::recovery::{Recovery, member_name, recoveries, recovery};
use lab_world::sites::{Link, Member, Order, SiteId};

use super::common::nothing_to_set;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::time_span;

const SITE: Param = Param::new("Name", Kind::Text, "The name of the site.").at(0).required();
const HOSTS: Param = Param::new("HostName", Kind::List(&Names::Host.kind()), "The hosts.");
const ARRAYS: Param = Param::new("Array", Kind::List(&Names::Array.kind()), "The arrays.");
const NETWORKS: Param = Param::new(
    "Network",
    Kind::List(&Names::Network.kind()),
    "The networks whose switch is lost with the site. A network that spans both sites belongs to neither.",
);

pub(super) const NEW: Cmdlet = Cmdlet {
    name: "New-LabSite",
    synopsis: "Creates a site, which can be lost as a whole. A lab has up to two, and anything outside them is in a third place.",
    notes: &["A cluster learns of sites only through its own fault domains. See New-ClusterFaultDomain."],
    signature: &[SITE, HOSTS, ARRAYS, NETWORKS],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nNew-LabSite Seattle -HostName SEA-SVR1\n(Get-LabSite Seattle).Hosts",
        output: "SEA-SVR1",
    }],
    run: Run::Needs(&[Need::AllOrNothing], &Run::Now(new)),
    ..LAB_CMDLET
};

pub(super) const ADD_MEMBER: Cmdlet = Cmdlet {
    name: "Add-LabSiteMember",
    synopsis: "Moves hosts, arrays or networks into a site.",
    signature: &[SITE, HOSTS, ARRAYS, NETWORKS],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-sites\nNew-LabHost FS1 | Out-Null\nAdd-LabSiteMember Main -HostName FS1\n(Get-LabSite Main).Hosts",
        output: "HV1\nHV2\nFS1",
    }],
    run: Run::Now(|run| move_members(run, Some(find::site(run.world(), &run.word("Name"))?))),
    ..LAB_CMDLET
};

pub(super) const REMOVE_MEMBER: Cmdlet = Cmdlet {
    name: "Remove-LabSiteMember",
    synopsis: "Moves hosts, arrays or networks out of their site, to a third place that both sites reach.",
    signature: &[HOSTS, ARRAYS, NETWORKS],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-sites\nRemove-LabSiteMember -HostName HV2\n(Get-LabSite Main).Hosts",
        output: "HV1",
    }],
    run: Run::Now(|run| move_members(run, None)),
    ..LAB_CMDLET
};

fn given_members(run: &Invocation<'_>) -> Result<Vec<Member>, ErrorRecord> {
    let world = run.world();
    let hosts = run.texts(HOSTS.name).into_iter().map(|it| find::host(world, &it).map(Member::Host));
    let arrays = run.texts(ARRAYS.name).into_iter().map(|it| find::array(world, &it).map(Member::Array));
    let networks =
        run.texts(NETWORKS.name).into_iter().map(|it| find::network(world, &it).map(Member::Network));
    hosts.chain(arrays).chain(networks).collect()
}

fn new(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (name, members, site) =
        (run.word("Name"), given_members(run)?, SiteId(run.world().sites().len() as u32));
    if run.carry_out(&name, Order::AddSite(name.as_str().into()).into())? {
        members.into_iter().try_for_each(|member| run.submit(Order::Place(member, Some(site)).into()))?;
    }
    Ok(())
}

fn move_members(run: &mut Invocation<'_>, site: Option<SiteId>) -> Result<(), ErrorRecord> {
    let members = given_members(run)?;
    if members.is_empty() {
        return Err(nothing_to_set(run));
    }
    for member in members {
        if run.world().site_of(member) != site {
            run.carry_out(member_name(run.world(), member).as_str(), Order::Place(member, site).into())?;
        }
    }
    Ok(())
}

const SITE_VIEW: View = table(
    "LabSite",
    "a site",
    &[same("Name"), same("State"), same("Hosts"), same("Arrays"), same("Networks")],
);

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-LabSite",
    synopsis: "Lists the sites, with their hosts, arrays and networks.",
    signature: &[Param::new("Name", Kind::List(&Kind::Text), "Only these sites.").at(0)],
    examples: &[Example {
        script: "Use-LabPreset two-sites\nInvoke-LabFault SiteLost -Target Main\nGet-LabSite",
        output: "Name   State Hosts      Arrays   Networks\n----   ----- -----      ------   --------\nMain   Lost  {HV1, HV2} {ARRAY1} {}\nSecond Up    {DR1, DR2} {ARRAY2} {}",
    }],
    run: Run::Now(|run| {
        let sites =
            (0..run.world().sites().len() as u32).map(|id| site_object(run.world(), SiteId(id))).collect();
        crate::cmdlet::windows::common::emit_named(run, "Name", "site", sites)
    }),
    ..LAB_CMDLET
};

fn site_object(world: &World, site: SiteId) -> Object {
    let names = |is_meant: fn(&Member) -> bool| -> Vec<String> {
        world.site_members(site).filter(is_meant).map(|it| member_name(world, it).to_string()).collect()
    };
    Object::of(&SITE_VIEW)
        .with("Name", world.sites()[site.0 as usize].name.as_str())
        .with("State", if world.is_site_lost(site) { "Lost" } else { "Up" })
        .with("Hosts", names(|it| matches!(it, Member::Host(_))))
        .with("Arrays", names(|it| matches!(it, Member::Array(_))))
        .with("Networks", names(|it| matches!(it, Member::Network(_))))
}

pub(super) const SET_LINK: Cmdlet = Cmdlet {
    name: "Set-LabSiteLink",
    synopsis: "Changes the link that carries all traffic between the two sites.",
    signature: &[
        Param::new(
            "Bandwidth",
            Kind::Rate,
            "The bandwidth in each direction, of which protocols take about 5%. A new link has 100Mbps.",
        ),
        Param::new(
            "Latency",
            Kind::Duration,
            "The round-trip time. A new link has 5ms, and 100 km of fibre add 1ms.",
        ),
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-sites\nSet-LabSiteLink -Bandwidth 1Gbps\n(Get-LabSiteLink).Bandwidth",
        output: "1 Gbps",
    }],
    run: Run::Now(|run| {
        if run.value("Bandwidth").or(run.value("Latency")).is_none() {
            return Err(nothing_to_set(run));
        }
        let link =
            requested_link(run, "Bandwidth", run.world().replication().map(|it| it.link).unwrap_or_default());
        run.carry_out("the link between the sites", Order::SetLink(link).into()).map(drop)
    }),
    ..LAB_CMDLET
};

/// A link with the changes that `-Latency` and the parameter for its bandwidth ask for.
pub(super) fn requested_link(run: &Invocation<'_>, bandwidth: &str, link: Link) -> Link {
    // A negative value becomes a huge one, which the link's limits refuse.
    let round_trip = run.duration("Latency").map(|it| SimDuration::from_nanos(it.nanos().cast_unsigned()));
    Link {
        bandwidth: run.int(bandwidth).map_or(link.bandwidth, |it| lab_units::BitsPerSec(it.cast_unsigned())),
        round_trip: round_trip.unwrap_or(link.round_trip),
    }
}

const LINK_VIEW: View =
    table("LabSiteLink", "the link between the sites", &[same("State"), same("Bandwidth"), same("Latency")]);

pub(super) const GET_LINK: Cmdlet = Cmdlet {
    name: "Get-LabSiteLink",
    synopsis: "Shows the state, bandwidth and round-trip time of the link between the two sites.",
    examples: &[Example {
        script: "Use-LabPreset two-sites\nInvoke-LabFault SiteLinkLost\nGet-LabSiteLink",
        output: "State Bandwidth Latency\n----- --------- -------\nCut   100 Mbps  00:00:00.0050000",
    }],
    run: Run::Now(|run| {
        let model = run.world().replication().filter(|it| it.sites.len() == 2);
        let link = model.ok_or_else(|| error_of(&Refusal::NoSecondSite))?.link;
        let object =
            Object::of(&LINK_VIEW).with("State", if run.world().is_site_link_lost() { "Cut" } else { "Up" });
        let object =
            object.with("Bandwidth", link.bandwidth.to_string()).with("Latency", time_span(link.round_trip));
        run.emit(object.with("BitsPerSecond", link.bandwidth.0));
        Ok(())
    }),
    ..LAB_CMDLET
};

const RECOVERY_VIEW: View = table(
    "LabRecovery",
    "the data of a VM that is at risk or lost",
    &[
        same("Name"),
        same("Replication"),
        same("AtRiskSeconds"),
        same("AtRiskBytes"),
        same("LostDataSeconds"),
        same("LostDataBytes"),
        same("DowntimeSeconds"),
    ],
);

pub(super) const GET_RECOVERY: Cmdlet = Cmdlet {
    name: "Get-LabRecovery",
    synopsis: "Shows the writes of each VM that are not yet safe in a second copy, those that its last failover lost, and its total downtime.",
    notes: &[
        "The seconds run from the moment that the second copy shows to the last write. A VM without a usable copy has all its writes at risk; if it has made none, both values are empty.",
        "Set-LabVMDiskLoad sets how much a VM writes. A VM and its replica share one row. Other Lab cmdlets take the name for the VM that serves the users, and HOST/NAME for the other.",
    ],
    signature: &[Param::new("VM", Kind::List(&Names::Vm.kind()), "The VMs. The default is all VMs.")
        .at(0)
        .alias(&["Name", "VMName"])
        .from_pipe(Pipe::Either)],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-sites\nInvoke-LabFault SiteLost -Target Main\nStart-VMFailover SQL1 -ComputerName DR1 -Confirm:$false\n(Get-LabRecovery SQL1).LostDataBytes",
        output: "360000000",
    }],
    run: Run::Now(get_recovery),
    ..LAB_CMDLET
};

fn get_recovery(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (now, names) = (run.session().now(), run.names("VM")?);
    if run.world().replication().is_none() {
        return Err(
            error_of(&Refusal::NoSecondSite).hint("Use-LabPreset two-sites starts a lab that has one.")
        );
    }
    let mut rows = if names.is_empty() { recoveries(run.world(), now) } else { Vec::new() };
    for name in names {
        match find::vm(run.world(), &name) {
            Ok(vm) => rows.extend(recovery(run.world(), now, vm)),
            Err(error) => run.write_error(error),
        }
    }
    let (session, mut ledger) = (run.session(), Ledger::default());
    ledger.catch_up(session.world(), session.log());
    let objects: Vec<_> =
        rows.iter().map(|row| recovery_object(run.world(), row, ledger.lost(row.vm, now))).collect();
    run.emit_all(objects);
    Ok(())
}

fn recovery_object(world: &World, row: &Recovery, downtime: SimDuration) -> Object {
    let lost = row.loss.map(|it| it.lost).unwrap_or_default();
    let seconds = |span: SimDuration| (span.as_secs_f64() * 1e6).round() / 1e6;
    // Zero would call a VM safe that has no copy, such as the replica that is left after replication was removed.
    let has_copy = row.loss.is_some() || row.copy.as_ref().is_some_and(|it| it.shows.is_some());
    let at_risk = Some(row.at_risk).filter(|it| has_copy || it.bytes.0 > 0);
    Object::of(&RECOVERY_VIEW)
        .with("Name", row.name.as_str())
        .with("Replication", row.protection.name())
        .with("AtRiskSeconds", at_risk.map(|it| seconds(it.span)))
        .with("AtRiskBytes", at_risk.map(|it| it.bytes.0))
        .with("LostDataSeconds", seconds(lost.span))
        .with("LostDataBytes", lost.bytes.0)
        .with("DowntimeSeconds", seconds(downtime))
        .with("Site", row.site.map(|it| world.sites()[it.0 as usize].name.as_str()))
        .with("WriteBytesPerSecond", row.write_rate.bytes_per_sec())
        .with("CopyTime", row.copy.as_ref().and_then(|it| it.shows).map(crate::calendar::date))
}
