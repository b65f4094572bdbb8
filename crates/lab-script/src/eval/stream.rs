//! Where output and messages go.

use std::rc::Rc;

use super::calls::pipeline::Stage;
use super::scope::Scope;
use super::{Machine, Stop, invalid};
use crate::error::{Ends, ErrorRecord};
use crate::transcript::Item;
use crate::value::{List, Object, Shared, Value, shown_bytes};

/// Stands for the number of the pipeline that has sent a remote block.
pub(super) const CALLER: u32 = u32::MAX;

/// Where values go.
#[derive(Clone)]
pub(crate) enum Sink {
    Console,
    /// The console, for a block on the named machine; and whether its results show that name.
    Remote(Rc<str>, bool),
    Nowhere,
    /// The errors of a remote block whose caller stops at the first one.
    StoppingCaller,
    Collect(Shared<List>),
    Stage(Rc<Stage>),
    /// Inside a method, where only `return` gets through.
    Method(Rc<Sink>),
    /// `-OutVariable`.
    Tee(Shared<List>, Rc<Sink>),
    /// `-PipelineVariable`.
    Name(Scope, Rc<str>, Rc<Sink>),
}

impl Sink {
    pub(crate) fn collector() -> Sink {
        Sink::Collect(Shared::new(List::default()))
    }

    pub(crate) fn take(&self) -> Vec<Value> {
        if let Sink::Collect(list) = self { std::mem::take(&mut list.borrow_mut().items) } else { Vec::new() }
    }
}

/// The streams beside the output, with their numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Stream {
    Error = 2,
    Warning,
    Verbose,
    Debug,
    Information,
}

impl Stream {
    pub(crate) const ALL: [Stream; 5] =
        [Stream::Error, Stream::Warning, Stream::Verbose, Stream::Debug, Stream::Information];

