//! Pipelines: each object passes through all stages before the next one starts.

use std::any::Any;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

use super::command::{Callee, Function};
use crate::bind::{Bound, Common, bind_object, check_required};
use crate::cmdlet::{Cmdlet, Input, Invocation, Phase, Trait};
use crate::error::{Ends, ErrorRecord};
use crate::eval::state::array_list;
use crate::eval::stream::{Sink, Stream};
use crate::eval::{Frame, Machine, Stop, Task};
use crate::format::render_spaced;
use crate::lex::Span;
use crate::parse::ast::{Pipeline, Redirection};
use crate::value::{List, Shared, Value};

/// A stage takes the stack of this many expressions.
const STAGE_DEPTH: u32 = 2;

/// One command of a running pipeline.
pub(crate) struct Stage {
    pipeline: u32,
    pub(crate) at: usize,
    pub(crate) has_input: bool,
    pub(crate) span: Span,
    pub(crate) out: Sink,
    callee: Callee,
    frame: Frame,
    has_begun: Cell<bool>,
    has_failed: Cell<bool>,
    /// The answer to `-Confirm` that holds for all objects.
    confirmed: Cell<Option<bool>>,
    /// Input for a command that takes all of it at the end.
    waiting: RefCell<Vec<Value>>,
    pub(crate) memory: Cell<Option<Box<dyn Any>>>,
}

impl Sink {
    pub(crate) fn is_filter(&self) -> bool {
        matches!(self, Sink::Stage(stage) if matches!(stage.callee, Callee::Cmdlet(it, _) if it.has(Trait::Filters)))
    }

    pub(crate) fn leads_to(&self, fits: fn(&Cmdlet) -> bool) -> bool {
        let mut sink = self;
        loop {
            sink = match sink {
                Sink::Stage(stage) if matches!(stage.callee, Callee::Cmdlet(it, _) if fits(it)) => {
                    return true;
                }
                Sink::Stage(stage) => &stage.out,
                Sink::Tee(_, next) | Sink::Name(.., next) => next,
                Sink::Console
                | Sink::Remote(..)
                | Sink::Nowhere
                | Sink::StoppingCaller
                | Sink::Collect(_)
                | Sink::Method(_) => {
                    return false;
                }
            };
        }
    }
}

/// Output on its way to a file.
struct ToFile {
    path: String,
    appends: bool,
    sink: Sink,
}

impl Machine {
    pub(crate) async fn pipeline(&mut self, pipeline: &Pipeline, sink: &Sink) -> Result<(), Stop> {
        self.pipelines = self.pipelines.wrapping_add(1);
        let (id, mut files) = (self.pipelines, Vec::new());
        self.meter.enter(STAGE_DEPTH)?;
        let stages = Box::pin(self.stages(id, pipeline, sink, &mut files)).await;
        self.meter.leave(STAGE_DEPTH);
        let stages = stages?;
        let mut result = self.start(pipeline, &stages, sink, &mut files).await;
        let mut next = 0;
        let result = loop {
            match result.map_err(|stop| match stop {
                Stop::Downstream(of, stop) if of == id => *stop,
                other => other,
            }) {
                Ok(()) => (),
                Err(Stop::Enough(at)) => next = next.max(at),
                failed => break failed,
            }
            let Some(stage) = stages.get(next) else { break Ok(()) };
            next += 1;
            result = self.enter(stage, Phase::End, None).await;
        };
        if result.is_err() {
            stages.iter().for_each(|stage| self.report_unwritten_input(stage));
        }
        self.failures += u32::from(stages.iter().any(|stage| stage.has_failed.get()));
        files.iter().try_for_each(|file| self.write_file(file))?;
        result
    }

    /// A cmdlet that writes a file waits for all its input, so an error before it loses what Windows has written.
    fn report_unwritten_input(&mut self, stage: &Stage) {
        if let Callee::Cmdlet(cmdlet, _) = stage.callee
            && !stage.waiting.borrow().is_empty()
            && cmdlet.has(Trait::WritesAsItReads)
        {
            let what = format!(
                "The lab discards the input that {} had received before the pipeline stopped.",
                cmdlet.name
            );
            self.gap(what, "On Windows, it is kept.", stage.span);
        }
    }

