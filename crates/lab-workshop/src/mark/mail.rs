//! Takes a saved mail or a mailbox apart.

use lab_shell::file_text;
use mail_parser::mailbox::mbox::MessageIterator;
use mail_parser::{HeaderName, MessageParser, MessagePart, PartKind};

use super::find;

/// A file's name within its container, and its bytes.
pub(super) type File = (String, Vec<u8>);

#[derive(Default)]
pub(super) struct Mail {
    /// The subject, the body and the attached texts.
    pub(super) text: String,
    /// Attached mails, and other attachments that may hold a hand-in.
    pub(super) files: Vec<File>,
}

/// Whether a file's name is that of a saved mail or a mailbox.
pub fn is_mail(name: &str) -> bool {
    [".eml", ".msg", ".mbox"].iter().any(|it| name.to_ascii_lowercase().ends_with(it))
}

/// The mails of a mailbox; `None` for any other file.
pub(super) fn split_mailbox(bytes: &[u8]) -> Option<Vec<File>> {
    let (first_line, rest) = bytes.split_at(bytes.iter().position(|byte| *byte == b'\n')? + 1);
    // The lines of a chat may begin with "From ", too.
    let has_sender = || MessageParser::default().parse_headers(rest).is_some_and(|it| it.from().is_some());
    (first_line.starts_with(b"From ") && (is_mime(rest) || has_sender())).then(|| {
        let mails = MessageIterator::new(bytes).flatten();
        (1..).zip(mails).map(|(number, mail)| (format!("mail {number}"), mail.unwrap_contents())).collect()
    })
}

/// A mail without these headers has nothing encoded, and is read as any other text.
fn is_mime(bytes: &[u8]) -> bool {
    MessageParser::default().parse_headers(bytes).is_some_and(|mail| {
        [HeaderName::ContentType, HeaderName::ContentTransferEncoding]
            .into_iter()
            .any(|it| mail.headers().contains(it))
    })
}

impl Mail {
    /// `None` if the file is no MIME mail.
    pub(super) fn read(bytes: &[u8]) -> Option<Self> {
        let message = MessageParser::default().parse(bytes).filter(|_| is_mime(bytes))?;
        let mut mail = Self::default();
        // A chat may hold hand-ins before a pasted mail, where they pass for headers.
        let head = message.root_part().raw_headers();
        mail.add_if_hand_in(&String::from_utf8_lossy(head));
        mail.add_if_hand_in(message.subject().unwrap_or_default());
        (1..).zip(message.root().parts()).for_each(|(number, part)| mail.add_part(number, part));
        // Mails that were joined into one file follow the last part of the first.
        let parts = message.root().parts().filter(|part| !part.is_multipart());
        let rest = bytes.get(parts.map(|part| part.offset_end() as usize).max().unwrap_or(bytes.len())..);
        let lines = rest.unwrap_or_default().split_inclusive(|byte| *byte == b'\n');
        let lines = lines.skip_while(|line| line.starts_with(b"--") || line.trim_ascii().is_empty());
        mail.add_file("next mail".into(), &lines.flatten().copied().collect::<Vec<u8>>());
        Some(mail)
    }

    fn add_part(&mut self, number: usize, part: MessagePart<'_>) {
        let name = part.attachment_name().map_or_else(|| format!("part {number}"), str::to_owned);
        let (kind, subtype) =
            part.content_type().map_or(("", ""), |it| (it.ctype(), it.subtype().unwrap_or_default()));
        let (bytes, problems) = part.decoded_checked();
        match part.kind() {
            PartKind::Multipart => (),
            PartKind::Message(inner) => self.files.push((name, inner.raw().into())),
            // Its link may be in what could not be decoded.
            _ if !problems.is_empty() && find("", &String::from_utf8_lossy(&bytes)).is_empty() => {
                self.files.push((name, bytes.into()));
            }
            // Mail programs attach UTF-16 without saying so, which leaves a zero beside each letter of a link.
            PartKind::Text | PartKind::Html => self
                .add_file(name, part.text().unwrap_or_default().replace(['\0', '\u{fffd}'], "").as_bytes()),
            // A logo or a signature.
            _ if kind == "image" || subtype.ends_with("-signature") => (),
            PartKind::Binary | PartKind::InlineBinary => self.add_file(name, &bytes),
        }
    }

    fn add_file(&mut self, name: String, bytes: &[u8]) {
        let is_container = bytes.starts_with(b"%PDF") || is_mime(bytes) || split_mailbox(bytes).is_some();
        match file_text::read(bytes) {
            Ok(file) if !is_container => self.text.extend([file.text.as_str(), "\n"]),
            _ => self.files.push((name, bytes.into())),
        }
    }

    fn add_if_hand_in(&mut self, text: &str) {
        if !find("", text).is_empty() {
            self.text.extend([text, "\n"]);
        }
    }
}
