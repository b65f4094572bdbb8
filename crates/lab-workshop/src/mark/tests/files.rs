//! Hand-ins as they arrive: in mails, documents and ZIP files.

use std::io::{Cursor, Write};

use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use super::*;

fn zip(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in files {
        zip.start_file(*name, SimpleFileOptions::default()).unwrap();
        zip.write_all(bytes).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

fn opened(bytes: Vec<u8>) -> Vec<String> {
    Inbox::new("in.zip", bytes).map(|file| file.map_or_else(|why| why, |it| it.name)).collect()
}

#[test]
fn a_link_is_found_behind_link_scanners_wherever_a_mail_wraps_it() {
    let saved = attempt(&lesson(1), PERFECT);
    let link = HandIn::new(saved, "P1", "", 0, SITE).unwrap().link;
    let escaped = |text: &str, kept: &str| -> String {
        let one = |it: char| {
            if it.is_alphanumeric() || kept.contains(it) { it.into() } else { format!("%{:02X}", it as u8) }
        };
        text.chars().map(one).collect()
    };
    let safe_links = |url: &str| {
        format!("https://safelinks.example/?url={}&data=05%7C02&reserved=0", escaped(url, "-_.~*"))
    };
    let google = |url: &str| format!("https://google.example/url?q={}&sa=D", escaped(url, "-_.~:/"));
    let version_2 = |url: &str| {
        format!(
            "https://urldefense.example/v2/url?u={}&d=Dw-M_a",
            escaped(url, "./").replace('%', "-").replace('/', "_")
        )
    };
    let version_3 = |url: &str| {
        format!("https://urldefense.example/v3/__{}__;I34!!Ab$", url.replace(['#', '~', '%'], "*"))
    };
    for url in [
        safe_links(&link),
        google(&link),
        version_2(&link),
        version_3(&link),
        safe_links(&safe_links(&link)),
        safe_links(&version_2(&link)),
        safe_links(&version_3(&link)),
        version_2(&safe_links(&link)),
        version_3(&safe_links(&link)),
    ] {
        let wrapped = |at| ["=\r\n", "\n> "].map(|gap| format!("{}{gap}{}", &url[..at], &url[at..]));
        for text in (0..url.len().min(160)).chain(url.len() - 60..url.len()).flat_map(wrapped) {
            let prints: Vec<_> = find("mail", &text).iter().map(Found::fingerprint).collect();
            assert_eq!(prints, [Some(lesson(1).fingerprint())], "{text}");
        }
    }
}

#[test]
fn a_zip_gives_its_hand_ins_and_names_each_file_that_has_none() {
    let line = course_line("P1", &[attempt(&lesson(1), PERFECT)], 1);
    let (head, tail) = line.split_at(line.len() - 50);
    let word = format!("<w:p><w:t>{head}</w:t></w:r><w:r><w:t>{tail}</w:t></w:p>");
    let files: [(&str, &[u8]); 7] = [
        ("P1_7_assignsubmission_file/a.txt", line.as_bytes()),
        ("__MACOSX/._a.txt", b"\0\x05"),
        ("P2\\own.zip", &zip(&[("b.txt", line.as_bytes())])),
        ("P3/c.docx", &zip(&[("word/document.xml", word.as_bytes())])),
        ("P4/d.txt", b"Sorry"),
        ("P5/e.txt", &vec![b' '; 10_000_001]),
        ("P6/f.png", b"\x89PNG\r\n\x1a\n\0"),
    ];
    let expected = [
        "in.zip/P1_7_assignsubmission_file/a.txt",
        "in.zip/P2/own.zip/b.txt",
        "in.zip/P3/c.docx",
        "in.zip/P4/d.txt holds no hand-in: no line has a link with #x1. in it",
        "in.zip/P5/e.txt cannot be read: it is larger than 10 MB",
        "in.zip/P6/f.png cannot be read: it is a picture; ask the learner for the line of the hand-in, or for its file",
    ];
    assert_eq!(opened(zip(&files)), expected);
    let whole = zip(&files[..1]);
    assert!(opened(whole[..whole.len() / 2].to_vec())[0].contains("damaged or incomplete"));
    assert!(opened(zip(&[]))[0].ends_with("is empty"));
    let deep = (0..3).fold(whole, |inner, _| zip(&[("z.zip", &inner)]));
    assert!(opened(deep)[0].contains("inside three other ZIP files"));
}

#[test]
fn a_folder_keeps_its_accents_in_a_zip_that_does_not_declare_utf_8() {
    let mut bytes = zip(&[("M__ller/a.txt", b"Sorry")]);
    while let Some(at) = bytes.windows(3).position(|it| it == b"M__") {
        bytes[at..at + 3].copy_from_slice("Mü".as_bytes());
    }
    assert!(opened(bytes)[0].starts_with("in.zip/Müller/a.txt "));
}

#[test]
fn a_document_gives_the_links_of_all_sheets_and_behind_labels_each_once() {
    let [shown, other] = [1, 2].map(|number| attempt(&lesson(number), PERFECT).link().unwrap());
    let first = format!("<c><a href=\"{SITE}{}\">{SITE}{shown}</a></c>", &shown[..40]);
    for (path, xml) in [
        ("word/document.xml", format!("<w:hyperlink w:anchor=\"{}\">Lab", &other[1..])),
        ("word/_rels/document.xml.rels", format!("<Relationship Target=\"{SITE}{other}\"/>")),
        ("content.xml", format!("<text:a xlink:href=\"{SITE}{other}\">Lab")),
        ("xl/worksheets/sheet2.xml", format!("<c>{SITE}{other}</c>")),
    ] {
        let bytes = zip(&[("xl/worksheets/sheet1.xml", first.as_bytes()), (path, xml.as_bytes())]);
        let found = Inbox::new("in", bytes).next().unwrap().unwrap().found;
        let prints: Vec<_> = found.iter().map(Found::fingerprint).collect();
        assert_eq!(prints, [1, 2].map(|number| Some(lesson(number).fingerprint())), "{path}");
    }
}

#[test]
fn the_attachment_of_a_mail_is_not_passed_over_silently() {
    let mail =
        format!("{SITE}#x1.AAAAAAAAAAAAAAAA\n\nContent-Disposition: attachment; filename=b.zip\n\nUEsDBAo=");
    let told = opened(zip(&[("a.eml", mail.as_bytes())]));
    assert!(
        matches!(&told[..], [name, note] if name == "in.zip/a.eml" && note.contains("has an attachment")),
        "{told:?}"
    );
}

#[test]
fn a_text_that_is_attached_to_a_mail_is_read() {
    use base64::prelude::{BASE64_STANDARD, Engine};
    let attached = BASE64_STANDARD.encode(format!("{SITE}#x1.AAAAAAAAAAAAAAAA"));
    let (first, second) = attached.split_at(20);
    let mail = format!("--b\r\nContent-Transfer-Encoding: base64\r\n\r\n{first}\r\n{second}\r\n--b--");
    assert_eq!(opened(zip(&[("a.eml", mail.as_bytes())])), ["in.zip/a.eml"]);
}
