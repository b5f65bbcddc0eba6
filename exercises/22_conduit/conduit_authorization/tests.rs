use std::time::SystemTime;

use conduit_api::{
    Authenticate, ExpectError, User, create_article, create_comment, earlier_tags,
    expect_current_time, expect_never_updated, expect_new_tags, expect_tags, next_millisecond,
    register, register_with, timestamp, unique_user, user_update, with,
};
use http_tests::{Launch, Request, Response, Service, Value, json};

/// Adds Alice, Bob and an article by Alice, and returns the article's slug too.
fn set_up(service: Service) -> (Service, User, User, String) {
    let (alice, bob) = (register(&service, "alice"), register(&service, "bob"));
    let slug = create_article(&service, &alice, &title(&service), &["sql", "databases"]);
    (service, alice, bob, slug)
}

fn title(service: &Service) -> String {
    service.unique("Indexes in SQLite")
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

/// Checks that the article from `set_up` is as it was published, and as `original` shows it.
#[track_caller]
fn expect_unchanged(service: &Service, slug: &str, original: &Response, about: &str) {
    let response = read(service, &url(slug), about)
        .expect_json("/article/title", title(service))
        .expect_json("/article/description", "Summary")
        .expect_json("/article/body", "Text");
    expect_tags(&response, "/article/tagList", &["sql", "databases"]);
    let is_unedited = response.at("/article/updatedAt") == original.at("/article/updatedAt");
    response.expect(is_unedited, "expected updatedAt to be unchanged");
}

#[test]
fn an_edit_changes_only_the_fields_that_were_sent() {
    let (service, alice, _, slug) = set_up(Service::shared());
    let other = create_article(&service, &alice, &service.unique("Other"), &[]);
    let original = read(&service, &url(&slug), "");
    let mut previous = original.clone();
    let steps = [
        (json!({"body": "New text"}), "Summary", "New text"),
        (
            json!({"description": "New summary"}),
            "New summary",
            "New text",
        ),
        (
            json!({"title": title(&service), "body": "Final"}),
            "New summary",
            "Final",
        ),
        (
            json!({"description": " <b> ", "body": " 007\n"}),
            " <b> ",
            " 007\n",
        ),
    ];
    for (fields, description, body) in steps {
        next_millisecond();
        let about = format!("with {fields}");
        let edited = edit(&service, &slug, fields)
            .by(&alice)
            .about(&about)
            .send()
            .expect_status(200);
        edited.expect_json("/article/slug", slug.as_str());
        for response in [edited.clone(), read(&service, &url(&slug), "after an edit")] {
            response
                .expect_json("/article/title", title(&service))
                .expect_json("/article/description", description)
                .expect_json("/article/body", body)
                .expect_json("/article/author/username", alice.username.as_str());
            expect_tags(&response, "/article/tagList", &["sql", "databases"]);
            response
                .expect(
                    timestamp(&response, "/article/createdAt")
                        == timestamp(&original, "/article/createdAt"),
                    "expected createdAt to be unchanged",
                )
                .expect(
                    timestamp(&response, "/article/updatedAt")
                        > timestamp(&previous, "/article/updatedAt"),
                    "expected updatedAt to be later than before the edit",
                );
        }
        previous = edited;
    }
    read(&service, &url(&other), "after another article was edited")
        .expect_json("/article/body", "Text");
}

#[test]
fn an_edit_cannot_set_the_other_fields() {
    let (service, alice, bob, slug) = set_up(Service::shared());
    let original = read(&service, &url(&slug), "");
    let past = "2001-01-01T00:00:00.000Z";
    let fields = json!({
        "body": "New", "slug": "chosen", "createdAt": past, "created_at": past,
        "author": {"username": bob.username}, "author_id": 0,
    });
    edit(&service, &slug, fields)
        .by(&alice)
        .about("with extra fields")
        .send()
        .expect_status(200);
    let response = read(&service, &url(&slug), "after an edit with extra fields");
    for name in ["author", "createdAt"] {
        let pointer = format!("/article/{name}");
        response.expect(
            response.at(&pointer) == original.at(&pointer),
            &format!("expected {name} to be unchanged"),
        );
    }
}

#[test]
fn an_edit_of_only_the_tags_sets_updated_at() {
    let (service, alice, _, slug) = set_up(Service::shared());
    let original = read(&service, &url(&slug), "");
    next_millisecond();
    let edited = edit(&service, &slug, json!({"tagList": [service.unique("go")]}))
        .by(&alice)
        .about("with only tagList")
        .send()
        .expect_status(200);
    for response in [
        edited,
        read(&service, &url(&slug), "after an edit of only the tags"),
    ] {
        response.expect(
            timestamp(&response, "/article/updatedAt") > timestamp(&original, "/article/updatedAt"),
            "expected updatedAt to be later than before the edit",
        );
    }
}

#[test]
fn an_edit_replaces_the_tags() {
    let (service, alice, bob, _) = set_up(Service::shared());
    let earlier = earlier_tags(&service);
    let slug = create_article(&service, &alice, "Tagged", &["sql", "replaced"]);
    create_article(&service, &bob, &service.unique("Other"), &["sql"]);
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
        expect_new_tags(&service, &earlier, "after an edit", all);
    };
    replace(json!(["go", "sql", "go"]), &["go", "sql"], &["go", "sql"]);
    replace(
        json!(["Go", " sql"]),
        &["Go", " sql"],
        &["Go", " sql", "sql"],
    );
    replace(json!([]), &[], &["sql"]);
}

