//! Finds Chrome or Chromium and its driver at the user's path, on PATH or in its usual place, or installs them with apt.

use std::path::{Path, PathBuf};
use std::{env, fs};

use super::{Tool, ToolStatus, apt};
use crate::error::{Error, Result};
use crate::workspace::Workspace;

/// Names under which distributions and Google install it.
const CHROME_NAMES: [&str; 4] = ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];
const CHROME_PLACES: [&str; 2] = if cfg!(windows) {
    [r"Google\Chrome\Application\chrome.exe", r"Chromium\Application\chrome.exe"]
} else {
    ["Google Chrome.app/Contents/MacOS/Google Chrome", "Chromium.app/Contents/MacOS/Chromium"]
};
/// Chromium without its own windows and services.
const SHELL_NAMES: [&str; 2] = ["chromium-headless-shell", "chrome-headless-shell"];
/// Text needs at least one font; a bare container has none.
const PACKAGES: [&str; 4] = ["chromium", "chromium-headless-shell", "chromium-driver", "fonts-dejavu-core"];
const REMEDY: &str = "Install Chrome or Chromium and the chromedriver of the same version, \
                      and put both on PATH or name them in CHROME and CHROMEDRIVER";

/// A browser and a driver that fit together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Browser {
    /// File of the browser.
    pub(crate) chrome: String,
    /// File of the driver.
    pub(crate) driver: String,
    version: String,
}

impl Browser {
    /// The headless shell if there is one for the driver, because it runs the same engine with less work. A browser
    /// that the user has named comes first.
    pub(crate) fn lightest(&self, workspace: &Workspace) -> String {
        let found = find_program(workspace, "CHROME", &SHELL_NAMES, &[]);
        found
            .filter(|(_, version)| major_version(version) == major_version(&self.version))
            .map_or(self.chrome.clone(), |(file, _)| file)
    }
}

/// Tries the path that the user gave, then PATH, then the usual places.
pub(crate) fn find(workspace: &Workspace) -> Result<Browser> {
    let chrome = find_program(workspace, "CHROME", &CHROME_NAMES, &CHROME_PLACES)
        .ok_or_else(|| Error::new("browser", "neither CHROME nor PATH leads to one", REMEDY))?;
    let driver = find_program(workspace, "CHROMEDRIVER", &["chromedriver"], &[])
        .ok_or_else(|| Error::new("chromedriver", "neither CHROMEDRIVER nor PATH leads to it", REMEDY))?;
    if major_version(&chrome.1) != major_version(&driver.1) {
        let why = format!("the browser is {} but the driver is {}", chrome.1, driver.1);
        return Err(Error::new("browser", why, REMEDY));
    }
    Ok(Browser { chrome: chrome.0, driver: driver.0, version: chrome.1 })
}

pub(super) fn ensure(workspace: &Workspace) -> Result<ToolStatus> {
    let lacking = match find(workspace) {
        Ok(browser) => return Ok(ToolStatus::Present(format!("{} {}", browser.chrome, browser.version))),
        Err(error) => error,
    };
    apt::install(workspace, Tool::Browser, "runs browser tests", &PACKAGES, lacking)?;
    let browser = find(workspace)?;
    Ok(ToolStatus::Installed(format!("{} {}", browser.chrome, browser.version)))
}

/// The first program that runs, with its version.
pub(super) fn find_program(
    workspace: &Workspace,
    variable: &str,
    names: &[&str],
    places: &[&str],
) -> Option<(String, String)> {
    let candidates = match env::var(variable) {
        Ok(named) if !named.is_empty() => vec![named],
        _ => names.iter().map(|name| (*name).to_owned()).chain(usual_places(places)).collect(),
    };
    candidates.into_iter().find_map(|program| {
        let file = workspace.find_program(&program)?;
        Some((file.to_string_lossy().into_owned(), version_of(workspace, &file)?))
    })
}

fn version_of(workspace: &Workspace, file: &Path) -> Option<String> {
    if !file.file_name()?.eq_ignore_ascii_case("chrome.exe") {
        return version_in(&workspace.first_line(&file.to_string_lossy(), &["--version"])?);
    }
    // It answers `--version` with a window. A folder or a manifest beside it is named after the version.
    let names = fs::read_dir(file.parent()?).ok()?.flatten().map(|entry| entry.file_name());
    let versions = names.filter_map(|name| version_in(name.to_str()?.trim_end_matches(".manifest")));
    versions.max_by_key(|version| major_version(version).parse::<u32>().ok())
}

/// The first word that starts with a digit: `ChromeDriver 156.0.8078.79 (…)`.
fn version_in(line: &str) -> Option<String> {
    line.split(' ').find(|word| word.starts_with(|first: char| first.is_ascii_digit())).map(str::to_owned)
}

fn major_version(version: &str) -> &str {
    version.split('.').next().unwrap_or(version)
}

/// Where installers put a browser on Windows and macOS, which do not add it to PATH. Each is below one of the folders
/// for programs.
fn usual_places(places: &[&str]) -> Vec<String> {
    let folders: Vec<PathBuf> = if cfg!(windows) {
        ["ProgramFiles", "ProgramFiles(x86)", "LOCALAPPDATA"]
            .into_iter()
            .filter_map(env::var_os)
            .map(PathBuf::from)
            .collect()
    } else {
        ["/".into()].into_iter().chain(env::home_dir()).map(|top: PathBuf| top.join("Applications")).collect()
    };
    let files = places.iter().flat_map(|place| folders.iter().map(move |folder| folder.join(place)));
    files.map(|file| file.to_string_lossy().into_owned()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn version_is_parsed_from_chrome_and_chromedriver_output() {
        let check = |line: &str, version: &str| assert_eq!(version_in(line).as_deref(), Some(version));
        check("Chromium 156.0.8078.79 built on Debian GNU/Linux 12", "156.0.8078.79");
        check("ChromeDriver 156.0.8078.79 (abc)", "156.0.8078.79");
        check("Google Chrome 150.0.1.2", "150.0.1.2");
        assert_eq!(version_in("no such thing"), None);
        assert_eq!(major_version("156.0.8078.79"), "156");
    }

    #[test]
    fn chrome_version_on_windows_is_read_from_its_folder_name() {
        let folder = env::temp_dir().join(format!("xtask chrome {}", std::process::id()));
        for name in ["99.0.1.2", "156.0.8078.79", "SetupMetrics"] {
            fs::create_dir_all(folder.join(name)).unwrap();
        }
        let version = version_of(&Workspace::new(false), &folder.join("chrome.exe"));
        fs::remove_dir_all(&folder).unwrap();
        assert_eq!(version.as_deref(), Some("156.0.8078.79"));
    }
}
