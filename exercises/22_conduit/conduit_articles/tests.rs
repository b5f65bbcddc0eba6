use std::time::SystemTime;

use conduit_api::{
    Authenticate, ExpectError, User, article_fields, create_article, earlier_tags,
    expect_current_time, expect_never_updated, expect_new_tags, expect_tags, new_article,
    next_millisecond, register, timestamp, user_update, with, without,
};
use http_tests::{Launch, Response, Service, Value, json};

fn read(service: &Service, slug: &str) -> Response {
    service
        .get(&format!("/api/articles/{slug}"))
        .send()
        .expect_status(200)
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

#[test]
fn a_new_article_is_returned_with_a_slug() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    let created = new_article(&service, &alice, article_fields("My first article", &[]))
        .send()
        .expect_status(201)
        .expect_json("/article/title", "My first article")
        .expect_json("/article/description", "Summary")
        .expect_json("/article/body", "Text");
    created.expect(
        created.string("/article/slug").contains("my-first-article"),
        "expected a slug that contains `my-first-article`",
    );
}

#[test]
fn an_article_can_be_published_and_read() {
    let service = Service::shared();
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
            .expect_json("/article/body", "Start with EXPLAIN.");
    }
}

#[test]
fn an_article_shows_its_author() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    let created = new_article(&service, &alice, article_fields("Signed", &[]))
        .send()
        .expect_status(201);
    let slug = created.capture("/article/slug", "SLUG");

    for response in [created, read(&service, &slug)] {
        response
            .expect_json("/article/favorited", false)
            .expect_json("/article/favoritesCount", 0)
            .expect_json("/article/author/username", alice.username.as_str())
            .expect_json("/article/author/bio", Value::Null)
            .expect_json("/article/author/image", Value::Null)
            .expect_json("/article/author/following", false);
    }
}

#[test]
fn text_is_returned_exactly_as_it_was_sent() {
    let service = Service::shared();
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
fn a_long_article_is_stored_whole() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    let (description, body) = ("Summary ".repeat(200), "Café ".repeat(12_000));
    let fields = json!({"title": "Long", "description": description, "body": body});
    let created = new_article(&service, &alice, fields)
        .about("with a long description and body")
        .send()
        .expect_status(201);
    let response = read(&service, &created.capture("/article/slug", "SLUG"));
    let is_whole = response.string("/article/description") == description
        && response.string("/article/body") == body;
    response.expect(is_whole, "expected the whole description and body");
}

#[test]
fn a_client_cannot_set_the_other_fields() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    let past = "2001-01-01T00:00:00.000Z";
    let fields = json!({
        "title": "Extras", "description": "Summary", "body": "Text", "slug": "chosen",
        "createdAt": past, "updatedAt": past, "favorited": true, "favoritesCount": 7,
    });
    let before = SystemTime::now();
    let created = new_article(&service, &alice, fields)
        .about("with extra fields")
        .send()
        .expect_status(201)
        .expect_json("/article/favorited", false)
        .expect_json("/article/favoritesCount", 0);
    created.expect(
        created.string("/article/slug").contains("extras"),
        "expected a slug that is made from the title",
    );
    expect_current_time(&created, "/article/createdAt", before);
    expect_current_time(&created, "/article/updatedAt", before);
}

#[test]
fn an_unknown_slug_is_404() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    create_article(&service, &alice, "Welcome home", &[]);
    for slug in ["goodbye", "welcome", "welcome%25", "welcome_home"] {
        service
            .get(&format!("/api/articles/{slug}"))
            .send()
            .expect_error(404, "article");
    }
}

#[test]
fn publishing_needs_a_token() {
    let service = Service::shared();
    let valid = service
        .post("/api/articles")
        .json(json!({"article": article_fields("Private", &[])}));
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
}

