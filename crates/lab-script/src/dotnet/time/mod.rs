//! Classes.

use super::Class;
use crate::value::Words;

pub(crate) static DATE_TIME: Class = Class::new("System.DateTime");
pub(crate) static TIME_SPAN: Class = Class::new("System.TimeSpan");
pub(crate) static ALL: &[&Class] = &[&DATE_TIME, &TIME_SPAN];
pub(crate) static ENUMS: &[&Words] = &[];
