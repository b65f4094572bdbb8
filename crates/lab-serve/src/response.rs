//! Choosing and writing the response: a file, a redirect to the folder's slash, or a refusal.

use std::hash::{DefaultHasher, Hasher};
use std::io::{self, Write};

use percent_encoding::percent_decode_str;

use crate::Options;
use crate::files::{Files, is_plain};
use crate::request::{FileRequest, Request};

const OK: &str = "200 OK";
const NOT_FOUND: &str = "404 Not Found";
/// The build's compressions with the endings of their files, the smaller one first.
const ENCODINGS: [(&str, &str); 2] = [("br", "br"), ("gzip", "gz")];
/// The length of the hash that the build puts into names.
const HASH_DIGITS: usize = 16;

/// A whole response, ready to be written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Response {
    status: &'static str,
    headers: Vec<(&'static str, String)>,
    body: Vec<u8>,
    head_only: bool,
}

impl Response {
    /// A response with a status such as `200 OK`, a media type and a body.
    pub fn new(status: &'static str, kind: &str, body: Vec<u8>) -> Self {
        // One request for each connection; a rebuilt site must show at the next reload; types are never guessed.
        Self { status, headers: Vec::new(), body, head_only: false }
            .with("Content-Type", kind)
            .with("Connection", "close")
            .with("Cache-Control", "no-cache")
            .with("X-Content-Type-Options", "nosniff")
    }

    /// The same with a header added or replaced.
    #[must_use]
    pub fn with(mut self, name: &'static str, value: &str) -> Self {
        self.headers.retain(|(other, _)| *other != name);
        self.headers.push((name, value.to_owned()));
        self
    }

    /// Appends markup to a page, and leaves other files as they are.
    #[must_use]
    pub fn with_html(mut self, html: &str) -> Self {
        if self.headers.iter().any(|(name, value)| *name == "Content-Type" && value.starts_with("text/html"))
        {
            self.body.extend(html.as_bytes());
        }
        self
    }

    /// A response that says only its status.
    pub fn text(status: &'static str) -> Self {
        Self::new(status, "text/plain; charset=utf-8", format!("{status}\n").into_bytes())
    }

    /// Whether it says that there is no such file.
    pub fn is_not_found(&self) -> bool {
        self.status == NOT_FOUND
    }

    pub(crate) fn write_to(&self, out: &mut impl Write) -> io::Result<()> {
        let mut head = format!("HTTP/1.1 {}\r\nContent-Length: {}\r\n", self.status, self.body.len());
        for (name, value) in &self.headers {
            head.push_str(&format!("{name}: {value}\r\n"));
        }
        head.push_str("\r\n");
        out.write_all(head.as_bytes())?;
        if !self.head_only {
            out.write_all(&self.body)?;
        }
        out.flush()
    }
}

pub(crate) fn respond(request: &Request, options: &Options) -> Response {
    let mut response = match request {
        Request::Malformed => Response::text("400 Bad Request"),
        Request::OtherMethod => Response::text("405 Method Not Allowed").with("Allow", "GET, HEAD"),
        Request::File(request) => {
            let mut response = serve_file(request, options).unwrap_or_else(|| Response::text(NOT_FOUND));
            response.head_only |= request.head_only;
            response
        }
    };
    if let Some(policy) = &options.policy {
        response.headers.push(("Content-Security-Policy", policy.clone()));
    }
    response
}

fn serve_file(request: &FileRequest, options: &Options) -> Option<Response> {
    let with_slash = format!("{}/", request.path);
    if with_slash == options.base {
        return Some(redirect(&(with_slash + &request.query)));
    }
    let mut name = percent_decode_str(request.path.strip_prefix(&options.base)?).decode_utf8().ok()?;
    if request.path.ends_with('/') {
        name += "index.html";
    }
    if !is_plain(&name) {
        return None;
    }
    // Relative links on a page break without the slash, so every static host redirects here.
    if options.files.is_folder(&name) {
        return Some(redirect(&(with_slash + &request.query)));
    }
    let plain = Response::new(OK, media_type(&name), options.files.read(&name)?);
    if !options.saves_traffic {
        return Some(plain);
    }
    Some(add_cache_headers(use_compressed_copy(plain, &name, request, &options.files), &name, request))
}

fn redirect(to: &str) -> Response {
    Response::text("308 Permanent Redirect").with("Location", to)
}

fn use_compressed_copy(plain: Response, name: &str, request: &FileRequest, files: &Files) -> Response {
    let copy = ENCODINGS
        .into_iter()
        .filter(|(encoding, _)| request.encodings.iter().any(|accepted| accepted == encoding))
        .find_map(|(encoding, ending)| Some((encoding, files.read(&format!("{name}.{ending}"))?)));
    let response = plain.with("Vary", "Accept-Encoding");
    match copy {
        Some((encoding, body)) => Response { body, ..response }.with("Content-Encoding", encoding),
        None => response,
    }
}

fn add_cache_headers(mut response: Response, name: &str, request: &FileRequest) -> Response {
    let mut hasher = DefaultHasher::new();
    hasher.write(&response.body);
    let tag = format!("\"{:x}\"", hasher.finish());
    if request.tags.contains(&tag) {
        (response.status, response.head_only) = ("304 Not Modified", true);
    }
    let keeping = if has_hash(name) { "max-age=31536000, immutable" } else { "no-cache" };
    response.with("ETag", &tag).with("Cache-Control", keeping)
}

