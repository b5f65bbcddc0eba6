use std::thread;
use std::time::Duration;

use blackbox::{Request, Response, Service, Value, json};
use conduit_api::{
    Authenticate, ExpectError, User, create_article, create_comment, register, register_with,
    user_fields, user_update, with,
};

/// Starts the service with Alice, Bob and an article by Alice, and returns the article's slug too.
fn start() -> (Service, User, User, String) {
    let service = Service::start();
    let (alice, bob) = (register(&service, "alice"), register(&service, "bob"));
    let slug = create_article(&service, &alice, "Indexes in SQLite", &["sql", "databases"]);
    (service, alice, bob, slug)
}

fn url(slug: &str) -> String {
    format!("/api/articles/{slug}")
}

fn comments_url(slug: &str) -> String {
    format!("/api/articles/{slug}/comments")
}

fn edit<'a>(service: &'a Service, slug: &str, fields: Value) -> Request<'a> {
    service.put(&url(slug)).json(json!({"article": fields}))
}

fn comment<'a>(service: &'a Service, slug: &str, fields: Value) -> Request<'a> {
    service
        .post(&comments_url(slug))
        .json(json!({"comment": fields}))
}

fn delete_comment<'a>(service: &'a Service, slug: &str, id: &str) -> Request<'a> {
    service.delete(&format!("/api/articles/{slug}/comments/{id}"))
}

#[track_caller]
fn read(service: &Service, path: &str, about: &str) -> Response {
    service.get(path).about(about).send().expect_status(200)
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
fn expect_comments(service: &Service, slug: &str, about: &str, expected: &[&str]) -> Response {
    let response = read(service, &comments_url(slug), about);
    let comments = response.array("/comments").iter();
    let bodies: Vec<&str> = comments
        .map(|comment| comment["body"].as_str().unwrap_or_default())
        .collect();
    response.expect(
        bodies == expected,
        &format!("expected the comments {expected:?}, got {bodies:?}"),
    )
}

/// Checks that the article from `start` is as it was published.
#[track_caller]
fn expect_unchanged(service: &Service, slug: &str, about: &str) {
    let response = read(service, &url(slug), about)
        .expect_json("/article/title", "Indexes in SQLite")
        .expect_json("/article/description", "Summary")
        .expect_json("/article/body", "Text");
    expect_tags(&response, "/article/tagList", &["sql", "databases"]);
    let is_unedited = response.at("/article/updatedAt") == response.at("/article/createdAt");
    response.expect(is_unedited, "expected updatedAt to be unchanged");
}

/// Returns a timestamp without its time zone, so that timestamps can be compared as strings.
#[track_caller]
fn time<'r>(response: &'r Response, pointer: &str) -> &'r str {
    response
        .string(pointer)
        .trim_end_matches('Z')
        .trim_end_matches("+00:00")
}

#[test]
fn an_edit_changes_only_the_fields_that_were_sent() {
    let (service, alice, _, slug) = start();
    let other = create_article(&service, &alice, "Other", &[]);
    let original = read(&service, &url(&slug), "");
    // Timestamps may have a resolution of one millisecond.
    thread::sleep(Duration::from_millis(2));
    let steps = [
        (json!({"body": "New text"}), "Summary", "New text"),
        (
            json!({"description": "New summary"}),
            "New summary",
            "New text",
        ),
        (
            json!({"title": "Indexes in SQLite", "body": "Final"}),
            "New summary",
            "Final",
        ),
    ];
    for (fields, description, body) in steps {
        let about = format!("with {fields}");
        let edited = edit(&service, &slug, fields)
            .by(&alice)
            .about(&about)
            .send()
            .expect_status(200);
        edited.expect_json("/article/slug", slug.as_str());
        for response in [edited, read(&service, &url(&slug), "after an edit")] {
            response
                .expect_json("/article/title", "Indexes in SQLite")
                .expect_json("/article/description", description)
                .expect_json("/article/body", body)
                .expect_json("/article/author/username", "alice");
            expect_tags(&response, "/article/tagList", &["sql", "databases"]);
            let created_at = time(&original, "/article/createdAt");
            response
                .expect(
                    time(&response, "/article/createdAt") == created_at,
                    "expected createdAt to be unchanged",
                )
                .expect(
                    time(&response, "/article/updatedAt") > created_at,
                    "expected updatedAt to be later than createdAt",
                );
        }
    }
    read(&service, &url(&other), "after another article was edited")
        .expect_json("/article/body", "Text");
}

