use std::collections::HashMap;
use std::sync::OnceLock;

use blackbox::{Response, Service, Value, json};
use conduit_api::{Authenticate, ExpectError, User, create_article, register};

/// The mobile app, with one of its user's articles open.
struct App<'a> {
    service: &'a Service,
    user: User,
    /// The article's usual path.
    article: String,
    /// The path that the app opened it with.
    link: String,
    cache: HashMap<String, String>,
}

impl<'a> App<'a> {
    fn open(service: &'a Service) -> Self {
        let user = register(service, "alice");
        let slug = create_article(service, &user, "Sourdough", &[]);
        let article = format!("/api/articles/{slug}");
        let response = service
            .get(&format!("{article}/permalink"))
            .send()
            .expect_status(200);
        let link = format!("/api{}", response.capture("/permalink", "LINK"));
        Self {
            service,
            user,
            article,
            link,
            cache: HashMap::new(),
        }
    }

    /// Sends a request, and handles the response as a browser's `fetch` does.
    fn send(&mut self, mut method: &str, suffix: &str, mut body: Option<Value>) -> Response {
        let mut path = format!("{}{suffix}", self.link);
        if method == "GET"
            && let Some(target) = self.cache.get(&path)
        {
            self.service
                .note("The app then used a permanent redirect from its cache.");
            path = target.clone();
        }
        for _ in 0..5 {
            let mut request = self.service.request(method, &path).by(&self.user);
            if let Some(body) = &body {
                request = request.json(body.clone());
            }
            let response = request.send();
            let status = response.status();
            let (301..=303 | 307 | 308, Some(location)) = (status, response.header("Location"))
            else {
                return response;
            };
            let target = &location[location.find("/api/").unwrap_or(0)..];
            if method == "GET" && is_cacheable(&response) {
                self.cache.insert(path, target.into());
            }
            if status == 303 || (status < 303 && method == "POST") {
                (method, body) = ("GET", None);
            }
            path = target.into();
        }
        self.service.fail("the app gave up after five redirects")
    }

    fn comment(&mut self, body: &str) -> Response {
        self.send(
            "POST",
            "/comments",
            Some(json!({"comment": {"body": body}})),
        )
    }

    /// Reads what another visitor sees.
    fn stored(&self, suffix: &str) -> Response {
        self.service
            .get(&format!("{}{suffix}", self.article))
            .send()
    }
}

fn is_cacheable(response: &Response) -> bool {
    let control = response.header("Cache-Control").unwrap_or_default();
    let forbidden = ["no-store", "no-cache", "max-age=0"];
    matches!(response.status(), 301 | 308) && !forbidden.iter().any(|it| control.contains(it))
}

fn reported_case_works() -> bool {
    let service = Service::start();
    let mut app = App::open(&service);
    app.comment("Thanks");
    app.stored("/comments").json()["comments"][0]["body"] == "Thanks"
}

/// Tests of variants start with this, so they only show their steps once the reported case is fixed.
fn expect_reported_case_fixed() {
    static WORKS: OnceLock<bool> = OnceLock::new();
    // The service has stopped by the time of the assertion, so a failure doesn't list its requests.
    let works = WORKS.get_or_init(reported_case_works);
    assert!(
        *works,
        "a comment that was sent from the app isn't on the article. \
         Finding the steps that reproduce this is part of the ticket."
    );
}

#[test]
fn a_comment_from_the_app_is_saved_once() {
    expect_reported_case_fixed();
    let service = Service::shared();
    let mut app = App::open(&service);
    app.comment(" ").expect_error(422, "body");
    app.comment("Thanks").expect_status(201);
    let list = app.send("GET", "/comments", None).expect_status(200);
    list.expect(list.array("/comments").len() == 1, "expected one comment");
}

#[test]
fn nothing_else_from_the_app_is_lost() {
    expect_reported_case_fixed();
    let service = Service::shared();
    let mut app = App::open(&service);
    app.send("PUT", "", Some(json!({"article": {"body": "Edited"}})))
        .expect_status(200);
    app.stored("").expect_json("/article/body", "Edited");
    for (method, count) in [("POST", 1), ("DELETE", 0)] {
        app.send(method, "/favorite", None).expect_status(200);
        app.stored("").expect_json("/article/favoritesCount", count);
    }
    let id = app.comment("Thanks").capture("/comment/id", "ID");
    app.send("DELETE", &format!("/comments/{id}"), None)
        .expect_status(204);
    let author = std::mem::replace(&mut app.user, register(&service, "bob"));
    app.send("DELETE", "", None).expect_error(403, "article");
    app.user = author;
    app.send("DELETE", "", None).expect_status(204);
    app.stored("").expect_error(404, "article");
}

#[test]
fn the_app_can_still_read_articles() {
    let service = Service::shared();
    let mut app = App::open(&service);
    for suffix in ["", "/comments"] {
        app.send("GET", suffix, None).expect_status(200);
    }
    service
        .put(&app.article)
        .by(&app.user)
        .json(json!({"article": {"title": "Rye"}}))
        .send()
        .expect_status(200);
    app.send("GET", "", None)
        .expect_status(200)
        .expect_json("/article/title", "Rye");
    app.send("GET", "/comments", None).expect_status(200);
}

#[test]
fn your_regression_test_fails_on_the_original_code() {
    learner_tests::expect_regression_test();
}
