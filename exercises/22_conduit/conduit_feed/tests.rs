mod migrations;

use conduit_api::{
    Authenticate, ExpectError, UnreadableArticle, User, create_article, next_millisecond, register,
    user_update,
};
use http_tests::{Database, Request, Response, Service, json, project_dir};

fn set_up(service: Service) -> (Service, [User; 3]) {
    let users = ["alice", "bob", "carol"].map(|name| register(&service, name));
    (service, users)
}

fn list<'a>(service: &'a Service, query: &str) -> Request<'a> {
    service.get(format!("/api/articles?{query}").trim_end_matches('?'))
}

fn feed<'a>(service: &'a Service, user: &User, query: &str) -> Request<'a> {
    let request = service.get(format!("/api/articles/feed?{query}").trim_end_matches('?'));
    request.by(user).about(&format!("as {}", user.username))
}

#[track_caller]
fn follow(service: &Service, user: &User, name: &str) {
    let name = service.unique(name);
    service
        .post(&format!("/api/profiles/{name}/follow"))
        .by(user)
        .send()
        .expect_status(200);
}

#[track_caller]
fn favorite(service: &Service, user: &User, slug: &str) {
    service
        .post(&format!("/api/articles/{slug}/favorite"))
        .by(user)
        .send()
        .expect_status(200);
}

/// Sends the request, and checks the titles on the page and `articlesCount`.
#[track_caller]
fn expect_page(request: Request<'_>, expected: &[&str], total: usize) -> Response {
    let response = request.send().expect_status(200);
    let articles = response.array("/articles").iter();
    let titles: Vec<&str> = articles
        .map(|article| article["title"].as_str().unwrap_or_default())
        .collect();
    let message = format!(
        "expected the titles [{}], got [{}]",
        expected.join(" "),
        titles.join(" ")
    );
    response
        .expect(titles == expected, &message)
        .expect_json("/articlesCount", total)
}

#[test]
fn articles_are_listed_newest_first() {
    let (service, [alice, bob, _]) = set_up(Service::start());
    expect_page(list(&service, ""), &[], 0).expect_content_type("application/json");
    let oldest = create_article(&service, &alice, "One", &["sql", "go"]);
    let deleted = create_article(&service, &bob, "Two", &[]);
    create_article(&service, &alice, "Three", &[]);
    expect_page(list(&service, ""), &["Three", "Two", "One"], 3);

    let edit = service
        .put(&format!("/api/articles/{oldest}"))
        .json(json!({"article": {"title": "First"}}));
    edit.by(&alice).send().expect_status(200);
    service
        .delete(&format!("/api/articles/{deleted}"))
        .by(&bob)
        .send()
        .expect_status(204);
    create_article(&service, &bob, "Four", &[]);
    expect_page(
        list(&service, "").about("after an edit and a deletion"),
        &["Four", "Three", "First"],
        3,
    );
}

#[test]
fn limit_and_offset_select_a_page() {
    let (service, [alice, ..]) = set_up(Service::start());
    for (title, tags) in [("One", &["sql"][..]), ("Two", &[]), ("Three", &["sql"])] {
        create_article(&service, &alice, title, tags);
    }
    expect_page(list(&service, "limit=2"), &["Three", "Two"], 3);
    expect_page(list(&service, "limit=2&offset=2"), &["One"], 3);
    expect_page(list(&service, "offset=1&limit=1"), &["Two"], 3);
    expect_page(
        list(&service, "offset=0&page=2"),
        &["Three", "Two", "One"],
        3,
    );
    for query in ["offset=3", "offset=65536", "offset=1000000000"] {
        expect_page(list(&service, query), &[], 3);
    }
    expect_page(
        list(&service, "follower_id=1&title=One&sort=asc&flag"),
        &["Three", "Two", "One"],
        3,
    );
}

#[test]
fn a_page_has_20_articles_by_default() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    for number in 0..21 {
        create_article(&service, &alice, &format!("Page {number}"), &[]);
    }

    let page = list(&service, "").send().expect_status(200);
    page.expect(page.array("/articles").len() == 20, "expected 20 articles");
}

