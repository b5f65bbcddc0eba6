//! Publishes articles with idempotency keys, and checks what was stored.

use std::collections::BTreeSet;

use conduit_api::{User, new_article};
use http_tests::{Request, Response, Service, Value, json};

/// Returns a request with a variant of `key` that no other test uses.
pub fn publish<'a>(service: &'a Service, author: &User, key: &str, fields: Value) -> Request<'a> {
    publish_with_exact_key(service, author, &service.unique(key), fields)
}

pub fn publish_with_exact_key<'a>(
    service: &'a Service,
    author: &User,
    key: &str,
    fields: Value,
) -> Request<'a> {
    new_article(service, author, fields).header("Idempotency-Key", key)
}

/// Sends the request, expects 201 and returns the slug.
#[track_caller]
pub fn created(request: Request<'_>, about: &str) -> String {
    request
        .about(about)
        .send()
        .expect_status(201)
        .capture("/article/slug", "SLUG")
}

/// Sends the request, and expects 201 with the article that has this slug.
#[track_caller]
pub fn expect_retry(request: Request<'_>, about: &str, slug: &str) -> Response {
    request
        .about(about)
        .send()
        .expect_status(201)
        .expect_json("/article/slug", slug)
}

#[track_caller]
pub fn expect_count(service: &Service, author: &User, about: &str, expected: usize) {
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
pub fn versioned_article(title: &str, version: &str) -> Value {
    let tags: Vec<String> = (0..10)
        .map(|number| format!("{version}/{number}"))
        .collect();
    json!({"title": title, "description": version, "body": "Text", "tagList": tags})
}

/// Returns whether a stored `versioned_article` has the tags that belong to its description.
pub fn is_complete(article: &Value) -> bool {
    let expected = versioned_article("", article["description"].as_str().unwrap_or_default());
    let tags = |article: &Value| {
        let tags = article["tagList"].as_array().into_iter().flatten();
        tags.map(Value::to_string).collect::<BTreeSet<_>>()
    };
    tags(article) == tags(&expected)
}