    /// Binds the commands from the first to the last, and connects them from the last to the first.
    async fn stages(
        &mut self,
        id: u32,
        pipeline: &Pipeline,
        sink: &Sink,
        files: &mut Vec<ToFile>,
    ) -> Result<Vec<Rc<Stage>>, Stop> {
        let has_input = |at| at > 0 || pipeline.first.is_some();
        let is_alone = pipeline.first.is_none() && pipeline.commands.len() == 1;
        let mut callees = Vec::new();
        for (at, command) in pipeline.commands.iter().enumerate() {
            callees.push(
                self.callee(command, has_input(at), is_alone)
                    .await
                    .map_err(|stop| stop.at(command.name.span))?,
            );
        }
        let mut stages = Vec::new();
        for (at, (command, callee)) in pipeline.commands.iter().zip(callees).enumerate().rev() {
            let (mut frame, out) =
                self.redirect(&command.redirections, first_sink(&stages, sink), files).await?;
            let out = self.connect_variables(callee.common(), &mut frame, out);
            frame.line = command.name.span.line;
            if let Callee::Function(function) = &callee {
                frame.scope = function.scope.clone();
                frame.source = function.code.block.source.clone();
            }
            let (has_begun, confirmed, waiting, memory) = Default::default();
            stages.insert(
                0,
                Rc::new(Stage {
                    pipeline: id,
                    at,
                    has_input: has_input(at),
                    span: command.name.span,
                    out,
                    callee,
                    frame,
                    has_begun,
                    has_failed: Cell::new(false),
                    confirmed,
                    waiting,
                    memory,
                }),
            );
        }
        Ok(stages)
    }

    async fn redirect(
        &mut self,
        redirections: &[Redirection],
        mut out: Sink,
        files: &mut Vec<ToFile>,
    ) -> Result<(Frame, Sink), Stop> {
        let mut frame = self.frame.clone();
        // `2>&1` follows the output into its file, whichever is written first.
        let (to_files, merged): (Vec<_>, Vec<_>) = redirections.iter().partition(|it| it.file.is_some());
        for it in to_files.into_iter().chain(merged) {
            let sink = match &it.file {
                None => out.clone(),
                Some(file) => match self.value(file).await? {
                    Value::Null => Sink::Nowhere,
                    path => {
                        let sink = Sink::collector();
                        files.push(ToFile {
                            path: path.to_string(),
                            appends: it.appends,
                            sink: sink.clone(),
                        });
                        sink
                    }
                },
            };
            let streams = Stream::ALL
                .into_iter()
                .filter(|stream| it.stream.is_none_or(|number| number == *stream as u8));
            Rc::make_mut(&mut frame.routes).redirected.extend(streams.map(|stream| (stream, sink.clone())));
            if it.stream.is_none_or(|number| number == 1) {
                out = sink;
            }
        }
        Ok((frame, out))
    }

    fn write_file(&mut self, file: &ToFile) -> Result<(), ErrorRecord> {
        if self.frame.scope.value("WhatIfPreference").is_true() {
            let line = format!("What if: {}", operation("Output to File", &file.path));
            self.meter.text(64 + line.len())?;
            self.transcript.write(&line, true);
            return Ok(());
        }
        let values: Vec<Value> = file
            .sink
            .take()
            .into_iter()
            .map(|value| if value.type_name().ends_with("Record") { value.to_string().into() } else { value })
            .collect();

        let text: String = render_spaced(&values, self.state.width, &mut self.meter)?
            .into_iter()
            .map(|line| line + "\n")
            .collect();
        self.tree().write(&file.path, &text, file.appends)
    }

    /// Connects `-ErrorVariable` and similar parameters.
    fn connect_variables(&self, common: &Common, frame: &mut Frame, mut out: Sink) -> Sink {
        for (parameter, stream) in [
            ("ErrorVariable", Stream::Error),
            ("WarningVariable", Stream::Warning),
            ("InformationVariable", Stream::Information),
        ] {
            if let Some(name) = common.get(parameter) {
                Rc::make_mut(&mut frame.routes)
                    .recorded
                    .push((stream, self.list_variable(&name.to_string())));
            }
        }
        if let Some(name) = common.get("PipelineVariable") {
            out = Sink::Name(frame.scope.clone(), name.to_string().into(), Rc::new(out));
        }
        match common.get("OutVariable") {
            Some(name) => Sink::Tee(self.list_variable(&name.to_string()), Rc::new(out)),
            None => out,
        }
    }

    /// `+name` appends.
    fn list_variable(&self, name: &str) -> Shared<List> {
        let variable = crate::parse::scoped(name.trim_start_matches('+'));
        let scope = self.frame.scope.named(variable.scope);
        let earlier = name.starts_with('+').then(|| scope.value(&variable.name).into_items());
        let list = array_list(earlier.unwrap_or_default());
        scope.define(&variable.name, Value::List(list.clone()));
        list
    }

