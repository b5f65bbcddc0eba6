mod spoilers;

use blackbox::{Launch, Request, Service, json};
use conduit_api::{
    Authenticate, ExpectError, User, create_article, create_comment, current_user, register,
    registration, unique_user, with,
};

fn service() -> Service {
    Launch::new()
        .env("LOGIN_LIMIT", "2")
        .env("LOGIN_WINDOW_SECONDS", "600")
        .shared()
}

fn close<'a>(service: &'a Service, user: &User, password: &str) -> Request<'a> {
    service
        .post("/api/user/close")
        .by(user)
        .json(json!({"user": {"password": password}}))
}

#[test]
fn closing_an_account_requires_its_password() {
    let service = service();
    let ada = register(&service, "ada");
    service
        .post("/api/user/close")
        .about("without a token")
        .send()
        .expect_error(401, "token");
    close(&service, &ada, "")
        .about("with a blank password")
        .send()
        .expect_error(422, "password");
    close(&service, &ada, "wrong")
        .about("with a wrong password")
        .send()
        .expect_error(401, "credentials");
    current_user(&service, &ada).send().expect_status(200);
}

#[test]
fn an_account_can_be_closed() {
    let service = service();
    let [ada, bob] = ["ada", "bob"].map(|name| register(&service, name));
    let [own, other] = [&ada, &bob].map(|user| create_article(&service, user, "Looms", &[]));
    for (user, slug) in [(&ada, &other), (&bob, &own)] {
        create_comment(&service, user, slug, "Hi");
        service
            .post(&format!("/api/articles/{slug}/favorite"))
            .by(user)
            .send()
            .expect_status(200);
    }
    close(&service, &ada, &ada.password)
        .send()
        .expect_status(204);

    current_user(&service, &ada)
        .send()
        .expect_error(401, "token");
    let get = |path: &str| service.get(&format!("/api/articles/{path}")).send();
    get(&own).expect_error(404, "article");
    get(&other)
        .expect_status(200)
        .expect_json("/article/favoritesCount", 0);
    get(&format!("{other}/comments"))
        .expect_status(200)
        .expect_json("/comments", json!([]));
    let reuse =
        |field, value| registration(&service, with(unique_user(&service, "new"), field, value));
    reuse("username", ada.username)
        .about("with the old username")
        .send()
        .expect_error(409, "username");
    reuse("email", ada.email)
        .about("with the old email")
        .send()
        .expect_status(201);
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
