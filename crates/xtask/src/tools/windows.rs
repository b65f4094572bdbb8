//! What Linux needs to build programs for Windows, and to run them.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use super::{Tool, ToolStatus, apt, begin};
use crate::error::{Error, Result};
use crate::workspace::Workspace;

/// rustc looks for its linker under this name.
const COMPILER: &str = "x86_64-w64-mingw32-gcc";
/// Rust's standard library takes random numbers from this library of Windows 10, which Wine 8 lacks.
const RANDOM_LIBRARY: &str = "drive_c/windows/system32/bcryptprimitives.dll";
const RANDOM_SOURCE: &str = "#include <windows.h>
BOOLEAN NTAPI SystemFunction036(PVOID bytes, ULONG count);
__declspec(dllexport) BOOL WINAPI ProcessPrng(PBYTE bytes, SIZE_T count) { return SystemFunction036(bytes, count); }
";

pub(super) fn ensure_mingw(workspace: &Workspace) -> Result<ToolStatus> {
    if workspace.find_program(COMPILER).is_some() {
        return Ok(ToolStatus::Present(COMPILER.into()));
    }
    let lacking = Error::new(COMPILER, "it is not on PATH", "Install the C compiler of MinGW-w64");
    apt::install(
        workspace,
        Tool::MinGw,
        "links programs for Windows",
        &["gcc-mingw-w64-x86-64-win32"],
        lacking,
    )?;
    Ok(ToolStatus::Installed(COMPILER.into()))
}

/// Needs MinGW.
pub(super) fn ensure_wine(workspace: &Workspace) -> Result<ToolStatus> {
    if workspace.find_program("wine").is_none() {
        let lacking = Error::new("wine", "it is not on PATH", "Install Wine 8 or newer, for 64-bit programs");
        apt::install(workspace, Tool::Wine, "runs programs for Windows", &["wine", "wine64"], lacking)?;
    }
    let (library, what) = (wine_prefix(workspace).join(RANDOM_LIBRARY), "a drive C: in .tools/wine");
    if library.is_file() {
        return Ok(ToolStatus::Present(what.into()));
    }
    begin(Tool::Wine, what, "keeps the tests apart from your own", "about 20 s");
    workspace
        .run_quietly("wine", use_wine(workspace, workspace.command("wine").args(["wineboot", "--init"])))?;
    if !library.is_file() {
        let source = wine_prefix(workspace).join("random.c");
        fs::write(&source, RANDOM_SOURCE).map_err(|error| Error::unwritable(&source, &error))?;
        let mut compiler = workspace.command(COMPILER);
        workspace.run_quietly("mingw", compiler.arg("-shared").arg(source).arg("-o").arg(library))?;
    }
    Ok(ToolStatus::Installed(what.into()))
}

/// Sets up any Wine that the command starts.
pub(crate) fn use_wine<'a>(workspace: &Workspace, command: &'a mut Command) -> &'a mut Command {
    command.env("WINEPREFIX", wine_prefix(workspace)).env("WINEDEBUG", "-all");
    // Otherwise Wine offers to download .NET and a browser, and adds entries to the desktop's menu.
    command.env("WINEDLLOVERRIDES", "mscoree,mshtml,winemenubuilder.exe=");
    // Wine reads the names of files in the encoding of the locale.
    command.env("LC_ALL", "C.UTF-8")
}

fn wine_prefix(workspace: &Workspace) -> PathBuf {
    workspace.tools().join("wine")
}