#[test]
fn pages_of_the_feed_and_of_filters_keep_the_total() {
    let (service, [alice, bob, _]) = set_up(Service::shared());
    let tag = service.unique("sql");
    create_article(&service, &alice, "One", &[&tag]);
    create_article(&service, &alice, "Two", &[]);
    create_article(&service, &alice, "Three", &[&tag]);
    follow(&service, &bob, "alice");

    expect_page(feed(&service, &bob, "limit=1"), &["Three"], 3);
    for query in ["offset=3", "offset=65536", "offset=1000000000"] {
        expect_page(feed(&service, &bob, query), &[], 3);
    }

    let query = format!("tag={tag}&author={}&offset=1", alice.username);
    expect_page(list(&service, &query), &["One"], 2);
}

#[test]
fn a_long_feed_is_paginated_like_the_list() {
    let (service, [alice, bob, _]) = set_up(Service::start());
    follow(&service, &bob, "alice");
    // Neither the titles nor the slugs sort in the order of creation.
    let titles: Vec<String> = (0..22)
        .map(|number| (number * 7 % 22).to_string())
        .collect();
    for title in titles.iter().rev() {
        create_article(&service, &alice, title, &["sql", "go"]);
    }
    let titles: Vec<&str> = titles.iter().map(String::as_str).collect();
    for (query, range) in [
        ("", 0..20),
        ("offset=1", 1..21),
        ("offset=20", 20..22),
        ("limit=100", 0..22),
    ] {
        expect_page(list(&service, query), &titles[range.clone()], 22);
        expect_page(feed(&service, &bob, query), &titles[range], 22);
    }

    // Filters and counts also have to cover the articles beyond the largest page.
    for number in 22..102 {
        create_article(&service, &alice, &number.to_string(), &[]);
    }
    expect_page(
        list(&service, "tag=sql&limit=2&offset=20"),
        &titles[20..],
        22,
    );
    expect_page(list(&service, "offset=100"), &titles[20..], 102);
    expect_page(feed(&service, &bob, "offset=100"), &titles[20..], 102);
    let page = list(&service, "limit=100").send().expect_status(200);
    page.expect(
        page.array("/articles").len() == 100,
        "expected 100 articles",
    );
}

/// A number that doesn't fit in 64 bits.
const HUGE: &str = "99999999999999999999";

/// Checks that the endpoint rejects each query with an invalid `limit` or `offset`.
#[track_caller]
fn expect_page_validation<'a>(endpoint: impl Fn(&str) -> Request<'a>) {
    for (name, values) in [
        (
            "limit",
            &[
                "0",
                "101",
                "-1",
                "ten",
                "1.5",
                "5x",
                "%C2%B2",
                "",
                "4294967297",
                HUGE,
            ][..],
        ),
        ("offset", &["-1", "ten", "1.5", "5x", "%C2%B2", ""]),
    ] {
        for value in values {
            endpoint(&format!("{name}={value}"))
                .send()
                .expect_error(422, name);
        }
    }
    endpoint("limit=0&offset=-1")
        .send()
        .expect_errors(422, &["limit", "offset"]);
}

#[test]
fn the_feed_rejects_an_invalid_limit_or_offset() {
    let (service, [alice, bob, _]) = set_up(Service::shared());
    follow(&service, &bob, "alice");
    create_article(&service, &alice, "One", &[]);
    expect_page_validation(|query| feed(&service, &bob, query));
}

#[test]
fn an_invalid_limit_or_offset_is_422() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    create_article(&service, &alice, "One", &[]);
    expect_page_validation(|query| list(&service, query));

    for offset in ["4294967296", HUGE] {
        let response = list(&service, &format!("offset={offset}")).send();
        let is_empty = || response.status() == 200 && response.array("/articles").is_empty();
        response.expect(
            response.status() == 422 || is_empty(),
            "expected an empty page or status 422",
        );
    }
}

#[test]
fn an_entry_is_the_article_without_its_body() {
    let (service, [alice, bob, _]) = set_up(Service::shared());
    let slug = create_article(&service, &alice, "One", &["sql", "a, b"]);
    favorite(&service, &bob, &slug);
    follow(&service, &bob, "alice");

    let page = list(&service, "").by(&bob).about("as bob").send();
    let single = service
        .get(&format!("/api/articles/{slug}"))
        .by(&bob)
        .send();
    expect_entry(&page.expect_status(200), 0, &single.expect_status(200));
}

