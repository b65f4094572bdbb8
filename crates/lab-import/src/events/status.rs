//! What the status codes in logs mean, after MS-ERREF §2.2 and §2.3.

/// A network that is down can be behind these (assumed from their meaning; facts: migration §7).
const OF_NETWORKS: &[(u32, &str)] = &[
    (53, "the network path was not found"),
    (55, "the network resource or device is no longer available"),
    (59, "an unexpected network error"),
    (64, "the network name is no longer available"),
    (67, "the network name was not found"),
    (121, "the request timed out"),
    (258, "the wait timed out"),
    (1225, "the other side refused the connection"),
    (1231, "the network is unreachable"),
    (1232, "the host is unreachable"),
    (1236, "this host aborted the connection"),
    (1311, "no logon server is available"),
    (1355, "the domain could not be reached"),
    (1460, "the operation timed out"),
    (1722, "the RPC server is unavailable"),
    (1726, "the remote procedure call failed"),
    (5035, "no cluster network is available"),
    (10013, "access to the socket was denied"),
    (10049, "the address is not valid here"),
    (10051, "the network is unreachable"),
    (10054, "the other side reset the connection"),
    (10060, "the other side did not answer"),
    (10061, "the other side refused the connection"),
    (10065, "the host is unreachable"),
    (11001, "the host name is unknown"),
    (0x8009_0303, "the target is unknown or unreachable"),
    (0xc000_005e, "no logon server is available"),
    (0xc000_00b5, "the I/O timed out"),
    (0xc000_00be, "the network path was not found"),
    (0xc000_00c4, "an unexpected network error"),
    (0xc000_0203, "the SMB session was deleted"),
    (0xc000_020c, "the network connection was lost"),
    (0xc000_020d, "the connection was reset"),
];
const OTHERS: &[(u32, &str)] = &[
    (2, "the file was not found"),
    (3, "the path was not found"),
    (5, "access was denied"),
    (8, "there is not enough memory"),
    (13, "the data is not valid"),
    (14, "there is not enough memory"),
    (19, "the medium is write-protected"),
    (21, "the device is not ready"),
    (23, "the data failed its checksum"),
    (31, "a device is not working"),
    (32, "another process has the file open"),
    (33, "another process has locked the file"),
    (50, "the request is not supported"),
    (52, "the name is already on the network"),
    (70, "the server is paused or still starting"),
    (86, "the network password is wrong"),
    (87, "a parameter is wrong"),
    (112, "the disk is full"),
    (123, "the name or path is not valid"),
    (126, "a module was not found"),
    (170, "the resource is in use"),
    (1053, "the service did not answer in time"),
    (1058, "the service is disabled"),
    (1060, "the service is not installed"),
    (1067, "the process ended unexpectedly"),
    (1068, "a service that it depends on did not start"),
    (1069, "the service could not log on"),
    (1117, "the device had an I/O error"),
    (1167, "the device is not connected"),
    (1168, "the element was not found"),
    (1219, "the user is already connected under another name"),
    (1314, "a required privilege is missing"),
    (1326, "the user name or password is wrong"),
    (1327, "an account restriction prevents the logon"),
    (1330, "the password has expired"),
    (1331, "the account is disabled"),
    (1332, "no account matches the name or SID"),
    (1385, "the account lacks the right to log on this way"),
    (1392, "the file is damaged"),
    (1393, "the disk structure is damaged"),
    (1396, "the name of the target account is wrong"),
    (1398, "the clocks of client and server differ"),
    (1450, "the system is out of resources"),
    (1455, "the paging file is too small"),
    (1753, "the RPC endpoint is not registered"),
    (1789, "the trust between the computer and its domain failed"),
    (1909, "the account is locked out"),
    (5057, "the IP address is already in use"),
    (5892, "the node was told to leave the cluster"),
    (8202, "the attribute is not in Active Directory"),
    (8206, "the directory service is busy"),
    (8239, "an Active Directory constraint was violated"),
    (8240, "the object is not in Active Directory"),
    (8250, "the directory server is not working"),
    (8557, "the quota of computer accounts is used up"),
    (9002, "the DNS server failed"),
    (9003, "the DNS name does not exist"),
    (9005, "the DNS server refused the request"),
    (9017, "the DNS key is not valid"),
    (10048, "the port is already in use"),
    (10055, "the sockets are out of buffer space"),
    (0x8000_0011, "the device is busy"),
    (0x8004_0154, "the COM class is not registered"),
    (0x8009_030d, "the credentials were not recognised"),
    (0x8009_030e, "no credentials are available"),
    (0x8009_0322, "the name of the other side does not match its account"),
    (0x8009_0331, "the two sides have no algorithm in common"),
    (0xc000_0005, "a program caused a memory access violation"),
    (0xc000_000e, "the device does not exist"),
    (0xc000_0022, "access was denied"),
    (0xc000_0034, "the name was not found"),
    (0xc000_0043, "another process has the file open"),
    (0xc000_006d, "the logon failed"),
    (0xc000_007f, "the disk is full"),
    (0xc000_009a, "the system is out of resources"),
    (0xc000_009d, "the device is not connected"),
    (0xc000_0185, "the device had an I/O error"),
    (0xc000_026e, "the volume was dismounted"),
];
/// A code follows one of these words.
const MARKS: [&str; 7] = ["error", "winerror", "hrerror", "status", "code", "returned", "failed"];

