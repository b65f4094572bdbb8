//! One run of a cmdlet: its input, and what it may do.

use std::any::Any;
use std::rc::Rc;

use crate::bind::Bound;
use crate::cmdlet::prelude::*;
use crate::eval::calls::pipeline::{Stage, operation};
use crate::eval::held::Held;
use crate::eval::stream::{Action, Message, Sink, Stream};
use crate::eval::{Code, Machine};
use crate::files::Files;
use crate::host::Host;
use crate::lex::Span;
use crate::meter::Meter;
use crate::parse::ScriptBlock;
use crate::value::{DateTime, shown_bytes};

/// Which run of a cmdlet this is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// Before the first object.
    Begin,
    /// For one object, or for none at the head of a pipeline.
    Process,
    /// After the last object.
    End,
}

/// One run of a cmdlet. Its results are passed on when it ends: messages, then errors, then output.
pub struct Invocation<'i> {
    pub(crate) machine: &'i mut Machine,
    stage: &'i Stage,
    pub cmdlet: &'static Cmdlet,
    pub(super) bound: Bound,
    phase: Phase,
    input: Vec<Value>,
    memory: Option<Box<dyn Any>>,
    messages: Vec<(Message, Action)>,
    pub errors: Vec<ErrorRecord>,
    pub(super) output: Vec<Value>,
    shown: Vec<Value>,
    /// Whether this invocation has an entry in [`Machine::held`].
    is_holding: bool,
    /// Why the pipeline stops after this run.
    stop: Option<Stop>,
}

impl<'i> Invocation<'i> {
    pub(crate) fn new(
        machine: &'i mut Machine,
        stage: &'i Stage,
        cmdlet: &'static Cmdlet,
        bound: Bound,
        phase: Phase,
        input: Vec<Value>,
    ) -> Self {
        let (messages, errors, output, shown) = Default::default();
        Invocation {
            machine,
            stage,
            cmdlet,
            bound,
            phase,
            input,
            memory: stage.memory.take(),
            messages,
            errors,
            output,
            shown,
            is_holding: false,
            stop: None,
        }
    }

    /// Ends the run, and passes on its results.
    pub async fn finish(&mut self, result: Result<(), Stop>) -> Result<(), Stop> {
        if self.is_holding {
            let results = std::mem::take(&mut self.output);
            self.stop = Box::pin(self.machine.put_held(results, &self.stage.out)).await.err();
        }
        match result {
            Err(Stop::Error(error)) => self.errors.push(*error),
            other => other?,
        }
        if self.errors.iter().any(|it| it.category == Category::ObjectNotFound)
            && self.machine.asks_before(self.cmdlet, &self.bound.common)
        {
            let what = "The lab asks for confirmation before it looks for the target.";
            self.gap(what, "Windows may fail without asking.");
        }
        self.stage.memory.set(self.memory.take());
        if !(self.messages.is_empty() && self.errors.is_empty() && self.shown.is_empty()) {
            Box::pin(self.flush_messages()).await?;
        }
        for value in std::mem::take(&mut self.output) {
            self.machine.put(value, &self.stage.out).await?;
        }
        self.stop.take().map_or(Ok(()), Err)
    }

    /// Collects the results of a remote block. If they are piped, its messages wait with them.
    pub(super) fn remote_collector(&mut self) -> Sink {
        if matches!(self.stage.out, Sink::Collect(_) | Sink::Nowhere) && self.machine.held.is_empty() {
            return Sink::collector();
        }
        let own = if self.is_holding { self.machine.held.pop() } else { None };
        let mut held = own.unwrap_or_else(Held::new);
        let sink = held.sink_after(self.output.len());
        self.machine.held.push(held);
        self.is_holding = true;
        sink
    }

    pub(super) async fn flush_messages(&mut self) -> Result<(), Stop> {
        for (message, action) in std::mem::take(&mut self.messages) {
            self.machine.write_message(message, action).await?;
        }
        for mut error in std::mem::take(&mut self.errors) {
            error.span.get_or_insert(self.span());
            self.machine.frame.locate(&mut error, Some(self.cmdlet.name));
            if error.ends != Ends::Nothing {
                return Err(self.machine.escalate_if_vital(self.cmdlet, error).into());
            }
            self.machine.report(error, self.bound.common.action(Stream::Error, self.machine)).await?;
        }
        self.machine.put_items(Some(Value::list(std::mem::take(&mut self.shown))), &Sink::Console).await
    }

    /// Where the command stands in the script.
    pub fn span(&self) -> Span {
        self.stage.span
    }

    /// Which run this is, for [`super::Input::Stream`].
    pub fn phase(&self) -> Phase {
        self.phase
    }

