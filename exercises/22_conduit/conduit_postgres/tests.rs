use std::io::{self, BufReader, ErrorKind, Write};
use std::net::TcpStream;
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

use conduit_api::{
    Authenticate, EnvDefault, ExpectError, User, article_fields, create_article, create_comment,
    current_user, dotenv_sets, login, new_article, register, registration, user_fields,
    user_update, with,
};
use conduit_system::races::{Races, deletions, uniqueness, updates};
use conduit_system::routes::{self, Samples};
use conduit_system::{InFlight, edit, expect_tables, new_comment};
use fault_injection::locks::TableLocks;
use fault_injection::{postgres, tcp};
use http_tests::wire::http::{read_body, read_response_head};
use http_tests::{Database, Launch, PATIENCE, Service, TempDir, advise, json, lock, poll};

#[track_caller]
fn start(database: &Database, launch: Launch) -> Service {
    let service = launch.database(database).start();
    expect_tables(&service, database);
    service
}

/// Counts the service's connections, except for one that is dedicated to `LISTEN`.
struct Connections {
    tcp: tcp::Proxy,
    postgres: postgres::Proxy,
    has_listener: bool,
}

impl Connections {
    fn accepted(&mut self) -> usize {
        self.without_listener(self.tcp.accepted())
    }

    fn open(&mut self) -> usize {
        self.without_listener(self.tcp.open())
    }

    fn without_listener(&mut self, count: usize) -> usize {
        let statements = self.postgres.take_statements();
        self.has_listener |= statements
            .iter()
            .any(|it| it.sql.to_uppercase().starts_with("LISTEN"));
        count.saturating_sub(self.has_listener.into())
    }
}

#[track_caller]
fn start_with_pool(database: &Database, size: usize) -> (Service, Connections) {
    let tcp = tcp::Proxy::start(database.address());
    let postgres = postgres::Proxy::start(&database.url_via(tcp.address()));
    let launch = Launch::new()
        .env("DATABASE_URL", postgres.url())
        .env("DATABASE_POOL_SIZE", size.to_string());
    (
        start(database, launch),
        Connections {
            tcp,
            postgres,
            has_listener: false,
        },
    )
}

/// Locks all tables against writes, and adds that to the instructions for reproducing a failure.
fn block_writes(service: &Service, database: &Database) -> TableLocks {
    service.note(
        "The test ran `LOCK TABLE ... IN EXCLUSIVE MODE` on every table, and kept the locks.",
    );
    TableLocks::against_writes(database)
}

#[test]
fn the_schema_is_created_once() {
    let database = Database::create();
    let service = start(&database, Launch::new().env("DATA_DIR", "/dev/null/unused"));
    service.note("The test then restarted the service, whose migrations had already run.");
    service.restart();
}

#[test]
fn a_user_can_register_and_log_in() {
    let database = Database::create();
    let service = start(&database, Launch::new().env("DATA_DIR", "/dev/null/unused"));
    let alice = register(&service, "alice");
    login(&service, &alice.email, &alice.password)
        .send()
        .expect_status(200);
    current_user(&service, &alice).send().expect_status(200);
}

#[test]
fn all_data_is_in_postgres() {
    let database = Database::create();
    let service = start(&database, Launch::new().env("DATA_DIR", "/dev/null/unused"));
    let alice = register(&service, "alice");
    let slug = create_article(&service, &alice, "Hello", &["sql"]);
    create_comment(&service, &alice, &slug, "First!");

    let empty = TempDir::create();
    let elsewhere = Launch::new().env("DATA_DIR", empty.path());
    service.restart_with(elsewhere.env_remove("REDIS_URL"));
    let about = "after a restart with an empty DATA_DIR";
    login(&service, &alice.email, &alice.password)
        .about(about)
        .send()
        .expect_status(200);
    let article = service
        .get(&format!("/api/articles/{slug}"))
        .about(about)
        .send();
    article
        .expect_status(200)
        .expect_json("/article/tagList", json!(["sql"]));
    let comments = service
        .get(&format!("/api/articles/{slug}/comments"))
        .about(about)
        .send();
    comments
        .expect_status(200)
        .expect_json("/comments/0/body", "First!");
}

