//! Dragging a VM onto a host live-migrates it. Before the drop, a host shows whether it accepts the VM, or
//! why not. The VM's menu offers the same moves to keyboard users.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::events::{EventListener, EventListenerOptions};
use lab_cluster::{MoveKind, Order};
use lab_units::{HostId, VmId};
use lab_world::Command;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, KeyboardEvent, PointerEvent};
use yew::prelude::*;

use crate::state::object::{self, ObjectRef};
use crate::state::page::{Page, current_page};
use crate::widget::button::Reason;

/// A smaller movement does not start a drag.
const LEAST_PX: i32 = 6;

/// A VM that is being dragged.
struct Dragged {
    vm: VmId,
    from: (i32, i32),
    /// The label that follows the pointer once the drag has started.
    label: Option<HtmlElement>,
    /// The host it is over.
    over: Option<(HostId, Element)>,
}

/// Listens; draws nothing of its own.
#[component]
pub(crate) fn Drag() -> Html {
    use_effect_with((), |()| {
        let dragged: Rc<RefCell<Option<Dragged>>> = Rc::default();
        let window = gloo::utils::window();
        let on = |name: &'static str, act: fn(&mut Option<Dragged>, &web_sys::Event)| {
            let dragged = dragged.clone();
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&window, name, options, move |event| {
                act(&mut dragged.borrow_mut(), event)
            })
        };
        let listeners = [
            on("pointerdown", on_pointer_down),
            on("pointermove", on_pointer_move),
            on("touchmove", prevent_scrolling),
            on("pointerup", on_pointer_up),
            on("pointercancel", |dragged, _| end_drag(dragged)),
            on("keydown", |dragged, event| {
                let is_escape = event.dyn_ref::<KeyboardEvent>().is_some_and(|key| key.key() == "Escape");
                if is_escape {
                    end_drag(dragged);
                }
            }),
        ];
        move || drop(listeners)
    });
    Html::default()
}

fn on_pointer_down(dragged: &mut Option<Dragged>, event: &web_sys::Event) {
    let Some(pointer) = event.dyn_ref::<PointerEvent>().filter(|it| it.button() == 0) else { return };
    // A second finger cancels the drag.
    end_drag(dragged);
    if let Some((ObjectRef::Vm(vm), _)) = object::object_at(event) {
        let from = (pointer.client_x(), pointer.client_y());
        *dragged = Some(Dragged { vm, from, label: None, over: None });
    }
}

/// Not every browser applies `touch-action` to the shapes inside an SVG, and scrolling cancels the pointer
/// (<https://www.w3.org/TR/pointerevents3/#suppressing-a-pointer-event-stream>).
fn prevent_scrolling(dragged: &mut Option<Dragged>, event: &web_sys::Event) {
    let in_diagram =
        || object::object_at(event).is_some_and(|(_, element)| element.id().starts_with("diagram-"));
    if dragged.is_some() && event.cancelable() && in_diagram() {
        event.prevent_default();
    }
}

/// The host under the pointer; another VM, a switch or a cable stands for the host that it belongs to.
fn host_under(page: &Page, dragged: VmId, at: (i32, i32)) -> Option<(HostId, Element)> {
    let (object, element) = object::object_under(at)?;
    let host = page.lab.read(|lab| match object {
        ObjectRef::Host(host) | ObjectRef::StorageCable(host) => Some(host),
        ObjectRef::Vm(vm) if vm != dragged => Some(lab.session.world().vm_place(vm)),
        ObjectRef::Switch(nic) | ObjectRef::Cable(nic) => Some(lab.session.world().nics.get(nic)?.host),
        _ => None,
    })?;
    // In the picture it is the host that shows whether it takes the VM.
    let drawn =
        gloo::utils::document().get_element_by_id(&format!("diagram-{}", ObjectRef::Host(host).key()));
    Some((host, drawn.filter(|_| element.id().starts_with("diagram-")).unwrap_or(element)))
}

