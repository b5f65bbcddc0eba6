use std::panic::resume_unwind;
use std::sync::mpsc::{self, Receiver};
use std::thread::{self, ScopedJoinHandle};
use std::time::{Duration, Instant};

use blackbox::{Database, Launch, Request, Response, Service, Value, json, poll};
use conduit_api::{
    Authenticate, ExpectError, User, create_article, create_comment, register, user_update,
};
use testbed::hold::{Hold, nth};
use testbed::redis::Fault;
use testbed::{postgres, redis};

/// How long a request may take while another one is paused. A design with locks makes it wait.
const OVERLAP: Duration = Duration::from_secs(1);

const NOT_CACHED: &str = "a repeated anonymous GET /api/articles/SLUG still runs SQL";

/// A process with its own proxies for PostgreSQL and Redis.
struct Replica {
    service: Service,
    postgres: postgres::Proxy,
    redis: redis::Proxy,
    launch: Launch,
}

impl Replica {
    fn start(database: &Database, launch: Launch) -> Self {
        let postgres = postgres::Proxy::start(&database.url());
        let redis = redis::Proxy::start(&redis_url(database));
        let launch = launch
            .database(database)
            .env("DATABASE_URL", postgres.url())
            .env("REDIS_URL", redis.url())
            .env("REDIS_TIMEOUT_MS", "5000");
        let service = launch.clone().start();
        Self {
            service,
            postgres,
            redis,
            launch,
        }
    }

    /// Starts a single replica, registers Alice, and checks that the cache works at all.
    #[track_caller]
    fn start_with_working_cache() -> (Self, User) {
        let replica = Self::start(&Database::create(), Launch::new());
        let alice = register(&replica.service, "alice");
        let slug = create_article(&replica.service, &alice, "Query plans", &[]);
        replica.expect_hit(&slug, NOT_CACHED, || replica.warm(&slug));
        (replica, alice)
    }

    fn get(&self, slug: &str) -> Request<'_> {
        self.service.get(&format!("/api/articles/{slug}"))
    }

    #[track_caller]
    fn read(&self, slug: &str, about: &str) -> Response {
        let response = self.get(slug).about(about).send();
        response
            .expect_status(200)
            .expect_json("/article/slug", slug)
    }

    #[track_caller]
    fn warm(&self, slug: &str) {
        self.read(slug, "to fill the cache");
        self.read(slug, "to fill the cache");
    }

    #[track_caller]
    fn is_hit(&self, slug: &str) -> bool {
        self.postgres.take_statements();
        self.read(slug, "again");
        self.postgres.take_statements().is_empty()
    }

    /// Allows a few attempts, in case a connection pool runs a statement in the background.
    #[track_caller]
    fn expect_hit(&self, slug: &str, message: &str, prepare: impl Fn()) {
        for _ in 0..3 {
            prepare();
            self.redis.take_commands();
            if self.is_hit(slug) {
                return;
            }
        }
        print_list(
            "Redis commands of the last request",
            &self.redis.take_commands(),
        );
        self.service.fail(message)
    }

    #[track_caller]
    fn edit(&self, author: &User, slug: &str, fields: Value) -> Response {
        let request = self
            .service
            .put(&format!("/api/articles/{slug}"))
            .by(author);
        request
            .json(json!({"article": fields}))
            .send()
            .expect_status(200)
    }

    #[track_caller]
    fn update_user(&self, user: &User, fields: Value) {
        user_update(&self.service, user, fields)
            .send()
            .expect_status(200);
    }

    #[track_caller]
    fn send(&self, method: &str, path: &str, user: &User, status: u16) {
        self.service
            .request(method, path)
            .by(user)
            .send()
            .expect_status(status);
    }
}

/// Two replicas, and an article by Alice.
struct Site {
    a: Replica,
    b: Replica,
    database: Database,
    alice: User,
    slug: String,
}

impl Site {
    fn start() -> Self {
        Self::start_with(Launch::new())
    }

    fn start_with(launch: Launch) -> Self {
        let database = Database::create();
        let start = |name| Replica::start(&database, launch.clone().name(name));
        let (a, b) = (start("replica A"), start("replica B"));
        let alice = register(&a.service, "alice");
        let slug = create_article(&a.service, &alice, "Query plans", &["sql"]);
        Self {
            a,
            b,
            database,
            alice,
            slug,
        }
    }

