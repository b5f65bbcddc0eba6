use std::collections::HashMap;

use conduit_api::{Authenticate, ExpectError, User, create_article, register};
use http_tests::{Response, Service, Value, json};
use learner_tests::ticket;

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
        let mut about = "";
        if method == "GET"
            && let Some(target) = self.cache.get(&path)
        {
            self.service
                .note("The app then used a redirect from its cache.");
            path = target.clone();
            about = "from a redirect that the app had cached";
        }
        for _ in 0..5 {
            let mut request = self.service.request(method, &path).by(&self.user);
            if let Some(body) = &body {
                request = request.json(body.clone());
            }
            let response = request.about(about).send();
            let status = response.status();
            let (301..=303 | 307 | 308, Some(location)) = (status, response.header("Location"))
            else {
                return response;
            };
            let target = &location[location.find("/api/").unwrap_or(0)..];
            if method == "GET" && is_cacheable(&response) {
                self.cache.insert(path, target.into());
            }
            if (status == 303 && method != "GET") || (status < 303 && method == "POST") {
                (method, body) = ("GET", None);
                about = "after a redirect turned the app's write into a GET";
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

    /// Changes the title, and with it the article's usual path.
    fn rename(&mut self, title: &str) {
        let body = json!({"article": {"title": title}});
        let response = self.send("PUT", "", Some(body)).expect_status(200);
        self.article = format!(
            "/api/articles/{}",
            response.capture("/article/slug", "NEW_SLUG")
        );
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
    let is_allowed = control.contains("max-age=") || matches!(response.status(), 301 | 308);
    is_allowed && !forbidden.iter().any(|it| control.contains(it))
}

fn reported_case_works() -> bool {
    let service = Service::start();
    let mut app = App::open(&service);
    app.comment("Thanks");
    app.stored("/comments").json()["comments"][0]["body"] == "Thanks"
}

fn expect_reported_case_fixed() {
    let symptom = "a comment that was sent from the app isn't on the article";
    ticket::expect_reported_case_fixed(reported_case_works, symptom);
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

    let text = "Très bien & 100% true.\n".repeat(3000) + "The end";
    app.user = register(&service, "bob");
    app.comment(&text).expect_status(201);
    let list = app
        .stored("/comments")
        .expect_json("/comments/1/author/username", &*app.user.username);
    list.expect(
        list.string("/comments/1/body") == text,
        "expected the whole comment",
    );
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
    app.stored("/comments").expect_json("/comments", json!([]));
    app.send("DELETE", "", None).expect_status(204);
    app.stored("").expect_error(404, "article");
    app.comment("Too late").expect_error(404, "article");
}

#[test]
fn the_app_gets_an_error_for_what_is_not_allowed() {
    expect_reported_case_fixed();
    let service = Service::shared();
    let mut app = App::open(&service);
    let id = app.comment("Thanks").capture("/comment/id", "ID");
    let comment = format!("/comments/{id}");
    let body = json!({"article": {"body": "Edited"}, "comment": {"body": "Hi"}});
    app.user = register(&service, "bob");
    app.send("PUT", "", Some(body.clone()))
        .expect_error(403, "article");
    app.send("DELETE", "", None).expect_error(403, "article");
    app.send("DELETE", &comment, None)
        .expect_error(403, "comment");
    app.user.token = "invalid".into();
    for (method, suffix) in [("POST", "/comments"), ("POST", "/favorite"), ("PUT", "")] {
        app.send(method, suffix, Some(body.clone()))
            .expect_error(401, "token");
    }
}

#[test]
fn the_app_keeps_working_after_a_title_changes() {
    expect_reported_case_fixed();
    let service = Service::shared();
    let mut app = App::open(&service);
    app.comment("Before").expect_status(201);
    app.rename("Spelt");
    app.comment("After").expect_status(201);
    app.stored("/comments")
        .expect_json("/comments/1/body", "After");
    let response = app.send("GET", "/permalink", None).expect_status(200);
    let link = format!("/api{}", response.string("/permalink"));
    response.expect(link == app.link, "expected the same permalink as before");
}

#[test]
fn links_that_were_sent_out_work_after_an_upgrade() {
    expect_reported_case_fixed();
    let service = ticket::start_released();
    let mut app = App::open(&service);
    ticket::upgrade(&service, []);
    app.comment("Thanks").expect_status(201);
    app.stored("/comments")
        .expect_json("/comments/0/body", "Thanks");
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
