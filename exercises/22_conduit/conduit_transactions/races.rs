//! Requests that arrive at the same time.

use std::array;
use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use blackbox::{Database, Request, Response, Service, Value, json};
use conduit_api::{
    Authenticate, ExpectError, User, article_fields, create_article, new_article, register,
    registration, unique_user, user_update, with,
};

use crate::{created, expect_count, expect_retry, is_complete, publish, versioned_article};

/// The number of requests that are released at the same moment.
const CLIENTS: usize = 8;

/// The number of times that each race is run.
const ROUNDS: usize = 4;

/// Returns the rounds of a race whose window may be only microseconds long. A slow service gets
/// fewer, because its windows are longer.
fn many_rounds() -> impl Iterator<Item = usize> {
    let start = Instant::now();
    // With a database server, the window is a whole round trip.
    let rounds = if Database::is_provided() { ROUNDS } else { 100 };
    (0..rounds).take_while(move |&round| round < 20 || start.elapsed() < Duration::from_secs(1))
}

/// Sends `request(0)` to `request(CLIENTS - 1)` at the same moment.
fn race<'a>(
    service: &'a Service,
    about: &str,
    request: impl Fn(usize) -> Request<'a>,
) -> Vec<Response> {
    service.checkpoint();
    Request::send_together(
        (0..CLIENTS)
            .map(|client| request(client).about(about))
            .collect(),
    )
}

/// Returns the different slugs in the responses, all of which must be 201.
#[track_caller]
fn slugs(responses: &[Response]) -> BTreeSet<String> {
    let slug = |response: &Response| response.expect_status(201).string("/article/slug").into();
    responses.iter().map(slug).collect()
}

/// Checks that one response has the status `success`, and that all others are this error.
#[track_caller]
fn expect_one_winner(
    service: &Service,
    responses: &[Response],
    success: u16,
    (status, key): (u16, &str),
) {
    let (winners, losers): (Vec<_>, Vec<_>) = responses
        .iter()
        .partition(|response| response.status() == success);
    for response in losers {
        response.expect_error(status, key);
    }
    if winners.len() != 1 {
        service.fail(&format!(
            "expected exactly one of the concurrent requests to get {success}"
        ));
    }
}

#[track_caller]
fn expect_all(responses: &[Response], status: u16) {
    for response in responses {
        response.expect_status(status);
    }
}

/// Returns the username or email that the clients compete for. Half of them use uppercase.
fn contested(service: &Service, field: &str, round: usize, client: usize) -> Value {
    let name = ["shared", "SHARED"][client % 2];
    unique_user(service, &format!("{name}{round}"))[field].clone()
}

fn edit<'a>(service: &'a Service, author: &User, slug: &str, fields: Value) -> Request<'a> {
    service
        .put(&format!("/api/articles/{slug}"))
        .by(author)
        .json(json!({"article": fields}))
}

fn comment<'a>(service: &'a Service, author: &User, slug: &str) -> Request<'a> {
    service
        .post(&format!("/api/articles/{slug}/comments"))
        .by(author)
        .json(json!({"comment": {"body": "Hi"}}))
}

#[test]
fn concurrent_retries_create_one_article() {
    let service = Service::shared();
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
    expect_count(&service, &alice, "after concurrent retries", ROUNDS);
}

#[test]
fn retries_create_one_article_while_other_clients_write() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    let request = |key: usize| {
        publish(
            &service,
            &alice,
            &format!("key-{key}"),
            article_fields(&format!("Pair {key}"), &[]),
        )
    };
    let first = created(request(0), "with a new key");
    // Each key is one chance to get between a lookup and an insert, so pairs give the most chances.
    let mut keys = 1;
    for _ in many_rounds() {
        let responses = race(&service, "with one key from two clients", |client| {
            request(keys + client / 2)
        });
        if responses.chunks(2).any(|pair| slugs(pair).len() > 1) {
            service.fail("concurrent requests with the same key got different articles");
        }
        keys += CLIENTS / 2;
    }
    let page = service
        .get(&format!("/api/articles?author={}&limit=1", alice.username))
        .about("after concurrent retries")
        .send()
        .expect_status(200);
    page.expect(
        *page.at("/articlesCount") == keys,
        "expected exactly one article for each key",
    );
    expect_retry(request(0), "as a retry after many other keys", &first);
}

