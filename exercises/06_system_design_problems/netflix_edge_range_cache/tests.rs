use super::Edge;
use super::http::{Down, Origin, Part, Request, Response, bad_gateway, requested};
use std::sync::{Arc, Mutex};
use turns::explore;

#[test]
fn responds_with_200_206_or_416() {
    alone(|| {
        let (_, edge) = start(99);
        for range in [
            "",
            "bytes=2-5",
            "bytes=4-7",
            "bytes=-3",
            "bytes=8-99",
            "bytes=0-",
            "bytes=10-",
            "pages=1-2",
        ] {
            check(&edge, get("/a", range), 0);
        }
    });
}

#[test]
fn range_applies_only_when_if_range_matches() {
    alone(|| {
        let (_, edge) = start(99);
        for tag in [
            "\"v0\"", "\"old\"", "W/\"v0\"", "v0", "\"V0\"", " \"v0\"", "", "*", "\"v0\"x",
        ] {
            for range in ["bytes=2-5", "bytes=10-", ""] {
                check(
                    &edge,
                    Request {
                        if_range: Some(tag),
                        ..get("/a", range)
                    },
                    0,
                );
            }
        }
    });
}

#[test]
fn fetches_only_missing_chunks_and_evicts_least_recently_used() {
    seeded::cases(200, |rng| {
        let rng = rng.clone();
        alone(move || {
            let mut rng = rng.clone();
            let (chunk_len, capacity) = (rng.range(3..=5), rng.range(5..18));
            let far = Arc::new(Far::default());
            let edge = Edge::new(far.clone(), chunk_len, capacity);
            let mut cached: Vec<(&str, usize)> = vec![];
            let mut history = format!(
                "Files have 10 bytes, chunks have {chunk_len}, and the capacity is {capacity}.\n"
            );
            for _ in 0..2 + rng.size() / 8 {
                let (path, first) = (*rng.pick(&["/a", "/A"]), rng.below(11));
                let last = first + rng.below(6);
                let range = format!("bytes={first}-{last}");
                let request = get(path, &range);
                check_after(&history, &edge, request, 0);
                history += &format!("A viewer sends {}.\n", show_request(request));
                let mut expected = vec![];
                for byte in first..=last.min(9) {
                    let chunk = (path, byte - byte % chunk_len);
                    if !cached.contains(&chunk) {
                        expected.push(chunk.1);
                    }
                    cached.retain(|&other| other != chunk);
                    cached.push(chunk);
                    while cached
                        .iter()
                        .map(|chunk| chunk_len.min(10 - chunk.1))
                        .sum::<usize>()
                        > capacity
                    {
                        cached.remove(0);
                    }
                }
                let what = format!(
                    "{history}The last request must fetch exactly the chunks that an LRU cache \
                     would not hold (rules 2 and 3)."
                );
                far.fetched(&expected, &what);
            }
        })
    });
}

#[test]
fn fetch_requests_exactly_one_chunk() {
    alone(|| {
        for (range, expected) in [
            ("bytes=1-2", vec![4]),
            ("bytes=2-5", vec![4, 4]),
            ("bytes=0-", vec![4, 4, 2]),
        ] {
            let (far, edge) = start(99);
            edge.handle(&get("/a", range));
            let got = far.state().lengths.clone();
            assert!(
                got == expected,
                "A viewer requests {range} of a 10-byte file, and the chunk length is 4.\n\
                 Each fetch must request exactly one chunk that the viewer needs (rule 2).\n\
                 expected fetches that return {expected:?} bytes, got {got:?}"
            );
        }
    });
}

#[test]
fn a_failure_is_not_cached() {
    alone(|| {
        let (far, edge) = start(99);
        check(&edge, get("/a", "bytes=0-1"), 0);
        far.state().failures = 1;
        let got = edge.handle(&get("/a", ""));
        assert!(
            got == bad_gateway(),
            "A viewer requests all of /a, and the fetch of its second chunk fails.\n\
             The response must be bad_gateway() (rule 5), but it has {}.",
            show_response(&got)
        );
        check(&edge, get("/a", ""), 0);
        far.fetched(
            &[0, 4, 4, 8],
            "A viewer requests the first 4-byte chunk of a 10-byte file.\n\
             A request for the whole file fails, because the fetch at offset 4 fails.\n\
             Its retry must fetch only the chunks that are still missing (rules 2 and 5).",
        );
    });
}

#[test]
fn failed_fetch_evicts_nothing() {
    alone(|| {
        let (far, edge) = start(4);
        check(&edge, get("/a", "bytes=0-1"), 0);
        far.state().failures = 1;
        edge.handle(&get("/a", "bytes=4-5"));
        check(&edge, get("/a", "bytes=0-1"), 0);
        far.fetched(
            &[0, 4],
            "The cache holds one 4-byte chunk.\n\
             A viewer requests chunk 0, then chunk 1 (whose fetch fails), then chunk 0 again.\n\
             A failed fetch must not evict anything (rules 3 and 5).",
        );
    });
}

