use std::thread;
use std::time::{Duration, Instant};

use conduit_api::{
    Authenticate, ExpectError, User, article_fields, create_article, create_comment, new_article,
    register, user_update, with, without,
};
use conduit_system::races::Races;
use conduit_system::{InFlight, article_path, edit, is_starting, replica};
use fault_injection::locks::TableLocks;
use http_tests::{Database, Launch, Request, Response, STARTUP_LIMIT, Service, Value, json, poll};

const LOCK_TIMEOUT: &str = "MIGRATION_LOCK_TIMEOUT_MS";

/// Starts the old version with one connection, so that it keeps reusing its prepared statements.
#[track_caller]
fn start_old(database: &Database) -> Service {
    replica(database, "the old version")
        .previous_version()
        .env("DATABASE_POOL_SIZE", "1")
        .start()
}

/// Returns the fields of an article as a new client sends them.
fn new_fields(title: &str, summary: &str) -> Value {
    with(
        without(article_fields(title, &[]), "description"),
        "summary",
        summary,
    )
}

#[track_caller]
fn created(request: Request<'_>, about: &str) -> String {
    request
        .about(about)
        .send()
        .expect_status(201)
        .capture("/article/slug", "SLUG")
}

/// Checks the article at `pointer` in a response of the new version.
#[track_caller]
fn expect_fields(response: &Response, pointer: &str, summary: &str, language: &str) {
    response
        .expect_json(&format!("{pointer}/summary"), summary)
        .expect_json(&format!("{pointer}/description"), summary)
        .expect_json(&format!("{pointer}/language"), language);
}

/// Uses most of the old version's queries. `when` says how far the rollout has come.
#[track_caller]
fn use_old_version(old: &Service, user: &User, when: &str) {
    let about = format!("on the old version, {when}");
    let slug = created(
        new_article(old, user, article_fields("Traffic", &["sql"])),
        &about,
    );
    let comment = conduit_system::new_comment(old, user, &slug, "Hi");
    for (request, status) in [
        (old.get(&article_path(&slug)), 200),
        (
            edit(
                old,
                user,
                &slug,
                json!({"description": "Edited", "tagList": ["ops"]}),
            ),
            200,
        ),
        (
            old.post(&format!("{}/favorite", article_path(&slug)))
                .by(user),
            200,
        ),
        (comment, 201),
        (old.get("/api/articles?tag=ops"), 200),
        (old.get("/api/articles/feed").by(user), 200),
        (old.delete(&article_path(&slug)).by(user), 204),
    ] {
        request.about(&about).send().expect_status(status);
    }
}

#[test]
fn articles_have_a_summary_and_a_language() {
    let service = Service::start();
    let (alice, bob) = (register(&service, "alice"), register(&service, "bob"));
    for description in [json!("Ignored"), json!("")] {
        let fields = with(new_fields("Both", "Short"), "description", description);
        let request = new_article(&service, &alice, fields).about("with summary and description");
        expect_fields(
            &request.send().expect_status(201),
            "/article",
            "Short",
            "en",
        );
    }
    let request = new_article(&service, &alice, article_fields("Hello", &[]));
    let response = request
        .about("from an old client")
        .send()
        .expect_status(201);
    expect_fields(&response, "/article", "Summary", "en");

    let fields = with(new_fields("Hallo", "Kurz"), "language", "de");
    let request = new_article(&service, &alice, fields).about("with summary and language");
    let response = request.send().expect_status(201);
    expect_fields(&response, "/article", "Kurz", "de");
    let slug = response.capture("/article/slug", "SLUG");
    for (fields, summary, language) in [
        (json!({"summary": "Neu"}), "Neu", "de"),
        (json!({"description": "Alt"}), "Alt", "de"),
        (
            json!({"summary": "Both", "description": null}),
            "Both",
            "de",
        ),
        (
            json!({"summary": "Both", "description": "Ignored"}),
            "Both",
            "de",
        ),
        (json!({"language": "en"}), "Both", "en"),
        (json!({"language": "fr"}), "Both", "fr"),
        (json!({"body": "Neu", "tagList": ["sql"]}), "Both", "fr"),
    ] {
        let about = format!("with {fields}");
        let response = edit(&service, &alice, &slug, fields).about(&about).send();
        expect_fields(&response.expect_status(200), "/article", summary, language);
        for _ in 0..2 {
            let read = service
                .get(&article_path(&slug))
                .about(&format!("after an edit {about}"));
            expect_fields(
                &read.send().expect_status(200),
                "/article",
                summary,
                language,
            );
        }
    }

    service
        .post("/api/profiles/alice/follow")
        .by(&bob)
        .send()
        .expect_status(200);
    for (request, pointer) in [
        (service.get(&article_path(&slug)), "/article"),
        (
            service
                .post(&format!("{}/favorite", article_path(&slug)))
                .by(&bob),
            "/article",
        ),
        (service.get("/api/articles"), "/articles/0"),
        (
            service.get("/api/articles?tag=sql&author=alice&favorited=bob"),
            "/articles/0",
        ),
        (
            service
                .delete(&format!("/api/articles/{slug}/favorite"))
                .by(&bob),
            "/article",
        ),
        (service.get("/api/articles/feed").by(&bob), "/articles/0"),
    ] {
        expect_fields(&request.send().expect_status(200), pointer, "Both", "fr");
    }
}

