mod articles;
mod crashes;
mod races;

use std::array;
use std::collections::BTreeSet;

use articles::{
    created, expect_count, expect_retry, is_complete, publish, publish_with_exact_key,
    versioned_article,
};
use conduit_api::{
    Authenticate, ExpectError, article_fields, create_article, new_article, register, registration,
    unique_user, user_update, with,
};
use crashes::{CRASHES, WRITERS, crash_during};
use http_tests::{Service, json};
use races::{
    CLIENTS, ROUNDS, comment, contested, edit, expect_all, expect_one_winner, many_rounds, race,
    slugs,
};

#[test]
fn a_retry_returns_the_same_article() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    let fields = json!({"title": "On a train", "description": "d", "body": "b"});
    let request = publish(&service, &alice, "7f3a", fields);
    let slug = created(request.clone(), "with a new key");
    expect_retry(request.clone(), "as a retry", &slug)
        .expect_json("/article/title", "On a train")
        .expect_json("/article/body", "b");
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
        let request = publish_with_exact_key(&service, user, key, fields())
            .about("with a key that is new for this user");
        let response = request.send().expect_status(201);
        let slug = response.capture("/article/slug", "SLUG");
        response.expect(
            !slugs.contains(&slug),
            "expected a new article, got an earlier one",
        );
        slugs.push(slug);
    }
    for ((user, key), slug) in keys.into_iter().zip(&slugs) {
        expect_retry(
            publish_with_exact_key(&service, user, key, fields()),
            "as a retry",
            slug,
        );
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
            publish_with_exact_key(&service, user, key, fields()),
            "as a retry after another article was deleted",
            slug,
        );
    }
    expect_count(&service, &bob, "after one key", 1);
}

#[test]
fn a_used_key_with_another_title_is_422() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    let request = |title: &str| {
        let fields = json!({"title": title, "description": "d", "body": "b"});
        publish(&service, &alice, "9c1e", fields)
    };

    created(request("On a boat"), "with a new key");
    request("On a bus")
        .about("with a used key and another title")
        .send()
        .expect_error(422, "idempotency_key");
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
    // Each user is another chance in every round, and keeps the others waiting for the write lock.
    let users: [_; CLIENTS / 2] = array::from_fn(|pair| register(&service, &format!("user{pair}")));
    let articles = users.each_ref().map(|user| {
        let slug = create_article(&service, user, "Contested", &[]);
        format!("/api/articles/{slug}")
    });
    for (paths, object, fields) in [
        (
            users.each_ref().map(|_| "/api/user"),
            "user",
            ["bio", "image"],
        ),
        (
            articles.each_ref().map(String::as_str),
            "article",
            ["description", "body"],
        ),
    ] {
        let about = "during an update of another field";
        let update = |client: usize, value: &str| {
            let request = service.put(paths[client / 2]).by(&users[client / 2]);
            let body = json!({object: {fields[client % 2]: value}});
            request.json(body).about(about)
        };
        let expect_both = |pair: usize, value: &str| {
            let response = service
                .get(paths[pair])
                .by(&users[pair])
                .about("after concurrent updates of two fields")
                .send()
                .expect_status(200);
            let kept = fields.map(|field| response.at(&format!("/{object}/{field}")) == value);
            response.expect(
                kept == [true; 2],
                "expected both changes, but one update undid the other",
            );
        };
        // A service that loads the row before it reads the body now has a stale copy.
        let pending = update(0, "held").send_partly(1);
        expect_all(&[update(1, "held").send(), pending.finish()], 200);
        expect_both(0, "held");
        for round in many_rounds() {
            let value = format!("round {round}");
            expect_all(&race(&service, about, |client| update(client, &value)), 200);
            for pair in 0..users.len() {
                expect_both(pair, &value);
            }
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

#[test]
fn a_crash_never_loses_or_tears_a_new_article() {
    let service = Service::start();
    let alice = register(&service, "alice");
    let name = |crash, writer, number| format!("{crash}-{writer}-{number}");
    let request = |name: &str| publish(&service, &alice, name, versioned_article(name, name));
    let mut total = 0;
    for crash in 0..CRASHES {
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
    for crash in 0..CRASHES {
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
