//! One room: the part of the scene that stands in it, and its outline.

use lab_units::OrderBy;
use lab_view::mark::Mark;
use lab_view::object::ObjectRef;

use crate::drawing::{Font, Item, Point, Rect};
use crate::layout::canvas::{Canvas, Depth, note_font};
use crate::layout::plan::{EDGE, PILL, Plan};
use crate::scene::sites::{Room, Sites};
use crate::scene::{CableState, Label, Scene, Stop};

/// From the outline down to the contents, past the lower half of the name plate.
pub(super) const HEADING: i32 = PILL / 2;
/// The room for the state on a name plate. It is fixed, so that no cable moves when a site is lost.
const STATE: i32 = 104;
const LONGEST_NAME: i32 = 104;

/// A room in its place.
pub(super) struct Pane<'a> {
    pub room: &'a Room,
    pub plan: Plan<'a>,
    /// The outline.
    pub rect: Rect,
    /// The corner of the plan.
    pub origin: Point,
    /// The place of the copies of disks.
    pub foot: Rect,
    pub is_stacked: bool,
}

impl<'a> Pane<'a> {
    pub(super) fn new(room: &'a Room, plan: Plan<'a>, (x, y): Point, foot: i32) -> Self {
        let rect = Rect::new(x, y, plan.size.0, HEADING + plan.size.1 + foot);
        let foot = Rect::new(x + EDGE, rect.bottom() - foot, rect.width - 2 * EDGE, foot);
        Pane { room, plan, rect, origin: (x, y + HEADING), foot, is_stacked: false }
    }

    /// Where a network runs in the whole drawing.
    pub(super) fn rail_y(&self, network: ObjectRef) -> Option<i32> {
        Some(self.origin.1 + self.plan.rail(network)?.y)
    }

    /// Cables from above enter the room to the right of this.
    pub(super) fn plate_end(&self) -> i32 {
        let name = self.room.label.as_ref().map_or(0, |it| Font::Name.width(&it.name).min(LONGEST_NAME));
        self.rect.x + EDGE + 32 + name + STATE
    }
}

/// The host or array at which traffic stops.
pub(super) fn machine_at(stop: &Stop) -> Option<ObjectRef> {
    match *stop {
        Stop::Vm { host: machine, .. } | Stop::Host(machine) | Stop::Disk { array: machine, .. } => {
            Some(machine)
        }
        Stop::Card(_) | Stop::Network(_) => None,
    }
}

/// The scene of the room with this index, without users and witnesses.
pub(super) fn scene_of(scene: &Scene, sites: &Sites, at: usize) -> Scene {
    let is_here = |object: ObjectRef| sites.rooms[at].members.contains(&object);
    let is_elsewhere = |object| !is_here(object) && sites.rooms.iter().any(|it| it.members.contains(&object));
    let mut part = Scene { users: Vec::new(), user_groups: Vec::new(), remotes: Vec::new(), ..scene.clone() };
    // The halves of a stretch cluster face each other.
    part.groups.order_by(|group| group.hosts.iter().any(|it| is_elsewhere(it.label.object)) == (at == 0));
    part.groups.iter_mut().for_each(|group| group.hosts.retain(|host| is_here(host.label.object)));
    part.groups.retain(|group| !group.hosts.is_empty());
    part.arrays.retain(|array| is_here(array.label.object));
    part.spaces.take_if(|it| !it.bays.iter().any(|bay| is_here(bay.label.object)));
    part.networks.retain(|network| match network.label.object {
        object @ ObjectRef::Network(_) => {
            attached(scene, object).any(is_here) || !attached(scene, object).any(is_elsewhere)
        }
        // In a room without their array, direct cables are drawn only to show a broken one.
        direct => {
            let mut cables = part.groups.iter().flat_map(|it| &it.hosts).flat_map(|host| &host.cables);
            part.arrays.iter().any(|array| array.networks.contains(&direct))
                || cables.any(|cable| cable.network == direct && cable.state == CableState::Broken)
        }
    });
    for host in part.groups.iter_mut().flat_map(|group| &mut group.hosts) {
        host.cables.retain(|cable| part.networks.iter().any(|it| it.label.object == cable.network));
    }
    if part.groups.iter().flat_map(|it| &it.hosts).flat_map(|it| &it.vms).all(|vm| vm.guest_group.is_none()) {
        part.guest_groups.clear();
    }
    // The whole drawing describes each flow once, and captions those that leave a room.
    for flow in &mut part.flows {
        flow.spoken.clear();
        if flow.stops.iter().any(|it| matches!(it, Stop::Card(_)) || machine_at(it).is_some_and(is_elsewhere))
        {
            flow.caption.clear();
        }
    }
    let direct = part.networks.iter_mut().filter(|it| matches!(it.label.object, ObjectRef::Array(_)));
    for words in
        direct.map(|it| &mut it.label.name).chain(part.arrays.iter_mut().map(|it| &mut it.label.note))
    {
        // A room is too narrow for the full name.
        *words = words.replace("Fibre Channel", "FC");
    }
    part
}

