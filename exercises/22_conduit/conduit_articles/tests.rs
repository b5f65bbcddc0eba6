use std::time::{SystemTime, UNIX_EPOCH};

use blackbox::{Launch, Response, Service, Value, json};
use conduit_api::{
    Authenticate, ExpectError, User, article_fields, create_article, new_article, register,
    user_update, with, without,
};

fn read(service: &Service, slug: &str) -> Response {
    service
        .get(&format!("/api/articles/{slug}"))
        .send()
        .expect_status(200)
}

/// Checks that the array at `pointer` has exactly these tags, in any order.
#[track_caller]
fn expect_tags(response: &Response, pointer: &str, expected: &[&str]) {
    let tags = response.array(pointer);
    let has_all = expected.iter().all(|tag| tags.contains(&json!(tag)));
    let message = format!("expected the tags {expected:?}, once each and in any order");
    response.expect(has_all && tags.len() == expected.len(), &message);
}

#[track_caller]
fn expect_all_tags(service: &Service, about: &str, expected: &[&str]) {
    let response = service.get("/api/tags").about(about).send();
    expect_tags(&response.expect_status(200), "/tags", expected);
}

/// Publishes an article, checks that its slug is well formed and leads to it, and returns the slug.
#[track_caller]
fn slug_for(service: &Service, author: &User, title: &str) -> String {
    let request = new_article(service, author, article_fields(title, &[]));
    let response = request
        .about(&format!("with the title {title:?}"))
        .send()
        .expect_status(201);
    let slug = response.capture("/article/slug", "SLUG");
    let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    response
        .expect(
            slug.chars().all(is_allowed),
            "expected a slug with only a-z, 0-9 and -",
        )
        .expect(slug != "feed", "expected a slug other than `feed`");
    read(service, &slug).expect_json("/article/title", title);
    slug
}

/// Converts an RFC 3339 timestamp in UTC to whole seconds since 1970.
fn unix_seconds(timestamp: &str) -> Option<u64> {
    let text = timestamp
        .strip_suffix('Z')
        .or(timestamp.strip_suffix("+00:00"))?;
    let (text, fraction) = text.split_once('.').unwrap_or((text, "0"));
    fraction.parse::<u64>().ok()?;
    if text.replace(|c: char| c.is_ascii_digit(), "0") != "0000-00-00T00:00:00" {
        return None;
    }
    let numbers: Vec<u64> = text.split(['-', 'T', ':']).flat_map(str::parse).collect();
    let [year, month, day, hour, minute, second] = numbers[..] else {
        return None;
    };
    // Counting from March puts the leap day at the end of the year.
    let months = (year * 12 + month).checked_sub(3)?;
    let (year, month) = (months / 12, months % 12);
    let days = year * 365 + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day;
    Some(days.checked_sub(719_469)? * 86_400 + hour * 3600 + minute * 60 + second)
}

fn now() -> u64 {
    let elapsed = SystemTime::now().duration_since(UNIX_EPOCH);
    elapsed
        .expect("the clock is set to a time after 1970")
        .as_secs()
}

#[test]
fn an_article_can_be_published_and_read() {
    let service = Service::start();
    let alice = register(&service, "alice");
    let fields = json!({
        "title": "Indexes in SQLite",
        "description": "A short tour",
        "body": "Start with EXPLAIN.",
        "tagList": ["sql", "databases", "sql"],
    });
    let created = new_article(&service, &alice, fields)
        .send()
        .expect_status(201);
    let slug = created.capture("/article/slug", "SLUG");
    created.expect(
        slug.contains("indexes-in-sqlite"),
        "expected a slug that contains `indexes-in-sqlite`",
    );
    for response in [created, read(&service, &slug)] {
        response
            .expect_content_type("application/json")
            .expect_json("/article/slug", slug.as_str())
            .expect_json("/article/title", "Indexes in SQLite")
            .expect_json("/article/description", "A short tour")
            .expect_json("/article/body", "Start with EXPLAIN.")
            .expect_json("/article/favorited", false)
            .expect_json("/article/favoritesCount", 0)
            .expect_json("/article/author/username", "alice")
            .expect_json("/article/author/bio", Value::Null)
            .expect_json("/article/author/image", Value::Null)
            .expect_json("/article/author/following", false);
        expect_tags(&response, "/article/tagList", &["databases", "sql"]);
    }
    expect_all_tags(&service, "after one article", &["databases", "sql"]);
}

