//! `wolfpack explore`: finds the failures that take down a service of the lab that a script builds.

use std::collections::BTreeSet;
use std::thread;

use lab_session::Session;
use lab_shell::Value;
use lab_shell::format::render;
use lab_view::weak_point::{Plan, Search, not_judged};

use crate::output::{self, Error};
use crate::run::print_json;
use crate::script::Script;

/// How many due entries the search handles between two checks of its progress.
const SLICE: u64 = 100_000;
/// Wide enough for two failures and a service.
const WIDTH: usize = 200;

/// Runs a script, then tries every failure or every pair of failures on the final state.
pub(crate) fn explore(script: &mut Script, seed: u64, pairs: bool, json: bool) -> Result<(), Error> {
    let finished = script.run(seed, |_| Ok(()))?;
    let session = &finished.session;
    let search = search(session, pairs);
    let rows = search.found().iter().map(|point| Value::from(lab_shell::weak_point(session.world(), point)));
    let rows: Vec<Value> = rows.collect();
    for sentence in not_judged(session.world()).into_iter().chain(search.remarks()) {
        output::note(&sentence);
    }
    if json {
        print_json(&script.name, &rows)?;
        return finished.result();
    }
    if search.ruled_out() > 0 {
        let count = search.ruled_out();
        output::note(&format!(
            "{count} pairs were skipped, because a spare network covers one of the two failures"
        ));
    }
    // A failure has a row for each service that it takes down.
    let harmful: BTreeSet<_> = search.found().iter().map(|point| &point.failures).collect();
    output::note(&format!("tried {}; {} take a service down", search.progress().1, harmful.len()));
    output::stdout(&render(&rows, WIDTH).into_iter().map(|line| line + "\n").collect::<String>())?;
    finished.result()
}

/// Shares the trials among the processor's cores.
fn search(session: &Session, pairs: bool) -> Search {
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let plan = Plan { pairs, ..Plan::usual_for(session.world()) };
    let share = |number| Search::new(session, plan.clone(), None).shared(number, cores);
    let finish = |mut search: Search| {
        thread::spawn(move || {
            while !search.advance(u64::MAX) {}
            search
        })
    };
    let others: Vec<_> = (1..cores).map(share).map(finish).collect();
    let mut search = share(0);
    finish_with_progress(&mut search);
    others.into_iter().for_each(|other| search.merge(other.join().expect("a search does not panic")));
    search
}

/// Reports each tenth of the work.
fn finish_with_progress(search: &mut Search) {
    let mut reported = 0;
    while !search.advance(SLICE) {
        let (done, all) = search.progress();
        let tenths = done * 10 / all.max(1);
        if tenths > reported {
            reported = tenths;
            output::note(&format!("tried {done} of {all}"));
        }
    }
}
