//! The site's manual: the pages in `docs/`, as HTML in the template `docs/theme/page.html`.

mod menu;
mod moved;
mod page;
mod search;
#[cfg(test)]
mod tests;

use std::fs;
use std::path::Path;

use self::menu::Menu;
use self::moved::Moves;
use self::page::Page;
use super::site::{copy, read};
use crate::error::{Error, Result};

/// The folders of `docs/` with files that readers save.
const DOWNLOADS: [&str; 3] = ["samples", "scripts", "sweeps"];
/// A page that is in the menu links to the pages in this folder.
const CMDLETS: &str = "cmdlets";
/// Background for the curious. It is neither searched nor cached for offline use.
const FACTS: &str = "facts";
const EXAMPLE_LESSON: &str = "scripts/sql1.lesson.md";
const STYLE_SHEET: &str = "docs.css";
/// Bundled from the file of this name in `docs/theme`.
pub(super) const SCRIPT: &str = "manual.js";
const SEARCH_INDEX: &str = "search.txt";
/// Lists the files that `www/sw.js` caches.
const OFFLINE_LIST: &str = "offline.txt";

pub(super) fn write(root: &Path, site: &Path) -> Result {
    let (source, target) = (root.join("docs"), site.join("docs"));
    let unwritable = |error| Error::unwritable(&target, &error);
    let save = |name: &str, text: &str| {
        let path = target.join(name);
        path.parent()
            .map_or(Ok(()), fs::create_dir_all)
            .and_then(|()| fs::write(path, text))
            .map_err(unwritable)
    };
    let mut offline = [STYLE_SHEET, SCRIPT, SEARCH_INDEX].map(String::from).to_vec();
    copy(&source.join("pictures"), &target.join("pictures")).map_err(unwritable)?;
    for folder in DOWNLOADS {
        copy(&source.join(folder), &target.join(folder)).map_err(unwritable)?;
        offline.extend(files_in(&source, folder)?);
    }
    // Jekyll turns a file that begins with `---` into a web page. A byte order mark prevents that.
    save(EXAMPLE_LESSON, &format!("\u{feff}{}", read(&source.join(EXAMPLE_LESSON))?))?;
    save(STYLE_SHEET, &read(&source.join("theme").join(STYLE_SHEET))?)?;

    let layout = Layout::read(&source)?;
    let mut index = String::new();
    for name in page_names(&source, &layout.menu)? {
        let (markdown, file) = (read(&source.join(format!("{name}.md")))?, format!("{name}.html"));
        save(&file, &layout.render(&name, &markdown))?;
        if !name.starts_with(FACTS) {
            index += &search::index(&file, &markdown);
            offline.push(file);
        }
    }
    for (name, markdown) in layout.moves.stubs() {
        let file = format!("{name}.html");
        save(&file, &layout.render(name, &markdown))?;
        offline.push(file);
    }
    save(SEARCH_INDEX, &index)?;
    save(OFFLINE_LIST, &offline.join("\n"))
}

/// The path of each page inside `docs/`, without its ending.
fn page_names(source: &Path, menu: &Menu) -> Result<Vec<String>> {
    let files = [files_in(source, CMDLETS)?, files_in(source, FACTS)?].concat();
    let unlisted = files.iter().filter_map(|file| file.strip_suffix(".md")).filter(|name| !menu.has(name));
    Ok(menu.names().chain(unlisted).map(String::from).collect())
}

/// Sorted, so that every system builds the same site.
fn files_in(source: &Path, folder: &str) -> Result<Vec<String>> {
    let path = source.join(folder);
    let entries = fs::read_dir(&path).map_err(|error| Error::unreadable(&path, &error))?.flatten();
    let mut files: Vec<_> =
        entries.map(|entry| format!("{folder}/{}", entry.file_name().display())).collect();
    files.sort();
    Ok(files)
}

/// What surrounds the text of every page.
struct Layout {
    template: String,
    menu: Menu,
    moves: Moves,
}

impl Layout {
    fn read(source: &Path) -> Result<Self> {
        Ok(Self {
            template: read(&source.join("theme/page.html"))?,
            menu: Menu::parse(&read(&source.join("README.md"))?),
            moves: Moves::parse(&read(&source.join("theme/moved.txt"))?),
        })
    }

    fn render(&self, name: &str, markdown: &str) -> String {
        let docs = "../".repeat(name.matches('/').count());
        let page = Page::render(markdown, &format!("{docs}../"));
        self.template
            .replace("{menu}", &self.menu.render(name, &docs))
            .replace("{pager}", &self.menu.render_pager(name, &docs))
            .replace("{moved}", &self.moves.render(name, &docs))
            .replace("{docs}", &docs)
            .replace("{title}", &page.title)
            .replace("{contents}", &page.contents)
            .replace("{text}", &page.text)
    }
}