#[test]
fn reading_needs_no_token_but_rejects_an_invalid_one() {
    let service = Service::shared();
    let (alice, bob) = (register(&service, "alice"), register(&service, "bob"));
    let slug = create_article(&service, &alice, "Public", &[]);
    let get = |about| service.get(&format!("/api/articles/{slug}")).about(about);
    get("without a token").send().expect_status(200);
    get("as another user")
        .by(&bob)
        .send()
        .expect_status(200)
        .expect_json("/article/author/username", alice.username.as_str());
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
fn a_repeated_tag_is_stored_once() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    let earlier = earlier_tags(&service);
    let fields = article_fields("Query plans", &["sql", "databases", "sql"]);
    let created = new_article(&service, &alice, fields)
        .send()
        .expect_status(201);
    let slug = created.capture("/article/slug", "SLUG");

    let expected = ["databases", "sql"];
    for response in [created, read(&service, &slug)] {
        expect_tags(&response, "/article/tagList", &expected);
    }
    expect_new_tags(&service, &earlier, "after one article", &expected);
}

#[test]
fn an_article_without_a_valid_token_adds_no_tags() {
    let service = Service::shared();
    let earlier = earlier_tags(&service);
    let request = service
        .post("/api/articles")
        .json(json!({"article": article_fields("Anonymous", &["lost"])}));
    for request in [
        request.clone().about("without a token"),
        request.token("invalid").about("with an invalid token"),
    ] {
        request.send().expect_error(401, "token");
    }

    expect_new_tags(&service, &earlier, "after only rejected articles", &[]);
}

#[test]
fn every_invalid_field_is_reported() {
    let service = Service::shared();
    let earlier = earlier_tags(&service);
    let alice = register(&service, "alice");
    let post = |fields, about: &str| new_article(&service, &alice, fields).about(about).send();
    let valid = || article_fields("Hello", &["lost"]);
    for name in ["title", "description", "body"] {
        post(without(valid(), name), &format!("without {name}")).expect_error(422, name);
        for value in [
            json!(""),
            json!(" \t\n"),
            Value::Null,
            json!(7),
            json!(["a"]),
        ] {
            let about = format!("with {name} {value}");
            post(with(valid(), name, value), &about).expect_error(422, name);
        }
    }
    for tags in [
        json!("sql"),
        Value::Null,
        json!({}),
        json!([7]),
        json!(""),
        json!(false),
        json!([null]),
        json!([["lost"]]),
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
    expect_new_tags(&service, &earlier, "after only rejected articles", &[]);
}

#[test]
fn each_article_has_its_own_tags() {
    let service = Service::shared();
    let (alice, bob) = (register(&service, "alice"), register(&service, "bob"));
    let earlier = earlier_tags(&service);
    let lists: [&[&str]; 5] = [
        &["sql", "go"],
        &["007", "7", "a|b;c", "\"a\nb\"", "é", "É"],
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
    expect_new_tags(
        &service,
        &earlier,
        "after several articles",
        &[
            "sql",
            "go",
            "Go",
            "a, b",
            "it's",
            "日本語",
            " go ",
            "007",
            "7",
            "a|b;c",
            "\"a\nb\"",
            "é",
            "É",
        ],
    );

    for article in 0..11 {
        let earlier = earlier_tags(&service);
        let tags: Vec<_> = (0..10).map(|tag| format!("{article}.{tag}")).collect();
        let tags: Vec<_> = tags.iter().map(String::as_str).collect();
        create_article(&service, &alice, &format!("Tagged {article}"), &tags);
        expect_new_tags(&service, &earlier, "with many tags in use", &tags);
    }
}

#[test]
fn any_title_gets_a_usable_slug() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    for title in [
        "What is 50% of a/b? #math",
        "snake_case.rs",
        "Crème brûlée",
        "日本語",
        "???",
        "Feed",
        "feed!",
        " FEED ",
        "2024",
        "x² ٣",
    ] {
        slug_for(&service, &alice, title);
    }
}

#[test]
fn a_slug_has_all_of_the_words_of_the_title() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    for title in [
        "The Top 10 of a DBA",
        " Wide   gaps ",
        "PostgreSQL on macOS",
        &"very long ".repeat(19),
    ] {
        let words = title
            .split_whitespace()
            .collect::<Vec<_>>()
            .join("-")
            .to_lowercase();
        for _ in 0..2 {
            if !slug_for(&service, &alice, title).contains(&words) {
                service.fail(&format!("expected the slug for {title:?} to contain its words in lowercase, joined by single hyphens"));
            }
        }
    }
}

