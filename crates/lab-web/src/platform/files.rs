//! Downloads.

use wasm_bindgen::JsCast;
use web_sys::{Blob, BlobPropertyBag, HtmlAnchorElement, Url};

/// Offers a text as a file. Returns false if the browser did not allow it.
pub(crate) fn save_file(name: &str, media_type: &str, text: &str) -> bool {
    // Without a byte order mark, Excel reads CSV in the Windows code page and garbles non-ASCII text
    // (stackoverflow.com/q/155097).
    let mark = if media_type == "text/csv" { "\u{feff}" } else { "" };
    let parts = js_sys::Array::of2(&mark.into(), &text.into());
    let options = BlobPropertyBag::new();
    options.set_type(media_type);
    Blob::new_with_str_sequence_and_options(&parts, &options).is_ok_and(|blob| save_blob(name, &blob))
}

/// The same for content of any kind.
pub(crate) fn save_blob(name: &str, blob: &Blob) -> bool {
    let url = Url::create_object_url_with_blob(blob);
    let anchor =
        gloo::utils::document().create_element("a").ok().and_then(|e| e.dyn_into::<HtmlAnchorElement>().ok());
    let (Ok(url), Some(anchor)) = (url, anchor) else { return false };
    anchor.set_href(&url);
    anchor.set_download(name);
    anchor.click();
    // iPadOS asks before it downloads, so the URL must stay valid for a while.
    gloo::timers::callback::Timeout::new(120_000, move || drop(Url::revoke_object_url(&url))).forget();
    true
}

/// An attempt to save a file.
pub struct Download {
    pub name: String,
    pub is_saved: bool,
    /// The content of a text file, which the user can copy if the download is blocked.
    pub text: Option<String>,
}

pub(crate) fn download_text(name: &str, media_type: &str, text: &str) -> Download {
    Download {
        name: name.to_owned(),
        is_saved: save_file(name, media_type, text),
        text: Some(text.to_owned()),
    }
}

/// What to tell the user. Inside a frame the page cannot know whether the file was saved.
pub(crate) fn result_of_saving(name: &str, is_saved: bool) -> Result<String, String> {
    match (is_saved, super::browser::is_framed()) {
        (true, false) => Ok(format!("{name} was sent to your downloads.")),
        (true, true) => Ok(format!(
            "{name} was sent to your downloads, but the embedding page may block it. If it is missing, open the lab in its own tab."
        )),
        (false, _) => {
            Err("The browser did not save the file. Open the lab in its own tab and try again.".into())
        }
    }
}