#[test]
fn a_replaced_file_is_not_served_from_old_chunks() {
    alone(|| {
        let (far, edge) = start(99);
        check(&edge, get("/a", "bytes=0-5"), 0);
        far.state().version = 1;
        let history = "An earlier request cached chunks of the file.\n\
            The origin then replaced the file, and versions must not mix (rule 6).\n";
        check_after(history, &edge, get("/a", ""), 1);
        // Another file, whose versions have the same length.
        check_after(
            "Another file, /a, is cached with the same ETag.\n",
            &edge,
            get("/a?b", ""),
            1,
        );
        far.state().version = 2;
        check_after(history, &edge, get("/a?b", ""), 2);
    });
}

#[test]
fn request_restarts_when_file_is_replaced_midway() {
    alone(|| {
        for swaps in [vec![1], vec![2], vec![3], vec![2, 3], (1..=110).collect()] {
            for (range, if_range) in [
                ("", None),
                ("bytes=-9", None),
                ("bytes=1-9", Some("\"v0\"")),
            ] {
                let (far, edge) = start(99);
                far.state().swaps = swaps.clone();
                let fetches = match swaps[..] {
                    [first, .., last] => format!("each of fetches {first} to {last}"),
                    _ => format!("fetch {}", swaps[0]),
                };
                let history =
                    format!("The file is replaced mid-request, just before {fetches} (rule 6).\n");
                check_after(
                    &history,
                    &edge,
                    Request {
                        if_range,
                        ..get("/a", range)
                    },
                    swaps.len(),
                );
                // Restore the old version. No chunk of a newer version may be cached under its
                // ETag.
                far.state().version = 0;
                let history = history + "After that request, the first version is restored.\n";
                check_after(&history, &edge, get("/a", ""), 0);
            }
        }
    });
}

#[test]
fn concurrent_viewers_cause_one_fetch_per_chunk() {
    explore(200, "three viewers request the same file", || {
        let (far, edge) = start(99);
        let ranges = ["bytes=0-5", "bytes=2-7", "bytes=4-5"];
        for (got, range) in together(&edge, ranges).iter().zip(ranges) {
            same(
                "Three viewers request overlapping ranges at once.\n",
                got,
                get("/a", range),
                0,
            );
        }
        far.state().starts.sort();
        far.fetched(
            &[0, 4],
            "Three viewers request bytes 0-5, 2-7 and 4-5 at once, and the chunk length is 4.\n\
             Each chunk must be fetched only once (rule 4).",
        );
    });
}

#[test]
fn waiters_continue_after_failed_fetch() {
    explore(100, "three viewers, and a fetch that fails", || {
        let (far, edge) = start(99);
        far.state().failures = 1;
        let mut got = together(&edge, ["bytes=0-1"; 3]).map(|response| response.status);
        got.sort();
        assert!(
            got == [206, 206, 502],
            "Three viewers request the same chunk at once, and the first fetch fails.\n\
             Only the request that made that fetch may fail (rule 5).\n\
             expected the statuses [206, 206, 502], got {got:?}"
        );
        far.fetched(
            &[0, 0],
            "Three viewers request the same chunk at once, and the first fetch fails.\n\
             The two waiting requests must share one more fetch (rules 4 and 5).",
        );
    });
}

#[test]
fn waiters_continue_when_their_chunk_is_evicted_or_replaced() {
    explore(100, "three viewers, and a file that is replaced", || {
        let (far, edge) = start(4);
        far.state().swaps = vec![2];
        for got in together(&edge, [""; 3]) {
            same(
                "Three viewers request /a at once, and the cache holds one chunk.\n\
                 The file is replaced just before the second fetch (rule 6).\n",
                &got,
                get("/a", ""),
                1,
            );
        }
    });
}

#[test]
fn fetch_does_not_block_other_chunks() {
    for other in [get("/a", "bytes=4-5"), get("/b", "bytes=0-1")] {
        let most = Arc::new(Mutex::new(0));
        let seen = most.clone();
        explore(100, "two viewers request different chunks", move || {
            let (far, edge) = start(99);
            let shared = edge.clone();
            let viewer = shuttle::thread::spawn(move || shared.handle(&other));
            edge.handle(&get("/a", "bytes=0-1"));
            viewer.join().unwrap();
            let mut most = seen.lock().unwrap();
            *most = far.state().most_at_once.max(*most);
        });
        assert!(
            *most.lock().unwrap() > 1,
            "One viewer requests the first chunk of /a while another sends {}.\n\
             Fetches of different chunks must be able to overlap (rule 4), but they ran \
             sequentially in all 100 interleavings.",
            show_request(other)
        );
    }
}

/// Runs a test that has one thread. Shuttle's locks only work under its scheduler.
#[track_caller]
fn alone(test: impl Fn() + Send + Sync + 'static) {
    explore(1, "one request at a time", test);
}