    /// The common parameter and the variable that say what becomes of its messages.
    pub(crate) fn preference(self) -> (&'static str, &'static str) {
        match self {
            Stream::Error => ("ErrorAction", "ErrorActionPreference"),
            Stream::Warning => ("WarningAction", "WarningPreference"),
            Stream::Verbose => ("Verbose", "VerbosePreference"),
            Stream::Debug => ("Debug", "DebugPreference"),
            Stream::Information => ("InformationAction", "InformationPreference"),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Action {
    Continue,
    Silent,
    Ignore,
    Stop,
}

impl Action {
    pub(crate) fn of(preference: &Value) -> Action {
        match preference.to_string().to_ascii_lowercase().as_str() {
            "silentlycontinue" | "0" | "false" => Action::Silent,
            "ignore" | "4" => Action::Ignore,
            "stop" | "1" => Action::Stop,
            _ => Action::Continue,
        }
    }
}

/// The redirections in force; later ones win.
#[derive(Clone, Default)]
pub(super) struct Routes {
    pub(super) redirected: Vec<(Stream, Sink)>,
    /// `-ErrorVariable` and the like.
    pub(super) recorded: Vec<(Stream, Shared<List>)>,
}

impl Routes {
    pub(super) fn sink(&self, stream: Stream) -> Option<Sink> {
        self.redirected.iter().rfind(|(of, _)| *of == stream).map(|(_, sink)| sink.clone())
    }

    pub(super) fn record(&self, stream: Stream, record: &Value) {
        let lists = self.recorded.iter().filter(|(of, _)| *of == stream);
        lists.for_each(|(_, list)| list.borrow_mut().items.push(record.clone()));
    }
}

/// Text for the user, not for the pipeline.
#[derive(Clone)]
pub(crate) struct Message {
    pub(crate) stream: Stream,
    pub(crate) text: String,
    pub(crate) ends_line: bool,
}

impl Message {
    pub(crate) fn print_on(self, transcript: &mut crate::transcript::Transcript) {
        match self.stream {
            Stream::Error | Stream::Warning => transcript.push_item(Item::Warning(self.text)),
            Stream::Verbose => transcript.push_item(Item::Verbose(self.text)),
            Stream::Debug => transcript.write(&format!("DEBUG: {}", self.text), true),
            Stream::Information => transcript.write(&self.text, self.ends_line),
        }
    }
}

impl Machine {
    pub(crate) fn preference(&self, stream: Stream) -> Action {
        Action::of(&self.frame.scope.value(stream.preference().1))
    }

    pub(crate) async fn put(&mut self, value: Value, mut sink: &Sink) -> Result<(), Stop> {
        self.meter.charge(1)?;
        self.refresh(&value);
        let value = self.expand_brief(value);
        loop {
            match sink {
                Sink::Console => return Box::pin(self.show(value)).await,
                Sink::Remote(name, is_shown) => {
                    let value = self.with_computer_name(&value, name, *is_shown);
                    return Box::pin(self.show(value)).await;
                }
                Sink::Nowhere | Sink::Method(_) => return Ok(()),
                Sink::StoppingCaller => {
                    let error = super::errors::error_from(&value).ending(Ends::Script);
                    return Err(Stop::Downstream(CALLER, Box::new(error.into())));
                }
                Sink::Collect(list) => {
                    list.borrow_mut().items.push(value);
                    return Ok(());
                }
                Sink::Stage(stage) => return self.feed(stage, value).await,
                Sink::Tee(list, next) => {
                    list.borrow_mut().items.push(value.clone());
                    sink = next;
                }
                Sink::Name(scope, name, next) => {
                    scope.define(name, value.clone());
                    sink = next;
                }
            }
        }
    }

    /// Sends a value, or the items of a collection one by one.
    pub(crate) async fn put_items(&mut self, value: Option<Value>, sink: &Sink) -> Result<(), Stop> {
        let source = value.clone().filter(|it| matches!(it, Value::List(_))).unwrap_or_default();
        let revision = source.revision();
        for item in unrolled(value) {
            self.put(item, sink).await?;
            super::control::check_unchanged(&source, revision)?;
        }
        Ok(())
    }

    /// Records that were redirected to the output appear in their original style.
    async fn show(&mut self, value: Value) -> Result<(), Stop> {
        self.meter.charge(4 + shown_bytes(&value) as u64 / 16)?;
        self.state.has_used_missing_value |= value.is_null();
        if handle_of::<ErrorRecord>(&value).is_some() || handle_of::<Message>(&value).is_some() {
            self.print_in_turn(value);
        } else if !value.is_null() {
            self.print_held();
            let value = self.settled(value).await?;
            self.check_columns(&value);
            self.check_shown(&value);
            self.check_time_span(&value);
            self.transcript.put(value);
            self.transcript.charge(&mut self.meter)?;
        }
        Ok(())
    }

    pub(crate) async fn write_message(&mut self, message: Message, action: Action) -> Result<(), Stop> {
        self.meter.text(64 + message.text.len())?;
        let (stream, text) = (message.stream, Value::from(message.text.as_str()));
        let property = if stream == Stream::Information { "MessageData" } else { "Message" };
        let record = Object::new(format!("System.Management.Automation.{stream:?}Record"))
            .with(property, text.clone());
        let record = record.shown_as(message.text.as_str()).live(message).into();
        self.frame.routes.record(stream, &record);
        let is_shown = matches!(action, Action::Continue | Action::Stop);
        match self.frame.routes.sink(stream) {
            Some(sink) if is_shown || stream == Stream::Information => self.put(record, &sink).await?,
            None if is_shown => self.print_in_turn(record),
            _ => (),
        }
        if action == Action::Stop {
            let why = format!(
                "The running command stopped because the preference variable \"{}\" or common parameter is set to Stop: {text}",
                stream.preference().1
            );
            return Err(invalid("ActionPreferenceStop", why).ending(Ends::Script).into());
        }
        Ok(())
    }

    /// Writes the host's warning about the property that was just set.
    pub(super) async fn write_host_warning(&mut self) -> Result<(), Stop> {
        let Some(text) = self.state.host_warning.take() else { return Ok(()) };
        let message = Message { stream: Stream::Warning, text, ends_line: true };
        Box::pin(self.write_message(message, self.preference(Stream::Warning))).await
    }

    pub(super) fn print_record(&mut self, record: &Value) {
        if let Some(error) = handle_of::<ErrorRecord>(record) {
            self.transcript.error(error);
        } else if let Some(message) = handle_of::<Message>(record) {
            self.print(message);
        }
    }

    pub(crate) fn print(&mut self, message: Message) {
        message.print_on(&mut self.transcript);
    }
}

/// The items that a pipeline gets from a value. `$null` is one item.
pub(crate) fn unrolled(value: Option<Value>) -> Vec<Value> {
    match value {
        None => Vec::new(),
        Some(Value::Null) => vec![Value::Null],
        Some(value) => value.into_items(),
    }
}

/// The value of a pipeline that yielded these.
pub(super) fn pipeline_value(values: Vec<Value>) -> Option<Value> {
    (!values.is_empty()).then(|| Value::from_output(values))
}

/// An object's handle, if it is a `T`.
pub(crate) fn handle_of<T: Clone + 'static>(value: &Value) -> Option<T> {
    if let Value::Object(object) = value { object.borrow().handle().cloned() } else { None }
}
