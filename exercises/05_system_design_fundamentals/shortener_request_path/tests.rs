use super::{Cached, Down, Error, Link, Services, create, owner, resolve, shard_of};
use axum::http::{HeaderMap, StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

const URL: &str = "https://shop.test/tea";
const OTHER: &str = "https://shop.test/Gâteau/";
const SECOND: Duration = Duration::from_secs(1);
const CACHE: &[&str] = &["cache_get", "cache_set", "cache_delete"];

#[test]
fn a_link_comes_from_the_follower_and_then_from_the_cache() {
    let mut world = World::with_link(true);
    world.resolves("tea", Ok(Some(URL)));
    world.called(&["cache_get", "read_follower", "cache_set"]);
    world.resolves("tea", Ok(Some(URL)));
    world.called(&["cache_get"]);
}

#[test]
fn falls_back_to_the_leader_when_the_follower_lags_or_is_down() {
    for failing in [&[][..], &["read_follower"]] {
        let mut world = World::with_link(false);
        world.fail(failing);
        world.resolves("tea", Ok(Some(URL)));
        world.called(&["cache_get", "read_follower", "read_leader", "cache_set"]);
        world.resolves("tea", Ok(Some(URL)));
    }
}

#[test]
fn unknown_code_is_cached_briefly() {
    let mut world = World::new();
    world.resolves("typo", Ok(None));
    world.called(&["cache_get", "read_follower", "read_leader", "cache_set"]);
    world.resolves("typo", Ok(None));
    world.called(&["cache_get"]);
    world.fail(&["read_follower"]);
    world.resolves(" typo ", Ok(None));
    world.called(&["cache_get", "read_follower", "read_leader", "cache_set"]);
}

#[test]
fn link_is_not_reported_missing_while_the_leader_is_down() {
    for failing in [&["read_leader"][..], &["read_follower", "read_leader"]] {
        let mut world = World::with_link(false);
        world.fail(failing);
        world.resolves("tea", Err(Error::Unavailable));
        world.called(&["cache_get", "read_follower", "read_leader"]);
    }
}

#[test]
fn new_link_resolves_immediately() {
    let mut world = World::new();
    world.early_click = true;
    for client in 0..12 {
        let code = world.creates(client, &format!("k{client}"), URL);
        world.resolves(&code, Ok(Some(URL)));
    }
}

#[test]
fn everything_works_without_a_cache() {
    for failing in CACHE.chunks(1).chain([CACHE, &[]]) {
        let mut world = World::new();
        world.fail(failing);
        if failing.is_empty() {
            world.done.push("no cache nodes are left".into());
            world.nodes.clear();
        }
        let code = world.creates(1, "k1", URL);
        world.resolves(&code, Ok(Some(URL)));
        world.resolves("typo", Ok(None));
        if !failing.is_empty() {
            world.called(&["cache_get", "read_follower", "read_leader", "cache_set"]);
        }
        world.creates(1, "k1", URL);
    }
}

#[test]
fn rate_limited_request_stores_nothing() {
    let mut world = World::new();
    world
        .done
        .push("client 1 has used its three tokens on other servers".into());
    world.buckets.insert(1, 30 * SECOND);
    world.now = SECOND / 3;
    world.refuses("k1", URL, Error::Limited(10 * SECOND - world.now));
    world.same(
        "records and links",
        0,
        world.records.len() + world.links.len(),
    );
    world.creates(65_537, "k1", OTHER);
    world.now = 10 * SECOND;
    world.creates(1, "k1", URL);
}

#[test]
fn retry_returns_the_same_code_without_taking_a_token() {
    let mut world = World::new();
    for key in ["k1", "k1", "K1", " ké ", "k1"] {
        world.creates(1, key, URL);
    }
    world.same("links", 3, world.links.len());
    for (client, url) in [(2, ""), (3, " HTTP://Shop.test/a?b#c ")] {
        world.creates(client, "", url);
        let code = world.creates(client, "", url);
        world.resolves(&code, Ok(Some(url)));
        world.resolves(&code, Ok(Some(url)));
        world.called(&["cache_get"]);
    }
}

#[test]
fn key_cannot_be_reused_for_a_different_url() {
    let mut world = World::new();
    let code = world.creates(1, "k1", URL);
    for url in [
        OTHER,
        "https://shop.test/Tea",
        "https://shop.test/te",
        "https://shop.test/tea/",
        "https://shop.test/tea ",
        "https://shop.test/tea?a",
        "https://shop.test/tea#a",
    ] {
        world.refuses("k1", url, Error::KeyReused);
        world.same("tokens taken", 0, world.count("take_token"));
    }
    world.same("links", 1, world.links.len());
    world.resolves(&code, Ok(Some(URL)));
}

#[test]
fn a_retry_finishes_a_create_that_failed_at_any_call() {
    for failing in [
        "find_record",
        "insert_record",
        "the answer of insert_record",
        "insert_link",
        "the answer of insert_link",
    ] {
        let mut world = World::new();
        world.early_click = true;
        world.fail(&[failing]);
        world.refuses("k1", URL, Error::Unavailable);
        let call = failing.trim_start_matches("the answer of ");
        world.same(&format!("calls to {call}"), 1, world.count(call));
        if failing == "insert_link" {
            world.refuses("k1", URL, Error::Unavailable);
        }
        world.fail(&[]);
        let code = world.creates(1, "k1", URL);
        world.same("links", 1, world.links.len());
        world.resolves(&code, Ok(Some(URL)));
    }
}

#[test]
fn first_record_wins_when_two_servers_race_on_a_key() {
    let mut world = World::new();
    world.rival = Some(Link {
        code: "won".into(),
        url: URL.into(),
    });
    world.creates(1, "k1", URL);
    world.same("links", 1, world.links.len());
    world.rival = Some(Link {
        code: "too".into(),
        url: URL.into(),
    });
    world.refuses("k2", OTHER, Error::KeyReused);
    world.same(
        "links to the rejected URL",
        0,
        world.links.values().filter(|link| link.0 == OTHER).count(),
    );
}

#[test]
fn node_failures_cause_extra_reads_but_no_errors() {
    seeded::replay(1, |rng| {
        let mut world = World::new();
        let (mut links, mut warm) = (Vec::new(), BTreeSet::new());
        for step in 0..10_000 {
            world.now += SECOND / 10;
            match step {
                2_000 => world.dead_node = Some(11),
                3_000 => world.nodes.retain(|&node| node != 11),
                5_000 => world.fail(&["read_follower"]),
                6_000 => world.fail(&[]),
                8_000 => world.nodes.push(14),
                _ => {}
            }
            world.done = vec![format!(
                "cache nodes {:?}, dead: {:?}, failing: {:?}",
                world.nodes, world.dead_node, world.failing
            )];
            // A new link is clicked immediately. Apart from that, a few hot links get most of the
            // clicks.
            let mut which = (links.len() as f64 * rng.unit().powi(4)) as usize;
            if step % 40 == 0 {
                let (client, url) = (step % 7, format!("{URL}/{step}"));
                which = links.len();
                links.push((world.creates(client, &which.to_string(), &url), client, url));
            }
            let (code, client, url) = &links[which];
            let node = owner(&world.nodes, code);
            if step % 100 == 1 {
                world.creates(*client, &which.to_string(), url);
                warm.remove(&(node, which));
            }
            world.resolves(code, Ok(Some(url)));
            if node != world.dead_node && !warm.insert((node, which)) {
                world.called(&["cache_get"]);
            }
        }
        world.same("links", links.len(), world.links.len());
    });
}

fn refusal(error: Error) -> Response {
    match error {
        Error::Limited(wait) => {
            let seconds = wait.as_secs_f64().ceil().to_string();
            (StatusCode::TOO_MANY_REQUESTS, [("retry-after", seconds)]).into_response()
        }
        Error::KeyReused => StatusCode::UNPROCESSABLE_ENTITY.into_response(),
        Error::Unavailable => StatusCode::SERVICE_UNAVAILABLE.into_response(),
    }
}

fn http_create(world: &mut World, headers: &HeaderMap, url: &str) -> Response {
    let key = headers
        .get("idempotency-key")
        .and_then(|key| key.to_str().ok());
    let is_url = (url.starts_with("http://") || url.starts_with("https://"))
        && url.bytes().all(|byte| byte.is_ascii_graphic());
    let Some(key) = key.filter(|_| is_url) else {
        return (
            StatusCode::BAD_REQUEST,
            "send an Idempotency-Key, and a URL as the body\n",
        )
            .into_response();
    };
    match create(world, 1, key, url) {
        Ok(code) => (StatusCode::CREATED, code + "\n").into_response(),
        Err(error) => refusal(error),
    }
}

fn http_resolve(world: &mut World, code: &str) -> Response {
    match resolve(world, code) {
        Ok(Some(url)) => (StatusCode::FOUND, [("location", url)]).into_response(),
        Ok(None) => StatusCode::NOT_FOUND.into_response(),
        Err(error) => refusal(error),
    }
}

/// `POST /` creates a link, and `GET /CODE` redirects to it. The `x-calls` header lists the calls
/// your code made.
fn router(start: Option<Instant>) -> axum::Router {
    let world = Arc::new(Mutex::new(World::new()));
    let handle = move |uri: Uri, headers: HeaderMap, body: String| {
        let mut world = world.lock().unwrap();
        world.now = start.map_or(Duration::ZERO, |start| start.elapsed());
        world.calls.clear();
        let mut response = match &uri.path()[1..] {
            "" => http_create(&mut world, &headers, body.trim()),
            code => http_resolve(&mut world, code),
        };
        response
            .headers_mut()
            .insert("x-calls", world.calls.join(", ").parse().unwrap());
        std::future::ready(response)
    };
    axum::Router::new()
        .route("/", post(handle.clone()))
        .route("/{code}", get(handle))
}

#[test]
fn creates_and_follows_a_link_over_http() {
    let api = webcall::Api::new(router(None));
    let create = |key| {
        api.post("/")
            .header("idempotency-key", key)
            .body(URL.as_bytes())
            .send()
    };
    let code = create("k1").expect_status(201).text();
    let answer = api
        .get(&format!("/{}", code.trim()))
        .send()
        .expect_status(302);
    let got = answer.header("location");
    assert!(
        got == Some(URL),
        "{answer}: expected the location {URL}, got {got:?}"
    );
    api.get("/typo").send().expect_status(404);
    for (key, status) in [("k2", 201), ("k3", 201), ("k4", 429), ("k1", 201)] {
        create(key).expect_status(status);
    }
}

pub(super) fn serve() {
    webcall::serve(
        router(Some(Instant::now())),
        &[
            "curl -i -H 'Idempotency-Key: k1' -d https://shop.test/tea {url}/",
            "curl -i {url}/Q0u {url}/Q0u",
            "for k in a b c d; do curl -i -H \"Idempotency-Key: $k\" -d https://shop.test/$k {url}/; done",
        ],
    );
}

/// Formats the most recent calls for a failure message.
fn last(done: &[String]) -> String {
    let skipped = done.len().saturating_sub(12);
    let calls = done[skipped..].join("\n");
    match skipped {
        0 => calls,
        _ => format!("({skipped} earlier lines)\n{calls}"),
    }
}

/// Simulates all the machines. Followers lag by one second. Each client has 3 tokens and gains one
/// every 10 seconds.
#[derive(Default)]
struct World {
    now: Duration,
    nodes: Vec<u32>,
    dead_node: Option<u32>,
    /// Entries and their expiration times, keyed by node and code.
    cache: BTreeMap<(u32, String), (Cached, Duration)>,
    /// Maps each code to its URL and the time it reaches the follower.
    links: BTreeMap<String, (String, Duration)>,
    records: BTreeMap<(u32, String), Link>,
    /// When each client's bucket will be full again.
    buckets: BTreeMap<u32, Duration>,
    codes: usize,
    failing: Vec<&'static str>,
    /// The record that another server stores just before ours.
    rival: Option<Link>,
    /// Whether someone requests a code just before its link is stored.
    early_click: bool,
    /// The calls made during the current request.
    calls: Vec<&'static str>,
    done: Vec<String>,
}

impl World {
    fn new() -> Self {
        Self {
            nodes: vec![10, 11, 12, 13],
            ..Self::default()
        }
    }

    fn with_link(follower_has_it: bool) -> Self {
        let mut world = Self::new();
        let (at, who) = if follower_has_it {
            (Duration::ZERO, "leader and follower have")
        } else {
            (SECOND, "only the leader has")
        };
        world.links.insert("tea".into(), (URL.into(), at));
        world.done.push(format!("{who} the link \"tea\""));
        world
    }

    #[track_caller]
    fn same<T: Debug + PartialEq>(&self, what: &str, expected: T, got: T) {
        assert!(
            got == expected,
            "{}\n{what}: expected {expected:?}, got {got:?}",
            last(&self.done)
        );
    }

    fn fail(&mut self, calls: &[&'static str]) {
        self.done.push(format!("failing from now on: {calls:?}"));
        self.failing = calls.to_vec();
    }

    fn works(&self, call: &str) -> Result<(), Down> {
        if self.failing.contains(&call) {
            Err(Down)
        } else {
            Ok(())
        }
    }

    fn call(&mut self, call: &'static str) -> Result<(), Down> {
        self.calls.push(call);
        assert!(
            self.calls.len() < 16,
            "expected only a few calls per request, got {:?}",
            self.calls
        );
        self.works(call)
    }

    fn call_cache(&mut self, call: &'static str, node: u32, code: &str) -> Result<(), Down> {
        self.same("the cache node", owner(&self.nodes, code), Some(node));
        self.call(call)?;
        if self.dead_node == Some(node) {
            Err(Down)
        } else {
            Ok(())
        }
    }

    fn call_shard(&mut self, call: &'static str, shard: u32, text: &str) -> Result<(), Down> {
        self.same(
            &format!("the shard in {call} of {text:?}"),
            shard_of(text),
            shard,
        );
        self.call(call)
    }

    fn count(&self, call: &str) -> usize {
        self.calls.iter().filter(|each| **each == call).count()
    }

    #[track_caller]
    fn called(&self, expected: &[&str]) {
        self.same("the calls", expected, &self.calls);
    }

    #[track_caller]
    fn resolves(&mut self, code: &str, expected: Result<Option<&str>, Error>) {
        self.done
            .push(format!("at {:?}: resolve({code:?})", self.now));
        self.calls.clear();
        let got = resolve(self, code);
        self.same("the result", expected.map(|url| url.map(String::from)), got);
    }

    fn create(&mut self, client: u32, key: &str, url: &str) -> Result<String, Error> {
        self.done.push(format!(
            "at {:?}: create({client}, {key:?}, {url:?})",
            self.now
        ));
        self.calls.clear();
        create(self, client, key, url)
    }

    /// Runs a create that must succeed, and checks that its record and link were stored.
    #[track_caller]
    fn creates(&mut self, client: u32, key: &str, url: &str) -> String {
        let known = self.records.contains_key(&(client, key.into()));
        let got = self.create(client, key, url);
        self.same("the error", None, got.clone().err());
        let code = got.unwrap();
        self.same(
            "tokens taken",
            usize::from(!known),
            self.count("take_token"),
        );
        self.same(
            "the code in the record",
            Some(&code),
            self.records
                .get(&(client, key.into()))
                .map(|link| &link.code),
        );
        self.same(
            "the URL that the leader has for the returned code",
            Some(url),
            self.links.get(&code).map(|link| link.0.as_str()),
        );
        self.same(
            "whether the cache entry was deleted",
            !self.nodes.is_empty(),
            self.count("cache_delete") > 0,
        );
        code
    }

    #[track_caller]
    fn refuses(&mut self, key: &str, url: &str, expected: Error) {
        let got = self.create(1, key, url);
        self.same("the result", Err(expected), got);
        self.same("calls to cache_set", 0, self.count("cache_set"));
    }
}

impl Services for World {
    fn cache_nodes(&self) -> Vec<u32> {
        self.nodes.clone()
    }

    fn cache_get(&mut self, node: u32, code: &str) -> Result<Option<Cached>, Down> {
        self.call_cache("cache_get", node, code)?;
        let entry = self.cache.get(&(node, code.into()));
        Ok(entry
            .filter(|entry| self.now < entry.1)
            .map(|entry| entry.0.clone()))
    }

    fn cache_set(
        &mut self,
        node: u32,
        code: &str,
        entry: Cached,
        ttl: Duration,
    ) -> Result<(), Down> {
        self.call_cache("cache_set", node, code)?;
        self.same(
            "the TTL",
            SECOND
                * if entry == Cached::NoSuchLink {
                    5
                } else {
                    3_600
                },
            ttl,
        );
        self.cache
            .insert((node, code.into()), (entry, self.now + ttl));
        Ok(())
    }

    fn cache_delete(&mut self, node: u32, code: &str) -> Result<(), Down> {
        self.call_cache("cache_delete", node, code)?;
        self.cache.remove(&(node, code.into()));
        Ok(())
    }

    fn read_follower(&mut self, shard: u32, code: &str) -> Result<Option<String>, Down> {
        self.call_shard("read_follower", shard, code)?;
        Ok(self
            .links
            .get(code)
            .filter(|link| link.1 <= self.now)
            .map(|link| link.0.clone()))
    }

    fn read_leader(&mut self, shard: u32, code: &str) -> Result<Option<String>, Down> {
        self.call_shard("read_leader", shard, code)?;
        Ok(self.links.get(code).map(|link| link.0.clone()))
    }

    fn insert_link(&mut self, shard: u32, link: &Link) -> Result<(), Down> {
        self.call_shard("insert_link", shard, &link.code)?;
        let code = link.code.clone();
        if self.early_click && !self.links.contains_key(&code) {
            self.done.push(
                "  just before insert_link, another server caches NoSuchLink for the code".into(),
            );
            let node = owner(&self.nodes, &code).unwrap();
            self.cache.insert(
                (node, code.clone()),
                (Cached::NoSuchLink, self.now + 5 * SECOND),
            );
        }
        self.links
            .entry(code)
            .or_insert((String::new(), self.now + SECOND))
            .0 = link.url.clone();
        self.works("the answer of insert_link")
    }

    fn find_record(&mut self, shard: u32, client: u32, key: &str) -> Result<Option<Link>, Down> {
        self.call_shard("find_record", shard, key)?;
        Ok(self.records.get(&(client, key.into())).cloned())
    }

    fn insert_record(
        &mut self,
        shard: u32,
        client: u32,
        key: &str,
        link: Link,
    ) -> Result<Link, Down> {
        self.call_shard("insert_record", shard, key)?;
        if let Some(rival) = &self.rival {
            self.done.push(format!(
                "  just before insert_record, another server records {rival:?}"
            ));
        }
        let stored = self
            .records
            .entry((client, key.into()))
            .or_insert(self.rival.take().unwrap_or(link))
            .clone();
        self.works("the answer of insert_record").map(|()| stored)
    }

    fn take_token(&mut self, client: u32) -> Result<(), Duration> {
        let _ = self.call("take_token");
        let full = self.buckets.entry(client).or_default();
        let wait = full.saturating_sub(self.now + 20 * SECOND);
        if !wait.is_zero() {
            return Err(wait);
        }
        *full = self.now.max(*full) + 10 * SECOND;
        Ok(())
    }

    fn new_code(&mut self) -> String {
        let digits = b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
        let (mut number, mut code) = (100_000 + self.codes, String::new());
        self.codes += 1;
        while number > 0 {
            code.insert(0, char::from(digits[number % 62]));
            number /= 62;
        }
        code
    }
}
