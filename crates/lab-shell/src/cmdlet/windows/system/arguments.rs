//! Arguments and refusals that the cmdlets of the system and of the cluster share.

use crate::cmdlet::prelude::*;

/// The command line of a program.
pub(crate) const ARGUMENTS: Param =
    Param::new("Arguments", Kind::List(&Kind::Text), "The program's command-line arguments.").at(0).rest();
pub(crate) const PASS_THRU: Param = Param::new("PassThru", Kind::Switch, "Returns the changed object.");

/// Refuses something that Windows supports but the lab does not model.
pub(crate) fn not_modelled(message: impl Into<String>, instead: &str) -> ErrorRecord {
    ErrorRecord::refusal(Category::InvalidOperation, "NotModelled", message).hint(instead)
}

pub(crate) fn missing_argument(message: &str) -> ErrorRecord {
    ErrorRecord::mistake(Category::InvalidArgument, "MissingMandatoryParameter", message)
}

/// The entries of a hashtable. Any other value has none.
pub(crate) fn hashtable_entries(table: &Value) -> Vec<(String, Value)> {
    let keys = table.member("Keys").into_items();
    keys.iter().map(|key| (key.to_string(), table.member(&key.to_string()))).collect()
}
