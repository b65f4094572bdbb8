//! The wizard that changes the witness, and the commands that set one.

use lab_cluster::{Order, Witness, rules};
use lab_units::{LunId, Name};
use lab_view::record::node_name;
use lab_workbench::free_name;
use lab_world::{Command, Refusal, World};

use super::disks::lun_choices;
use super::votes::Outlook;
use super::{Choice, Entries, Field, Next, Problem, Step, Todo, Wizard};

pub(super) const WORDS: &str = "A cluster runs while it has more than half of the votes. A witness adds one vote outside the hosts. From 2012 R2 onward, always add one. On earlier versions, add one if the number of nodes is even.";

/// Chooses the witness.
pub(super) static QUORUM: Wizard = Wizard {
    name: "quorum",
    verb: "Set quorum",
    steps: |world, entries| {
        let models = models(world);
        let votes = vote_forecasts(world, &models);
        let field = Field { votes, ..Field::choice("model", "Who votes", models, model_now(world)) };
        let place = place_field(world, entries.text("model"), true);
        vec![Step::new("Quorum", WORDS, [field].into_iter().chain(place).collect())]
    },
    next: |world, entries, done| match Quorum::entered("model", entries)?.next(world, done)? {
        Todo::Done if done.is_empty() => {
            let fact = "This is already the quorum configuration.";
            Err(Todo::Wrong("model", Problem::new(fact, "Choose another setting to change it.")))
        }
        todo => Ok(todo),
    },
    reports: false,
};

/// The option in use shows the votes as they are now. Empty for a cluster that does not run.
fn vote_forecasts(world: &World, models: &[Choice]) -> Vec<Outlook> {
    let Some((database, leader)) = world.database().zip(world.leading()) else { return Vec::new() };
    let name = |node| node_name(world, node);
    let now = lab_view::cluster::votes(world);
    let outlook = |(value, _): &Choice| match now.filter(|_| *value == model_now(world)) {
        Some(votes) => Outlook::of_count(database, &votes, &name),
        None => Outlook::of(database, leader.members(), value, &name),
    };
    models.iter().map(outlook).collect()
}

/// Asks where the share or the blob of this option is. A cluster that exists may already have one.
pub(super) fn place_field(world: &World, value: &str, exists: bool) -> Option<Field> {
    match model(value).0? {
        Witness::FileShare => {
            let path = path_now(world).filter(|_| exists).unwrap_or_else(|| free_path(world));
            let help = "If this server does not exist yet, the lab creates it outside the cluster.";
            Some(Field::text("path", "Path of the share", path).help(help))
        }
        Witness::Cloud => {
            let account = account_now(world).filter(|_| exists).unwrap_or("labwitness");
            let help = "The lab creates the account. A real cluster also needs its access key.";
            Some(Field::text("account", "Storage account", account).help(help))
        }
        Witness::Disk(_) => None,
    }
}

/// The quorum that was entered.
pub(super) struct Quorum {
    field: &'static str,
    witness: Option<Witness>,
    disk_only: bool,
    place: Option<Place>,
}

impl Quorum {
    pub(super) fn entered(field: &'static str, entries: &Entries) -> Result<Self, Todo> {
        let (witness, disk_only) = model(entries.text(field));
        Ok(Self { field, witness, disk_only, place: Place::of(witness, entries)? })
    }

    /// What the cluster in focus still needs to have it.
    pub(super) fn next(self, world: &World, done: &[Command]) -> Next {
        match self.place.filter(|place| !place.is_set_up(world)) {
            Some(place) => place.set_up(self.field, world, done),
            None => Ok(set_quorum(self.field, world, self.witness, self.disk_only, done)),
        }
    }
}

/// The file share or the storage account that was entered.
struct Place {
    field: &'static str,
    name: Name,
    /// The server of a file share; a cloud witness has none.
    server: Option<String>,
}

impl Place {
    fn of(witness: Option<Witness>, entries: &Entries) -> Result<Option<Self>, Todo> {
        Ok(match witness {
            Some(Witness::Cloud) => {
                Some(Self { field: "account", name: entries.name("account"), server: None })
            }
            Some(Witness::FileShare) => {
                let path = entries.text("path").trim().trim_end_matches('\\');
                let parts = path.strip_prefix(r"\\").and_then(|rest| rest.split_once('\\'));
                let (server, _) = parts
                    .filter(|(server, _)| !server.is_empty())
                    .ok_or_else(|| entries.invalid("path", r"a path such as \\server\share"))?;
                Some(Self { field: "path", name: path.into(), server: Some(server.to_owned()) })
            }
            Some(Witness::Disk(_)) | None => None,
        })
    }

