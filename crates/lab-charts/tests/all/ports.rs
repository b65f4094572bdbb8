//! Ports that virtual adapters share.

use lab_charts::chart::ports::{Lane, Port, Ports};
use lab_charts::chart::share::{Kind, Sender};
use lab_charts::{Size, Spec};

const GIGA: u64 = 1_000_000_000;

#[test]
fn e10_summary_names_the_vm_slowed_by_a_saturated_port() {
    let senders = [("WEB1", Kind::This), ("SQL1", Kind::Storage)].map(|(name, kind)| Sender {
        name: name.into(),
        kind,
        rate: 5 * GIGA,
    });
    let lanes =
        vec![Lane { adapter: "SMB1, weight 50".into(), guaranteed: Some(5 * GIGA), senders: senders.into() }];
    let ports = vec![Port { name: "Out of N1 by NIC1".into(), capacity: 10 * GIGA, lanes }];
    let spec =
        Spec::Ports(Ports { ports, starved: vec![("SQL1".into(), 5 * GIGA, 7 * GIGA)], notes: Vec::new() });
    assert_eq!(spec.summary(), "1 port is full. The disks of SQL1 request 7 Gbps but get only 5 Gbps.");
    crate::assert_golden("ports.svg", &spec.svg(Size { width: 280, height: 0 }));
}
