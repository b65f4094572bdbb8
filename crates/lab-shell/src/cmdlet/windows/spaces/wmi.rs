//! The objects behind the storage classes of WMI.

use super::scope::Scope;
use super::select::{Noun, is_listed_by_default};
use super::{drive, pool, virtual_disk};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::system::cim::schema::Sources;

type Source = fn(&Session, HostId) -> Sources;

pub(crate) const DRIVES: Source = |session, host| objects(session, host, &drive::DRIVES);
pub(crate) const JOBS: Source = |session, host| objects(session, host, &virtual_disk::JOBS);
pub(crate) const POOLS: Source = |session, host| objects(session, host, &pool::POOLS);
pub(crate) const VOLUMES: Source = |session, host| objects(session, host, &virtual_disk::VOLUMES);

fn objects(session: &Session, host: HostId, noun: &Noun) -> Sources {
    let scope = Scope::new(session, host)?;
    let things = (noun.all)(&scope).into_iter().filter(|it| is_listed_by_default(&scope, *it));
    Ok(things.map(|it| it.object(&scope, session)).collect())
}