fn on_pointer_move(dragged: &mut Option<Dragged>, event: &web_sys::Event) {
    let (Some(one), Some(pointer), Some(page)) =
        (dragged.as_mut(), event.dyn_ref::<PointerEvent>(), current_page())
    else {
        return;
    };
    let at = (pointer.client_x(), pointer.client_y());
    let moved = (at.0 - one.from.0).abs().max((at.1 - one.from.1).abs());
    if one.label.is_none() && moved < LEAST_PX {
        return;
    }
    event.prevent_default();
    let label = match &one.label {
        Some(label) => label.clone(),
        None => match new_label() {
            Some(label) => one.label.insert(label).clone(),
            None => return,
        },
    };
    for (property, px) in [("--x", at.0), ("--y", at.1)] {
        // Setting this property cannot fail.
        let _ = label.style().set_property(property, &format!("{px}px"));
    }
    let over = host_under(&page, one.vm, at);
    let same = one.over.as_ref().map(|(host, _)| *host) == over.as_ref().map(|(host, _)| *host);
    if same && label.has_child_nodes() {
        return;
    }
    clear_drop_target(one.over.take());
    let (text, class) = match &over {
        None => (format!("Drop {} on a host to move it there", vm_name(&page, one.vm)), ""),
        Some((host, _)) => match move_refusal(&page, one.vm, *host) {
            None => {
                (format!("Move {} to {}, live", vm_name(&page, one.vm), host_name(&page, *host)), "takes-it")
            }
            Some(reason) => (format!("{} {}", reason.fact, reason.remedy), "refuses-it"),
        },
    };
    label.set_text_content(Some(&text));
    label.set_class_name(&format!("carried {class}"));
    if let Some((_, element)) = over.as_ref().filter(|_| !class.is_empty()) {
        // Class names of our own are always valid.
        let _ = element.class_list().add_1(class);
    }
    one.over = over;
}

fn on_pointer_up(dragged: &mut Option<Dragged>, event: &web_sys::Event) {
    let Some(one) = dragged.as_ref().filter(|one| one.label.is_some()) else {
        *dragged = None;
        return;
    };
    event.prevent_default();
    if let (Some((host, _)), Some(page)) = (&one.over, current_page()) {
        let done = match move_command(&page, one.vm, *host) {
            Some(command) => page.lab.write(|lab| lab.submit(command)),
            None => Err(no_role(&page, one.vm)),
        };
        match done {
            Ok(()) => page.ui.write(|ui| ui.selected = Some(ObjectRef::Vm(one.vm).key().into())),
            Err(reason) => page.ui.write(|ui| ui.refuse(&reason)),
        }
    }
    end_drag(dragged);
}

fn end_drag(dragged: &mut Option<Dragged>) {
    if let Some(one) = dragged.take() {
        clear_drop_target(one.over);
        if let Some(label) = one.label {
            label.remove();
        }
    }
}

fn clear_drop_target(over: Option<(HostId, Element)>) {
    if let Some((_, element)) = over {
        // Class names of our own are always valid.
        let _ = element.class_list().remove_2("takes-it", "refuses-it");
    }
}

fn new_label() -> Option<HtmlElement> {
    let document = gloo::utils::document();
    let label = document.create_element("div").ok()?.dyn_into::<HtmlElement>().ok()?;
    label.set_attribute("role", "status").ok()?;
    label.set_class_name("carried");
    document.body()?.append_child(&label).ok()?;
    Some(label)
}

/// The command that moves a VM to a host; `None` if the VM is not clustered.
fn move_command(page: &Page, vm: VmId, host: HostId) -> Option<Command> {
    page.lab.read(|lab| {
        let world = ObjectRef::Vm(vm).in_focus(lab.session.world());
        let group = world.vms.get(vm)?.group?;
        let to = Some(world.node_of(host)?);
        Some(Command::Cluster(Order::Move { group, to, kind: MoveKind::Live }))
    })
}

fn move_refusal(page: &Page, vm: VmId, host: HostId) -> Option<Reason> {
    match move_command(page, vm, host) {
        Some(command) => page.lab.read(|lab| lab.refusal(&command)),
        None => Some(no_role(page, vm)),
    }
}

fn no_role(page: &Page, vm: VmId) -> Reason {
    Reason::new(
        format!("{} and the host are not both in the cluster.", vm_name(page, vm)),
        "Make the VM highly available and the host a node first.",
    )
}

fn vm_name(page: &Page, vm: VmId) -> String {
    page.lab.read(|lab| lab.session.world().vms.get(vm).map(|vm| vm.name.to_string()).unwrap_or_default())
}

fn host_name(page: &Page, host: HostId) -> String {
    page.lab.read(|lab| lab.session.world().host_name(host).to_string())
}