/// Checks that an otherwise valid edit is rejected with each invalid value of the field `name`.
#[track_caller]
fn expect_validated(service: &Service, author: &User, slug: &str, name: &str) {
    let valid = json!({"title": "New", "description": "New", "body": "New", "tagList": ["new"]});
    for value in [json!(""), Value::Null, json!([" "]), json!(" "), json!(0)] {
        let about = format!("with {name} {value}");
        edit(service, slug, with(valid.clone(), name, value))
            .by(author)
            .about(&about)
            .send()
            .expect_error(422, name);
    }
}

#[test]
fn an_invalid_edit_changes_nothing() {
    let (service, alice, _, slug) = set_up(Service::shared());
    let original = read(&service, &url(&slug), "");

    for name in ["title", "description", "body"] {
        expect_validated(&service, &alice, &slug, name);
    }
    edit(&service, &slug, Value::Null)
        .by(&alice)
        .about("without an article object")
        .send()
        .expect_error(422, "body");

    expect_unchanged(&service, &slug, &original, "after rejected edits");
}

#[test]
fn an_edit_with_invalid_tags_changes_nothing() {
    let (service, alice, _, slug) = set_up(Service::shared());
    let original = read(&service, &url(&slug), "");

    expect_validated(&service, &alice, &slug, "tagList");
    edit(&service, &slug, json!({"title": " ", "tagList": 7}))
        .by(&alice)
        .about("with two invalid fields")
        .send()
        .expect_errors(422, &["title", "tagList"]);

    expect_unchanged(&service, &slug, &original, "after rejected edits");
}

#[test]
fn a_new_comment_gets_its_own_id() {
    let (service, _, bob, slug) = set_up(Service::shared());
    let [first, second] = ["Thanks!", "Also, a typo"].map(|body| {
        let created = comment(&service, &slug, json!({"body": body}))
            .by(&bob)
            .send()
            .expect_status(201)
            .expect_json("/comment/body", body);
        created.expect(
            created.at("/comment/id").is_i64(),
            "expected comment.id to be an integer",
        )
    });
    second.expect(
        second.at("/comment/id") != first.at("/comment/id"),
        "expected a different ID than the first comment's",
    );
}

