//! Turns a short address into the link that its file gives. From there on it is a link like any other.

use std::pin::Pin;

use lab_lessons::ShortAddress;
use lab_shell::file_text;

use crate::platform::site_file::{self, Missing};
use crate::widget::button::Reason;

pub(crate) type Resolving = Pin<Box<dyn Future<Output = Result<String, Reason>>>>;

pub(crate) fn resolve(fragment: String) -> Resolving {
    Box::pin(async move { link_of(&fragment).await.map_err(|why| Reason::new(why, "")) })
}

async fn link_of(fragment: &str) -> Result<String, String> {
    let address = ShortAddress::read(fragment)?;
    let file = address.file();
    let bytes = site_file::fetch(&file).await.map_err(|missing| why_missing(&file, missing))?;
    let text = file_text::read(&bytes).map_err(|error| format!("{file} cannot be read: {error}."))?.text;
    // A host may answer with its sign-in page or its start page, and with status 200.
    if text.trim_start().starts_with('<') {
        return Err(format!(
            "The site sent a web page in place of {file}. Sign in again, or ask your trainer to put the file beside the lab."
        ));
    }
    address.link(&text)
}

fn why_missing(file: &str, missing: Missing) -> String {
    match missing {
        Missing::Status(404) => {
            format!("The site has no file {file}. Check the address, or ask your trainer to put the file beside the lab.")
        }
        Missing::Status(status) => format!("The site returned error {status} for {file}. Tell your trainer."),
        Missing::NoAnswer if crate::state::route::site().is_empty() => {
            "A short address works only on a web site, and this lab is a file. Ask your trainer for the full link.".into()
        }
        Missing::NoAnswer => format!("{file} could not be downloaded. Check the connection and try again."),
    }
}
