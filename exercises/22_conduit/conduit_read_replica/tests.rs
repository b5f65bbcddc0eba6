mod replicated_site;

use std::panic::resume_unwind;
use std::thread;
use std::time::{Duration, Instant};

use conduit_api::{
    Authenticate, ExpectError, User, create_article, create_comment, current_user, login, register,
    registration, user_fields, user_update,
};
use conduit_payments::serve::{Layout, serve_with_broker};
use conduit_payments::standby::Standby;
use conduit_payments::statement_sweep::{Sent, sweep};
use conduit_payments::timing::{QUIET, eventually};
use conduit_payments::tips_api::{get_tip, new_tip};
use conduit_system::{InFlight, new_comment};
use fault_injection::hold::nth;
use fault_injection::locks::waiting;
use fault_injection::redis;
use http_tests::{Database, PATIENCE, Request, json, poll};

use crate::replicated_site::{MARKER, Site, set_bio};

#[test]
fn the_example_holds_however_long_the_standby_is_paused() {
    let site = Site::start();
    let (writer, alice, path) = (&site.writer, &site.alice, "/api/profiles/alice");
    let about = "once the standby has the user's writes";
    site.expect_standby("/api/tags", None, "without a token");
    // If the service stays on the primary for a fixed time after a write, this measures that time.
    let start = Instant::now();
    let favorite = writer.post(&format!("/api/articles/{}/favorite", site.slug));
    favorite.by(alice).send().expect_status(200);
    site.catch_up();
    site.expect_standby("/api/tags", Some(alice), about);
    let window = start.elapsed();

    site.freeze();
    set_bio(writer, alice, "Hi").send().expect_status(200);
    site.expect_own_bio("profile update", "Hi");
    let is_stale = || {
        let response = site.get(path, None).send().expect_status(200);
        response.at("/profile/bio").is_null().then_some(())
    };
    if eventually(is_stale).is_none() {
        let message = "expected an anonymous read to get the old bio from the paused standby";
        site.reader.fail(message);
    }
    thread::sleep(window + Duration::from_millis(50));
    site.expect_own_bio("profile update a while ago", "Hi");
    if let Some(url) = site.database.redis_url() {
        redis::flush(&url);
        writer.note("The test deleted all keys in Redis.");
        // The first read may fill Redis again.
        for _ in 0..2 {
            site.expect_own_bio("profile update and the loss of Redis's data", "Hi");
        }
    }

    site.catch_up();
    site.expect_standby("/api/tags", Some(alice), about);
    for user in [None, Some(alice)] {
        let profile = site.get(path, user).about("after the standby caught up");
        profile.send().expect_json("/profile/bio", "Hi");
    }
}

#[test]
fn reads_use_the_standby_and_writes_use_the_primary() {
    let site = Site::start();
    let Site {
        writer,
        reader,
        alice,
        slug,
        ..
    } = &site;
    site.freeze();
    let carol = register(writer, "carol");
    let new_slug = create_article(writer, &carol, "Fresh", &[]);
    let comments = format!("/api/articles/{slug}/comments");
    let about = "while the standby is only behind on another user's writes";
    let tagged = format!("/api/articles?tag={MARKER}&author=bob");
    for path in [
        "/api/articles",
        &tagged,
        &comments,
        "/api/profiles/bob",
        "/api/tags",
    ] {
        site.expect_standby(path, None, "without a token");
        site.expect_standby(path, Some(alice), about);
    }
    site.expect_standby("/api/articles/feed", Some(alice), about);

    let about = "when the standby doesn't have the article or its author";
    let comment = new_comment(reader, &site.bob, &new_slug, "First");
    comment.about(about).send().expect_status(201);
    let deletion = reader
        .delete(&format!("/api/articles/{new_slug}"))
        .by(alice);
    deletion.about(about).send().expect_status(403);
    let twin = registration(reader, user_fields("carol")).about("with a name that was just taken");
    twin.send().expect_status(409);
    let attempt = login(reader, &carol.email, &carol.password).about("right after registering");
    attempt.send().expect_status(200);
    let change = user_update(writer, alice, json!({"password": "a-new-secret-2"}));
    change.send().expect_status(200);
    let attempt = login(reader, &alice.email, &alice.password).about("with the old password");
    attempt.send().expect_error(401, "credentials");

    // The standby has Carol's writes each time, so they can't be why a check uses the primary.
    for (index, (method, path, body, status)) in [
        ("POST", "/api/articles/SLUG/favorite", None, 200),
        ("DELETE", "/api/articles/SLUG/favorite", None, 200),
        ("POST", "/api/profiles/NAME/follow", None, 200),
        ("DELETE", "/api/profiles/NAME/follow", None, 200),
        (
            "PUT",
            "/api/articles/SLUG",
            Some(json!({"article": {"body": "Mine"}})),
            403,
        ),
        (
            "POST",
            "/api/articles/SLUG/tips",
            Some(json!({"tip": {"amount": 5, "paymentMethod": "pm_ok"}})),
            202,
        ),
    ]
    .into_iter()
    .enumerate()
    {
        site.freeze();
        site.expect_standby(
            "/api/tags",
            Some(&carol),
            "once the standby has the user's writes",
        );
        let author = register(writer, &format!("author{index}"));
        let slug = create_article(writer, &author, &author.username, &[]);
        let path = path
            .replace("NAME", &author.username)
            .replace("SLUG", &slug);
        let request = reader
            .request(method, &path)
            .by(&carol)
            .header("Idempotency-Key", "7f3a");
        let request = body.into_iter().fold(request, Request::json);
        request.about(about).send().expect_status(status);
    }
}

