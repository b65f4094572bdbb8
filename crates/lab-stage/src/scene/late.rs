//! A part of a scene whose code a page loads late.

use std::fmt::Debug;
use std::ops::Deref;
use std::panic::RefUnwindSafe;
use std::sync::Arc;

/// A value behind a trait object, so that the code that compares and drops it is fetched late too.
pub struct Late<T: 'static>(Arc<dyn Held<T>>);

trait Held<T>: Send + Sync + RefUnwindSafe {
    fn get(&self) -> &T;
    fn is(&self, other: &T) -> bool;
}

impl<T: Eq + Send + Sync + RefUnwindSafe> Held<T> for T {
    fn get(&self) -> &T {
        self
    }

    fn is(&self, other: &T) -> bool {
        self == other
    }
}

impl<T: Eq + Send + Sync + RefUnwindSafe> From<T> for Late<T> {
    fn from(value: T) -> Self {
        Late(Arc::new(value))
    }
}

impl<T> Clone for Late<T> {
    fn clone(&self) -> Self {
        Late(Arc::clone(&self.0))
    }
}

impl<T> Deref for Late<T> {
    type Target = T;

    fn deref(&self) -> &T {
        Held::<T>::get(&*self.0)
    }
}

impl<T> PartialEq for Late<T> {
    fn eq(&self, other: &Self) -> bool {
        Held::<T>::is(&*self.0, other)
    }
}

impl<T> Eq for Late<T> {}

impl<T: Debug> Debug for Late<T> {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        T::fmt(self, out)
    }
}
