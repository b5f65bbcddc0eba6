use std::collections::BTreeSet;
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

use blackbox::{Request, Response, Service, Signal, Value, concurrently, json};
use conduit_api::{
    Authenticate, ExpectError, User, article_fields, create_article, new_article, register,
    registration, user_fields, with,
};

/// The number of requests that are released at the same moment.
const CLIENTS: usize = 8;

/// The number of times that each race is run.
const ROUNDS: usize = 4;

/// The number of clients that are writing when the service is killed.
const WRITERS: usize = 4;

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
fn expect_count(service: &Service, about: &str, expected: usize) {
    let response = service
        .get("/api/articles")
        .about(about)
        .send()
        .expect_status(200);
    let is_right = *response.at("/articlesCount") == expected;
    response.expect(
        is_right,
        &format!("expected articlesCount to be {expected}"),
    );
}

/// Sends `request(0)` to `request(CLIENTS - 1)` at the same moment.
fn race<'a>(
    service: &'a Service,
    about: &str,
    request: impl Fn(usize) -> Request<'a> + Sync,
) -> Vec<Response> {
    service.note(&format!(
        "The test sent the next {CLIENTS} requests at the same moment."
    ));
    concurrently(CLIENTS, |client| request(client).about(about).send())
}

/// Returns the different slugs in the responses, all of which must be 201.
#[track_caller]
fn slugs(responses: &[Response]) -> BTreeSet<String> {
    let slug = |response: &Response| response.expect_status(201).string("/article/slug").into();
    responses.iter().map(slug).collect()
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

/// Returns the numbers of the crashes to cause. Only some crashes land in the middle of a write, so
/// it takes many. A service that is slow to start gets fewer.
fn crashes() -> impl Iterator<Item = u64> {
    let start = Instant::now();
    (0..30).take_while(move |&crash| crash < 15 || start.elapsed() < Duration::from_secs(4))
}

/// Has each writer send `request(writer, 0)`, `request(writer, 1)` and so on, kills the service in
/// the meantime, and restarts it. Returns how many of each writer's requests were acknowledged.
fn crash_during<'a>(
    service: &'a Service,
    crash: u64,
    status: u16,
    request: impl Fn(usize, usize) -> Request<'a> + Sync,
) -> Vec<usize> {
    if crash == 0 {
        service.note(&format!(
            "Before each kill, {WRITERS} clients kept sending requests like these."
        ));
    }
    let (progress, first_response) = mpsc::channel();
    let responses = thread::scope(|scope| {
        scope.spawn(move || {
            first_response.recv().ok();
            // The delay varies, so that the kill lands in different phases of a request.
            thread::sleep(Duration::from_micros(1000 + crash * 370 % 2000));
            service.signal(Signal::Kill);
        });
        // The writers own the sender, so the killer also wakes up if they all give up or panic.
        concurrently(WRITERS, move |writer| {
            let send = |number| {
                request(writer, number)
                    .about("while other clients write")
                    .try_send()
            };
            let responses = (0..)
                .map_while(send)
                .inspect(|_| progress.send(()).unwrap_or_default());
            responses.collect::<Vec<Response>>()
        })
    });
    if responses.iter().all(Vec::is_empty) {
        service.fail("the service didn't respond to any of the concurrent writes");
    }
    for response in responses.iter().flatten() {
        response.expect_status(status);
    }
    service.restart();
    responses.iter().map(Vec::len).collect()
}

#[test]
fn a_retry_returns_the_same_article() {
    let service = Service::start();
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
    let reordered = r#"{ "article": { "body": "b", "title": "On a train", "description": "d" } }"#;
    expect_retry(
        request.body("application/json", reordered),
        "as a retry with its fields in another order",
        &slug,
    );
    expect_count(&service, "after retries", 1);
}

