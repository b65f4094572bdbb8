//! The attributes that PowerShell knows. A misspelt one would otherwise silently check nothing.

use crate::error::ErrorRecord;
use crate::eval::{Machine, invalid};
use crate::parse::ast::{Attribute, ScriptBlock};
use crate::suggest::nearest;

const NAMES: &str = "Parameter CmdletBinding Alias OutputType AllowNull AllowEmptyString AllowEmptyCollection \
    ValidateCount ValidateDrive ValidateLength ValidateNotNull ValidateNotNullOrEmpty ValidateNotNullOrWhiteSpace \
    ValidatePattern ValidateRange ValidateScript ValidateSet ValidateTrustedData ValidateUserDrive ArgumentCompleter \
    ArgumentCompletions Credential SupportsWildcards PSDefaultValue PSTypeName SuppressMessage Obsolete Description \
    DebuggerHidden DebuggerStepThrough DebuggerNonUserCode ExcludeFromCodeCoverage Experimental";

/// The named arguments of the attributes that decide how a function binds.
const KEYS: [(&str, &str); 2] = [
    (
        "Parameter",
        "Mandatory Position ParameterSetName ValueFromPipeline ValueFromPipelineByPropertyName \
         ValueFromRemainingArguments HelpMessage HelpMessageBaseName HelpMessageResourceId DontShow",
    ),
    (
        "CmdletBinding",
        "ConfirmImpact DefaultParameterSetName HelpUri PositionalBinding RemotingCapability SupportsPaging \
         SupportsShouldProcess SupportsTransactions",
    ),
];

impl Machine {
    /// Like PowerShell, looks at the attributes of a function when it is called.
    pub(super) fn check_attributes(&self, block: &ScriptBlock) -> Result<(), ErrorRecord> {
        let all = block.attributes.iter().chain(block.params.iter().flat_map(|param| &param.attributes));
        let is_declared =
            |name: &str| self.class(name).or_else(|| self.class(&format!("{name}Attribute"))).is_some();
        all.filter(|it| self.state.session.classes.is_empty() || !is_declared(&it.name))
            .try_for_each(|it| check_attribute(it))
    }
}

fn check_attribute(attribute: &Attribute) -> Result<(), ErrorRecord> {
    let name = &*attribute.name;
    require_among(NAMES, name, "CustomAttributeTypeNotFound", || {
        format!("Cannot find the type for custom attribute '{name}'.")
    })?;
    let Some((_, keys)) = KEYS.iter().find(|(of, _)| of.eq_ignore_ascii_case(name)) else { return Ok(()) };
    attribute.named.iter().try_for_each(|(key, _)| {
        require_among(keys, key, "PropertyNotFoundForType", || {
            format!("The attribute {name} has no property '{key}'.")
        })
    })
}

fn require_among(
    known: &str,
    word: &str,
    id: &'static str,
    message: impl Fn() -> String,
) -> Result<(), ErrorRecord> {
    if known.split(' ').any(|it| it.eq_ignore_ascii_case(word)) {
        return Ok(());
    }
    let hint = nearest(word, known.split(' ')).map(|near| format!("Did you mean {near}?"));
    Err(ErrorRecord { hint, ..invalid(id, message()) })
}