    /// Begins all stages, and sends the input through them.
    async fn start(
        &mut self,
        pipeline: &Pipeline,
        stages: &[Rc<Stage>],
        sink: &Sink,
        files: &mut Vec<ToFile>,
    ) -> Result<(), Stop> {
        let mut input = None;
        if let Some((first, redirections)) = &pipeline.first {
            let (frame, out) = self.redirect(redirections, first_sink(stages, sink), files).await?;
            let outer = std::mem::replace(&mut self.frame, frame);
            let value = self.evaluate(first).await;
            self.frame = outer;
            input = Some((value?, out));
        }
        for stage in stages.iter().filter(|stage| !stage.has_begun.replace(true)) {
            self.enter(stage, Phase::Begin, None).await?;
        }
        match (input, stages.first()) {
            (Some((value, out)), _) => self.put_items(value, &out).await,
            (None, Some(head)) => self.enter(head, Phase::Process, None).await,
            (None, None) => Ok(()),
        }
    }

    /// Sends one object into a stage.
    pub(crate) async fn feed(&mut self, stage: &Stage, value: Value) -> Result<(), Stop> {
        if self.count_iteration() {
            self.pause(0).await;
        }
        if !stage.has_begun.replace(true) {
            self.enter(stage, Phase::Begin, None).await?;
        }
        self.enter(stage, Phase::Process, Some(value)).await
    }

    /// Runs one phase of a stage in its own frame.
    fn enter<'t>(&'t mut self, stage: &'t Stage, phase: Phase, item: Option<Value>) -> Task<'t> {
        Box::pin(async move {
            self.meter.enter(STAGE_DEPTH)?;
            let outer = std::mem::replace(&mut self.frame, stage.frame.clone());
            let failures = self.failures;
            let result = match &stage.callee {
                Callee::Cmdlet(cmdlet, bound) => self.cmdlet_phase(stage, cmdlet, bound, phase, item).await,
                Callee::Function(function) => self.function_phase(stage, function, phase, item).await,
            };
            // An earlier stage that runs script code forgets the failures in it, and this one runs inside that code.
            stage.has_failed.set(stage.has_failed.get() || self.failures != failures);
            self.frame = outer;
            self.meter.leave(STAGE_DEPTH);
            result.map_err(|stop| match stop {
                Stop::Downstream(..) => stop,
                own => Stop::Downstream(stage.pipeline, Box::new(own.at(stage.span))),
            })
        })
    }

    async fn cmdlet_phase(
        &mut self,
        stage: &Stage,
        cmdlet: &'static Cmdlet,
        bound: &Bound,
        phase: Phase,
        item: Option<Value>,
    ) -> Result<(), Stop> {
        if let Some(item) = item.as_ref().filter(|_| uses_default_view(cmdlet, bound)) {
            self.check_shown(item);
        }
        let (bound, input) = match (cmdlet.input, phase, item) {
            (Input::All, _, Some(item)) => {
                stage.waiting.borrow_mut().push(current_snapshot(cmdlet, item));
                return Ok(());
            }
            (Input::All, Phase::End, _) => (bound.clone(), stage.waiting.take()),
            (Input::All, ..) | (Input::None | Input::Each, Phase::Begin | Phase::End, _) => return Ok(()),
            (_, _, None) => (bound.clone(), Vec::new()),
            (_, _, Some(item)) => match bind_object(cmdlet, bound, &item, stage.span) {
                Ok(mut bound) => {
                    for (name, code) in std::mem::take(&mut bound.delayed) {
                        let value = Value::from_output(self.call_in_child(&code, item.clone()).await?);
                        if let Err(error) = bound.set_delayed(cmdlet, name, value, stage.span) {
                            let action = bound.common.action(Stream::Error, self);
                            return Box::pin(self.report(error.ending(Ends::Nothing), action)).await;
                        }
                    }
                    (bound, vec![item])
                }
                Err(_) if item.is_null() => {
                    self.skip_null(cmdlet.name, stage.span);
                    return Ok(());
                }
                // The next object may fit.
                Err(error) => {
                    return Box::pin(
                        self.report(error.ending(Ends::Nothing), bound.common.action(Stream::Error, self)),
                    )
                    .await;
                }
            },
        };
        let may_come = stage.has_input && phase != Phase::Process;
        check_required(cmdlet, &bound, may_come).map_err(|error| self.escalate_if_vital(cmdlet, error))?;
        let acts = phase == Phase::Process || cmdlet.input == Input::All;
        if acts && self.asks_before(cmdlet, &bound.common) {
            let given = || {
                let mut params =
                    cmdlet.signature.iter().filter(|it| it.kind != crate::bind::signature::Kind::Switch);
                params.find_map(|param| bound.get(cmdlet, param.name))
            };
            let target = input.first().or_else(given).map(Value::to_string).unwrap_or_default();
            let what = operation(cmdlet.name, &target);
            if !Box::pin(self.confirm(&what, &stage.confirmed)).await? {
                return Ok(());
            }
        }
        cmdlet.run.start(Invocation::new(self, stage, cmdlet, bound, phase, input)).await
    }

