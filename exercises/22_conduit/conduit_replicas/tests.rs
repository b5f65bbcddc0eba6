use std::thread;
use std::time::{Duration, Instant};

use conduit_api::{
    ExpectError, article_fields, current_user, login, new_article, register, user_update,
};
use conduit_system::races::{Races, deletions, uniqueness, updates};
use conduit_system::routes::{self, Samples};
use conduit_system::{
    InFlight, expect_status_despite, expect_unavailable, is_starting, replica, send_until_available,
};
use fault_injection::hold::{self, Hold};
use fault_injection::locks::{self, TableLocks};
use fault_injection::postgres;
use fault_injection::tcp::Proxy;
use http_tests::{
    Database, Launch, PATIENCE, Request, Response, STARTUP_LIMIT, Service, Signal, concurrently,
    json, poll,
};

/// Much longer than the tests' `DATABASE_TIMEOUT_MS`, but shorter than its default.
const BELOW_DEFAULT_TIMEOUT: Duration = Duration::from_millis(4800);

const STILL_WAITING: &str = "expected 503 after DATABASE_TIMEOUT_MS=300, but it kept waiting";

/// Configures a replica that reaches the database through `proxy`, and has no cache to fall back on.
fn behind(proxy: &Proxy, database: &Database, name: &str) -> Launch {
    replica(database, name)
        .env("DATABASE_URL", database.url_via(proxy.address()))
        .env_remove("REDIS_URL")
}

/// Starts a replica that gives up on the database quickly.
#[track_caller]
fn start_impatient(launch: Launch) -> Service {
    let launch = launch.env("DATABASE_TIMEOUT_MS", "300");
    // On a busy machine, even the first connection may take longer than that.
    let service = (0..2).find_map(|_| launch.clone().try_start().ok());
    service.unwrap_or_else(|| launch.start())
}

/// Pauses the connection that is the `n`th to be told that it has created a table.
fn pause_after_create_table(proxy: &Proxy, n: usize) -> Hold {
    let mut is_nth = hold::nth(n - 1);
    proxy.hold_response(move |chunk| chunk.contains("CREATE TABLE") && is_nth(chunk))
}

/// Waits until `proxy` has accepted `count` connections in all, unless `service` stops starting.
fn wait_for_connections(proxy: &Proxy, count: usize, service: &Service) {
    poll(STARTUP_LIMIT, || {
        (proxy.accepted() >= count || !is_starting(service)).then_some(())
    });
}

/// Waits until a replica that is starting reaches `hold`. Returns false if it never does.
fn reaches(service: &Service, hold: &Hold) -> bool {
    poll(STARTUP_LIMIT, || {
        (hold.is_reached() || !is_starting(service)).then_some(())
    });
    hold.is_reached()
}

/// Waits until one of the `replicas` is waiting for a lock, has come up or has exited.
fn wait_for_contention(database: &Database, replicas: &[&Service]) {
    let mut monitor = database.connect();
    // The limit is short, because a replica that polls for its lock never appears to be waiting.
    poll(Duration::from_secs(2), || {
        let are_starting = replicas.iter().all(|service| is_starting(service));
        (!are_starting || locks::waiting(&mut monitor) > 0).then_some(())
    });
}

/// Checks that all migrations have been applied, by using the tables of several stages.
#[track_caller]
fn expect_working(service: &Service, username: &str) {
    let user = register(service, username);
    let fields = article_fields("Hello", &["sql"]);
    let request = new_article(service, &user, fields).header("Idempotency-Key", "k1");
    request
        .about("on a replica that has just started")
        .send()
        .expect_status(201);
    guess(service, &user.email)
        .about("on a replica that has just started")
        .send()
        .expect_error(401, "credentials");
}

fn guess<'a>(service: &'a Service, email: &str) -> Request<'a> {
    login(service, email, "wrong guess")
}

fn throttled() -> Launch {
    Launch::new()
        .env("LOGIN_WINDOW_SECONDS", "3600")
        .env("LOGIN_LIMIT", "2")
        .env_remove("REDIS_URL")
}

/// Starts a replica with a single connection, so that a leak of that connection is noticed.
#[track_caller]
fn start_with_one_connection(launch: Launch) -> (Service, postgres::Proxy) {
    let database = Database::create();
    let proxy = postgres::Proxy::start(&database.url());
    let launch = launch.database(&database).env("DATABASE_URL", proxy.url());
    (
        launch
            .env("DATABASE_POOL_SIZE", "1")
            .env_remove("REDIS_URL")
            .start(),
        proxy,
    )
}

