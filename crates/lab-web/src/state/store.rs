//! Shared state with listeners. Many changes in one browser task become one notification after it.
//!
//! After 16 ms of work, Yew returns control to the browser before it runs effects, and drops those effects if another
//! render comes first. An effect may therefore miss a value: compare with a count that only rises, or use `use_whenever`.
//! For the same reason, a handler reads the field and the state when its event arrives, never a value from the last render.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use lab_units::map::Map;
use yew::prelude::*;

thread_local! {
    /// One notification for each store that has changed.
    static PENDING: RefCell<Vec<Box<dyn FnOnce()>>> = const { RefCell::new(Vec::new()) };
}

/// Notifies the listeners of every store that has changed.
pub(crate) fn notify_pending() {
    PENDING.take().into_iter().for_each(|notify| notify());
}

/// A handle to shared state; clones are handles to the same state.
pub struct Store<S> {
    inner: Rc<Inner<S>>,
}

struct Inner<S> {
    state: RefCell<S>,
    listeners: RefCell<Map<u64, Callback<()>>>,
    next_listener: Cell<u64>,
    is_scheduled: Cell<bool>,
}

impl<S> Clone for Store<S> {
    fn clone(&self) -> Self {
        Store { inner: self.inner.clone() }
    }
}

impl<S> PartialEq for Store<S> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.inner, &other.inner)
    }
}

impl<S: 'static> Store<S> {
    /// A store that holds `state`.
    pub fn new(state: S) -> Store<S> {
        Store {
            inner: Rc::new(Inner {
                state: RefCell::new(state),
                listeners: RefCell::default(),
                next_listener: Cell::new(0),
                is_scheduled: Cell::new(false),
            }),
        }
    }

    /// Looks at the state.
    pub fn read<R>(&self, select: impl FnOnce(&S) -> R) -> R {
        select(&self.inner.state.borrow())
    }

    /// Changes the state. Listeners are notified once, after the current browser task.
    pub fn write<R>(&self, change: impl FnOnce(&mut S) -> R) -> R {
        let result = self.write_silently(change);
        self.announce();
        result
    }

    /// Changes the state in a way that nobody needs to show yet. Readers see the change at once.
    pub(crate) fn write_silently<R>(&self, change: impl FnOnce(&mut S) -> R) -> R {
        change(&mut self.inner.state.borrow_mut())
    }

    /// Notifies the listeners once, after the current browser task.
    pub(crate) fn announce(&self) {
        if !self.inner.is_scheduled.replace(true) {
            let store = self.clone();
            PENDING.with_borrow_mut(|pending| pending.push(Box::new(move || store.notify())));
            yew::platform::spawn_local(async { notify_pending() });
        }
    }

    /// A callback that changes the state.
    pub(crate) fn callback<T>(&self, change: impl Fn(&mut S, T) + 'static) -> Callback<T> {
        let store = self.clone();
        Callback::from(move |input| store.write(|state| change(state, input)))
    }

    /// Calls `listener` after every change, until the returned function is called.
    pub fn subscribe(&self, listener: Callback<()>) -> impl FnOnce() + use<S> {
        let id = self.inner.next_listener.get();
        self.inner.next_listener.set(id + 1);
        self.inner.listeners.borrow_mut().insert(id, listener);
        let inner = self.inner.clone();
        move || {
            inner.listeners.borrow_mut().remove(&id);
        }
    }

    fn notify(&self) {
        self.inner.is_scheduled.set(false);
        // A listener may subscribe or unsubscribe others while it runs.
        let listeners: Vec<Callback<()>> = self.inner.listeners.borrow().values().cloned().collect();
        for listener in listeners {
            listener.emit(());
        }
    }
}

/// The result of `project` for the state in context. The component rerenders only when the result changes.
///
/// The result is computed while rendering, so it is never stale when `deps` change. The cached copy only
/// decides whether to rerender.
#[hook]
pub fn use_store<S, D, T>(deps: D, project: fn(&S, &D) -> T) -> T
where
    S: 'static,
    D: PartialEq + Clone + 'static,
    T: PartialEq + Clone + 'static,
{
    let store = use_context::<Store<S>>().expect("the page provides every store above its panels");
    let now = store.read(|s| project(s, &deps));
    let shown = now.clone();
    use_watch(store, Box::new(move |s: &S| project(s, &deps) != shown));
    now
}

/// Whether the last render is out of date.
type IsStale<S> = Box<dyn Fn(&S) -> bool>;

/// Rerenders when a change makes the last render stale. It is not generic over the result type, so it is
/// compiled only once per store.
///
/// It checks again after subscribing, because the state may have changed between render and effect.
#[hook]
pub(crate) fn use_watch<S: 'static>(store: Store<S>, is_stale: IsStale<S>) {
    let update = use_force_update();
    let last = use_mut_ref(|| None);
    *last.borrow_mut() = Some(is_stale);
    use_effect_with(store, move |store| {
        let from = store.clone();
        let check = Callback::from(move |()| {
            if last.borrow().as_ref().is_some_and(|is_stale| from.read(is_stale)) {
                update.force_update();
            }
        });
        check.emit(());
        store.subscribe(check)
    });
}

/// Calls `act` after every render in which `is_due` is true.
///
/// On a busy machine Yew drops the effects of a render when the next one comes first. An effect that depended on `is_due`
/// would then miss a change from true to false and back.
#[hook]
pub(crate) fn use_whenever<T: 'static>(is_due: bool, subject: T, act: fn(&T)) {
    use_effect(move || {
        if is_due {
            act(&subject);
        }
    });
}