#[test]
fn the_new_fields_and_the_lock_timeout_are_validated() {
    let database = Database::create();
    let launch = || Launch::new().database(&database);
    let service = launch().start();
    let alice = register(&service, "alice");
    let slug = create_article(&service, &alice, "Hello", &[]);
    let languages = [
        json!("EN"),
        json!("eng"),
        json!("e"),
        json!("é"),
        json!("e1"),
        json!("eN"),
        json!("éé"),
        json!(""),
        json!("en\n"),
        json!(" en"),
        json!("en-US"),
        json!(7),
        Value::Null,
    ];
    let summaries = [json!(""), json!(7), json!(" "), json!("a\0b"), Value::Null];
    let cases = languages.map(|it| ("language", it)).into_iter();
    for (name, value) in cases.chain(summaries.map(|it| ("summary", it))) {
        let about = format!("with {value} as {name}");
        let fields = with(article_fields("Other", &[]), name, value.clone());
        new_article(&service, &alice, fields)
            .about(&about)
            .send()
            .expect_error(422, name);
        edit(&service, &alice, &slug, json!({name: value}))
            .about(&about)
            .send()
            .expect_error(422, name);
    }
    let neither = without(article_fields("Other", &[]), "description");
    let request = new_article(&service, &alice, neither).about("without summary or description");
    request.send().expect_error(422, "description");
    for value in ["0", "1s"] {
        let about = format!("with {LOCK_TIMEOUT}={value}");
        launch()
            .env(LOCK_TIMEOUT, value)
            .expect_config_error(LOCK_TIMEOUT, &about);
    }
}

#[test]
fn concurrent_edits_of_the_summary_and_the_language_both_take_effect() {
    let races = Races::in_one_process();
    let service = races.services().0;
    let alice = register(service, "alice");
    for pause in races.pauses() {
        let slug = create_article(service, &alice, "Hello", &[]);
        let edits = [json!({"summary": "Neu"}), json!({"language": "de"})];
        let edits = edits.map(|fields| edit(service, &alice, &slug, fields));
        if !races.both_succeed(pause, "at the same time as another edit", edits) {
            break;
        }
        let read = service
            .get(&article_path(&slug))
            .about("after two concurrent edits");
        expect_fields(&read.send().expect_status(200), "/article", "Neu", "de");
    }
}

