//! The files that `Test-Cluster`, `New-Cluster` and `Get-ClusterLog` write.

use lab_kernel::SimTime;

use crate::cmdlet::prelude::*;

/// The default folder for reports (facts: powershell §1).
pub(crate) const REPORTS: &str = r"C:\Windows\Cluster\Reports";

/// The default path of a wizard's report.
pub(super) fn dated_path(title: &str, time: SimTime) -> String {
    let [year, month, day, hour, minute, second] = crate::calendar::date_time(time).parts();
    format!(r"{REPORTS}\{title} {year}.{month:02}.{day:02} At {hour:02}.{minute:02}.{second:02}.htm")
}

pub(super) fn as_page(text: &str) -> String {
    format!("<pre>{}</pre>", text.replace('&', "&amp;").replace('<', "&lt;"))
}

/// A file that was just written, with the properties that `Get-Item` gives it.
pub(super) fn file_object(run: &Invocation<'_>, type_name: &'static str, path: &str, text: &str) -> Object {
    let full = run.full_path(path);
    let (folder, name) = full.rsplit_once('\\').unwrap_or_default();
    let (base, extension) = name.split_at(name.rfind('.').unwrap_or(name.len()));
    let directory = Object::new("System.IO.DirectoryInfo")
        .with("Name", folder.rsplit('\\').next())
        .with("FullName", folder)
        .shown_as(folder);
    Object::new(type_name)
        .with("Mode", "-a----")
        .with("LastWriteTime", Value::Date(run.now()))
        .with("Length", text.len() as u64)
        .with("Name", name)
        .with("FullName", full.as_str())
        .with("BaseName", base)
        .with("Extension", extension)
        .with("DirectoryName", folder)
        .with("Directory", directory)
        .with("CreationTime", Value::Date(run.now()))
        .with("Exists", true)
        .shown_as(full.as_str())
}
