//! The settings of `docs/how-to/host.md` on real nginx and Apache, and the site after Jekyll: `tests/browser/servers`.

use super::{Queue, browser};
use crate::build::Profile;
use crate::error::{Error, Result};
use crate::workspace::Workspace;

/// Each is also the name of its Debian package. The step does not install them, because Debian would start the servers.
const PROGRAMS: [&str; 3] = ["nginx", "apache2", "jekyll"];

pub(super) fn tests(workspace: &Workspace, queue: &Queue<'_>) -> Result {
    let mut programs = Vec::new();
    for name in PROGRAMS {
        // Only root has that folder on the PATH.
        let found =
            workspace.find_program(name).or_else(|| workspace.find_program(&format!("/usr/sbin/{name}")));
        let remedy =
            format!("This step needs Debian or Ubuntu: run `apt-get install {}`", PROGRAMS.join(" "));
        let program =
            found.ok_or_else(|| Error::new("servers", format!("{name} is not installed"), remedy))?;
        programs.push((format!("LAB_{}", name.to_uppercase()), program));
    }
    let mut command = browser::in_chromium(workspace, queue, Profile::Release)?;
    command.envs(programs).args(["--ignored", "--show-output"]).args(queue.test_arguments_or(&["servers::"]));
    queue.add("the servers", command);
    Ok(())
}
