mod overlap;
mod site;

use std::thread;
use std::time::{Duration, Instant};

use conduit_api::{
    Authenticate, ExpectError, User, article_fields, create_article, create_comment, new_article,
    register, user_update,
};
use conduit_system::races::Races;
use conduit_system::routes::{Samples, Write};
use conduit_system::{article_path, edit, expect_status_despite};
use fault_injection::hold::nth;
use fault_injection::redis::{self, Fault};
use http_tests::{Launch, Request, json, poll};
use site::{NOT_CACHED, Replica, Site, expect_fresh, print_list, redis_url};

#[test]
fn an_invalid_ttl_or_timeout_is_a_configuration_error() {
    for variable in ["CACHE_TTL_SECONDS", "REDIS_TIMEOUT_MS"] {
        for value in ["0", "soon"] {
            let launch = Launch::new().env(variable, value);
            launch.expect_config_error(variable, &format!("with {variable}={value}"));
        }
    }
}

#[test]
fn a_repeated_anonymous_read_runs_no_sql() {
    let Site {
        a,
        b,
        database,
        slug,
        ..
    } = &Site::start();
    let first = a.read(slug, "for the first time");
    for replica in [a, b] {
        replica.expect_hit(slug, NOT_CACHED, || a.warm(slug));
        let cached = replica
            .read(slug, "from the cache")
            .expect_content_type("application/json");
        cached.expect(
            cached.json() == first.json(),
            "expected the same article as before",
        );
    }

    let bob = register(&b.service, "bob");
    let other = create_article(&b.service, &bob, "Vacuum", &[]);
    a.expect_hit(
        slug,
        "a write to bob's article or profile evicted alice's article from the cache",
        || {
            a.warm(slug);
            b.edit(&bob, &other, json!({"body": "New"}));
            create_comment(&b.service, &bob, &other, "Thanks!");
            b.send(
                "POST",
                &format!("/api/articles/{other}/favorite"),
                &bob,
                200,
            );
            b.update_user(&bob, json!({"bio": "Writer"}));
        },
    );

    redis::flush(&redis_url(database));
    if a.is_hit(slug) {
        a.service
            .fail("the article is still cached after Redis lost its data. Is it in memory?");
    }
    a.expect_hit(
        slug,
        "the article isn't cached again after Redis lost its data",
        || a.warm(slug),
    );
}

#[test]
fn favorited_and_following_are_never_shared_between_users() {
    let Site {
        a, b, alice, slug, ..
    } = &Site::start();
    let bob = register(&a.service, "bob");
    a.send("POST", "/api/profiles/alice/follow", &bob, 200);
    a.send("POST", &format!("/api/articles/{slug}/favorite"), &bob, 200);
    let viewers = [
        Some(&bob),
        Some(&bob),
        None,
        None,
        Some(&bob),
        Some(alice),
        None,
    ];
    for (viewer, replica) in viewers.into_iter().zip([a, b].into_iter().cycle()) {
        let request = match viewer {
            Some(user) => replica
                .get(slug)
                .by(user)
                .about(&format!("as {}", user.username)),
            None => replica.get(slug).about("without a token"),
        };
        let is_bob = viewer.is_some_and(|user| user.username == "bob");
        let response = request.send().expect_status(200);
        response
            .expect_json("/article/favorited", is_bob)
            .expect_json("/article/author/following", is_bob)
            .expect_json("/article/favoritesCount", 1);
    }
    let request = a.get(slug).token("invalid").about("with an invalid token");
    request.send().expect_error(401, "token");
}

#[test]
fn edits_favorites_and_comments_are_visible_on_both_replicas() {
    let site = Site::start();
    let Site {
        a, b, alice, slug, ..
    } = &site;
    let bob = register(&b.service, "bob");
    site.expect_visible("after an edit", "body", "New", || {
        b.edit(alice, slug, json!({"body": "New"}));
    });
    site.expect_visible(
        "after a change of tags",
        "tagList",
        json!(["redis"]),
        || {
            b.edit(alice, slug, json!({"tagList": ["redis"]}));
        },
    );
    site.expect_visible(
        "after a change of description",
        "description",
        "New",
        || {
            b.edit(alice, slug, json!({"description": "New"}));
        },
    );
    let favorite = |method| b.send(method, &format!("/api/articles/{slug}/favorite"), &bob, 200);
    site.expect_visible("after a favorite", "favoritesCount", 1, || favorite("POST"));
    site.expect_visible("after an unfavorite", "favoritesCount", 0, || {
        favorite("DELETE")
    });
    let mut id = String::new();
    site.expect_visible("after a comment", "commentsCount", 1, || {
        id = create_comment(&b.service, &bob, slug, "Thanks!");
    });
    site.expect_visible("after a comment was deleted", "commentsCount", 0, || {
        b.send(
            "DELETE",
            &format!("/api/articles/{slug}/comments/{id}"),
            &bob,
            204,
        );
    });

    let expect_missing = |slug: &str, about| {
        for replica in [a, b] {
            replica
                .get(slug)
                .about(about)
                .send()
                .expect_error(404, "article");
        }
    };
    a.warm(slug);
    let renamed = b.edit(alice, slug, json!({"title": "Vacuum"}));
    let renamed = renamed.capture("/article/slug", "NEW_SLUG");
    expect_missing(slug, "after a change of title");
    a.warm(&renamed);
    b.send("DELETE", &format!("/api/articles/{renamed}"), alice, 204);
    expect_missing(&renamed, "after the article was deleted");

    // Unless slugs have a random suffix, these writes reuse the two slugs that were just 404.
    let published = create_article(&b.service, alice, "Query plans", &[]);
    a.read(&published, "after it was published again");
    let renamed = b.edit(alice, &published, json!({"title": "Vacuum"}));
    a.read(
        &renamed.capture("/article/slug", "NEW_SLUG"),
        "after it was renamed again",
    );
}