/// Repeats a request until it gets 200. Until then, only 503 is acceptable.
#[track_caller]
fn expect_recovery(request: Request<'_>, about: &str) {
    send_until_available(&request.about(about)).expect_status(200);
}

#[test]
fn replicas_that_start_at_the_same_moment_all_come_up() {
    let database = Database::create();
    let proxy = Proxy::start(database.address());
    proxy.stall();
    let replicas =
        ["replica A", "replica B", "replica C"].map(|it| behind(&proxy, &database, it).spawn());
    replicas[0].note("Three replicas connected to an empty database at the same moment.");
    wait_for_connections(&proxy, 1, &replicas[0]);
    // The first replica would time out if it had to wait much longer for the others.
    let have_connected = || (proxy.accepted() >= replicas.len()).then_some(());
    poll(Duration::from_secs(3), have_connected);
    let pause = pause_after_create_table(&proxy, 1);
    proxy.resume();
    wait_for_contention(&database, &replicas.each_ref());
    drop(pause);
    for (service, username) in replicas.iter().zip(["ada", "bob", "eve"]) {
        service.wait_until_ready();
        expect_working(service, username);
    }
}

#[test]
fn a_replica_waits_for_the_migrations_of_another() {
    let database = Database::create();
    let proxy = Proxy::start(database.address());
    // The first table is usually the one that records the migrations.
    let pause = pause_after_create_table(&proxy, 2);
    let a = behind(&proxy, &database, "replica A").spawn();
    if reaches(&a, &pause) {
        a.note("The test paused replica A after a CREATE TABLE, until replica B had connected.");
    }
    let connections = proxy.accepted();
    let b = behind(&proxy, &database, "replica B").spawn();
    wait_for_connections(&proxy, connections + 1, &b);
    wait_for_contention(&database, &[&b]);
    if b.connect().is_ok() {
        expect_working(&b, "eve");
    }
    drop(pause);
    for (service, username) in [(&a, "ada"), (&b, "bob")] {
        service.wait_until_ready();
        expect_working(service, username);
    }
}

#[test]
fn a_replica_that_is_killed_while_it_migrates_does_no_harm() {
    let database = Database::create();
    let proxy = Proxy::start(database.address());
    for n in 1..=4 {
        let pause = pause_after_create_table(&proxy, n);
        let service = behind(&proxy, &database, &format!("replica {n}")).spawn();
        if !reaches(&service, &pause) {
            service.wait_until_ready();
            break;
        }
        service.note(&format!(
            "PostgreSQL had just run a CREATE TABLE for replica {n}."
        ));
        service.signal(Signal::Kill);
        proxy.cut();
    }
    expect_working(&replica(&database, "the last replica").start(), "ada");
}

#[test]
fn races_between_replicas_end_as_they_do_in_one_process() {
    let races = Races::across_replicas(Launch::new());
    uniqueness::run_all(&races);
    updates::run_all(&races);
    deletions::run_all(&races);
}

#[test]
fn replicas_share_the_count_of_failed_logins() {
    let database = Database::create();
    let [a, b] =
        ["replica A", "replica B"].map(|name| throttled().database(&database).name(name).start());
    let alice = register(&a, "alice");
    let log_in = |service| login(service, &alice.email, &alice.password);
    let fail = |service, email| {
        let request = guess(service, email).about("with a wrong password, within the limit");
        request.send().expect_error(401, "credentials");
    };
    fail(&a, "alice@example.com");
    log_in(&b)
        .about("after one failure on the other replica")
        .send()
        .expect_status(200);
    fail(&a, "alice@example.com");
    fail(&b, "ALICE@example.com");
    for service in [&a, &b] {
        let request =
            log_in(service).about("after one failure on each replica, with LOGIN_LIMIT=2");
        request.send().expect_error(429, "credentials");
    }
    b.signal(Signal::Kill);
    a.restart();
    log_in(&a)
        .about("over the limit, after a restart")
        .send()
        .expect_error(429, "credentials");

    // PostgreSQL compresses index entries, so the address must not be repetitive.
    let noise =
        (1..1500u32).map(|n| format!("{:x}", n.wrapping_pow(3).wrapping_mul(2_654_435_761)));
    let email = noise.collect::<String>() + "@example.com";
    let response = guess(&a, &email)
        .about("with a very long email address")
        .send();
    let status = response.status();
    response.expect(
        (400..500).contains(&status),
        &format!("expected a 4xx status, got {status}"),
    );
}

