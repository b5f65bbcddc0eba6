//! `kill -9` while clients are writing.

use std::sync::mpsc;
use std::thread;
use std::time::Instant;

use http_tests::{Request, Response, Service, Signal, concurrently};

/// The number of clients that are writing when the service is killed.
pub const WRITERS: usize = 4;

/// The number of crashes in each test. Only some of them land in the middle of a write.
pub const CRASHES: u32 = 8;

/// Has each writer send `request(writer, 0)`, `request(writer, 1)` and so on, kills the service in
/// the meantime, and restarts it. Returns how many of each writer's requests were acknowledged.
pub fn crash_during<'a>(
    service: &'a Service,
    crash: u32,
    status: u16,
    request: impl Fn(usize, usize) -> Request<'a> + Sync,
) -> Vec<usize> {
    if crash == 0 {
        service.note(&format!(
            "Before each kill, {WRITERS} clients kept sending requests like these."
        ));
    }
    let (progress, acknowledgments) = mpsc::channel();
    let responses = thread::scope(|scope| {
        scope.spawn(move || {
            // The first writes after a start are unusually slow, so time the next ones.
            acknowledgments.iter().nth(WRITERS - 1);
            let start = Instant::now();
            acknowledgments.iter().nth(WRITERS - 1);
            let one_write = start.elapsed() / WRITERS as u32;
            // Each kill lands in a different phase of a write.
            thread::sleep(one_write * crash / CRASHES);
            service.signal(Signal::Kill);
        });
        // The writers own the sender, so the killer also wakes up if they all give up or panic.
        concurrently(WRITERS, move |writer| {
            let send = |number| {
                request(writer, number)
                    .about("while other clients write")
                    .try_send()
            };
            let responses = (0..)
                .map_while(send)
                .inspect(|_| progress.send(()).unwrap_or_default());
            responses.collect::<Vec<Response>>()
        })
    });
    if responses.iter().all(Vec::is_empty) {
        service.fail("the service didn't respond to any of the concurrent writes");
    }
    for response in responses.iter().flatten() {
        response.expect_status(status);
    }
    service.restart();
    responses.iter().map(Vec::len).collect()
}
