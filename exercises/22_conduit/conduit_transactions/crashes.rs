//! `kill -9` while clients are writing.

use std::sync::mpsc;
use std::thread;
use std::time::Instant;

use blackbox::{Request, Response, Service, Signal, concurrently, json};
use conduit_api::{Authenticate, new_article, register};

use crate::{created, is_complete, publish, versioned_article};

/// The number of clients that are writing when the service is killed.
const WRITERS: usize = 4;

/// The number of crashes in each test. Only some of them land in the middle of a write.
const CRASHES: u32 = 8;

/// Has each writer send `request(writer, 0)`, `request(writer, 1)` and so on, kills the service in
/// the meantime, and restarts it. Returns how many of each writer's requests were acknowledged.
fn crash_during<'a>(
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

#[test]
fn a_crash_never_loses_or_tears_a_new_article() {
    let service = Service::start();
    let alice = register(&service, "alice");
    let name = |crash, writer, number| format!("{crash}-{writer}-{number}");
    let request = |name: &str| publish(&service, &alice, name, versioned_article(name, name));
    let mut total = 0;
    for crash in 0..CRASHES {
        let counts = crash_during(&service, crash, 201, |writer, number| {
            request(&name(crash, writer, number))
        });
        let acknowledged: usize = counts.iter().sum();
        // The newest articles include the ones that the crash interrupted.
        let newest = service.get(&format!("/api/articles?limit={}", 2 * WRITERS));
        let page = newest.about("after kill -9").send().expect_status(200);
        let stored = page.at("/articlesCount").as_u64().unwrap_or_default() as usize;
        page.expect(
            page.array("/articles").iter().all(is_complete),
            "expected every article to have all of its tags",
        )
        .expect(
            stored >= total + acknowledged,
            "expected every article that was acknowledged with 201",
        );

        // A client that got no response can't know whether its article was stored, so it retries.
        for (writer, count) in counts.into_iter().enumerate() {
            let retry = request(&name(crash, writer, count)).about("as a retry after kill -9");
            let response = retry.send().expect_status(201);
            response.expect(
                is_complete(response.at("/article")),
                "expected all of the article's tags",
            );
        }
        total += acknowledged + WRITERS;
        let page = service
            .get("/api/articles?limit=1")
            .about("after kill -9 and retries")
            .send()
            .expect_status(200);
        page.expect(
            *page.at("/articlesCount") == total,
            "expected exactly one article for each key",
        );
    }
}

#[test]
fn a_crash_never_loses_or_tears_an_edit() {
    let service = Service::start();
    let alice = register(&service, "alice");
    let paths: Vec<String> = (0..WRITERS)
        .map(|writer| {
            let request = new_article(
                &service,
                &alice,
                versioned_article(&format!("Part {writer}"), "new"),
            );
            format!("/api/articles/{}", created(request, "with ten tags"))
        })
        .collect();
    for crash in 0..CRASHES {
        let version = |number| format!("{crash}-{number}");
        let counts = crash_during(&service, crash, 200, |writer, number| {
            let fields = versioned_article(&format!("Part {writer}"), &version(number));
            service
                .put(&paths[writer])
                .by(&alice)
                .json(json!({"article": fields}))
        });
        for (path, count) in paths.iter().zip(counts) {
            let response = service
                .get(path)
                .about("after kill -9 during edits")
                .send()
                .expect_status(200);
            response.expect(
                is_complete(response.at("/article")),
                "expected the description and all of the tags to come from the same edit",
            );
            // The edit that was in flight may or may not have been stored.
            let is_stored = |number| response.string("/article/description") == version(number);
            response.expect(
                count == 0 || is_stored(count - 1) || is_stored(count),
                "expected the last acknowledged edit to be there",
            );
        }
    }
}