#[test]
fn comments_are_listed_oldest_first() {
    let (service, alice, bob, slug) = set_up(Service::shared());
    let other = create_article(&service, &bob, &service.unique("Other"), &[]);
    expect_comments(&service, &slug, "before the first comment", &[]);
    next_millisecond();
    let created = comment(&service, &slug, json!({"body": "Thanks!"}))
        .by(&bob)
        .send()
        .expect_status(201)
        .expect_json("/comment/body", "Thanks!")
        .expect_json("/comment/author/username", bob.username.as_str())
        .expect_json("/comment/author/bio", Value::Null)
        .expect_json("/comment/author/image", Value::Null)
        .expect_json("/comment/author/following", false);
    expect_never_updated(&created, "/comment");
    let earlier = read(&service, &url(&other), "");
    created
        .expect(
            created.at("/comment/id").is_i64(),
            "expected comment.id to be an integer",
        )
        .expect(
            timestamp(&created, "/comment/createdAt") > timestamp(&earlier, "/article/createdAt"),
            "expected createdAt to be the time of the comment, with milliseconds",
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
    .expect_json("/comments/1/author/username", alice.username.as_str());
}

#[test]
fn every_comment_is_listed_exactly_as_it_was_sent() {
    let (service, _, bob, slug) = set_up(Service::shared());
    let mut bodies: Vec<_> = (0..24).map(|number| number.to_string()).collect();
    bodies.extend([" <b>Café</b>\n", "Twice", "Twice"].map(String::from));
    let bodies: Vec<_> = bodies.iter().map(String::as_str).collect();
    for body in &bodies {
        create_comment(&service, &bob, &slug, body);
    }
    expect_comments(&service, &slug, "with many comments", &bodies);
}

#[test]
fn deleting_a_comment_leaves_the_others() {
    let (service, _, bob, slug) = set_up(Service::shared());
    let ids = ["Once", "Twice", "Twice"].map(|body| create_comment(&service, &bob, &slug, body));
    delete_comment(&service, &slug, &ids[2])
        .by(&bob)
        .send()
        .expect_status(204);
    expect_comments(
        &service,
        &slug,
        "after one of two equal comments was deleted",
        &["Once", "Twice"],
    );
}

#[track_caller]
fn send_invalid_comments(service: &Service, author: &User, slug: &str) {
    for fields in [
        json!({"body": ""}),
        json!({"body": " \n"}),
        json!({"body": null}),
        json!({"body": 7}),
        json!({}),
        Value::Null,
    ] {
        let about = format!("with the comment {fields}");
        comment(service, slug, fields)
            .by(author)
            .about(&about)
            .send()
            .expect_error(422, "body");
    }
}

#[test]
fn an_invalid_comment_is_422() {
    let (service, _, bob, slug) = set_up(Service::shared());
    send_invalid_comments(&service, &bob, &slug);
}

#[test]
fn an_invalid_comment_is_not_stored() {
    let (service, _, bob, slug) = set_up(Service::shared());
    send_invalid_comments(&service, &bob, &slug);
    expect_comments(&service, &slug, "after rejected comments", &[]);
}

#[test]
fn a_new_title_moves_the_article_to_a_new_slug() {
    let (service, alice, bob, slug) = set_up(Service::shared());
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
    for path in [url(&slug), comments_url(&slug)] {
        service
            .get(&path)
            .about("with the old slug")
            .send()
            .expect_error(404, "article");
    }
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
    .expect_json("/article/author/username", bob.username.as_str());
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
    let mut slug = moved;
    for title in [
        "???",
        "Crème/brûlée",
        "Query plans in depth",
        "QUERY plans in depth",
    ] {
        let (moved, response) = retitle(&slug, title);
        let is_allowed = |c| matches!(c, 'a'..='z' | '0'..='9' | '-');
        response.expect(
            moved.chars().all(is_allowed),
            "expected a slug with only a-z, 0-9 and -",
        );
        read(&service, &url(&moved), "with the new slug").expect_json("/article/title", title);
        slug = moved;
    }
    let (moved, response) = retitle(&slug, "Query plans");
    response.expect(moved != slug, "expected a new slug for a shortened title");
}

#[test]
fn slugs_stay_unique_after_a_deletion() {
    let (service, alice, _, first) = set_up(Service::shared());
    let publish = || create_article(&service, &alice, &title(&service), &[]);
    let mut slugs = vec![first, publish(), publish()];
    for index in [1, 0] {
        service
            .delete(&url(&slugs.remove(index)))
            .by(&alice)
            .send()
            .expect_status(204);
        let slug = publish();
        if slugs.contains(&slug) {
            service.fail("after a deletion, a new article got the slug of an existing one");
        }
        slugs.push(slug);
    }
}

/// Deletes a new article, and checks that its comments and its unused tags go with it.
fn expect_cascading_delete(service: &Service, alice: &User, bob: &User) {
    let kept = create_article(service, alice, "Kept", &["sql"]);
    let earlier = earlier_tags(service);
    create_comment(service, bob, &kept, "Stays");
    let slug = create_article(service, alice, "Draft", &["sql", "draft"]);
    create_comment(service, bob, &slug, "Goes");
    service
        .delete(&url(&slug))
        .by(alice)
        .send()
        .expect_status(204);
    for request in [
        service.get(&url(&slug)),
        service.get(&comments_url(&slug)),
        service.delete(&url(&slug)).by(alice),
    ] {
        request
            .about("after the article was deleted")
            .send()
            .expect_error(404, "article");
    }
    expect_new_tags(service, &earlier, "after a deletion", &[]);
    let about = "for a new article with a deleted article's title";
    let slug = create_article(service, alice, "Draft", &[]);
    expect_tags(&read(service, &url(&slug), about), "/article/tagList", &[]);
    expect_comments(service, &slug, about, &[]);
    expect_comments(
        service,
        &kept,
        "after another article was deleted",
        &["Stays"],
    );
}

#[test]
fn deleting_an_article_deletes_its_comments_and_unused_tags() {
    let (service, alice, bob, _) = set_up(Service::shared());
    expect_cascading_delete(&service, &alice, &bob);
}

#[test]
fn only_the_author_may_edit_or_delete() {
    let (service, alice, bob, slug) = set_up(Service::shared());
    let carol = register(&service, "carol");
    create_article(&service, &bob, &service.unique("Other"), &[]);
    let ids = ["One", "Two", "Three"].map(|body| create_comment(&service, &bob, &slug, body));
    let own = create_comment(&service, &carol, &slug, "Four");
    let original = read(&service, &url(&slug), "");
    let fields = json!({"title": "Mine", "body": "Mine", "tagList": []});
    for request in [
        edit(&service, &slug, fields),
        edit(&service, &slug, json!({"tagList": ["mine"]})),
        edit(&service, &slug, json!({})),
        service.delete(&url(&slug)),
    ] {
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
    expect_unchanged(&service, &slug, &original, "after forbidden requests");
    expect_comments(
        &service,
        &slug,
        "after forbidden requests",
        &["One", "Two", "Three", "Four"],
    );
    delete_comment(&service, &slug, &own)
        .by(&carol)
        .send()
        .expect_status(204);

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
    let (service, alice, _, slug) = set_up(Service::shared());
    let id = create_comment(&service, &alice, &slug, "Mine");
    user_update(
        &service,
        &alice,
        json!({"username": service.unique("alicia")}),
    )
    .send()
    .expect_status(200);
    let newcomer = register_with(
        &service,
        with(
            unique_user(&service, "newcomer"),
            "username",
            alice.username.as_str(),
        ),
    );
    expect_comments(&service, &slug, "after its author was renamed", &["Mine"])
        .expect_json("/comments/0/author/username", service.unique("alicia"));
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
    let (service, alice, bob, slug) = set_up(Service::shared());
    let other = create_article(&service, &bob, &service.unique("Other"), &[]);
    let id = create_comment(&service, &bob, &slug, "Thanks!");
    for user in [&bob, &alice] {
        let about = format!("as {}, through another article", user.username);
        delete_comment(&service, &other, &id)
            .by(user)
            .about(&about)
            .send()
            .expect_error(404, "comment");
    }
    for unknown in [
        "99999",
        "first",
        "-1",
        "%C2%B2",
        "4294967296",
        "9223372036854775808",
        "99999999999999999999",
    ] {
        delete_comment(&service, &slug, unknown)
            .by(&bob)
            .send()
            .expect_error(404, "comment");
    }
    let request = delete_comment(&service, &slug, &format!("{id}x"));
    if request.by(&bob).send().status() != 404 {
        service.fail("deleting a comment with a letter after its ID: expected status 404");
    }
    delete_comment(&service, "unknown", &id)
        .by(&bob)
        .send()
        .expect_error(404, "article");
    expect_comments(&service, &slug, "after rejected deletions", &["Thanks!"]);
}

#[test]
fn errors_are_reported_in_the_order_401_404_403_422() {
    let (service, alice, bob, slug) = set_up(Service::shared());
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
    delete_comment(&service, "unknown", "first")
        .by(&bob)
        .send()
        .expect_error(404, "article");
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
    let (service, alice, bob, slug) = set_up(Launch::new().env("TZ", "JST-9").start());
    let before = SystemTime::now();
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
    let edited = read(&service, &url(&slug), "after a restart").expect_json("/article/body", "New");
    expect_current_time(&edited, "/article/updatedAt", before);
    service
        .get(&url(&deleted))
        .about("after a deletion and a restart")
        .send()
        .expect_error(404, "article");
    create_comment(&service, &bob, &slug, "Three");
    let comments = expect_comments(&service, &slug, "after a restart", &["Two", "Three"]);
    expect_current_time(&comments, "/comments/0/createdAt", before);
    // A setting that was only made during the migration is lost in a restart.
    expect_cascading_delete(&service, &alice, &bob);
}
