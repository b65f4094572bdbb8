//! Sites, and what stands in them.

use lab_units::HostId;
use lab_view::object::ObjectRef;
use lab_world::World;
use lab_world::sites::{Member, Order, STORAGE_REPLICA, SiteId};
use lab_world::upkeep::edit::{HostEdit, Owner, Stored};

use super::{on_host, windows};
use crate::{Gesture, Part, Stock, defaults};

pub(crate) fn ids(world: &World) -> impl Iterator<Item = SiteId> {
    (0..).map(SiteId).take(world.sites().len())
}

/// The member that a part would be in a site.
pub(crate) fn member_of(part: Part) -> Option<Member> {
    match part {
        Part::Host(id) => Some(Member::Host(id)),
        Part::Array(id) => Some(Member::Array(id)),
        Part::Network(id) => Some(Member::Network(id)),
        _ => None,
    }
}

/// The first site takes the hosts and arrays that exist. Networks stay outside, because they connect the sites.
pub(crate) fn add(world: &World) -> Gesture {
    let id = SiteId(world.sites().len() as u32);
    let is_free = |name: &&str| world.sites().iter().all(|it| !it.name.is(name));
    let name = ["Main", "Second"].into_iter().find(is_free).unwrap_or("Third");
    Gesture::drag((Part::Shelf(Stock::Site), Part::Rack), format!("Add the site {name}"), move |lab| {
        lab.give(Order::AddSite(name.into()))?;
        lab.made = Some(Part::Site(id));
        if id != SiteId(0) {
            return Ok(format!(
                "A link connects {name} to the first site. Move hosts and arrays to {name}, by dragging or in their menus."
            ));
        }
        let hosts = lab.world().hosts.ids().map(Member::Host);
        let members: Vec<Member> = hosts.chain(defaults::arrays(lab.world()).map(Member::Array)).collect();
        members.into_iter().try_for_each(|member| lab.give(Order::Place(member, Some(id))))?;
        Ok(format!("All hosts and arrays are in the site {name}. Add a second site next."))
    })
}

/// `None` if the part is already there, or cannot stand in a site.
pub(crate) fn place(world: &World, part: Part, site: SiteId) -> Option<Gesture> {
    let member = member_of(part).filter(|it| world.site_of(*it) != Some(site))?;
    let (name, to) = (ObjectRef::from(member).title(world), ObjectRef::Site(site).title(world));
    Some(Gesture::drag((part, Part::Site(site)), format!("Move {name} to the site {to}"), move |lab| {
        lab.give(Order::Place(member, Some(site)))?;
        Ok(format!("{name} is in the site {to}, and fails if that site is lost."))
    }))
}

/// `None` if the part is in no site.
pub(crate) fn take_out(world: &World, part: Part) -> Option<Gesture> {
    let member = member_of(part)?;
    let (name, from) =
        (ObjectRef::from(member).title(world), ObjectRef::Site(world.site_of(member)?).title(world));
    Some(Gesture::click(part, format!("Take {name} out of the site {from}"), move |lab| {
        lab.give(Order::Place(member, None))?;
        Ok(format!("{name} is outside both sites, and survives the loss of either."))
    }))
}

/// Performs a gesture that adds a host or an array, and places the new part.
pub(crate) fn add_part(world: &World, add: Gesture, site: SiteId) -> Gesture {
    let label = format!("{} to the site {}", add.label, ObjectRef::Site(site).title(world));
    Gesture::drag((add.from.unwrap_or(Part::Rack), Part::Site(site)), label, move |lab| {
        let sentence = add.perform(lab)?;
        let member = lab.made.and_then(member_of);
        member.into_iter().try_for_each(|member| lab.give(Order::Place(member, Some(site))))?;
        Ok(sentence)
    })
}

/// `None` if the host has the feature.
pub(crate) fn install_storage_replica(world: &World, host: HostId) -> Option<Gesture> {
    let name = world.host_name(host);
    let is_missing = world.stored(Owner::Host(host), STORAGE_REPLICA, Stored::FEATURE).is_none();
    let label = format!("Install Storage Replica on {name} and restart it");
    is_missing.then(|| {
        Gesture::click(Part::Host(host), label, move |lab| {
            lab.give(on_host(host, HostEdit::Store(Stored::feature(STORAGE_REPLICA))))?;
            windows::restart(lab.world(), host).perform(lab)
        })
    })
}
