//! Conduit's API with the users and the article that a tip needs.

use std::cell::Cell;

use conduit_api::{Authenticate, User, create_article, register};
use fault_injection::postgres;
use http_tests::{Database, Launch, Request, Service};

use crate::tips_api::{get_tip, new_tip};

/// Conduit's API with an article by Alice. Bob sends the tips.
pub struct Site {
    pub api: Service,
    pub database: Database,
    pub alice: User,
    pub bob: User,
    pub slug: String,
    keys: Cell<usize>,
}

impl Site {
    #[track_caller]
    pub fn start() -> Self {
        Self::start_with(|launch, _| launch)
    }

    #[track_caller]
    pub fn start_with(configure: impl FnOnce(Launch, &Database) -> Launch) -> Self {
        let database = Database::create();
        let api = configure(conduit_system::replica(&database, "API"), &database).start();
        Self::populate(api, database)
    }

    /// Also returns the proxy that the API's statements go through.
    #[track_caller]
    pub fn start_proxied(configure: impl FnOnce(Launch) -> Launch) -> (postgres::Proxy, Self) {
        let database = Database::create();
        let proxy = postgres::Proxy::start(&database.url());
        let launch = conduit_system::replica(&database, "API").env("DATABASE_URL", proxy.url());
        (proxy, Self::populate(configure(launch).start(), database))
    }

    #[track_caller]
    fn populate(api: Service, database: Database) -> Self {
        let [alice, bob] = ["alice", "bob"].map(|name| register(&api, name));
        let slug = create_article(&api, &alice, "Hello", &[]);
        Self {
            api,
            database,
            alice,
            bob,
            slug,
            keys: Cell::new(0),
        }
    }

    /// Tips Alice's article 500 cents, and returns the tip's ID. The keys count up from `key-0`.
    #[track_caller]
    pub fn tip(&self, method: &str) -> String {
        self.tip_as(&self.bob, &self.slug, method)
    }

    #[track_caller]
    pub fn tip_as(&self, reader: &User, slug: &str, method: &str) -> String {
        let key = format!("key-{}", self.keys.replace(self.keys.get() + 1));
        let request = new_tip(&self.api, reader, slug, &key, 500, method);
        let response = request.about("with a valid tip").send().expect_status(202);
        response.string("/tip/id");
        response.capture("/tip/id", "TIP")
    }

    /// Builds the request that deletes one of Alice's articles.
    pub fn article_deletion(&self, slug: &str) -> Request<'_> {
        self.api
            .delete(&format!("/api/articles/{slug}"))
            .by(&self.alice)
    }

    #[track_caller]
    pub fn delete_article(&self, slug: &str) {
        let request = self
            .article_deletion(slug)
            .about("for an article with tips");
        request.send().expect_status(204);
    }

    /// Returns the status of one of Bob's tips.
    #[track_caller]
    pub fn status(&self, id: &str) -> String {
        let response = get_tip(&self.api, &self.bob, id).send().expect_status(200);
        response.string("/tip/status").into()
    }
}