    /// Whether it has a preceding pipeline stage.
    pub fn is_piped(&self) -> bool {
        self.stage.has_input
    }

    /// Warns of what matters only to a script that is taken to Windows, so a typed line gets no warning.
    pub fn warn_script_file(&mut self, text: &str) {
        self.machine.warn_script_file(text);
    }

    /// Whether such a cmdlet comes later in the pipeline.
    pub fn is_piped_to(&self, fits: fn(&Cmdlet) -> bool) -> bool {
        self.stage.out.leads_to(fits)
    }

    /// Whether its output goes straight to `Where-Object`.
    pub fn is_filtered(&self) -> bool {
        self.stage.out.is_filter()
    }

    /// Whether its output goes straight to another command.
    pub(crate) fn is_piped_on(&self) -> bool {
        matches!(self.stage.out, Sink::Stage(_))
    }

    /// Whether its output goes straight to the console.
    pub fn is_printed(&self) -> bool {
        matches!(self.stage.out, Sink::Console)
    }

    pub fn input(&self) -> &[Value] {
        &self.input
    }

    /// The object or the items of the list that a parameter was given, before they became names.
    pub fn originals(&self, name: &str) -> Vec<Value> {
        match self.bound.originals.iter().find(|(param, _)| *param == name) {
            Some((_, Value::List(list))) => list.borrow().items.clone(),
            other => Vec::from_iter(other.map(|(_, object)| object.clone())),
        }
    }

    /// Takes what came down the pipeline. At its head, that is the value of `-InputObject` as one item.
    pub fn take_input(&mut self) -> Vec<Value> {
        let is_due = self.phase == Phase::Process || self.cmdlet.input == super::Input::All;
        if !self.stage.has_input && is_due && self.takes("InputObject") {
            return self.value("InputObject").cloned().into_iter().collect();
        }
        std::mem::take(&mut self.input)
    }

