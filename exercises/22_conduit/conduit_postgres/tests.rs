use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

use blackbox::{Database, Launch, Service, TempDir, json, poll};
use conduit_api::{
    Authenticate, ExpectError, article_fields, create_article, create_comment, current_user, login,
    new_article, register, registration, user_fields, user_update, with,
};
use conduit_system::races::{InFlight, PATIENCE, Races, expect_tables};
use testbed::locks::TableLocks;
use testbed::tcp::Proxy;

#[track_caller]
fn start(database: &Database, launch: Launch) -> Service {
    let service = launch.database(database).start();
    expect_tables(&service, database);
    service
}

/// Starts the service behind a proxy that counts its connections.
#[track_caller]
fn start_with_pool(database: &Database, size: usize) -> (Service, Proxy) {
    let proxy = Proxy::start(database.address());
    let launch = Launch::new()
        .env("DATABASE_URL", database.url_via(proxy.address()))
        .env("DATABASE_POOL_SIZE", size.to_string());
    (start(database, launch), proxy)
}

/// Locks all tables against writes, and adds that to the instructions for reproducing a failure.
fn block_writes(service: &Service, database: &Database) -> TableLocks {
    service.note(
        "The test ran `LOCK TABLE ... IN EXCLUSIVE MODE` on every table, and kept the locks.",
    );
    TableLocks::against_writes(database)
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
    launch()
        .env_remove(URL)
        .expect_config_error(URL, "without DATABASE_URL");
    launch()
        .env(URL, "conduit.db")
        .expect_config_error(URL, "with a file name as DATABASE_URL");
    for value in ["0", "many"] {
        let name = "DATABASE_POOL_SIZE";
        launch()
            .env(name, value)
            .expect_config_error(name, &format!("with {name}={value}"));
    }

    let output = Arc::new(Mutex::new(String::new()));
    let collected = output.clone();
    let (address, name) = (database.address(), database.name());
    launch()
        .env(
            URL,
            format!("postgres://postgres:mistyped-password@{address}/{name}"),
        )
        .on_log(move |line| *collected.lock().unwrap() += &format!("{line}\n"))
        .expect_config_error(URL, "with a wrong password in DATABASE_URL");
    let output = output.lock().unwrap();
    if let Some(line) = output
        .lines()
        .find(|line| line.contains("mistyped-password"))
    {
        println!("Log:      {line}");
        panic!("the error message for a rejected login contains the password from DATABASE_URL");
    }
}

#[test]
fn a_single_connection_is_enough_and_is_reused() {
    let database = Database::create();
    let (service, proxy) = start_with_pool(&database, 1);
    let alice = register(&service, "alice");
    let opened = proxy.accepted();
    let bob = register(&service, "bob");
    let fields = article_fields("Hello", &["sql"]);
    let created = new_article(&service, &alice, fields).header("Idempotency-Key", "k1");
    let created = created
        .about("with DATABASE_POOL_SIZE=1")
        .send()
        .expect_status(201);
    let slug = created.capture("/article/slug", "SLUG");
    let article = format!("/api/articles/{slug}");
    let id = create_comment(&service, &bob, &slug, "First!");
    let edit = json!({"article": {"body": "New", "tagList": ["pools"]}});
    for (request, status) in [
        (login(&service, &alice.email, &alice.password), 200),
        (user_update(&service, &bob, json!({"bio": "Hi"})), 200),
        (service.post("/api/profiles/alice/follow").by(&bob), 200),
        (service.post(&format!("{article}/favorite")).by(&bob), 200),
        (service.put(&article).by(&alice).json(edit), 200),
        (service.get("/api/articles/feed").by(&bob), 200),
        (service.get(&format!("{article}/comments")).by(&bob), 200),
        (
            service.delete(&format!("{article}/comments/{id}")).by(&bob),
            204,
        ),
        (service.delete(&article).by(&alice), 204),
    ] {
        request
            .about("with DATABASE_POOL_SIZE=1")
            .send()
            .expect_status(status);
    }
    if proxy.accepted() > opened {
        println!(
            "New connections for 12 requests: {}",
            proxy.accepted() - opened
        );
        service.fail(
            "expected consecutive requests to reuse a connection, but the service opened new ones",
        );
    }
}

#[test]
fn requests_wait_when_the_pool_is_exhausted() {
    const SIZE: usize = 2;
    let database = Database::create();
    let (service, proxy) = start_with_pool(&database, SIZE);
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
        if has_grown || poll(PATIENCE, || (proxy.open() <= SIZE).then_some(())).is_none() {
            service.fail(
                "expected at most 2 connections with DATABASE_POOL_SIZE=2, but there were more",
            );
        }
    });
}

#[test]
fn reads_succeed_while_writes_wait_for_a_lock() {
    let database = Database::create();
    let service = start(&database, Launch::new().env_remove("DATABASE_POOL_SIZE"));
    let users = ["ada", "bob", "cy", "di"].map(|name| register(&service, name));
    thread::scope(|scope| {
        let mut locks = block_writes(&service, &database);
        let writes = users.each_ref().map(|user| {
            let request = user_update(&service, user, json!({"bio": "Hi"}));
            InFlight::send(scope, request.about("that had to wait for a lock"))
        });
        poll(PATIENCE, || (locks.waiting() > 0).then_some(()));
        // A service may also make its writers wait for each other.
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
        drop(locks);
        for (index, read) in reads.into_iter().enumerate() {
            let message = "expected a response, but it only came once the lock was released";
            read.response()
                .expect(stuck != Some(index), message)
                .expect_status(200);
        }
        for write in writes {
            write.response().expect_status(200);
        }
    });
}

#[test]
fn concurrent_inserts_respect_uniqueness() {
    let races = Races::in_one_process();
    races.same_username();
    races.same_title();
    races.same_idempotency_key();
}

#[test]
fn concurrent_updates_are_not_lost() {
    let races = Races::in_one_process();
    races.different_fields_of_a_user();
    races.different_fields_of_an_article();
    races.two_tag_lists();
    races.two_favorites();
}

#[test]
fn a_write_that_races_with_a_deletion_succeeds_or_is_404() {
    let races = Races::in_one_process();
    races.comment_and_deletion();
    races.favorite_and_deletion();
}

#[test]
fn values_that_postgres_cannot_store_are_client_errors() {
    const NUL: &str = "before\0@after";
    let database = Database::create();
    let service = start(&database, Launch::new());
    let alice = register(&service, "alice");
    let slug = create_article(&service, &alice, "Hello", &[]);
    let article = format!("/api/articles/{slug}");

    let mut cases = vec![
        (login(&service, NUL, &alice.password), "email"),
        (
            conduit_system::new_comment(&service, &alice, &slug, NUL),
            "body",
        ),
    ];
    for name in ["email", "password"] {
        cases.push((
            registration(&service, with(user_fields("bob"), name, NUL)),
            name,
        ));
    }
    for name in ["email", "bio", "image"] {
        cases.push((user_update(&service, &alice, json!({name: NUL})), name));
    }
    for name in ["title", "description", "body", "tagList"] {
        let value = if name == "tagList" {
            json!(["sql", NUL])
        } else {
            json!(NUL)
        };
        let edit = json!({"article": {name: value}});
        cases.push((service.put(&article).by(&alice).json(edit), name));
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