    /// Caches the article, runs `write`, and checks that both replicas show its effect.
    #[track_caller]
    fn expect_visible(
        &self,
        about: &str,
        field: &str,
        expected: impl Into<Value>,
        write: impl FnOnce(),
    ) {
        let expected = expected.into();
        self.a.warm(&self.slug);
        write();
        for replica in [&self.a, &self.b] {
            let response = replica.read(&self.slug, about);
            response.expect_json(&format!("/article/{field}"), expected.clone());
        }
    }
}

fn redis_url(database: &Database) -> String {
    database
        .redis_url()
        .expect("backlings provides Redis for this stage")
}

fn print_list(title: &str, lines: &[String]) {
    println!("{title}:{}", if lines.is_empty() { " none" } else { "" });
    for line in lines.iter().take(6) {
        println!("  {line:.74}");
    }
}

#[test]
fn an_invalid_ttl_or_timeout_is_a_configuration_error() {
    for variable in ["CACHE_TTL_SECONDS", "REDIS_TIMEOUT_MS"] {
        for value in ["0", "soon"] {
            let launch = Launch::new().env(variable, value);
            launch.expect_config_error(variable, &format!("with {variable}={value}"));
        }
    }
}

#[test]
fn a_repeated_anonymous_read_runs_no_sql() {
    let Site {
        a,
        b,
        database,
        slug,
        ..
    } = &Site::start();
    let first = a.read(slug, "for the first time");
    for replica in [a, b] {
        replica.expect_hit(slug, NOT_CACHED, || a.warm(slug));
        let cached = replica
            .read(slug, "from the cache")
            .expect_content_type("application/json");
        cached.expect(
            cached.json() == first.json(),
            "expected the same article as before",
        );
    }

    let bob = register(&b.service, "bob");
    let other = create_article(&b.service, &bob, "Vacuum", &[]);
    a.expect_hit(
        slug,
        "editing bob's article evicted alice's article from the cache",
        || {
            a.warm(slug);
            b.edit(&bob, &other, json!({"body": "New"}));
        },
    );

    redis::flush(&redis_url(database));
    if a.is_hit(slug) {
        a.service
            .fail("the article is still cached after Redis lost its data. Is it in memory?");
    }
    a.expect_hit(
        slug,
        "the article isn't cached again after Redis lost its data",
        || a.warm(slug),
    );
}

#[test]
fn favorited_and_following_are_never_shared_between_users() {
    let Site {
        a, b, alice, slug, ..
    } = &Site::start();
    let bob = register(&a.service, "bob");
    a.send("POST", "/api/profiles/alice/follow", &bob, 200);
    a.send("POST", &format!("/api/articles/{slug}/favorite"), &bob, 200);
    let viewers = [
        Some(&bob),
        Some(&bob),
        None,
        None,
        Some(&bob),
        Some(alice),
        None,
    ];
    for (viewer, replica) in viewers.into_iter().zip([a, b].into_iter().cycle()) {
        let request = match viewer {
            Some(user) => replica
                .get(slug)
                .by(user)
                .about(&format!("as {}", user.username)),
            None => replica.get(slug).about("without a token"),
        };
        let is_bob = viewer.is_some_and(|user| user.username == "bob");
        let response = request.send().expect_status(200);
        response
            .expect_json("/article/favorited", is_bob)
            .expect_json("/article/author/following", is_bob)
            .expect_json("/article/favoritesCount", 1);
    }
    let request = a.get(slug).token("invalid").about("with an invalid token");
    request.send().expect_error(401, "token");
}

#[test]
fn edits_favorites_and_comments_are_visible_on_both_replicas() {
    let site = Site::start();
    let Site {
        a, b, alice, slug, ..
    } = &site;
    let bob = register(&b.service, "bob");
    site.expect_visible("after an edit", "body", "New", || {
        b.edit(alice, slug, json!({"body": "New"}));
    });
    site.expect_visible(
        "after a change of tags",
        "tagList",
        json!(["redis"]),
        || {
            b.edit(alice, slug, json!({"tagList": ["redis"]}));
        },
    );
    let favorite = |method| b.send(method, &format!("/api/articles/{slug}/favorite"), &bob, 200);
    site.expect_visible("after a favorite", "favoritesCount", 1, || favorite("POST"));
    site.expect_visible("after an unfavorite", "favoritesCount", 0, || {
        favorite("DELETE")
    });
    let mut id = String::new();
    site.expect_visible("after a comment", "commentsCount", 1, || {
        id = create_comment(&b.service, &bob, slug, "Thanks!");
    });
    site.expect_visible("after a comment was deleted", "commentsCount", 0, || {
        b.send(
            "DELETE",
            &format!("/api/articles/{slug}/comments/{id}"),
            &bob,
            204,
        );
    });

    let expect_missing = |slug: &str, about| {
        for replica in [a, b] {
            replica
                .get(slug)
                .about(about)
                .send()
                .expect_error(404, "article");
        }
    };
    a.warm(slug);
    let renamed = b.edit(alice, slug, json!({"title": "Vacuum"}));
    let renamed = renamed.capture("/article/slug", "NEW_SLUG");
    expect_missing(slug, "after a change of title");
    a.warm(&renamed);
    b.send("DELETE", &format!("/api/articles/{renamed}"), alice, 204);
    expect_missing(&renamed, "after the article was deleted");

    // Unless slugs have a random suffix, these writes reuse the two slugs that were just 404.
    let published = create_article(&b.service, alice, "Query plans", &[]);
    a.read(&published, "after it was published again");
    let renamed = b.edit(alice, &published, json!({"title": "Vacuum"}));
    a.read(
        &renamed.capture("/article/slug", "NEW_SLUG"),
        "after it was renamed again",
    );
}

