//! The traffic on physical ports, as a chart.

use lab_charts::chart::ports::{Lane, Port, Ports};
use lab_charts::chart::share::{Kind, Sender};
use lab_view::link::ports::{self, PortView, PortsView};
use lab_view::link::{SenderRow, What};

pub(crate) fn chart(view: PortsView) -> Ports {
    let lane = |it: ports::Lane| Lane {
        adapter: it.adapter,
        guaranteed: it.guaranteed.map(|rate| rate.0),
        senders: it.senders.into_iter().map(sender).collect(),
    };
    let port = |it: PortView| Port {
        name: it.name,
        capacity: it.capacity.0,
        lanes: it.lanes.into_iter().map(lane).collect(),
    };
    Ports {
        ports: view.ports.into_iter().map(port).collect(),
        starved: view
            .starved
            .into_iter()
            .map(|(vm, gets, wants)| (vm.to_string(), gets.0, wants.0))
            .collect(),
        notes: view.limits,
    }
}

pub(crate) fn sender(row: SenderRow) -> Sender {
    let kind = match row.what {
        What::This => Kind::This,
        What::OtherMemory => Kind::Migration,
        What::Files | What::Replication => Kind::Storage,
        What::Repair => Kind::Repair,
        What::Test => Kind::Test,
    };
    Sender { name: row.vm.to_string(), kind, rate: row.rate.0 }
}
