//! Shares the machine's cores: counts them, and processes a list of items on worker threads.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc;

/// Returns the number of cores available to this process.
pub fn cores() -> usize {
    std::thread::available_parallelism().map_or(2, usize::from)
}

/// Returns whether the machine has an idle core right now, and `memory` bytes to spare. Only Linux
/// can tell.
#[cfg(target_os = "linux")]
pub fn has_spare_capacity(memory: u64) -> bool {
    use super::procfs::{available_memory, runnable_threads};

    // The calling thread is one of them.
    let has_idle_core = runnable_threads().is_some_and(|it| (1..=cores()).contains(&it));
    has_idle_core && available_memory().is_some_and(|it| it >= memory)
}

/// Always returns `false`, because only Linux can tell.
#[cfg(not(target_os = "linux"))]
pub fn has_spare_capacity(_memory: u64) -> bool {
    false
}

/// Runs `work` on each item, using up to `workers` threads. As each result arrives, `on` is called
/// on the current thread with the item's index and the result.
///
/// `work` receives a worker number that no concurrent call shares. Once it returns `None`, no more
/// items are started.
pub fn run_parallel<'i, T: Sync, R: Send>(
    items: &'i [T],
    workers: usize,
    work: &(dyn Fn(usize, &'i T) -> Option<R> + Sync),
    on: &mut dyn FnMut(usize, R),
) {
    let next_index = &AtomicUsize::new(0);
    let (sender, results) = mpsc::channel();

    std::thread::scope(|scope| {
        for worker in 0..workers.max(1).min(items.len()) {
            let sender = sender.clone();
            scope.spawn(move || {
                loop {
                    let index = next_index.fetch_add(1, Ordering::Relaxed);
                    let Some(item) = items.get(index) else {
                        break;
                    };
                    let Some(result) = work(worker, item) else {
                        break;
                    };
                    if sender.send((index, result)).is_err() {
                        break;
                    }
                }

                // This stops the other workers too.
                next_index.store(items.len(), Ordering::Relaxed);
            });
        }
        drop(sender);

        for (index, result) in results {
            on(index, result);
        }
    });
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_item_is_processed_once() {
        let items: Vec<usize> = (0..100).collect();
        for workers in [0, 1, 3, 200] {
            let mut sums = vec![0; items.len()];
            run_parallel(
                &items,
                workers,
                &|_, item| Some(item),
                &mut |index, item| sums[index] += item,
            );
            assert_eq!(sums, items, "{workers} lanes");
        }
    }

    #[test]
    fn no_item_starts_after_work_returns_none() {
        let mut results = Vec::new();
        run_parallel(
            &[Some(1), None, Some(3)],
            1,
            &|_, item| *item,
            &mut |_, item| results.push(item),
        );
        assert_eq!(results, [1]);
    }
}
