use std::thread;
use std::time::Duration;

use blackbox::{Database, Launch, Request, Response, Service, Signal, concurrently, json, poll};
use conduit_api::{
    Authenticate, ExpectError, article_fields, create_article, current_user, login, new_article,
    register, registration, user_fields, user_update,
};
use conduit_system::races::{InFlight, PATIENCE, Races};
use conduit_system::{new_comment, replica};
use testbed::hold::{self, Hold};
use testbed::locks::{self, TableLocks};
use testbed::tcp::Proxy;

const STARTUP: Duration = Duration::from_secs(15);
const RECOVERY: Duration = Duration::from_secs(10);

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

fn is_starting(service: &Service) -> bool {
    service.connect().is_err() && service.wait_for_exit(Duration::ZERO).is_none()
}

/// Waits until a replica that is starting reaches `hold`. Returns false if it never does.
fn reaches(service: &Service, hold: &Hold) -> bool {
    poll(STARTUP, || {
        (hold.wait(Duration::ZERO) || !is_starting(service)).then_some(())
    });
    hold.wait(Duration::ZERO)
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

fn start_throttled(database: &Database) -> [Service; 2] {
    ["replica A", "replica B"].map(|name| {
        let launch = replica(database, name).env("LOGIN_WINDOW_SECONDS", "3600");
        launch
            .env("LOGIN_LIMIT", "2")
            .env_remove("REDIS_URL")
            .start()
    })
}

#[track_caller]
fn expect_unavailable(response: &Response) {
    response.expect_error(503, "database");
    let seconds = response
        .header("Retry-After")
        .and_then(|it| it.parse::<u32>().ok());
    response.expect(
        seconds > Some(0),
        "expected a Retry-After header with a positive number of seconds",
    );
}

/// Repeats a request until it gets 200. Until then, only 503 is acceptable.
#[track_caller]
fn expect_recovery(request: Request<'_>, about: &str) {
    let request = request.about(about);
    let mut last = None;
    poll(RECOVERY, || {
        let response = last.insert(request.clone().send());
        if response.status() != 503 {
            return Some(());
        }
        thread::sleep(Duration::from_millis(20));
        None
    });
    last.expect("`poll` checks at least once")
        .expect_status(200);
}

#[test]
fn replicas_that_start_at_the_same_moment_all_come_up() {
    let database = Database::create();
    let proxy = Proxy::start(database.address());
    proxy.stall();
    let replicas =
        ["replica A", "replica B", "replica C"].map(|it| behind(&proxy, &database, it).spawn());
    replicas[0].note("Three replicas connected to an empty database at the same moment.");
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
    let b = behind(&proxy, &database, "replica B").spawn();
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
    let races = Races::across_replicas();
    races.same_username();
    races.same_title();
    races.same_idempotency_key();
    races.different_fields_of_a_user();
    races.two_favorites();
}

#[test]
fn replicas_share_the_count_of_failed_logins() {
    let database = Database::create();
    let [a, b] = start_throttled(&database);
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
fn concurrent_guesses_on_two_replicas_cannot_exceed_the_limit() {
    let database = Database::create();
    let replicas = start_throttled(&database);
    for round in 0..3 {
        let email = format!("user{round}@example.com");
        replicas[0].note("The test sent the next 8 requests at the same moment.");
        let send = |index: usize| {
            guess(&replicas[index % 2], &email)
                .about("from several clients")
                .send()
        };
        let mut responses = concurrently(8, send);
        responses.retain(|response| response.status() != 401);
        for response in &responses {
            response.expect_error(429, "credentials");
        }
        if responses.len() != 6 {
            replicas[0]
                .fail("expected exactly 2 of 8 concurrent guesses to get 401 with LOGIN_LIMIT=2");
        }
    }
}

#[test]
fn an_outage_is_503_and_the_service_recovers() {
    let database = Database::create();
    let proxy = Proxy::start(database.address());
    let healthy = replica(&database, "replica A").start();
    let alice = register(&healthy, "alice");
    let slug = create_article(&healthy, &alice, "Hello", &[]);
    // More requests will fail than the pool has slots, so a pool that leaks them can't recover.
    let launch = behind(&proxy, &database, "replica B").env("DATABASE_POOL_SIZE", "2");
    let service = start_impatient(launch);
    expect_recovery(current_user(&service, &alice), "before the outage");

    service.note("The test then closed replica B's database connections, and refused new ones.");
    proxy.refuse();
    thread::scope(|scope| {
        let requests = [
            current_user(&service, &alice),
            service.get(&format!("/api/articles/{slug}")),
            login(&service, &alice.email, &alice.password),
            registration(&service, user_fields("bob")),
            new_comment(&service, &alice, &slug, "Anyone there?"),
        ];
        let requests =
            requests.map(|it| InFlight::send(scope, it.about("while the database is down")));
        for request in requests {
            expect_unavailable(&request.response());
        }
    });
    service
        .get("/health")
        .about("while the database is down")
        .send()
        .expect_status(200);

    service.note("The database then accepted connections again. DATABASE_POOL_SIZE is 2.");
    proxy.resume();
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
            let request = InFlight::send(scope, update.clone().about(about));
            poll(PATIENCE, || {
                (locks.waiting() > 0 || request.is_done()).then_some(())
            });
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
        if response.status() != 200 {
            expect_unavailable(&response);
        }
        expect_recovery(update, "after a connection was lost");
    }
}

#[test]
fn a_write_is_not_repeated_when_the_response_to_its_commit_is_lost() {
    let database = Database::create();
    let proxy = testbed::postgres::Proxy::start(&database.url());
    let service = Launch::new()
        .database(&database)
        .env("DATABASE_URL", proxy.url())
        .env("LOGIN_LIMIT", "2")
        .env("LOGIN_WINDOW_SECONDS", "3600")
        .start();
    let alice = register(&service, "alice");
    let bob = register(&service, "bob");
    let slug = create_article(&service, &alice, "Hello", &[]);
    let lose_commit_response = |request: Request<'_>, usual_status: u16| {
        let response = thread::scope(|scope| {
            let commit = proxy.hold_commit_response();
            let request =
                InFlight::send(scope, request.about("whose commit is never acknowledged"));
            poll(PATIENCE, || {
                (commit.wait(Duration::ZERO) || request.is_done()).then_some(())
            });
            service.note(
                "PostgreSQL committed, but the test closed the connection before it could say so.",
            );
            commit.cut();
            request.response()
        });
        if response.status() != usual_status {
            expect_unavailable(&response);
        }
        expect_recovery(
            current_user(&service, &alice),
            "after a connection was lost",
        );
        response
    };
    let about = "after the response to a commit was lost";

    for (noun, write, path) in [
        (
            "comment",
            new_comment(&service, &alice, &slug, "Only once"),
            format!("/api/articles/{slug}/comments"),
        ),
        (
            "article",
            new_article(&service, &bob, article_fields("Only once", &[])),
            "/api/articles?author=bob".to_string(),
        ),
    ] {
        let response = lose_commit_response(write, 201);
        let list = service.get(&path).by(&alice);
        expect_recovery(list.clone(), about);
        let list = list.about(about).send().expect_status(200);
        let count = list.array(&format!("/{noun}s")).len();
        list.expect(
            count <= 1,
            &format!("expected the {noun} at most once, but it was stored again"),
        )
        .expect(
            count == 1 || response.status() != 201,
            &format!("expected the {noun} that got 201"),
        );
    }

    // A repeated deletion would report the outage as a missing article.
    let deletion = service.delete(&format!("/api/articles/{slug}")).by(&alice);
    lose_commit_response(deletion, 204);

    lose_commit_response(guess(&service, &bob.email), 401);
    let response = guess(&service, &bob.email).about(about).send();
    response.expect(
        response.status() != 429,
        "expected the failed login to count at most once, but it reached LOGIN_LIMIT=2",
    );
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
        read.finishes();
        drop(locks);
        expect_unavailable(&read.response());
        write.response().expect_status(200);
    });
}

#[test]
#[ignore]
fn serve_until_stopped() {
    conduit_system::serve(conduit_system::Layout::TwoReplicas);
}
