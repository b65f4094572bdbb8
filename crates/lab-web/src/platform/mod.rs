//! The browser: DOM, storage, clock and files. Nothing here knows a lab or a Yew component.
//!
//! Each assumption about the browser is made in one place:
//!
//! | File | Decides |
//! |---|---|
//! | `www/boot.js` | whether the lab can start, and the message if not; the prefix of storage keys; the crash page |
//! | `www/sw.js` | what is cached for offline use, and when the cache answers instead of the server |
//! | `browser.rs` | frames, hidden tabs, the clipboard, persistent storage |
//! | `switches.rs`, `state/embed.rs` | switches in the address; messages to a course page, such as the SCORM package |
//! | `storage.rs` | access to storage that may be full or blocked; the first release's keys |
//! | `crash.rs` | writing the run into the hidden crash page in advance, because a Wasm trap forces a reload |
//! | `state/autosave/` | when a run is saved, and what is dropped when storage is full |
//! | `app/flush.rs` | finishing pending renders before input is handled |
//! | `xtask/tools/one-file-start.js` | what replaces the server in `wolfpack.html` |

pub(crate) mod browser;
pub(crate) mod crash;
pub(crate) mod dom;
pub mod files;
pub(crate) mod image;
pub mod job;
pub mod pump;
pub(crate) mod site_file;
pub mod storage;
pub(crate) mod switches;
