//! Cmdlets that ask the user.

use crate::cmdlet::prelude::*;
use crate::dotnet::credential::secure_string;

pub(super) const READ: Cmdlet<Run> = Cmdlet {
    name: "Read-Host",
    synopsis: "Asks for a line of text.",
    notes: &[
        "No simulated time passes during the prompt. If no input is left, the answer is empty and a warning appears. The third time this happens for one question, the script ends.",
    ],
    signature: &[
        Param::new("Prompt", Kind::Written, "The prompt text, to which a colon is added.").at(0).rest(),
        Param::new("AsSecureString", Kind::Switch, "Hides what is typed, and returns a SecureString."),
        Param::new("MaskInput", Kind::Switch, "Hides what is typed.").of_powershell_7(),
    ],
    examples: &[Example {
        script: "$node = 'HV1'\nif (-not $node) { $node = Read-Host 'Node to drain' }\n$node",
        output: "HV1",
    }],
    run: Run::Waits(|run| Box::pin(read(run))),
    ..BUILT_IN
};

async fn read(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let prompt = run.value("Prompt").map(|_| run.texts("Prompt").join(" ") + ": ").unwrap_or_default();
    let is_secure = run.flag("AsSecureString");
    let is_secret = is_secure || run.flag("MaskInput");
    let line = run.machine.read_line(&prompt, is_secret).await?;
    run.emit(if is_secure { secure_string(&line) } else { line.into() });
    Ok(())
}

pub(super) const PAUSE: Cmdlet<Run> = Cmdlet {
    name: "Pause",
    synopsis: "Waits for Enter. No simulated time passes.",
    signature: &[Param::new("Text", Kind::Any, "Ignored, as in PowerShell.").at(0).rest()],
    examples: &[Example {
        script: "$unattended = $true\nif (-not $unattended) { Pause }\n'done'",
        output: "done",
    }],
    run: Run::Waits(|run| Box::pin(run.wait_for_enter("Press Enter to continue...: "))),
    ..BUILT_IN
};

pub(super) const HOST: Cmdlet<Run> = Cmdlet {
    name: "Get-Host",
    synopsis: "Returns the console, which is also in $Host.",
    examples: &[Example { script: "(Get-Host).Version.Major", output: "5" }],
    run: Run::Now(|run| {
        run.emit(run.machine.state.console.clone());
        Ok(())
    }),
    ..BUILT_IN
};

impl Invocation<'_> {
    /// Waits for Enter, as `Pause` does.
    pub async fn wait_for_enter(&mut self, prompt: &str) -> Result<(), Stop> {
        self.machine.wait_for_enter(prompt).await?;
        Ok(())
    }

    /// Asks the user for a line. `None`: the console cannot prompt, or no input is left.
    pub async fn ask(&mut self, prompt: &str, is_secret: bool) -> Option<String> {
        self.machine.ask(prompt, is_secret).await
    }
}
