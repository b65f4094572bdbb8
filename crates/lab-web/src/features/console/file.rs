//! A file that a script has written, below its output.

use yew::prelude::*;

use crate::state::downloads;
use crate::widget::dialog::Modal;

const PLAIN_PREVIEW: &str =
    "This preview runs no scripts and may lack styles and pictures. Save the file to see it in full.";

#[derive(Properties, Clone, PartialEq)]
pub(super) struct FileProps {
    pub path: AttrValue,
    pub text: AttrValue,
}

impl FileProps {
    fn name(&self) -> &str {
        self.path.rsplit('\\').next().unwrap_or_default()
    }

    fn media_type(&self) -> &'static str {
        match self.name().to_ascii_lowercase().rsplit('.').next() {
            Some("html" | "htm") => "text/html",
            Some("csv") => "text/csv",
            // Browsers may add `.txt` to the name of a plain text.
            _ => "application/octet-stream",
        }
    }
}

#[component]
pub(super) fn WrittenFile(file: &FileProps) -> Html {
    // There is no dialog until it is first opened.
    let is_open = use_state(|| None);
    let show = {
        let is_open = is_open.clone();
        Callback::from(move |open| is_open.set(Some(open)))
    };
    let save = {
        let file = file.clone();
        Callback::from(move |_| downloads::save(file.name(), file.media_type(), &file.text))
    };
    html! {
        <div class="made-head">
            <span class="mono">{ &file.path }</span>
            <button type="button" class="button" aria-label={format!("Preview {}", file.name())} onclick={show.reform(|_| true)}>{ "Preview" }</button>
            <button type="button" class="button" aria-label={format!("Save {}", file.name())} onclick={save}>{ "Save" }</button>
            if let Some(open) = *is_open {
                <Modal title={file.name().to_owned()} class="made-preview" {open} onclose={show.reform(|()| false)}>{ render_preview(file) }</Modal>
            }
        </div>
    }
}

/// An empty `sandbox` allows nothing, and the frame inherits the page's policy, so it reaches no other site.
fn render_preview(file: &FileProps) -> Html {
    html! {
        if file.media_type() == "text/html" {
            <p class="quiet">{ PLAIN_PREVIEW }</p>
            <iframe sandbox="" title={&file.path} srcdoc={&file.text} />
        } else {
            <pre class="mono" tabindex="0">{ &file.text }</pre>
        }
    }
}
