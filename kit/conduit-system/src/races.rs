//! Race conditions that happen in every run, because a proxy pauses one of the two requests.

use std::cell::{Cell, RefCell};
use std::panic::resume_unwind;
use std::sync::mpsc;
use std::thread::{self, Scope, ScopedJoinHandle};
use std::time::Duration;

use blackbox::{Database, Launch, Request, Response, Service, Session, Value, json, poll};
use conduit_api::{
    Authenticate, ExpectError, User, article_fields, create_article, current_user, new_article,
    register, registration, user_fields, user_update, with,
};
use testbed::postgres::Proxy;
use testbed::{hold, locks};

use crate::new_comment;

/// How long to wait for something that a correct service does right away.
pub const PATIENCE: Duration = Duration::from_secs(5);

/// A request is paused before each of its first statements, up to this many.
const MAX_PAUSES: usize = 16;

/// A request that is being sent on another thread.
pub struct InFlight<'scope>(ScopedJoinHandle<'scope, Response>);

impl<'scope> InFlight<'scope> {
    pub fn send(scope: &'scope Scope<'scope, '_>, request: Request<'scope>) -> Self {
        Self(scope.spawn(|| request.send()))
    }

    pub fn is_done(&self) -> bool {
        self.0.is_finished()
    }

    /// Returns whether the response arrives without any further help from the test.
    pub fn finishes(&self) -> bool {
        poll(PATIENCE, || self.is_done().then_some(())).is_some()
    }

    pub fn response(self) -> Response {
        self.0.join().unwrap_or_else(|panic| resume_unwind(panic))
    }
}

/// One or two processes that reach their database through a proxy.
pub struct Races {
    services: Vec<Service>,
    proxy: Proxy,
    monitor: RefCell<Session>,
    /// How long the second request gets to finish, or to block in the database.
    head_start: Cell<Duration>,
}

impl Races {
    /// Sends both requests of each race to the same process.
    pub fn in_one_process() -> Self {
        Self::start(|launch| vec![launch.start()])
    }

    /// Sends the first request of each race to one replica, and the second to another.
    pub fn across_replicas() -> Self {
        Self::start(|launch| {
            let replica = |name| launch.clone().name(name).start();
            vec![replica("replica A"), replica("replica B")]
        })
    }

    pub fn same_username(&self) {
        let (a, b) = self.services();
        for pause in self.pauses() {
            let about = "at the same time as another with that username";
            let first = user_fields(&format!("ada{pause}"));
            let second = with(
                user_fields(&format!("bob{pause}")),
                "username",
                format!("ADA{pause}"),
            );
            let requests = [registration(a, first), registration(b, second)];
            let Some(mut responses) = self.race(pause, about, requests) else {
                return;
            };
            responses.sort_by_key(Response::status);
            responses[0].expect_status(201);
            responses[1].expect_error(409, "username");
        }
    }

    pub fn same_title(&self) {
        let (a, b) = self.services();
        let authors = [(a, register(a, "tim")), (b, register(a, "tom"))];
        for pause in self.pauses() {
            let about = "at the same time as another with that title";
            let fields = article_fields(&format!("Title {pause}"), &[]);
            let requests = authors
                .each_ref()
                .map(|(service, author)| new_article(service, author, fields.clone()));
            let Some(responses) = self.race(pause, about, requests) else {
                return;
            };
            let [first, second] = responses.map(|it| it.expect_status(201));
            let differ = first.string("/article/slug") != second.string("/article/slug");
            first.expect(differ, "expected two different slugs");
        }
    }

    pub fn same_idempotency_key(&self) {
        let (a, b) = self.services();
        let author = register(a, "ida");
        for pause in self.pauses() {
            let about = "at the same time as its retry";
            let requests = [a, b].map(|service| {
                let fields = article_fields(&format!("Retried {pause}"), &[]);
                new_article(service, &author, fields)
                    .header("Idempotency-Key", &format!("key-{pause}"))
            });
            let Some(responses) = self.race(pause, about, requests) else {
                return;
            };
            let [first, second] = responses.map(|it| it.expect_status(201));
            let are_equal = first.string("/article/slug") == second.string("/article/slug");
            first.expect(are_equal, "expected both to return the same article");
        }
    }

