mod spoilers;

use conduit_api::{
    Authenticate, ExpectError, User, create_article, create_comment, current_user, register,
    registration, unique_user, with,
};
use http_tests::{Launch, Request, Service, json};
use learner_tests::ticket;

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
    let slug = create_article(&service, &ada, "Looms", &[]);
    for fields in [json!({}), json!({"password": ""}), json!({"password": " "})] {
        let request = service.post("/api/user/close").by(&ada);
        request
            .json(json!({"user": fields}))
            .about("with a missing or blank password")
            .send()
            .expect_error(422, "password");
    }
    close(&service, &ada, "wrong")
        .about("with a wrong password")
        .send()
        .expect_error(401, "credentials");
    current_user(&service, &ada).send().expect_status(200);
    service
        .get(&format!("/api/articles/{slug}"))
        .send()
        .expect_status(200);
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
    for name in [ada.username.clone(), ada.username.to_uppercase()] {
        reuse("username", name)
            .about("with the old username")
            .send()
            .expect_error(409, "username");
    }
    reuse("email", ada.email.clone())
        .about("with the old email")
        .send()
        .expect_status(201);
    current_user(&service, &ada)
        .about("after someone else has taken the email")
        .send()
        .expect_error(401, "token");
}

#[test]
fn an_existing_account_can_be_closed_after_an_upgrade() {
    spoilers::close_after_an_upgrade();
}

#[test]
fn every_blocker_is_fixed() {
    ticket::expect_blockers_fixed(spoilers::BLOCKERS);
}

#[test]
fn your_regression_test_fails_on_the_original_code() {
    learner_tests::expect_regression_test();
}
