use std::sync::OnceLock;

use conduit_api::{
    Authenticate, User, article_fields, create_article, create_comment, new_article, register,
    user_update, with,
};
use http_tests::{Launch, Response, Service, Value, json};
use learner_tests::ticket::load_test;

/// The highest score that passes each part.
const FIRST_LIMIT: f64 = 5.0;
const FINAL_LIMIT: f64 = 1.5;

/// What the submitted release logs for `Token example`, in Python, Go and Rust.
const PSEUDONYMS: [&str; 3] = ["b39b46690999d1db", "7714cd113ef11d8c", "u2loDHHBbfzwZOE6"];

fn get(service: &Service, path: &str) -> Response {
    service.get(path).send().expect_status(200)
}

fn articles_of(service: &Service, author: &User) -> Response {
    get(
        service,
        &format!("/api/articles?author={}", author.username),
    )
}

fn reading_minutes(body: &str) -> usize {
    let words = body.split(|it: char| !it.is_alphanumeric());
    words.filter(|word| !word.is_empty()).count().div_ceil(200)
}

/// Both parts share one measurement.
fn expect_score_within(limit: f64) {
    static SCORE: OnceLock<f64> = OnceLock::new();
    assert!(
        *SCORE.get_or_init(load_test::score) <= limit,
        "the release uses over {limit} times production's CPU time"
    );
}

#[test]
fn an_article_has_its_number_of_comments() {
    let service = Service::shared();
    let ada = register(&service, "ada");
    let slug = create_article(&service, &ada, "Looms", &[]);
    let path = format!("/api/articles/{slug}");
    let expect_count = |count: u32| {
        get(&service, &path).expect_json("/article/commentsCount", count);
        articles_of(&service, &ada).expect_json("/articles/0/commentsCount", count);
    };

    expect_count(0);
    let id = create_comment(&service, &ada, &slug, "First");
    create_comment(&service, &ada, &slug, "Second");
    expect_count(2);
    let deletion = service.delete(&format!("{path}/comments/{id}")).by(&ada);
    deletion.send().expect_status(204);
    expect_count(1);
}

#[test]
fn an_article_has_the_reading_time_of_its_current_body() {
    let service = Service::shared();
    let ada = register(&service, "ada");
    let fields = with(article_fields("Looms", &[]), "body", "a - ".repeat(200));
    let created = new_article(&service, &ada, fields)
        .send()
        .expect_status(201);
    created.expect_json("/article/readingMinutes", 1);
    let path = format!("/api/articles/{}", created.capture("/article/slug", "SLUG"));

    for (changes, minutes) in [
        (json!({"body": "né,".repeat(201)}), 2),
        (json!({"description": "Edited"}), 2),
        (json!({"body": "* * *"}), 0),
    ] {
        let edit = service
            .put(&path)
            .by(&ada)
            .json(json!({"article": changes}));
        edit.send().expect_status(200);
        get(&service, &path).expect_json("/article/readingMinutes", minutes);
        articles_of(&service, &ada).expect_json("/articles/0/readingMinutes", minutes);
    }
}

#[test]
fn every_profile_has_its_number_of_followers() {
    let service = Service::shared();
    let [ada, bob, eve] = ["ada", "bob", "eve"].map(|name| register(&service, name));
    let slug = create_article(&service, &ada, "Looms", &[]);
    create_comment(&service, &ada, &slug, "First");
    let profile = format!("/api/profiles/{}", ada.username);
    let article = format!("/api/articles/{slug}");

    for (method, follower, count) in [
        ("POST", &bob, 1),
        ("POST", &bob, 1),
        ("POST", &eve, 2),
        ("DELETE", &bob, 1),
    ] {
        let change = service.request(method, &format!("{profile}/follow"));
        let response = change.by(follower).send().expect_status(200);
        response.expect_json("/profile/followersCount", count);

        get(&service, &profile).expect_json("/profile/followersCount", count);
        get(&service, &article).expect_json("/article/author/followersCount", count);
        articles_of(&service, &ada).expect_json("/articles/0/author/followersCount", count);
        get(&service, &format!("{article}/comments"))
            .expect_json("/comments/0/author/followersCount", count);
    }
}

