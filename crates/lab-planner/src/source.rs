//! Where a planned cluster comes from: a description, an import or any lab.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use lab_design::{Building, Design, Node};
use lab_session::link::NeutralNames;
use lab_session::{Session, Start};
use lab_units::{BitsPerSec, default_reserve};
use lab_world::preset::{Preset, WitnessKind};
use lab_world::rates::Rates;
use lab_world::transport::Transport;

use crate::adjust::adjust;
use crate::defaults::with_realistic_times;
use crate::hardware::{
    change, default_design, excess_processors, give_ample_memory, is_overfull, lift_restrictions, place_vms,
    set_reserves, typical_host,
};
use crate::inputs::{MEMORY_INPUTS, Origin};
use crate::omission::Omission;
use crate::options::{FIELDS, Options};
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
    /// The origin of each input by its key in [`FIELDS`]. Any other is assumed.
    pub origins: BTreeMap<&'static str, Origin>,
    /// The names of the hosts whose memory the files do not give.
    pub unsized_hosts: Vec<String>,
    /// The VMs whose memory the files do not give, by their places in the design.
    pub unsized_vms: BTreeSet<usize>,
    /// The hosts and VMs of the files that the design lacks.
    pub omitted: Vec<Omission>,
    /// The replication that the files show. The lab itself has only one site.
    pub site: SiteOptions,
    /// The files describe hosts and VMs, but no failover cluster. So nothing proves that the VMs fit where they are.
    pub is_new_cluster: bool,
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
    /// The lab is built for the trials of a plan, and not for a user to work in.
    is_for_trials: bool,
    /// Even assumed reserves stay until the memory is replaced. So the plan of a lab agrees with what that lab does.
    keeps_reserves: bool,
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
            is_for_trials: false,
            keeps_reserves: false,
        }
    }

    /// Fails if no cluster is running.
    pub fn of_lab(lab: &Session) -> Result<Self, String> {
        let database =
            lab.world().database().ok_or("No cluster is running in this lab; create or start one first.")?;
        let (design, site) = (read_design(lab.world(), database), SiteOptions::of_lab(lab));
        let own = Options { site, ..Options::default() };
        let is_read = |field: &&crate::Field| match (field.key, field.rate) {
            (_, Some(rate)) => design.settings.rates.get(rate) != Rates::DEFAULT.get(rate),
            ("reserve", _) => design.nodes.iter().any(|node| node.reserve != default_reserve(node.memory)),
            (key, _) => !field.is_for_second_site || key == "replication" || own.get(key).is_some(),
        };
        let origins = FIELDS.iter().filter(is_read).map(|field| (field.key, Origin::Read)).collect();
        let notes = ImportNotes { origins, site, ..ImportNotes::default() };
        Ok(Self { keeps_reserves: true, ..Self::imported(lab, design, notes) })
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
            is_for_trials: false,
            keeps_reserves: false,
        }
    }

    /// Whether it has the names of a real cluster.
    pub fn is_imported(&self) -> bool {
        self.is_imported
    }

    /// The hosts and VMs of the files that the lab lacks.
    pub fn omitted(&self) -> &[Omission] {
        &self.notes.omitted
    }

    /// The sizes that the lab had to make up, unless the options give them. Each is the key of its field.
    pub fn unknown_memory(&self, options: &Options) -> impl Iterator<Item = &'static str> {
        MEMORY_INPUTS.into_iter().filter(|key| self.origin(key, options) == Origin::Unknown)
    }

    /// Starts to build the lab. It ignores a measured migration, which only a [`Planning`](crate::Planning) applies.
    pub fn build(&self, options: &Options) -> Result<Building, String> {
        self.blueprint(options)?.building.ok_or_else(|| "The VMs do not fit on these hosts.".into())
    }

    /// The same cluster with the times that a plan assumes.
    pub(crate) fn for_trials(&self) -> Self {
        let mut design = (*self.design).clone();
        design.settings.rates = with_realistic_times(design.settings.rates);
        Self { design: Rc::new(design), is_for_trials: true, ..self.clone() }
    }

    pub(crate) fn origin(&self, key: &str, options: &Options) -> Origin {
        let own = self.notes.origins.get(key).copied().unwrap_or_default();
        match key {
            _ if options.get(key).is_some() => Origin::Given,
            "vm-memory" if self.replaces_vms(options) => Origin::Given,
            "disk-size" if own == Origin::Read && self.replaces_vms(options) && self.is_imported => {
                Origin::Unknown
            }
            _ => own,
        }
    }

    /// The option fills the gaps in the files. Where there are none, it replaces their sizes.
    pub(crate) fn disk_of(&self, vm: &lab_design::Vm, options: &Options) -> Option<lab_units::Bytes> {
        match self.notes.origins.get("disk-size") {
            Some(Origin::Unknown) => vm.disk.or(options.site.disk),
            _ => options.site.disk.or(vm.disk),
        }
    }

    pub(crate) fn knows_memory(&self, options: &Options) -> bool {
        self.unknown_memory(options).next().is_none()
    }

    pub(crate) fn replaces_vms(&self, options: &Options) -> bool {
        options.vms.is_some() && options.vms != crate::vm_kind::kinds_of(&self.design.vms)
    }

    /// The design with the options applied, before its VMs are placed.
    fn changed_design(&self, options: &Options) -> Result<Design, String> {
        let mut design = (*self.design).clone();
        if let Some(memory) = options.vm_memory {
            self.notes.unsized_vms.iter().for_each(|vm| design.vms[*vm].memory = memory);
        }
        let mut design = change(design, options)?;
        let is_assumed = self.origin("reserve", options) == Origin::Assumed
            && (!self.keeps_reserves || options.memory.is_some());
        set_reserves(&mut design, options, is_assumed)?;
        Ok(design)
    }

    pub(crate) fn blueprint(&self, options: &Options) -> Result<Blueprint, String> {
        let mut design = self.changed_design(options)?;
        let sizes = Vec::from_iter(design.nodes.iter().map(|node| node.memory));
        if self.is_for_trials && !self.knows_memory(options) {
            give_ample_memory(&mut design);
        }
        let mut blueprint = self.blueprint_of(design, options);
        blueprint.design.nodes.iter_mut().zip(sizes).for_each(|(node, memory)| node.memory = memory);
        Ok(blueprint)
    }

    fn blueprint_of(&self, mut design: Design, options: &Options) -> Blueprint {
        let must_fit = self.notes.is_new_cluster || options.memory.is_some() || options.reserve.is_some();
        let lacks_room = must_fit && (is_overfull(&design) || excess_processors(&design).is_some());
        if let Some(lab) =
            self.lab.as_ref().filter(|_| !lacks_room && self.is_adjustable_to(&design, options))
        {
            let building = Building::new((**lab).clone(), adjust(&design, options));
            return Blueprint { design, building: Some(building), is_rebuilt: false };
        }
        let must_place = self.lab.is_none()
            || design.nodes.len() != self.design.nodes.len()
            || self.replaces_vms(options)
            || lacks_room
            || design.vms != self.design.vms && is_overfull(&design);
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
        let building = fits.then(|| design.clone().begin(self.start()).followed_by(adjust(&design, options)));
        Blueprint { design, building, is_rebuilt: self.lab.is_some() }
    }

    /// The empty rack in which a new lab is built.
    pub(crate) fn start(&self) -> Start {
        Start { preset: if self.is_imported() { Preset::Imported } else { Preset::Empty }, seed: 1 }
    }

    /// Commands can add memory to a lab's hosts and set their reserves, but make no other change of the design.
    fn is_adjustable_to(&self, design: &Design, options: &Options) -> bool {
        let mut enlarged = (*self.design).clone();
        for (node, wanted) in enlarged.nodes.iter_mut().zip(&design.nodes) {
            (node.memory, node.reserve) = (node.memory.max(wanted.memory), wanted.reserve);
        }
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
        Self { design: Rc::new(design), lab: None, keeps_reserves: true, ..self.clone() }
    }

    pub(crate) fn neutral_names(&self) -> Option<NeutralNames> {
        let lab = self.lab.as_ref().filter(|_| self.is_imported)?;
        let mut names =
            NeutralNames::of(lab, &Vec::from_iter(self.notes.further_names.iter().map(String::as_str)));
        self.notes.file_names.iter().for_each(|file| names.add(file, "File"));
        Some(names)
    }
}
