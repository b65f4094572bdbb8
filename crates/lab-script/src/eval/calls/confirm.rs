//! Asks before a change, if `-Confirm` or `$ConfirmPreference` says so.

use std::cell::Cell;

use crate::bind::binding_error;
use crate::error::ErrorRecord;
use crate::eval::Machine;
use crate::value::Value;

const CHOICES: [&str; 4] = ["&Yes", "Yes to &All", "&No", "No to A&ll"];

impl Machine {
    /// The switch decides, otherwise the preference. Every change counts as one of medium impact.
    pub(crate) fn wants_confirmation(&self, switch: Option<&Value>) -> bool {
        switch.map_or_else(
            || matches!(self.frame.scope.value("ConfirmPreference").to_string().as_str(), "Low" | "Medium"),
            Value::is_true,
        )
    }

    /// Whether the user agrees. `for_all` keeps an answer that holds for the further objects too.
    pub(crate) async fn confirm(
        &mut self,
        what: &str,
        for_all: &Cell<Option<bool>>,
    ) -> Result<bool, ErrorRecord> {
        if let Some(agrees) = for_all.get() {
            return Ok(agrees);
        }
        if !self.state.has_prompts {
            let error =
                binding_error("ConfirmNotSupported", "The console cannot ask for confirmation here.".into());
            return Err(error.hint("Use -WhatIf to see what would be done.").into_gap());
        }
        self.transcript.write(what, true);
        let unanswered = self.unanswered.len();
        let choice = self.choose(&Value::list(CHOICES.map(Value::from).into()), 0).await?;
        // Enter takes the default, but the end of the input is no consent.
        if self.unanswered.len() > unanswered {
            return Ok(false);
        }
        for_all.set((choice % 2 == 1).then_some(choice < 2));
        Ok(choice < 2)
    }
}