#[test]
fn a_profile_update_is_visible_in_all_of_the_authors_articles() {
    let site = Site::start();
    let Site { a, b, alice, .. } = &site;
    let second = create_article(&a.service, alice, "Vacuum", &[]);
    let image = "https://example.com/alice.png";
    for (field, value) in [("bio", "Writer"), ("image", image), ("username", "alicia")] {
        let about = format!("after the author's {field} changed");
        a.warm(&second);
        site.expect_visible(&about, &format!("author/{field}"), value, || {
            b.update_user(alice, json!({field: value}));
        });
        a.read(&second, &about)
            .expect_json(&format!("/article/author/{field}"), value);
    }
}

/// The writes that race with reads.
#[derive(Clone, Copy)]
enum Write {
    Body,
    Bio,
}

impl Write {
    fn name(self) -> &'static str {
        match self {
            Self::Body => "an edit",
            Self::Bio => "a profile update",
        }
    }

    fn send(self, site: &Site, value: &str) {
        match self {
            Self::Body => drop(site.b.edit(&site.alice, &site.slug, json!({"body": value}))),
            Self::Bio => site.b.update_user(&site.alice, json!({"bio": value})),
        }
    }

    /// Reads from replica A, and prints `timeline` if the response doesn't have `value`.
    #[track_caller]
    fn expect_visible(self, site: &Site, value: &str, about: &str, timeline: &[String]) {
        let pointer = match self {
            Self::Body => "/article/body",
            Self::Bio => "/article/author/bio",
        };
        let response = site.a.read(&site.slug, about);
        if response.at(pointer) != value {
            print_list("Timeline", timeline);
            response.fail("the response is stale");
        }
    }
}

/// Where a request is paused.
#[derive(Clone, Copy, PartialEq)]
enum Server {
    Postgres,
    Redis,
}

/// A hold on the event with a given index, and that event once it has happened.
struct Pause {
    hold: Hold,
    event: Receiver<String>,
}

type Matcher = Box<dyn FnMut(&str) -> bool + Send>;

impl Pause {
    fn at(index: usize, add_hold: impl FnOnce(Matcher) -> Hold) -> Self {
        let (sender, event) = mpsc::channel();
        let mut is_due = nth(index);
        let hold = add_hold(Box::new(move |it| {
            is_due(it) && sender.send(it.into()).is_ok()
        }));
        Self { hold, event }
    }

    /// Returns the event that `request` is paused at, or `None` if it finished without a pause.
    fn wait(&self, request: &ScopedJoinHandle<'_, ()>) -> Option<String> {
        while !self.hold.wait(Duration::from_millis(1)) && !request.is_finished() {}
        self.event.try_recv().ok()
    }
}

fn finishes_within(limit: Duration, request: &ScopedJoinHandle<'_, ()>) -> bool {
    poll(limit, || request.is_finished().then_some(())).is_some()
}

fn join(request: ScopedJoinHandle<'_, ()>) {
    request.join().unwrap_or_else(|panic| resume_unwind(panic));
}

/// Calls `round` with a new value for each write and each step of a request, until `round` returns
/// false because the request has no such step.
fn for_each_step(mut round: impl FnMut(Write, Server, usize, &str) -> bool) {
    let mut versions = (1..).map(|number| format!("Version {number}"));
    for write in [Write::Body, Write::Bio] {
        for server in [Server::Postgres, Server::Redis] {
            for (index, value) in (0..20).zip(&mut versions) {
                if !round(write, server, index, &value) {
                    break;
                }
            }
        }
    }
}

