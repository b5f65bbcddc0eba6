use std::panic::resume_unwind;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use blackbox::{Database, Launch, Request, Response, Service, json, poll};
use conduit_api::{
    Authenticate, ExpectError, User, create_article, create_comment, current_user, login, register,
    registration, user_fields, user_update,
};
use conduit_payments::payments::{PATIENCE, eventually};
use conduit_payments::serve::Layout;
use conduit_payments::standby::Standby;
use conduit_payments::tips::{self, get_tip, new_tip};
use conduit_system::new_comment;
use testbed::hold::{Hold, nth};
use testbed::locks::waiting;
use testbed::{postgres, redis, tcp};

/// Bob's bio, article, tag and comment contain this word, so a proxy can see where they came from.
const MARKER: &str = "zeppelin";

/// A proxy in front of one server, which counts the responses that contain [`MARKER`].
struct Server {
    proxy: tcp::Proxy,
    markers: Arc<AtomicUsize>,
    _observer: Hold,
}

impl Server {
    fn watch(proxy: tcp::Proxy) -> Self {
        let markers = Arc::new(AtomicUsize::new(0));
        let counter = markers.clone();
        let observer = proxy.hold_response(move |chunk| {
            counter.fetch_add(chunk.contains(MARKER).into(), Ordering::SeqCst);
            false
        });
        Self {
            proxy,
            markers,
            _observer: observer,
        }
    }

    fn markers(&self) -> usize {
        self.markers.load(Ordering::SeqCst)
    }
}

/// Two API replicas with a standby. Alice follows Bob, who has published an article.
struct Site {
    /// Gets the writes. Its statements on the primary go through `statements`.
    writer: Service,
    /// Gets the reads. Its connections go through `primary` and `replica`.
    reader: Service,
    reader_launch: Launch,
    statements: postgres::Proxy,
    primary: Server,
    replica: Server,
    standby: Standby,
    database: Database,
    alice: User,
    bob: User,
    slug: String,
}

impl Site {
    #[track_caller]
    fn start() -> Self {
        let database = Database::create();
        let standby = Standby::lock(&database);
        let statements = postgres::Proxy::start(&database.url());
        let primary = Server::watch(tcp::Proxy::start(database.address()));
        let replica = Server::watch(tcp::Proxy::start(Standby::address()));
        let launch = |name, primary: &str, standby: &str| {
            conduit_system::replica(&database, name)
                .env("DATABASE_URL", primary)
                .env("DATABASE_REPLICA_URL", standby)
                .env("REPLICA_TIMEOUT_MS", "5000")
                .env("REPLICA_POLL_MS", "20")
        };
        let via = |server: &Server| database.url_via(server.proxy.address());
        let reader_launch = launch("replica B", &via(&primary), &via(&replica));
        let writer = launch("replica A", statements.url(), &standby.url(&database));
        let [writer, reader] = Launch::start_together([writer, reader_launch.clone()]);

        let [alice, bob] = ["alice", "bob"].map(|name| register(&writer, name));
        set_bio(&writer, &bob, MARKER).send().expect_status(200);
        let slug = create_article(&writer, &bob, MARKER, &[MARKER]);
        create_comment(&writer, &bob, &slug, MARKER);
        let follow = writer.post("/api/profiles/bob/follow").by(&alice);
        follow.send().expect_status(200);
        standby.catch_up();
        Self {
            writer,
            reader,
            reader_launch,
            statements,
            primary,
            replica,
            standby,
            database,
            alice,
            bob,
            slug,
        }
    }

    /// Lets the standby replay everything so far, and nothing after that.
    fn freeze(&self) {
        self.standby.catch_up();
        self.standby.pause();
        self.writer.checkpoint();
        self.writer
            .note("The test let the standby catch up, and then paused its replay.");
    }

    fn catch_up(&self) {
        self.standby.catch_up();
        self.writer.note("The test resumed the standby's replay.");
    }

