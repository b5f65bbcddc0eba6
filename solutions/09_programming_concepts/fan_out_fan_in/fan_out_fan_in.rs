// The channel from `go_channel`. It provides `channel(capacity)`, `send`, `recv`, `clone` and
// `for value in receiver`.
mod channel;

use channel::{Receiver, channel};
use shuttle::sync::atomic::{AtomicBool, Ordering};
use shuttle::sync::{Arc, Mutex};
use shuttle::thread;
use std::collections::BTreeMap;

pub fn fan_out<T: Send + 'static, R: Send + 'static>(
    input: Receiver<T>,
    workers: usize,
    f: impl Fn(T) -> R + Send + Sync + 'static,
) -> Vec<Receiver<R>> {
    let f = Arc::new(f);
    (0..workers)
        .map(|_| {
            // The workers share one input channel, so whichever is idle takes the next value.
            let input = input.clone();
            let f = f.clone();
            let (results, output) = channel(0);
            thread::spawn(move || {
                for value in input {
                    // A failed send means that the consumer is gone. Exiting drops this worker's
                    // `input`, which passes the cancellation upstream.
                    if results.send(f(value)).is_err() {
                        break;
                    }
                }
            });
            output
        })
        .collect()
}

pub fn fan_in<T: Send + 'static>(inputs: Vec<Receiver<T>>) -> Receiver<T> {
    let (merged, output) = channel(0);

    // Each input has its own thread, so an idle input can't hold up the others. The output closes
    // when the last thread drops its sender.
    for input in inputs {
        let merged = merged.clone();
        thread::spawn(move || {
            for value in input {
                if merged.send(value).is_err() {
                    break;
                }
            }
        });
    }
    output
}

pub fn ordered_map<T: Send + 'static, R: Send + 'static>(
    input: Receiver<T>,
    workers: usize,
    window: usize,
    f: impl Fn(T) -> R + Send + Sync + 'static,
) -> Receiver<R> {
    // This channel acts as a semaphore, holding one token for each value in flight.
    let (acquire_slot, release_slot) = channel(window);

    // Stage 1 numbers the values. It acquires a slot before it takes a value, so one slow value
    // can't make the reorder buffer grow without limit.
    let (work_sender, work_receiver) = channel(0);
    thread::spawn(move || {
        let mut input = input.enumerate();
        while acquire_slot.send(()).is_ok()
            && let Some(indexed_value) = input.next()
        {
            if work_sender.send(indexed_value).is_err() {
                break;
            }
        }
    });

    // Stage 2 processes them in parallel, so the results arrive in any order.
    let process = move |(index, value)| (index, f(value));
    let results = fan_in(fan_out(work_receiver, workers, process));

    // Stage 3 restores the order. Its channel buffers results for a slow consumer, so that the
    // workers can keep going.
    let (ordered_sender, ordered_receiver) = channel(window);
    thread::spawn(move || {
        let mut reorder_buffer = BTreeMap::new();
        let mut next = 0;
        for (index, result) in results {
            reorder_buffer.insert(index, result);
            while let Some(result) = reorder_buffer.remove(&next) {
                if ordered_sender.send(result).is_err() {
                    return;
                }
                next += 1;
            }
        }
    });

    // Stage 4 releases a slot only once the consumer has received the result.
    let (output_sender, output) = channel(0);
    thread::spawn(move || {
        for result in ordered_receiver {
            if output_sender.send(result).is_err() {
                break;
            }
            release_slot.recv();
        }
    });
    output
}

/// A job receives the `stop` flag and checks it periodically.
pub type Job<E> = Box<dyn FnOnce(&AtomicBool) -> Result<(), E> + Send>;

pub fn run_all<E: Send + 'static>(jobs: Vec<Job<E>>) -> Result<(), E> {
    let stop = AtomicBool::new(false);
    let first_error = Mutex::new(None);

    thread::scope(|scope| {
        for job in jobs {
            scope.spawn(|| {
                if let Err(error) = job(&stop) {
                    // Store the error before setting `stop`, or a job that fails because it was
                    // stopped could hide the real cause.
                    first_error.lock().unwrap().get_or_insert(error);
                    stop.store(true, Ordering::SeqCst);
                }
            });
        }
    });

    match first_error.into_inner().unwrap() {
        Some(error) => Err(error),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests;
