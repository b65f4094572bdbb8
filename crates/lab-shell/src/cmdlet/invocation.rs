//! One run of a cmdlet, with access to the lab.

use std::cell::OnceCell;
use std::ops::{Deref, DerefMut};

use lab_script::cmdlet as script;
use lab_script::eval::Stop;
use lab_units::{Bytes, ClusterId};
use lab_world::Focus;

use crate::cmdlet::prelude::*;
use crate::error::Ends;
use crate::host::Lab;
use crate::windows_view::blind;

/// One step of work in the lab takes about as long as this many script steps.
pub(super) const LAB_STEP: u64 = 5;

/// A cmdlet of the lab takes the stack of this many expressions.
const LAB_DEPTH: u32 = 40;
/// The part of that stack that stays in use while the rest of the pipeline runs, which may call the cmdlet again.
const PIPE_DEPTH: u32 = 8;

/// A cmdlet's progress with one target.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Progress {
    /// The lab has accepted no command for it yet.
    Asking,
    /// The lab has accepted a command.
    Given,
    /// The result is still to come, but waiting is turned off. That it cannot be read yet is not an error.
    Pending,
}

pub struct Invocation<'i> {
    script: script::Invocation<'i>,
    body: &'i Run,
    /// Reset for each target.
    pub(super) progress: Progress,
    /// Commands are only checked; see [`Self::check_then_do`].
    pub(super) is_trial: bool,
    /// The cluster and node to ask, if not the default ones.
    pub(super) focus: Option<Focus>,
    /// A cached copy of the lab with that focus.
    focused: OnceCell<Box<World>>,
    /// The machines that its parameters name, each with what the script has called it.
    pub(super) names_given: Vec<(HostId, String)>,
}

impl<'i> Deref for Invocation<'i> {
    type Target = script::Invocation<'i>;

    fn deref(&self) -> &Self::Target {
        &self.script
    }
}

impl DerefMut for Invocation<'_> {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.script
    }
}

impl<'i> Invocation<'i> {
    pub(super) fn new(script: script::Invocation<'i>, body: &'i Run) -> Self {
        Invocation {
            script,
            body,
            progress: Progress::Asking,
            is_trial: false,
            focus: None,
            focused: OnceCell::new(),
            names_given: Vec::new(),
        }
    }

    pub(crate) fn needs(&self, need: Need) -> bool {
        self.body.needs(need)
    }

    pub(super) async fn run(mut self) -> Result<(), Stop> {
        self.charge(4)?;
        if let Err(error) = self.check_offered().and_then(|()| super::guests::start_named_guests(&mut self)) {
            let error = self.as_shown(error);
            self.errors.push(error);
            return self.script.finish(Ok(())).await;
        }
        if !self.needs(Need::NamesAsGiven) {
            self.names_given = super::computer_names::replace_other_names(&mut self);
        }
        self.check_jobs_have_ended();
        super::own_host::check_own_host(&mut self);
        self.report_lab_only_parameters();
        self.check_what_if();
        super::windows::system::warn_of_credssp(&mut self);
        super::windows::system::tasks::check_tasks(&mut self);
        super::windows::common::report_unrelated_input(&mut self);
        let (commands, began) = (self.session().journal().len(), self.now());
        let events = self.session().log().len();
        let job_location = self.is_job().then(|| self.location());
        self.meter().enter(LAB_DEPTH)?;
        let result = self.run_with_needs(self.body).await;
        self.meter().leave(LAB_DEPTH);
        let has_acted = self.session().journal().len() > commands;
        if has_acted {
            self.warn_of_unknown_preference();
            self.warn_of_default_confirmation();
        }
        if self.cmdlet.changes && self.cmdlet.origin == super::Origin::Lab {
            self.outside_mut::<Lab>().script.needs_lab = true;
        }
        if has_acted || self.now() != began {
            for failed in lab_view::vm::failed_saves(self.session(), events) {
                self.warn(failed);
            }
            let is_blind = self.lab().is_blind;
            for missed in lab_explain::missed_faults(self.session(), events).into_iter().filter(|_| !is_blind)
            {
                self.warn(format!("{missed} Clear-LabFault cancels it."));
            }
            super::windows::system::tasks::check_triggers(&mut self);
        }
        if let Err(error) = result {
            self.write_error(error);
        }
        job_location.into_iter().for_each(|location| self.wrap_in_job(location, began));
        self.meter().enter(PIPE_DEPTH)?;
        let result = self.script.finish(Ok(())).await;
        self.meter().leave(PIPE_DEPTH);
        result
    }