/// Publishes the titles in order, and checks that each article gets its own slug.
fn expect_unique_slugs(service: &Service, users: &[User], titles: &[&str]) {
    let mut slugs = Vec::new();
    for (title, author) in titles.iter().zip(users.iter().cycle()) {
        let slug = slug_for(service, author, title);
        if slugs.contains(&slug) {
            service.fail(&format!(
                "the article {title:?} got the slug of an earlier article"
            ));
        }
        slugs.push(slug);
    }
    for (slug, title) in slugs.iter().zip(titles) {
        read(service, slug).expect_json("/article/title", *title);
    }
}

#[test]
fn slugs_are_unique_even_if_titles_are_not() {
    let service = Service::shared();
    let users = [register(&service, "alice"), register(&service, "bob")];
    let titles = [
        "Hello 2", "Hello", "Hello", "HELLO!", "Hello 1", "Hello 3", "Hello", "???", "!!!",
    ];
    expect_unique_slugs(&service, &users, &titles);
    service.checkpoint();
    expect_unique_slugs(&service, &users, &["Popular"; 13]);
}

#[test]
fn a_suffix_never_collides_with_a_title_that_ends_in_a_number() {
    let service = Service::shared();
    let users = [register(&service, "alice")];
    for (title, number) in [("Day", 4), ("Step", 3), ("Act", 2), ("Round", 1)] {
        let numbered = format!("{title} {number}");
        expect_unique_slugs(&service, &users, &[&numbered, title, title, title, title]);
    }
}

#[test]
fn timestamps_are_the_time_of_creation_in_utc() {
    let service = Launch::new().env("TZ", "JST-9").start();
    let alice = register(&service, "alice");
    // Some libraries leave out trailing zeros, so not every timestamp has to show milliseconds.
    for number in 1..=20 {
        let before = SystemTime::now();
        let created = new_article(
            &service,
            &alice,
            article_fields(&format!("Part {number}"), &[]),
        )
        .send()
        .expect_status(201);
        let timestamp = created.string("/article/createdAt");
        expect_current_time(&created, "/article/createdAt", before);
        expect_never_updated(&created, "/article");
        let stored = read(&service, &created.capture("/article/slug", "SLUG"));
        for name in ["createdAt", "updatedAt"] {
            let pointer = format!("/article/{name}");
            stored.expect(
                stored.at(&pointer) == created.at(&pointer),
                &format!("expected the same {name} as when the article was created"),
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
fn a_later_article_has_a_later_timestamp() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    let [first, second] = ["Earlier", "Later"].map(|title| {
        next_millisecond();
        read(&service, &create_article(&service, &alice, title, &[]))
    });
    let pointer = "/article/createdAt";
    second.expect(
        timestamp(&second, pointer) > timestamp(&first, pointer),
        "expected createdAt to be later than the previous article's",
    );
}

#[test]
fn the_author_is_the_current_public_profile_of_the_sender() {
    let service = Service::shared();
    let (alice, bob) = (register(&service, "alice"), register(&service, "bob"));
    let fields = with(
        article_fields("Byline", &[]),
        "author",
        json!({"username": alice.username}),
    );
    let created = new_article(&service, &bob, fields)
        .about("with an author in the body")
        .send();
    created
        .expect_status(201)
        .expect_json("/article/author/username", bob.username.as_str());
    let slug = created.capture("/article/slug", "SLUG");
    read(&service, &slug);
    let changes = json!({"username": service.unique("robert"), "bio": "Writer", "image": "https://example.com/r.png"});
    user_update(&service, &bob, changes)
        .send()
        .expect_status(200);
    let response = read(&service, &slug)
        .expect_json("/article/author/username", service.unique("robert"))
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
    expect_all_tags(&service, "before the first article", &[]);
    // A suffix may be an article's ID, which is only this small in a new database.
    expect_unique_slugs(
        &service,
        &[register(&service, "bob")],
        &["Day 3", "Day", "Day"],
    );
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
