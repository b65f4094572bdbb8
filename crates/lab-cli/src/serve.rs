//! `wolfpack serve`: a web server for the lab.

use std::io::{self, ErrorKind, IsTerminal};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs, thread};

use lab_serve::{Options, Server};

use crate::output::{self, Error};
use crate::site;

/// A browser keeps its work by address and port, so the port never changes by itself. On a phone's keys it spells WOLF.
const PORT: u16 = 9653;
const NO_SITE: &str = "this build does not include the site; install it with `--features site`, or unpack wolfpack-site.zip from a release and name its folder: wolfpack serve FOLDER";

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Order {
    /// In place of the carried site.
    folder: Option<PathBuf>,
    address: SocketAddr,
    opens_browser: bool,
}

impl Default for Order {
    fn default() -> Self {
        Self { folder: None, address: (Ipv4Addr::LOCALHOST, PORT).into(), opens_browser: true }
    }
}

impl Order {
    pub(crate) fn new(
        folder: Option<PathBuf>,
        ip: Option<IpAddr>,
        port: Option<u16>,
        opens_browser: bool,
    ) -> Self {
        let usual = Self::default().address;
        Self {
            folder,
            address: (ip.unwrap_or(usual.ip()), port.unwrap_or(usual.port())).into(),
            opens_browser,
        }
    }
}

/// Serves until the program is ended.
pub(crate) fn serve(order: &Order) -> Result<(), Error> {
    let site = match &order.folder {
        Some(folder) => site_in(folder)?,
        None => Options::in_memory(site::carried()?.ok_or_else(|| Error::Other(NO_SITE.into()))?),
    };
    let refused = |error| cannot_listen(order.address, &error);
    let server = Server::bind_to(order.address, site.saving_traffic()).map_err(refused)?;
    let address = server.address().map_err(refused)?;
    output::stdout(&format!("Wolfpack is at {}\n", url(address)))?;
    output::stderr(&format!(
        "{}\nKeep this window open while you work. Ctrl+C stops the server.\n",
        access_notice(address)
    ));
    if order.opens_browser && io::stdout().is_terminal() {
        open_browser(&url(address));
    }
    server.run();
    Ok(())
}

/// Explorer starts a program by its full path, without arguments, in a new console. cmd passes the name as it was typed,
/// but a call from PowerShell looks the same as a double click.
pub(crate) fn is_double_click() -> bool {
    let words: Vec<_> = env::args_os().collect();
    cfg!(windows)
        && matches!(&words[..], [program] if Path::new(program).is_absolute())
        && io::stdin().is_terminal()
        && io::stdout().is_terminal()
        && !matches!(site::carried(), Ok(None))
}

/// Windows closes the console when the program ends, so an error waits until it has been read.
pub(crate) fn after_double_click() -> Result<(), Error> {
    output::stderr("Opening the lab. `wolfpack --help` lists the other commands.\n");
    serve(&Order::default()).map_err(|error| {
        output::stderr(&format!("{error}Press Enter to close.\n"));
        io::stdin().read_line(&mut String::new()).ok();
        Error::Reported
    })
}

/// Refuses any other folder, so that a slip does not give out somebody's documents.
fn site_in(folder: &Path) -> Result<Options, Error> {
    let name = folder.display();
    fs::metadata(folder).map_err(|error| Error::File(name.to_string(), error.to_string()))?;
    let version = fs::read(folder.join("version.txt")).unwrap_or_default();
    if version.starts_with(b"Wolfpack ") && folder.join("index.html").is_file() {
        return Ok(Options::new(folder));
    }
    Err(Error::Other(format!(
        "{name} is not the folder of the site; unpack wolfpack-site.zip, and name the folder with its index.html and version.txt"
    )))
}

fn cannot_listen(address: SocketAddr, error: &io::Error) -> Error {
    let (ip, port) = (address.ip(), address.port());
    Error::Other(match error.kind() {
        ErrorKind::AddrInUse => format!(
            "port {port} is in use. If Wolfpack is already running, open {}; if not, choose another port with `wolfpack serve --port N`",
            url(address)
        ),
        ErrorKind::AddrNotAvailable => {
            format!("{ip} is not an address of this computer; give --listen one of its addresses")
        }
        _ => format!("port {port} cannot be used ({error}); choose another with `wolfpack serve --port N`"),
    })
}

/// The address for a browser on this computer.
fn url(mut address: SocketAddr) -> String {
    match address.ip() {
        IpAddr::V4(Ipv4Addr::UNSPECIFIED) => address.set_ip(Ipv4Addr::LOCALHOST.into()),
        IpAddr::V6(Ipv6Addr::UNSPECIFIED) => address.set_ip(Ipv6Addr::LOCALHOST.into()),
        _ => (),
    }
    format!("http://{address}/")
}

fn access_notice(address: SocketAddr) -> String {
    if address.ip().is_loopback() {
        "Only this computer can open it.".into()
    } else if address.ip().is_unspecified() {
        format!(
            "Others open http://NAME:{}/, with this computer's name or IP address as NAME. The firewall must allow that port.",
            address.port()
        )
    } else {
        "Others can open it too. The firewall must allow that port.".into()
    }
}

/// A failure is not reported, because the address is on the screen.
fn open_browser(url: &str) {
    let has_desktop = ["DISPLAY", "WAYLAND_DISPLAY"].iter().any(|name| env::var_os(name).is_some());
    let opener: PathBuf = match env::consts::OS {
        // By its bare name, Windows would look for it beside this program first, among the user's downloads.
        "windows" => {
            Path::new(&env::var_os("SystemRoot").unwrap_or(r"C:\Windows".into())).join("explorer.exe")
        }
        "macos" => "open".into(),
        _ if has_desktop => "xdg-open".into(),
        _ => return,
    };
    let mut command = Command::new(opener);
    command.arg(url).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    // The opener may wait until the browser is closed.
    thread::spawn(move || command.status());
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::args;

    fn address(line: &str) -> Result<SocketAddr, String> {
        let words = ["serve"].into_iter().chain(line.split_whitespace()).map(Into::into).collect();
        match args::parse(words).map_err(|error| error.to_string())?.command {
            args::Command::Serve(order) => Ok(order.address),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn remote_access_is_allowed_only_on_request() {
        for (line, opened, said) in [
            ("", "http://127.0.0.1:9653/", "Only this computer"),
            ("site --port 80 --listen ::1", "http://[::1]:80/", "Only this computer"),
            ("--listen 0.0.0.0", "http://127.0.0.1:9653/", "http://NAME:9653/"),
            ("--listen 192.0.2.7", "http://192.0.2.7:9653/", "Others can"),
        ] {
            let address = address(line).unwrap();
            assert_eq!(url(address), opened);
            assert!(access_notice(address).contains(said), "{line}");
        }
    }

    #[test]
    fn usage_errors_name_the_bad_argument() {
        for (line, word) in
            [("--port 70000", "65535"), ("--listen pc1", "IP address"), ("a b", "'b'"), ("--json", "--json")]
        {
            assert!(address(line).unwrap_err().contains(word), "{line}");
        }
    }
}
