//! Turns an event or a line into a fact, by the table of patterns. The fact has no writer and no source yet.

use std::borrow::Cow;

use super::log_line::resource_words;
use super::pattern::{CLUSTERING, LAB_TABLE, Pattern, TABLE, Values};
use super::{ABOUT_NODE, EventRecord, Fact, LogLine, OF_LINK, Time, has_any, short_name};
use crate::events::FactKind::*;
use crate::inventory::roles::vm_of_resource;
use crate::log::Level;

const CLUSTER: [&str; 7] = ["cluster", "clúster", "clussvc", "кластер", "클러스터", "群集", "クラスター"];
/// Many providers use the ids below this one, so such an id does not identify its provider.
const TELLING_IDS: u32 = 1000;

pub(super) fn line(line: &LogLine<'_>, at: Time) -> Option<Fact> {
    let message = normalize_punctuation(line.message);
    let speaker = || resource_words(&message).map(|(name, _)| name.map(str::to_owned));
    match TABLE.find(&message) {
        // The drivers' few words also occur in the components' chatter.
        Some((pattern, _)) if OF_LINK.contains(&pattern.says) && message.starts_with('[') => None,
        Some((pattern, values)) => {
            let fact = fact(pattern, &values, at, &quoted_names(&message));
            let about = fact.about.clone().or_else(|| {
                speaker().filter(|_| {
                    fact.is([
                        ResourceFailed,
                        ResourceHung,
                        ResourceError,
                        ResourceOnline,
                        ResourceStopping,
                        ResourceRestarted,
                        ResourceMoved,
                    ])
                })?
            });
            let id = pattern.ids.first().copied().filter(|_| !message.starts_with('['));
            with_kind_of_link(Fact { id, about, ..fact }, "", &message)
        }
        None if line.level.unwrap_or_else(|| level_by_words(&message)) < Level::Warning => None,
        None if message.contains("non-critical") => None,
        // The service gives the reason of its errors in one form.
        None if line.level == Some(Level::Error)
            && message.contains("' because of '")
            && speaker().is_none() =>
        {
            Some(Fact { at, says: ComponentError, ..Fact::default() })
        }
        None => Some(Fact { at, says: ResourceError, about: speaker()?, ..Fact::default() }),
    }
}

/// A line of the lab's own Get-ClusterLog, without its component: `[1135] The node…`, or the same without an id.
pub(super) fn line_of_lab(message: &str, at: Time) -> Option<Fact> {
    let (id, words) = message.strip_prefix('[').and_then(|it| it.split_once(']')).unwrap_or(("", message));
    let (pattern, values) = LAB_TABLE.find(words.trim())?;
    let id = id.parse().ok();
    let fits = pattern.ids.iter().all(|wanted| id == Some(*wanted));
    let fact = fact(pattern, &values, at, &[]);
    // The events and the inventory know it by its resource.
    let name = words.trim().starts_with("The cluster name ").then(|| "Cluster Name".to_owned());
    fits.then_some(Fact { id, about: name.or(fact.about), ..fact })
}

pub(super) fn event(record: &EventRecord, at: Time) -> Option<Fact> {
    let id = record.id.parse().ok()?;
    let words = record.words();
    let message = normalize_punctuation(&words);
    let quoted = quoted_names(&record.message);
    // The name of a VM may hold the one word that shows a migration.
    let is_only_in_name = |it: &Pattern| {
        let bare =
            || quoted_names(&words).iter().fold(words.clone(), |text, name| text.replacen(name, "", 1));
        it.needs_both && it.says == MigrationFailed && it.values(&bare()).is_none()
    };
    let own = TABLE
        .patterns
        .iter()
        .filter(|it| it.ids.contains(&id) && is_by(it, id, record) && !is_only_in_name(it));
    let (pattern, values) = (own.clone().find_map(|pattern| Some((pattern, pattern.values(&message)?))))
        .or_else(|| TABLE.find(&message))
        .or_else(|| by_position(own.filter(|it| !it.needs_both), record, &quoted))?;
    let names: Vec<_> = quoted.iter().copied().chain(record.data.iter().map(String::as_str)).collect();
    let mut fact = Fact { id: Some(id), ..fact(pattern, &values, at, &names) };
    fact.about = fact.about.take().or_else(|| match fact.says {
        LinkDown | LinkUp => adapter(record),
        HeartbeatsMissed | RouteDown => remote_address(&record.message),
        MigrationFailed => names
            .first()
            .map(|name| vm_of_resource(name).unwrap_or(name).to_owned())
            .or_else(|| line_of_lab(&message, at)?.about),
        _ => None,
    });
    // The lab's messages quote no names, and most exports drop an event's values.
    if fact.about.is_none()
        && quoted.is_empty()
        && !message.contains("resource")
        && let Some(own) = line_of_lab(&format!("[{id}] {message}"), at).filter(|it| it.says == fact.says)
    {
        fact = Fact { about: own.about, from: fact.from.or(own.from), to: fact.to.or(own.to), ..fact };
    }
    with_kind_of_link(fact, &record.provider, &message)
}