    fn get(&self, path: &str, user: Option<&User>) -> Request<'_> {
        let request = self.reader.get(path);
        user.into_iter().fold(request, Authenticate::by)
    }

    /// Sends a read of Bob's data, and returns whether the primary was spared.
    #[track_caller]
    fn avoids_primary(&self, request: Request) -> bool {
        let before = self.primary.markers();
        let response = request.send().expect_status(200);
        let has_data = response.text().contains(MARKER);
        response.expect(has_data, "expected the response to include Bob's data");
        self.primary.markers() == before
    }

    #[track_caller]
    fn expect_standby(&self, path: &str, user: Option<&User>, about: &str) {
        // These tests run one at a time, so they don't all wait for the same missing feature.
        static HAS_TIMED_OUT: AtomicBool = AtomicBool::new(false);
        let (start, is_hurried) = (Instant::now(), HAS_TIMED_OUT.load(Ordering::Relaxed));
        let outcome = eventually(|| {
            let is_over = is_hurried && start.elapsed() > PATIENCE / 8;
            let avoids_primary = self.avoids_primary(self.get(path, user).about(about));
            (avoids_primary || is_over).then_some(avoids_primary)
        });
        if outcome != Some(true) {
            HAS_TIMED_OUT.store(true, Ordering::Relaxed);
            let response = self.get(path, user).about(about).send();
            response.fail("expected the data to come from the standby, not the primary");
        }
    }

    /// Reads as `user`, who has just done `write` while the standby is paused.
    #[track_caller]
    fn read_after(&self, write: &str, user: &User, path: &str) -> Response {
        let about = format!("after the same user's {write}, with the standby paused");
        self.get(path, Some(user)).about(&about).send()
    }

    #[track_caller]
    fn expect_own_bio(&self, write: &str, bio: &str) {
        let profile = self.read_after(write, &self.alice, "/api/profiles/alice");
        profile.expect_status(200).expect_json("/profile/bio", bio);
    }
}

fn set_bio<'a>(service: &'a Service, user: &User, bio: &str) -> Request<'a> {
    user_update(service, user, json!({"bio": bio}))
}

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
        site.expect_own_bio("profile update and the loss of Redis's data", "Hi");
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
    for path in ["/api/articles", &comments, "/api/profiles/bob", "/api/tags"] {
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
    }
    write("DELETE", article).send().expect_status(204);
    read("deletion of an article", list).expect_json("/articlesCount", 0);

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
            let slow = scope.spawn(|| new_comment(&site.writer, alice, slug, "Slow").send());
            poll(PATIENCE, || {
                (slow.is_finished() || hold.wait(Duration::ZERO)).then_some(())
            });
            let has_overlapped = hold.wait(Duration::ZERO);
            site.freeze();
            site.writer
                .note("Alice's comment was delayed at one statement until after this update.");
            let fast = scope.spawn(|| set_bio(&site.reader, alice, &bio).send());
            // The update may have to wait for a lock that the comment holds.
            poll(PATIENCE / 4, || {
                (fast.is_finished() || waiting(&mut observer) > 0).then_some(())
            });
            drop(hold);
            for (thread, status) in [(slow, 201), (fast, 200)] {
                let response = thread.join().unwrap_or_else(|panic| resume_unwind(panic));
                response.expect_status(status);
            }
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
fn a_write_is_visible_wherever_the_replay_stops_during_it() {
    let site = Site::start();
    let Site { alice, slug, .. } = &site;
    for index in 0..20 {
        let body = format!("Comment {index}.");
        let hold = site.statements.hold_statement(nth(index));
        let was_held = thread::scope(|scope| {
            let write = scope.spawn(|| new_comment(&site.writer, alice, slug, &body).send());
            poll(PATIENCE, || {
                (write.is_finished() || hold.wait(Duration::ZERO)).then_some(())
            });
            let was_held = hold.wait(Duration::ZERO);
            site.freeze();
            site.writer
                .note("Alice's comment was delayed at one statement until the replay was paused.");
            drop(hold);
            let response = write.join().unwrap_or_else(|panic| resume_unwind(panic));
            response.expect_status(201);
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
    let read_all = |about| {
        for (path, user) in [("/api/tags", None), ("/api/articles/feed", alice)] {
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

    proxy.refuse();
    reader.note("The test cut the connections to the standby, and refused new ones.");
    reader.restart_with(site.reader_launch.clone().env("REPLICA_TIMEOUT_MS", "300"));
    read_all("after a start without the standby");
    proxy.resume();
    reader.note("The standby was reachable again.");
    site.expect_standby("/api/articles/feed", alice, "after the standby came back");
    proxy.refuse();
    read_all("after the standby went down");
}

#[test]
fn invalid_settings_are_configuration_errors() {
    let database = Database::create();
    for (name, value) in [
        ("DATABASE_REPLICA_URL", "not a URL"),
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
    tips::serve(Layout::WithStandby);
}
