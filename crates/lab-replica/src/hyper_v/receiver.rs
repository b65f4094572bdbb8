//! How a host or a cluster receives replicas (facts: replication H2 to H4).

use lab_units::{ClusterId, HostId, Name, ServiceId};

use crate::refusal::{ANY_SERVER, LIMIT, NAME, NO_CONNECTION, NO_ENTRY, NO_FOLDER, NOT_AUTHORIZED, Refusal};
use crate::{Event, Replication};

/// The nodes of a cluster share their settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ReceiverId {
    Host(HostId),
    Cluster(ClusterId),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Listener {
    pub is_enabled: bool,
    pub port: u32,
    pub accepts_any_server: bool,
    /// Where replicas go if any server is accepted.
    pub folder: Option<Name>,
}

impl Default for Listener {
    fn default() -> Self {
        Self { is_enabled: false, port: 80, accepts_any_server: false, folder: None }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Authorization {
    /// A full computer name, which may begin with `*`.
    pub server: Name,
    pub folder: Name,
    pub trust_group: Name,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Receiver {
    pub listener: Listener,
    pub entries: Vec<Authorization>,
}

impl Receiver {
    /// The folder for the replicas of a primary server that connects to this port.
    pub fn folder_for(&self, own_name: &Name, port: u32, primary: &str) -> Result<&Name, Refusal> {
        let Listener { is_enabled, accepts_any_server, ref folder, .. } = self.listener;
        if !is_enabled || self.listener.port != port {
            return NO_CONNECTION
                .with(format!("{own_name} does not listen for replicas on port {port} (0x00002EFD)."));
        }
        let primary = primary.to_lowercase();
        let is_match = |entry: &&Authorization| {
            let pattern = entry.server.as_str().to_lowercase();
            pattern.strip_prefix('*').map_or(pattern == primary, |ending| primary.ends_with(ending))
        };
        // The most specific entry applies.
        let entry = self.entries.iter().filter(is_match).max_by_key(|it| it.server.as_str().len());
        match folder.as_ref().filter(|_| accepts_any_server).or(entry.map(|it| &it.folder)) {
            Some(folder) => Ok(folder),
            None => NOT_AUTHORIZED.with(format!("{own_name} does not accept replicas from {primary}.")),
        }
    }
}

impl Replication {
    pub fn receiver(&self, id: ReceiverId) -> Receiver {
        self.receivers.iter().find(|it| it.0 == id).map(|it| it.1.clone()).unwrap_or_default()
    }

    /// `host` is where the order was given.
    pub fn set_listener(&mut self, id: ReceiverId, host: HostId, listener: &Listener) -> Result<(), Refusal> {
        if !(1..=65_535).contains(&listener.port) {
            return LIMIT.with("A port is a number from 1 to 65,535.".into());
        }
        if listener.accepts_any_server && listener.folder.is_none() {
            return NO_FOLDER.with("A receiver that accepts any server needs a default folder.".into());
        }
        self.store_receiver(id, host, Receiver { listener: listener.clone(), ..self.receiver(id) });
        Ok(())
    }

    pub fn authorize(&mut self, id: ReceiverId, host: HostId, entry: &Authorization) -> Result<(), Refusal> {
        let mut receiver = self.receiver(id);
        if receiver.listener.accepts_any_server {
            return ANY_SERVER
                .with("The receiver accepts any server, so it takes no authorization entries.".into());
        }
        if !entry.server.is_usable() || !entry.trust_group.is_usable() {
            return NAME.with("The name of the server or of the trust group cannot be used.".into());
        }
        receiver.entries.retain(|it| !it.server.is(entry.server.as_str()));
        receiver.entries.push(entry.clone());
        self.store_receiver(id, host, receiver);
        Ok(())
    }

    pub fn revoke(&mut self, id: ReceiverId, host: HostId, server: &Name) -> Result<(), Refusal> {
        let mut receiver = self.receiver(id);
        let Some(at) = receiver.entries.iter().position(|it| it.server.is(server.as_str())) else {
            return NO_ENTRY.with(format!("There is no authorization entry for {server}."));
        };
        receiver.entries.remove(at);
        self.store_receiver(id, host, receiver);
        Ok(())
    }

    pub fn add_broker(&mut self, role: ServiceId) {
        self.brokers.push(role);
        self.events.push(Event::BrokerAdded(role));
    }

    fn store_receiver(&mut self, id: ReceiverId, host: HostId, receiver: Receiver) {
        self.receivers.retain(|it| it.0 != id);
        self.receivers.push((id, receiver));
        self.events.push(Event::ReceiverSet(host));
    }
}