pub(crate) fn meaning(code: &str) -> Option<&'static str> {
    look_up(OF_NETWORKS, code).or_else(|| look_up(OTHERS, code))
}

/// Whether a code in a message points to a network. `None` if it has no known code.
pub(crate) fn is_of_network(message: &str) -> Option<bool> {
    find(message).map(|_| codes(message).any(|code| look_up(OF_NETWORKS, code).is_some()))
}

/// `code` is `1326`, `0x8007052e` or `c000020c`.
fn look_up(table: &[(u32, &'static str)], code: &str) -> Option<&'static str> {
    let hex = code.strip_prefix("0x").or((code.len() == 8).then_some(code));
    let number = hex.map_or_else(|| code.parse(), |hex| u32::from_str_radix(hex, 16)).ok()?;
    // An HRESULT can wrap a code of Win32.
    let number = if number >> 16 == 0x8007 { number & 0xffff } else { number };
    table.iter().find(|known| known.0 == number).map(|known| known.1)
}

/// The first known code in a message, and its meaning.
pub(crate) fn find(message: &str) -> Option<(&str, &'static str)> {
    // SQL Server numbers its errors itself.
    let is_of_sql = super::has_any(message, &["Severity", ", State:", "[SQL Server]"]);
    codes(message).filter(|code| !is_of_sql || is_status(code)).find_map(|code| Some((code, meaning(code)?)))
}

/// Whether a message has the code of an error, known or not.
pub(crate) fn has_code(message: &str) -> bool {
    // 997 says that the work goes on.
    codes(message).any(|code| {
        is_status(code) || meaning(code).is_some() || !matches!(code.parse::<u32>(), Ok(0 | 1 | 997) | Err(_))
    })
}

fn codes(message: &str) -> impl Iterator<Item = &str> {
    let words = message
        .split([' ', '\'', '‘', '’', '"', '(', ')', '[', ']', '=', ':', ','])
        .filter(|word| !["", "was", "with"].contains(word));
    let is_mark = |word: &str| {
        word.starts_with("STATUS_")
            || word.starts_with("ERROR_")
            || MARKS.iter().any(|mark| mark.eq_ignore_ascii_case(word))
    };
    let codes = words.clone().map(|word| word.trim_end_matches('.'));
    let is_unit = |word| ["times", "ms", "seconds", "minutes"].contains(&word);
    let triples = std::iter::once("").chain(words).zip(codes.clone().zip(codes.skip(1).chain([""])));
    triples
        .filter(move |(mark, (code, next))| {
            is_mark(mark) && !is_unit(*next) || code.starts_with("0x") && is_status(code)
        })
        .map(|(_, (code, _))| code)
}

/// An HRESULT or NTSTATUS that reports a failure.
fn is_status(code: &str) -> bool {
    let hex = code.trim_start_matches("0x");
    hex.len() == 8
        && u32::from_str_radix(hex, 16).is_ok_and(|it| matches!(it >> 24, 0x80 | 0xc0) && it & 0xffff > 0)
}