/// For a line or event that has lost its level.
pub(super) fn level_by_words(message: &str) -> Level {
    if super::alarm::is_complaint(message) { Level::Warning } else { Level::Info }
}

/// Undoes what a web page or a word processor does to quotes, dashes and spaces.
fn normalize_punctuation(message: &str) -> Cow<'_, str> {
    let is_plain =
        |pair: &[u8]| pair[1].is_ascii() && pair[1] != b'"' && (pair[0] != b' ' || pair[1] != b' ');
    if message.as_bytes().windows(2).all(is_plain) {
        return message.into();
    }
    let spaced = message.split_whitespace().collect::<Vec<_>>().join(" ");
    spaced.replace(['‘', '’', '“', '”', '′', '"'], "'").replace("–>", "-->").replace('–', "-").into()
}

/// Ids are unique only within a provider. A table may cut its name, and a selection may leave it out.
fn is_by(pattern: &Pattern, id: u32, record: &EventRecord) -> bool {
    let provider = record.provider.to_lowercase().replace(' ', "-").replace("failover-", "failover");
    let stem = provider.trim_end_matches(['.', '…']);
    let text = || record.words().to_lowercase();
    pattern.providers.iter().any(|&name| {
        let is_cut = name.starts_with(stem) || format!("microsoft-windows-{name}").starts_with(stem);
        match name {
            "service-control" if !is_of_cluster_service(record) => false,
            _ if stem.contains(name) => true,
            "iscsi" => is_cut && text().contains("initiat"),
            "kernel-power" => is_cut,
            // Applications, Group Policy and others use these ids too.
            CLUSTERING if pattern.reason.is_some() => is_cut && has_any(&text(), &CLUSTER),
            CLUSTERING if stem.is_empty() && is_unrelated_message(&text()) => false,
            _ => is_cut && id >= TELLING_IDS,
        }
    })
}

/// Other services have "cluster" in their names too. Only some translations show where the name ends.
fn is_of_cluster_service(record: &EventRecord) -> bool {
    let text = record.words();
    let english = || {
        let words = text.strip_prefix("The ")?.split(' ');
        Some(
            Vec::from_iter(words.take_while(|it| !it.starts_with(char::is_lowercase) && !is_cut(it)))
                .join(" "),
        )
    };
    let quoted =
        || quoted_names(&text).first().map(|it| it.to_lowercase()).filter(|it| has_any(it, &CLUSTER));
    let name = record.data.first().cloned().or_else(english).or_else(quoted).unwrap_or_default();
    let fits = |word: &str| {
        !word.is_ascii()
            || ["de", "del", "di", "do"].contains(&word)
            || ["clus", "servi", "dienst"].iter().any(|it| word.starts_with(it))
    };
    let lower = text.to_lowercase();
    has_any(&lower, &CLUSTER) && !lower.contains("aware") && name.to_lowercase().split_whitespace().all(fits)
}

/// The link of an HBA belongs to the storage. Emulex's manual names elxfc and elxcna; the other drivers are assumed.
fn with_kind_of_link(fact: Fact, provider: &str, message: &str) -> Option<Fact> {
    let is_of_hba = fact.is(OF_LINK)
        && (has_any(&provider.to_lowercase(), &["elxfc", "elxcna", "elxstor", "ql2", "bfad", "fcoe"])
            || message.to_lowercase().contains("fibre channel"));
    if !is_of_hba {
        return Some(fact);
    }
    let detail = Some("a Fibre Channel link went down".to_owned());
    (fact.says == LinkDown).then_some(Fact { says: StorageError, about: None, detail, ..fact })
}

/// Whether it is a whole English message that names no part of a cluster.
fn is_unrelated_message(lower: &str) -> bool {
    let parts = ["cluster", "node", "quorum", "witness", "volume", "csv", "role", "resource '"];
    lower.contains(" the ") && !is_cut(lower) && !has_any(lower, &parts)
}

/// For a message that is translated, cut or missing. Where an id has several texts, the number of values chooses.
fn by_position<'a>(
    patterns: impl Iterator<Item = &'static Pattern>,
    record: &'a EventRecord,
    quoted: &[&'a str],
) -> Option<(&'static Pattern, Values<'a>)> {
    let has_data = !record.data.is_empty();
    let holes = |pattern: &'static Pattern| pattern.holes.iter().filter(|hole| hole.number > 0);
    let count = if has_data { record.data.len() } else { quoted.len() };
    let is_whole = has_data || !is_cut(&record.message);
    let pattern = patterns.min_by_key(|pattern| is_whole.then(|| holes(pattern).count().abs_diff(count)))?;
    // A translation may put the code first.
    let (codes, names): (Vec<&str>, Vec<&str>) =
        quoted.iter().partition(|it| it.starts_with('(') || it.starts_with("0x"));
    let values = holes(pattern).enumerate().filter_map(|(place, hole)| {
        let value = record.data.get(hole.number - 1).map(String::as_str);
        let value = value.or(if hole.field == "code" {
            codes.first().or(names.get(place))
        } else {
            names.get(place)
        }
        .copied());
        Some((hole.field, value.or_else(|| code_in(&record.message).filter(|_| hole.field == "code"))?))
    });
    Some((pattern, values.collect()))
}

