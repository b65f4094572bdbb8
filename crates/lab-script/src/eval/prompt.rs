//! Questions for the user. The script is suspended until the host has an answer.

use super::stream::{Message, Stream};
use super::{Machine, invalid};
use crate::error::{Category, ErrorRecord};
use crate::transcript::without_colours;

/// A script that asks the same question more often than this without an answer is taken to be in a menu loop.
const MAX_REPEATS: usize = 2;
/// The same for questions that differ, and for pauses.
const MAX_UNANSWERED: usize = 100;

/// What a suspended script wants to know.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    prompt: String,
    is_secret: bool,
}

impl Question {
    /// The text in front of the answer, such as `Node: `. It is in no [`crate::Item`], and neither is the answer.
    pub fn prompt(&self) -> &str {
        &self.prompt
    }

    /// Whether the answer should be hidden while it is typed.
    pub fn is_secret(&self) -> bool {
        self.is_secret
    }
}

impl Machine {
    /// Asks for a line. `None`: the console cannot prompt, or no input is left.
    pub(crate) async fn ask(&mut self, prompt: &str, is_secret: bool) -> Option<String> {
        if !self.state.has_prompts {
            return None;
        }
        self.print_held();
        // `Write-Host -NoNewline` before a question begins its prompt.
        let prompt = without_colours(&self.transcript.take_begun()) + prompt;
        self.flush_output();
        self.status.borrow_mut().question = Some(Question { prompt: prompt.clone(), is_secret });
        self.pause(0).await;
        let answer = self.status.borrow_mut().answer.take();
        self.log(&[&prompt, answer.as_deref().filter(|_| !is_secret).unwrap_or_default(), "\n"].concat());
        answer
    }

    /// Asks for a line. At the end of the input the line is empty, as in PowerShell, and a warning says so.
    pub(crate) async fn read_line(&mut self, prompt: &str, is_secret: bool) -> Result<String, ErrorRecord> {
        if let Some(line) = self.ask(prompt, is_secret).await {
            return Ok(line);
        }
        self.continue_without_answer(prompt, MAX_REPEATS)?;
        let text = format!("No input is left, so the answer to {} is empty.", quote_prompt(prompt));
        self.print(Message { stream: Stream::Warning, text, ends_line: true });
        Ok(String::new())
    }

    /// Waits for Enter, and returns what was typed before it. At the end of the input the script goes on.
    pub(crate) async fn wait_for_enter(&mut self, prompt: &str) -> Result<String, ErrorRecord> {
        match self.ask(prompt, false).await {
            Some(line) => Ok(line),
            None => self.continue_without_answer(prompt, MAX_UNANSWERED).map(|()| String::new()),
        }
    }

    /// Ends a script that would ask for ever. `catch` cannot stop that.
    fn continue_without_answer(&mut self, prompt: &str, max_repeats: usize) -> Result<(), ErrorRecord> {
        let repeats = self.unanswered.iter().filter(|asked| *asked == prompt).count();
        if repeats >= max_repeats || self.unanswered.len() >= MAX_UNANSWERED {
            let message = format!("The script keeps asking {}, but no input is left.", quote_prompt(prompt));
            return Err(ErrorRecord::mistake(Category::LimitsExceeded, "EndOfInput", message).hint(
                "Provide one line of input for each question, including the choice that exits a menu.",
            ));
        }
        self.unanswered.push(prompt.to_owned());
        if self.state.has_prompts {
            return Ok(());
        }
        Err(invalid("CannotPrompt", format!("The console cannot ask {} here.", quote_prompt(prompt)))
            .hint("Put the answer into a variable."))
    }
}

/// A prompt as a part of a sentence.
fn quote_prompt(prompt: &str) -> String {
    match prompt.trim().trim_end_matches(':') {
        "" => "its question".to_owned(),
        words => format!("'{words}'"),
    }
}
