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
fn a_link_is_found_after_an_email_scanner_rewrites_or_wraps_it() {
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
fn a_zip_yields_its_hand_ins_and_reports_files_without_one() {
    let line = course_line("P1", &[attempt(&lesson(1), PERFECT)], 1);
    let (head, tail) = line.split_at(line.len() - 50);
    let word = format!("<w:p><w:r><w:t>{head}</w:t></w:r><w:r><w:t>{tail}</w:t></w:r></w:p>");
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
        "in.zip/P6/f.png cannot be read: it is a picture; ask the learner for the hand-in as text or as a file",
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
fn a_document_gives_each_link_once_including_other_sheets_and_hyperlinks() {
    let [shown, other] = [1, 2].map(|number| attempt(&lesson(number), PERFECT).link().unwrap());
    let first = format!("<c><a href=\"{SITE}{}\">{SITE}{shown}</a></c>", &shown[..40]);
    for (path, xml) in [
        ("word/document.xml", format!("<w:hyperlink w:anchor=\"{}\">Lab</w:hyperlink>", &other[1..])),
        ("word/_rels/document.xml.rels", format!("<Relationship Target=\"{SITE}{other}\"/>")),
        ("content.xml", format!("<text:a xlink:href=\"{SITE}{other}\">Lab</text:a>")),
        ("xl/worksheets/sheet2.xml", format!("<c>{SITE}{other}</c>")),
    ] {
        let bytes = zip(&[("xl/worksheets/sheet1.xml", first.as_bytes()), (path, xml.as_bytes())]);
        let found = Inbox::new("in", bytes).next().unwrap().unwrap().found;
        let prints: Vec<_> = found.iter().map(Found::fingerprint).collect();
        assert_eq!(prints, [1, 2].map(|number| Some(lesson(number).fingerprint())), "{path}");
    }
}

#[test]
fn document_entities_are_decoded_and_damage_is_reported() {
    let document = |xml: &str| zip(&[("word/document.xml", xml.as_bytes())]);
    let line = line_of("Ann");
    let xml =
        format!("<w:p><w:t>R&amp;D</w:t></w:p><w:p><w:t>{}</w:t></w:p>", line.replace('\t', "<w:tab />"));
    assert_eq!(Inbox::new("in", document(&xml)).next().unwrap().unwrap().text, format!("R&D\n{line}\n"));
    assert!(opened(document("<w:p><w:t"))[0].contains("the document is damaged"));
}

/// One part or a whole mail, in base64.
fn encoded(kind: &str, content: &[u8]) -> String {
    use base64::prelude::{BASE64_STANDARD, Engine};
    let lines: String = content.chunks(57).map(|line| BASE64_STANDARD.encode(line) + "\r\n").collect();
    format!("From: a@example.org\r\nContent-Type: {kind}\r\nContent-Transfer-Encoding: base64\r\n\r\n{lines}")
}

fn multipart(parts: &[String]) -> String {
    let parts: String = parts.iter().map(|part| format!("--cut\r\n{part}")).collect();
    format!("From: a@example.org\r\nContent-Type: multipart/mixed; boundary=cut\r\n\r\n{parts}--cut--\r\n")
}

fn line_of(name: &str) -> String {
    HandIn::new(attempt(&lesson(1), PERFECT), name, "", 0, SITE).unwrap().line
}

/// The learners of each file, or why it has none.
fn learners(name: &str, bytes: impl Into<Vec<u8>>) -> Vec<String> {
    let names = |it: Submission| it.found.iter().map(|it| it.saved.clone().unwrap().learner).collect();
    Inbox::new(name, bytes.into()).map(|file| file.map_or_else(|why| why, names)).collect()
}

#[test]
fn each_email_in_a_mailbox_is_read_or_reported_as_unreadable() {
    let mails = [
        format!("From: a@example.org\n\n{}\n", line_of("Ann")),
        encoded("text/plain", line_of("Ben").as_bytes()),
        encoded("text/plain", b"I will send it tomorrow."),
        format!("Content-Transfer-Encoding: quoted-printable\n\n{}\n", line_of("Cem").replace('#', "=\n=23")),
    ];
    let mailbox: String =
        mails.iter().map(|it| format!("From a@example.org Mon Jan  5 10:00:00 2026\n{it}\n")).collect();
    let found = learners("Inbox", mailbox);
    assert_eq!([&found[0], &found[1], &found[3]], ["Ann", "Ben", "Cem"]);
    assert!(found[2].starts_with("Inbox/mail 3 holds no hand-in"), "{found:?}");
    assert_eq!(learners("chat", format!("From {}\nFrom {}\n", line_of("Ann"), line_of("Ben"))), ["AnnBen"]);
}

#[test]
fn attachments_and_attached_mails_are_read() {
    let inner = |name| encoded("text/plain", line_of(name).as_bytes());
    let wide: Vec<u8> =
        format!("\u{feff}{}", line_of("Ann")).encode_utf16().flat_map(u16::to_le_bytes).collect();
    let mail = multipart(&[
        encoded("text/plain; name=a.txt", &wide),
        encoded("image/png", b"\x89PNG\r\n\x1a\n\0"),
        encoded("message/rfc822", inner("Ben").as_bytes()),
        format!("Content-Type: message/rfc822\r\n\r\n{}", inner("Cem")),
        encoded("application/octet-stream", inner("Dan").as_bytes()),
        encoded("application/zip", &zip(&[("e.txt", line_of("Eva").as_bytes())])),
    ]);
    assert_eq!(learners("saved.txt", mail.clone()), ["Ann", "Ben", "Cem", "Dan", "Eva"]);
    assert_eq!(learners("joined.eml", mail + &inner("Fay")), ["Ann", "Ben", "Cem", "Dan", "Eva", "Fay"]);
}

#[test]
fn pdf_and_outlook_files_are_reported_as_unread() {
    let outlook = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1\0\0";
    let mail = multipart(&[
        encoded("text/plain", line_of("Ann").as_bytes()),
        encoded("application/pdf; name=b.pdf", b"%PDF-1.7"),
        encoded("application/vnd.ms-outlook; name=c.msg", outlook),
    ]);
    let found = [learners("a.eml", mail), learners("d.msg", *outlook)].concat();
    let names: Vec<_> = found.iter().map(|it| it.split(" cannot be read").next().unwrap()).collect();
    assert_eq!(names, ["Ann", "a.eml/b.pdf", "a.eml/c.msg", "d.msg"]);
}

#[test]
fn characters_that_reverse_or_hide_text_are_removed_from_names() {
    let mut saved = attempt(&lesson(1), PERFECT);
    saved.learner = "A\u{202e}n\u{2067}\u{200b}n".into();
    let text = format!("{}\nBe\u{202e}n\t{SITE}#x1.AAAAAAAAAAAAAAAA\n", saved.link().unwrap());
    let class = class_of(&[lesson(1)], &text);
    assert_eq!(Vec::from_iter(class.rows.iter().map(|row| row.learner.as_str())), ["Ann", "Ben"]);
    assert!(line_of("A\u{202d}nn").starts_with("Ann\t"));
    assert!(opened(zip(&[("Ce\u{202e}m/a.txt", b"Sorry")]))[0].starts_with("in.zip/Cem/a.txt "));
}
