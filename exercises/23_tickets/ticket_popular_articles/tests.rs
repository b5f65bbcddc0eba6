use std::fs;

use blackbox::{Service, Value, json, project_dir};
use conduit_api::{Authenticate, User, create_article, register};

fn favorite(service: &Service, user: &User, slug: &str) {
    service
        .post(&format!("/api/articles/{slug}/favorite"))
        .by(user)
        .send()
        .expect_status(200);
}

#[track_caller]
fn expect_ranking(service: &Service, query: &str, expected: &[&str]) {
    let response = service
        .get(&format!("/api/discover/articles{query}"))
        .send()
        .expect_status(200);
    let articles = response.array("/articles").iter();
    let actual: Value = articles.map(|article| article["title"].clone()).collect();
    let expected = json!(expected);
    response.expect(
        actual == expected,
        &format!("expected the titles {expected}, but got {actual}"),
    );
}

/// This only uses what `v1.1.0` already had, so it also works on older commits.
#[test]
fn the_article_with_the_most_favorites_comes_first() {
    let service = Service::start();
    let [alice, bob, carol] = ["alice", "bob", "carol"].map(|name| register(&service, name));
    let [liked, loved, _] =
        ["Liked", "Loved", "Ignored"].map(|title| create_article(&service, &alice, title, &[]));
    favorite(&service, &bob, &loved);
    favorite(&service, &bob, &liked);
    favorite(&service, &carol, &loved);
    expect_ranking(&service, "", &["Loved", "Liked", "Ignored"]);
}

#[test]
fn the_ranking_follows_the_documented_rules() {
    let service = Service::start();
    let [alice, bob] = ["alice", "bob"].map(|name| register(&service, name));
    let slugs: Vec<String> = ('A'..='L')
        .map(|title| create_article(&service, &alice, &title.to_string(), &["food"]))
        .collect();
    let other = create_article(&service, &alice, "M", &[]);
    for slug in [&other, &slugs[0], &slugs[2]] {
        favorite(&service, &bob, slug);
    }
    favorite(&service, &alice, &slugs[1]);
    let expected = ["M", "C", "A", "L", "K", "J", "I", "H", "G", "F", "E"];
    expect_ranking(&service, "?tag=food", &expected[1..]);
    expect_ranking(&service, "?tag=", &expected[..10]);
}

#[test]
fn the_rest_of_the_page_is_correct() {
    let service = Service::start();
    let users = ["dave", "carol", "bob", "alice"].map(|name| register(&service, name));
    for user in &users {
        create_article(&service, user, "Hello", &[]);
    }
    let reader = register(&service, "erin");
    for (user, name) in [(&reader, "carol"), (&reader, "dave"), (&users[0], "carol")] {
        service
            .post(&format!("/api/profiles/{name}/follow"))
            .by(user)
            .send()
            .expect_status(200);
    }
    service
        .get("/api/discover/authors")
        .send()
        .expect_status(200)
        .expect_json("/authors", json!(["carol", "dave", "alice", "bob"]));
}

/// Ignores comments, whitespace and `STRICT`, which only the Rust version uses.
fn checksum(sql: &str) -> u32 {
    let code = sql.lines().filter_map(|line| line.split("--").next());
    let code: String = code.flat_map(str::split_whitespace).collect();
    code.replace("STRICT", "").bytes().fold(0, |sum, byte| {
        sum.wrapping_mul(31).wrapping_add(byte.into())
    })
}

#[test]
fn the_fix_can_be_deployed() {
    let files = fs::read_dir(project_dir().join("migrations")).expect("can't read migrations/");
    let checksums: Vec<u32> = files
        .filter_map(|file| fs::read_to_string(file.ok()?.path()).ok())
        .map(|sql| checksum(&sql))
        .collect();
    for (number, released) in [(8, 0x47d6_096f), (9, 0x5ed7_5e26), (10, 0x99eb_ff37)] {
        assert!(
            checksums.contains(&released),
            "migration {number} was edited or removed, but production has already applied it"
        );
    }
}

#[test]
fn your_regression_test_fails_on_the_original_code() {
    learner_tests::expect_regression_test();
}
