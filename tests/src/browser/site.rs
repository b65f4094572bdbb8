//! Serves the built site under a deep path, with its policy as a header too.

use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::{fs, thread};

use xtask::first_visit::OPENINGS;
use xtask::static_server::{Options, Response, Server};

use super::given_path;
use super::process::new_folder;
use super::setup::{INTRANET, Setup};

/// Three levels deep, so that any absolute address in the site fails.
const BASE: &str = "/some/deep/path/";

/// How a host behaves. It gets a file's name in the site and the usual answer; `None` closes the connection.
type Habit = Arc<dyn Fn(&str, Response) -> Option<Response> + Send + Sync>;

/// The copies of the site that the host serves, the newest last.
struct Host {
    copies: Vec<Options>,
    habit: Habit,
}

/// A site that is being served.
pub struct Site {
    /// The site's address, ending in `/`.
    pub url: String,
    host: Arc<Mutex<Host>>,
    /// Where other versions are written.
    scratch: PathBuf,
}

impl Site {
    /// Serves until the test program ends.
    pub(crate) fn serve(setup: &Setup) -> Self {
        let (has_worker, has_openings) = (setup.service_worker, setup.openings);
        let server = Server::bind(0, server_options(Self::folder())).expect("a free loopback port exists");
        let url = server.url().expect("a bound socket knows its port");
        let host = Arc::new(Mutex::new(Host { copies: Vec::new(), habit: Arc::new(|_, usual| Some(usual)) }));
        let shared = host.clone();
        let answer = move |path: &str, usual| {
            if !has_worker && path.ends_with("/sw.js") {
                return Some(Response::new("200 OK", "text/javascript", Vec::new()));
            }
            if !has_openings && path.contains(&format!("/{OPENINGS}/")) {
                return Some(Response::new("200 OK", "text/plain", Vec::new()));
            }
            let host = shared.lock().ok()?;
            let copy = host.copies.iter().rfind(|copy| path.starts_with(&copy.base));
            let (usual, habit) = (copy.map_or(usual, |copy| copy.get(path)), host.habit.clone());
            // A habit may hang.
            drop(host);
            habit(path.strip_prefix(BASE).unwrap_or(path), usual)
        };
        thread::spawn(move || server.run_with(answer));
        Self { url, host, scratch: new_folder() }
    }

    /// The built site on the disk.
    pub fn folder() -> PathBuf {
        given_path("LAB_DIST", "dist")
    }

    /// The site's address under another name of this machine, which a browser treats as another site.
    pub fn elsewhere(&self) -> String {
        self.url.replace("127.0.0.1", "localhost")
    }

    /// The site's address as on an intranet without TLS. Chromium only.
    pub fn insecure(&self) -> String {
        self.url.replace("127.0.0.1", INTRANET)
    }

    /// From now on the host behaves like this.
    pub fn behave(&self, habit: impl Fn(&str, Response) -> Option<Response> + Send + Sync + 'static) {
        self.host.lock().expect("no test has failed with it").habit = Arc::new(habit);
    }

    /// Nothing is answered any more.
    pub fn go_offline(&self) {
        self.behave(|_, _| None);
    }

    /// Publishes the next version in a folder of the site, or over the site for `""`. Returns its program's new stamp.
    pub fn publish_next(&self, folder: &str) -> String {
        let stamp = build_stamp(&Self::folder());
        let next: String = stamp.chars().rev().collect();
        copy_renamed(&Self::folder(), &self.scratch, &stamp, &next);
        let copy = server_options(self.scratch.clone()).under(&format!("{BASE}{folder}"));
        self.host.lock().expect("no test has failed with it").copies.push(copy);
        next
    }
}

impl Drop for Site {
    fn drop(&mut self) {
        fs::remove_dir_all(&self.scratch).ok();
    }
}

fn server_options(dist: PathBuf) -> Options {
    let page = fs::read_to_string(dist.join("index.html"))
        .unwrap_or_else(|error| panic!("no site in {} ({error}): run `cargo xtask build`", dist.display()));
    let policy = policy_of(&page).expect("index.html carries its policy in a meta tag");
    Options::new(dist).under(BASE).with_policy(&policy)
}

/// The value of the page's own `Content-Security-Policy`.
fn policy_of(page: &str) -> Option<String> {
    let (_, rest) = page.split_once("http-equiv=\"Content-Security-Policy\"")?;
    let (_, rest) = rest.split_once("content=\"")?;
    Some(rest.split_once('"')?.0.to_owned())
}

/// The stamp that distinguishes the program of one version from another.
fn build_stamp(dist: &Path) -> String {
    let folders = files(dist).into_iter().filter(|path| path.is_dir());
    let mut names = folders.filter_map(|path| path.file_name()?.to_str().map(str::to_owned));
    let stamp = names.find_map(|name| name.strip_prefix("lab-").map(str::to_owned));
    stamp.expect("a site has its program")
}

fn copy_renamed(from: &Path, to: &Path, stamp: &str, next: &str) {
    fs::create_dir_all(to).expect("a folder can be made");
    for path in files(from) {
        let name = path.file_name().and_then(|name| name.to_str()).expect("the site's names are plain");
        let target = to.join(name.replace(stamp, next));
        if path.is_dir() {
            copy_renamed(&path, &target, stamp, next);
            continue;
        }
        let bytes = fs::read(&path).expect("the site can be read");
        let renamed = match String::from_utf8(bytes) {
            Ok(text) => text.replace(stamp, next).into_bytes(),
            Err(binary) => binary.into_bytes(),
        };
        fs::write(target, renamed).expect("the folder can be written");
    }
}

fn files(folder: &Path) -> Vec<PathBuf> {
    fs::read_dir(folder).expect("the site can be read").flatten().map(|entry| entry.path()).collect()
}