#[test]
fn users_see_every_kind_of_write_of_their_own() {
    let site = Site::start();
    let (writer, bobs_article) = (&site.writer, &format!("/api/articles/{}", site.slug));
    site.freeze();
    let carol = register(writer, "carol");
    for path in ["/api/user", "/api/profiles/carol"] {
        site.read_after("registration", &carol, path)
            .expect_status(200);
    }
    // Carol writes on her laptop, and reads on her phone.
    let session = login(writer, &carol.email, &carol.password).send();
    let phone = User {
        token: session.expect_status(200).capture("/user/token", "TOKEN"),
        ..carol.clone()
    };
    let read = |write, path: &str| site.read_after(write, &phone, path).expect_status(200);
    let write = |method, path: &str| {
        site.freeze();
        writer.request(method, path).by(&carol)
    };

    site.freeze();
    let slug = create_article(writer, &carol, "Mine", &["fresh"]);
    let (article, list) = (
        &format!("/api/articles/{slug}"),
        "/api/articles?author=carol",
    );
    read("new article", article);
    read("new article", list).expect_json("/articlesCount", 1);
    let tags = read("new article", "/api/tags");
    let has_tag = tags.array("/tags").contains(&json!("fresh"));
    tags.expect(has_tag, "expected the new article's tag");
    let edit = write("PUT", article).json(json!({"article": {"body": "Edited"}}));
    edit.send().expect_status(200);
    read("edit", article).expect_json("/article/body", "Edited");

    site.freeze();
    let comments = &format!("{article}/comments");
    let id = create_comment(writer, &carol, &slug, "Note");
    read("comment", comments).expect_json("/comments/0/body", "Note");
    let deletion = write("DELETE", &format!("{comments}/{id}"));
    deletion.send().expect_status(204);
    read("deletion of a comment", comments).expect_json("/comments", json!([]));

    for (method, count) in [("POST", 1), ("DELETE", 0)] {
        let favorite = write(method, &format!("{bobs_article}/favorite"));
        favorite.send().expect_status(200);
        let favorites = read("change of a favorite", "/api/articles?favorited=carol");
        favorites.expect_json("/articlesCount", count);
        let follow = write(method, "/api/profiles/bob/follow");
        follow.send().expect_status(200);
        read("follow or unfollow", "/api/articles/feed").expect_json("/articlesCount", count);
        read("follow or unfollow", "/api/profiles/bob")
            .expect_json("/profile/following", count == 1);
    }
    write("DELETE", article).send().expect_status(204);
    read("deletion of an article", list).expect_json("/articlesCount", 0);
    for path in [article, comments] {
        site.read_after("deletion of an article", &phone, path)
            .expect_status(404);
    }
    let rename = write("PUT", "/api/user").json(json!({"user": {"username": "caroline"}}));
    rename.send().expect_status(200);
    read("change of name", "/api/profiles/caroline");

    site.freeze();
    let tip = new_tip(writer, &carol, &site.slug, "key-1", 500, "pm_ok").send();
    let id = tip.expect_status(202).capture("/tip/id", "TIP");
    read("tip", &format!("/api/tips/{id}"));
    site.catch_up();
    site.expect_standby(
        "/api/tags",
        Some(&phone),
        "once the standby has the user's writes",
    );
    if site.avoids_primary(get_tip(&site.reader, &phone, &id)) {
        let message = "expected GET /api/tips/ID to use the primary";
        site.reader.fail(message);
    }

    write("DELETE", "/api/user").send().expect_status(204);
    let about = "after the user deleted the account, with the standby paused";
    for request in [
        current_user(&site.reader, &phone),
        site.get(list, Some(&phone)),
    ] {
        request.about(about).send().expect_error(401, "token");
    }
}