    /// State that the cmdlet keeps between its runs in one pipeline.
    pub fn memory<T: Default + 'static>(&mut self) -> &mut T {
        self.memory
            .get_or_insert_with(|| Box::new(T::default()))
            .downcast_mut()
            .expect("a cmdlet keeps one type")
    }

    /// Stops the earlier stages of the pipeline.
    pub(crate) fn enough(&mut self) {
        self.stop = Some(Stop::Enough(self.stage.at));
    }

    /// Yields one value to the next stage.
    pub fn emit(&mut self, value: impl Into<Value>) {
        self.output.push(value.into());
    }

    /// Sends a value straight to the console.
    pub fn show(&mut self, value: Value) {
        self.shown.push(value);
    }

    /// Writes a line as `Write-Host` does.
    pub fn host(&mut self, text: impl Into<String>) {
        self.write(text.into(), true);
    }

    pub(super) fn write(&mut self, text: String, ends_line: bool) {
        self.write_shown(Message { stream: Stream::Information, text, ends_line });
    }

    /// Writes a message whatever the preference for its stream is.
    pub(super) fn write_shown(&mut self, message: Message) {
        self.messages.push((message, Action::Continue));
    }

    pub(super) fn write_stream(&mut self, stream: Stream, text: String) {
        self.messages.push((
            Message { stream, text, ends_line: true },
            self.bound.common.action(stream, self.machine),
        ));
    }

    pub fn warn(&mut self, text: impl Into<String>) {
        self.write_stream(Stream::Warning, text.into());
    }

    /// A warning of the lab itself, which a script can neither silence nor catch.
    pub fn warn_once(&mut self, text: String) {
        self.machine.tree().warn_once(text);
    }

    /// Writes to the verbose stream.
    pub fn verbose(&mut self, text: impl Into<String>) {
        self.write_stream(Stream::Verbose, text.into());
    }

    /// Reports a non-terminating error; `-ErrorAction` decides at the end of the run.
    pub fn write_error(&mut self, error: ErrorRecord) {
        self.errors.push(error);
    }

    /// Whether it has reported an error under `-ErrorAction Stop`, and so must leave its other targets alone.
    pub fn is_stopping(&self) -> bool {
        !self.errors.is_empty() && self.bound.common.action(Stream::Error, self.machine) == Action::Stop
    }

    /// Reports a gap of the lab that is no error, and goes on. `what` and `hint` are sentences.
    pub fn gap(&mut self, what: impl Into<String>, hint: &str) {
        self.machine.gap(what.into(), hint, self.stage.span);
    }

    /// Reports a gap if this command stands in a script file, as soon as another statement of a file runs.
    pub fn gap_if_file_continues(&mut self, what: &str, hint: &str) {
        if self.machine.is_in_file() {
            let mut gap = ErrorRecord::gap("NotModelled", what).hint(hint).at(self.stage.span);
            gap.locate(&self.machine.frame.source, None);
            self.machine.gap_of_next_statement = Some(Box::new(gap));
        }
    }

    /// Call this after the last of `count` objects, if Windows may list more. It is a gap, unless the script has only
    /// looked for one object and found it, by a pattern or with `Where-Object`.
    pub fn end_partial_list(&mut self, count: usize, what: &'static str, hint: &'static str) {
        if self.is_filtered() {
            self.emit(Object::custom().live(crate::gap::EndOfPartialList(what, hint)));
        } else if count != 1 {
            self.gap(what, hint);
        }
    }

    /// Reports the gap of an object that Windows would also yield, unless `Where-Object` would drop it at once.
    /// Only that cmdlet ever gets the stand-in.
    pub fn leave_out(&mut self, stand_in: crate::Object, what: &'static str, hint: &'static str) {
        if self.is_filtered() {
            self.emit(stand_in.live(crate::gap::LeftOut(what, hint)));
        } else {
            self.gap(what, hint);
        }
    }

    /// Call this before listing all properties of a value. It is no gap, because what is listed is true.
    pub(crate) fn warn_if_partial(&mut self, value: &Value) {
        let Value::Object(object) = value else { return };
        // Scripts use this parameter to drop what remoting has added.
        let excludes = self.takes("ExcludeProperty") && self.value("ExcludeProperty").is_some();
        if object.borrow().is_model && !value.is_lab_only() {
            self.warn_once("The lab lists only the properties that it models. Windows may have more.".into());
        } else if object.borrow().distance == crate::value::Distance::Result && !excludes {
            self.warn_once(
                "On Windows, the result of a remote block or a job lists more properties, such as RunspaceId."
                    .into(),
            );
        }
    }

    /// With `-WhatIf`, prints what would be done to the target and returns false. `-Verbose` prints it too.
    pub fn should_process(&mut self, target: &str) -> bool {
        self.should_do(self.cmdlet.name, target)
    }

    /// The same for an action with a name of its own, such as `Copy File` (facts: powershell §3).
    pub(crate) fn should_do(&mut self, action: &str, target: &str) -> bool {
        let what_if = self.is_what_if();
        if what_if {
            self.host(format!("What if: {}", operation(action, target)));
        } else if self.names_actions() {
            self.verbose(operation(action, target));
        }
        !what_if
    }

    /// For a command without `-WhatIf`, which acts whatever `$WhatIfPreference` says.
    pub fn ignore_what_if(&mut self) {
        self.bound.common.replace("WhatIf", false.into());
    }

    /// Whether `-WhatIf` or its preference is set.
    pub fn is_what_if(&self) -> bool {
        self.machine.is_what_if(&self.bound.common)
    }

    pub(crate) fn names_actions(&self) -> bool {
        self.bound.common.get("Verbose").is_some_and(Value::is_true)
    }

    pub fn width(&self) -> usize {
        self.machine.state.width
    }

    /// The script's remaining budget.
    pub fn meter(&mut self) -> &mut Meter {
        &mut self.machine.meter
    }

    /// Charges steps for work in proportion to something large.
    pub fn charge(&mut self, steps: usize) -> Result<(), ErrorRecord> {
        self.meter().charge(steps as u64)
    }

    pub(crate) fn charge_shown(&mut self, values: &[Value]) -> Result<(), ErrorRecord> {
        values.iter().try_for_each(|value| self.charge(1 + shown_bytes(value) / 16))
    }

    /// Drive C:.
    pub fn files(&mut self) -> &mut Files {
        &mut self.machine.state.session.files
    }

    /// The host's clock.
    pub fn now(&self) -> DateTime {
        self.machine.state.host.now()
    }

    /// The state of the console's random numbers.
    pub fn random(&mut self) -> &mut u64 {
        &mut self.machine.state.session.random
    }

    /// The host, for its own cmdlets.
    pub fn outside<H: Host>(&self) -> &H {
        self.machine.state.host()
    }

    /// The host, to change it.
    pub fn outside_mut<H: Host>(&mut self) -> &mut H {
        self.machine.state.host_mut()
    }

    pub fn variable(&self, name: &str) -> Value {
        self.machine.frame.scope.value(name)
    }

    /// Parses a script, or the commands of a pasted transcript.
    ///
    /// # Errors
    /// The first mistake of syntax.
    pub fn parse(&self, source: &str) -> Result<ScriptBlock, ErrorRecord> {
        self.machine.state.parse(source)
    }

    /// Sets `$LASTEXITCODE`, as a program does.
    pub fn set_exit_code(&mut self, code: i64) {
        self.machine.set_exit_code(code);
    }

    /// Gives a variable another value until the returned guard is dropped.
    pub fn shadow(&mut self, name: &'static str, value: Value) -> crate::eval::Shadow {
        self.machine.frame.scope.shadow(name, value)
    }

    /// For the rest of this run, a mistake ends the block that it calls, as inside `try`.
    pub fn catch_mistakes(&mut self) {
        self.machine.frame.is_caught = true;
    }

    /// Whether it runs inside `try`.
    pub fn is_caught(&self) -> bool {
        self.machine.frame.is_caught
    }

    /// Whether the host runs the script in slices.
    pub fn is_sliced(&self) -> bool {
        self.machine.is_sliced()
    }

    /// Suspends the script if its slice is over. `permille` says how far the wait has come.
    pub async fn yield_now(&mut self, permille: u32) {
        if self.machine.is_over() == Some(true) {
            self.machine.pause(permille).await;
        }
    }

    /// Runs a block in the caller's scope with `$_` set, and returns what it yields.
    pub async fn call(&mut self, block: &Rc<Code>, item: Value) -> Result<Vec<Value>, Stop> {
        self.machine.call(block, item).await
    }

    /// Like [`Self::call`], but the output goes straight to the next stage.
    pub(super) async fn pass(&mut self, block: &Code, item: Value) -> Result<(), Stop> {
        self.machine.call_into(block, item, &self.stage.out).await
    }

    /// Runs a block in a scope of its own, where this cmdlet's `-ErrorAction` applies.
    pub async fn invoke(&mut self, block: &Code, args: &[Value]) -> Result<Vec<Value>, Stop> {
        let action =
            self.bound.common.get("ErrorAction").map(|action| ("ErrorActionPreference", action.clone()));
        self.machine.invoke(block, args, action).await
    }

    /// Runs a block and pipes its output to the next stage. With `is_here` it runs in the caller's scope, which keeps the
    /// variables that it sets. `break` and `exit` end only the block.
    pub async fn invoke_piped(
        &mut self,
        block: &Code,
        args: &[Value],
        is_here: bool,
    ) -> Result<(), ErrorRecord> {
        // A `return` in the block is not that of a method around it.
        let out = if matches!(self.stage.out, Sink::Method(_)) { &Sink::Nowhere } else { &self.stage.out };
        match self.invoke_into(block, args, is_here, out).await.err() {
            stop @ Some(Stop::Downstream(..)) => self.stop = stop,
            other => other.and_then(Stop::into_error).map_or(Ok(()), Err)?,
        }
        Ok(())
    }

    async fn invoke_into(
        &mut self,
        block: &Code,
        args: &[Value],
        is_here: bool,
        sink: &Sink,
    ) -> Result<(), Stop> {
        let scope = self.machine.scope_for(block, is_here, false);
        let _own = ["args", "PSBoundParameters", "MyInvocation", "PSCmdlet"]
            .map(|name| is_here.then(|| self.shadow(name, self.machine.frame.scope.value(name))));
        let action = self.bound.common.get("ErrorAction").cloned();
        let _action = action.map(|action| scope.shadow("ErrorActionPreference", action));
        self.machine.invoke_in(None, block, args, scope, sink).await
    }

    /// Runs what [`Host::method_script`] gives.
    pub async fn run_as_method(&mut self, script: &str, args: &[Value]) -> Result<Value, Stop> {
        self.machine.run_as_method(script, &Value::Null, args).await
    }

    /// Runs a script without showing its output. After an error, `should_continue` says whether the next statement runs.
    pub async fn play(
        &mut self,
        script: &ScriptBlock,
        should_continue: &mut dyn FnMut(&ErrorRecord) -> bool,
    ) -> Result<(), Stop> {
        for statement in &script.end {
            match self.machine.statement(statement, &script.end, &Sink::Nowhere).await {
                Err(Stop::Error(error)) if should_continue(&error) => (),
                other => other?,
            }
            self.yield_now(0).await;
        }
        Ok(())
    }

    /// `$item.name`, as a script gets it.
    pub async fn member(&mut self, item: &Value, name: &str) -> Result<Value, Stop> {
        let _action = self
            .bound
            .common
            .get("ErrorAction")
            .cloned()
            .map(|action| self.shadow("ErrorActionPreference", action));
        let span = Some(self.span());
        match self.machine.property(item, name, span).await {
            // Strict mode is about what scripts write, not about cmdlets.
            Err(Stop::Error(error)) if error.id == "PropertyNotFoundStrict" => Ok(Value::Null),
            found => Ok(found?.unwrap_or_default()),
        }
    }

    /// A copy of an object in which script and alias properties are plain values.
    pub async fn settled(&mut self, item: Value) -> Result<Value, Stop> {
        self.machine.settled(item).await
    }
}
