//! Reads the little that a static server needs to know of a request.

use std::io::{self, Read};

use httparse::{EMPTY_HEADER, Status};

/// A browser sends the cookies of every other program on the same machine too.
const HEAD_BYTES_MAX: usize = 64 * 1024;
const HEADERS_MAX: usize = 100;

/// The browser's request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Request {
    /// `GET` or `HEAD`.
    File(FileRequest),
    /// Any other method.
    OtherMethod,
    /// Not HTTP, or too long.
    Malformed,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct FileRequest {
    /// As it was sent, without its query.
    pub(crate) path: String,
    /// With its question mark, or empty.
    pub(crate) query: String,
    pub(crate) head_only: bool,
    /// The compressions that the browser accepts, such as `gzip`.
    pub(crate) encodings: Vec<String>,
    /// The entity tags of the copies that the browser has.
    pub(crate) tags: Vec<String>,
}

impl FileRequest {
    pub(crate) fn of(path: &str) -> Self {
        Self { path: path.to_owned(), ..Self::default() }
    }
}

/// Reads up to the empty line that ends a request's head.
pub(crate) fn read_request(from: &mut impl Read) -> io::Result<Request> {
    let (mut head, mut chunk) = (Vec::new(), [0; 2048]);
    loop {
        let count = from.read(&mut chunk)?;
        if count == 0 || head.len() + count > HEAD_BYTES_MAX {
            return Ok(Request::Malformed);
        }
        head.extend_from_slice(&chunk[..count]);
        let mut headers = [EMPTY_HEADER; HEADERS_MAX];
        let mut parsed = httparse::Request::new(&mut headers);
        match parsed.parse(&head) {
            Ok(Status::Complete(_)) => return Ok(classify_request(&parsed)),
            Ok(Status::Partial) => (),
            Err(_) => return Ok(Request::Malformed),
        }
    }
}

fn classify_request(parsed: &httparse::Request<'_, '_>) -> Request {
    let Some(target) = parsed.path.filter(|target| target.starts_with('/')) else {
        return Request::Malformed;
    };
    if !matches!(parsed.method, Some("GET" | "HEAD")) {
        return Request::OtherMethod;
    }
    let target = target.split('#').next().unwrap_or_default();
    let (path, query) = target.split_at(target.find('?').unwrap_or(target.len()));
    Request::File(FileRequest {
        path: path.to_owned(),
        query: query.to_owned(),
        head_only: parsed.method == Some("HEAD"),
        encodings: header_items(parsed, "Accept-Encoding").filter_map(accepted_encoding).collect(),
        tags: header_items(parsed, "If-None-Match")
            .map(|tag| tag.trim_start_matches("W/").to_owned())
            .collect(),
    })
}

/// The items of a header whose value is a list.
fn header_items<'a>(parsed: &'a httparse::Request<'_, '_>, name: &'a str) -> impl Iterator<Item = &'a str> {
    let headers = parsed.headers.iter().filter(move |header| header.name.eq_ignore_ascii_case(name));
    headers
        .filter_map(|header| str::from_utf8(header.value).ok())
        .flat_map(|list| list.split(','))
        .map(str::trim)
}

/// The name in `gzip;q=0.5`. A weight of 0 refuses it.
fn accepted_encoding(item: &str) -> Option<String> {
    let (name, weight) = item.split_once(';').unwrap_or((item, ""));
    let is_refused = weight.trim().strip_prefix("q=").is_some_and(|weight| weight.parse() == Ok(0.0_f32));
    (!is_refused).then(|| name.trim().to_ascii_lowercase())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(head: &str, expected: Request) {
        assert_eq!(read_request(&mut head.as_bytes()).unwrap(), expected);
    }

    #[test]
    fn query_is_not_part_of_the_path() {
        check(
            "GET /a/b.js?v=1 HTTP/1.1\r\nHost: x\r\n\r\n",
            Request::File(FileRequest { query: "?v=1".into(), ..FileRequest::of("/a/b.js") }),
        );
    }

    #[test]
    fn head_request_is_parsed_as_headers_only() {
        check(
            "HEAD / HTTP/1.1\r\n\r\n",
            Request::File(FileRequest { head_only: true, ..FileRequest::of("/") }),
        );
    }

    #[test]
    fn accepted_encodings_and_cache_validators_are_read() {
        let head =
            "GET / HTTP/1.1\r\naccept-encoding: GZIP;q=0.5, br; q=0\r\nIf-None-Match: W/\"a\", \"b\"\r\n\r\n";
        let (encodings, tags) = (vec!["gzip".into()], vec!["\"a\"".into(), "\"b\"".into()]);
        check(head, Request::File(FileRequest { encodings, tags, ..FileRequest::of("/") }));
    }

    #[test]
    fn unsupported_methods_are_distinguished_from_malformed_requests() {
        check("POST / HTTP/1.1\r\n\r\n", Request::OtherMethod);
        check("hello\r\n\r\n", Request::Malformed);
        check("GET http://elsewhere/ HTTP/1.1\r\n\r\n", Request::Malformed);
        check("GET / HTTP/1.1\r\n", Request::Malformed);
    }

    #[test]
    fn an_oversized_request_header_is_rejected_as_malformed() {
        check(&"a".repeat(HEAD_BYTES_MAX + 1), Request::Malformed);
    }
}
