//! One host and its storage: sessions, paths, disks.

use lab_units::Name;
use lab_view::san::{DiskRow, DiskState, HostRow, path_words};
use lab_world::World;
use lab_world::multipath::PathState;
use yew::prelude::*;

use super::Selection;
use crate::state::object::ObjectRef;
use crate::state::view_model::MAX_HOSTS;
use crate::widget::status::{Mark, status};

/// Most guests are not meant to see shared storage, so only nodes and guests that have some are listed.
pub(super) fn rows(world: &World) -> Vec<HostRow> {
    let mut rows = lab_view::san::hosts(world);
    rows.retain(|row| {
        let has_storage = !row.disks.is_empty() || !row.sessions.is_empty();
        has_storage || world.vm_of(row.id).is_none() || world.cluster_of(row.id).is_some()
    });
    rows
}

/// A section for each host, or only for the selected one if there are many.
pub(super) fn sections(hosts: &[HostRow], selection: &Selection) -> Html {
    if hosts.len() <= MAX_HOSTS {
        return html! { { for hosts.iter().map(|host| render_host(host, selection)) } };
    }
    let open = hosts.iter().find(|host| selection.is(ObjectRef::Host(host.id))).or(hosts.first());
    html! {
        <>
            <section class="card" aria-labelledby="st-hosts">
                <h2 id="st-hosts">{ "Disks and paths of a host" }</h2>
                <p class="row-tools">{ for hosts.iter().map(|host| selection.name(ObjectRef::Host(host.id), host.name.as_str())) }</p>
            </section>
            { for open.map(|host| render_host(host, selection)) }
        </>
    }
}

fn render_host(host: &HostRow, selection: &Selection) -> Html {
    let heading = format!("st-host-{}", host.id.0);
    let policy = host.policy.map_or_else(
        || "Multipath I/O is off, so Windows shows every path as a separate disk.".to_owned(),
        |policy| format!("Multipath I/O, {policy}."),
    );
    html! {
        <section key={heading.clone()} class="card" aria-labelledby={heading.clone()}>
            <h2 id={heading}>{ selection.name(ObjectRef::Host(host.id), host.name.as_str()) }{ ", disks and paths" }</h2>
            <p class="sub">{ policy }</p>
            if host.disks.is_empty() {
                <p class="quiet">{ "This host sees no shared disks. Grant it access to a LUN, connect it to the target, or look for new disks." }</p>
            } else {
                <div class="wide-table" tabindex="0" role="group" aria-label={format!("Disks of {}", host.name)}>
                    <table class="table">
                        <thead><tr>
                            <th scope="col" class="number">{ "Disk" }</th><th scope="col">{ "LUN" }</th><th scope="col">{ "State" }</th>
                            <th scope="col">{ "Contents" }</th><th scope="col">{ "asks for a CHAP secret" }</th>
                        </tr></thead>
                        <tbody>{ for host.disks.iter().map(|disk| render_disk_row(disk, selection)) }</tbody>
                    </table>
                </div>
            }
            if !host.sessions.is_empty() {
                <h3>{ "Sessions and paths" }</h3>
                <ul class="plain-list">
                    { for host.sessions.iter().map(session) }
                    { for host.paths.iter().map(|(lun, network, state)| html! {
                        <li>{ format!("{lun} over {network} ") }{ render_path_state(*state) }</li>
                    }) }
                </ul>
            }
        </section>
    }
}

fn session((target, persistent, portals): &(Name, bool, Vec<Name>)) -> Html {
    let over: Vec<&str> = portals.iter().map(Name::as_str).collect();
    let note = if *persistent { "reconnects after a restart" } else { "does not reconnect after a restart" };
    html! { <li><code>{ target.to_string() }</code><span class="quiet">{ format!(" over {}; {note}", over.join(", ")) }</span></li> }
}

fn render_path_state(state: PathState) -> Html {
    let mark = match state {
        PathState::Active => Mark::Ok,
        PathState::Standby => Mark::Off,
        PathState::Failed | PathState::Unzoned => Mark::Bad,
        PathState::SecondDisk => Mark::Warn,
    };
    status(mark, path_words(state))
}

fn render_disk_row(disk: &DiskRow, selection: &Selection) -> Html {
    let object = ObjectRef::Lun(disk.lun);
    let mark = match disk.state {
        DiskState::Lost => Mark::Bad,
        DiskState::Reserved => Mark::Warn,
        DiskState::Online => Mark::Ok,
        DiskState::Offline => Mark::Off,
    };
    html! {
        <tr key={disk.number} class={selection.row_class(object)}>
            <th scope="row" class="number">{ disk.number.to_string() }</th>
            <td>{ selection.name(object, disk.name.as_str()) }</td><td>{ status(mark, disk.state.word()) }</td>
            <td>{ &disk.content }</td><td><code class="small">{ &disk.path }</code></td>
        </tr>
    }
}