/// A network, and the hosts and arrays on it.
fn attached(scene: &Scene, network: ObjectRef) -> impl Iterator<Item = ObjectRef> {
    let hosts = scene.groups.iter().flat_map(|group| &group.hosts);
    let hosts = hosts.filter(move |host| host.cables.iter().any(|cable| cable.network == network));
    let arrays = scene.arrays.iter().filter(move |array| array.networks.contains(&network));
    hosts.map(|it| it.label.object).chain(arrays.map(|it| it.label.object)).chain([network])
}

pub(super) fn draw(canvas: &mut Canvas, sites: &Sites, pane: &Pane<'_>, mut inside: Canvas) {
    let corner = (pane.rect.x + EDGE, pane.rect.y - PILL / 2);
    match &pane.room.label {
        Some(label) => draw_site(canvas, label, pane.rect, corner),
        None => {
            let title = if sites.link.is_some() { "Outside both sites" } else { "Outside the site" };
            super::outside::draw_place(canvas, pane.rect, title, (corner.0, pane.rect.y - 4));
        }
    }
    mark_copies(&mut inside, sites);
    canvas.insert(inside, pane.origin);
}

fn draw_site(canvas: &mut Canvas, label: &Label, rect: Rect, corner: Point) {
    let mut outline =
        Item::decoration("d-chip").prefixed("room").with_class("is-bad", label.mark == Mark::Bad);
    outline.area(rect, 8, "d-body");
    canvas.add(Depth::Room, outline);

    let name = Font::Name.fit_name(&label.name, LONGEST_NAME);
    let left = 32 + Font::Name.width(&name);
    let width = left + note_font(label.mark).width(&label.note).min(STATE) + 8;
    let mut plate = Item::boxed(label, "d-card", Rect::new(corner.0, corner.1, width, PILL), 5);
    plate.mark((7, 6), label.mark);
    plate.text((24, 16), name, Font::Name, "");
    plate.note((left, 16), label, STATE);
    canvas.add(Depth::Front, plate);
}

/// A replica has a second sheet behind it, and a test VM a ring.
fn mark_copies(canvas: &mut Canvas, sites: &Sites) {
    let mut item = Item::decoration("d-copies");
    for ((_, vm), slot) in canvas.slots.iter() {
        if sites.replicas.contains(vm) {
            draw_replica_sheet(&mut item, *slot);
        } else if sites.test_vms.contains(vm) {
            draw_test_ring(&mut item, *slot);
        }
    }
    canvas.add(Depth::Band, item);
}

fn draw_replica_sheet(item: &mut Item, slot: Rect) {
    item.area(slot.moved((3, 3)), 6, "d-service");
}

fn draw_test_ring(item: &mut Item, slot: Rect) {
    item.area(slot.grown(2, 2), 8, "d-service");
}

pub(super) fn key() -> Vec<(Item, &'static str)> {
    let ([mut site, mut replica, mut test], vm) =
        (["d-key"; 3].map(Item::decoration), Rect::new(-9, -6, 17, 12));
    site.area(Rect::new(-11, -6, 22, 16), 2, "d-remarks");
    site.area(Rect::new(-8, -9, 11, 6), 1, "d-body");
    draw_replica_sheet(&mut replica, vm);
    draw_test_ring(&mut test, vm);
    replica.area(vm, 4, "d-body");
    test.area(vm, 4, "d-body");
    vec![
        (site, "A site, which can be lost as a whole"),
        (replica, "A replica of a VM"),
        (test, "The VM of a test failover"),
    ]
}