#[test]
fn an_edit_of_only_the_tags_sets_updated_at() {
    let (service, alice, _, slug) = start();
    // Timestamps may have a resolution of one millisecond.
    thread::sleep(Duration::from_millis(2));
    let edited = edit(&service, &slug, json!({"tagList": ["go"]}))
        .by(&alice)
        .about("with only tagList")
        .send()
        .expect_status(200);
    for response in [
        edited,
        read(&service, &url(&slug), "after an edit of only the tags"),
    ] {
        response.expect(
            time(&response, "/article/updatedAt") > time(&response, "/article/createdAt"),
            "expected updatedAt to be later than createdAt",
        );
    }
}

#[test]
fn an_edit_replaces_the_tags() {
    let (service, alice, bob, slug) = start();
    create_article(&service, &bob, "Other", &["sql"]);
    let replace = |tags: Value, own: &[&str], all: &[&str]| {
        let about = format!("with tagList {tags}");
        let edited = edit(&service, &slug, json!({"tagList": tags}))
            .by(&alice)
            .about(&about)
            .send();
        expect_tags(&edited.expect_status(200), "/article/tagList", own);
        expect_tags(
            &read(&service, &url(&slug), "after an edit"),
            "/article/tagList",
            own,
        );
        expect_tags(&read(&service, "/api/tags", "after an edit"), "/tags", all);
    };
    replace(json!(["go", "sql", "go"]), &["go", "sql"], &["go", "sql"]);
    replace(json!([]), &[], &["sql"]);
}

#[test]
fn an_invalid_edit_changes_nothing() {
    let (service, alice, _, slug) = start();
    let put = |fields, about: &str| edit(&service, &slug, fields).by(&alice).about(about).send();
    let valid = json!({"title": "New", "description": "New", "body": "New", "tagList": ["new"]});
    for name in ["title", "description", "body", "tagList"] {
        for value in [json!(""), Value::Null, json!([" "])] {
            let about = format!("with {name} {value}");
            put(with(valid.clone(), name, value), &about).expect_error(422, name);
        }
    }
    put(
        json!({"title": " ", "tagList": 7}),
        "with two invalid fields",
    )
    .expect_errors(422, &["title", "tagList"]);
    put(Value::Null, "without an article object").expect_error(422, "body");
    expect_unchanged(&service, &slug, "after rejected edits");
}

#[test]
fn comments_are_listed_oldest_first() {
    let (service, alice, bob, slug) = start();
    let other = create_article(&service, &bob, "Other", &[]);
    expect_comments(&service, &slug, "before the first comment", &[]);
    let created = comment(&service, &slug, json!({"body": "Thanks!"}))
        .by(&bob)
        .send()
        .expect_status(201)
        .expect_json("/comment/body", "Thanks!")
        .expect_json("/comment/author/username", "bob")
        .expect_json("/comment/author/bio", Value::Null)
        .expect_json("/comment/author/image", Value::Null)
        .expect_json("/comment/author/following", false);
    let created_at = created.string("/comment/createdAt");
    let shape = created_at.replace(|c: char| c.is_ascii_digit(), "0");
    created
        .expect(
            created.at("/comment/id").is_i64(),
            "expected comment.id to be an integer",
        )
        .expect(
            shape.starts_with("0000-00-00T00:00:00")
                && (created_at.ends_with('Z') || created_at.ends_with("+00:00")),
            "expected createdAt to look like 2026-03-14T09:30:00.120Z",
        )
        .expect(
            created.string("/comment/updatedAt") == created_at,
            "expected updatedAt to equal createdAt",
        )
        .expect(
            !created.text().contains(&bob.email),
            "expected no email address",
        );
    create_comment(&service, &alice, &other, "Elsewhere");
    create_comment(&service, &alice, &slug, "You're welcome");
    create_comment(&service, &bob, &slug, "Also, a typo");
    let list = expect_comments(
        &service,
        &slug,
        "",
        &["Thanks!", "You're welcome", "Also, a typo"],
    );
    list.expect(
        list.at("/comments/0") == created.at("/comment"),
        "expected the first comment to be as it was created",
    )
    .expect_json("/comments/1/author/username", "alice");
}

