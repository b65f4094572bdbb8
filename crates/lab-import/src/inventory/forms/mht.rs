//! A web page and its pictures in one MIME file (RFC 2557). Validation reports were saved so until 2012 R2.

use mail_parser::{Encoding, MessageParser, PartKind};

const HEAD_LINES: usize = 20;

/// The page, if the text is such a file and has encoded it.
pub(in crate::inventory) fn page(text: &str) -> Option<String> {
    text.lines().take(HEAD_LINES).find(|line| line.starts_with("MIME-Version:"))?;
    let message = MessageParser::new().parse(text)?;
    let page =
        message.parts().find(|it| matches!(it.kind(), PartKind::Html) && it.encoding() != Encoding::None)?;
    Some(page.text()?.replace("\r\n", "\n"))
}
