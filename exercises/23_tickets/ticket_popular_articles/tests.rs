use std::fs;

use conduit_api::{Authenticate, User, article_fields, create_article, new_article, register};
use http_tests::{Service, Value, json, project_dir};
use learner_tests::ticket;

fn favorite(service: &Service, user: &User, slug: &str) {
    service
        .post(&format!("/api/articles/{slug}/favorite"))
        .by(user)
        .send()
        .expect_status(200);
}

fn follow(service: &Service, user: &User, name: &str) {
    service
        .post(&format!("/api/profiles/{name}/follow"))
        .by(user)
        .send()
        .expect_status(200);
}

#[track_caller]
fn expect_authors(service: &Service, expected: &[&str]) {
    service
        .get("/api/discover/authors")
        .send()
        .expect_status(200)
        .expect_json("/authors", json!(expected));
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
fn the_ranking_is_always_up_to_date() {
    let service = Service::start();
    let [alice, bob, carol] = ["alice", "bob", "carol"].map(|name| register(&service, name));
    let a = create_article(&service, &alice, "A", &["x"]);
    let b = create_article(&service, &alice, "B", &["x", "y", "z"]);
    let c = create_article(&service, &bob, "C", &["x"]);
    let d = create_article(&service, &alice, "D", &["x"]);
    let expect = |titles| ["", "?tag=x"].map(|query| expect_ranking(&service, query, titles));
    for (user, slug) in [(&bob, &a), (&carol, &a), (&bob, &b), (&bob, &b), (&bob, &c)] {
        favorite(&service, user, slug);
    }
    expect(&["A", "B", "D", "C"]);

    let remove = |user, path: &str| {
        service
            .delete(&format!("/api/articles/{path}"))
            .by(user)
            .send()
    };
    remove(&carol, &format!("{a}/favorite")).expect_status(200);
    remove(&alice, &format!("{b}/favorite")).expect_status(200);
    let edit = service.put(&format!("/api/articles/{a}")).by(&alice);
    edit.json(json!({"article": {"body": "Edited"}}))
        .send()
        .expect_status(200);
    remove(&alice, &d).expect_status(204);
    expect(&["B", "A", "C"]);
    favorite(&service, &alice, &c);
    expect(&["C", "B", "A"]);
}

#[test]
fn an_old_hit_is_found_among_many_newer_articles() {
    let service = Service::start();
    let [zoe, fan] = ["zoe", "fan"].map(|name| register(&service, name));
    let hit = create_article(&service, &zoe, "Hit", &["food"]);
    favorite(&service, &fan, &hit);
    create_article(&service, &zoe, "Miss", &[]);
    create_article(&service, &zoe, "Flop", &[]);
    favorite(
        &service,
        &fan,
        &create_article(&service, &zoe, "Liked", &[]),
    );
    // This reports the most common mistakes before the test has sent hundreds of requests.
    expect_ranking(&service, "", &["Liked", "Hit", "Flop", "Miss"]);

    let authors =
        Vec::from_iter((100..210).map(|number| register(&service, &format!("a{number}"))));
    for (number, author) in (1..=210).zip(authors.iter().cycle()) {
        let fields = article_fields(&number.to_string(), &["food"]);
        new_article(&service, author, fields)
            .send()
            .expect_status(201);
    }
    let titles = [
        "Liked", "Hit", "210", "209", "208", "207", "206", "205", "204", "203", "202",
    ];
    expect_ranking(&service, "", &titles[..10]);
    expect_ranking(&service, "?tag=food", &titles[1..]);
    follow(&service, &fan, "a209");
    let names = authors.iter().map(|author| &*author.username);
    expect_authors(
        &service,
        &Vec::from_iter(["a209"].into_iter().chain(names.take(9))),
    );
}

#[test]
fn the_rest_of_the_page_is_correct() {
    let service = Service::start();
    let users = ["dave", "carol", "Bob", "alice"].map(|name| register(&service, name));
    for user in [&users[0], &users[0]].into_iter().chain(&users) {
        create_article(&service, user, "Hello", &[]);
    }
    let reader = register(&service, "erin");
    for (user, name) in [
        (&reader, "carol"),
        (&reader, "dave"),
        (&users[0], "carol"),
        (&users[0], "erin"),
    ] {
        follow(&service, user, name);
    }
    expect_authors(&service, &["carol", "dave", "alice", "Bob"]);
    let unfollow = service.delete("/api/profiles/dave/follow").by(&reader);
    unfollow.send().expect_status(200);
    expect_authors(&service, &["carol", "alice", "Bob", "dave"]);
}

#[test]
fn existing_data_is_ranked_after_an_upgrade() {
    let service = ticket::start_released();
    let [alice, bob, carol] = ["alice", "bob", "carol"].map(|name| register(&service, name));
    let [loved, own] = ["Loved", "Own"].map(|title| create_article(&service, &carol, title, &[]));
    create_article(&service, &alice, "Ignored", &[]);
    for user in [&alice, &bob] {
        favorite(&service, user, &loved);
        follow(&service, user, "carol");
    }
    favorite(&service, &carol, &own);
    ticket::upgrade(&service, [service.get("/api/articles").by(&bob)]);
    expect_ranking(&service, "", &["Loved", "Archive", "Ignored", "Own"]);
    expect_authors(&service, &["carol", "writer", "alice"]);
}

#[test]
fn the_other_changes_in_the_release_stay() {
    let service = Service::start();
    let alice = register(&service, "alice");
    favorite(
        &service,
        &alice,
        &create_article(&service, &alice, "Own", &[]),
    );
    let page = service
        .get("/api/discover/articles")
        .by(&alice)
        .send()
        .expect_status(200);
    page.expect_json("/articles/0/favorited", true)
        .expect_json("/articles/0/favoritesCount", 1)
        .expect(
            page.at("/articles/0").get("body").is_none(),
            "expected articles without their bodies",
        );
    service.get("/robots.txt").send().expect_status(200);

    let schema = ticket::schema(&service);
    let has_key = |table| {
        let sql = schema.get(table).map_or("", |it| &it.sql).to_lowercase();
        let words = sql.split(|c: char| !c.is_alphanumeric() && c != '_');
        let words = Vec::from_iter(words.filter(|word| !word.is_empty()));
        words.windows(2).any(|pair| pair == ["id", "integer"]) && words.contains(&"autoincrement")
    };
    let has_index = |name| schema.contains_key(name);
    assert!(
        ["favorites", "follows"].into_iter().all(has_key)
            && ["articles_by_date", "follows_by_author"]
                .into_iter()
                .all(has_index),
        "the schema lacks a column or an index that v1.2.0 added, and that other teams depend on"
    );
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
