//! The details of a site and of the link between the sites.

use lab_view::text::{rate, span};
use lab_world::World;
use lab_world::sites::SiteId;

use super::links::{Link, Links};
use super::model::Details;
use crate::state::object::ObjectRef;

pub(super) fn of_site(world: &World, id: SiteId) -> Details {
    let members = world.site_members(id).map(|it| Link::to(world, it.into()));
    let vms = world.vms.ids().map(ObjectRef::Vm).filter(|it| it.site(world) == Some(id));
    let vms = Links::new("Virtual machines", vms.map(|it| Link::to(world, it)));
    let link = ObjectRef::SiteLink.is_in(world).then(|| Link::to(world, ObjectRef::SiteLink));
    Details {
        properties: vec![
            ("Hosts", world.site_hosts(id).len().to_string()),
            ("VMs", vms.rows.len().to_string()),
        ],
        lists: vec![Links::new("Hardware", members), vms, Links::new("Link", link)],
        ..Details::new("Site", ObjectRef::Site(id).title(world))
    }
}

pub(super) fn of_link(world: &World) -> Option<Details> {
    let link = world.replication()?.link;
    let sites = [0, 1].map(|id| Link::to(world, ObjectRef::Site(SiteId(id))));
    Some(Details {
        properties: vec![("Bandwidth", rate(link.bandwidth)), ("Round trip", span(link.round_trip))],
        lists: vec![Links::new("Sites", sites)],
        ..Details::new("Link between the sites", ObjectRef::SiteLink.title(world))
    })
}
