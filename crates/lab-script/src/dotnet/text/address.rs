//! `[ipaddress]`.

use std::any::Any;
use std::cmp::Ordering;
use std::net::IpAddr;

use super::{byte_array, native, to_bytes};
use crate::Value;
use crate::dotnet::{Class, Native, computed, method};
use crate::value::number::to_int;
use crate::value::{Width, Words};

pub(super) static FAMILY: Words =
    Words { name: "System.Net.Sockets.AddressFamily", words: &[("InterNetwork", 2), ("InterNetworkV6", 23)] };

pub(super) static ADDRESS: Class = Class {
    name: "System.Net.IPAddress",
    short: &["ipaddress"],
    cast: |value| if value.is_null() { Some(Value::Null) } else { address(value).map(native) },
    properties: &[
        ("AddressFamily", |value| {
            Some(FAMILY.value(if address(value)?.is_ipv4() { "InterNetwork" } else { "InterNetworkV6" }))
        }),
        ("IsIPv6LinkLocal", |value| {
            Some(matches!(address(value)?, IpAddr::V6(long) if long.is_unicast_link_local()).into())
        }),
        ("Address", |value| {
            Width::Int64.value(u32::from_le_bytes(octets(value.native()?).try_into().ok()?).into())
        }),
        ("IPAddressToString", |value| Some(value.to_string().into())),
    ],
    methods: &[method("GetAddressBytes", 0, 0, |call| byte_array(&octets(call.own()?), call))],
    statics: &[
        computed("Any", |_| Ok(native(IpAddr::from([0; 4])))),
        computed("Loopback", |_| Ok(native(IpAddr::from([127, 0, 0, 1])))),
        computed("Broadcast", |_| Ok(native(IpAddr::from([255; 4])))),
        computed("None", |_| Ok(native(IpAddr::from([255; 4])))),
        method("new", 1, 1, |call| {
            address(&call.arg(0)).map(native).ok_or_else(|| call.unfit(0, "System.Byte[]"))
        }),
        method("IsLoopback", 1, 1, |call| {
            Ok(address(&call.arg(0)).ok_or_else(|| call.unfit(0, ADDRESS.name))?.is_loopback().into())
        }),
        method("Parse", 1, 1, |call| call.parse_as(&ADDRESS)),
        method("TryParse", 2, 2, |call| call.try_parse_as(&ADDRESS)),
    ],
};

fn octets(address: &IpAddr) -> Vec<u8> {
    match address {
        IpAddr::V4(short) => short.octets().into(),
        IpAddr::V6(long) => long.octets().into(),
    }
}

fn address(value: &Value) -> Option<IpAddr> {
    match value {
        Value::Native(_) => value.native().copied(),
        Value::Str(text) => text.parse().ok().or_else(|| parse_short_ipv4(text)),
        Value::List(list) if list.borrow().items.len() <= 16 => {
            let bytes = &to_bytes(value)?[..];
            <[u8; 4]>::try_from(bytes)
                .map(IpAddr::from)
                .or(<[u8; 16]>::try_from(bytes).map(IpAddr::from))
                .ok()
        }
        number => Some(u32::try_from(to_int(number)?).ok()?.to_le_bytes().into()),
    }
}

/// The last number fills all bytes that are left (`10.1` is 10.0.0.1), and a leading zero means octal.
fn parse_short_ipv4(text: &str) -> Option<IpAddr> {
    let number = |part: &str| u32::from_str_radix(part, if part.starts_with('0') { 8 } else { 10 }).ok();
    let mut numbers: Vec<u32> = text.splitn(4, '.').map(number).collect::<Option<_>>()?;
    let mut bytes = numbers.pop()?.to_be_bytes();
    for (byte, number) in bytes.iter_mut().zip(numbers) {
        *byte = u8::try_from(number).ok().filter(|_| *byte == 0)?;
    }
    Some(bytes.into())
}

impl Native for IpAddr {
    fn class(&self) -> &'static Class {
        &ADDRESS
    }

    fn order(&self, other: &dyn Native) -> Option<Ordering> {
        self.partial_cmp((other as &dyn Any).downcast_ref::<Self>()?)
    }
}
