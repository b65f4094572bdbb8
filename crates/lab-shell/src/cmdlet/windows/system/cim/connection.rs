//! Answers queries to one namespace of one machine.

use lab_script::meter::Meter;

use super::instance::{Dialect, Instance};
use super::schema::{Association, Class, Namespace, Sources, read};
use super::win32;
use super::wql::{Path, Related, Select};
use crate::cmdlet::computer_names;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster;
use crate::cmdlet::windows::storage::wmi;
use crate::cmdlet::windows::system::arguments::not_modelled;
use crate::types;

pub(super) const DEFAULT_NAMESPACE: &str = win32::CIMV2.name;

const NAMESPACES: &[&Namespace] = &[
    &ROOT,
    &win32::CIMV2,
    &cluster::wmi::MSCLUSTER,
    &wmi::STORAGE,
    &crate::cmdlet::windows::hyper_v::wmi::VIRTUALIZATION,
    &crate::cmdlet::windows::hyper_v::wmi::OLD_VIRTUALIZATION,
];

/// How the names begin that other products bring. A plain server lacks them too (facts: wmi §1).
const OTHER_NAMESPACES: &str = r"root\ccm root\sms root\cimv2\sms root\microsoft\sqlserver root\scvmm root\citrix root\dcim root\cimv2\dell root\hpq";
const OTHER_CLASSES: &str = "win32reg_ ccm_ sms_";

/// A site may have the product, so a script that hides the error may take another way there.
fn of_other_product(error: ErrorRecord, name: &str) -> ErrorRecord {
    let error = error.hint("It belongs to another product, and the lab's hosts run only Windows.");
    error.lacking(format!("The lab has no {name}.")).gap_if_hidden()
}

fn begins_with_any(name: &str, beginnings: &str) -> bool {
    beginnings.split(' ').any(|it| name.to_lowercase().starts_with(it))
}

/// Scripts ask it whether a machine has Hyper-V or clustering.
const ROOT: Namespace = Namespace {
    name: "root",
    is_on: |_| true,
    classes: &[Class { name: "__NAMESPACE", keys: "Name", sources: namespaces, properties: "Name" }],
    associations: "",
    differences: &[],
};

fn namespaces(session: &Session, host: HostId) -> Sources {
    let present = NAMESPACES.iter().filter(|it| (it.is_on)(&session.world().hosts[host]));
    let mut names: Vec<_> = present.filter_map(|it| it.name.split('\\').nth(1)).collect();
    names.dedup();
    Ok(names.into_iter().map(|name| Object::new("Namespace").with("Name", name)).collect())
}

#[derive(Clone, Copy)]
pub(super) struct Connection<'a> {
    pub(super) session: &'a Session,
    pub(super) host: HostId,
    pub(super) namespace: &'static Namespace,
    pub(super) dialect: Dialect,
}

impl<'a> Connection<'a> {
    pub(super) fn open(
        session: &'a Session,
        host: HostId,
        namespace: &str,
        dialect: Dialect,
    ) -> Result<Self, ErrorRecord> {
        check_reachable(session.world(), host)?;
        let name = namespace.replace('/', r"\");
        if begins_with_any(name.trim_matches('\\'), OTHER_NAMESPACES) {
            let message = format!("Invalid namespace: {} has no {name}.", session.world().host_name(host));
            let error = ErrorRecord::refusal(Category::InvalidArgument, "InvalidNamespace", message);
            return Err(of_other_product(error, &name));
        }
        let unknown = || {
            let names: Vec<_> =
                NAMESPACES.iter().filter(|it| !it.classes.is_empty()).map(|it| it.name).collect();
            let hint = format!("It has {}.", names.join(", "));
            not_modelled(format!("The lab does not model the namespace {namespace}."), &hint)
        };
        let known =
            NAMESPACES.iter().find(|it| same_name(it.name, name.trim_matches('\\'))).ok_or_else(unknown)?;
        let machine = &session.world().hosts[host];
        if !(known.is_on)(machine) {
            let message = format!("Invalid namespace: {} has no {}.", machine.name, known.name);
            return Err(ErrorRecord::refusal(Category::InvalidArgument, "InvalidNamespace", message).hint(
                "The namespace comes with a particular Windows version, role or feature. Get-WindowsFeature lists the roles and features.",
            ));
        }
        if known.classes.is_empty() {
            Err(unknown())
        } else {
            Ok(Connection { session, host, namespace: known, dialect })
        }
    }

    pub(super) fn class_names(&self) -> Vec<&'static str> {
        let mut names: Vec<_> = self.namespace.classes.iter().map(|it| it.name).collect();
        names.extend(self.namespace.associations().iter().map(|it| it.name));
        names.dedup();
        names
    }