    pub fn different_fields_of_a_user(&self) {
        let (a, b) = self.services();
        let user = register(a, "una");
        for pause in self.pauses() {
            let value = format!("value {pause}");
            let requests = [
                user_update(a, &user, json!({"bio": value})),
                user_update(b, &user, json!({"image": value})),
            ];
            if !self.both_succeed(pause, "at the same time as another update", requests) {
                return;
            }
            let request = current_user(a, &user).about("after concurrent updates of bio and image");
            let response = request.send().expect_status(200);
            let has_both =
                *response.at("/user/bio") == value && *response.at("/user/image") == value;
            response.expect(has_both, "expected both changes, but one was lost");
        }
    }

    pub fn different_fields_of_an_article(&self) {
        let (a, b) = self.services();
        let (author, path) = self.article("eda");
        for pause in self.pauses() {
            let value = format!("value {pause}");
            let requests = [
                edit(a, &author, &path, json!({"description": value})),
                edit(b, &author, &path, json!({"body": value})),
            ];
            if !self.both_succeed(pause, "at the same time as another edit", requests) {
                return;
            }
            let request = a
                .get(&path)
                .about("after concurrent edits of description and body");
            let response = request.by(&author).send().expect_status(200);
            let has = |field: &str| *response.at(&format!("/article/{field}")) == value;
            response.expect(
                has("description") && has("body"),
                "expected both changes, but one was lost",
            );
        }
    }

    pub fn two_tag_lists(&self) {
        let (a, b) = self.services();
        let (author, path) = self.article("tia");
        for pause in self.pauses() {
            let tags = |names: [&str; 3]| names.map(|name| format!("{name}{pause}"));
            // The opposite order provokes a deadlock if all articles share a table of tags.
            let lists = [tags(["a", "b", "c"]), tags(["d", "c", "b"])];
            let requests = [
                edit(a, &author, &path, json!({"tagList": lists[0]})),
                edit(b, &author, &path, json!({"tagList": lists[1]})),
            ];
            if !self.both_succeed(
                pause,
                "at the same time as another edit of the tags",
                requests,
            ) {
                return;
            }
            let request = a.get(&path).about("after two concurrent edits of the tags");
            let response = request.by(&author).send().expect_status(200);
            let actual = response.array("/article/tagList");
            let is_it = |list: &[String; 3]| {
                actual.len() == 3 && list.iter().all(|tag| actual.contains(&json!(tag)))
            };
            response.expect(
                lists.iter().any(is_it),
                "expected the tags of one edit, not a mixture",
            );
        }
    }

    pub fn two_favorites(&self) {
        let (a, b) = self.services();
        let (fay, flo) = (register(a, "fay"), register(a, "flo"));
        for pause in self.pauses() {
            let path = format!("/api/articles/{}", create_article(a, &fay, "Popular", &[]));
            let favorite = format!("{path}/favorite");
            let requests = [a.post(&favorite).by(&fay), b.post(&favorite).by(&flo)];
            if !self.both_succeed(pause, "at the same time as another user's", requests) {
                return;
            }
            let response = a
                .get(&path)
                .by(&fay)
                .about("after two concurrent favorites")
                .send();
            response
                .expect_status(200)
                .expect_json("/article/favoritesCount", 2);
        }
    }

    pub fn comment_and_deletion(&self) {
        self.against_deletion("cora", 201, |service, user, slug| {
            new_comment(service, user, slug, "First!")
        });
    }

    pub fn favorite_and_deletion(&self) {
        self.against_deletion("finn", 200, |service, user, slug| {
            service
                .post(&format!("/api/articles/{slug}/favorite"))
                .by(user)
        });
    }

