//! The smallest host: runs the script that the last argument names, without a lab.

use std::io::{self, Write};

use lab_script::{Interpreter, Item, NoHost, cmdlet};

fn main() -> io::Result<()> {
    let script = std::fs::read_to_string(std::env::args().next_back().unwrap_or_default())?;
    for item in Interpreter::new(NoHost, cmdlet::built_in()).run(&script).items {
        let out: &mut dyn Write =
            if matches!(item, Item::Error(_)) { &mut io::stderr() } else { &mut io::stdout() };
        item.lines().iter().try_for_each(|line| writeln!(out, "{line}"))?;
    }
    Ok(())
}
