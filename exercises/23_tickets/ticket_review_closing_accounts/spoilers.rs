//! This file gives the review away. Don't read it until you have finished.
//!
//! A blocker's function returns `false`, without any details, while its defect is untouched. Once you
//! have started to fix the defect, the remaining checks fail with the usual report.

use conduit_api::{
    Authenticate, ExpectError, User, article_fields, create_article, create_comment, current_user,
    expect_tags, login, new_article, register, register_with, registration, unique_user,
    user_update, with,
};
use http_tests::{Request, Service, json};
use learner_tests::ticket;

use crate::{close, service};

pub const BLOCKERS: &[fn() -> bool] = &[blocker_1, blocker_2, blocker_3];
const TABLES: [&str; 7] = [
    "users",
    "articles",
    "article_tags",
    "comments",
    "favorites",
    "follows",
    "idempotency_keys",
];

fn blocker_1() -> bool {
    let service = service();
    let [ada, bob, carol, dave] =
        ["ada", "Bob", "carol", "dave"].map(|name| register(&service, name));
    for user in [&ada, &ada, &bob] {
        login(&service, &user.email.to_lowercase(), "wrong-password")
            .send()
            .expect_status(401);
    }
    let response = close(&service, &ada, &ada.password)
        .about("after two failed logins")
        .send();
    if response.status() == 204 {
        return false;
    }
    response.expect_error(429, "credentials");
    response.expect(
        response.header("Retry-After").is_some(),
        "expected a Retry-After header",
    );
    current_user(&service, &ada).send().expect_status(200);
    close(&service, &ada, "wrong-password")
        .about("with a wrong password, after two failed logins")
        .send()
        .expect_error(429, "credentials");

    close(&service, &bob, "wrong-password")
        .send()
        .expect_error(401, "credentials");
    login(&service, &bob.email, &bob.password)
        .about("after one wrong password at each endpoint")
        .send()
        .expect_error(429, "credentials");

    for _ in 0..2 {
        close(&service, &carol, "wrong-password")
            .send()
            .expect_error(401, "credentials");
    }
    for request in [
        close(&service, &carol, &carol.password),
        login(&service, &carol.email, &carol.password),
    ] {
        request
            .about("after two wrong passwords")
            .send()
            .expect_error(429, "credentials");
    }
    let guesses = Request::send_together(vec![close(&service, &dave, "wrong-password"); 12]);
    if guesses.iter().filter(|it| it.status() != 429).count() > 2 {
        service.fail("with LOGIN_LIMIT=2, over two of 12 concurrent guesses didn't get 429");
    }
    true
}

fn follow(service: &Service, user: &User, followed: &User) {
    let path = format!("/api/profiles/{}/follow", followed.username);
    service.post(&path).by(user).send().expect_status(200);
}

/// Makes `user` follow `author`, and favorite and comment on the article at `slug`.
fn admire(service: &Service, user: &User, author: &User, slug: &str) {
    follow(service, user, author);
    create_comment(service, user, slug, "Hi");
    let path = format!("/api/articles/{slug}/favorite");
    service.post(&path).by(user).send().expect_status(200);
}

/// Gives `user` every kind of data, with references from and to `other`, who has written `slug`.
fn add_data(service: &Service, user: &User, other: &User, slug: &str) {
    let fields = article_fields("Diary", &["shared", "diary"]);
    let request = new_article(service, user, fields).header("Idempotency-Key", "diary");
    let own = request
        .send()
        .expect_status(201)
        .capture("/article/slug", "OWN");
    admire(service, user, other, slug);
    admire(service, other, user, &own);
}

fn row_counts(service: &Service) -> [Option<usize>; 7] {
    let schema = ticket::schema(service);
    TABLES.map(|table| schema.get(table)?.rows)
}

#[track_caller]
fn expect_row_counts(service: &Service, expected: [Option<usize>; 7]) {
    let counts = row_counts(service).into_iter().zip(expected);
    for (table, counts) in TABLES.into_iter().zip(counts) {
        match counts {
            (Some(actual), Some(expected)) if actual > expected => service.fail(&format!(
                "a closed account has left rows behind in `{table}`"
            )),
            (Some(actual), Some(expected)) if actual < expected => service.fail(&format!(
                "other users' rows have been deleted from `{table}`"
            )),
            _ => {}
        }
    }
}

