//! Tells open pages about new builds. Each page gets `reload.js`, which asks for the status twice a second.

use std::sync::Mutex;
use std::time::SystemTime;

use lab_serve::Response;
use serde_json::{Value, json};

use super::watch::Change;
use crate::progress::{self, Task};

const SCRIPT: &str = include_str!("../../tools/reload.js");
const SCRIPT_PATH: &str = "/xtask-reload.js";
const STATUS_PATH: &str = "/xtask-status";
/// Replaces the service worker, which would answer with the files of an earlier build.
const NO_WORKER: &str = "self.skipWaiting();";
/// Stands in for the lab until a build has succeeded. The script shows the status on it.
const WAITING_PAGE: &str = include_str!("../../tools/waiting.html");

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Status {
    Building,
    Built(Change),
    Failed,
}

#[derive(Debug)]
pub(super) struct Reloader(Mutex<Builds>);

/// The times of the latest builds. Counts would begin again with each run of the server.
#[derive(Clone, Copy, Debug)]
struct Builds {
    status: Status,
    site: u64,
    styles: u64,
}

impl Default for Reloader {
    fn default() -> Self {
        Self(Mutex::new(Builds { status: Status::Building, site: now_ms(), styles: 0 }))
    }
}

impl Reloader {
    pub(super) fn announce(&self, status: Status) {
        let mut builds = self.0.lock().expect("no holder panics");
        builds.status = status;
        match status {
            Status::Built(Change::Styles) => builds.styles = now_ms(),
            Status::Built(Change::Other) => builds.site = now_ms(),
            Status::Building | Status::Failed => (),
        }
    }

    pub(super) fn respond(&self, path: &str, usual: Response) -> Response {
        let Builds { status, site, styles } = *self.0.lock().expect("no holder panics");
        let script = |text: &str| Response::new("200 OK", "text/javascript", text.into());
        let follower = format!(r#"<script src="{SCRIPT_PATH}" data-site="{site}"></script>"#);
        match path {
            SCRIPT_PATH => script(SCRIPT),
            STATUS_PATH => {
                let message = match status {
                    Status::Building => "Building the lab…",
                    Status::Built(_) => "",
                    Status::Failed => "The build failed. The terminal says why.",
                };
                let tasks: Vec<Value> = progress::tasks().iter().map(task_as_json).collect();
                let json = json!({ "message": message, "tasks": tasks, "site": site, "styles": styles });
                Response::new("200 OK", "application/json", json.to_string().into())
            }
            _ if path.ends_with("/sw.js") => script(NO_WORKER),
            _ if path.ends_with('/') && usual.is_not_found() && !matches!(status, Status::Built(_)) => {
                Response::new("503 Service Unavailable", "text/html", WAITING_PAGE.into())
                    .with_html(&follower)
            }
            _ => usual.with_html(&follower),
        }
    }
}

fn task_as_json(task: &Task) -> Value {
    let (seconds, state) = (task.begun.elapsed().as_secs(), &task.state);
    json!({ "what": task.what, "seconds": seconds, "detail": state.detail, "count": state.count })
}

fn now_ms() -> u64 {
    SystemTime::UNIX_EPOCH.elapsed().map_or(0, |since| since.as_millis() as u64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reload_script_is_injected_only_into_html() {
        let reloader = Reloader::default();
        let response = |kind| Response::new("200 OK", kind, b"text".into());
        assert_eq!(reloader.respond("/a.css", response("text/css")), response("text/css"));
        assert_ne!(reloader.respond("/", response("text/html")), response("text/html"));
    }

    #[test]
    fn a_missing_page_gets_a_placeholder_until_a_build_has_succeeded() {
        let reloader = Reloader::default();
        let is_missing = || reloader.respond("/", Response::text("404 Not Found")).is_not_found();
        assert!(!is_missing());
        reloader.announce(Status::Failed);
        assert!(!is_missing());
        reloader.announce(Status::Built(Change::Other));
        assert!(is_missing());
    }
}