#[test]
fn a_profile_update_is_visible_in_all_of_the_authors_articles() {
    let site = Site::start();
    let Site { a, b, alice, .. } = &site;
    // With the first one, these are more than the largest page holds.
    let slugs: Vec<String> = (1..=100)
        .map(|number| create_article(&a.service, alice, &format!("Part {number}"), &[]))
        .collect();
    let others = [&slugs[50], &slugs[99]];
    for (field, value) in [
        ("bio", json!("Writer")),
        ("image", json!("https://example.com/alice.png")),
        ("username", json!("alicia")),
        ("username", json!("Alicia")),
        ("bio", json!(null)),
        ("image", json!(null)),
    ] {
        let about = format!("after the author of 101 articles changed her {field}");
        others.iter().for_each(|slug| a.warm(slug));
        site.expect_visible(&about, &format!("author/{field}"), value.clone(), || {
            b.update_user(alice, json!({field: value}));
        });
        for slug in others {
            a.read(slug, &about)
                .expect_json(&format!("/article/author/{field}"), value.clone());
        }
    }
}

#[test]
fn a_slow_read_does_not_cache_what_a_write_has_replaced() {
    overlap::pause_reads(&Site::start());
}

#[test]
fn a_read_during_a_slow_write_does_not_leave_a_stale_entry() {
    let writes = Write::TO_AN_ARTICLE.into_iter();
    read_during(writes.filter(|write| *write != Write::UpdateProfile));
}

#[test]
fn a_read_during_a_slow_profile_update_does_not_leave_a_stale_entry() {
    read_during([Write::UpdateProfile]);
}

/// Every read ends before the write continues, so it's enough to invalidate at the right time.
fn read_during(writes: impl IntoIterator<Item = Write>) {
    let site = &Site::start();
    let samples = Samples::new(&site.b.service);
    for write in writes {
        site.b.service.checkpoint();
        let slug = samples.article();
        overlap::read_at_every_step(site, &slug, samples.write_to(write, &slug), write.name());
    }
}

#[test]
fn a_write_is_visible_under_a_slug_that_appears_while_it_runs() {
    let races = Races::in_one_process();
    let service = races.services().0;
    let samples = Samples::new(service);
    let publish_and_cache = |request: Request<'_>, status| {
        let slug = request
            .send()
            .expect_status(status)
            .capture("/article/slug", "NEW_SLUG");
        for _ in 0..2 {
            service.get(&article_path(&slug)).send().expect_status(200);
        }
        slug
    };
    for write in Write::TO_AN_ARTICLE
        .into_iter()
        .filter(|write| *write != Write::Delete)
    {
        for pause in races.pauses() {
            let slug = samples.article();
            let case = samples.write_to(write, &slug);
            let rename = edit(service, &samples.author, &slug, json!({"title": "Renamed"}));
            let (response, renamed) =
                races.overtake(pause, case.request, || publish_and_cache(rename, 200));
            let Some(slug) = renamed else { break };
            if response.status() != 404 {
                response.expect_status(case.status);
                let about = format!("after {} overlapped a change of title", write.name());
                expect_fresh(service, &slug, &about);
            }
        }
    }
    for pause in races.pauses() {
        let update = user_update(
            service,
            &samples.author,
            json!({"bio": format!("Round {pause}")}),
        );
        let publish = new_article(service, &samples.author, article_fields("New", &[]));
        let (response, published) =
            races.overtake(pause, update, || publish_and_cache(publish, 201));
        response.expect_status(200);
        let Some(slug) = published else { break };
        expect_fresh(
            service,
            &slug,
            "after a profile update overlapped its publication",
        );
    }
}

