//! Files that the user chooses or drops: as bytes, or as text in whatever encoding they were saved.

use lab_shell::file_text;
use wasm_bindgen_futures::JsFuture;
use web_sys::{File, FileList, HtmlInputElement};
use yew::prelude::*;

const MAX_BYTES: f64 = 20e6;

/// The name and content of each file, or why it cannot be read.
pub(crate) type Files<T = String> = Vec<Result<(String, T), String>>;

/// The form in which a caller takes a file.
pub(crate) trait Content: Sized + 'static {
    fn of(bytes: Vec<u8>) -> Result<Self, String>;
}

impl Content for String {
    fn of(bytes: Vec<u8>) -> Result<Self, String> {
        file_text::read(&bytes).map(|it| it.text).map_err(|error| error.to_string())
    }
}

impl Content for Vec<u8> {
    fn of(bytes: Vec<u8>) -> Result<Self, String> {
        Ok(bytes)
    }
}

pub(crate) fn button<T: Content>(label: &'static str, multiple: bool, onread: Callback<Files<T>>) -> Html {
    let onchange = Callback::from(move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        read_all(input.files(), onread.clone());
        // So that the same file can be chosen again after it was edited.
        input.set_value("");
    });
    html! { <label class="button upload">{ label }<input type="file" {multiple} {onchange} /></label> }
}

pub(crate) fn drop_zone<T: Content>(class: &'static str, onread: Callback<Files<T>>, inside: Html) -> Html {
    let ondragover = Callback::from(|event: DragEvent| event.prevent_default());
    let ondrop = Callback::from(move |event: DragEvent| {
        let files = event.data_transfer().and_then(|it| it.files()).filter(|files| files.length() > 0);
        if files.is_some() {
            event.prevent_default();
            read_all(files, onread.clone());
        }
    });
    html! { <div {class} {ondragover} {ondrop}>{ inside }</div> }
}

/// A copy of the list, which the browser empties when its field is reset.
pub(crate) fn files_of(list: &FileList) -> Vec<File> {
    (0..list.length()).filter_map(|at| list.get(at)).collect()
}

/// Decodes files that were taken as bytes. A caller can thus leave the code pages to a part that is fetched later.
pub(crate) fn decode<T: Content>(files: Files<Vec<u8>>) -> Files<T> {
    let decode =
        |(name, bytes): (String, _)| Ok((name.clone(), T::of(bytes).map_err(|why| unreadable(&name, &why))?));
    files.into_iter().map(|file| file.and_then(decode)).collect()
}

fn unreadable(name: &str, why: &str) -> String {
    format!("{name} cannot be read: {why}.")
}

fn read_all<T: Content>(list: Option<FileList>, onread: Callback<Files<T>>) {
    let files = list.as_ref().map(files_of).unwrap_or_default();
    yew::platform::spawn_local(async move {
        let mut all = Vec::new();
        for file in files {
            let content = read(&file).await.map_err(|why| unreadable(&file.name(), &why));
            all.push(content.map(|content| (file.name(), content)));
        }
        onread.emit(all);
    });
}

async fn read<T: Content>(file: &File) -> Result<T, String> {
    if file.size() > MAX_BYTES {
        return Err("it is larger than 20 MB".into());
    }
    let buffer =
        JsFuture::from(file.array_buffer()).await.map_err(|_| "it is a folder, or no longer there")?;
    T::of(js_sys::Uint8Array::new(&buffer).to_vec())
}
