//! An atomic integer that lets a test interrupt the code using it, so that lost updates are
//! reproducible.

use std::cell::RefCell;
use std::sync::atomic::{self, Ordering};
use std::sync::mpsc::{Receiver, Sender, channel};
use std::time::Duration;

/// If the interrupting thread takes longer than this, it is assumed to be blocked on a lock, and
/// the interrupted thread resumes.
const PATIENCE: Duration = Duration::from_millis(400);

struct Interruption {
    after: usize,
    go: Sender<()>,
    news: Receiver<()>,
}

thread_local! {
    static PLANNED: RefCell<Option<Interruption>> = const { RefCell::new(None) };
}

/// Runs `work` and pauses it after `after` operations on an [`AtomicU64`] while another thread runs
/// `intruder`. If `work` performs no more operations, `intruder` runs after it finishes and this
/// function returns `false`.
pub fn interrupt(after: usize, work: &mut dyn FnMut(), intruder: &(dyn Fn() + Sync)) -> bool {
    let ((go, wait), (tell, news)) = (channel(), channel());
    PLANNED.set(Some(Interruption { after, go, news }));
    std::thread::scope(|scope| {
        let other = scope.spawn(move || {
            // Closing the channel also counts as a signal, in both directions.
            let _ = wait.recv();
            let _ = tell.send(());
            intruder();
        });
        let worked = std::panic::catch_unwind(std::panic::AssertUnwindSafe(work));
        let interrupted = PLANNED.take().is_none();
        if let Err(panic) = worked.and(other.join()) {
            std::panic::resume_unwind(panic);
        }
        interrupted
    })
}

fn operation() {
    let Some(mut planned) = PLANNED.take() else {
        return;
    };
    if planned.after > 0 {
        planned.after -= 1;
        return PLANNED.set(Some(planned));
    }
    drop(planned.go);
    let _started = planned.news.recv();
    let _ended = planned.news.recv_timeout(PATIENCE);
}

/// A drop-in replacement for the standard `AtomicU64` whose operations [`interrupt`] counts.
#[derive(Debug, Default)]
pub struct AtomicU64(atomic::AtomicU64);

impl AtomicU64 {
    /// Creates an atomic integer with this initial value.
    pub const fn new(value: u64) -> Self {
        Self(atomic::AtomicU64::new(value))
    }

    /// Stores a value. This bypasses `Deref`, which would trigger the interruption before the
    /// argument is evaluated.
    pub fn store(&self, value: u64, order: Ordering) {
        (**self).store(value, order);
    }

    /// Stores a value and returns the previous one.
    pub fn swap(&self, value: u64, order: Ordering) -> u64 {
        (**self).swap(value, order)
    }
}

impl std::ops::Deref for AtomicU64 {
    type Target = atomic::AtomicU64;

    fn deref(&self) -> &Self::Target {
        operation();
        &self.0
    }
}