#[test]
fn one_of_several_articles_with_the_same_key_wins() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    for round in 0..ROUNDS {
        let responses = race(&service, "with one key and different articles", |client| {
            publish(
                &service,
                &alice,
                &format!("key-{round}"),
                article_fields(&format!("Rival {client}"), &[]),
            )
        });
        expect_one_winner(&service, &responses, 201, (422, "idempotency_key"));
    }
    expect_count(
        &service,
        &alice,
        "after concurrent requests with one key",
        ROUNDS,
    );
}

#[test]
fn one_of_several_concurrent_registrations_wins() {
    let service = Service::shared();
    for round in 0..ROUNDS {
        let field = ["username", "email"][round % 2];
        let responses = race(
            &service,
            &format!("with one {field} from several clients"),
            |client| {
                let fields = unique_user(&service, &format!("user{round}-{client}"));
                registration(
                    &service,
                    with(fields, field, contested(&service, field, round, client)),
                )
            },
        );
        expect_one_winner(&service, &responses, 201, (409, field));
    }
}

#[test]
fn concurrent_articles_with_one_title_get_different_slugs() {
    let service = Service::shared();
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
    for user in &users {
        expect_count(
            &service,
            user,
            "after concurrent articles",
            ROUNDS * CLIENTS / 2,
        );
    }
}

#[test]
fn concurrent_favorites_count_once_per_user() {
    let service = Service::shared();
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
fn concurrent_follows_all_succeed() {
    let service = Service::shared();
    let users = ["alice", "bob"].map(|name| register(&service, name));
    for method in ["POST", "DELETE"].repeat(ROUNDS) {
        for response in race(&service, "from several clients", |_| {
            service
                .request(
                    method,
                    &format!("/api/profiles/{}/follow", users[0].username),
                )
                .by(&users[1])
        }) {
            response
                .expect_status(200)
                .expect_json("/profile/following", method == "POST");
        }
    }
}

#[test]
fn one_of_several_concurrent_renames_wins() {
    let service = Service::shared();
    let users: [_; CLIENTS] = array::from_fn(|client| register(&service, &format!("user{client}")));
    for (round, field) in ["username", "email"].repeat(ROUNDS).into_iter().enumerate() {
        let responses = race(
            &service,
            "with one username or email from several users",
            |client| {
                user_update(
                    &service,
                    &users[client],
                    json!({field: contested(&service, field, round, client)}),
                )
            },
        );
        expect_one_winner(&service, &responses, 200, (409, field));
    }
}

#[test]
fn concurrent_edits_to_one_title_get_different_slugs() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    let mut current: Vec<_> = (0..CLIENTS)
        .map(|client| create_article(&service, &alice, &format!("Draft {client}"), &[]))
        .collect();
    for round in 0..ROUNDS {
        let responses = race(&service, "with one title for several articles", |client| {
            edit(
                &service,
                &alice,
                &current[client],
                json!({"title": format!("Final {round}")}),
            )
        });
        current = responses
            .iter()
            .map(|response| response.expect_status(200).capture("/article/slug", "SLUG"))
            .collect();
        if BTreeSet::from_iter(&current).len() < CLIENTS {
            service.fail("concurrent edits with the same title got the same slug");
        }
    }
}

