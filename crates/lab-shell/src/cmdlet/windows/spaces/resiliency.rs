//! The parameters and properties with which Windows describes a layout (facts: s2d §3).

use lab_units::Bytes;
use lab_world::spaces::{Media, Resiliency, Tier, TierSpec};

use super::pool::{POOL, REAL_POOLS};
use super::scope::Scope;
use super::select::{SESSION, check_fixed, given_of};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::invalid_argument;
use crate::mirror::spaces::resiliency_words;

pub(super) const SETTING: Param = Param::new(
    "ResiliencySettingName",
    Kind::Choice(&["Simple", "Mirror", "Parity"]),
    "The default is Mirror.",
);
pub(super) const REDUNDANCY: Param = Param::new(
    "PhysicalDiskRedundancy",
    Kind::IntIn(0, 3),
    "The number of failures that the volume survives. Use 3 for a nested mirror.",
)
.alias(&["FaultDomainRedundancy"]);
pub(super) const COPIES: Param = Param::new(
    "NumberOfDataCopies",
    Kind::IntIn(1, 4),
    "The number of copies. Use 4 for a nested mirror, or 2 with Parity for nested parity.",
);
pub(super) const COLUMNS: Param = Param::new(
    "NumberOfColumns",
    Kind::IntIn(1, 64),
    "The number of drives across which each copy is striped.",
);
pub(super) const MEDIA: Param =
    Param::new("MediaType", Kind::Choice(&["HDD", "SSD"]), "The type of capacity drive.");
pub(super) const AWARENESS: Param =
    Param::new("FaultDomainAwareness", Kind::Text, "Must match the pool's setting.");
pub(super) const GROUPS: Param = Param::new("NumberOfGroups", Kind::Int, "Only 1.");

const INTERLEAVE: Bytes = Bytes::kib(256);

/// Of two that fit the parameters, the first is the default.
const ALL: [Resiliency; 7] = [
    Resiliency::TwoWayMirror,
    Resiliency::ThreeWayMirror,
    Resiliency::NestedMirror,
    Resiliency::Simple,
    Resiliency::DualParity,
    Resiliency::SingleParity,
    Resiliency::NestedParity,
];

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-ResiliencySetting",
    synopsis: "Shows the copies and the redundancy that a new volume of the pool gets by default.",
    signature: &[Param::new("Name", Kind::List(&Kind::Text), "Simple, Mirror or Parity."), POOL, SESSION],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset s2d\n(Get-StoragePool S2D* | Get-ResiliencySetting -Name Mirror).NumberOfDataCopiesDefault",
        output: "3",
    }],
    run: Run::Now(list_defaults),
    ..WINDOWS_CMDLET
};

/// Facts: s2d C4.
fn list_defaults(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let is_primordial = run.value(POOL.name).map(|pool| pool.member("IsPrimordial").is_true());
    if is_primordial != Some(false) {
        run.differs(
            "The lab has no resiliency settings for a primordial pool.",
            "Pipe in Get-StoragePool -IsPrimordial $false.",
        );
    }
    let scope = Scope::one(run)?;
    match is_primordial {
        Some(true) => return Ok(()),
        Some(false) => drop(given_of(run, &scope, POOL.name, &REAL_POOLS)?),
        None => (),
    }
    let defaults = [Resiliency::Simple, scope.pool()?.default_resiliency, Resiliency::DualParity];
    let all = defaults.map(resiliency_words).map(|words| (words.0.into(), words));
    for (name, redundancy, copies) in select_by_name(run, "Name", "resiliency setting", &all)? {
        run.emit(
            Object::new("ResiliencySetting")
                .with("Name", name)
                .with("NumberOfDataCopiesDefault", copies)
                .with("PhysicalDiskRedundancyDefault", redundancy)
                .with("InterleaveDefault", INTERLEAVE.0),
        );
    }
    Ok(())
}

/// What the parameters ask for, still without a size.
pub(super) fn requested(run: &Invocation<'_>, scope: &Scope) -> Result<TierSpec, ErrorRecord> {
    check_fixed(
        run,
        AWARENESS.name,
        scope.fault_domain_type(),
        "Racks are used only if they are defined before you run Enable-ClusterS2D.",
    )?;
    check_fixed(run, GROUPS.name, "1", "Omit the parameter. The pool chooses the parity layout.")?;
    Ok(TierSpec {
        resiliency: resiliency(run)?,
        media: Media::ALL.into_iter().find(|it| run.text(MEDIA.name) == Some(it.name())),
        columns: run.count(COLUMNS.name),
        ..TierSpec::default()
    })
}

fn resiliency(run: &Invocation<'_>) -> Result<Option<Resiliency>, ErrorRecord> {
    let (name, redundancy, copies) =
        (run.text(SETTING.name), run.count(REDUNDANCY.name), run.count(COPIES.name));
    let name = name.unwrap_or(if redundancy == Some(0) { "Simple" } else { "Mirror" });
    if name == "Mirror" && redundancy.or(copies).is_none() {
        return Ok(None);
    }
    let fits = |it: &Resiliency| {
        let words = resiliency_words(*it);
        words == (name, redundancy.unwrap_or(words.1), copies.unwrap_or(words.2))
    };
    ALL.into_iter().find(fits).map(Some).ok_or_else(|| {
        let fact = format!("No {name} layout has this -PhysicalDiskRedundancy and -NumberOfDataCopies.");
        invalid_argument(
            "NoSuchResiliency",
            &fact,
            "A mirror has 2 to 4 copies, and survives one failure fewer than it has copies. Parity survives 1 or 2 failures.",
        )
    })
}

/// A virtual disk with tiers leaves these properties empty.
pub(super) fn with_layout(
    object: Object,
    scope: &Scope,
    kind: Option<(Resiliency, Media)>,
    columns: Option<u64>,
) -> Object {
    let words = kind.map(|it| resiliency_words(it.0));
    object
        .with(SETTING.name, words.map(|it| it.0))
        .with(REDUNDANCY.name, words.map(|it| it.1))
        .with(COPIES.name, words.map(|it| it.2))
        .with(COLUMNS.name, columns)
        .with(MEDIA.name, kind.map(|it| it.1.name()))
        .with(AWARENESS.name, kind.map(|_| scope.fault_domain_type()))
        .with("Interleave", kind.map(|_| INTERLEAVE.0))
        // The efficiency is only a column of the table (facts: powershell §4).
        .with_if(false, "StorageEfficiency", "")
}

/// Windows counts each piece of a parity stripe as a column.
pub(super) fn columns(tier: &Tier) -> u64 {
    if tier.resiliency.is_parity() {
        tier.layout.outer.pieces.max(tier.layout.inner.pieces)
    } else {
        tier.columns
    }
}

pub(super) fn with_sizes(object: Object, tiers: &[Tier]) -> Object {
    let sum = |of: fn(&Tier) -> Bytes| tiers.iter().map(of).sum::<Bytes>().0;
    object
        .with("Size", sum(|it| it.size))
        .with("AllocatedSize", sum(Tier::allocated))
        .with("FootprintOnPool", sum(Tier::footprint))
}