    /// Sets `$LASTEXITCODE`. Any but 0 also makes `$?` false.
    pub(crate) fn set_exit_code(&mut self, code: i64) {
        self.frame.scope.set_exit_code(code.into());
        self.failures += u32::from(code != 0);
    }

    pub(crate) fn asks_before(&self, cmdlet: &Cmdlet, common: &Common) -> bool {
        cmdlet.changes && self.wants_confirmation(common.get("Confirm")) && !self.is_what_if(common)
    }

    pub(crate) fn is_what_if(&self, common: &Common) -> bool {
        common
            .get("WhatIf")
            .map_or_else(|| self.frame.scope.value("WhatIfPreference").is_true(), Value::is_true)
    }

    async fn function_phase(
        &mut self,
        stage: &Stage,
        function: &Function,
        phase: Phase,
        item: Option<Value>,
    ) -> Result<(), Stop> {
        let (block, scope) = (&function.code.block, &function.scope);
        if let Some(item) = &item {
            if let Err(stop) = Box::pin(self.bind_input(block, &function.binding, item)).await {
                let Stop::Error(error) = stop.at(stage.span) else { return Ok(()) };
                return Box::pin(self.report(error.ending(Ends::Nothing), self.preference(Stream::Error)))
                    .await;
            }
            stage.waiting.borrow_mut().push(item.clone());
        }
        let (body, suffix) = match (phase, &block.process) {
            (Phase::Begin, _) => (&block.begin, "<Begin>"),
            (Phase::Process, Some(process)) => (process, "<Process>"),
            (Phase::Process, None) => return Ok(()),
            (Phase::End, None) if block.begin.is_empty() => (&block.end, ""),
            (Phase::End, _) => (&block.end, "<End>"),
        };
        self.frame.begin_call(Some(suffix));
        let _place = scope.enter_file(&block.source);
        let _item = item.map(|item| scope.shadow("_", item));
        let _input = scope.shadow("input", Value::list(stage.waiting.take()));
        let failures = self.failures;
        let result = self.run_body(body, &stage.out).await;
        // Errors inside a function leave its caller's `$?` true (about_Automatic_Variables).
        self.failures = failures + u32::from(function.binding.has_written_error.get());
        match result {
            Err(Stop::Fail(error)) => Err(Stop::Error(error)),
            Err(Stop::Exit(code)) if function.is_file => {
                self.set_exit_code(code);
                Ok(())
            }
            other => other,
        }
    }
}

fn uses_default_view(cmdlet: &Cmdlet, bound: &Bound) -> bool {
    let takes_properties = cmdlet.signature.iter().any(|it| it.name == "Property");
    cmdlet.has(Trait::ShowsDefaultView) && !(takes_properties && bound.get(cmdlet, "Property").is_some())
}

fn first_sink(stages: &[Rc<Stage>], otherwise: &Sink) -> Sink {
    stages.first().map_or_else(|| otherwise.clone(), |stage| Sink::Stage(stage.clone()))
}

/// What `-WhatIf`, `-Confirm` and `-Verbose` say about a change.
pub(crate) fn operation(action: &str, target: &str) -> String {
    format!("Performing the operation \"{action}\" on target \"{target}\".")
}

/// Some cmdlets read each object as it arrives. Here they wait for all, and the script may change one meanwhile.
fn current_snapshot(cmdlet: &Cmdlet, item: Value) -> Value {
    match &item {
        Value::Object(it) if it.borrow().is_custom() && cmdlet.has(Trait::ReadsEachAtOnce) => {
            it.borrow().clone().into()
        }
        _ => item,
    }
}
