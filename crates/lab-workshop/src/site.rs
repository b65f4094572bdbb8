//! The address of the lab, as a trainer types it.

/// The endings of a page. Any other last part is a folder, even one like `lab-1.2`.
const PAGES: [&str; 6] = ["html", "htm", "php", "asp", "aspx", "jsp"];

/// Drops the fragment, and ends a folder with a slash: not every host adds it, and the lab then misses its files.
pub fn tidy(site: &str) -> String {
    let site = site.trim().split('#').next().unwrap_or_default().replace(' ', "%20");
    let (path, query) = site.split_at(site.find('?').unwrap_or(site.len()));
    let is_page = path.rsplit_once('.').is_some_and(|(_, ending)| PAGES.contains(&&*ending.to_lowercase()));
    if path.is_empty() || path.ends_with('/') || is_page { site } else { format!("{path}/{query}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_site_url_gets_a_trailing_slash_only_if_it_is_a_folder() {
        for (typed, tidied) in [
            ("https://example.org/wolfpack", "https://example.org/wolfpack/"),
            ("https://example.org/wolfpack/", "https://example.org/wolfpack/"),
            (" https://example.org ", "https://example.org/"),
            ("https://example.org/lab 1.2?hints=off#learn", "https://example.org/lab%201.2/?hints=off"),
            ("file:///D:/Wolfpack.HTML", "file:///D:/Wolfpack.HTML"),
            ("", ""),
        ] {
            assert_eq!(tidy(typed), tidied);
        }
    }
}
