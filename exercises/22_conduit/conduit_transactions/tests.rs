mod crashes;
mod races;

use std::collections::BTreeSet;

use blackbox::{Request, Response, Service, Value, json};
use conduit_api::{
    Authenticate, ExpectError, User, article_fields, create_article, new_article, register, with,
};

fn publish<'a>(service: &'a Service, author: &User, key: &str, fields: Value) -> Request<'a> {
    new_article(service, author, fields).header("Idempotency-Key", key)
}

/// Sends the request, expects 201 and returns the slug.
#[track_caller]
fn created(request: Request<'_>, about: &str) -> String {
    request
        .about(about)
        .send()
        .expect_status(201)
        .capture("/article/slug", "SLUG")
}

/// Sends the request, and expects 201 with the article that has this slug.
#[track_caller]
fn expect_retry(request: Request<'_>, about: &str, slug: &str) -> Response {
    request
        .about(about)
        .send()
        .expect_status(201)
        .expect_json("/article/slug", slug)
}

#[track_caller]
fn expect_count(service: &Service, author: &User, about: &str, expected: usize) {
    let response = service
        .get(&format!("/api/articles?author={}&limit=1", author.username))
        .about(about)
        .send()
        .expect_status(200);
    let is_right = *response.at("/articlesCount") == expected;
    response.expect(
        is_right,
        &format!("expected articlesCount to be {expected}"),
    );
}

/// Returns an article whose ten tags are derived from its description.
fn versioned_article(title: &str, version: &str) -> Value {
    let tags: Vec<String> = (0..10)
        .map(|number| format!("{version}/{number}"))
        .collect();
    json!({"title": title, "description": version, "body": "Text", "tagList": tags})
}

/// Returns whether a stored `versioned_article` has the tags that belong to its description.
fn is_complete(article: &Value) -> bool {
    let expected = versioned_article("", article["description"].as_str().unwrap_or_default());
    let tags = |article: &Value| {
        let tags = article["tagList"].as_array().into_iter().flatten();
        tags.map(Value::to_string).collect::<BTreeSet<_>>()
    };
    tags(article) == tags(&expected)
}

#[test]
fn a_retry_returns_the_same_article() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    let fields = json!({"title": "On a train", "description": "d", "body": "b"});
    let request = publish(&service, &alice, "7f3a", fields.clone());
    let slug = created(request.clone(), "with a new key");
    expect_retry(request.clone(), "as a retry", &slug)
        .expect_json("/article/title", "On a train")
        .expect_json("/article/body", "b");
    let bus = publish(&service, &alice, "7f3a", with(fields, "title", "On a bus"));
    bus.about("with a used key and another title")
        .send()
        .expect_error(422, "idempotency_key");
    let escaped =
        r#"{"article":{"title":"On a train","description":"d","body":"\u0062","attempt":2}}"#;
    expect_retry(
        request.clone().body("application/json", escaped),
        "as a retry with an escape sequence and an unknown field",
        &slug,
    );
    service
        .post(&format!("/api/articles/{slug}/favorite"))
        .by(&alice)
        .send()
        .expect_status(200);
    let reordered = r#"{ "article": { "body": "b", "title": "On a train", "description": "d" } }"#;
    expect_retry(
        request.body("application/json", reordered),
        "as a retry with its fields in another order",
        &slug,
    )
    .expect_json("/article/favorited", true)
    .expect_json("/article/favoritesCount", 1);
    expect_count(&service, &alice, "after retries", 1);
}

#[test]
fn only_the_same_key_from_the_same_user_is_a_retry() {
    let service = Service::shared();
    let (alice, bob) = (register(&service, "alice"), register(&service, "bob"));
    let fields = || article_fields("Hello", &["sql"]);
    let long = ["a", "b"].map(|end| "k".repeat(254) + end);
    let keys = [
        (&alice, "key"),
        (&bob, "key"),
        (&alice, "KEY"),
        (&alice, "1"),
        (&alice, "01"),
        (&alice, "k_%"),
        (&alice, "!'\",;~"),
        (&alice, &long[0]),
        (&alice, &long[1]),
    ];
    let mut slugs = Vec::new();
    for (user, key) in keys {
        let request =
            publish(&service, user, key, fields()).about("with a key that is new for this user");
        let response = request.send().expect_status(201);
        let slug = response.capture("/article/slug", "SLUG");
        response.expect(
            !slugs.contains(&slug),
            "expected a new article, got an earlier one",
        );
        slugs.push(slug);
    }
    for ((user, key), slug) in keys.into_iter().zip(&slugs) {
        expect_retry(publish(&service, user, key, fields()), "as a retry", slug);
    }
    for _ in 0..2 {
        created(new_article(&service, &alice, fields()), "without a key");
    }
    expect_count(
        &service,
        &alice,
        "after eight keys and two requests without one",
        10,
    );
    service
        .delete(&format!("/api/articles/{}", slugs[0]))
        .by(&alice)
        .send()
        .expect_status(204);
    for ((user, key), slug) in keys.into_iter().zip(&slugs).skip(1) {
        expect_retry(
            publish(&service, user, key, fields()),
            "as a retry after another article was deleted",
            slug,
        );
    }
    expect_count(&service, &bob, "after one key", 1);
}

