//! `[cultureinfo]`. The console's own culture is always en-US; a few others can be asked for.

use std::any::Any;
use std::cmp::Ordering;
use std::fmt;

use super::character::{lower, upper};
use super::{MethodResult, OUT_OF_RANGE, charged_text, native};
use crate::dotnet::{Call, Class, Native, computed, method};
use crate::value::same_name;
use crate::{Object, Value};

/// How numbers and dates are written.
#[derive(Debug)]
pub(crate) struct Culture {
    name: &'static str,
    title: &'static str,
    id: i64,
    pub(crate) point: &'static str,
    pub(crate) group: &'static str,
    pub(crate) percent: &'static str,
    /// `n` stands for the amount.
    pub(crate) money: &'static str,
    pub(crate) date_separator: &'static str,
    pub(crate) short_date: &'static str,
    pub(crate) long_date: &'static str,
    pub(crate) short_time: &'static str,
    pub(crate) long_time: &'static str,
    /// Names with blanks between them: short, then in full.
    pub(crate) months: [&'static str; 2],
    pub(crate) days: [&'static str; 2],
}

pub(crate) const EN_US: Culture = Culture {
    name: "en-US",
    title: "English (United States)",
    id: 1033,
    point: ".",
    group: ",",
    percent: " %",
    money: "$n",
    date_separator: "/",
    short_date: "M/d/yyyy",
    long_date: "dddd, MMMM d, yyyy",
    short_time: "h:mm tt",
    long_time: "h:mm:ss tt",
    months: [
        "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec",
        "January February March April May June July August September October November December",
    ],
    days: ["Sun Mon Tue Wed Thu Fri Sat", "Sunday Monday Tuesday Wednesday Thursday Friday Saturday"],
};

const INVARIANT: Culture = Culture {
    name: "",
    title: "Invariant Language (Invariant Country)",
    id: 127,
    percent: " %",
    money: "¤n",
    short_date: "MM/dd/yyyy",
    long_date: "dddd, dd MMMM yyyy",
    short_time: "HH:mm",
    long_time: "HH:mm:ss",
    ..EN_US
};

const EN_GB: Culture = Culture {
    name: "en-GB",
    title: "English (United Kingdom)",
    id: 2057,
    percent: "%",
    money: "£n",
    short_date: "dd/MM/yyyy",
    long_date: "dddd d MMMM yyyy",
    ..INVARIANT
};

const DE_DE: Culture = Culture {
    name: "de-DE",
    title: "German (Germany)",
    id: 1031,
    point: ",",
    group: ".",
    money: "n €",
    date_separator: ".",
    short_date: "dd.MM.yyyy",
    long_date: "dddd, d. MMMM yyyy",
    months: [
        "Jan Feb Mär Apr Mai Jun Jul Aug Sep Okt Nov Dez",
        "Januar Februar März April Mai Juni Juli August September Oktober November Dezember",
    ],
    days: ["So Mo Di Mi Do Fr Sa", "Sonntag Montag Dienstag Mittwoch Donnerstag Freitag Samstag"],
    ..INVARIANT
};

const FR_FR: Culture = Culture {
    name: "fr-FR",
    title: "French (France)",
    id: 1036,
    point: ",",
    group: "\u{202f}",
    percent: " %",
    money: "n €",
    months: [
        "janv. févr. mars avr. mai juin juil. août sept. oct. nov. déc.",
        "janvier février mars avril mai juin juillet août septembre octobre novembre décembre",
    ],
    days: ["dim. lun. mar. mer. jeu. ven. sam.", "dimanche lundi mardi mercredi jeudi vendredi samedi"],
    ..EN_GB
};

const CULTURES: &[Culture] = &[INVARIANT, EN_US, EN_GB, DE_DE, FR_FR];

pub(super) fn known() -> String {
    let names: Vec<_> = CULTURES[1..].iter().map(|culture| culture.name).collect();
    format!("This console knows the cultures {}.", names.join(", "))
}

impl Culture {
    /// The first of the values that is a culture.
    pub(crate) fn first_in(values: &[Value]) -> Option<&'static Culture> {
        values.iter().find_map(|value| value.native().copied())
    }

    fn language(&self) -> &'static str {
        self.name.get(..2).unwrap_or("iv")
    }

    fn has_name(&self, name: &str) -> bool {
        same_name(self.name, name) || same_name(self.language(), name) || name.parse() == Ok(self.id)
    }
}

fn of(value: &Value) -> Option<&'static Culture> {
    value.native().copied().or_else(|| Some(value.native::<Facet>()?.0))
}