#[test]
fn a_slow_write_does_not_hide_a_later_one() {
    let site = Site::start();
    let Site { alice, slug, .. } = &site;
    let mut observer = site.database.connect();
    for index in 0..20 {
        let bio = format!("Revision {index}");
        let hold = site.statements.hold_statement(nth(index));
        let has_overlapped = thread::scope(|scope| {
            let slow = InFlight::send(scope, new_comment(&site.writer, alice, slug, "Slow"));
            let hold = slow.reaches(&hold).then_some(hold);
            let has_overlapped = hold.is_some();
            site.freeze();
            if has_overlapped {
                site.writer
                    .note("Alice's comment was delayed at one statement until after this update.");
            }
            let fast = InFlight::send(scope, set_bio(&site.reader, alice, &bio));
            // The update may have to wait for a lock that the comment holds.
            poll(PATIENCE / 4, || {
                (fast.is_done() || waiting(&mut observer) > 0).then_some(())
            });
            drop(hold);
            slow.response().expect_status(201);
            fast.response().expect_status(200);
            has_overlapped
        });
        let profile = site.read_after("two overlapping writes", alice, "/api/profiles/alice");
        let is_current = profile.expect_status(200).at("/profile/bio") == &bio;
        profile.expect(is_current, "expected the bio from the later write");
        if !has_overlapped {
            break;
        }
    }
}

#[test]
fn a_write_is_visible_wherever_it_is_delayed_or_interrupted() {
    let site = Site::start();
    let Site { alice, slug, .. } = &site;
    for index in 0..20 {
        let body = format!("Comment {index}.");
        let hold = site.statements.hold_statement(nth(index));
        let was_held = thread::scope(|scope| {
            let write = InFlight::send(scope, new_comment(&site.writer, alice, slug, &body));
            let was_held = write.reaches(&hold);
            site.freeze();
            if was_held {
                site.writer
                    .note("Alice's comment was delayed at one statement until the pause.");
            }
            drop(hold);
            write.response().expect_status(201);
            was_held
        });
        let path = format!("/api/articles/{slug}/comments");
        let comments = site.read_after("delayed comment", alice, &path);
        let is_listed = comments.expect_status(200).text().contains(&body);
        comments.expect(is_listed, "expected the new comment");
        if !was_held {
            break;
        }
    }

    let (writer, comments) = (&site.writer, format!("/api/articles/{slug}/comments"));
    sweep(&site.statements, |round| {
        let id = create_comment(writer, alice, slug, "Regrettable");
        site.freeze();
        let request = writer.delete(&format!("{comments}/{id}")).by(alice);
        let sent = round.send(writer, "the deletion of a comment", request, &[204, 404]);
        let write = format!("deletion got {} {}", sent.response.status(), sent.about);
        let list = site.read_after(&write, alice, &comments).expect_status(200);
        list.expect(
            !list.text().contains("Regrettable"),
            "expected the comment to be gone",
        );
    });
    sweep(&site.statements, |round| {
        site.freeze();
        let bio = round.name("Revision");
        let sent = round.send(
            writer,
            "PUT /api/user",
            set_bio(writer, alice, &bio),
            &[200],
        );
        let write = format!("update was acknowledged {}", sent.about);
        let profile = site
            .read_after(&write, alice, "/api/profiles/alice")
            .expect_status(200);
        profile.expect(profile.at("/profile/bio") == &bio, "expected the new bio");
    });

    // If the primary can't say who the user is or what they wrote, the standby isn't safe to use.
    site.freeze();
    let word = "unreplayed";
    set_bio(writer, alice, word).send().expect_status(200);
    create_article(writer, alice, word, &[word]);
    create_comment(writer, alice, slug, word);
    for path in [
        "/api/articles",
        &comments,
        "/api/profiles/alice",
        "/api/tags",
    ] {
        sweep(&site.statements, |round| {
            let Sent {
                response, about, ..
            } = round.send(writer, "a read", writer.get(path).by(alice), &[200]);
            let message = format!("expected 503 or the user's own write {about}");
            response.expect(response.text().contains(word), &message);
        });
    }
}