fn is_blocker_2_touched() -> bool {
    let service = service();
    let [ada, bob] = ["ada", "bob"].map(|name| register(&service, name));
    follow(&service, &bob, &ada);
    close(&service, &ada, &ada.password).send().status() != 500
}

fn blocker_2() -> bool {
    if !is_blocker_2_touched() {
        return false;
    }
    let service = service();
    let [bob, carol] = ["bob", "carol"].map(|name| register(&service, name));
    let slug = create_article(&service, &bob, "Looms", &["shared"]);
    add_data(&service, &carol, &bob, &slug);
    let before = row_counts(&service);

    let ada = register(&service, "ada");
    add_data(&service, &ada, &bob, &slug);
    follow(&service, &carol, &ada);
    close(&service, &ada, &ada.password)
        .about("as a user who follows someone and has followers")
        .send()
        .expect_status(204);
    let profile = |user: &User| service.get(&format!("/api/profiles/{}", user.username));
    profile(&ada).send().expect_error(404, "profile");
    profile(&carol)
        .by(&bob)
        .send()
        .expect_status(200)
        .expect_json("/profile/following", true);
    expect_row_counts(&service, before);
    true
}

fn is_blocker_3_touched() -> bool {
    let service = service();
    let [ada, bob] = ["ada", "bob"].map(|name| register(&service, name));
    close(&service, &ada, &ada.password)
        .send()
        .expect_status(204);
    let rename = user_update(&service, &bob, json!({"username": ada.username}));
    rename.send().status() != 200
}

fn blocker_3() -> bool {
    if !is_blocker_3_touched() {
        return false;
    }
    let service = service();
    let [ada, bob] = ["Ada", "bob"].map(|name| register(&service, name));
    close(&service, &ada, &ada.password)
        .send()
        .expect_status(204);
    let rename = |name: &str| user_update(&service, &bob, json!({"username": name, "bio": name}));
    for name in [
        &ada.username,
        &ada.username.to_uppercase(),
        &ada.username.to_lowercase(),
    ] {
        rename(name)
            .about("with a closed account's username")
            .send()
            .expect_error(409, "username");
    }
    current_user(&service, &bob)
        .send()
        .expect_status(200)
        .expect_json("/user/username", bob.username.as_str())
        .expect_json("/user/bio", json!(null));
    rename(&service.unique("robert"))
        .about("with an unused username")
        .send()
        .expect_status(200);
    user_update(&service, &bob, json!({"email": ada.email}))
        .about("with a closed account's email")
        .send()
        .expect_status(200);
    // Only closing an account retires its name.
    let fields = with(
        unique_user(&service, "carol"),
        "username",
        bob.username.as_str(),
    );
    register_with(&service, fields);
    true
}

pub fn close_after_an_upgrade() {
    // The steps that would give an untouched blocker away are left out.
    let (has_followers, can_check_renames) = (is_blocker_2_touched(), is_blocker_3_touched());
    let service = ticket::start_released();
    let [ada, bob] = ["ada", "bob"].map(|name| register(&service, name));
    let slug = create_article(&service, &bob, "Looms", &["shared"]);
    add_data(&service, &ada, &bob, &slug);
    if !has_followers {
        let unfollow = service.delete("/api/profiles/ada/follow").by(&bob);
        unfollow.send().expect_status(200);
    }
    ticket::upgrade(&service, [service.get("/api/articles").by(&bob)]);
    close(&service, &ada, &ada.password)
        .about("after an upgrade")
        .send()
        .expect_status(204);
    let deletion = service.delete(&format!("/api/articles/{slug}")).by(&bob);
    deletion.send().expect_status(204);
    expect_tags(&service.get("/api/tags").send(), "/tags", &["archive"]);
    // This leaves Bob, and the two users and their data from `upgrade`.
    expect_row_counts(&service, [3, 1, 1, 1, 1, 1, 0].map(Some));

    service.restart();
    registration(
        &service,
        with(unique_user(&service, "eve"), "username", "ada"),
    )
    .about("with a closed account's username, after a restart")
    .send()
    .expect_error(409, "username");
    if can_check_renames {
        user_update(&service, &bob, json!({"username": "ada"}))
            .about("with a closed account's username, after a restart")
            .send()
            .expect_error(409, "username");
    }
}