#[test]
fn a_new_window_begins_after_the_shared_one_has_ended() {
    let launch = throttled()
        .env("LOGIN_WINDOW_SECONDS", "1")
        .database(&Database::create());
    let [a, b] = ["replica A", "replica B"].map(|name| launch.clone().name(name).start());
    let guess_until = |service: &Service, status: u16, about: &str| {
        let request = guess(service, "alice@example.com").about(about);
        let start = Instant::now();
        loop {
            let response = request.clone().send();
            if response.status() == status || start.elapsed() > PATIENCE {
                response.expect_error(status, "credentials");
                return;
            }
            thread::sleep(Duration::from_millis(50));
        }
    };
    guess_until(&a, 429, "repeatedly, with LOGIN_LIMIT=2");
    guess_until(&b, 401, "after LOGIN_WINDOW_SECONDS has passed");
    guess(&a, "alice@example.com")
        .about("for the second time in a new window")
        .send()
        .expect_error(401, "credentials");
    guess_until(&b, 429, "repeatedly, after the first window has ended");
}

#[test]
fn concurrent_guesses_on_two_replicas_cannot_exceed_the_limit() {
    let races = Races::across_replicas(throttled());
    let replicas @ [a, b]: [&Service; 2] = races.services().into();
    // The first failure inserts a count, and the second one updates it.
    for earlier in [0, 1] {
        for pause in races.pauses() {
            let email = format!("racer{earlier}-{pause}@example.com");
            let attempt = |service| guess(service, &email).about("from several clients");
            let mut responses: Vec<_> = (0..earlier).map(|_| attempt(a).send()).collect();
            let (first, Some(second)) = races.overtake(pause, attempt(a), || attempt(b).send())
            else {
                break;
            };
            responses.extend([first, second, attempt(b).send()]);
            expect_two_failures(a, &responses);
        }
    }
    for round in 0..3 {
        let email = format!("user{round}@example.com");
        a.checkpoint();
        a.note("The test sent the next 8 requests at the same moment.");
        let send = |index: usize| {
            guess(replicas[index % 2], &email)
                .about("from several clients")
                .send()
        };
        expect_two_failures(a, &concurrently(8, send));
    }
}

#[track_caller]
fn expect_two_failures(service: &Service, responses: &[Response]) {
    let (failed, limited): (Vec<_>, Vec<_>) = responses.iter().partition(|it| it.status() == 401);
    for response in limited {
        response.expect_error(429, "credentials");
    }
    if failed.len() != 2 {
        println!(
            "Status 401: {} of {} guesses",
            failed.len(),
            responses.len()
        );
        service.fail("expected exactly 2 of the concurrent guesses to get 401 with LOGIN_LIMIT=2");
    }
}

#[test]
fn an_outage_is_503_and_the_service_recovers() {
    let database = Database::create();
    let proxy = Proxy::start(database.address());
    let healthy = replica(&database, "replica A").start();
    let alice = register(&healthy, "alice");
    // More requests will fail than the pool has slots, so a pool that leaks them can't recover.
    let launch = behind(&proxy, &database, "replica B").env("DATABASE_POOL_SIZE", "2");
    let service = start_impatient(launch);
    let cases = Samples::new(&healthy).addressed_to(&service).all();
    expect_recovery(current_user(&service, &alice), "before the outage");

    service.note("The test then closed replica B's database connections, and refused new ones.");
    proxy.refuse();
    thread::scope(|scope| {
        let requests = cases
            .into_iter()
            .map(|case| case.request.about("while the database is down"));
        let requests: Vec<_> = requests
            .map(|request| InFlight::send(scope, request))
            .collect();
        for request in requests {
            expect_unavailable(&request.response(), "database");
        }
    });
    service
        .get("/health")
        .about("while the database is down")
        .send()
        .expect_status(200);

    service.note(
        "New connections were then accepted, but got no response. DATABASE_TIMEOUT_MS is 300.",
    );
    proxy.resume();
    proxy.stall();
    proxy.cut();
    thread::scope(|scope| {
        let request = service
            .get("/api/tags")
            .about("while connecting to the database hangs");
        let request = InFlight::send(scope, request);
        let has_timed_out = request.finishes_within(BELOW_DEFAULT_TIMEOUT);
        proxy.resume();
        let response = request.response().expect(has_timed_out, STILL_WAITING);
        expect_unavailable(&response, "database");
    });

    service.note("The database then accepted connections again. DATABASE_POOL_SIZE is 2.");
    let about = "after the database has come back";
    expect_recovery(current_user(&service, &alice), about);
    expect_recovery(user_update(&service, &alice, json!({"bio": "Back"})), about);
}

