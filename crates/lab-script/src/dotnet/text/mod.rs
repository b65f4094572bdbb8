//! Classes.

use super::Class;
use crate::value::Words;

pub(crate) static STRING: Class = Class::new("System.String");
pub(crate) static CHAR: Class = Class::new("System.Char");
pub(crate) static ALL: &[&Class] = &[&STRING, &CHAR];
pub(crate) static ENUMS: &[&Words] = &[];
