//! Cancels jobs from another thread.

use std::fmt;
use std::sync::{Arc, Mutex, MutexGuard};

use crate::sync::lock;

/// A cancellation token. Clones share their state, and cancellation is permanent.
#[derive(Clone, Default)]
pub struct Cancel {
    state: Arc<Mutex<State>>,
}

/// The error returned when an operation is stopped by [`Cancel::cancel`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the operation was canceled")]
pub struct Cancelled;

#[derive(Default)]
struct State {
    cancelled: bool,
    next: u64,
    wakers: Vec<(u64, Waker)>,
}

type Waker = Box<dyn FnOnce() + Send>;

impl Cancel {
    /// Creates a token that is not canceled.
    pub fn new() -> Self {
        Self::default()
    }

    /// Immediately stops every job that uses this token, and any job that uses it later.
    pub fn cancel(&self) {
        let mut state = self.lock();
        state.cancelled = true;
        // Wakers run under the lock, so by the time a registration is dropped, its waker has either
        // finished or will never run.
        for (_, wake) in state.wakers.drain(..) {
            wake();
        }
    }

    /// Returns whether [`Cancel::cancel`] has been called.
    pub fn is_cancelled(&self) -> bool {
        self.lock().cancelled
    }

    /// Calls `work` with a token that is canceled along with this one, but that can also be
    /// canceled on its own.
    pub fn with_child<T>(&self, work: impl FnOnce(&Self) -> T) -> T {
        let child = Self::new();
        let linked = child.clone();
        let _registration = self.on_cancel(move || linked.cancel());
        work(&child)
    }

    /// Registers `wake` to be called once on [`Cancel::cancel`], or immediately if the token is
    /// already canceled. It is never called after the registration is dropped. `wake` must be quick
    /// and must not use this token.
    pub(super) fn on_cancel(&self, wake: impl FnOnce() + Send + 'static) -> Registration<'_> {
        let mut state = self.lock();
        let id = state.next;
        state.next += 1;
        if state.cancelled {
            wake();
        } else {
            state.wakers.push((id, Box::new(wake)));
        }
        Registration { cancel: self, id }
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        lock(&self.state)
    }
}

impl fmt::Debug for Cancel {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Cancel")
            .field("cancelled", &self.is_cancelled())
            .finish_non_exhaustive()
    }
}

/// Unregisters its waker when dropped.
pub(super) struct Registration<'a> {
    cancel: &'a Cancel,
    id: u64,
}

impl Drop for Registration<'_> {
    fn drop(&mut self) {
        self.cancel.lock().wakers.retain(|(id, _)| *id != self.id);
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};

    use super::*;

    fn counted(cancel: &Cancel) -> (Registration<'_>, Arc<AtomicUsize>) {
        let count = Arc::new(AtomicUsize::new(0));
        let seen = Arc::clone(&count);
        let registration = cancel.on_cancel(move || {
            seen.fetch_add(1, Ordering::SeqCst);
        });
        (registration, count)
    }

    #[test]
    fn every_waker_is_called_once_through_any_clone() {
        let cancel = Cancel::new();
        let (_a, first) = counted(&cancel);
        let (_b, second) = counted(&cancel);
        let clone = cancel.clone();
        assert!(!clone.is_cancelled());
        clone.cancel();
        clone.cancel();
        assert!(cancel.is_cancelled());
        assert_eq!(
            (first.load(Ordering::SeqCst), second.load(Ordering::SeqCst)),
            (1, 1)
        );
    }

    #[test]
    fn a_waker_registered_after_cancellation_runs_immediately() {
        let cancel = Cancel::new();
        cancel.cancel();
        let (_a, count) = counted(&cancel);
        assert_eq!(count.load(Ordering::SeqCst), 1);
    }

    #[test]
    fn dropping_a_registration_removes_only_its_waker() {
        let cancel = Cancel::new();
        let (a, first) = counted(&cancel);
        let (_b, second) = counted(&cancel);
        drop(a);
        cancel.cancel();
        assert_eq!(
            (first.load(Ordering::SeqCst), second.load(Ordering::SeqCst)),
            (0, 1)
        );
    }
}