/// `names` may hold the end of a quarantine.
fn fact(pattern: &Pattern, values: &Values<'_>, at: Time, names: &[&str]) -> Fact {
    let says = pattern.says;
    let value = |field, tidy: fn(&str) -> &str| {
        let text = values.iter().find(|value| value.0 == field)?.1.trim();
        Some(tidy(text).to_owned()).filter(|value| !value.is_empty() && !is_cut(text))
    };
    let name: fn(&str) -> &str = match says {
        HeartbeatsMissed | RouteDown | AllRoutesDown | AddressLost => address,
        ConnectionLost | ConnectFailed | WitnessWon | ShutdownInOrder | DrainFailed => node,
        _ if ABOUT_NODE.contains(&says) => node,
        // Some events name the VM, and others its resource.
        MigrationFailed => |text| vm_of_resource(text).unwrap_or(text).trim_matches('\''),
        _ => |text| text.trim_matches('\''),
    };
    let ids = value("members", str::trim).unwrap_or_default();
    let until = || names.iter().find_map(|name| Time::parse(name, true)).map(|end| with_event_zone(end, at));
    Fact {
        at,
        says,
        about: value("about", name),
        from: value("from", node),
        to: value("to", node),
        members: ids.split([' ', ',']).filter_map(|id| id.parse().ok()).take(65).collect(),
        until: (says == NodeQuarantined).then(until).flatten(),
        code: value("code", code),
        detail: value("detail", name).or(pattern.reason.map(str::to_owned)),
        ..Fact::default()
    }
}

fn node(text: &str) -> &str {
    short_name(text.split([' ', '\'', ',', '(', ':', ';']).find(|word| !word.is_empty()).unwrap_or_default())
}

/// Without the port.
fn address(text: &str) -> &str {
    let word = text.split([' ', ',']).next().unwrap_or_default().trim_end_matches('.');
    // An ISATAP address holds the IPv4 address of its adapter.
    let word = word.trim_start_matches("fe80::5efe:");
    word.split_once(":~").or(word.split_once(":3343")).map_or(word, |parts| parts.0)
}

/// The number in `error 33.` or `STATUS_IO_TIMEOUT(c00000b5)`.
fn code(text: &str) -> &str {
    let word = text.trim_start_matches("error ").split([' ', ',']).next().unwrap_or_default();
    word.trim_matches(['.', ')', '\'']).rsplit('(').next().unwrap_or_default()
}

fn code_in(message: &str) -> Option<&str> {
    super::after(message, "code ").filter(|rest| rest.starts_with(|c: char| c.is_ascii_digit()))
}

/// The names in quotes of any language. An apostrophe within a word neither opens nor closes one.
fn quoted_names(message: &str) -> Vec<&str> {
    let is_latin = |c: char| c.is_alphanumeric() && c < '\u{250}';
    let mut names = Vec::new();
    let mut open: Option<(usize, &str)> = None;
    for (at, c) in message.char_indices() {
        let next = at + c.len_utf8();
        if let Some((start, closers)) = open {
            if closers.contains(c) && !message[next..].starts_with(is_latin) {
                names.push(message[start..at].trim());
                open = None;
            }
        } else if !message[..at].ends_with(is_latin) {
            let pairs = [("'‘‚", "'’‘"), ("\"„“”", "\"“”"), ("«", "»"), ("「", "」")];
            open = pairs.iter().find(|pair| pair.0.contains(c)).map(|pair| (next, pair.1));
        }
    }
    names
}

fn is_cut(text: &str) -> bool {
    text.ends_with("...") || text.ends_with('…')
}

/// The end of a quarantine has no time zone. If it is the default two hours ahead, it uses the event's clock.
fn with_event_zone(end: Time, at: Time) -> Time {
    Time { is_utc: end.is_utc || at.is_utc && (end.millis - at.plus(7200).millis).abs() < 60_000, ..end }
}

/// The local endpoint comes first.
fn remote_address(message: &str) -> Option<String> {
    let mut addresses = message
        .split([' ', '\n', '\''])
        .filter_map(|word| word.split_once(":~").or(word.split_once(":3343")));
    addresses.nth(1).map(|(address, _)| address.to_owned())
}

fn adapter(record: &EventRecord) -> Option<String> {
    let named = ["\n", " Network link", ": "].iter().find_map(|end| Some(record.message.split_once(end)?.0));
    let given =
        || record.data.iter().map(String::as_str).find(|value| !value.is_empty() && !value.starts_with('\\'));
    named.or_else(given).map(|name| name.trim().to_owned())
}