#[test]
fn unusable_settings_are_configuration_errors() {
    const URL: &str = "DATABASE_URL";
    let database = Database::create();
    let launch = || Launch::new().database(&database);
    if !dotenv_sets(URL) {
        launch()
            .env_remove(URL)
            .expect_config_error(URL, "without DATABASE_URL");
    }
    launch()
        .env(URL, "conduit.db")
        .expect_config_error(URL, "with a file name as DATABASE_URL");
    for value in ["0", "many"] {
        let name = "DATABASE_POOL_SIZE";
        launch()
            .env(name, value)
            .expect_config_error(name, &format!("with {name}={value}"));
    }

    let (address, name) = (database.address(), database.name());
    for (scheme, mistake) in [
        ("postgres", "a wrong password"),
        ("mysql", "a mysql:// URL"),
    ] {
        let output = Arc::new(Mutex::new(Vec::new()));
        let collected = output.clone();
        launch()
            .env(
                URL,
                format!("{scheme}://postgres:mistyped-password@{address}/{name}"),
            )
            .on_log(move |line| lock(&collected).push(line.to_string()))
            .expect_config_error(URL, &format!("with {mistake} in DATABASE_URL"));
        if let Some(line) = lock(&output)
            .iter()
            .find(|line| line.contains("mistyped-password"))
        {
            print!("{}", http_tests::log_section("Log:", &[line]));
            panic!("the error message for {mistake} contains the password from DATABASE_URL");
        }
    }
}

#[test]
fn every_kind_of_write_succeeds() {
    let service = start(&Database::create(), Launch::new());
    let samples = Samples::new(&service);
    for write in routes::Write::all() {
        samples.write(write).send("on PostgreSQL");
    }
}

#[test]
fn a_single_connection_is_enough_and_is_reused() {
    let (service, mut connections) = start_with_pool(&Database::create(), 1);
    service.note("With a pool of one, a request that asks for a second connection never gets it.");
    let samples = Samples::new(&service);
    let opened = connections.accepted();
    let about = "with DATABASE_POOL_SIZE=1";
    let (accepted, rejected): (Vec<_>, Vec<_>) = samples
        .all()
        .into_iter()
        .partition(|case| case.status < 400);
    for case in accepted {
        case.send(about);
    }
    if connections.accepted() > opened {
        println!("New connections: {}", connections.accepted() - opened);
        service.fail(
            "expected consecutive requests to reuse a connection, but the service opened new ones",
        );
    }

    // A pool may replace a connection after an error, but it must not lose one.
    for case in rejected {
        case.send(about);
    }
    let (author, slug) = (&samples.author, samples.article());
    for (request, status) in [
        (edit(&service, author, &slug, json!({"title": ""})), 422),
        (
            edit(&service, author, "missing", json!({"body": "New"})),
            404,
        ),
        (login(&service, &author.email, "wrong guess"), 401),
        (
            user_update(&service, author, json!({"username": "reader"})),
            409,
        ),
        (
            edit(&service, author, &slug, json!({"title": "Renamed"})),
            200,
        ),
        (user_update(&service, author, user_fields("renamed")), 200),
    ] {
        request.about(about).send().expect_status(status);
    }
}

#[test]
fn requests_wait_when_the_pool_is_exhausted() {
    const SIZE: usize = 2;
    let database = Database::create();
    let (service, mut connections) = start_with_pool(&database, SIZE);
    let users = ["ada", "bob", "cy", "di", "ed"].map(|name| register(&service, name));
    thread::scope(|scope| {
        let mut locks = block_writes(&service, &database);
        let writes = users.each_ref().map(|user| {
            let request = user_update(&service, user, json!({"bio": "Hi"}));
            InFlight::send(scope, request.about("with more writers than connections"))
        });
        poll(PATIENCE, || (locks.waiting() > 0).then_some(()));
        // Give a pool that is too large some time to grow.
        let excess = || (locks.waiting() > SIZE).then_some(());
        let has_grown = poll(Duration::from_millis(100), excess).is_some();
        let health = InFlight::send(
            scope,
            service.get("/health").about("with an exhausted pool"),
        );
        let is_responsive = health.finishes();
        drop(locks);
        let health = health.response();
        health.expect(
            is_responsive,
            "expected a response without waiting for the database",
        );
        health.expect_status(200);
        for write in writes {
            write.response().expect_status(200);
        }
        if has_grown || poll(PATIENCE, || (connections.open() <= SIZE).then_some(())).is_none() {
            service.fail(
                "expected at most 2 connections with DATABASE_POOL_SIZE=2, but there were more",
            );
        }
    });
}