#[test]
fn a_lost_connection_does_not_leave_a_wrong_entry() {
    let (replica, alice) = Replica::start_with_working_cache();
    let Replica {
        service,
        postgres,
        redis,
        ..
    } = &replica;
    let new_round = || {
        service.checkpoint();
        create_article(service, &alice, "Vacuum", &["sql"])
    };
    postgres.sweep(|round| {
        let slug = new_round();
        let (response, lost) = round.run(|| replica.get(&slug).send());
        expect_status_despite(service, lost.as_deref(), &response, 200);
        expect_fresh(service, &slug, "after a cache miss");
    });
    postgres.sweep(|round| {
        let slug = new_round();
        replica.warm(&slug);
        let update = user_update(
            service,
            &alice,
            json!({"bio": format!("Bio {}", round.index())}),
        );
        let (response, lost) = round.run(|| update.send());
        if expect_status_despite(service, lost.as_deref(), &response, 200) {
            expect_fresh(service, &slug, "after an acknowledged profile update");
        }
    });
    let url = redis_url(&service.database().expect("the replica has a database"));
    for index in 0..20 {
        let slug = new_round();
        let cut = redis.cut_command(nth(index));
        let response = replica.get(&slug).about("with an empty cache").send();
        let Some(command) = cut.finish() else { break };
        service.note(&format!(
            "During that request, the test closed the Redis connection before `{command}`."
        ));
        response
            .expect_status(200)
            .expect_json("/article/slug", slug);
        expect_expiring_keys(&replica, &url);
    }
}

#[track_caller]
fn expect_expiring_keys(replica: &Replica, redis_url: &str) {
    let keys = redis::keys_without_expiry(redis_url);
    if !keys.is_empty() {
        print_list("Keys without an expiry", &keys);
        replica.service.fail("Redis has a key that never expires");
    }
}

#[test]
fn entries_expire_even_if_they_are_read_constantly() {
    let site = Site::start_with(Launch::new().env("CACHE_TTL_SECONDS", "1"));
    let Site {
        a, b, alice, slug, ..
    } = &site;
    a.warm(slug);
    a.edit(alice, slug, json!({"body": "Old"}));
    a.update_user(alice, json!({"bio": "Writer"}));
    a.warm(slug);
    a.get("missing").send().expect_error(404, "article");
    expect_expiring_keys(a, &redis_url(&site.database));

    b.redis.set_fault(Some(Fault::Down));
    b.service.note("Replica B can no longer reach Redis.");
    b.edit(alice, slug, json!({"body": "New"}));
    let acknowledged = Instant::now();
    poll(Duration::from_secs(60), || {
        let has_expired = acknowledged.elapsed() > Duration::from_secs(2);
        let response = a.read(slug, "two seconds after an edit, with CACHE_TTL_SECONDS=1");
        if has_expired {
            response.expect_json("/article/body", "New");
        }
        (response.at("/article/body") == "New").then_some(())
    });
}

/// Checks reads and writes during `fault`, and that the cache is used again afterward.
#[track_caller]
fn expect_to_survive(replica: &Replica, alice: &User, fault: Fault) {
    let service = &replica.service;
    let about = match fault {
        Fault::Down => "while Redis is down",
        Fault::Unresponsive => "while Redis doesn't respond",
        Fault::Errors => "while Redis returns errors",
    };
    let slug = create_article(service, alice, &format!("Before {fault:?}"), &[]);
    replica.warm(&slug);
    replica.redis.set_fault(Some(fault));
    service.note(&format!("The next requests are sent {about}."));

    let path = format!("/api/articles/{slug}");
    let edit = service.put(&path).json(json!({"article": {"body": "New"}}));
    let update = user_update(service, alice, json!({"bio": about}));
    for request in [service.get("/health"), edit.by(alice), update] {
        request.about(about).send().expect_status(200);
    }
    replica
        .read(&slug, about)
        .expect_json("/article/body", "New");

    // Each attempt has a new article, because the outage may have left an old one locked.
    replica.redis.set_fault(None);
    service.note("Redis is back.");
    let mut attempts = 0;
    let recovered = poll(Duration::from_secs(10), || {
        thread::sleep(Duration::from_millis(20 * attempts));
        attempts += 1;
        let slug = create_article(service, alice, &format!("After {fault:?} {attempts}"), &[]);
        replica.warm(&slug);
        replica.is_hit(&slug).then_some(())
    });
    if recovered.is_none() {
        service.fail("the cache isn't used after Redis has come back");
    }
}

#[test]
fn the_service_starts_without_redis_and_uses_it_once_it_is_up() {
    let (replica, alice) = Replica::start_with_working_cache();
    replica.redis.set_fault(Some(Fault::Down));
    replica.service.note("Redis is down.");
    replica.service.restart();
    expect_to_survive(&replica, &alice, Fault::Down);
}

#[test]
fn requests_succeed_when_redis_crashes_or_returns_errors() {
    let (replica, alice) = Replica::start_with_working_cache();
    expect_to_survive(&replica, &alice, Fault::Down);
    expect_to_survive(&replica, &alice, Fault::Errors);

    replica.service.checkpoint();
    let cases = Samples::new(&replica.service).all();
    replica.redis.set_fault(Some(Fault::Errors));
    replica.service.note("Redis returns errors from here on.");
    for case in cases {
        case.send("while Redis returns errors");
    }
}

#[test]
fn requests_succeed_when_redis_stops_responding() {
    let (replica, alice) = Replica::start_with_working_cache();
    let impatient = replica.launch.clone().env("REDIS_TIMEOUT_MS", "100");
    replica.service.restart_with(impatient);
    expect_to_survive(&replica, &alice, Fault::Unresponsive);
}

#[test]
#[ignore]
fn serve_until_stopped() {
    conduit_system::serve(conduit_system::Layout::TwoReplicas);
}
