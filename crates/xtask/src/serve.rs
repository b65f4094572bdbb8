//! `cargo xtask serve`: builds the lab and serves it on a local port.

mod reload;
mod watch;

use std::sync::Arc;
use std::thread;

use lab_serve::Server;

use crate::build::{self, Profile};
use crate::error::{Error, Result};
use crate::workspace::Workspace;
use reload::{Reloader, Status};
use watch::{Change, Watcher};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Options {
    /// The port to try first; a taken one is replaced by a free one.
    pub(crate) port: u16,
    /// The base path of the site.
    pub(crate) base: String,
    pub(crate) profile: Profile,
}

/// Does not return until it is interrupted.
pub(crate) fn serve(workspace: &Workspace, options: &Options) -> Result {
    let site = lab_serve::Options::new(options.profile.folder(workspace)).under(&options.base);
    if options.profile == Profile::Release {
        build::build(workspace, Profile::Release)?;
        listen(options.port, site.saving_traffic())?.run();
        return Ok(());
    }
    // It starts first, so that an edit during the first build is not missed.
    let watcher = Watcher::start(&workspace.root);
    let reloader = Arc::new(Reloader::default());
    let (server, shared) = (listen(options.port, site)?, reloader.clone());
    println!("Open it now: the page shows the progress of the build, and then follows your edits.");
    println!("`cargo xtask serve --release` serves the site as it is shipped.\n");
    thread::spawn(move || server.run_with(move |path, usual| Some(shared.respond(path, usual))));
    let failed = rebuild(workspace, Change::Other, &reloader);
    rebuild_after_edits(workspace, watcher, &reloader, failed)
}

fn rebuild_after_edits(
    workspace: &Workspace,
    mut watcher: Watcher,
    reloader: &Reloader,
    mut failed: Option<Change>,
) -> ! {
    loop {
        let change = watcher.next_change();
        // After a failed build, an edit of a style must not look like a success.
        failed = rebuild(workspace, failed.map_or(change, |failed| change.max(failed)), reloader);
    }
}

/// Returns the change if its build has failed.
fn rebuild(workspace: &Workspace, change: Change, reloader: &Reloader) -> Option<Change> {
    reloader.announce(Status::Building);
    let built = match change {
        Change::Styles => build::rebuild_styles(workspace),
        Change::Other => build::build(workspace, Profile::Dev).map(drop),
    };
    if let Err(error) = built {
        eprintln!("{error}. The next edit starts another build.");
        reloader.announce(Status::Failed);
        return Some(change);
    }
    reloader.announce(Status::Built(change));
    None
}

fn listen(port: u16, site: lab_serve::Options) -> Result<Server> {
    let server = Server::bind(port, site.clone())
        .or_else(|error| {
            println!("Port {port} cannot be used ({error}); taking a free one.");
            Server::bind(0, site)
        })
        .map_err(|error| no_port(&error))?;
    println!("\nWolfpack is at  {}\nStop it with Ctrl+C.", server.url().map_err(|error| no_port(&error))?);
    Ok(server)
}

fn no_port(error: &std::io::Error) -> Error {
    Error::new("serve", format!("no port on 127.0.0.1 can be used ({error})"), "Allow loopback sockets")
}