#[test]
fn a_slow_read_does_not_cache_what_a_write_has_replaced() {
    let site = &Site::start();
    let Site { a, slug, .. } = site;
    for_each_step(|write, server, index, value| {
        redis::flush(&redis_url(&site.database));
        let pause = Pause::at(index, |matcher| match server {
            Server::Postgres => a.postgres.hold_response(matcher),
            Server::Redis => a.redis.hold_command(matcher),
        });
        let event = thread::scope(|scope| {
            let reader = scope.spawn(|| drop(a.read(slug, "with an empty cache")));
            let event = pause.wait(&reader);
            let writer = event
                .is_some()
                .then(|| scope.spawn(|| write.send(site, value)));
            if let Some(writer) = &writer {
                finishes_within(OVERLAP, writer);
            }
            drop(pause);
            [Some(reader), writer].into_iter().flatten().for_each(join);
            event
        });
        let Some(event) = event else { return false };
        let delayed = match server {
            Server::Postgres => "the result of this statement",
            Server::Redis => "this Redis command",
        };
        let timeline = [
            format!("1. A read misses the cache on replica A, and {delayed}"),
            format!("   is delayed: {event}"),
            format!(
                "2. Replica B acknowledges {} that sets {value:?}.",
                write.name()
            ),
            "3. The read continues and finishes.".into(),
            "4. A new read gets the old value.".into(),
        ];
        let about = format!("after a slow read overlapped {}", write.name());
        write.expect_visible(site, value, &about, &timeline);
        true
    });
    for index in 0..20 {
        if !overlap_two_slow_reads(site, index) {
            break;
        }
    }
}

/// Pauses a read at the statement with this index, and resumes it after an edit, while a second
/// read is about to fill the cache. Returns false if a read has no such statement.
fn overlap_two_slow_reads(site: &Site, index: usize) -> bool {
    let Site { a, b, slug, .. } = site;
    let value = &format!("Revision {index}");
    redis::flush(&redis_url(&site.database));
    thread::scope(|scope| {
        let first_pause = Pause::at(index, |matcher| a.postgres.hold_response(matcher));
        let first = scope.spawn(|| drop(a.read(slug, "with an empty cache")));
        let Some(event) = first_pause.wait(&first) else {
            join(first);
            return false;
        };
        let writer = scope.spawn(|| Write::Body.send(site, value));
        if !finishes_within(OVERLAP, &writer) {
            drop(first_pause);
            [first, writer].into_iter().for_each(join);
            return true;
        }
        join(writer);

        // A design with locks may make any of the next requests wait for a paused one.
        let patience = OVERLAP / 4;
        let second_pause = Pause::at(0, |matcher| b.postgres.hold_response(matcher));
        let second = scope.spawn(|| drop(b.read(slug, "after an edit")));
        let _ = second_pause.hold.wait(patience);
        drop(first_pause);
        finishes_within(patience, &first);
        let timeline = [
            "1. A read misses the cache on replica A, and the result of this statement".into(),
            format!("   is delayed: {event}"),
            format!("2. Replica B acknowledges an edit that sets {value:?}."),
            "3. A second read starts on replica B, and its SQL is delayed too.".into(),
            "4. The first read continues and finishes.".into(),
            "5. A new read gets the old value.".into(),
        ];
        let about = "after a slow read overlapped an edit and a second read";
        let check = move || Write::Body.expect_visible(site, value, about, &timeline);
        let third = scope.spawn(check.clone());
        finishes_within(patience, &third);
        drop(second_pause);
        [first, second, third].into_iter().for_each(join);
        check();
        true
    })
}

#[test]
fn a_read_during_a_slow_write_does_not_leave_a_stale_entry() {
    let site = &Site::start();
    let Site { a, b, slug, .. } = site;
    for_each_step(|write, server, index, value| {
        a.warm(slug);
        let pause = Pause::at(index, |matcher| match server {
            Server::Postgres => b.postgres.hold_statement(matcher),
            Server::Redis => b.redis.hold_command(matcher),
        });
        let start = format!("1. Replica B starts {} that sets {value:?}.", write.name());
        let event = thread::scope(|scope| {
            let writer = scope.spawn(|| write.send(site, value));
            let event = pause.wait(&writer);
            let patience = if server == Server::Redis { 50 } else { 0 };
            if finishes_within(Duration::from_millis(patience), &writer) {
                join(writer);
                let timeline = [
                    start.clone(),
                    "2. It responds, but hasn't waited for Redis to invalidate the entry.".into(),
                    "3. A read on replica A gets the old value.".into(),
                ];
                let about = format!("right after {}", write.name());
                write.expect_visible(site, value, &about, &timeline);
                return None;
            }
            let reader = scope.spawn(|| a.warm(slug));
            finishes_within(OVERLAP, &reader);
            drop(pause);
            [reader, writer].into_iter().for_each(join);
            event
        });
        let Some(event) = event else { return false };
        let timeline = [
            start,
            format!("2. It is delayed before: {event}"),
            "3. Replica A serves the article twice.".into(),
            "4. The write continues and is acknowledged.".into(),
            "5. A new read gets the old value.".into(),
        ];
        let about = format!("after a read overlapped {}", write.name());
        write.expect_visible(site, value, &about, &timeline);
        true
    });
}

