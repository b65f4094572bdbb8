//! Compares the plans of 500 seeded small designs with an exhaustive packing that shares no code with the planner.

use lab_planner::{Cause, Moment, Planning, Report, Source};

/// The GB that each host keeps for itself.
const RESERVE: u64 = 2;

struct SmallDesign {
    hosts: u64,
    /// In GB, as are the VMs.
    memory: u64,
    vms: Vec<u64>,
    description: String,
}

impl SmallDesign {
    /// The VMs take between a third and all of the memory, so that many designs are close to the limit.
    fn draw(seed: u64) -> Self {
        let mut state = seed;
        let mut below = |bound: u64| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            (state >> 33) % bound
        };
        let (hosts, memory) = (2 + below(3), 16 + 4 * below(5));
        let (mut vms, mut kinds) = (Vec::new(), Vec::new());
        let goal = hosts * (memory - RESERVE) * (30 + below(50)) / 100;
        while vms.iter().sum::<u64>() < goal && vms.len() < 8 {
            let (count, size) = (1 + below(3), 1 + below(memory * 2 / 3));
            kinds
                .push(format!("{count}x{size}GB:{}", ["high", "medium", "medium", "low"][below(4) as usize]));
            vms.extend((0..count).map(|_| size));
        }
        Self {
            hosts,
            memory,
            vms,
            description: format!(
                "hosts={hosts}&memory={memory}GB&reserve={RESERVE}GB&vms={}",
                kinds.join(",")
            ),
        }
    }

    /// For each subset of the VMs, the fewest hosts and the least load on the last of them.
    fn fewest_hosts(&self) -> u64 {
        let mut best = vec![(1, 0)];
        for subset in 1..1_usize << self.vms.len() {
            let add = |vm: usize| match best[subset ^ 1 << vm] {
                (hosts, load) if load + self.vms[vm] <= self.memory - RESERVE => (hosts, load + self.vms[vm]),
                (hosts, _) => (hosts + 1, self.vms[vm]),
            };
            let least = (0..self.vms.len()).filter(|vm| subset >> vm & 1 == 1).map(add).min();
            best.push(least.expect("the subset is not empty"));
        }
        best[best.len() - 1].0
    }
}

/// Replays the run, and checks that it has this many hosts and ends with a VM off.
#[track_caller]
fn assert_run_fails(moment: &Moment, hosts: u64, description: &str) {
    let lab = moment.open().finish().expect("the run replays");
    let world = lab.world();
    assert_eq!(world.hosts.len() as u64, hosts, "{description}");
    assert!(world.vms.ids().any(|vm| world.running_on(vm).is_empty()), "{description}");
}

/// Stops before the remedies, which this test does not read.
fn plan_until_sized(description: &str) -> Report {
    let mut planning = Planning::new(&Source::described(), &description.parse().expect("it is valid"));
    loop {
        if planning.advance().expect("it can be planned") != lab_planner::Progress::Working
            && let Some(report) = planning.report().filter(|it| !it.figures.sizes.is_empty())
        {
            return report;
        }
    }
}

#[test]
fn survival_and_hosts_needed_agree_with_an_exhaustive_packing_or_show_the_run() {
    let (mut unfit, mut survived, mut worse_survival, mut worse_size) = (0, 0, 0, 0);
    for design in (1..=lab_effort::quick_or_long(50, 500)).map(SmallDesign::draw) {
        let (fewest, description) = (design.fewest_hosts(), &design.description);
        let report = plan_until_sized(description);
        let figures = &report.figures;
        assert_eq!(figures.fits.expect("all sizes are given"), fewest <= design.hosts, "{description}");
        assert_eq!(
            figures.survives_host_loss.expect("all sizes are given") || figures.placement_does_worse,
            fewest < design.hosts,
            "{description}"
        );
        if figures.placement_does_worse {
            assert!(
                !figures.survives_host_loss.expect("all sizes are given")
                    && report.answers[1].detail.contains("own placement")
            );
            assert_run_fails(report.answers[1].moment.as_ref().unwrap(), design.hosts, description);
        }
        let (size, needed) = (&figures.sizes[0], u64::from(figures.sizes[0].hosts.unwrap()));
        assert_eq!(size.by_memory.map(u64::from), Some(fewest + 1), "{description}");
        assert_eq!(size.shortfall.is_some(), needed != fewest + 1, "{description}");
        if let Some((_, cause, moment)) = &size.shortfall {
            assert!(needed > fewest + 1 && *cause == Cause::Memory, "{description}");
            assert!(report.text().contains("the cluster's own placement leaves VMs off"));
            assert_run_fails(moment, needed - 1, description);
        }
        assert!(
            !figures.survives_host_loss.expect("all sizes are given") || needed <= design.hosts,
            "{description}"
        );
        unfit += u32::from(!figures.fits.expect("all sizes are given"));
        survived += u32::from(figures.survives_host_loss.expect("all sizes are given"));
        worse_survival += u32::from(figures.placement_does_worse);
        worse_size += u32::from(size.shortfall.is_some());
    }
    let counts = [unfit, survived, worse_survival, worse_size];
    let expected = lab_effort::quick_or_long(1..50, 5..400);
    assert!(counts.iter().all(|count| expected.contains(count)), "every outcome occurs: {counts:?}");
}
