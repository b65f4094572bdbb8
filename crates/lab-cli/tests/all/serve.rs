//! `wolfpack serve`, and the site that a released program carries.

use std::io::{BufRead, BufReader, ErrorKind, Read, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output, Stdio};
use std::{env, fs, thread};

use lab_serve::archive::{self, Contents};

use crate::text;

const WOLFPACK: &str = env!("CARGO_BIN_EXE_wolfpack");
const LAB: &str = "<nav id=\"packed\" hidden=\"\"></nav>the carried lab";

fn site() -> Contents {
    let files = [
        ("index.html", "the page"),
        ("version.txt", "Wolfpack 0"),
        ("wolfpack.html", LAB),
        ("docs/index.html", "the manual"),
        ("lab-0123456789abcdef/a.wasm", "plain"),
        ("lab-0123456789abcdef/a.wasm.gz", "packed"),
        (".hidden", "private"),
    ];
    files.map(|(name, text)| (name.into(), text.into())).into()
}

/// A new folder with a file that is not part of the site.
fn folder(test: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("serve {test} für Jörg"));
    fs::remove_dir_all(&folder).ok();
    write(&folder.join("private.txt"), b"private");
    folder
}

fn write(path: &Path, bytes: &[u8]) {
    fs::create_dir_all(path.parent().expect("it lies in a folder")).expect("the folder can be made");
    fs::write(path, bytes).expect("the file can be written");
}

/// The program as `cargo xtask release` makes it.
fn released(folder: &Path, zip: &[u8]) -> PathBuf {
    let program = folder.join("wolfpack").with_extension(env::consts::EXE_EXTENSION);
    fs::copy(WOLFPACK, &program).expect("the program can be copied");
    let file = fs::File::options().append(true).open(&program);
    file.and_then(|mut file| file.write_all(zip)).expect("the copy can be written");
    program
}

fn site_zip() -> Vec<u8> {
    archive::pack(&site(), 1_800_000_000).expect("the names are short")
}

fn start(program: &Path, folder: &Path, line: &str) -> Child {
    let mut command = Command::new(program);
    command.args(line.split(' ')).current_dir(folder).stdout(Stdio::piped()).stderr(Stdio::piped());
    loop {
        match command.spawn() {
            // A child that another test is starting may hold the new file open for a moment.
            Err(error) if error.kind() == ErrorKind::ExecutableFileBusy => thread::yield_now(),
            started => return started.expect("the program starts"),
        }
    }
}

fn run(program: &Path, folder: &Path, line: &str) -> Output {
    start(program, folder, line).wait_with_output().expect("it ends")
}

struct Server {
    child: Child,
    address: String,
}

impl Server {
    fn start(program: &Path, folder: &Path, line: &str) -> Self {
        let mut server = Self { child: start(program, folder, line), address: String::new() };
        let mut said = String::new();
        BufReader::new(server.child.stdout.as_mut().expect("it is piped"))
            .read_line(&mut said)
            .expect("it prints");
        server.address = said.split('/').nth(2).expect("it names its address").to_owned();
        server
    }

    fn get(&self, path: &str) -> String {
        let mut stream = TcpStream::connect(&self.address).expect("it listens");
        let request = format!("GET {path} HTTP/1.1\r\nHost: lab\r\nAccept-Encoding: gzip\r\n\r\n");
        let mut response = String::new();
        stream
            .write_all(request.as_bytes())
            .and_then(|()| stream.read_to_string(&mut response))
            .expect("it answers");
        response
    }

    fn assert_serves_the_site_and_nothing_else(&self) {
        assert!(self.address.starts_with("127.0.0.1:"), "{}", self.address);
        for (path, parts) in [
            ("/?theme=dark", &["200 OK", "text/html", "no-cache", "\r\n\r\nthe page"][..]),
            ("/docs", &["308", "Location: /docs/\r\n"]),
            ("/docs/", &["200 OK", "\r\n\r\nthe manual"]),
            (
                "/lab-0123456789abcdef/a.wasm",
                &["application/wasm", "Encoding: gzip", "immutable", "\r\n\r\npacked"],
            ),
        ] {
            let response = self.get(path);
            assert!(parts.iter().all(|part| response.contains(part)), "{path}: {response}");
        }
        for path in [
            "/private.txt",
            "/../private.txt",
            "/docs/../../private.txt",
            "/%2e%2e%2fprivate.txt",
            "/..\\private.txt",
            "/docs%5c..%5c..%5cprivate.txt",
            "/C:private.txt",
            "/.hidden",
            "/index.html::$DATA",
            "/index.html%00",
            "/CON",
            "//docs",
            "/wolfpack.exe",
            "/lab-0123456789abcdef/",
        ] {
            assert!(self.get(path).starts_with("HTTP/1.1 404"), "{path}");
        }
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        self.child.kill().ok();
        self.child.wait().ok();
    }
}

#[test]
fn a_release_build_serves_its_site_and_packs_a_lesson_without_other_files() {
    let folder = folder("carried");
    let program = released(&folder, &site_zip());
    Server::start(&program, &folder, "serve --port 0").assert_serves_the_site_and_nothing_else();

    write(&folder.join("own.lesson.md"), include_bytes!("../../../../docs/scripts/sql1.lesson.md"));
    let packed = run(&program, &folder, "lesson pack own.lesson.md --site https://lab.example/ --out out");
    assert!(packed.status.success(), "{}", text(&packed.stderr));
    assert!(fs::read_to_string(folder.join("out/wolfpack.html")).unwrap().ends_with("the carried lab"));
}

#[test]
fn a_build_without_the_embedded_site_requires_a_site_folder() {
    let (folder, program) = (folder("named"), Path::new(WOLFPACK));
    site().iter().for_each(|(name, bytes)| write(&folder.join("site").join(name), bytes));
    Server::start(program, &folder, "serve site --port 0").assert_serves_the_site_and_nothing_else();

    let taken = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
    for (line, words) in [
        ("serve --port 0", "unpack wolfpack-site.zip from a release"),
        ("serve . --port 0", ". is not the folder of the site"),
        ("serve nowhere --port 0", "nowhere cannot be read"),
        (&format!("serve site --port {}", taken.local_addr().unwrap().port()), "--port N"),
    ] {
        let output = run(program, &folder, line);
        let said = text(&output.stderr);
        assert!(said.contains(words) && said.lines().count() == 1, "{line}: {said}");
        assert_eq!(output.status.code(), Some(1), "{line}");
    }
}

#[test]
fn a_damaged_site_is_not_served() {
    let (folder, mut zip) = (folder("damaged"), site_zip());
    zip.drain(100..110);
    let output = run(&released(&folder, &zip), &folder, "serve --port 0");
    assert!(text(&output.stderr).contains("download the program again"), "{}", text(&output.stderr));
}