#[test]
fn a_used_key_with_a_different_article_is_422() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    let original = article_fields("Hello", &["a", "b"]);
    let slug = created(
        publish(&service, &alice, "key", original.clone()),
        "with a new key",
    );
    for changes in [
        json!({"title": "hello"}),
        json!({"description": "Other"}),
        json!({"body": "Other"}),
        json!({"tagList": ["a"]}),
        json!({"tagList": ["a", "c"]}),
        json!({"tagList": ["a,b"]}),
        json!({"tagList": ["ab"]}),
        json!({"tagList": ["A", "b"]}),
        json!({"tagList": ["a", "b", "c"]}),
        json!({"tagList": []}),
        json!({"body": "Text "}),
        json!({"description": "Text", "body": "Summary"}),
        json!({"description": "SummaryT", "body": "ext"}),
    ] {
        let mut fields = original.clone();
        for (name, value) in changes.as_object().into_iter().flatten() {
            fields[name] = value.clone();
        }
        let request = publish(&service, &alice, "key", fields);
        request
            .about(&format!("with a used key and {changes}"))
            .send()
            .expect_error(422, "idempotency_key");
    }
    expect_retry(
        publish(&service, &alice, "key", original),
        "as a retry",
        &slug,
    )
    .expect_json("/article/body", "Text");
    expect_count(&service, &alice, "after rejected requests", 1);
}

#[test]
fn similar_articles_are_not_mistaken_for_retries() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    let article = |description: &str, body: &str| json!({"title": "Similar", "description": description, "body": body});
    let long = |end| article("a", &("b".repeat(5000) + end));
    // These pairs look the same if the fields are joined with the separator.
    let joined = ["|", ":", ",", " ", "\n"].map(|separator| {
        [
            article(&format!("a{separator}b"), "c"),
            article("a", &format!("b{separator}c")),
        ]
    });
    for (key, [first, second]) in joined
        .into_iter()
        .chain([[long("c"), long("d")]])
        .enumerate()
    {
        service.checkpoint();
        created(
            publish(&service, &alice, &key.to_string(), first),
            "with a new key",
        );
        publish(&service, &alice, &key.to_string(), second)
            .about("with a used key and a similar article")
            .send()
            .expect_error(422, "idempotency_key");
    }
}

#[test]
fn a_rejected_request_does_not_use_up_its_key() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    let invalid = publish(&service, &alice, "key", article_fields("", &[]));
    invalid
        .about("with a blank title")
        .send()
        .expect_error(422, "title");
    created(
        publish(&service, &alice, "key", article_fields("Hello", &[])),
        "with the key of a rejected request",
    );
}

#[test]
fn a_key_lasts_as_long_as_its_article() {
    let service = Service::start();
    let alice = register(&service, "alice");
    let request = |title| {
        publish(
            &service,
            &alice,
            "key",
            article_fields(title, &["a", "b", "c", "d"]),
        )
    };
    let slug = created(request("Hello"), "with a new key");
    let edit = service
        .put(&format!("/api/articles/{slug}"))
        .json(json!({"article": {"title": "Edited"}}));
    let slug = edit
        .by(&alice)
        .send()
        .expect_status(200)
        .capture("/article/slug", "SLUG");
    service.restart();
    expect_retry(
        request("Hello"),
        "as a retry after an edit and a restart",
        &slug,
    )
    .expect_json("/article/title", "Edited");
    request("Edited")
        .about("with a used key and the edited title")
        .send()
        .expect_error(422, "idempotency_key");

    let delete = service.delete(&format!("/api/articles/{slug}")).by(&alice);
    delete
        .about("for an article with a key")
        .send()
        .expect_status(204);
    create_article(&service, &alice, "Unrelated", &[]);
    let slug = created(request("Again"), "with the key of a deleted article");
    expect_retry(request("Again"), "as a retry", &slug).expect_json("/article/title", "Again");
    expect_count(&service, &alice, "after a key was used again", 2);
}