#[test]
fn requests_wait_in_a_burst_without_a_deadlock() {
    // This exceeds FastAPI's 40 threads, but fits in the usual accept queue of 128.
    const BURST: usize = 100;
    let database = Database::create();
    let launch = Launch::new()
        .env("DATABASE_POOL_SIZE", "1")
        // In later stages, the default timeout could end a request's wait on a slow machine.
        .env("DATABASE_TIMEOUT_MS", "60000");
    let service = start(&database, launch);
    let ada = register(&service, "ada");
    current_user(&service, &ada).send().expect_status(200);

    thread::scope(|scope| {
        // A blocked write holds the only connection, so the reads pile up however fast the service is.
        let mut locks = block_writes(&service, &database);
        scope.spawn(|| user_update(&service, &ada, json!({"bio": "Hi"})).attempt());
        poll(PATIENCE, || (locks.waiting() > 0).then_some(()));
        service.note(&format!(
            "The test then sent GET /api/user {BURST} times at once, and released the locks."
        ));
        let clients = (0..BURST).map(|_| begin_read(&service, &ada)).collect();
        drop(locks);

        expect_burst_to_succeed(&service, clients);
    });
}

/// Sends `GET /api/user` without waiting for the response.
fn begin_read(service: &Service, user: &User) -> TcpStream {
    let request = format!(
        "GET /api/user HTTP/1.1\r\nHost: {}\r\nConnection: close\r\nAuthorization: Token {}\r\n\r\n",
        service.address(),
        user.token
    );
    let Ok(mut client) = service.connect() else {
        service.fail("the service stopped accepting connections in a burst. Is its listen backlog below 128?");
    };
    // If the service has closed the connection, reading reports that.
    client.write_all(request.as_bytes()).ok();
    client
}

/// The responses may come in any order and take any time in total, as long as they keep coming.
fn expect_burst_to_succeed(service: &Service, mut clients: Vec<TcpStream>) {
    let _advice = advise(
        "If every thread waits for the pool, a request that holds a connection can't finish.",
    );
    while !clients.is_empty() {
        let Some(index) = poll(PATIENCE, || clients.iter().position(is_readable)) else {
            service.fail(
                "expected a burst of requests to take turns with one database connection, \
                 but the service stopped responding",
            );
        };

        let outcome = match read_status(clients.swap_remove(index)) {
            Ok(200) => continue,
            Ok(status) => format!("status {status}"),
            Err(_) => "no valid response".into(),
        };
        service.fail(&format!(
            "expected every request in a burst to wait for the pool and get 200, but one got {outcome}"
        ));
    }
}

/// Reads the body too, because closing the connection early would reset it.
fn read_status(client: TcpStream) -> io::Result<u16> {
    let mut reader = BufReader::new(client);
    let (status, headers) = read_response_head(&mut reader)?;
    read_body(&mut reader, &headers)?;
    Ok(status)
}

fn is_readable(client: &TcpStream) -> bool {
    client.set_nonblocking(true).ok();
    let peeked = client.peek(&mut [0]);
    client.set_nonblocking(false).ok();
    !peeked.is_err_and(|error| error.kind() == ErrorKind::WouldBlock)
}

#[test]
fn reads_succeed_while_writes_wait_for_a_lock() {
    let database = Database::create();
    let service = start(
        &database,
        Launch::new().env_default("DATABASE_POOL_SIZE", "10"),
    );
    let users = ["ada", "bob", "cy", "di"].map(|name| register(&service, name));
    thread::scope(|scope| {
        let mut locks = block_writes(&service, &database);
        let writes = users.each_ref().map(|user| {
            let request = user_update(&service, user, json!({"bio": "Hi"}));
            InFlight::send(scope, request.about("that had to wait for a lock"))
        });
        poll(PATIENCE, || (locks.waiting() > 0).then_some(()));
        // The tests of the races check that writers don't wait for each other.
        poll(Duration::from_millis(200), || {
            (locks.waiting() == users.len()).then_some(())
        });
        let reads = [
            current_user(&service, &users[0]),
            service.get("/api/articles"),
        ];
        let reads =
            reads.map(|read| InFlight::send(scope, read.about("while writes wait for a lock")));
        let stuck = reads.iter().position(|read| !read.finishes());
        let more_writes: Vec<_> = (0..7)
            .map(|_| {
                let request = user_update(&service, &users[0], json!({"bio": "Hi"}));
                InFlight::send(scope, request.about("with more writers than connections"))
            })
            .collect();
        poll(Duration::from_millis(500), || {
            (locks.waiting() >= 10).then_some(())
        });
        let has_grown = poll(Duration::from_millis(50), || {
            (locks.waiting() > 10).then_some(())
        })
        .is_some();
        drop(locks);
        for (index, read) in reads.into_iter().enumerate() {
            let message = "expected a response, but it only came once the lock was released";
            read.response()
                .expect(stuck != Some(index), message)
                .expect_status(200);
        }
        for write in writes.into_iter().chain(more_writes) {
            write.response().expect_status(200);
        }
        if has_grown {
            service.fail("expected at most 10 connections by default, but there were more");
        }
    });
}