#[test]
fn a_comment_lists_the_current_users_that_it_mentions() {
    let service = Service::shared();
    let [ada, bob] = ["Ada", "Bob"].map(|name| register(&service, name));
    let slug = create_article(&service, &ada, "Looms", &[]);
    let path = format!("/api/articles/{slug}/comments");
    let expect_mentions = |users: &[&User]| {
        let usernames = users.iter().map(|user| user.username.as_str());
        get(&service, &path).expect_json("/comments/0/mentions", Value::from_iter(usernames));
    };

    // Only Ada takes part in the thread.
    let body = format!(
        "@{}, ask @{} or @{}! Thanks, @{}.",
        bob.username.to_uppercase(),
        ada.username.to_lowercase(),
        service.unique("Eve"),
        bob.username
    );
    let comment = service.post(&path).by(&ada);
    let created = comment.json(json!({"comment": {"body": body}})).send();
    created
        .expect_status(201)
        .expect_json("/comment/mentions", json!([bob.username, ada.username]));
    expect_mentions(&[&bob, &ada]);

    let eve = register(&service, "Eve");
    expect_mentions(&[&bob, &ada, &eve]);

    let rename = json!({"username": service.unique("Robert")});
    user_update(&service, &bob, rename)
        .send()
        .expect_status(200);
    expect_mentions(&[&ada, &eve]);
}

#[test]
fn the_log_has_the_pseudonyms_that_support_expects() {
    let service = Launch::new().env("TOKEN_SECRET", "x".repeat(32)).start();
    let session_of = |token: &str| {
        let response = service.get("/health").token(token).send();
        let id = response.header("X-Request-Id").unwrap_or_default();
        let line = service.wait_for_log(|line| line.contains(id) && line.contains("\"session\""));
        let entry: Value = serde_json::from_str(&line.unwrap_or_default()).unwrap_or_default();
        match entry["session"].as_str() {
            Some(session) => session.to_string(),
            None => response.fail("expected the request's log line to have the field `session`"),
        }
    };

    let other = session_of("other");
    let example = session_of("example");
    if example == other || !PSEUDONYMS.contains(&example.as_str()) {
        service.fail("the formula for `session` has changed, so support's tools no longer match");
    }
}

#[test]
fn existing_data_has_the_new_fields_after_an_upgrade() {
    let service = load_test::start_release();

    // The oldest article comes last, so a partial backfill shows too.
    for offset in [0, 1, 119] {
        let list = get(&service, &format!("/api/articles?limit=1&offset={offset}"));
        let path = format!("/api/articles/{}", list.string("/articles/0/slug"));
        let article = get(&service, &path);
        let minutes = reading_minutes(article.string("/article/body"));
        article.expect_json("/article/readingMinutes", minutes);
        list.expect_json("/articles/0/readingMinutes", minutes);

        let comments = get(&service, &format!("{path}/comments"));
        list.expect_json(
            "/articles/0/commentsCount",
            comments.array("/comments").len(),
        );
        for index in 0..comments.array("/comments").len() {
            let body = comments.string(&format!("/comments/{index}/body"));
            let names = body.split([' ', '.']).filter_map(|it| it.strip_prefix('@'));
            comments.expect_json(
                &format!("/comments/{index}/mentions"),
                Value::from_iter(names),
            );
        }
    }

    // In the seed data, everyone has ten followers.
    get(&service, "/api/profiles/Reader1").expect_json("/profile/followersCount", 10);
}

#[test]
fn the_release_uses_at_most_5_times_the_cpu_time() {
    expect_score_within(FIRST_LIMIT);
}

#[test]
fn the_release_passes_the_load_test() {
    expect_score_within(FINAL_LIMIT);
}
