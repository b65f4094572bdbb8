//! Storage tiers: the pool's templates, and the parts of a volume (facts: s2d C7).

use lab_world::spaces::{Media, Order, Resiliency, Template, TierSpec, Volume};

use super::pool::{POOL, POOL_NAME, named_pool};
use super::resiliency::{
    AWARENESS, COLUMNS, COPIES, GROUPS, MEDIA, REDUNDANCY, SETTING, columns, requested, with_layout,
    with_sizes,
};
use super::scope::{Scope, order};
use super::select::{ID, INPUT, NAME, Noun, OWNER, SESSION, check_fixed, emit_new, list, targets};
use super::thing::Thing;
use super::virtual_disk::{NEW_SIZE, grow};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::invalid_argument;
use crate::mirror::spaces::{is_tiered, resiliency_words, tier_name};

const TIERS: Noun =
    Noun { what: "storage tier", all: |scope| tiers_by_name(scope).into_iter().map(|it| it.1).collect() };
pub(super) const TEMPLATES: Noun =
    Noun { what: "tier template", all: |scope| (0..templates(scope).len()).map(Thing::Template).collect() };

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-StorageTier",
    synopsis: "Lists the pool's tier templates, and the tiers of its volumes.",
    signature: &[NAME, ID, MEDIA, OWNER, SESSION],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset s2d\n(Get-StorageTier Capacity).NumberOfDataCopies",
        output: "3",
    }],
    run: Run::Now(|run| list(run, &TIERS)),
    ..WINDOWS_CMDLET
};

pub(super) const NEW: Cmdlet = Cmdlet {
    name: "New-StorageTier",
    synopsis: "Creates a tier template for New-Volume.",
    signature: &[
        POOL_NAME.at(0).list_in_windows(),
        POOL,
        Param::new("FriendlyName", Kind::Text, "The name.")
            .required()
            .exact_alias(&["StorageTierFriendlyName"]),
        MEDIA,
        SETTING,
        REDUNDANCY,
        COPIES,
        COLUMNS,
        GROUPS,
        AWARENESS,
        Param::new("ColumnIsolation", Kind::Text, "Only PhysicalDisk."),
        SESSION,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset s2d -Nodes 2\n(New-StorageTier S2D* -FriendlyName Nested -NumberOfDataCopies 4).PhysicalDiskRedundancy",
        output: "3",
    }],
    run: Run::Now(create),
    ..WINDOWS_CMDLET
};

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-StorageTier",
    synopsis: "Deletes a tier template. Volumes that were created from it are unaffected.",
    signature: &[NAME, ID, INPUT, SESSION],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d\nRemove-StorageTier Capacity\n@(Get-StorageTier Cap*).Count",
        output: "0",
    }],
    run: Run::Now(remove),
    ..WINDOWS_CMDLET
};

pub(super) const RESIZE: Cmdlet = Cmdlet {
    name: "Resize-StorageTier",
    synopsis: "Expands a tier of a volume. Resize-Partition then makes the space usable.",
    signature: &[NAME, ID, INPUT, NEW_SIZE, SESSION],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d\nNew-Volume -FriendlyName Data -StorageTierFriendlyNames Capacity -StorageTierSizes 100GB | Out-Null\nGet-VirtualDisk Data | Get-StorageTier | Resize-StorageTier -Size 200GB\n(Get-VirtualDisk Data).Size / 1gb",
        output: "200",
    }],
    run: Run::Now(resize),
    ..WINDOWS_CMDLET
};

pub(super) const SIZES: Cmdlet = Cmdlet {
    name: "Get-StorageTierSupportedSize",
    synopsis: "Shows the sizes that a new tier from a template could have.",
    signature: &[NAME, ID, INPUT, Param { about: "Must match the template's setting.", ..SETTING }, SESSION],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset s2d\n(Get-StorageTierSupportedSize Capacity).TierSizeMin / 1mb",
        output: "256",
    }],
    run: Run::Now(show_sizes),
    ..WINDOWS_CMDLET
};

fn create(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    check_fixed(run, "ColumnIsolation", "PhysicalDisk", "Omit the parameter.")?;
    let (scope, name) = (named_pool(run)?, run.word("FriendlyName"));
    let spec = requested(run, &scope)?;
    let template = Template {
        name: name.as_str().into(),
        resiliency: spec.resiliency.unwrap_or(scope.pool()?.default_resiliency),
        media: spec.media.or(scope.spaces.capacity_media().first().copied()).unwrap_or(Media::Ssd),
        columns: spec.columns,
    };
    if order(run, &name, Order::AddTemplate(template))? {
        emit_new(run, &scope, Thing::Template(templates(&scope).len()))?;
    }
    Ok(())
}

