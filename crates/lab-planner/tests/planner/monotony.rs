//! In 200 seeded designs, more memory, hosts or bandwidth never worsens an answer.

use lab_planner::Report;

use crate::plan;

struct Design {
    hosts: u64,
    /// In GB.
    memory: u64,
    vms: String,
    count: u64,
    /// In KB/s.
    write_rate: u64,
    /// In seconds.
    interval: u64,
    /// In Mbps.
    site_link: u64,
}

impl Design {
    /// The VMs take up to nine tenths of the memory, so that many drains fail.
    fn draw(seed: u64) -> Self {
        let mut state = seed;
        let mut below = |bound: u64| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            (state >> 33) % bound
        };
        let (hosts, memory, size) = (2 + below(3), 24 + 8 * below(4), 4 + 2 * below(3));
        let count = (hosts * ((memory - 5) / size) * (30 + below(61)) / 100).max(2);
        Self {
            hosts,
            memory,
            vms: format!("{}x{size}GB:high,{}x{size}GB", count / 2, count - count / 2),
            count,
            write_rate: 50 + 50 * below(10),
            interval: [30, 300, 900][below(3) as usize],
            site_link: [20, 100, 1_000][below(3) as usize],
        }
    }

    fn description(&self) -> String {
        let Self { hosts, memory, vms, write_rate, interval, site_link, .. } = self;
        format!(
            "hosts={hosts}&memory={memory}GB&vms={vms}&replication=hyperv&disk-size=100GB\
             &write-rate={write_rate}KB/s&interval={interval}s&site-link={site_link}Mbps"
        )
    }
}

/// Each number is the worse the larger it is.
fn harms(report: &Report) -> [(&'static str, u64); 8] {
    let (figures, loss) = (&report.figures, report.figures.site_loss.as_ref().expect("it is replicated"));
    let count = |vms: Option<usize>| vms.expect("the VMs fit") as u64;
    [
        ("loss of a host", u64::from(figures.survives_host_loss != Some(true))),
        ("VMs off", count(figures.vms_off_after_host_loss)),
        ("VMs off while patching", count(figures.vms_off_while_patching)),
        ("failed patching", u64::from(!figures.patching.as_ref().is_some_and(|it| it.is_complete()))),
        ("N+1", figures.sizes[0].hosts.map_or(u64::MAX, u64::from)),
        ("N+2", figures.sizes[1].hosts.map_or(u64::MAX, u64::from)),
        ("VMs off after a fire", loss.vms_off.len() as u64),
        ("slow link", u64::from(!loss.keeps_up)),
    ]
}

#[test]
fn more_hardware_never_worsens_an_answer_and_a_fire_loses_at_least_an_interval() {
    for seed in lab_effort::sample(1..=200, 40) {
        let design = Design::draw(seed);
        let before = plan(&design.description());
        let lost = |report: &Report| report.figures.site_loss.as_ref().unwrap().lost.unwrap();
        let least = design.count * design.write_rate * 1_000 * design.interval;
        assert!(lost(&before).bytes.0 >= least, "{}: {:?} < {least}", design.description(), lost(&before));
        let faster = Design { site_link: design.site_link * 4, ..Design::draw(seed) };
        let larger = [
            Design { memory: design.memory + 8, ..Design::draw(seed) },
            Design { hosts: design.hosts + 1, ..Design::draw(seed) },
        ];
        for other in larger.iter().chain([&faster]) {
            let after = plan(&other.description());
            let change = format!("{} -> {}", design.description(), other.description());
            for ((what, before), (_, after)) in harms(&before).into_iter().zip(harms(&after)) {
                assert!(after <= before, "{what} grows from {before} to {after}: {change}");
            }
            if other.site_link > design.site_link {
                assert!(
                    lost(&after).bytes <= lost(&before).bytes && lost(&after).span <= lost(&before).span,
                    "{change}"
                );
            }
        }
    }
}