#[test]
fn the_feed_and_the_filters_return_the_same_entries() {
    let (service, [alice, bob, carol]) = set_up(Service::shared());
    user_update(&service, &alice, json!({"bio": "Writer"}))
        .send()
        .expect_status(200);
    let tag = service.unique("sql");
    let one = create_article(&service, &alice, "One", &[&tag, "a, b"]);
    let two = create_article(&service, &carol, "Two", &[]);
    favorite(&service, &bob, &one);
    favorite(&service, &carol, &one);
    favorite(&service, &carol, &two);
    follow(&service, &bob, "alice");
    follow(&service, &carol, "bob");
    next_millisecond();
    let edit = service
        .put(&format!("/api/articles/{one}"))
        .json(json!({"article": {"description": "Long ".repeat(60)}}));
    edit.by(&alice).send().expect_status(200);
    let carols = format!("favorited={}", carol.username);
    let as_bob = |query: &str| list(&service, query).by(&bob).about("as bob");
    let views = [
        (
            list(&service, "").about("without a token"),
            None,
            vec![&two, &one],
        ),
        (as_bob(""), Some(&bob), vec![&two, &one]),
        (as_bob(&format!("tag={tag}")), Some(&bob), vec![&one]),
        (as_bob(&carols), Some(&bob), vec![&two, &one]),
        (
            list(&service, &carols).about("without a token"),
            None,
            vec![&two, &one],
        ),
        (
            as_bob(&format!("author={}", alice.username)),
            Some(&bob),
            vec![&one],
        ),
        (feed(&service, &bob, ""), Some(&bob), vec![&one]),
    ];
    for (request, viewer, slugs) in views {
        let page = request.send().expect_status(200);
        for (index, slug) in slugs.into_iter().enumerate() {
            let mut single = service.get(&format!("/api/articles/{slug}"));
            if let Some(user) = viewer {
                single = single.by(user);
            }
            expect_entry(&page, index, &single.send().expect_status(200));
        }
    }
}

/// Compares an entry of a list with the response for the single article.
#[track_caller]
fn expect_entry(page: &Response, index: usize, single: &Response) {
    let entry = format!("/articles/{index}");
    for name in [
        "title",
        "slug",
        "description",
        "favorited",
        "favoritesCount",
        "author/username",
        "author/bio",
        "author/image",
        "author/following",
    ] {
        page.expect_json(
            &format!("{entry}/{name}"),
            single.at(&format!("/article/{name}")).clone(),
        );
    }
    for name in ["createdAt", "updatedAt"] {
        let is_same = page.at(&format!("{entry}/{name}")) == single.at(&format!("/article/{name}"));
        page.expect(
            is_same,
            &format!("expected the same {name} as in the single article"),
        );
    }
    let (tags, all) = (
        page.array(&format!("{entry}/tagList")),
        single.array("/article/tagList"),
    );
    let has_all = tags.len() == all.len() && all.iter().all(|tag| tags.contains(tag));
    page.expect(
        has_all,
        "expected each article's tagList to have all of its tags, once each",
    )
    .expect(
        page.at(&entry).get("body").is_none(),
        "expected the articles to have no body",
    );
    page.expect(
        !page.text().contains("@example.com"),
        "expected no email address",
    );
}

#[test]
fn the_tag_filter_selects_and_counts_the_articles_with_that_tag() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    let tag = service.unique("sql");
    create_article(&service, &alice, "One", &[&tag]);
    create_article(&service, &alice, "Two", &[&tag.to_uppercase()]);
    create_article(&service, &alice, "Three", &[&tag, "go"]);

    let page = expect_page(list(&service, &format!("tag={tag}")), &["Three", "One"], 2);
    page.expect(
        page.array("/articles/0/tagList").len() == 2,
        "expected the article's tagList to have all of its tags",
    );
    expect_page(list(&service, &format!("tag={tag}&offset=2")), &[], 2);
    for query in ["tag=%25", "tag=%27"] {
        expect_page(list(&service, query), &[], 0);
    }
}

#[test]
fn filters_work_alone_and_in_every_combination() {
    let (service, [alice, bob, carol]) = set_up(Service::shared());
    // There is one article for each subset of the three filters, and its title says which ones match.
    let titles = ["taf", "none", "t", "af", "a", "tf", "f", "ta"];
    for title in titles.into_iter().rev() {
        let author = if title.contains('a') { &alice } else { &bob };
        let tag = if title.contains('t') { "sql" } else { "go" };
        let slug = create_article(&service, author, title, &["all", &service.unique(tag)]);
        favorite(&service, &bob, &slug);
        if title.contains('f') {
            favorite(&service, &carol, &slug);
        }
    }
    let filters = [
        ('t', format!("tag={}", service.unique("sql"))),
        ('a', format!("author={}", alice.username)),
        ('f', format!("favorited={}", carol.username)),
    ];
    for letters in ["t", "a", "f", "ta", "tf", "af", "taf"] {
        let chosen = filters
            .iter()
            .filter(|(letter, _)| letters.contains(*letter));
        let query = chosen
            .map(|(_, filter)| filter.as_str())
            .collect::<Vec<_>>()
            .join("&");
        let mut expected = titles.to_vec();
        expected.retain(|title| letters.chars().all(|letter| title.contains(letter)));
        expect_page(list(&service, &query), &expected, expected.len());
        let second: Vec<&str> = expected.iter().copied().skip(1).take(1).collect();
        expect_page(
            list(&service, &format!("{query}&limit=1&offset=1")),
            &second,
            expected.len(),
        );
    }
}