fn remove(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (scope, things) = targets(run, &TEMPLATES)?;
    for template in templates_among(&scope, &things) {
        order(run, template.name.as_str(), Order::RemoveTemplate(template.name.clone()))?;
    }
    Ok(())
}

fn resize(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (scope, things) = targets(run, &TIERS)?;
    things.into_iter().try_for_each(|thing| match thing {
        Thing::Tier(volume, tier) => grow(run, &scope.spaces.volumes[volume], tier),
        _ => Err(invalid_argument(
            "TierIsTemplate",
            "A tier template has no size.",
            "Get-VirtualDisk | Get-StorageTier lists the tiers of volumes.",
        )),
    })
}

fn show_sizes(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if run
        .items(INPUT.name)
        .iter()
        .any(|it| it.member("TierClass").as_str().is_some_and(|class| class != "Unknown"))
    {
        let fact = "The lab knows the supported sizes only of a template, not of a volume's tier.";
        return Err(ErrorRecord::gap("NotModelled", fact)
            .hint("Query the tier's template instead. TierSizeMax is the remaining capacity."));
    }
    let (scope, things) = targets(run, &TEMPLATES)?;
    for template in templates_among(&scope, &things) {
        check_fixed(run, SETTING.name, resiliency_words(template.resiliency).0, "Query another template.")?;
        let spec = TierSpec { template: Some(template.name.clone()), ..TierSpec::default() };
        let refused = |refusal| error_of(&Refusal::Spaces(refusal));
        let step = scope.spaces.empty_tier(&spec, &[]).map_err(refused)?.layout.stripe().0;
        let most = scope.spaces.largest(&spec, &[]).map_err(refused)?.0;
        run.emit(
            Object::new("StorageTierSupportedSize")
                .with("TierSizeMin", step)
                .with("TierSizeMax", most)
                .with("TierSizeDivisor", step),
        );
    }
    Ok(())
}

fn templates(scope: &Scope) -> &[Template] {
    scope.spaces.pool.as_ref().map_or(&[], |pool| &pool.templates)
}

pub(super) fn templates_among<'s>(scope: &'s Scope, things: &[Thing]) -> Vec<&'s Template> {
    things
        .iter()
        .filter_map(|it| if let Thing::Template(at) = it { templates(scope).get(*at) } else { None })
        .collect()
}

fn tiers_by_name(scope: &Scope) -> Vec<(String, Thing)> {
    let mut all: Vec<_> =
        templates(scope).iter().zip(0..).map(|(it, at)| (it.name.to_string(), Thing::Template(at))).collect();
    for (at, volume) in scope.spaces.volumes.iter().enumerate().filter(|it| is_tiered(it.1)) {
        all.extend((0..volume.tiers.len()).map(|tier| (tier_name(volume, tier), Thing::Tier(at, tier))));
    }
    all
}

pub(super) fn find(scope: &Scope, name: &str) -> Option<Thing> {
    tiers_by_name(scope).into_iter().find(|it| it.0 == name).map(|it| it.1)
}

pub(super) fn template(scope: &Scope, at: usize) -> Object {
    let Template { name, resiliency, media, columns } = &templates(scope)[at];
    with_sizes(
        tier_object(scope, name.as_str(), "Unknown", (*resiliency, *media), columns.map(u64::from)),
        &[],
    )
}

pub(super) fn object(scope: &Scope, volume: &Volume, at: usize) -> Object {
    let (tier, class) =
        (&volume.tiers[at], if at + 1 < volume.tiers.len() { "Performance" } else { "Capacity" });
    let object =
        tier_object(scope, &tier_name(volume, at), class, (tier.resiliency, tier.media), Some(columns(tier)));
    with_sizes(object, &volume.tiers[at..=at])
}

fn tier_object(
    scope: &Scope,
    name: &str,
    class: &str,
    kind: (Resiliency, Media),
    columns: Option<u64>,
) -> Object {
    let object = Object::new("StorageTier")
        .with("FriendlyName", name)
        .with("UniqueId", scope.unique_id("StorageTier", name));
    with_layout(object.with("TierClass", class), scope, Some(kind), columns)
}