pub(crate) static CULTURE: Class = Class {
    name: "System.Globalization.CultureInfo",
    short: &["cultureinfo"],
    cast: |value| CULTURES.iter().find(|culture| culture.has_name(&value.to_string())).map(native),
    properties: &[
        ("LCID", |value| Some(of(value)?.id.into())),
        ("Name", |value| Some(of(value)?.name.into())),
        ("DisplayName", |value| Some(of(value)?.title.into())),
        ("EnglishName", |value| Some(of(value)?.title.into())),
        ("TwoLetterISOLanguageName", |value| Some(of(value)?.language().into())),
        ("TextInfo", |value| Some(native(Facet(of(value)?, || &TEXT_INFO)))),
        ("DateTimeFormat", |value| Some(native(Facet(of(value)?, || &DATE_FORMAT)))),
        ("NumberFormat", |value| {
            let format = Object::new("System.Globalization.NumberFormatInfo")
                .with("NumberDecimalSeparator", of(value)?.point);
            Some(format.with("NumberGroupSeparator", of(value)?.group).into())
        }),
    ],
    methods: &[],
    statics: &[
        computed("InvariantCulture", |_| Ok(native(&INVARIANT))),
        computed("CurrentCulture", |_| Ok(native(&EN_US))),
        computed("CurrentUICulture", |_| Ok(native(&EN_US))),
        method("new", 1, 2, |call| call.parse_as(&CULTURE)),
        method("GetCultureInfo", 1, 1, |call| call.parse_as(&CULTURE)),
        method("CreateSpecificCulture", 1, 1, |call| call.parse_as(&CULTURE)),
    ],
};

pub(super) static TEXT_INFO: Class = Class {
    properties: &[("ListSeparator", |value| Some(if of(value)?.point == "," { ";" } else { "," }.into()))],
    methods: &[
        method("ToTitleCase", 1, 1, |call| charged_text(title_case(&call.text(0)), call)),
        method("ToUpper", 1, 1, |call| charged_text(call.text(0).chars().map(upper).collect(), call)),
        method("ToLower", 1, 1, |call| charged_text(call.text(0).chars().map(lower).collect(), call)),
    ],
    ..Class::new("System.Globalization.TextInfo")
};

pub(super) static DATE_FORMAT: Class = Class {
    properties: &[
        ("ShortDatePattern", |value| Some(of(value)?.short_date.into())),
        ("LongDatePattern", |value| Some(of(value)?.long_date.into())),
        ("ShortTimePattern", |value| Some(of(value)?.short_time.into())),
        ("LongTimePattern", |value| Some(of(value)?.long_time.into())),
        ("DayNames", |value| Some(Vec::from_iter(of(value)?.days[1].split(' ')).into())),
        ("MonthNames", |value| Some(Vec::from_iter(of(value)?.months[1].split(' ').chain([""])).into())),
    ],
    methods: &[
        method("GetMonthName", 1, 1, |call| name(call, call.own::<Facet>()?.0.months[1], 1)),
        method("GetAbbreviatedMonthName", 1, 1, |call| name(call, call.own::<Facet>()?.0.months[0], 1)),
        method("GetDayName", 1, 1, |call| name(call, call.own::<Facet>()?.0.days[1], 0)),
    ],
    ..Class::new("System.Globalization.DateTimeFormatInfo")
};

fn name(call: &Call<'_>, names: &str, first: usize) -> MethodResult {
    let name = names.split(' ').nth(call.natural(0, "value")?.wrapping_sub(first));
    name.map(Value::from)
        .ok_or_else(|| call.throws(OUT_OF_RANGE, "There is no month or day with that number."))
}

/// A word in capitals is taken for an acronym and stays.
fn title_case(text: &str) -> String {
    let mut out = String::new();
    for word in text.split_inclusive(|c: char| !c.is_alphanumeric() && c != '\'') {
        let (first, is_acronym) = (word.find(char::is_alphabetic), !word.contains(char::is_lowercase));
        out.extend(
            word.char_indices()
                .map(|(at, c)| if is_acronym || Some(at) == first { upper(c) } else { lower(c) }),
        );
    }
    out
}

impl Native for &'static Culture {
    fn class(&self) -> &'static Class {
        &CULTURE
    }

    fn order(&self, other: &dyn Native) -> Option<Ordering> {
        Some(self.id.cmp(&(other as &dyn Any).downcast_ref::<Self>()?.id))
    }
}

impl fmt::Display for Culture {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name)
    }
}

/// A culture seen as its TextInfo or its DateTimeFormat.
#[derive(Debug)]
struct Facet(&'static Culture, fn() -> &'static Class);

impl Native for Facet {
    fn class(&self) -> &'static Class {
        self.1()
    }
}

impl fmt::Display for Facet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.class().name)
    }
}