#[test]
fn an_invalid_comment_is_not_stored() {
    let (service, _, bob, slug) = start();
    for fields in [
        json!({"body": ""}),
        json!({"body": " \n"}),
        json!({"body": null}),
        json!({"body": 7}),
        json!({}),
        Value::Null,
    ] {
        let about = format!("with the comment {fields}");
        comment(&service, &slug, fields)
            .by(&bob)
            .about(&about)
            .send()
            .expect_error(422, "body");
    }
    expect_comments(&service, &slug, "after rejected comments", &[]);
}

#[test]
fn a_new_title_moves_the_article_to_a_new_slug() {
    let (service, alice, bob, slug) = start();
    create_comment(&service, &bob, &slug, "Thanks!");
    let retitle = |slug: &str, title: &str| {
        let request = edit(&service, slug, json!({"title": title})).by(&alice);
        let response = request.about(&format!("with the title {title:?}")).send();
        response
            .expect_status(200)
            .expect_json("/article/title", title);
        (response.capture("/article/slug", "SLUG"), response)
    };
    let (moved, response) = retitle(&slug, "Query plans");
    response.expect(
        moved.contains("query-plans"),
        "expected a slug that contains `query-plans`",
    );
    service
        .get(&url(&slug))
        .about("with the old slug")
        .send()
        .expect_error(404, "article");
    expect_tags(
        &read(&service, &url(&moved), "with the new slug"),
        "/article/tagList",
        &["sql", "databases"],
    );
    expect_comments(&service, &moved, "with the new slug", &["Thanks!"]);

    let taken = create_article(&service, &bob, "Joins", &[]);
    let (moved, response) = retitle(&moved, "Joins");
    response.expect(moved != taken, "expected a slug that no other article has");
    read(
        &service,
        &url(&taken),
        "after another article took its title",
    )
    .expect_json("/article/author/username", "bob");
    service
        .delete(&url(&taken))
        .by(&bob)
        .send()
        .expect_status(204);
    let (same, response) = retitle(&moved, "Joins");
    response.expect(
        same == moved,
        "expected the slug to stay the same, because the title did",
    );
    let (moved, response) = retitle(&moved, "Feed");
    response.expect(moved != "feed", "expected a slug other than `feed`");
}

#[test]
fn deleting_an_article_deletes_its_comments_and_unused_tags() {
    let (service, alice, bob, kept) = start();
    create_comment(&service, &bob, &kept, "Stays");
    let slug = create_article(&service, &alice, "Draft", &["sql", "draft"]);
    create_comment(&service, &bob, &slug, "Goes");
    // A setting that was only made during the migration is lost in a restart.
    service.restart();
    service
        .delete(&url(&slug))
        .by(&alice)
        .send()
        .expect_status(204);
    for request in [
        service.get(&url(&slug)),
        service.get(&comments_url(&slug)),
        service.delete(&url(&slug)).by(&alice),
    ] {
        request
            .about("after the article was deleted")
            .send()
            .expect_error(404, "article");
    }
    expect_tags(
        &read(&service, "/api/tags", "after a deletion"),
        "/tags",
        &["sql", "databases"],
    );
    let about = "for a new article with a deleted article's title";
    let slug = create_article(&service, &alice, "Draft", &[]);
    expect_tags(&read(&service, &url(&slug), about), "/article/tagList", &[]);
    expect_comments(&service, &slug, about, &[]);
    expect_comments(
        &service,
        &kept,
        "after another article was deleted",
        &["Stays"],
    );
}

#[test]
fn only_the_author_may_edit_or_delete() {
    let (service, alice, bob, slug) = start();
    let carol = register(&service, "carol");
    create_article(&service, &bob, "Other", &[]);
    let ids = ["One", "Two", "Three"].map(|body| create_comment(&service, &bob, &slug, body));
    let fields = json!({"title": "Mine", "body": "Mine", "tagList": []});
    for request in [edit(&service, &slug, fields), service.delete(&url(&slug))] {
        request
            .by(&bob)
            .about("as another user")
            .send()
            .expect_error(403, "article");
    }
    let delete = || delete_comment(&service, &slug, &ids[1]);
    delete()
        .by(&carol)
        .about("as another user")
        .send()
        .expect_error(403, "comment");
    delete()
        .by(&alice)
        .about("as the article's author")
        .send()
        .expect_error(403, "comment");
    expect_unchanged(&service, &slug, "after forbidden requests");
    expect_comments(
        &service,
        &slug,
        "after forbidden requests",
        &["One", "Two", "Three"],
    );

    delete()
        .by(&bob)
        .about("as the comment's author")
        .send()
        .expect_status(204);
    expect_comments(&service, &slug, "after one was deleted", &["One", "Three"]);
    delete()
        .by(&bob)
        .about("for the second time")
        .send()
        .expect_error(404, "comment");
}

