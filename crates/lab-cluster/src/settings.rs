//! What a setting is: its owner, name, range and default, and whether the simulation acts on it. The rows are in
//! [`table`].

use lab_units::WindowsVersion;

use crate::property::Hardware;

pub mod table;

/// One row of the table of settings.
#[derive(Clone, Copy, Debug)]
pub struct Definition {
    pub owner: OwnerKind,
    /// The setting's name in Windows.
    pub name: &'static str,
    /// The first version that has it.
    pub since: WindowsVersion,
    /// The setting's range and default.
    pub values: Values,
    pub effect: Effect,
}

/// What a setting does in the lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    /// A rule reads it.
    Simulated,
    /// The setting is a text for people, and does nothing on Windows either.
    Label,
    /// The lab only stores it. On Windows it acts on something that the lab does not simulate.
    StoredOnly,
    /// The lab only stores it, but on Windows it could change a result of the lab.
    Gap,
}

impl Effect {
    /// True if Windows acts on the setting, and the lab does not.
    pub const fn is_ignored(self) -> bool {
        matches!(self, Self::StoredOnly | Self::Gap)
    }
}

/// The values that a setting takes.
#[derive(Clone, Copy, Debug)]
pub enum Values {
    /// Any text; empty by default.
    Text,
    /// True or false, with this default.
    Flag(bool),
    /// One of these words, with this default.
    Choice(&'static [&'static str], &'static str),
    Number(Numbers),
}

/// The range and the default of a number.
#[derive(Clone, Copy, Debug)]
pub struct Numbers {
    /// The least and the greatest value that any version takes.
    pub bounds: (u32, u32),
    /// The greatest value of one version, where that is lower.
    limit: fn(WindowsVersion) -> u32,
    default: fn(WindowsVersion, Hardware) -> u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SettingValue<'a> {
    /// A text, or the word of a choice.
    Text(&'a str),
    Flag(bool),
    Number(u32),
}

/// The kinds of object that have settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OwnerKind {
    Cluster,
    Node,
    /// A role or core group.
    Group,
    /// A network as a cluster sees it.
    Network,
    /// A site, rack or chassis.
    FaultDomain,
    /// A cluster resource of any type.
    Resource,
    /// The resource type Virtual Machine.
    VmResourceType,
    /// A resource of the type with this name.
    ResourceOfType(&'static str),
    Vm,
    VmMemory,
    VmProcessor,
    /// A network adapter of a VM.
    VmAdapter,
    /// The integration services of a VM; each is one setting.
    VmIntegration,
    Host,
    Switch,
    Volume,
}

impl OwnerKind {
    /// The owner in a sentence, after "of".
    #[must_use]
    pub fn in_words(self) -> String {
        let words = match self {
            Self::Cluster => "a cluster",
            Self::Node => "a node",
            Self::Group => "a role",
            Self::Network => "a cluster network",
            Self::FaultDomain => "a fault domain",
            Self::Resource => "a cluster resource",
            Self::VmResourceType => "the resource type Virtual Machine",
            Self::ResourceOfType(name) => return format!("a resource of the type {name}"),
            Self::Vm => "a VM",
            Self::VmMemory => "a VM's memory",
            Self::VmProcessor => "a VM's processors",
            Self::VmAdapter => "a VM's network adapter",
            Self::VmIntegration => "a VM's integration services",
            Self::Host => "a host",
            Self::Switch => "a virtual switch",
            Self::Volume => "a volume",
        };
        words.to_owned()
    }
}

impl Numbers {
    /// The least and the greatest value in this version.
    #[must_use]
    pub fn bounds_in(&self, version: WindowsVersion) -> (u32, u32) {
        (self.bounds.0, self.bounds.1.min((self.limit)(version)))
    }

    /// The default in this version, on these hosts.
    #[must_use]
    pub(crate) fn default_on(&self, version: WindowsVersion, hosts: Hardware) -> u32 {
        (self.default)(version, hosts)
    }
}

impl Definition {
    /// The default in this version, on small hosts with Hyper-V.
    #[must_use]
    pub(crate) fn default_in(&self, version: WindowsVersion) -> SettingValue<'static> {
        match self.values {
            Values::Text => SettingValue::Text(""),
            Values::Flag(default) => SettingValue::Flag(default),
            Values::Choice(_, default) => SettingValue::Text(default),
            Values::Number(numbers) => SettingValue::Number(numbers.default_on(version, Hardware::SMALL)),
        }
    }

    /// Reads a value as commands and links spell it. `None` if no version takes it.
    #[must_use]
    pub fn parse<'a>(&self, text: &'a str) -> Option<SettingValue<'a>> {
        let is = |word: &str| word.eq_ignore_ascii_case(text);
        match self.values {
            Values::Text => Some(SettingValue::Text(text)),
            Values::Flag(_) => (is("True") || is("False")).then(|| SettingValue::Flag(is("True"))),
            Values::Choice(words, _) => words.iter().copied().find(|word| is(word)).map(SettingValue::Text),
            Values::Number(Numbers { bounds: (low, high), .. }) => {
                text.parse().ok().filter(|number| (low..=high).contains(number)).map(SettingValue::Number)
            }
        }
    }

    /// The stored value if it is valid, else the default.
    #[must_use]
    pub fn read<'a>(&self, stored: Option<&'a str>, version: WindowsVersion) -> SettingValue<'a> {
        stored.and_then(|text| self.parse(text)).unwrap_or_else(|| self.default_in(version))
    }

    /// The range of a row that the cluster database holds; those are all numbers.
    pub(crate) fn numbers(&self) -> &Numbers {
        match &self.values {
            Values::Number(numbers) => numbers,
            Values::Text | Values::Flag(_) | Values::Choice(..) => unreachable!("the row is a number"),
        }
    }
}

impl SettingValue<'_> {
    #[must_use]
    pub fn number(self) -> Option<u32> {
        if let Self::Number(number) = self { Some(number) } else { None }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Property, Setting};

    #[test]
    fn setting_names_are_unique_per_object_kind() {
        for row in table::all() {
            let same =
                table::all().filter(|it| it.owner == row.owner && it.name.eq_ignore_ascii_case(row.name));
            assert_eq!(same.count(), 1, "{}", row.name);
        }
    }

    #[test]
    fn each_setting_variant_maps_to_the_definition_of_the_same_name() {
        Property::ALL.iter().for_each(|it| assert_eq!(it.name(), format!("{it:?}")));
        Setting::ALL.iter().for_each(|it| assert_eq!(it.name(), format!("{it:?}")));
    }

    #[test]
    fn every_default_is_a_valid_value_of_its_setting() {
        for (row, version) in
            table::STORED.iter().flat_map(|row| WindowsVersion::ALL.map(|version| (row, version)))
        {
            let text = match row.default_in(version) {
                SettingValue::Text(text) => text.to_owned(),
                SettingValue::Flag(is) => is.to_string(),
                SettingValue::Number(number) => number.to_string(),
            };
            assert_eq!(row.parse(&text), Some(row.default_in(version)), "{} in {version}", row.name);
        }
    }

    #[test]
    fn value_of_wrong_type_or_out_of_range_is_rejected() {
        assert_eq!(table::PROCESSOR_COUNT.parse("0"), None);
        assert_eq!(table::PROCESSOR_COUNT.parse("many"), None);
        assert_eq!(table::NUMA_SPANNING.parse("1"), None);
        assert_eq!(table::AUTOMATIC_STOP_ACTION.parse("Explode"), None);
        assert_eq!(table::AUTOMATIC_STOP_ACTION.parse("save"), Some(SettingValue::Text("Save")));
    }
}
