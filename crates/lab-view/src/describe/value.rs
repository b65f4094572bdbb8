//! The values of fields and templates. An id is shown as the name of its object, or as `?` if that name is lost.
//! A sentence has `(deleted)` in its place.

use lab_kernel::SimDuration;
use lab_units::{
    ArrayId, Bytes, CsvId, GroupId, HostId, LunId, MigrationId, Name, NetworkId, NicId, NodeId, NodeSet,
    ServiceId, TargetId, VmId,
};
use lab_world::World;
use lab_world::fault::FaultTarget;

use crate::record::{node_name, node_names, target_name};
use crate::text::span;

pub trait Value {
    fn text(&self, world: &World) -> String;
}

macro_rules! displayed {
    ($($type:ty),*) => {$(
        impl Value for $type {
            fn text(&self, _: &World) -> String {
                self.to_string()
            }
        }
    )*};
}
displayed!(bool, char, u32, u64, usize, &str, String, Name, Bytes);

macro_rules! named {
    ($($id:ty: $arena:ident.$($name:ident).+),*) => {$(
        impl Value for $id {
            fn text(&self, world: &World) -> String {
                world.$arena.get(*self).map_or("?", |it| it.$($name).+.as_str()).to_owned()
            }
        }
    )*};
}
named!(ServiceId: services.spec.name, TargetId: targets.iqn);

macro_rules! looked_up {
    ($($type:ty: $text:expr),*) => {$(
        impl Value for $type {
            fn text(&self, world: &World) -> String {
                $text(world, *self)
            }
        }
    )*};
}
looked_up!(
    FaultTarget: target_name,
    CsvId: |world: &World, id| or_former(world.csvs.get(id).map(|it| &it.folder), &world.former_csvs, id),
    LunId: |world: &World, id| world.lun_name(id).to_string(),
    ArrayId: |world: &World, id| world.array_name(id).to_string(),
    NetworkId: |world: &World, id| world.network_name(id).to_string(),
    NicId: |world: &World, id| world.nic_on_record(id).map_or("?", |it| it.name.as_str()).to_owned(),
    VmId: |world: &World, id| or_former(world.vms.get(id).map(|it| &it.name), &world.former_vms, id),
    NodeId: node_name,
    NodeSet: node_names,
    GroupId: |world: &World, group| world.group_name(group).to_string(),
    HostId: |world: &World, host| world.host_name(host).to_string(),
    MigrationId: |world: &World, id| world.migrations.get(id).map(|it| it.vm).text(world),
    SimDuration: |_, time| span(time)
);

fn or_former<Id: Copy + PartialEq>(name: Option<&Name>, former: &[(Id, Name)], id: Id) -> String {
    name.or_else(|| Some(&former.iter().find(|it| it.0 == id)?.1)).map_or("?", Name::as_str).to_owned()
}

impl<T: Value> Value for Option<T> {
    fn text(&self, world: &World) -> String {
        self.as_ref().map_or_else(|| "?".to_owned(), |value| value.text(world))
    }
}