#[test]
fn ownership_follows_the_user_and_not_the_username() {
    let (service, alice, _, slug) = start();
    let id = create_comment(&service, &alice, &slug, "Mine");
    user_update(&service, &alice, json!({"username": "alicia"}))
        .send()
        .expect_status(200);
    let newcomer = register_with(&service, with(user_fields("newcomer"), "username", "alice"));
    expect_comments(&service, &slug, "after its author was renamed", &["Mine"])
        .expect_json("/comments/0/author/username", "alicia");
    let requests = [
        (delete_comment(&service, &slug, &id), "comment", 204),
        (
            edit(&service, &slug, json!({"body": "New"})),
            "article",
            200,
        ),
        (service.delete(&url(&slug)), "article", 204),
    ];
    for (request, key, status) in requests {
        request
            .clone()
            .by(&newcomer)
            .about("as a new user with the author's old name")
            .send()
            .expect_error(403, key);
        request
            .by(&alice)
            .about("as the renamed author")
            .send()
            .expect_status(status);
    }
}

#[test]
fn a_comment_is_only_reachable_through_its_own_article() {
    let (service, alice, bob, slug) = start();
    let other = create_article(&service, &bob, "Other", &[]);
    let id = create_comment(&service, &bob, &slug, "Thanks!");
    for user in [&bob, &alice] {
        let about = format!("as {}, through another article", user.username);
        delete_comment(&service, &other, &id)
            .by(user)
            .about(&about)
            .send()
            .expect_error(404, "comment");
    }
    for unknown in ["99999", "first", "99999999999999999999"] {
        delete_comment(&service, &slug, unknown)
            .by(&bob)
            .send()
            .expect_error(404, "comment");
    }
    delete_comment(&service, "unknown", &id)
        .by(&bob)
        .send()
        .expect_error(404, "article");
    expect_comments(&service, &slug, "after rejected deletions", &["Thanks!"]);
}

#[test]
fn errors_are_reported_in_the_order_401_404_403_422() {
    let (service, alice, bob, slug) = start();
    let id = create_comment(&service, &alice, &slug, "Mine");
    let writes = |slug: &str| {
        [
            service.put(&url(slug)).body("application/json", "{"),
            service.delete(&url(slug)),
            service
                .post(&comments_url(slug))
                .body("application/json", "{"),
            delete_comment(&service, slug, &id),
        ]
    };
    for request in writes(&slug).into_iter().chain(writes("unknown")) {
        request
            .clone()
            .about("without a token")
            .send()
            .expect_error(401, "token");
        request
            .token("invalid")
            .about("with an invalid token")
            .send()
            .expect_error(401, "token");
    }
    delete_comment(&service, &slug, "first")
        .about("without a token")
        .send()
        .expect_error(401, "token");
    for slug in [&slug, "unknown"] {
        service
            .get(&comments_url(slug))
            .token("invalid")
            .about("with an invalid token")
            .send()
            .expect_error(401, "token");
    }
    for request in writes("unknown") {
        request
            .by(&bob)
            .about("with a valid token")
            .send()
            .expect_error(404, "article");
    }
    for request in [
        edit(&service, &slug, json!({"title": ""})),
        service.put(&url(&slug)).body("application/json", "{"),
    ] {
        request
            .by(&bob)
            .about("as another user, with an invalid body")
            .send()
            .expect_error(403, "article");
    }
}

#[test]
fn edits_comments_and_deletions_survive_a_restart() {
    let (service, alice, bob, slug) = start();
    let deleted = create_article(&service, &bob, "Draft", &[]);
    let ids = ["One", "Two"].map(|body| create_comment(&service, &bob, &slug, body));
    delete_comment(&service, &slug, &ids[0])
        .by(&bob)
        .send()
        .expect_status(204);
    edit(&service, &slug, json!({"body": "New"}))
        .by(&alice)
        .send()
        .expect_status(200);
    service
        .delete(&url(&deleted))
        .by(&bob)
        .send()
        .expect_status(204);
    service.restart();
    read(&service, &url(&slug), "after a restart").expect_json("/article/body", "New");
    service
        .get(&url(&deleted))
        .about("after a deletion and a restart")
        .send()
        .expect_error(404, "article");
    create_comment(&service, &bob, &slug, "Three");
    expect_comments(&service, &slug, "after a restart", &["Two", "Three"]);
}