    pub(super) fn select(&self, select: &Select, meter: &mut Meter) -> Result<Vec<Instance>, ErrorRecord> {
        selected(self.instances(&select.class, meter)?, select, meter)
    }

    /// The instance that a path names, and the connection to its machine.
    pub(super) fn follow(&self, path: &Path, meter: &mut Meter) -> Result<(Self, Instance), ErrorRecord> {
        let server = path.server.as_deref().unwrap_or(".");
        let host = computer_names::computer(self.session.world(), Some(self.host), server)?;
        let namespace = path.namespace.as_deref().unwrap_or(self.namespace.name);
        let connection = Connection::open(self.session, host, namespace, self.dialect)?;
        let missing = || {
            let message = format!("Not found: no instance of {} has that key.", path.select.class);
            ErrorRecord::refusal(Category::ObjectNotFound, "InstanceNotFound", message)
                .hint("The property __PATH of an instance is its path.")
        };
        Ok((connection, connection.select(&path.select, meter)?.pop().ok_or_else(missing)?))
    }

    pub(super) fn related(
        &self,
        instance: &Instance,
        wanted: &Related,
        meter: &mut Meter,
    ) -> Result<Vec<Instance>, ErrorRecord> {
        let allows = |wanted: &str, name: &str| wanted.is_empty() || same_name(wanted, name);
        let (mut found, mut is_known) = (Vec::new(), false);
        for Association { name, ends: [first, second], .. } in self.namespace.associations() {
            for ([role, class, own], [result_role, result, other]) in [(first, second), (second, first)] {
                if class != instance.class
                    || !allows(&wanted.association, name)
                    || !allows(&wanted.class, result)
                {
                    continue;
                }
                if result == "MSCluster_ResourceGroup"
                    && instance.get("IsClusterSharedVolume").is_some_and(|it| it.is_true())
                {
                    let what = "The lab does not model the cluster group of a shared volume.";
                    return Err(not_modelled(
                        what.to_owned(),
                        "Use IsClusterSharedVolume to exclude those resources.",
                    ));
                }
                is_known = true;
                if allows(&wanted.role, role) && allows(&wanted.result_role, result_role) {
                    let (links, mut all) = (links(instance, own), self.instances(result, meter)?);
                    all.retain(|it| overlap(&links, &self::links(it, other)));
                    found.append(&mut all);
                }
            }
        }
        // Windows has more associations than the lab, so "all" would be too few.
        if !is_known || wanted.class.is_empty() && wanted.association.is_empty() {
            let what = [&wanted.class, &wanted.association].into_iter().find(|it| !it.is_empty());
            let (what, class) = (what.map_or("every class", String::as_str), instance.class);
            let hint = "Name the class of the result; Get-CimClass lists the lab's classes and associations.";
            return Err(not_modelled(
                format!("The lab does not model the association from {class} to {what}."),
                hint,
            ));
        }
        Ok(found)
    }

