//! Colours the track by what users experienced: red while a VM was down, and green otherwise.

use lab_kernel::SimTime;
use lab_session::Session;
use lab_view::availability::Ledger;

use crate::widget::status::Mark;
use crate::widget::track::Stretch;

/// Wide enough to see, with the gap after it.
const SHORTEST_OUTAGE: i32 = 6;

/// The stretches up to now, and a plain one for the rest of the track. `x` gives the pixel of a time.
pub(super) fn stretches(
    ledger: &mut Ledger,
    session: &Session,
    width: i32,
    x: &dyn Fn(SimTime) -> i32,
) -> Vec<Stretch<'static>> {
    let (origin, now) = (session.origin(), session.now());
    ledger.catch_up(session.world(), session.log());
    let mut pixels = vec![None; width.max(0) as usize];
    let mut paint = |left: i32, right: i32, mark| {
        pixels
            .iter_mut()
            .take(right.max(0) as usize)
            .skip(left.max(0) as usize)
            .for_each(|it| *it = Some(mark));
    };
    paint(0, x(now), Mark::Ok);
    for view in ledger.views(session.world(), now) {
        for span in view.spans.iter().filter(|it| it.cause.is_lost() && it.until > origin) {
            let right = x(span.until).max(SHORTEST_OUTAGE);
            paint(x(span.from.max(origin)).min(right - SHORTEST_OUTAGE), right, Mark::Bad);
        }
    }
    let mut right = 0;
    let stretch = |run: &[Option<Mark>]| {
        right += run.len() as i32;
        Stretch { left: right - run.len() as i32, right, mark: run[0], label: None }
    };
    pixels.chunk_by(PartialEq::eq).map(stretch).collect()
}

#[cfg(test)]
mod tests {
    use lab_kernel::SimDuration;
    use lab_units::HostId;
    use lab_world::Command;

    use super::*;
    use crate::state::lab::Lab;
    use crate::state::route::Route;

    #[test]
    fn the_track_is_red_from_the_power_cut_until_the_vms_are_back() {
        let mut lab = Lab::open(&Route::Free).expect("a free lab opens");
        lab.session.advance_by(SimDuration::from_secs(100));
        lab.submit(Command::CutPower(vec![HostId(0)])).expect("it has power");
        lab.session.advance_by(SimDuration::from_secs(500));
        let second = |time: SimTime| (time.since(lab.session.origin()).as_millis() / 1_000) as i32;
        let all = stretches(&mut Ledger::default(), &lab.session, 700, &second);
        let marks = Vec::from_iter(all.iter().map(|it| it.mark));
        assert_eq!(marks, [Some(Mark::Ok), Some(Mark::Bad), Some(Mark::Ok), None]);
        assert_eq!((all[1].left, all[3].left), (100, 600));
        // The cluster needs about 31 s to notice, and waits 240 s for the node. The VMs then take 32 s to start and boot.
        assert!((300..307).contains(&(all[1].right - all[1].left)));
    }
}
