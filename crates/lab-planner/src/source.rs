//! Where a planned cluster comes from: a description, an import or any lab.

use std::rc::Rc;

use lab_design::{Building, Design, Node};
use lab_session::link::NeutralNames;
use lab_session::{Session, Start};
use lab_units::BitsPerSec;
use lab_world::preset::{Preset, WitnessKind};
use lab_world::transport::Transport;

use crate::adjust::adjust;
use crate::hardware::{
    change, default_design, excess_processors, is_overfull, lift_restrictions, place_vms, typical_host,
};
use crate::options::Options;
use crate::read_lab::{migration_link, read_design};
use crate::report::Section;
use crate::site_options::SiteOptions;

/// What the files of an import add to a plan.
#[derive(Clone, Debug, Default)]
pub struct ImportNotes {
    /// What the title calls a cluster whose lab has a made-up name.
    pub stand_in_name: Option<String>,
    /// The name of a network that the lab made up. Its loss is not tried.
    pub assumed_network: Option<&'static str>,
    /// What is wrong now, and what the import assumed.
    pub sections: Vec<Section>,
    /// Real names that the notes may quote although the lab does not have them.
    pub further_names: Vec<String>,
    pub file_names: Vec<String>,
}

/// A cluster before the options change it. A clone is cheap.
#[derive(Clone)]
pub struct Source {
    design: Rc<Design>,
    /// It is planned as it is, unless the options ask for other hardware or other VMs.
    lab: Option<Rc<Session>>,
    pub(crate) notes: Rc<ImportNotes>,
    /// The names are those of a real cluster.
    is_imported: bool,
    /// What a rebuilt lab takes over, because the design may have it only in its teams and per-host settings.
    migration: (Option<BitsPerSec>, Option<Transport>),
}

/// How to get the lab for some options.
pub(crate) struct Blueprint {
    pub(crate) design: Design,
    /// `None` if the VMs do not fit.
    pub(crate) building: Option<Building>,
    /// A new lab takes the place of the source's.
    pub(crate) is_rebuilt: bool,
}

impl Source {
    /// The options describe everything.
    pub fn described() -> Self {
        Self {
            design: Rc::new(default_design()),
            lab: None,
            notes: Rc::default(),
            is_imported: false,
            migration: (None, None),
        }
    }

    /// Fails if no cluster is running.
    pub fn of_lab(lab: &Session) -> Result<Self, String> {
        let database =
            lab.world().database().ok_or("No cluster is running in this lab; create or start one first.")?;
        Ok(Self::imported(lab, read_design(lab.world(), database), ImportNotes::default()))
    }

    /// `lab` was built from `design`.
    pub fn imported(lab: &Session, design: Design, notes: ImportNotes) -> Self {
        let world = lab.world();
        let transport = world.node_hosts().next().map(|host| world.hosts[host].transport);
        Self {
            design: Rc::new(design),
            lab: Some(Rc::new(lab.clone())),
            notes: Rc::new(notes),
            is_imported: lab.is_imported(),
            migration: (migration_link(world), transport),
        }
    }

    /// Whether it has the names of a real cluster.
    pub fn is_imported(&self) -> bool {
        self.is_imported
    }

    /// Starts to build the lab. It ignores a measured migration, which only a [`Planning`](crate::Planning) applies.
    pub fn build(&self, options: &Options) -> Result<Building, String> {
        self.blueprint(options)?.building.ok_or_else(|| "The VMs do not fit on these hosts.".into())
    }

    pub(crate) fn blueprint(&self, options: &Options) -> Result<Blueprint, String> {
        let mut design = change((*self.design).clone(), options)?;
        if let Some(lab) = self.lab.as_ref().filter(|_| self.is_adjustable_to(&design, options)) {
            let building = Building::new((**lab).clone(), adjust(options));
            return Ok(Blueprint { design, building: Some(building), is_rebuilt: false });
        }
        let must_place = self.lab.is_none()
            || design.nodes.len() != self.design.nodes.len()
            || design.vms != self.design.vms
            || options.memory.is_some() && is_overfull(&design);
        let fits = (!must_place || place_vms(&mut design)) && excess_processors(&design).is_none();
        design.witness = options.witness.unwrap_or(design.witness);
        let (link, transport) = self.migration;
        if let Some(link) =
            options.link.or(link.filter(|_| design.settings.cabling != self.design.settings.cabling))
        {
            design.set_link_speed(link);
        }
        let has_choice = lab_cluster::host_rules(design.version).compresses_migrations;
        design.settings.transport = options.transport.or(transport).filter(|_| has_choice);
        let building = fits.then(|| design.clone().begin(self.start()).followed_by(adjust(options)));
        Ok(Blueprint { design, building, is_rebuilt: self.lab.is_some() })
    }

    /// The empty rack in which a new lab is built.
    pub(crate) fn start(&self) -> Start {
        Start { preset: if self.is_imported() { Preset::Imported } else { Preset::Empty }, seed: 1 }
    }

    /// The second site that the source's own lab has.
    pub(crate) fn site(&self) -> SiteOptions {
        self.lab.as_ref().map(|lab| SiteOptions::of_lab(lab)).unwrap_or_default()
    }

    /// Commands can add memory to a lab's hosts, but make no other change of the design.
    fn is_adjustable_to(&self, design: &Design, options: &Options) -> bool {
        let mut enlarged = (*self.design).clone();
        enlarged
            .nodes
            .iter_mut()
            .for_each(|node| node.memory = node.memory.max(options.memory.unwrap_or_default()));
        enlarged == *design
            && (options.witness != Some(WitnessKind::Disk) || design.witness == WitnessKind::Disk)
    }

    /// The VMs of the design, free to move, on equal and healthy hosts.
    pub(crate) fn on_equal_hosts(&self, mut design: Design) -> Self {
        let typical = Node { site: None, rack: None, ..typical_host(&design) };
        design.nodes.iter_mut().for_each(|node| *node = Node { name: node.name.clone(), ..typical.clone() });
        design.vms.iter_mut().for_each(lift_restrictions);
        let settings = &mut design.settings;
        (settings.is_witness_failed, settings.is_witness_offline) = (false, false);
        (settings.preferred_site, settings.is_pool_by_racks) = (None, false);
        settings.down_networks.clear();
        Self { design: Rc::new(design), lab: None, ..self.clone() }
    }

    pub(crate) fn neutral_names(&self) -> Option<NeutralNames> {
        let lab = self.lab.as_ref().filter(|_| self.is_imported)?;
        let mut names =
            NeutralNames::of(lab, &Vec::from_iter(self.notes.further_names.iter().map(String::as_str)));
        self.notes.file_names.iter().for_each(|file| names.add(file, "File"));
        Some(names)
    }
}
