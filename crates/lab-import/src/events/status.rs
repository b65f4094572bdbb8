//! What the status codes in logs mean, after MS-ERREF §2.2 and §2.3.

const CODES: &[(u32, &str)] = &[
    (2, "the file was not found"),
    (3, "the path was not found"),
    (5, "access was denied"),
    (14, "there is not enough memory"),
    (21, "the device is not ready"),
    (32, "another process has the file open"),
    (33, "another process has locked the file"),
    (50, "the request is not supported"),
    (53, "the network path was not found"),
    (64, "the network name is no longer available"),
    (67, "the network name was not found"),
    (87, "a parameter is wrong"),
    (112, "the disk is full"),
    (121, "the request timed out"),
    (123, "the name or path is not valid"),
    (170, "the resource is in use"),
    (258, "the wait timed out"),
    (1058, "the service is disabled"),
    (1060, "the service is not installed"),
    (1069, "the service could not log on"),
    (1117, "the device had an I/O error"),
    (1167, "the device is not connected"),
    (1168, "the element was not found"),
    (1311, "no logon server is available"),
    (1326, "the user name or password is wrong"),
    (1331, "the account is disabled"),
    (1355, "the domain could not be reached"),
    (1385, "the account lacks the right to log on this way"),
    (1392, "the file is damaged"),
    (1450, "the system is out of resources"),
    (1460, "the operation timed out"),
    (1722, "the RPC server is unavailable"),
    (5057, "the IP address is already in use"),
    (5892, "the node was told to leave the cluster"),
    (8240, "the object is not in Active Directory"),
    (9005, "the DNS server refused"),
    (9017, "the key for DNS is bad"),
    (10048, "the port is already in use"),
    (10054, "the other side reset the connection"),
    (10060, "the other side did not answer"),
    (10061, "the other side refused the connection"),
    (0x8000_0011, "the device is busy"),
    (0x8009_0322, "the name of the other side does not match its account"),
    (0xc000_000e, "the device does not exist"),
    (0xc000_006d, "the logon failed"),
    (0xc000_007f, "the disk is full"),
    (0xc000_009d, "the device is not connected"),
    (0xc000_00b5, "the I/O timed out"),
    (0xc000_00be, "the network path was not found"),
    (0xc000_00c4, "an unexpected network error"),
    (0xc000_020c, "the network connection was lost"),
];
/// A code follows one of these words.
const MARKS: [&str; 7] = ["error", "winerror", "hrerror", "status", "code", "returned", "failed"];

/// `1326`, `0x8007052e` or `c000020c`.
pub(super) fn meaning(code: &str) -> Option<&'static str> {
    let hex = code.strip_prefix("0x").or((code.len() == 8).then_some(code));
    let number = hex.map_or_else(|| code.parse(), |hex| u32::from_str_radix(hex, 16)).ok()?;
    // An HRESULT can wrap a code of Win32.
    let number = if number >> 16 == 0x8007 { number & 0xffff } else { number };
    CODES.iter().find(|known| known.0 == number).map(|known| known.1)
}

/// The first known code in a message, and its meaning.
pub(super) fn find(message: &str) -> Option<(&str, &'static str)> {
    let words = message
        .split([' ', '\'', '(', ')', '[', ']', '=', ':', ','])
        .filter(|word| !["", "was", "with"].contains(word));
    let is_mark = |word: &str| MARKS.iter().any(|mark| mark.eq_ignore_ascii_case(word));
    let marked = words.clone().zip(words.skip(1)).filter(|(mark, _)| is_mark(mark));
    marked.map(|(_, code)| code.trim_end_matches('.')).find_map(|code| Some((code, meaning(code)?)))
}