#[test]
fn the_old_version_keeps_working_on_the_new_schema() {
    let database = Database::create();
    let old = start_old(&database);
    let alice = register(&old, "alice");
    let before = create_article(&old, &alice, "Before", &[]);
    // Some drivers only prepare a statement once they have run it five times.
    for _ in 0..6 {
        use_old_version(&old, &alice, "before the rollout");
    }
    let new = replica(&database, "the new version").start();
    use_old_version(&old, &alice, "after the migration");
    let after = create_article(&old, &alice, "After", &[]);
    let list = new
        .get("/api/articles")
        .about("on the new version, for the old one's articles")
        .send();
    for pointer in ["/articles/0", "/articles/1"] {
        expect_fields(&list.expect_status(200), pointer, "Summary", "en");
    }
    for (slug, when) in [(before, "before"), (after, "after")] {
        let about = format!(
            "on the new version, for an article that the old one created {when} the migration"
        );
        let response = new
            .get(&article_path(&slug))
            .by(&alice)
            .about(&about)
            .send();
        expect_fields(&response.expect_status(200), "/article", "Summary", "en");
        let request = edit(&new, &alice, &slug, json!({"language": "de"})).about(&about);
        expect_fields(
            &request.send().expect_status(200),
            "/article",
            "Summary",
            "de",
        );
    }

    let fields = with(new_fields("Hallo", "Kurz"), "language", "de");
    let slug = created(new_article(&new, &alice, fields), "on the new version");
    let renamed = edit(&old, &alice, &slug, json!({"title": "Servus"}))
        .about("on the old version")
        .send();
    let slug = renamed
        .expect_status(200)
        .capture("/article/slug", "NEW_SLUG");
    let read = new
        .get(&article_path(&slug))
        .about("on the new version, after the old one changed the title");
    expect_fields(&read.send().expect_status(200), "/article", "Kurz", "de");
    let deletion = old.delete(&article_path(&slug)).by(&alice);
    deletion
        .about("on the old version, for an article of the new one")
        .send()
        .expect_status(204);
}

#[test]
fn each_version_sees_the_edits_of_the_other() {
    let database = Database::create();
    let old = start_old(&database);
    let new = replica(&database, "the new version").start();
    let alice = register(&old, "alice");
    let fields = with(new_fields("Hallo", "First"), "language", "de");
    let slug = created(new_article(&new, &alice, fields), "on the new version");
    // These requests have a token, so the cache isn't involved.
    let expect = |summary: &str, when: &str| {
        let read = |service: &Service, pointer: &str| {
            let path = if pointer == "/article" {
                article_path(&slug)
            } else {
                "/api/articles".into()
            };
            let about = format!("on {}, {when}", service.name());
            service
                .get(&path)
                .by(&alice)
                .about(&about)
                .send()
                .expect_status(200)
        };
        for pointer in ["/article", "/articles/0"] {
            read(&old, pointer).expect_json(&format!("{pointer}/description"), summary);
            expect_fields(&read(&new, pointer), pointer, summary, "de");
        }
    };
    expect("First", "after the new one created the article");
    for (service, field, summary) in [(&old, "description", "Second"), (&new, "summary", "Third")] {
        let request = edit(service, &alice, &slug, json!({field: summary}));
        request
            .about(&format!("on {}", service.name()))
            .send()
            .expect_status(200);
        expect(
            summary,
            &format!("after an edit through {}", service.name()),
        );
    }
}

