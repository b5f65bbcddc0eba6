pub mod timers;

use std::collections::{BTreeMap, BTreeSet};
use std::future::poll_fn;
use std::pin::Pin;
use std::sync::{Arc, Mutex};
use std::task::{Context, Poll, Wake, Waker};
use timers::{TimerId, Timers};

pub type Task<T> = Pin<Box<dyn Future<Output = T>>>;

#[derive(Debug, PartialEq)]
pub struct Elapsed;

struct Sleep {
    timers: Timers,
    deadline: u64,
    timer: Option<TimerId>,
}

impl Sleep {
    fn cancel_timer(&mut self) {
        if let Some(timer) = self.timer.take() {
            self.timers.remove(timer);
        }
    }
}

impl Future for Sleep {
    type Output = ();

    fn poll(mut self: Pin<&mut Self>, cx: &mut Context) -> Poll<()> {
        if self.timers.now() >= self.deadline {
            return Poll::Ready(());
        }

        // Replace the timer on every poll, because only the most recent waker is sure to be valid.
        self.cancel_timer();
        self.timer = Some(self.timers.insert(self.deadline, cx.waker().clone()));
        Poll::Pending
    }
}

impl Drop for Sleep {
    fn drop(&mut self) {
        // A future is canceled by dropping it, so it must not leave its timer behind.
        self.cancel_timer();
    }
}

/// A deadline beyond `u64::MAX` counts as `u64::MAX`.
pub fn sleep(timers: &Timers, millis: u64) -> Task<()> {
    Box::pin(Sleep {
        timers: timers.clone(),
        deadline: timers.now().saturating_add(millis),
        timer: None,
    })
}

pub fn race<T: 'static>(first: Task<T>, second: Task<T>) -> Task<T> {
    let mut tasks = vec![first, second];
    Box::pin(poll_fn(move |cx| {
        for task in &mut tasks {
            if let Poll::Ready(output) = task.as_mut().poll(cx) {
                // Cancel the loser now, because the caller may keep this future for a while.
                tasks.clear();
                return Poll::Ready(output);
            }
        }
        Poll::Pending
    }))
}

pub fn timeout<T: 'static>(
    timers: &Timers,
    millis: u64,
    task: Task<T>,
) -> Task<Result<T, Elapsed>> {
    // Create the timer outside the `async` block, so that the time counts from this call rather
    // than from the first poll.
    let timer = sleep(timers, millis);
    let expired = Box::pin(async {
        timer.await;
        Err(Elapsed)
    });
    let finished = Box::pin(async { Ok(task.await) });

    // `race` prefers its first argument, so a task that is ready wins even if the time is up.
    race(finished, expired)
}

/// The state that `buffer_unordered` shares with its tasks' wakers.
#[derive(Default)]
struct Wakeups {
    /// The indexes of the tasks that need to be polled again.
    woken: BTreeSet<usize>,
    parent: Option<Waker>,
}

/// Records which task was woken, so that the others don't have to be polled.
struct ChildWaker {
    index: usize,
    wakeups: Arc<Mutex<Wakeups>>,
}

impl Wake for ChildWaker {
    fn wake(self: Arc<Self>) {
        let mut wakeups = self.wakeups.lock().unwrap();
        wakeups.woken.insert(self.index);
        let parent = wakeups.parent.take();

        // Release the lock first, because the parent's waker can run arbitrary code.
        drop(wakeups);
        if let Some(parent) = parent {
            parent.wake();
        }
    }
}

/// `limit` is at least 1.
pub fn buffer_unordered<T: 'static>(tasks: Vec<Task<T>>, limit: usize) -> Task<Vec<(usize, T)>> {
    let total = tasks.len();
    let mut queued = tasks.into_iter().enumerate();
    let mut running = BTreeMap::new();
    let mut outputs = Vec::new();
    let wakeups = Arc::new(Mutex::new(Wakeups::default()));

    Box::pin(poll_fn(move |cx| {
        // Take the whole set. A task that wakes itself then waits for the next poll, so it can't
        // keep this loop from returning to the executor.
        let mut woken = {
            let mut wakeups = wakeups.lock().unwrap();
            wakeups.parent = Some(cx.waker().clone());
            std::mem::take(&mut wakeups.woken)
        };

        loop {
            // Poll the tasks that were woken, and then start new ones while there is room.
            let (index, mut task) = if let Some(index) = woken.pop_first() {
                // A waker can outlive its task, which must not be polled after it has finished.
                let Some(task) = running.remove(&index) else {
                    continue;
                };
                (index, task)
            } else if running.len() < limit
                && let Some(next) = queued.next()
            {
                next
            } else {
                break;
            };

            let wakeups = wakeups.clone();
            let waker = Waker::from(Arc::new(ChildWaker { index, wakeups }));
            match task.as_mut().poll(&mut Context::from_waker(&waker)) {
                Poll::Ready(output) => outputs.push((index, output)),
                Poll::Pending => {
                    running.insert(index, task);
                }
            }
        }

        if outputs.len() < total {
            return Poll::Pending;
        }
        Poll::Ready(std::mem::take(&mut outputs))
    }))
}

pub fn join_all<T: 'static>(tasks: Vec<Task<T>>) -> Task<Vec<T>> {
    Box::pin(async {
        let mut outputs = buffer_unordered(tasks, usize::MAX).await;
        outputs.sort_by_key(|(index, _)| *index);
        outputs.into_iter().map(|(_, output)| output).collect()
    })
}

#[cfg(test)]
mod tests;
