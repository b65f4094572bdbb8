//! The clusters that the chooser starts.

use lab_figures::chooser;
use lab_kernel::Rng;
use lab_session::link;
use lab_view::mark::{self, Mark};

#[test]
fn every_chooser_setting_builds_a_healthy_shareable_cluster() {
    let mut rng = Rng::stream(1, "chooser");
    for _ in 0..30 {
        let mut settings = chooser::defaults();
        for index in 0..chooser::controls(&settings).len() {
            let control = chooser::controls(&settings).swap_remove(index);
            let value = control.values[rng.below(control.values.len() as u32) as usize];
            settings = settings.with(&[(control.key, value)]);
        }
        let mut building = chooser::build(&settings);
        let session = building.finish().unwrap_or_else(|why| panic!("{settings:?}: {why}"));
        assert_eq!(building.refused(), [""; 0], "{settings:?}");

        let opened = link::open(&link::encode(&session).unwrap()).unwrap().session;
        let (world, nodes) = (opened.world(), settings.get("nodes"));
        let cluster = lab_view::cluster::cluster(world).unwrap();
        let running = world.vms.ids().filter(|vm| mark::vm::mark(world, *vm).0 == Mark::Ok).count();
        assert_eq!(
            (cluster.quorate, cluster.nodes.len() as u32, running as u32),
            (true, nodes, nodes * settings.get("vms")),
            "{settings:?}"
        );
        assert_eq!(cluster.witness.is_some(), settings.get("witness") > 0, "{settings:?}");
        assert_eq!(world.spaces().is_some(), settings.get("storage") == 1, "{settings:?}");
    }
}
