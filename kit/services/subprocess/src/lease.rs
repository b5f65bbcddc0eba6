//! Lets tests take turns with a running program, unless a turn is spent waiting.

use std::sync::{Condvar, Mutex, PoisonError};
use std::thread::{self, ThreadId};
use std::time::Duration;

use crate::lock;

/// How often a test in the queue checks whether a holder has stalled.
const CHECK_INTERVAL: Duration = Duration::from_millis(50);

/// The tests that use a shared program or are queued for it. `K` identifies the program's configuration.
///
/// A start is expensive, so one test at a time gets a lease, in the order of their requests. But while a
/// holder has [stalled](test_events::has_stalled), the others would probably each add a timeout to its
/// own. They then get leases too, and start more programs.
pub struct Leases<K> {
    queue: Mutex<Vec<Request<K>>>,
    changed: Condvar,
}

struct Request<K> {
    key: K,
    thread: ThreadId,
}

/// The right to take a program from a [`Pool`](crate::Pool), or to start one, until it's dropped.
pub struct Lease<K: 'static> {
    leases: &'static Leases<K>,
    thread: ThreadId,
}

impl<K: PartialEq> Leases<K> {
    /// Returns an empty queue.
    pub const fn new() -> Self {
        Self {
            queue: Mutex::new(Vec::new()),
            changed: Condvar::new(),
        }
    }

    /// Waits for this test's turn. A thread can only have one lease at a time.
    pub fn acquire(&'static self, key: K) -> Lease<K> {
        let thread = thread::current().id();
        let mut queue = lock(&self.queue);
        queue.push(Request { key, thread });

        while !may_go_ahead(&queue, thread, test_events::has_stalled) {
            let woken = self.changed.wait_timeout(queue, CHECK_INTERVAL);
            queue = woken.unwrap_or_else(PoisonError::into_inner).0;
        }
        Lease {
            leases: self,
            thread,
        }
    }

    /// Returns whether the current thread has a lease.
    pub fn is_held_by_this_thread(&self) -> bool {
        let this = thread::current().id();
        lock(&self.queue).iter().any(|it| it.thread == this)
    }
}

impl<K: PartialEq> Default for Leases<K> {
    fn default() -> Self {
        Self::new()
    }
}

impl<K> Drop for Lease<K> {
    fn drop(&mut self) {
        lock(&self.leases.queue).retain(|it| it.thread != self.thread);
        self.leases.changed.notify_all();
    }
}

fn may_go_ahead<K: PartialEq>(
    queue: &[Request<K>],
    thread: ThreadId,
    has_stalled: impl Fn(ThreadId) -> bool,
) -> bool {
    let index = queue.iter().position(|it| it.thread == thread);
    let index = index.expect("the thread is in the queue");

    let key = &queue[index].key;
    let mut earlier = queue[..index].iter().filter(|it| it.key == *key).peekable();
    earlier.peek().is_none() || earlier.any(|it| has_stalled(it.thread))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a queue with these keys, and the thread of each request.
    fn queue_for(keys: &str) -> (Vec<Request<char>>, Vec<ThreadId>) {
        let request = |key| Request {
            key,
            thread: thread::spawn(|| ()).thread().id(),
        };
        let queue = Vec::from_iter(keys.chars().map(request));
        let threads = queue.iter().map(|it| it.thread).collect();
        (queue, threads)
    }

    #[test]
    fn each_key_goes_to_its_first_request() {
        let (queue, threads) = queue_for("aabb");

        let granted = [0, 1, 2, 3].map(|it| may_go_ahead(&queue, threads[it], |_| false));

        assert_eq!(granted, [true, false, true, false]);
    }

    #[test]
    fn a_stalled_holder_lets_everyone_with_its_key_go_ahead() {
        let (queue, threads) = queue_for("aaabb");
        let has_stalled = |thread| thread == threads[0];

        let granted = [0, 1, 2, 3, 4].map(|it| may_go_ahead(&queue, threads[it], has_stalled));

        assert_eq!(granted, [true, true, true, true, false]);
    }
}