#[test]
fn the_versions_share_the_cache() {
    let database = Database::create();
    let old = start_old(&database);
    let alice = register(&old, "alice");
    let slug = create_article(&old, &alice, "Hello", &[]);
    let read = |service: &Service, when: &str| {
        let about = format!("without a token on {}, {when}", service.name());
        service
            .get(&article_path(&slug))
            .about(&about)
            .send()
            .expect_status(200)
    };
    // A service may cache an article only on the second read.
    read(&old, "before the rollout");
    read(&old, "before the rollout");
    let new = replica(&database, "the new version").start();
    expect_fields(
        &read(&new, "after the old one cached it"),
        "/article",
        "Summary",
        "en",
    );

    let mut edits = 0;
    for writer in [&old, &new] {
        for readers in [[&old, &new], [&new, &old]] {
            new.checkpoint();
            let request = edit(&new, &alice, &slug, json!({"language": "de"}));
            request
                .about("on the new version")
                .send()
                .expect_status(200);
            for reader in readers {
                read(reader, "to fill the cache");
                read(reader, "to fill the cache");
            }
            edits += 1;
            let summary = format!("Edit {edits}");
            let request = edit(writer, &alice, &slug, json!({"description": summary}));
            request
                .about(&format!("on {}", writer.name()))
                .send()
                .expect_status(200);
            let when = format!("after an edit through {}", writer.name());
            for reader in readers {
                let response =
                    read(reader, &when).expect_json("/article/description", summary.as_str());
                if reader.name() == new.name() {
                    expect_fields(&response, "/article", &summary, "de");
                }
            }
        }
    }

    user_update(&old, &alice, json!({"bio": "Hi"}))
        .about("on the old version")
        .send()
        .expect_status(200);
    read(&new, "after a profile update through the old one")
        .expect_json("/article/author/bio", "Hi");
    create_comment(&old, &alice, &slug, "First!");
    read(&new, "after a comment through the old one").expect_json("/article/commentsCount", 1);

    for (write, pointer, value) in [
        (
            user_update(&new, &alice, json!({"bio": "Bye"})),
            "/article/author/bio",
            json!("Bye"),
        ),
        (
            new.post(&format!("/api/articles/{slug}/favorite"))
                .by(&alice),
            "/article/favoritesCount",
            json!(1),
        ),
        (
            edit(&new, &alice, &slug, json!({"summary": "Last"})),
            "/article/description",
            json!("Last"),
        ),
    ] {
        read(&old, "to fill the cache");
        read(&old, "to fill the cache");
        write.about("on the new version").send().expect_status(200);
        read(&old, "after a write through the new one").expect_json(pointer, value);
    }
}

#[test]
fn a_retry_may_reach_the_other_version() {
    let database = Database::create();
    let old = start_old(&database);
    let alice = register(&old, "alice");
    let publish =
        |service, key, fields| new_article(service, &alice, fields).header("Idempotency-Key", key);
    let fields = article_fields("Hello", &["sql"]);
    let first = created(publish(&old, "k1", fields.clone()), "on the old version");
    let new = replica(&database, "the new version").start();
    let second = created(publish(&new, "k2", fields.clone()), "on the new version");
    let renamed = with(without(fields.clone(), "description"), "summary", "Summary");
    let third = created(
        publish(&new, "k3", with(renamed.clone(), "language", "de")),
        "on the new version",
    );
    let different = publish(&new, "k3", with(renamed.clone(), "summary", "Other"));
    different
        .about("with a used key and another summary")
        .send()
        .expect_error(422, "idempotency_key");
    for (request, about, slug) in [
        (
            publish(&old, "k3", fields.clone()),
            "on the old version, as a retry of a request with summary and language",
            &third,
        ),
        (
            publish(&new, "k1", fields.clone()),
            "on the new version, as a retry of a request to the old one",
            &first,
        ),
        (
            publish(&old, "k2", fields),
            "on the old version, as a retry of a request to the new one",
            &second,
        ),
        (
            publish(&new, "k1", with(renamed, "language", "de")),
            "as a retry with summary and language",
            &first,
        ),
    ] {
        request
            .about(about)
            .send()
            .expect_status(201)
            .expect_json("/article/slug", slug.as_str());
    }
}

/// Watches a blocked migration, and returns whether it keeps retrying in less than `min_pause`.
///
/// A pause is measured from the last time that one wait was seen to the start of the next wait, so
/// a slow machine can only make it look longer.
fn retries_without_a_pause(database: &Database, min_pause: Duration) -> bool {
    const WAIT: &str = "
        SELECT extract(epoch FROM waitstart), extract(epoch FROM statement_timestamp())
        FROM pg_locks JOIN pg_database ON pg_database.oid = database
        WHERE datname = current_database() AND locktype = 'relation' AND waitstart IS NOT NULL
          AND NOT granted";
    let mut session = database.connect();
    let deadline = Instant::now() + Duration::from_secs(3);
    let (mut short, mut long, mut previous) = (0, 0, None);
    // One short pause may be jitter, and one long pause may be a busy machine.
    while short < 5 && long < 2 && Instant::now() < deadline {
        if let [row] = &session.query(WAIT)[..] {
            let seconds = |column: usize| row[column].parse::<f64>().expect("a number of seconds");
            let (started, seen) = (seconds(0), seconds(1));
            if let Some((last_started, last_seen)) = previous.replace((started, seen))
                && started > last_started
            {
                if started - last_seen < min_pause.as_secs_f64() {
                    short += 1;
                } else {
                    long += 1;
                }
            }
        }
        thread::sleep(Duration::from_millis(3));
    }
    short == 5
}

