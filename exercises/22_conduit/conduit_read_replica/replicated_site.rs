//! Two API replicas and a standby, with proxies that show where a read went.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Instant;

use conduit_api::{Authenticate, User, create_article, create_comment, register, user_update};
use conduit_payments::standby::Standby;
use conduit_payments::timing::eventually;
use fault_injection::hold::Hold;
use fault_injection::{postgres, tcp};
use http_tests::{Database, Launch, PATIENCE, Request, Response, Service, json};

/// Bob's bio, article, tag and comment contain this word, so a proxy can see where they came from.
pub const MARKER: &str = "zeppelin";

/// A proxy in front of one server, which counts the responses that contain [`MARKER`].
pub struct Server {
    pub proxy: tcp::Proxy,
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

    pub fn markers(&self) -> usize {
        self.markers.load(Ordering::SeqCst)
    }
}

/// Two API replicas with a standby. Alice follows Bob, who has published an article.
pub struct Site {
    /// Gets the writes. Its statements on the primary go through `statements`.
    pub writer: Service,
    /// Gets the reads. Its connections go through `primary` and `replica`.
    pub reader: Service,
    pub reader_launch: Launch,
    pub statements: postgres::Proxy,
    pub primary: Server,
    pub replica: Server,
    /// Sits between `replica` and the standby.
    pub standby_statements: postgres::Proxy,
    pub standby: Standby,
    pub database: Database,
    pub alice: User,
    pub bob: User,
    pub slug: String,
}

impl Site {
    #[track_caller]
    pub fn start() -> Self {
        let database = Database::create();
        let standby = Standby::lock(&database);
        let statements = postgres::Proxy::start(&database.url());
        let primary = Server::watch(tcp::Proxy::start(database.address()));
        let standby_url = database.url_via(Standby::address());
        let standby_statements = postgres::Proxy::start(&standby_url);
        let replica = Server::watch(tcp::Proxy::start(standby_statements.address()));
        let launch = |name, primary: &str, standby: &str| {
            conduit_system::replica(&database, name)
                .env("DATABASE_URL", primary)
                .env("DATABASE_REPLICA_URL", standby)
                .env("REPLICA_TIMEOUT_MS", "5000")
                .env("REPLICA_POLL_MS", "20")
        };
        let via = |server: &Server| database.url_via(server.proxy.address());
        let reader_launch = launch("replica B", &via(&primary), &via(&replica));
        let writer = launch("replica A", statements.url(), &standby_url);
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
            standby_statements,
            standby,
            database,
            alice,
            bob,
            slug,
        }
    }

    /// Lets the standby replay everything so far, and nothing after that.
    pub fn freeze(&self) {
        self.standby.catch_up();
        self.standby.pause();
        self.writer.checkpoint();
        self.writer
            .note("The test let the standby catch up, and then paused its replay.");
    }

    pub fn catch_up(&self) {
        self.standby.catch_up();
        self.writer.note("The test resumed the standby's replay.");
    }

    pub fn get(&self, path: &str, user: Option<&User>) -> Request<'_> {
        let request = self.reader.get(path);
        user.into_iter().fold(request, Authenticate::by)
    }

    /// Sends a read of Bob's data, and returns whether the primary was spared.
    #[track_caller]
    pub fn avoids_primary(&self, request: Request) -> bool {
        let before = self.primary.markers();
        let response = request.send().expect_status(200);
        let has_data = response.text().contains(MARKER);
        response.expect(has_data, "expected the response to include Bob's data");
        self.primary.markers() == before
    }

    #[track_caller]
    pub fn expect_standby(&self, path: &str, user: Option<&User>, about: &str) {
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
    pub fn read_after(&self, write: &str, user: &User, path: &str) -> Response {
        let about = format!("after the same user's {write}, with the standby paused");
        self.get(path, Some(user)).about(&about).send()
    }

    #[track_caller]
    pub fn expect_own_bio(&self, write: &str, bio: &str) {
        let profile = self.read_after(write, &self.alice, "/api/profiles/alice");
        profile.expect_status(200).expect_json("/profile/bio", bio);
    }
}

pub fn set_bio<'a>(service: &'a Service, user: &User, bio: &str) -> Request<'a> {
    user_update(service, user, json!({"bio": bio}))
}