    fn check_offered(&self) -> Result<(), ErrorRecord> {
        if self.lab().is_blind && !blind::offers(self.cmdlet) {
            Err(blind::refusal_of(self.cmdlet.name))
        } else {
            Ok(())
        }
    }

    fn as_shown(&self, error: ErrorRecord) -> ErrorRecord {
        if self.lab().is_blind { error.without_advice() } else { error }
    }

    fn report_lab_only_parameters(&mut self) {
        let cmdlet = self.cmdlet;
        for name in self.written_names().to_vec() {
            let mut all = cmdlet.signature.iter().filter_map(|param| param.lab_only);
            if let Some(lab_only) = all.find(|it| it.names.contains(&name)) {
                self.differs(
                    &format!("On Windows, {} has no parameter -{name}.", cmdlet.name),
                    lab_only.hint,
                );
            }
        }
    }

    /// Programs and many cmdlets have no `-WhatIf` on Windows, and make their change in a dry run too.
    fn check_what_if(&mut self) {
        let cmdlet = self.cmdlet.name;
        if !self.cmdlet.changes || self.cmdlet.confirms != Confirms::Never {
            return;
        }
        let is_named = |name| self.written_names().contains(&name);
        let (names_what_if, names_confirm) = (is_named("WhatIf"), is_named("Confirm"));
        if names_what_if || names_confirm {
            let hint = "A call that uses either parameter fails on Windows.";
            self.differs(&format!("On Windows, {cmdlet} has neither -WhatIf nor -Confirm."), hint);
        }
        if self.is_what_if() && !names_what_if {
            self.ignore_what_if();
            self.warn_once(format!(
                "As on Windows, {cmdlet} has no -WhatIf, so it makes its change even in a dry run."
            ));
        }
    }

    /// An unattended script would wait there for ever. The lab asks no such question.
    fn warn_of_default_confirmation(&mut self) {
        let cmdlet = self.cmdlet.name;
        if self.cmdlet.confirms != Confirms::ByDefault {
            return;
        }
        let (switch, is_silenced) = if self.takes("Force") {
            ("-Force", self.flag("Force"))
        } else {
            ("-Confirm:$false", self.variable("ConfirmPreference").to_string() == "None")
        };
        if !is_silenced && !self.was_given("Confirm") {
            self.advise_script_file(&format!(
                "On Windows, {cmdlet} asks for confirmation by default. An unattended script needs {switch}."
            ));
        }
    }

    /// The machines that were named, as a job shows them.
    fn location(&self) -> String {
        let names: Vec<&str> = self.names_given.iter().map(|(_, name)| name.as_str()).collect();
        if names.is_empty() { "localhost".to_owned() } else { names.join(",") }
    }

    /// A misspelt `None` would otherwise let time pass silently.
    fn warn_of_unknown_preference(&mut self) {
        let preference = self.variable(crate::preferences::WAIT);
        let is_default = preference.is_null()
            || preference.as_str().is_some_and(|word| crate::value::same_name(word, "Windows"));
        if self.waits() && !is_default {
            self.warn(format!(
                "$LabWaitPreference is '{preference}', so this command waited. Set it to 'None' or $null."
            ));
        }
    }

    pub(super) fn lab(&self) -> &Lab {
        self.outside()
    }

    /// The lab behind the console, with its history.
    pub fn session(&mut self) -> &mut Session {
        self.focused.take();
        &mut self.outside_mut::<Lab>().session
    }

    /// The current lab, as seen from the cluster or node that `-Cluster` names.
    pub fn world(&self) -> &World {
        let world = self.lab().session.world();
        self.focus.map_or(world, |focus| self.focused.get_or_init(|| Box::new(world.focused(focus))))
    }