#[test]
fn concurrent_updates_of_different_fields_are_all_kept() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    let slug = create_article(&service, &alice, "Contested", &[]);
    let article = format!("/api/articles/{slug}");
    for (path, object, fields) in [
        ("/api/user", "user", ["bio", "image"]),
        (&article, "article", ["description", "body"]),
    ] {
        let updates = |value: &str| {
            fields.map(|field| {
                service
                    .put(path)
                    .by(&alice)
                    .json(json!({object: {field: value}}))
                    .about("during an update of another field")
            })
        };
        let expect_both = |value: &str| {
            let response = service
                .get(path)
                .by(&alice)
                .about("after concurrent updates of two fields")
                .send()
                .expect_status(200);
            let has_both = fields
                .iter()
                .all(|field| response.json()[object][field] == value);
            response.expect(
                has_both,
                "expected both changes, but one update undid the other",
            );
        };
        // A service that loads the row before it reads the body now has a stale copy.
        let [slow, quick] = updates("held");
        let pending = slow.send_partly(1);
        expect_all(&[quick.send(), pending.finish()], 200);
        expect_both("held");
        for round in 0..4 * ROUNDS {
            service.checkpoint();
            expect_all(
                &Request::send_together(updates(&round.to_string()).to_vec()),
                200,
            );
            expect_both(&round.to_string());
        }
    }
}

#[test]
fn nobody_sees_a_mixture_of_concurrent_edits() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    let slug = created(
        new_article(&service, &alice, versioned_article("Mixed", "new")),
        "with ten tags",
    );
    let read = service.get(&format!("/api/articles/{slug}"));
    for round in 0..ROUNDS {
        let mut responses = race(&service, "during concurrent edits", |client| {
            match client % 2 {
                0 => edit(
                    &service,
                    &alice,
                    &slug,
                    versioned_article("Mixed", &format!("{round}-{client}")),
                ),
                _ => read.clone(),
            }
        });
        responses.push(read.clone().about("after concurrent edits").send());
        for response in responses {
            response.expect_status(200).expect(
                is_complete(response.at("/article")),
                "expected the description and all of the tags to come from the same edit",
            );
        }
    }
}

#[test]
fn concurrent_comments_are_all_kept_and_deleted_once() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    for round in 0..ROUNDS {
        let slug = create_article(&service, &alice, &format!("Debate {round}"), &[]);
        let path = format!("/api/articles/{slug}/comments");
        let responses = race(&service, "from several clients", |_| {
            comment(&service, &alice, &slug)
        });
        let ids: Vec<_> = responses
            .iter()
            .map(|response| response.expect_status(201).capture("/comment/id", "ID"))
            .collect();
        let list = service
            .get(&path)
            .about("after concurrent comments")
            .send()
            .expect_status(200);
        list.expect(
            list.array("/comments").len() == CLIENTS && BTreeSet::from_iter(&ids).len() == CLIENTS,
            "expected every comment to be there, and to have been given its own ID",
        );
        let responses = race(&service, "from several clients", |_| {
            service.delete(&format!("{path}/{}", ids[0])).by(&alice)
        });
        expect_one_winner(&service, &responses, 204, (404, "comment"));
    }
}

#[test]
fn a_write_during_a_deletion_succeeds_or_gets_404() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    for round in 0..2 * ROUNDS {
        let slug = create_article(&service, &alice, &format!("Doomed {round}"), &[]);
        let path = format!("/api/articles/{slug}");
        let mut requests = [
            (service.delete(&path).by(&alice), 204),
            (comment(&service, &alice, &slug), 201),
            (service.post(&format!("{path}/favorite")).by(&alice), 200),
            (
                edit(&service, &alice, &slug, json!({"tagList": ["doomed"]})),
                200,
            ),
        ];
        requests.rotate_left(round % 4);
        let responses = race(&service, "while the article is being deleted", |client| {
            requests[client % 4].0.clone()
        });
        let mut deletions = Vec::new();
        for (response, &(_, success)) in responses.into_iter().zip(requests.iter().cycle()) {
            if success == 204 {
                deletions.push(response);
            } else if response.status() != success {
                response.expect_error(404, "article");
            }
        }
        expect_one_winner(&service, &deletions, 204, (404, "article"));
    }
    expect_count(&service, &alice, "after all articles were deleted", 0);
}