    pub(super) fn instances(&self, name: &str, meter: &mut Meter) -> Result<Vec<Instance>, ErrorRecord> {
        let (mut all, mut is_association) = (Vec::new(), false);
        for association in self.namespace.associations().iter().filter(|it| same_name(it.name, name)) {
            all.append(&mut self.pairs(association, meter)?);
            is_association = true;
        }
        if is_association {
            return Ok(all);
        }
        // Each of these classes is the only one that derives from its namesake in CIM.
        let derived = name.to_ascii_lowercase().replacen("cim_", "win32_", 1);
        let found = self.namespace.classes.iter().find(|it| same_name(it.name, &derived));
        let class = found.ok_or_else(|| self.lacks_class(name))?;
        for source in (class.sources)(self.session, self.host)? {
            let object = self.namespace.instance(class, &source);
            meter.charge(object.properties().len() as u64)?;
            all.push(Instance::new(self, class.name, class.keys, object, source));
        }
        Ok(all)
    }

    /// The instances of an association's own class.
    fn pairs(&self, association: &Association, meter: &mut Meter) -> Result<Vec<Instance>, ErrorRecord> {
        let [[first_role, first, own], [second_role, second, other]] = association.ends;
        let seconds = self.instances(second, meter)?;
        let seconds: Vec<_> = seconds.iter().map(|it| (it, links(it, other))).collect();
        let mut all = Vec::new();
        for first in self.instances(first, meter)? {
            meter.charge(seconds.len() as u64 / 64)?;
            let links = links(&first, own);
            let mut linked: Vec<_> = seconds.iter().filter(|(_, others)| overlap(&links, others)).collect();
            // Assumed: preferred owners come in the order of preference.
            lab_script::ops::sort_by_key(&mut linked, |(_, others)| {
                links.iter().position(|it| others.contains(it))
            });
            for (second, _) in linked {
                meter.charge(16)?;
                let object = Object::new(association.name)
                    .with(first_role, first.reference())
                    .with(second_role, second.reference());
                all.push(Instance::new(self, association.name, association.roles, object, Object::default()));
            }
        }
        Ok(all)
    }

    pub(super) fn lacks_class(&self, name: &str) -> ErrorRecord {
        let namespace = self.namespace.name;
        let has_it = |it: &&&Namespace| it.classes.iter().any(|class| same_name(class.name, name));
        let invalid = || {
            let message = format!("Invalid class: {namespace} has no {name}.");
            ErrorRecord::refusal(Category::InvalidType, "InvalidClass", message)
        };
        // Every namespace of Windows has the system classes.
        if let Some(other) = NAMESPACES.iter().find(has_it).filter(|_| !name.starts_with("__")) {
            return invalid().hint(format!("Add -Namespace {}.", other.name));
        }
        if begins_with_any(name, OTHER_CLASSES) {
            return of_other_product(invalid(), name);
        }
        let hint = format!("Get-CimClass -Namespace {namespace} lists its classes.");
        not_modelled(format!("The lab does not model the class {name}."), &hint)
    }
}

pub(super) fn selected(
    all: Vec<Instance>,
    select: &Select,
    meter: &mut Meter,
) -> Result<Vec<Instance>, ErrorRecord> {
    let mut found = Vec::new();
    for instance in all {
        let get = |name: &str| match instance.get(name) {
            Some(Value::Object(_)) | None => Err(lacks_property(name, &instance)),
            Some(value) => Ok(value),
        };
        let mut named = select.properties.iter().filter(|name| *name != "*");
        if let Some(name) = named.find(|name| instance.get(name).is_none()) {
            return Err(lacks_property(name, &instance));
        }
        if select.condition.holds(&get, meter)? {
            found.push(instance);
        }
    }
    Ok(found)
}

fn lacks_property(name: &str, instance: &Instance) -> ErrorRecord {
    let why = types::of(instance.class).and_then(|view| view.gap(name));
    types::not_modelled(name, instance.class).hint(why.unwrap_or("Get-Member lists the available members."))
}

/// The values by which an instance is associated with others.
fn links(instance: &Instance, property: &str) -> Vec<String> {
    let value = if property.is_empty() { Some(true.into()) } else { read(&instance.source, property) };
    value.unwrap_or_default().into_items().iter().map(Value::to_string).collect()
}

fn overlap(these: &[String], those: &[String]) -> bool {
    these.iter().any(|it| those.contains(it))
}