#[test]
fn favorites_and_edits_do_not_change_the_order() {
    let (service, [alice, bob, _]) = set_up(Service::shared());
    let [one, two, three] =
        ["One", "Two", "Three"].map(|title| create_article(&service, &alice, title, &[]));
    let tag = service.unique("late");
    for slug in [&two, &three, &one] {
        favorite(&service, &bob, slug);
        let edit = service
            .put(&format!("/api/articles/{slug}"))
            .json(json!({"article": {"tagList": [tag]}}));
        edit.by(&alice).send().expect_status(200);
    }
    follow(&service, &bob, "alice");
    let favorites = list(&service, &format!("favorited={}", bob.username));
    for request in [
        favorites.clone(),
        list(&service, &format!("tag={tag}")),
        list(&service, &format!("author={}", alice.username)),
        feed(&service, &bob, ""),
    ] {
        expect_page(request, &["Three", "Two", "One"], 3);
    }
    service
        .delete(&format!("/api/articles/{two}/favorite"))
        .by(&bob)
        .send()
        .expect_status(200);
    expect_page(
        favorites.about("after a favorite was removed"),
        &["Three", "One"],
        2,
    );
    service
        .delete(&format!("/api/articles/{one}"))
        .by(&alice)
        .send()
        .expect_status(204);
    expect_page(
        feed(&service, &bob, "").about("after a deletion"),
        &["Three", "Two"],
        2,
    );
}

#[test]
fn a_filter_matches_whole_tags_and_current_usernames() {
    let (service, [alice, bob, _]) = set_up(Service::start());
    let slug = create_article(&service, &alice, "One", &["sql"]);
    create_article(&service, &bob, "Two", &["sqlite", "SQL"]);
    favorite(&service, &bob, &slug);
    for query in ["tag=sql", "author=ALICE", "favorited=Bob"] {
        expect_page(list(&service, query), &["One"], 1);
    }
    for query in [
        "tag=sq",
        "tag=rust",
        "author=ali",
        "author=nobody",
        "author=carol",
        "favorited=nobody",
        "favorited=alice",
        "tag=sql&author=nobody",
        "tag=sql&favorited=nobody",
        "tag=rust&author=alice",
        "tag=sql,sqlite",
        "tag=sql%20",
    ] {
        expect_page(list(&service, query), &[], 0);
    }
    expect_page(list(&service, "tag=SQL"), &["Two"], 1);
    user_update(&service, &alice, json!({"username": "Alicia"}))
        .send()
        .expect_status(200);
    expect_page(
        list(&service, "author=alicia").about("after a rename"),
        &["One"],
        1,
    );
    expect_page(
        list(&service, "author=alice").about("after a rename"),
        &[],
        0,
    );
}

#[test]
fn filter_values_are_url_decoded() {
    let (service, [alice, ..]) = set_up(Service::shared());
    create_article(
        &service,
        &alice,
        "One",
        &[
            "c++", "web dev", "café", "a&b=c", "%41", "a,c", " c ", "a?b",
        ],
    );
    create_article(&service, &alice, "Two", &["c", "a", "A"]);
    for tag in [
        "c%2B%2B",
        "web%20dev",
        "web+dev",
        "caf%C3%A9",
        "a%26b%3Dc",
        "%2541",
        "a%2Cc",
        "+c+",
        "a?b",
    ] {
        expect_page(list(&service, &format!("tag={tag}")), &["One"], 1);
    }
}