#[test]
fn the_cache_is_not_filled_from_a_lagging_standby() {
    let site = Site::start();
    let (writer, path) = (&site.writer, &format!("/api/articles/{}", site.slug));
    let read_twice = |path| [(); 2].map(|()| site.get(path, None).send());
    site.expect_standby("/api/tags", None, "without a token");
    read_twice(path);
    site.freeze();
    let edit = writer.put(path).by(&site.bob);
    let edit = edit.json(json!({"article": {"body": "Corrected"}}));
    edit.send().expect_status(200);
    let new_path = &format!(
        "/api/articles/{}",
        create_article(writer, &site.bob, "New", &[])
    );
    read_twice(path);
    read_twice(new_path);

    site.catch_up();
    let read = |path| {
        site.get(path, None)
            .about("after the standby caught up")
            .send()
    };
    read(path)
        .expect_status(200)
        .expect_json("/article/body", "Corrected");
    read(new_path).expect_status(200);
    let markers = || site.primary.markers() + site.replica.markers();
    let is_cached = || {
        let before = markers();
        read(path).expect_json("/article/body", "Corrected");
        (markers() == before).then_some(())
    };
    if eventually(is_cached).is_none() {
        let message = "with a standby: expected an anonymous read of an article to be cached";
        site.reader.fail(message);
    }
}

#[test]
fn reads_fall_back_to_the_primary_while_the_standby_is_down() {
    let site = Site::start();
    let (reader, proxy, alice) = (&site.reader, &site.replica.proxy, Some(&site.alice));
    let comments = format!("/api/articles/{}/comments", site.slug);
    let reads = [
        ("/api/tags", None),
        ("/api/articles/feed", alice),
        ("/api/articles", None),
        (&comments, alice),
        ("/api/profiles/bob", None),
    ];
    let read_all = |about| {
        for (path, user) in reads {
            site.avoids_primary(site.get(path, user).about(about));
        }
        reader.get("/ready").about(about).send().expect_status(200);
    };
    site.expect_standby("/api/tags", None, "without a token");
    let hold = proxy.hold_response(|chunk| chunk.contains(MARKER));
    thread::scope(|scope| {
        let client = scope.spawn(|| read_all("when the standby fails during a query"));
        poll(PATIENCE, || {
            (client.is_finished() || hold.wait(Duration::ZERO)).then_some(())
        });
        hold.cut();
        client.join().unwrap_or_else(|panic| resume_unwind(panic));
    });

    // An error in a statement leaves its connection open.
    site.expect_standby("/api/tags", None, "after the standby came back");
    site.database.query("ALTER SCHEMA public RENAME TO hidden");
    site.freeze();
    site.database.query("ALTER SCHEMA hidden RENAME TO public");
    reader.note("The test hid the tables on the standby.");
    read_all("when the standby responds with an error");
    site.catch_up();

    // A service may avoid the standby for five seconds after each fault, so it gets fewer of them.
    let deadline = Instant::now() + PATIENCE * 2;
    for (path, user) in reads {
        sweep(&site.standby_statements, |round| {
            if Instant::now() > deadline {
                return;
            }
            site.expect_standby(path, user, "after the standby came back");
            let usual = site.get(path, user).send();
            let (response, about) = round.cut(reader, || site.get(path, user).send());
            let is_usual = response.status() == 200 && response.json() == usual.json();
            response.expect(
                is_usual,
                &format!("expected the usual response {about} on the standby"),
            );
        });
    }

    proxy.refuse();
    reader.note("The test cut the connections to the standby, and refused new ones.");
    reader.restart_with(site.reader_launch.clone().env("REPLICA_TIMEOUT_MS", "300"));
    read_all("after a start without the standby");
    proxy.resume();
    reader.note("The standby was reachable again.");
    site.expect_standby("/api/articles/feed", alice, "after the standby came back");
    proxy.refuse();
    read_all("after the standby went down");

    proxy.resume();
    site.expect_standby("/api/tags", None, "after the standby came back");
    proxy.stall();
    proxy.cut();
    reader.note("The test cut the connections to the standby, and let new ones hang.");
    let start = Instant::now();
    while start.elapsed() < QUIET {
        let request = site
            .get("/api/tags", None)
            .about("while connections to the standby hang");
        site.avoids_primary(request);
    }
}

#[test]
fn invalid_settings_are_configuration_errors() {
    let database = Database::create();
    for (name, value) in [
        ("DATABASE_REPLICA_URL", "not a URL"),
        ("DATABASE_REPLICA_URL", "http://127.0.0.1:0/conduit"),
        ("REPLICA_TIMEOUT_MS", "0"),
        ("REPLICA_POLL_MS", "1s"),
    ] {
        let launch = conduit_system::replica(&database, "API");
        let launch = launch.env("DATABASE_REPLICA_URL", database.url_via(Standby::address()));
        let about = format!("with {name}={value}");
        launch.env(name, value).expect_config_error(name, &about);
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    serve_with_broker(Layout::WithStandby);
}
