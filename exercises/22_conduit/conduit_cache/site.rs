//! Replicas that reach PostgreSQL and Redis through proxies.

use conduit_api::{Authenticate, User, create_article, register, user_update};
use conduit_system::article_path;
use fault_injection::{postgres, redis};
use http_tests::{Database, Launch, Request, Response, Service, Value, json};

pub const NOT_CACHED: &str = "a repeated anonymous GET /api/articles/SLUG still runs SQL";

/// A process with its own proxies for PostgreSQL and Redis.
pub struct Replica {
    pub service: Service,
    pub postgres: postgres::Proxy,
    pub redis: redis::Proxy,
    pub launch: Launch,
}

impl Replica {
    pub fn start(database: &Database, launch: Launch) -> Self {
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
    pub fn start_with_working_cache() -> (Self, User) {
        let replica = Self::start(&Database::create(), Launch::new());
        let alice = register(&replica.service, "alice");
        let slug = create_article(&replica.service, &alice, "Query plans", &[]);
        replica.expect_hit(&slug, NOT_CACHED, || replica.warm(&slug));
        (replica, alice)
    }

    pub fn get(&self, slug: &str) -> Request<'_> {
        self.service.get(&format!("/api/articles/{slug}"))
    }

    #[track_caller]
    pub fn read(&self, slug: &str, about: &str) -> Response {
        let response = self.get(slug).about(about).send();
        response
            .expect_status(200)
            .expect_json("/article/slug", slug)
    }

    #[track_caller]
    pub fn warm(&self, slug: &str) {
        self.read(slug, "to fill the cache");
        self.read(slug, "to fill the cache");
    }

    #[track_caller]
    pub fn is_hit(&self, slug: &str) -> bool {
        self.postgres.take_statements();
        self.read(slug, "again");
        self.postgres.take_statements().is_empty()
    }

    /// Allows a few attempts, in case a connection pool runs a statement in the background.
    #[track_caller]
    pub fn expect_hit(&self, slug: &str, message: &str, prepare: impl Fn()) {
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
    pub fn edit(&self, author: &User, slug: &str, fields: Value) -> Response {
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
    pub fn update_user(&self, user: &User, fields: Value) {
        user_update(&self.service, user, fields)
            .send()
            .expect_status(200);
    }

    #[track_caller]
    pub fn send(&self, method: &str, path: &str, user: &User, status: u16) {
        self.service
            .request(method, path)
            .by(user)
            .send()
            .expect_status(status);
    }
}

/// Two replicas, and an article by Alice.
pub struct Site {
    pub a: Replica,
    pub b: Replica,
    pub database: Database,
    pub alice: User,
    pub slug: String,
}

impl Site {
    pub fn start() -> Self {
        Self::start_with(Launch::new())
    }

    pub fn start_with(launch: Launch) -> Self {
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
    pub fn expect_visible(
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

pub fn redis_url(database: &Database) -> String {
    database
        .redis_url()
        .expect("backlings provides Redis for this stage")
}

pub fn print_list(title: &str, lines: &[String]) {
    println!("{title}:{}", if lines.is_empty() { " none" } else { "" });
    for line in lines.iter().take(6) {
        println!("  {line:.74}");
    }
}

/// Checks that an anonymous read returns the same as it does with an empty cache.
#[track_caller]
pub fn expect_fresh(service: &Service, slug: &str, about: &str) {
    let read = service.get(&article_path(slug));
    let cached = read.clone().about(about).send();
    redis::flush(&redis_url(
        &service
            .database()
            .expect("backlings provides PostgreSQL for this stage"),
    ));
    service.note("The test emptied Redis, and compared the next response with the last one.");
    let fresh = read.about("with an empty cache").send();
    if cached.json() != fresh.json() {
        println!(
            "With an empty cache: {} {:.500}",
            fresh.status(),
            fresh.text()
        );
        cached.fail("the response is stale");
    }
}