#[test]
fn filter_values_are_data_and_not_sql() {
    let (service, [alice, bob, _]) = set_up(Service::shared());
    let slug = create_article(&service, &alice, "One", &[&alice.username, "it's"]);
    favorite(&service, &alice, &slug);
    create_article(&service, &bob, "Two", &[]);
    // Decoded, these are: '   ' OR '1'='1   " OR ""="   alice' --   %   al_ce
    let values = [
        "%27",
        "%27+OR+%271%27%3D%271",
        "%22+OR+%22%22%3D%22",
        &format!("{}%27+--", alice.username),
        "%25",
        &service.unique("al_ce"),
    ];
    for name in ["tag", "author", "favorited"] {
        for value in values {
            expect_page(list(&service, &format!("{name}={value}")), &[], 0);
        }
    }
    expect_page(list(&service, "tag=it%27s"), &["One"], 1);
}

#[test]
fn the_feed_has_the_articles_of_followed_authors() {
    let (service, [alice, bob, carol]) = set_up(Service::shared());
    let dave = register(&service, "dave");
    for (author, title) in [(&alice, "A1"), (&carol, "C1"), (&bob, "B1"), (&dave, "D1")] {
        create_article(&service, author, title, &[]);
    }
    expect_page(feed(&service, &bob, ""), &[], 0);
    for (user, name) in [
        (&bob, "alice"),
        (&bob, "carol"),
        (&dave, "bob"),
        (&carol, "alice"),
        (&alice, "dave"),
    ] {
        follow(&service, user, name);
    }
    create_article(&service, &alice, "A2", &[]);
    expect_page(feed(&service, &bob, ""), &["A2", "C1", "A1"], 3);
    expect_page(feed(&service, &bob, "limit=1&offset=1"), &["C1"], 3);
    expect_page(feed(&service, &dave, ""), &["B1"], 1);
    for filter in [
        "tag=sql",
        &format!("author={}", alice.username),
        &format!("favorited={}", bob.username),
    ] {
        let request =
            feed(&service, &bob, filter).about("as bob, with a filter that the feed must ignore");
        expect_page(request, &["A2", "C1", "A1"], 3);
    }
    service
        .delete(&format!("/api/profiles/{}/follow", alice.username))
        .by(&bob)
        .send()
        .expect_status(200);
    expect_page(
        feed(&service, &bob, "").about("after an unfollow"),
        &["C1"],
        1,
    );
}

#[test]
fn the_feed_needs_a_valid_token() {
    let service = Service::shared();
    service
        .get("/api/articles/feed")
        .about("without a token")
        .send()
        .expect_error(401, "token");
    service
        .get("/api/articles/feed")
        .token("invalid")
        .about("with an invalid token")
        .send()
        .expect_error(401, "token");
}

#[test]
fn the_list_rejects_an_invalid_token() {
    let service = Service::shared();
    list(&service, "")
        .token("invalid")
        .about("with an invalid token")
        .send()
        .expect_error(401, "token");
}

#[test]
fn finally_a_page_does_not_fetch_every_article() {
    // With PostgreSQL, `conduit_queries` counts the rows instead.
    if Database::is_provided() {
        return;
    }

    // The oldest article matches every filter, but is far from the first page.
    let (service, [alice, bob, _]) = set_up(Service::start());
    follow(&service, &bob, "alice");
    let oldest = UnreadableArticle::publish(&service, &alice, &["sql"]);
    favorite(&service, &bob, &oldest.slug);
    for number in 2..=25 {
        let slug = create_article(&service, &alice, &number.to_string(), &["sql"]);
        favorite(&service, &bob, &slug);
    }
    oldest.damage(&service);

    let fails = |path: &&str| {
        let response = service.get(path).by(&bob).try_send();
        !response.is_some_and(|page| page.status() == 200 && *page.at("/articlesCount") == 25)
    };
    let paths = [
        "/api/articles?limit=2",
        "/api/articles?limit=2&tag=sql",
        "/api/articles?limit=2&author=alice",
        "/api/articles?limit=2&favorited=bob",
        "/api/articles?limit=2&tag=sql&author=alice&favorited=bob",
        "/api/articles/feed?limit=2",
    ];
    if let Some(path) = paths.into_iter().find(fails) {
        // The service's log would suggest fixing the damaged row instead of the query.
        drop(service);
        println!("GET {path}");
        panic!(
            "a page with the newest 2 of 25 articles also fetched the oldest one, which this test \
             had made unreadable"
        );
    }
}

#[test]
fn finally_each_migration_has_its_own_number() {
    if let Some([first, second]) = migrations::with_the_same_number(&project_dir()) {
        println!("Same number: {first} and {second}");
        panic!(
            "two migrations have the same number, so a database that has run one of them may skip \
             the other"
        );
    }
}
