//! The two sites of a lab, and the link between them. Whatever is in neither site is in a third place.

use lab_kernel::SimDuration;
use lab_units::{ArrayId, BitsPerSec, HostId, Name, NetworkId};

use crate::refusal::{ALREADY, LIMIT, NAME, NO_SITE, Refusal};
use crate::{Event, Replication};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SiteId(pub u32);

/// Something that stands in a site, and is lost with it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Member {
    Host(HostId),
    Array(ArrayId),
    Network(NetworkId),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Site {
    pub name: Name,
    pub members: Vec<Member>,
}

/// The connection that carries all traffic between the sites.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Link {
    /// In each direction, before protocol overhead.
    pub bandwidth: BitsPerSec,
    pub round_trip: SimDuration,
}

impl Default for Link {
    fn default() -> Self {
        Self { bandwidth: BitsPerSec::mega(100), round_trip: SimDuration::from_millis(5) }
    }
}

impl Link {
    /// The limits that [`Self::is_possible`] checks.
    pub const LIMITS: &str = "a bandwidth of 100 Kbps to 1,000 Gbps and a round trip of at most 1 second";

    pub fn is_possible(self) -> bool {
        (100_000..=BitsPerSec::giga(1_000).0).contains(&self.bandwidth.0)
            && self.round_trip <= SimDuration::from_secs(1)
    }
}

impl Replication {
    pub fn site(&self, id: SiteId) -> Option<&Site> {
        self.sites.get(id.0 as usize)
    }

    pub fn site_of(&self, member: Member) -> Option<SiteId> {
        (0..).zip(&self.sites).find(|(_, site)| site.members.contains(&member)).map(|(id, _)| SiteId(id))
    }

    /// True if the link lies between the two.
    pub fn are_apart(&self, one: Member, other: Member) -> bool {
        self.site_of(one).zip(self.site_of(other)).is_some_and(|(one, other)| one != other)
    }

    pub fn add_site(&mut self, name: &Name) -> Result<(), Refusal> {
        if !name.is_usable() || self.sites.iter().any(|site| site.name.is(name.as_str())) {
            return NAME.with("A site cannot have this name.".into());
        }
        if self.sites.len() == 2 {
            return LIMIT
                .with("A lab has at most two sites. Anything outside them is in a third place.".into());
        }
        self.events.push(Event::SiteAdded(SiteId(self.sites.len() as u32)));
        self.sites.push(Site { name: name.clone(), members: Vec::new() });
        Ok(())
    }

    /// Moves something into a site, or out of both.
    pub fn place(&mut self, member: Member, site: Option<SiteId>) -> Result<(), Refusal> {
        if site.is_some_and(|id| self.site(id).is_none()) {
            return NO_SITE.with("There is no such site.".into());
        }
        if self.site_of(member) == site {
            return ALREADY.with("Nothing to change.".into());
        }
        self.sites.iter_mut().for_each(|it| it.members.retain(|known| *known != member));
        site.into_iter().for_each(|id| self.sites[id.0 as usize].members.push(member));
        self.events.push(Event::Placed(member, site));
        Ok(())
    }

    pub fn set_link(&mut self, link: Link) -> Result<(), Refusal> {
        self.check_two_sites()?;
        if !link.is_possible() {
            return LIMIT.with(format!("The link between the sites needs {}.", Link::LIMITS));
        }
        self.link = link;
        self.events.push(Event::LinkSet(link));
        Ok(())
    }

    pub fn check_two_sites(&self) -> Result<(), Refusal> {
        if self.sites.len() == 2 { Ok(()) } else { NO_SITE.with("The lab has no second site.".into()) }
    }
}