#[test]
fn a_migration_that_waits_for_a_lock_does_not_stall_the_old_version() {
    let database = Database::create();
    let old = start_old(&database);
    let alice = register(&old, "alice");
    let slug = create_article(&old, &alice, "Hello", &[]);
    let mut locks = TableLocks::like_a_reader(&database);
    old.note("The test began a transaction that read every table, and left it open.");
    let launch = replica(&database, "the new version").env(LOCK_TIMEOUT, "100");
    let new = launch.env("DATABASE_POOL_SIZE", "1").spawn();
    poll(STARTUP_LIMIT, || {
        (locks.waiting() > 0 || !is_starting(&new)).then_some(())
    });

    let about = "on the old version, while the migration waits for a lock";
    let requests = [
        edit(&old, &alice, &slug, json!({"description": "Edited"})),
        old.get("/api/articles"),
    ];
    thread::scope(|scope| {
        let traffic = scope.spawn(|| requests.map(|request| request.about(about).send()));
        let has_finished = poll(Duration::from_secs(6), || {
            traffic.is_finished().then_some(())
        })
        .is_some();
        if has_finished
            && is_starting(&new)
            && retries_without_a_pause(&database, Duration::from_millis(25))
        {
            new.fail(&format!(
                "with {LOCK_TIMEOUT}=100: expected the migration to pause for about 100 ms \
                 after a lock timeout, but it kept retrying in less than 25 ms"
            ));
        }
        drop(locks);
        for response in traffic.join().expect("the old version should respond") {
            let message = "expected a response, but the request was stuck behind the migration";
            response.expect(has_finished, message).expect_status(200);
        }
    });
    old.note("The test then ended its transaction.");
    use_old_version(&old, &alice, "once the migration could proceed");
    new.wait_until_ready();
    use_old_version(&old, &alice, "once the migration could proceed");
    let request = new
        .get(&article_path(&slug))
        .about("on the new version, once it has migrated");
    expect_fields(
        &request.send().expect_status(200),
        "/article",
        "Edited",
        "en",
    );

    // The migration's timeout must not stay on a connection that requests use.
    thread::scope(|scope| {
        let locks = TableLocks::against_writes(&database);
        new.note("The test locked every table against writes for 200 ms.");
        let request = edit(&new, &alice, &slug, json!({"body": "New"}));
        let request = InFlight::send(
            scope,
            request.about(&format!(
                "that waits for a lock for longer than {LOCK_TIMEOUT}"
            )),
        );
        request.finishes_within(Duration::from_millis(200));
        drop(locks);
        request.response().expect_status(200);
    });
}

#[test]
fn the_new_version_retries_its_migration_until_it_succeeds() {
    let database = Database::create();
    drop(start_old(&database));
    let mut locks = TableLocks::like_a_reader(&database);
    let new = replica(&database, "the new version")
        .env(LOCK_TIMEOUT, "10")
        .spawn();
    poll(STARTUP_LIMIT, || {
        (locks.waiting() > 0 || !is_starting(&new)).then_some(())
    });
    new.note("A transaction that had read every table stayed open for about 20 attempts.");
    if new.wait_for_exit(Duration::from_millis(500)).is_some() {
        new.fail("expected the new version to keep retrying its migration, but it exited");
    }
    drop(locks);
    new.wait_until_ready();
    create_article(&new, &register(&new, "alice"), "Hello", &[]);
}

#[test]
#[ignore]
fn serve_until_stopped() {
    conduit_system::serve(conduit_system::Layout::MixedVersions);
}