fn together(edge: &Arc<Edge>, ranges: [&'static str; 3]) -> [Response; 3] {
    let viewers = ranges.map(|range| {
        let edge = edge.clone();
        shuttle::thread::spawn(move || edge.handle(&get("/a", range)))
    });
    viewers.map(|viewer| viewer.join().unwrap())
}

fn start(capacity: usize) -> (Arc<Far>, Arc<Edge>) {
    let far = Arc::new(Far::default());
    (far.clone(), Arc::new(Edge::new(far, 4, capacity)))
}

fn get<'a>(path: &'a str, range: &'a str) -> Request<'a> {
    Request {
        path,
        range: (!range.is_empty()).then_some(range),
        if_range: None,
    }
}

fn file(path: &str, version: usize) -> (String, &'static str) {
    let text = if path == "/a" {
        ["ABCDEFGHIJ", "abcdefg", "nopqrstuvwxyz"][version % 3]
    } else {
        ["0123456789", "9876543210"][version % 2]
    };
    (format!("\"v{version}\""), text)
}

fn show_request(request: Request) -> String {
    let mut text = format!("GET {}", request.path);
    for (name, value) in [("Range", request.range), ("If-Range", request.if_range)] {
        if let Some(value) = value {
            text += &format!(", `{name}: {value}`");
        }
    }
    text
}

fn show_response(response: &Response) -> String {
    let header = |name: &str, value: Option<&str>| match value {
        Some(value) => format!("{name} `{value}`"),
        None => format!("no {name}"),
    };
    format!(
        "status {}, {}, {}, body {:?}",
        response.status,
        header("ETag", response.etag.as_deref()),
        header("Content-Range", response.content_range.as_deref()),
        String::from_utf8_lossy(&response.body)
    )
}

#[track_caller]
fn check(edge: &Edge, request: Request, version: usize) {
    check_after("", edge, request, version);
}

/// `history` describes the earlier steps, each ending with a newline.
#[track_caller]
fn check_after(history: &str, edge: &Edge, request: Request, version: usize) {
    same(history, &edge.handle(&request), request, version);
}

#[track_caller]
fn same(history: &str, got: &Response, request: Request, version: usize) {
    let (etag, text) = file(request.path, version);
    let len = text.len();
    let current = request.if_range.unwrap_or(&etag) == etag;
    let (status, range, body) = match requested(request.range.unwrap_or(""), len) {
        Part::Bytes(a, b) if current => (206, Some(format!("bytes {a}-{b}/{len}")), &text[a..=b]),
        Part::Unsatisfiable if current => (416, Some(format!("bytes */{len}")), ""),
        _ => (200, None, text),
    };
    let expected = Response {
        status,
        etag: Some(etag.clone()),
        content_range: range,
        body: body.into(),
    };
    assert!(
        *got == expected,
        "{history}A viewer sends {}.\n\
         The response must match the origin's file, now {text} with ETag {etag} (rule 1).\n\
         expected {}\n     got {}",
        show_request(request),
        show_response(&expected),
        show_response(got)
    );
}

#[derive(Default)]
struct State {
    version: usize,
    /// The file is replaced just before the fetches with these numbers.
    swaps: Vec<usize>,
    failures: usize,
    starts: Vec<usize>,
    /// The number of bytes that each successful fetch returned.
    lengths: Vec<usize>,
    at_once: usize,
    most_at_once: usize,
}

#[derive(Default)]
struct Far(Mutex<State>);

impl Far {
    fn state(&self) -> std::sync::MutexGuard<'_, State> {
        self.0.lock().unwrap()
    }

    #[track_caller]
    fn fetched(&self, expected: &[usize], what: &str) {
        let got = std::mem::take(&mut self.state().starts);
        assert!(
            got == expected,
            "{what}\nexpected fetches at offsets {expected:?}, got {got:?}"
        );
    }
}

impl Origin for Far {
    fn head(&self, path: &str) -> (String, usize) {
        let (etag, text) = file(path, self.state().version);
        (etag, text.len())
    }

    fn fetch(&self, path: &str, start: usize, len: usize) -> Result<(String, Vec<u8>), Down> {
        self.state().at_once += 1;
        for _ in 0..3 {
            shuttle::thread::yield_now();
        }
        let mut state = self.state();
        state.most_at_once = state.most_at_once.max(state.at_once);
        state.at_once -= 1;
        state.starts.push(start);
        assert!(
            state.starts.len() < 400,
            "expected a few fetches, got 400: is the request stuck in a loop?"
        );
        if state.failures > 0 {
            state.failures -= 1;
            return Err(Down);
        }
        state.version += usize::from(state.swaps.contains(&state.starts.len()));
        let (etag, text) = file(path, state.version);
        let bytes: Vec<u8> = text.bytes().skip(start).take(len).collect();
        state.lengths.push(bytes.len());
        Ok((etag, bytes))
    }
}