#[test]
fn text_is_returned_exactly_as_it_was_sent() {
    let service = Service::start();
    let alice = register(&service, "alice");
    let texts = [
        ("title", " It's \"Café\" "),
        ("description", "007"),
        ("body", "  <b>100%</b>\n\\ 日本語 🦀\n"),
    ];
    let mut fields = article_fields("", &[]);
    for (name, text) in texts {
        fields[name] = text.into();
    }
    let created = new_article(&service, &alice, fields)
        .send()
        .expect_status(201);
    let response = read(&service, &created.capture("/article/slug", "SLUG"));
    for (name, text) in texts {
        response.expect_json(&format!("/article/{name}"), text);
    }
}

#[test]
fn an_unknown_slug_is_404() {
    let service = Service::start();
    let alice = register(&service, "alice");
    create_article(&service, &alice, "Hello world", &[]);
    for slug in ["goodbye", "hello"] {
        service
            .get(&format!("/api/articles/{slug}"))
            .send()
            .expect_error(404, "article");
    }
}

#[test]
fn publishing_needs_a_token_but_reading_does_not() {
    let service = Service::start();
    let (alice, bob) = (register(&service, "alice"), register(&service, "bob"));
    let valid = service
        .post("/api/articles")
        .json(json!({"article": article_fields("Hello", &["lost"])}));
    valid
        .clone()
        .about("without a token")
        .send()
        .expect_error(401, "token");
    valid
        .token("invalid")
        .about("with an invalid token")
        .send()
        .expect_error(401, "token");
    let malformed = service.post("/api/articles").body("application/json", "{");
    malformed
        .about("without a token or valid JSON")
        .send()
        .expect_error(401, "token");
    expect_all_tags(&service, "after only rejected articles", &[]);

    let slug = create_article(&service, &alice, "Hello", &[]);
    let get = |about| service.get(&format!("/api/articles/{slug}")).about(about);
    get("without a token").send().expect_status(200);
    get("as another user")
        .by(&bob)
        .send()
        .expect_status(200)
        .expect_json("/article/author/username", "alice");
    get("with an invalid token")
        .token("invalid")
        .send()
        .expect_error(401, "token");
    get("with an invalid token and the scheme Bearer")
        .header("Authorization", "Bearer invalid")
        .send()
        .expect_error(401, "token");
}

#[test]
fn every_invalid_field_is_reported() {
    let service = Service::start();
    let alice = register(&service, "alice");
    let post = |fields, about: &str| new_article(&service, &alice, fields).about(about).send();
    let valid = || article_fields("Hello", &["lost"]);
    for name in ["title", "description", "body"] {
        post(without(valid(), name), &format!("without {name}")).expect_error(422, name);
        for value in [json!(""), json!(" \t\n"), Value::Null, json!(7)] {
            let about = format!("with {name} {value}");
            post(with(valid(), name, value), &about).expect_error(422, name);
        }
    }
    for tags in [
        json!("sql"),
        Value::Null,
        json!({}),
        json!([7]),
        json!(["lost", ""]),
        json!(["lost", " ", "found"]),
    ] {
        let about = format!("with tagList {tags}");
        post(with(valid(), "tagList", tags), &about).expect_error(422, "tagList");
    }
    post(
        json!({"title": " ", "body": "Text", "tagList": "sql"}),
        "with three invalid fields",
    )
    .expect_errors(422, &["title", "description", "tagList"]);
    for body in ["{", "[]", r#"{"title":"Hello"}"#, r#"{"article":"Hello"}"#] {
        let request = service
            .post("/api/articles")
            .by(&alice)
            .body("application/json", body);
        request
            .about(&format!("with the body {body}"))
            .send()
            .expect_error(422, "body");
    }
    expect_all_tags(&service, "after only rejected articles", &[]);
}

#[test]
fn each_article_has_its_own_tags() {
    let service = Service::start();
    let (alice, bob) = (register(&service, "alice"), register(&service, "bob"));
    expect_all_tags(&service, "before the first article", &[]);
    let lists: [&[&str]; 4] = [
        &["sql", "go"],
        &[],
        &["go", "Go", "sql"],
        &["a, b", "it's", "日本語", " go "],
    ];
    let mut slugs = Vec::new();
    for (number, tags) in lists.iter().enumerate() {
        let author = [&alice, &bob][number % 2];
        slugs.push(create_article(
            &service,
            author,
            &format!("Part {number}"),
            tags,
        ));
    }
    for (slug, tags) in slugs.iter().zip(lists) {
        expect_tags(&read(&service, slug), "/article/tagList", tags);
    }
    let untagged = new_article(
        &service,
        &alice,
        without(article_fields("Untagged", &[]), "tagList"),
    );
    untagged
        .about("without tagList")
        .send()
        .expect_status(201)
        .expect_json("/article/tagList", json!([]));
    expect_all_tags(
        &service,
        "after several articles",
        &["sql", "go", "Go", "a, b", "it's", "日本語", " go "],
    );
}