    fn is_set_up(&self, world: &World) -> bool {
        match self.server {
            Some(_) => path_now(world).is_some_and(|path| self.name.is(&path)),
            None => account_now(world).is_some_and(|account| self.name.is(account)),
        }
    }

    /// A cluster has one share or account, so it first gives up the one that it uses.
    fn set_up(self, choice: &'static str, world: &World, done: &[Command]) -> Next {
        let cloud = self.server.is_none();
        let wrong = |refusal: Refusal| Todo::Wrong(self.field, (&refusal).into());
        world.admit_share_on(self.server.as_deref()).map_err(wrong)?;
        world.admit_share_name(&self.name, cloud).map_err(wrong)?;
        let is_giving_up = world.may_use_share() || is_ordered(None, false, done);
        Ok(match set_quorum(choice, world, None, false, done) {
            todo if is_giving_up && todo != Todo::Done => todo,
            _ => Todo::Do(self.field, Command::AddWitnessShare { name: self.name, cloud }),
        })
    }
}

/// Gives the order once if it is needed, then waits for its effect.
fn set_quorum(
    field: &'static str,
    world: &World,
    witness: Option<Witness>,
    disk_only: bool,
    done: &[Command],
) -> Todo {
    let database = world.database().filter(|it| (it.witness, it.disk_only) == (witness, disk_only));
    match (database, is_ordered(witness, disk_only, done)) {
        (None, false) => Todo::Do(field, Command::Cluster(Order::SetQuorum { witness, disk_only })),
        (Some(_), false) => Todo::Done,
        (Some(database), true) if database.prior_votes.is_none() => Todo::Done,
        (_, true) => Todo::Wait("the votes have been recounted"),
    }
}

fn is_ordered(witness: Option<Witness>, disk_only: bool, done: &[Command]) -> bool {
    done.iter().any(|earlier| *earlier.inner() == Command::Cluster(Order::SetQuorum { witness, disk_only }))
}

fn models(world: &World) -> Vec<Choice> {
    let is_csv = |lun: LunId| world.csvs.values().any(|csv| csv.lun == lun);
    let disks = lun_choices(world, |lun| !is_csv(lun));
    let with = |kind: &'static str, words: &'static str| {
        disks.iter().map(move |(id, name)| (format!("{kind}{id}"), format!("{words} {name}")))
    };
    let plain = |value: &str, label: &str| (value.to_owned(), label.to_owned());
    let mut models = vec![plain("none", "Nodes only")];
    models.extend(with("disk-", "Nodes and the disk"));
    models.push(plain("share", "Nodes and a file share"));
    if world.database().is_some_and(|database| rules(database.version).cloud_witness) {
        models.push(plain("cloud", "Nodes and a cloud witness"));
    }
    models.extend(with("only-", "No majority: the disk alone decides,"));
    models
}

/// The option that matches the current quorum setting.
fn model_now(world: &World) -> String {
    let Some(database) = world.database() else { return String::new() };
    match database.witness {
        None => "none".to_owned(),
        Some(Witness::Disk(lun)) if database.disk_only => format!("only-{}", lun.0),
        Some(Witness::Disk(lun)) => format!("disk-{}", lun.0),
        Some(Witness::FileShare) => "share".to_owned(),
        Some(Witness::Cloud) => "cloud".to_owned(),
    }
}

/// The witness that an option stands for, and whether it alone decides.
pub(super) fn model(value: &str) -> (Option<Witness>, bool) {
    let only = value.strip_prefix("only-");
    let witness = match (value, value.strip_prefix("disk-").or(only).and_then(|id| id.parse().ok())) {
        (_, Some(id)) => Some(Witness::Disk(LunId(id))),
        ("share", _) => Some(Witness::FileShare),
        ("cloud", _) => Some(Witness::Cloud),
        (_, None) => None,
    };
    (witness, only.is_some())
}

fn account_now(world: &World) -> Option<&str> {
    world.witness_share().filter(|share| share.cloud).map(|share| share.name.as_str())
}

fn path_now(world: &World) -> Option<String> {
    world.witness_path().filter(|_| account_now(world).is_none()).map(|path| path.to_string())
}

/// A share on a server that is no host and no VM of the lab, so that it fails with none of them.
fn free_path(world: &World) -> String {
    let hosts = world.hosts.values().map(|host| &host.name);
    let services = world.services.values().map(|service| &service.spec.name);
    let taken = hosts.chain(services).chain(world.vms.values().map(|vm| &vm.name));
    format!(r"\\{}\Witness", free_name("FS", taken))
}