/// Such a file never changes: `lab-HASH/…`, `style-HASH.css`.
fn has_hash(name: &str) -> bool {
    let is_hash =
        |word: &str| word.len() == HASH_DIGITS && word.bytes().all(|digit| digit.is_ascii_hexdigit());
    name.split(['-', '.', '/']).any(is_hash)
}

fn media_type(name: &str) -> &'static str {
    match name.rsplit_once('.').map_or("", |(_, ending)| ending) {
        "html" => "text/html; charset=utf-8",
        "js" | "mjs" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "wasm" => "application/wasm",
        "json" | "map" => "application/json",
        "webmanifest" => "application/manifest+json",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "jpg" | "jpeg" => "image/jpeg",
        "webp" => "image/webp",
        "ico" => "image/x-icon",
        "woff2" => "font/woff2",
        "csv" => "text/csv; charset=utf-8",
        "txt" | "md" | "ps1" | "sh" | "yaml" => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The folder of xtask, under a two-level path.
    fn get(path: &str) -> Response {
        let options = Options::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../xtask")).under("a/b");
        options.get(path)
    }

    fn header<'a>(response: &'a Response, name: &str) -> Option<&'a str> {
        response.headers.iter().find(|(known, _)| *known == name).map(|(_, value)| value.as_str())
    }

    #[test]
    fn a_file_is_served_with_its_content_type() {
        let found = get("/a/b/tools/package%2Ejson");
        assert_eq!(found.status, "200 OK");
        assert_eq!(header(&found, "Content-Type"), Some("application/json"));
        assert_eq!(media_type("x_bg.wasm"), "application/wasm");
    }

    #[test]
    fn a_path_outside_the_base_or_the_folder_is_not_found() {
        for path in [
            "/",
            "/tools/package.json",
            "/a/b/../../Cargo.toml",
            "/a/b/..%2F..%2FCargo.toml",
            "/a/b/%2e%2e/%2e%2e/Cargo.toml",
            "/a/b/tools\\package.json",
            "/a/b/.hidden",
            "/a/b//tools",
            "/a/b/Cargo.toml/",
            "/a/b/NUL",
            "/a/b/%zz",
            "/a/b/%ff",
            "/a/b/nothing.js",
        ] {
            assert_eq!(get(path).status, "404 Not Found", "{path}");
        }
    }

    #[test]
    fn a_folder_without_its_slash_is_redirected() {
        assert_eq!(header(&get("/a/b"), "Location"), Some("/a/b/"));
        assert_eq!(header(&get("/a/b/tools"), "Location"), Some("/a/b/tools/"));
    }

    #[test]
    fn a_head_request_gets_the_length_and_no_body() {
        let options = Options::new(env!("CARGO_MANIFEST_DIR"));
        let request = Request::File(FileRequest { head_only: true, ..FileRequest::of("/Cargo.toml") });
        let mut written = Vec::new();
        respond(&request, &options).write_to(&mut written).unwrap();
        let written = String::from_utf8(written).unwrap();
        assert!(written.ends_with("\r\n\r\n"), "{written}");
        assert!(!written.contains("Content-Length: 0"), "{written}");
    }

    fn get_published(request: FileRequest) -> Response {
        let names =
            ["index.html", "index.html.gz", "index.html.br", "lab-0123456789abcdef/a.wasm", "gone.js.gz"];
        let contents = names.map(|name| (name.to_owned(), name.into())).into();
        respond(&Request::File(request), &Options::in_memory(contents).saving_traffic())
    }

    #[test]
    fn response_uses_the_best_compression_that_the_browser_accepts() {
        let get = |path, encodings: &[&str]| {
            let encodings = encodings.iter().map(|name| (*name).to_owned()).collect();
            get_published(FileRequest { encodings, ..FileRequest::of(path) })
        };
        for (encodings, sent, body) in [
            (&["gzip", "br"][..], Some("br"), "index.html.br"),
            (&["gzip"], Some("gzip"), "index.html.gz"),
            (&[], None, "index.html"),
        ] {
            let response = get("/", encodings);
            assert_eq!((header(&response, "Content-Encoding"), &response.body[..]), (sent, body.as_bytes()));
            assert_eq!(header(&response, "Content-Type"), Some("text/html; charset=utf-8"));
            assert_eq!(header(&response, "Vary"), Some("Accept-Encoding"));
        }
        assert!(get("/gone.js", &["gzip"]).is_not_found());
    }

    #[test]
    fn only_files_without_a_hash_in_their_name_are_revalidated() {
        let [page, program] = ["/", "/lab-0123456789abcdef/a.wasm"].map(FileRequest::of).map(get_published);
        assert_eq!(header(&page, "Cache-Control"), Some("no-cache"));
        assert_eq!(header(&program, "Cache-Control"), Some("max-age=31536000, immutable"));
        let again = |kept: &Response| {
            let tags = vec![header(kept, "ETag").unwrap().to_owned()];
            let response = get_published(FileRequest { tags, ..FileRequest::of("/") });
            (response.status, response.head_only)
        };
        assert_eq!([again(&page), again(&program)], [("304 Not Modified", true), (OK, false)]);
    }

    #[test]
    fn every_response_has_the_policy_header() {
        let options = Options::new(env!("CARGO_MANIFEST_DIR")).with_policy("default-src 'self'");
        for request in [Request::Malformed, Request::File(FileRequest::of("/nothing"))] {
            assert_eq!(
                header(&respond(&request, &options), "Content-Security-Policy"),
                Some("default-src 'self'")
            );
        }
    }
}