#[test]
fn only_the_same_key_from_the_same_user_is_a_retry() {
    let service = Service::start();
    let (alice, bob) = (register(&service, "alice"), register(&service, "bob"));
    let fields = || article_fields("Hello", &["sql"]);
    let long = ["a", "b"].map(|end| "k".repeat(254) + end);
    let keys = [
        (&alice, "key"),
        (&bob, "key"),
        (&alice, "KEY"),
        (&alice, "1"),
        (&alice, "01"),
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
    expect_count(&service, "after seven keys and two requests without one", 9);
}

#[test]
fn a_used_key_with_a_different_article_is_422() {
    let service = Service::start();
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
    expect_count(&service, "after rejected requests", 1);
}

#[test]
fn a_rejected_request_does_not_use_up_its_key() {
    let service = Service::start();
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
    let request = |title| publish(&service, &alice, "key", article_fields(title, &[]));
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
    expect_count(&service, "after a key was used again", 2);
}

#[test]
fn concurrent_retries_create_one_article() {
    let service = Service::start();
    let alice = register(&service, "alice");
    for round in 0..ROUNDS {
        let request = publish(
            &service,
            &alice,
            &format!("key-{round}"),
            versioned_article("Hello", "v"),
        );
        let responses = race(&service, "with one key from several clients", |_| {
            request.clone()
        });
        if slugs(&responses).len() > 1 {
            service.fail("concurrent requests with the same key got different articles");
        }
        for response in responses {
            response.expect(
                is_complete(response.at("/article")),
                "expected all of the article's tags",
            );
        }
    }
    expect_count(&service, "after concurrent retries", ROUNDS);
}

#[test]
fn one_of_several_concurrent_registrations_wins() {
    let service = Service::start();
    for round in 0..ROUNDS {
        let field = ["username", "email"][round % 2];
        let shared = user_fields(&format!("shared{round}"))[field].clone();
        let responses = race(
            &service,
            &format!("with one {field} from several clients"),
            |client| {
                let fields = user_fields(&format!("user{round}-{client}"));
                registration(&service, with(fields, field, shared.clone()))
            },
        );
        let (winners, losers): (Vec<_>, Vec<_>) = responses
            .iter()
            .partition(|response| response.status() == 201);
        for response in losers {
            response.expect_error(409, field);
        }
        if winners.len() != 1 {
            service.fail("expected exactly one of the concurrent registrations to get 201");
        }
    }
}

#[test]
fn concurrent_articles_with_one_title_get_different_slugs() {
    let service = Service::start();
    let users = [register(&service, "alice"), register(&service, "bob")];
    for round in 0..ROUNDS {
        let fields = article_fields(&format!("Round {round}"), &[&format!("new-tag-{round}")]);
        let responses = race(&service, "with one title from several clients", |client| {
            new_article(&service, &users[client % 2], fields.clone())
        });
        if slugs(&responses).len() < CLIENTS {
            service.fail("concurrent articles with the same title got the same slug");
        }
    }
    expect_count(&service, "after concurrent articles", ROUNDS * CLIENTS);
}

#[test]
fn concurrent_favorites_count_once_per_user() {
    let service = Service::start();
    let users = ["alice", "bob", "carol", "dave"].map(|name| register(&service, name));
    for round in 0..ROUNDS {
        let slug = create_article(&service, &users[0], &format!("Round {round}"), &[]);
        let path = format!("/api/articles/{slug}");
        for (method, count) in [("POST", users.len()), ("DELETE", 0)] {
            let responses = race(&service, "from several clients", |client| {
                service
                    .request(method, &format!("{path}/favorite"))
                    .by(&users[client / 2])
            });
            for response in responses {
                response
                    .expect_status(200)
                    .expect_json("/article/favorited", method == "POST");
            }
            let response = service
                .get(&path)
                .about("after concurrent favorites")
                .send()
                .expect_status(200);
            let is_right = *response.at("/article/favoritesCount") == count;
            response.expect(is_right, &format!("expected favoritesCount to be {count}"));
        }
    }
}

#[test]
fn a_crash_never_loses_or_tears_a_new_article() {
    let service = Service::start();
    let alice = register(&service, "alice");
    let name = |crash, writer, number| format!("{crash}-{writer}-{number}");
    let request = |name: &str| publish(&service, &alice, name, versioned_article(name, name));
    let mut total = 0;
    for crash in crashes() {
        let counts = crash_during(&service, crash, 201, |writer, number| {
            request(&name(crash, writer, number))
        });
        let acknowledged: usize = counts.iter().sum();
        // The newest articles include the ones that the crash interrupted.
        let newest = service.get(&format!("/api/articles?limit={}", 2 * WRITERS));
        let page = newest.about("after kill -9").send().expect_status(200);
        let stored = page.at("/articlesCount").as_u64().unwrap_or_default() as usize;
        page.expect(
            page.array("/articles").iter().all(is_complete),
            "expected every article to have all of its tags",
        )
        .expect(
            stored >= total + acknowledged,
            "expected every article that was acknowledged with 201",
        );

        // A client that got no response can't know whether its article was stored, so it retries.
        for (writer, count) in counts.into_iter().enumerate() {
            let retry = request(&name(crash, writer, count)).about("as a retry after kill -9");
            let response = retry.send().expect_status(201);
            response.expect(
                is_complete(response.at("/article")),
                "expected all of the article's tags",
            );
        }
        total += acknowledged + WRITERS;
        let page = service
            .get("/api/articles?limit=1")
            .about("after kill -9 and retries")
            .send()
            .expect_status(200);
        page.expect(
            *page.at("/articlesCount") == total,
            "expected exactly one article for each key",
        );
    }
}

#[test]
fn a_crash_never_loses_or_tears_an_edit() {
    let service = Service::start();
    let alice = register(&service, "alice");
    let paths: Vec<String> = (0..WRITERS)
        .map(|writer| {
            let request = new_article(
                &service,
                &alice,
                versioned_article(&format!("Part {writer}"), "new"),
            );
            format!("/api/articles/{}", created(request, "with ten tags"))
        })
        .collect();
    for crash in crashes() {
        let version = |number| format!("{crash}-{number}");
        let counts = crash_during(&service, crash, 200, |writer, number| {
            let fields = versioned_article(&format!("Part {writer}"), &version(number));
            service
                .put(&paths[writer])
                .by(&alice)
                .json(json!({"article": fields}))
        });
        for (path, count) in paths.iter().zip(counts) {
            let response = service
                .get(path)
                .about("after kill -9 during edits")
                .send()
                .expect_status(200);
            response.expect(
                is_complete(response.at("/article")),
                "expected the description and all of the tags to come from the same edit",
            );
            // The edit that was in flight may or may not have been stored.
            let is_stored = |number| response.string("/article/description") == version(number);
            response.expect(
                count == 0 || is_stored(count - 1) || is_stored(count),
                "expected the last acknowledged edit to be there",
            );
        }
    }
}