    /// What the script has called a machine, which is what `PSComputerName` shows. One that it has named twice has
    /// its names in turn.
    pub(crate) fn take_name_as_given(&mut self, host: HostId) -> String {
        match self.names_given.iter().position(|(known, _)| *known == host) {
            Some(at) => self.names_given.remove(at).1,
            None => self.world().host_name(host).to_string(),
        }
    }

    /// The same for remoting, which spells out a dot (PowerShell's `PSRemotingCmdlet.ResolveComputerName`).
    pub(crate) fn take_remote_name(&mut self, host: HostId) -> String {
        let name = self.take_name_as_given(host);
        if name == "." { "localhost".to_owned() } else { name }
    }

    /// The target cluster, or `None` for the first one.
    pub(crate) fn target_cluster(&self) -> Option<Focus> {
        self.focus
    }

    pub(crate) fn set_target_cluster(&mut self, cluster: Option<ClusterId>) {
        self.focused.take();
        self.focus = super::target_cluster::focus_on(cluster);
    }

    /// What came by the pipeline, or was given to a parameter that takes objects.
    pub(super) fn given_objects(&self) -> Vec<Value> {
        let params = self.cmdlet.signature.iter().filter(|it| {
            it.kind == Kind::Any
                || it.name == "InputObject"
                || it.aliases.contains(&"InputObject")
                || matches!(it.pipe, Pipe::Type(_))
        });
        // A guest's node can lend its name to the role of its VM, and the other way round.
        let namesake = if self.needs(Need::NodeNames) { "VirtualMachine" } else { "ClusterNode" };
        let of = |name| {
            self.originals(name).into_iter().filter(move |it| name != "Name" || it.type_name() != namesake)
        };
        self.input().iter().cloned().chain(params.flat_map(|it| of(it.name))).collect()
    }

    /// The bytes of a parameter, if given. The binder has refused a negative size.
    pub fn bytes(&self, name: &str) -> Option<Bytes> {
        self.int(name).map(|bytes| Bytes(bytes.unsigned_abs()))
    }

    pub fn emit(&mut self, value: impl Into<Value>) {
        self.emit_value(value.into());
    }

    /// Not generic, so that the page holds it once.
    fn emit_value(&mut self, value: Value) {
        crate::types::describe(&value, self.focus);
        self.mark_cim_instance(&value);
        super::computer_names::mark_local_instance(self, &value);
        crate::live::follow(&self.lab().session, &value);
        super::computer_names::mark_shared_name(self, &self.names_given, &value);
        // Charge for the object's memory. If the steps run out, the error is raised when the value is passed
        // on.
        let size = if let Value::Object(object) = &value { object.borrow().properties().len() } else { 0 };
        let _ = self.script.charge(2 * size);
        self.script.emit(value);
    }

    /// On Windows these modules are wrappers around CIM.
    fn mark_cim_instance(&self, value: &Value) {
        const MODULES: [&str; 6] = ["iSCSI", "NetAdapter", "NetLbfo", "NetTCPIP", "SmbShare", "Storage"];
        if let Value::Object(object) = value
            && self.takes("CimSession")
            && MODULES.contains(&super::module_of(self.cmdlet.name))
        {
            let object = &mut *object.borrow_mut();
            *object = std::mem::take(object).derived_from("Microsoft.Management.Infrastructure.CimInstance");
        }
    }

    pub(crate) fn emit_all(&mut self, values: impl IntoIterator<Item = impl Into<Value>>) {
        values.into_iter().for_each(|value| self.emit(value));
    }

    /// Yields a value that a script block has made.
    pub(crate) fn emit_unchanged(&mut self, value: Value) {
        self.script.emit(value);
    }

