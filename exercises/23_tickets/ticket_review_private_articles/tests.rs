mod spoilers;

use blackbox::{Response, Service, Value, json};
use conduit_api::{
    Authenticate, ExpectError, User, article_fields, create_article, new_article, register, with,
};

/// Creates a private article and returns its path.
fn create_private(service: &Service, author: &User, tags: &[&str]) -> String {
    let fields = with(article_fields("Diary", tags), "private", true);
    let response = new_article(service, author, fields)
        .send()
        .expect_status(201);
    format!(
        "/api/articles/{}",
        response.capture("/article/slug", "SLUG")
    )
}

fn edit(service: &Service, user: &User, path: &str, fields: Value) -> Response {
    service
        .put(path)
        .by(user)
        .json(json!({"article": fields}))
        .send()
}

#[test]
fn an_author_chooses_whether_an_article_is_private() {
    let service = Service::shared();
    let ada = register(&service, "ada");
    let path = format!(
        "/api/articles/{}",
        create_article(&service, &ada, "Looms", &[])
    );
    service
        .get(&path)
        .send()
        .expect_status(200)
        .expect_json("/article/private", false);
    for (private, status) in [(true, 404), (false, 200)] {
        edit(&service, &ada, &path, json!({"private": private}))
            .expect_status(200)
            .expect_json("/article/private", private);
        service
            .get(&path)
            .about("as a guest")
            .send()
            .expect_status(status);
    }
    for value in [json!(null), json!("yes")] {
        edit(&service, &ada, &path, json!({"private": value})).expect_error(422, "private");
    }
}

#[test]
fn a_private_article_is_hidden() {
    let service = Service::shared();
    let [ada, bob] = ["ada", "bob"].map(|name| register(&service, name));
    let path = create_private(&service, &ada, &["secret"]);
    let favorite = format!("{path}/favorite");
    for (method, path) in [("GET", &path), ("POST", &favorite), ("DELETE", &favorite)] {
        service
            .request(method, path)
            .by(&bob)
            .about("as another user")
            .send()
            .expect_error(404, "article");
        service
            .request(method, path)
            .by(&ada)
            .about("as the author")
            .send()
            .expect_status(200);
    }
    edit(&service, &bob, &path, json!({"private": false})).expect_error(404, "article");
    service
        .delete(&path)
        .by(&bob)
        .send()
        .expect_error(404, "article");
    let tags = service.get("/api/tags").send().expect_status(200);
    tags.expect(
        !tags.array("/tags").contains(&json!("secret")),
        "expected only the tags of public articles",
    );
}

#[test]
fn blocker_1_is_fixed() {
    assert!(
        spoilers::blocker_1(),
        "blocker 1 is still in the pull request"
    );
}

#[test]
fn blocker_2_is_fixed() {
    assert!(
        spoilers::blocker_2(),
        "blocker 2 is still in the pull request"
    );
}

#[test]
fn blocker_3_is_fixed() {
    assert!(
        spoilers::blocker_3(),
        "blocker 3 is still in the pull request"
    );
}

#[test]
fn your_regression_test_fails_on_the_original_code() {
    learner_tests::expect_regression_test();
}