#[test]
fn only_one_of_two_users_gets_a_username_or_an_email() {
    uniqueness::usernames_and_emails(&Races::in_one_process());
}

#[test]
fn writes_to_unrelated_users_do_not_wait_for_each_other() {
    uniqueness::unrelated_users(&Races::in_one_process());
}

#[test]
fn concurrent_writes_respect_uniqueness() {
    uniqueness::run_all(&Races::in_one_process());
}

#[test]
fn concurrent_updates_are_not_lost() {
    updates::run_all(&Races::in_one_process());
}

#[test]
fn a_write_that_races_with_a_deletion_succeeds_or_is_404() {
    deletions::run_all(&Races::in_one_process());
}

#[test]
fn values_that_postgres_cannot_store_are_client_errors() {
    const NUL: &str = "before\0@after";
    let database = Database::create();
    let service = start(&database, Launch::new());
    let alice = register(&service, "alice");
    let slug = create_article(&service, &alice, "Hello", &["alice"]);
    let article = format!("/api/articles/{slug}");
    // The URLs below would match this data if the service removed the NUL or truncated the ID.
    service
        .post(&format!("{article}/favorite"))
        .by(&alice)
        .send()
        .expect_status(200);
    create_comment(&service, &alice, &slug, "First!");

    let mut cases = vec![
        (login(&service, NUL, &alice.password), "email"),
        (new_comment(&service, &alice, &slug, NUL), "body"),
    ];
    for name in ["username", "email", "password"] {
        cases.push((
            registration(&service, with(user_fields("bob"), name, NUL)),
            name,
        ));
    }
    for name in ["username", "email", "password", "bio", "image"] {
        cases.push((user_update(&service, &alice, json!({name: NUL})), name));
    }
    for name in ["title", "description", "body", "tagList"] {
        let value = if name == "tagList" {
            json!(["sql", NUL])
        } else {
            json!(NUL)
        };
        cases.push((edit(&service, &alice, &slug, json!({name: value})), name));
        let fields = with(article_fields("Other", &[]), name, value);
        cases.push((new_article(&service, &alice, fields), name));
    }
    for (request, name) in cases {
        request
            .about(&format!("with a NUL in {name}"))
            .send()
            .expect_error(422, name);
    }

    for (request, key) in [
        (service.get("/api/articles/hello%00"), "article"),
        (service.delete("/api/articles/a%00b"), "article"),
        (service.get("/api/articles/a%00b/comments"), "article"),
        (service.get("/api/profiles/alice%00"), "profile"),
        (service.post("/api/profiles/alice%00/follow"), "profile"),
        (service.delete("/api/profiles/alice%00/follow"), "profile"),
        (service.post("/api/articles/hello%00/favorite"), "article"),
        (service.delete("/api/articles/hello%00/favorite"), "article"),
        (
            service
                .put("/api/articles/hello%00")
                .json(json!({"article": {"body": "New"}})),
            "article",
        ),
        (
            service
                .post("/api/articles/hello%00/comments")
                .json(json!({"comment": {"body": "Hi"}})),
            "article",
        ),
        (
            service.delete("/api/articles/hello%00/comments/1"),
            "article",
        ),
        (
            service.delete(&format!("{article}/comments/1%00")),
            "comment",
        ),
        (
            service.delete(&format!("{article}/comments/4294967297")),
            "comment",
        ),
        (
            service.delete(&format!("{article}/comments/3000000000")),
            "comment",
        ),
        (
            service.delete(&format!("{article}/comments/99999999999999999999")),
            "comment",
        ),
    ] {
        request.by(&alice).send().expect_error(404, key);
    }
    for filter in ["tag", "author", "favorited"] {
        let response = service
            .get(&format!("/api/articles?{filter}=alice%00"))
            .send();
        response.expect_status(200).expect_json("/articlesCount", 0);
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    conduit_system::serve(conduit_system::Layout::OneReplica);
}
