use shuttle::sync::atomic::{AtomicBool, Ordering::SeqCst};
use shuttle::sync::{Arc, mpsc};
use shuttle::thread::{self, Thread};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::future::poll_fn;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::pin::{Pin, pin};
use std::rc::Rc;
use std::task::{Context, Poll, Wake, Waker};

/// The waker of `block_on`.
struct Unpark {
    thread: Thread,
    woken: AtomicBool,
}

impl Wake for Unpark {
    fn wake(self: Arc<Self>) {
        self.woken.store(true, SeqCst);
        self.thread.unpark();
    }
}

/// Note that `thread::park` can return spuriously, without any waker being called.
pub fn block_on<F: Future>(future: F) -> F::Output {
    let signal = Arc::new(Unpark {
        thread: thread::current(),
        woken: AtomicBool::new(false),
    });
    let waker = Waker::from(signal.clone());
    let mut future = pin!(future);

    loop {
        if let Poll::Ready(value) = future.as_mut().poll(&mut Context::from_waker(&waker)) {
            return value;
        }

        // The flag remembers a wakeup that arrived during the poll, and it filters out spurious
        // returns from `park`.
        while !signal.woken.swap(false, SeqCst) {
            thread::park();
        }
    }
}

#[derive(Debug, PartialEq)]
pub enum JoinError {
    Panicked,
    Aborted,
}

// The private fields and types below are suggestions.

pub struct Executor {
    tasks: RefCell<BTreeMap<u64, Task>>,
    next_id: Cell<u64>,
    queue: mpsc::Sender<u64>,
    ready: mpsc::Receiver<u64>,
}

struct Task {
    future: Pin<Box<dyn Future<Output = ()>>>,
    signal: Arc<Signal>,
}

struct Signal {
    id: u64,
    queued: AtomicBool,
    queue: mpsc::Sender<u64>,
}

pub struct JoinHandle<T> {
    slot: Rc<Slot<T>>,
    task: Waker,
}

/// State shared between a task and its handle.
struct Slot<T> {
    result: Cell<Option<Result<T, JoinError>>>,
    waiter: Cell<Option<Waker>>,
    aborted: Cell<bool>,
}

impl Default for Executor {
    fn default() -> Self {
        let (queue, ready) = mpsc::channel();
        Self {
            tasks: RefCell::default(),
            next_id: Cell::new(0),
            queue,
            ready,
        }
    }
}

// A waker must be `Send`, and the futures aren't, so the waker holds only the task's ID and a way
// to enqueue it.
impl Wake for Signal {
    fn wake(self: Arc<Self>) {
        // One atomic swap, so that racing wakeups enqueue the task only once.
        if !self.queued.swap(true, SeqCst) {
            // This fails only if the executor has been dropped, and then nothing is left to wake.
            self.queue.send(self.id).ok();
        }
    }
}

impl Executor {
    pub fn spawn<T: 'static>(&self, future: impl Future<Output = T> + 'static) -> JoinHandle<T> {
        let id = self.next_id.replace(self.next_id.get() + 1);
        let signal = Arc::new(Signal {
            id,
            queued: AtomicBool::new(false),
            queue: self.queue.clone(),
        });
        let slot = Rc::new(Slot {
            result: Cell::new(None),
            waiter: Cell::new(None),
            aborted: Cell::new(false),
        });
        let handle = JoinHandle {
            slot: slot.clone(),
            task: Waker::from(signal.clone()),
        };

        // Wrap the future, so that it delivers its result through the slot and all tasks have the
        // same type.
        let mut inner = Box::pin(future);
        let future = Box::pin(poll_fn(move |cx| {
            let result = if slot.aborted.get() {
                Err(JoinError::Aborted)
            } else {
                match catch_unwind(AssertUnwindSafe(|| inner.as_mut().poll(cx))) {
                    Ok(Poll::Pending) => return Poll::Pending,
                    Ok(Poll::Ready(value)) => Ok(value),
                    Err(_) => Err(JoinError::Panicked),
                }
            };

            slot.result.set(Some(result));
            if let Some(waiter) = slot.waiter.take() {
                waiter.wake();
            }
            Poll::Ready(())
        }));

        // The first poll is scheduled like any other, with a wakeup.
        self.tasks.borrow_mut().insert(id, Task { future, signal });
        handle.task.wake_by_ref();
        handle
    }

    pub fn run(&self) {
        while !self.tasks.borrow().is_empty() {
            let id = self.ready.recv().expect("the executor holds a sender");

            // Remove the task from the map while polling it, so that it can spawn other tasks. A
            // task that is missing was woken after it finished.
            let Some(mut task) = self.tasks.borrow_mut().remove(&id) else {
                continue;
            };

            // Clear the flag first, so that a wakeup during the poll enqueues the task again.
            task.signal.queued.store(false, SeqCst);
            let waker = Waker::from(task.signal.clone());
            let poll = task.future.as_mut().poll(&mut Context::from_waker(&waker));
            if poll.is_pending() {
                self.tasks.borrow_mut().insert(id, task);
            }
        }
    }
}

impl<T> Future for JoinHandle<T> {
    type Output = Result<T, JoinError>;

    fn poll(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Self::Output> {
        if let Some(result) = self.slot.result.take() {
            return Poll::Ready(result);
        }

        // Replace the waker on every poll, because the handle may have moved to another task.
        self.slot.waiter.set(Some(cx.waker().clone()));
        Poll::Pending
    }
}

impl<T> JoinHandle<T> {
    pub fn abort(&self) {
        self.slot.aborted.set(true);
        // The task may be waiting for a wakeup that never comes.
        self.task.wake_by_ref();
    }
}

#[cfg(test)]
mod tests;