    fn against_deletion(
        &self,
        username: &str,
        success: u16,
        write: impl for<'a> Fn(&'a Service, &User, &str) -> Request<'a>,
    ) {
        let (a, b) = self.services();
        let author = register(a, &format!("{username}-author"));
        let reader = register(a, username);
        for pause in self.pauses() {
            let slug = create_article(a, &author, "Short-lived", &[]);
            let deletion = b.delete(&format!("/api/articles/{slug}")).by(&author);
            let requests = [write(a, &reader, &slug), deletion];
            let about = "in a race between a write and the article's deletion";
            let Some([written, deleted]) = self.race(pause, about, requests) else {
                return;
            };
            deleted.expect_status(204);
            match written.status() {
                404 => written.expect_error(404, "article"),
                status if status == success => {}
                status => written.fail(&format!("expected status {success} or 404, got {status}")),
            }
        }
    }

    fn start(start: impl FnOnce(Launch) -> Vec<Service>) -> Self {
        let database = Database::create();
        let proxy = Proxy::start(&database.url());
        let launch = Launch::new().database(&database);
        let races = Self {
            services: start(launch.env("DATABASE_URL", proxy.url())),
            proxy,
            monitor: database.connect().into(),
            head_start: Duration::from_secs(2).into(),
        };
        expect_tables(races.services().0, &database);
        races
    }

    /// Returns the numbers of the statements to pause after. Each of them begins a new round.
    fn pauses(&self) -> impl Iterator<Item = usize> {
        (1..=MAX_PAUSES).inspect(|_| self.services().0.checkpoint())
    }

    fn services(&self) -> (&Service, &Service) {
        (&self.services[0], &self.services[self.services.len() - 1])
    }

    /// Registers a user who publishes an article, and returns the user and the article's path.
    fn article(&self, username: &str) -> (User, String) {
        let service = self.services().0;
        let author = register(service, username);
        let slug = create_article(service, &author, "Draft", &["draft"]);
        (author, format!("/api/articles/{slug}"))
    }

    /// Runs a race in which both requests must get 200. Returns false if there are no more pauses.
    fn both_succeed(&self, pause: usize, about: &str, requests: [Request<'_>; 2]) -> bool {
        let responses = self.race(pause, about, requests);
        for response in responses.iter().flatten() {
            response.expect_status(200);
        }
        responses.is_some()
    }

    /// Pauses the first request after `pause` statements, and lets the second one overtake it.
    /// Returns `None` if the first request has no more statements than that.
    fn race(&self, pause: usize, about: &str, requests: [Request<'_>; 2]) -> Option<[Response; 2]> {
        let [first, second] = requests.map(|request| request.about(about));
        let (sender, statements) = mpsc::channel();
        let mut is_next = hold::nth(pause);
        thread::scope(|scope| {
            let hold = self.proxy.hold_statement(move |sql| {
                sender.send(sql.to_string()).ok();
                // A pause before BEGIN would be no different from the one after it.
                !sql.starts_with("BEGIN") && !sql.starts_with("START") && is_next(sql)
            });
            let first = InFlight::send(scope, first);
            while !hold.wait(Duration::from_millis(1)) {
                if first.is_done() {
                    let response = first.response();
                    let status = response.status();
                    response.expect(
                        status < 300,
                        &format!("expected success, got status {status}"),
                    );
                    return None;
                }
            }
            let next: String = statements.try_iter().last()?.chars().take(120).collect();
            self.services().0.note(&format!(
                "The test paused that request before `{next}`, and sent the next one."
            ));
            let second = InFlight::send(scope, second);
            let is_blocked = || locks::waiting(&mut self.monitor.borrow_mut()) > 0;
            let has_settled = || (second.is_done() || is_blocked()).then_some(());
            if poll(self.head_start.get(), has_settled).is_none() {
                // It's probably waiting for a lock inside the service, and so will the next one.
                self.head_start.set(Duration::from_millis(50));
            }
            hold.release();
            Some([first.response(), second.response()])
        })
    }
}

fn edit<'a>(service: &'a Service, author: &User, path: &str, fields: Value) -> Request<'a> {
    service
        .put(path)
        .by(author)
        .json(json!({"article": fields}))
}

/// Fails unless the service has moved to PostgreSQL, because the other checks would be misleading.
#[track_caller]
pub fn expect_tables(service: &Service, database: &Database) {
    if database.tables().is_empty() {
        service.fail("expected tables in the database at DATABASE_URL, but there are none");
    }
}