#[test]
fn entries_expire_even_if_they_are_read_constantly() {
    let site = Site::start_with(Launch::new().env("CACHE_TTL_SECONDS", "1"));
    let Site {
        a, b, alice, slug, ..
    } = &site;
    a.warm(slug);
    a.edit(alice, slug, json!({"body": "Old"}));
    a.update_user(alice, json!({"bio": "Writer"}));
    a.warm(slug);
    let keys = redis::keys_without_expiry(&redis_url(&site.database));
    if !keys.is_empty() {
        print_list("Keys without an expiry", &keys);
        a.service.fail("Redis has a key that never expires");
    }

    b.redis.set_fault(Some(Fault::Down));
    b.service.note("Replica B can no longer reach Redis.");
    b.edit(alice, slug, json!({"body": "New"}));
    let acknowledged = Instant::now();
    poll(Duration::from_secs(60), || {
        let has_expired = acknowledged.elapsed() > Duration::from_secs(2);
        let response = a.read(slug, "two seconds after an edit, with CACHE_TTL_SECONDS=1");
        if has_expired {
            response.expect_json("/article/body", "New");
        }
        (response.at("/article/body") == "New").then_some(())
    });
}

/// Checks reads and writes during `fault`, and that the cache is used again afterward.
#[track_caller]
fn expect_to_survive(replica: &Replica, alice: &User, fault: Fault) {
    let service = &replica.service;
    let about = match fault {
        Fault::Down => "while Redis is down",
        Fault::Unresponsive => "while Redis doesn't respond",
        Fault::Errors => "while Redis returns errors",
    };
    let slug = create_article(service, alice, &format!("Before {fault:?}"), &[]);
    replica.warm(&slug);
    replica.redis.set_fault(Some(fault));
    service.note(&format!("The next requests are sent {about}."));

    let path = format!("/api/articles/{slug}");
    let edit = service.put(&path).json(json!({"article": {"body": "New"}}));
    let update = user_update(service, alice, json!({"bio": about}));
    for request in [service.get("/health"), edit.by(alice), update] {
        request.about(about).send().expect_status(200);
    }
    replica
        .read(&slug, about)
        .expect_json("/article/body", "New");

    // Each attempt has a new article, because the outage may have left an old one locked.
    replica.redis.set_fault(None);
    service.note("Redis is back.");
    let mut attempts = 0;
    let recovered = poll(Duration::from_secs(10), || {
        thread::sleep(Duration::from_millis(20 * attempts));
        attempts += 1;
        let slug = create_article(service, alice, &format!("After {fault:?} {attempts}"), &[]);
        replica.warm(&slug);
        replica.is_hit(&slug).then_some(())
    });
    if recovered.is_none() {
        service.fail("the cache isn't used after Redis has come back");
    }
}

#[test]
fn the_service_starts_without_redis_and_uses_it_once_it_is_up() {
    let (replica, alice) = Replica::start_with_working_cache();
    replica.redis.set_fault(Some(Fault::Down));
    replica.service.note("Redis is down.");
    replica.service.restart();
    expect_to_survive(&replica, &alice, Fault::Down);
}

#[test]
fn requests_succeed_when_redis_crashes_or_returns_errors() {
    let (replica, alice) = Replica::start_with_working_cache();
    expect_to_survive(&replica, &alice, Fault::Down);
    expect_to_survive(&replica, &alice, Fault::Errors);
}

#[test]
fn requests_succeed_when_redis_stops_responding() {
    let (replica, alice) = Replica::start_with_working_cache();
    let impatient = replica.launch.clone().env("REDIS_TIMEOUT_MS", "100");
    replica.service.restart_with(impatient);
    expect_to_survive(&replica, &alice, Fault::Unresponsive);
}

#[test]
#[ignore]
fn serve_until_stopped() {
    conduit_system::serve(conduit_system::Layout::TwoReplicas);
}