#[test]
fn any_title_gets_a_usable_slug() {
    let service = Service::start();
    let alice = register(&service, "alice");
    for title in [
        "What is 50% of a/b? #math",
        "snake_case.rs",
        "Crème brûlée",
        "日本語",
        "???",
        "Feed",
        "feed!",
    ] {
        slug_for(&service, &alice, title);
    }
}

#[test]
fn slugs_are_unique_even_if_titles_are_not() {
    let service = Service::start();
    let users = [register(&service, "alice"), register(&service, "bob")];
    let titles = [
        "Hello 2", "Hello", "Hello", "HELLO!", "Hello 1", "Hello 3", "Hello", "???", "!!!",
    ];
    let mut slugs = Vec::new();
    for (title, author) in titles.into_iter().zip(users.iter().cycle()) {
        let slug = slug_for(&service, author, title);
        if slugs.contains(&slug) {
            service.fail(&format!(
                "the article {title:?} got the slug of an earlier article"
            ));
        }
        slugs.push(slug);
    }
    for (slug, title) in slugs.iter().zip(titles) {
        read(&service, slug).expect_json("/article/title", title);
    }
}

#[test]
fn timestamps_are_the_time_of_creation_in_utc() {
    let service = Launch::new().env("TZ", "JST-9").start();
    let alice = register(&service, "alice");
    // Some libraries leave out trailing zeros, so not every timestamp has to show milliseconds.
    for number in 1..=20 {
        let before = now();
        let created = new_article(
            &service,
            &alice,
            article_fields(&format!("Part {number}"), &[]),
        )
        .send()
        .expect_status(201);
        let timestamp = created.string("/article/createdAt");
        let Some(seconds) = unix_seconds(timestamp) else {
            created.fail("expected createdAt to look like 2026-03-14T09:26:53.589Z");
        };
        created.expect(
            (before - 2..=now() + 2).contains(&seconds),
            "expected createdAt to be the current time in UTC",
        );
        for response in [
            &created,
            &read(&service, &created.capture("/article/slug", "SLUG")),
        ] {
            let is_same = |pointer| response.string(pointer) == timestamp;
            response.expect(
                is_same("/article/createdAt") && is_same("/article/updatedAt"),
                "expected createdAt and updatedAt to both be the time of creation",
            );
        }
        let fraction = timestamp.split(['.', 'Z', '+']).nth(1).unwrap_or_default();
        if timestamp.contains('.') && fraction.len() >= 3 && !fraction.starts_with("000") {
            return;
        }
    }
    service.fail("expected createdAt to include milliseconds");
}

#[test]
fn the_author_is_the_current_public_profile_of_the_sender() {
    let service = Service::start();
    let (_, bob) = (register(&service, "alice"), register(&service, "bob"));
    let fields = with(
        article_fields("Hello", &[]),
        "author",
        json!({"username": "alice"}),
    );
    let created = new_article(&service, &bob, fields)
        .about("with an author in the body")
        .send();
    created
        .expect_status(201)
        .expect_json("/article/author/username", "bob");
    let changes =
        json!({"username": "robert", "bio": "Writer", "image": "https://example.com/r.png"});
    user_update(&service, &bob, changes)
        .send()
        .expect_status(200);
    let response = read(&service, &created.capture("/article/slug", "SLUG"))
        .expect_json("/article/author/username", "robert")
        .expect_json("/article/author/bio", "Writer")
        .expect_json("/article/author/image", "https://example.com/r.png");
    for response in [created, response] {
        let author = response.at("/article/author").to_string().to_lowercase();
        let is_private = [bob.email.as_str(), "password", "token"]
            .iter()
            .any(|text| author.contains(text));
        response.expect(
            !is_private,
            "expected an author without an email address, a password or a token",
        );
    }
}

#[test]
fn articles_and_tags_survive_a_restart() {
    let service = Service::start();
    let alice = register(&service, "alice");
    let slug = create_article(&service, &alice, "Hello", &["sql", "go"]);
    let before = read(&service, &slug);
    service.restart();
    let after = service
        .get(&format!("/api/articles/{slug}"))
        .about("after a restart")
        .send()
        .expect_status(200);
    for name in ["title", "body", "createdAt", "updatedAt", "author"] {
        let pointer = format!("/article/{name}");
        after.expect(
            after.at(&pointer) == before.at(&pointer),
            &format!("expected {name} to be unchanged"),
        );
    }
    expect_tags(&after, "/article/tagList", &["sql", "go"]);
    expect_all_tags(&service, "after a restart", &["sql", "go"]);
    if slug_for(&service, &alice, "Hello") == slug {
        service.fail("after a restart, a new article got the slug of an earlier article");
    }
}