#[test]
fn a_connection_that_is_lost_during_a_request_is_not_a_500() {
    let database = Database::create();
    let proxy = Proxy::start(database.address());
    let service = behind(&proxy, &database, "the service").start();
    let alice = register(&service, "alice");
    for (is_terminated, about) in [
        (true, "whose session the server ends"),
        (false, "whose connection is closed"),
    ] {
        let update = user_update(&service, &alice, json!({"bio": about}));
        let response = thread::scope(|scope| {
            let mut locks = TableLocks::against_writes(&database);
            let request =
                InFlight::send(scope, update.clone().about("while all tables are locked"));
            poll(PATIENCE, || {
                (locks.waiting() > 0 || request.is_done()).then_some(())
            });
            if locks.waiting() == 0 {
                drop(locks);
                request
                    .response()
                    .fail("expected the update to wait for the test's table locks, but it didn't");
            }
            if is_terminated {
                service.note(
                    "While that request waited for a lock, the test called pg_terminate_backend.",
                );
                locks.terminate_waiting();
            } else {
                service
                    .note("While that request waited for a lock, the test closed its connection.");
                proxy.cut();
            }
            drop(locks);
            request.response()
        });
        let status = response.status();
        response.expect(
            matches!(status, 200 | 503),
            &format!("expected status 503 for a request {about}, got {status}"),
        );
        if status != 200 {
            expect_unavailable(&response, "database");
        }
        expect_recovery(update, "after a connection was lost");
    }
}

#[test]
fn a_lost_connection_is_503_at_every_statement_of_every_route() {
    let (service, proxy) = start_with_one_connection(Launch::new());
    routes::lose_each_statement(&Samples::new(&service), &proxy);
}

#[test]
fn a_write_is_not_repeated_when_the_response_to_its_commit_is_lost() {
    let (service, proxy) = start_with_one_connection(Launch::new());
    routes::lose_each_commit_response(&Samples::new(&service), &proxy);
}

#[test]
fn a_lost_connection_does_not_corrupt_the_count_of_failed_logins() {
    let (service, proxy) = &start_with_one_connection(throttled());
    let bob = register(service, "bob");
    routes::lose_commit_response(service, proxy, guess(service, &bob.email), 401);
    let response = guess(service, &bob.email)
        .about("for the second time")
        .send();
    response.expect(
        response.status() != 429,
        "expected the failed login to count at most once, but it reached LOGIN_LIMIT=2",
    );

    // A login that gets 503 may or may not count. Any other status tells the client which it was.
    for (status, next_status, about) in [
        (401, 429, "after two logins got 401, with LOGIN_LIMIT=2"),
        (200, 401, "after a successful login, which clears the count"),
    ] {
        proxy.sweep(|round| {
            service.checkpoint();
            let user = register(service, &format!("user{status}-{}", round.index()));
            guess(service, &user.email).send().expect_status(401);
            let password = if status == 200 {
                &user.password
            } else {
                "wrong guess"
            };
            let (response, lost) = round.run(|| login(service, &user.email, password).send());
            if expect_status_despite(service, lost.as_deref(), &response, status) {
                for _ in 0..2 {
                    guess(service, &user.email)
                        .about(about)
                        .send()
                        .expect_status(next_status);
                }
            }
        });
    }
}

#[test]
fn the_wait_for_a_connection_is_limited() {
    const TIMEOUT: &str = "DATABASE_TIMEOUT_MS";
    let database = Database::create();
    for value in ["0", "soon"] {
        let launch = Launch::new().database(&database).env(TIMEOUT, value);
        launch.expect_config_error(TIMEOUT, &format!("with {TIMEOUT}={value}"));
    }
    let healthy = replica(&database, "replica A").start();
    let alice = register(&healthy, "alice");
    let launch = replica(&database, "replica B").env("DATABASE_POOL_SIZE", "1");
    let service = start_impatient(launch.env_remove("REDIS_URL"));
    expect_recovery(current_user(&service, &alice), "with an idle pool");
    thread::scope(|scope| {
        let mut locks = TableLocks::against_writes(&database);
        service.note("The test locked all tables, so the next write kept the only connection.");
        let write = user_update(&service, &alice, json!({"bio": "Hi"}));
        let write = InFlight::send(
            scope,
            write.about("that has a connection and waits for a lock"),
        );
        poll(PATIENCE, || {
            (locks.waiting() > 0 || write.is_done()).then_some(())
        });
        let read = service
            .get("/api/tags")
            .about("while the pool is exhausted");
        let read = InFlight::send(scope, read);
        let has_timed_out = read.finishes_within(BELOW_DEFAULT_TIMEOUT);
        drop(locks);
        expect_unavailable(
            &read.response().expect(has_timed_out, STILL_WAITING),
            "database",
        );
        write.response().expect_status(200);
    });
}

#[test]
#[ignore]
fn serve_until_stopped() {
    conduit_system::serve(conduit_system::Layout::TwoReplicas);
}