    /// The reason that the lab refuses the path in this message, if Windows may take it.
    fn limit_of_paths(&self, message: &str) -> Option<&'static str> {
        if message.contains(r"'\\") {
            return Some(
                "In the lab, Hyper-V uses only scale-out shares, and those of New-LabArray -Kind Smb.",
            );
        }
        let named = self.takes("ComputerName").then(|| self.texts("ComputerName").pop()).flatten();
        let host = match named {
            Some(name) => super::computer_names::computer(self.world(), self.entered(), &name).ok()?,
            None => self.entered()?,
        };
        let is_outside = self.world().cluster_of(host).is_none();
        (is_outside && message.to_lowercase().contains(r"'c:\clusterstorage")).then_some(
            r"The lab keeps C:\ClusterStorage for shared volumes even on a host that is in no cluster.",
        )
    }

    /// Reports a non-terminating error.
    pub fn write_error(&mut self, mut error: ErrorRecord) {
        if error.id.contains("Locked") && self.takes("IgnoreLocked") && self.flag("IgnoreLocked") {
            error = error.lacking("In the lab, -IgnoreLocked does not override the lock of a backup.");
        }
        if error.id == "PathUnreachable"
            && self.reports_differences()
            && let Some(limit) = self.limit_of_paths(&error.message)
        {
            error = error.lacking(limit);
        }
        // The line may be written for a management server.
        if error.id == "NoHostEntered" && self.reports_differences() {
            error = error.into_gap();
        }
        if error.ends != Ends::Nothing || self.progress != Progress::Pending {
            let error = self.as_shown(error);
            self.script.write_error(error);
        }
    }

    /// Reports the error of one target, so that the cmdlet goes on to the next. A terminating error is returned.
    pub(crate) fn continue_after(&mut self, result: Result<(), ErrorRecord>) -> Result<(), ErrorRecord> {
        match result {
            Err(error) if error.ends == Ends::Nothing => self.write_error(error),
            other => other?,
        }
        Ok(())
    }

    pub fn warn(&mut self, text: impl Into<String>) {
        self.script.warn(text);
    }

    /// Whether `-Passthru` asks for what was changed. Under `-WhatIf` nothing was.
    pub(crate) fn passes_thru(&self) -> bool {
        let mut switches = self.cmdlet.signature.iter().filter(|it| it.name.eq_ignore_ascii_case("Passthru"));
        switches.any(|it| self.flag(it.name)) && !self.is_what_if()
    }

    /// Whether to report that Windows differs. It decides only about gaps and warnings, never about a value.
    pub(crate) fn reports_differences(&self) -> bool {
        self.preferences().reports_differences(&self.lab().session)
    }

    /// Reports a gap, unless [`Self::reports_differences`] is false.
    pub(crate) fn differs(&mut self, what: &str, hint: &str) {
        if self.reports_differences() {
            self.gap(what, hint);
        }
    }

    /// Like [`Self::differs`], for a difference that matters to few scripts: it is a warning, and no gap.
    pub(crate) fn differs_slightly(&mut self, warning: &str) {
        if self.reports_differences() {
            self.warn_once(warning.to_owned());
        }
    }

    /// Like [`Self::differs_slightly`], for what matters only to a script file that is taken to Windows.
    pub(crate) fn advise_script_file(&mut self, warning: &str) {
        if self.reports_differences() {
            self.warn_script_file(warning);
        }
    }

    /// With `-WhatIf`, prints what would be done to the target and returns false. It is also false after an error
    /// under `-ErrorAction Stop`.
    pub fn should_process(&mut self, target: &str) -> bool {
        self.progress = Progress::Asking;
        !self.is_stopping() && (self.is_trial || self.announce(target))
    }

    /// Returns false under `-WhatIf`.
    fn announce(&mut self, target: &str) -> bool {
        // A cmdlet without -WhatIf does not name its operation for -Verbose either.
        let is_silent =
            self.was_given("Verbose") && !self.is_what_if() && self.cmdlet.confirms == Confirms::Never;
        is_silent || self.script.should_process(target)
    }

    /// Charges for steps of work in the lab.
    pub(crate) fn charge(&mut self, steps: usize) -> Result<(), ErrorRecord> {
        self.meter().charge((steps as u64).saturating_mul(LAB_STEP))
    }
}

/// The output of a script block; `break` and `exit` end only the block.
pub(super) fn block_output(result: Result<Vec<Value>, Stop>) -> Result<Vec<Value>, ErrorRecord> {
    result.or_else(|stop| stop.into_error().map_or(Ok(Vec::new()), Err))
}
