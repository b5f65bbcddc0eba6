//! This file gives the review away. Don't read it until you have finished.
//!
//! A blocker's function returns `false`, without any details, while its defect is untouched. Once you
//! have started to fix the defect, the remaining checks fail with the usual report.

use conduit_api::{
    Authenticate, ExpectError, article_fields, create_article, create_comment, new_article,
    register,
};
use http_tests::{Request, Service, json};

use crate::{create_private, edit, expect_hidden};

pub const BLOCKERS: &[fn() -> bool] = &[blocker_1, blocker_2, blocker_3];

fn blocker_1() -> bool {
    let service = Service::shared();
    let [ada, bob] = ["ada", "bob"].map(|name| register(&service, name));
    let slug = create_article(&service, &ada, "Diary", &[]);
    let path = format!("/api/articles/{slug}");
    let comments = format!("{path}/comments");
    let [by_ada, by_bob] = [&ada, &bob].map(|user| create_comment(&service, user, &slug, "Hi"));
    edit(&service, &ada, &path, json!({"private": true})).expect_status(200);
    if service.get(&comments).send().status() == 200 {
        return false;
    }
    let (valid, blank) = (
        json!({"comment": {"body": "Hi"}}),
        json!({"comment": {"body": ""}}),
    );
    for (method, id, body) in [
        ("GET", String::new(), &valid),
        ("POST", String::new(), &valid),
        ("POST", String::new(), &blank),
        ("DELETE", format!("/{by_bob}"), &valid),
        ("DELETE", format!("/{by_ada}"), &valid),
        ("DELETE", "/999999".into(), &valid),
    ] {
        for user in [None, Some(&bob)] {
            expect_hidden(
                &service,
                user,
                method,
                &path,
                &format!("/comments{id}"),
                body,
            );
        }
    }
    service
        .get(&comments)
        .token("invalid")
        .send()
        .expect_error(401, "token");

    let as_author = |request: Request| request.by(&ada).about("as the author").send();
    let list = as_author(service.get(&comments)).expect_status(200);
    list.expect(
        list.array("/comments").len() == 2,
        "expected the two comments from before",
    );
    as_author(service.post(&comments).json(valid)).expect_status(201);
    as_author(service.delete(&format!("{comments}/{by_ada}"))).expect_status(204);
    edit(&service, &ada, &path, json!({"private": false})).expect_status(200);
    let list = service
        .get(&comments)
        .about("once the article is public again")
        .send()
        .expect_status(200);
    list.expect(list.array("/comments").len() == 2, "expected two comments");
    true
}

fn blocker_2() -> bool {
    let service = Service::shared();
    let ada = register(&service, "ada");
    let private = create_private(&service, &ada, &[]);
    let edited = edit(&service, &ada, &private, json!({"body": "More"})).expect_status(200);
    if edited.at("/article/private") == false {
        return false;
    }
    service
        .get(&private)
        .about("as a guest, after an edit")
        .send()
        .expect_error(404, "article");
    let public = format!(
        "/api/articles/{}",
        create_article(&service, &ada, "Looms", &[])
    );
    for (path, is_private) in [(private, true), (public, false)] {
        for fields in [
            json!({"description": "New"}),
            json!({"tagList": ["notes"]}),
            json!({"private": is_private}),
            json!({"title": "Notes", "description": "New", "body": "More", "tagList": []}),
        ] {
            edit(&service, &ada, &path, fields)
                .expect_status(200)
                .expect_json("/article/private", is_private)
                .expect_json("/article/description", "New");
        }
    }
    let path = create_private(&service, &ada, &["kept"]);
    edit(&service, &ada, &path, json!({"private": false}))
        .expect_status(200)
        .expect_json("/article/private", false)
        .expect_json("/article/tagList", json!(["kept"]));
    true
}

fn blocker_3() -> bool {
    let service = Service::shared();
    let [ada, bob] = ["ada", "bob"].map(|name| register(&service, name));
    let everything = || service.get("/api/articles?limit=1");
    let earlier = everything().send().expect_status(200);
    let earlier = earlier.at("/articlesCount").as_u64().unwrap_or_default();
    let slugs = ["Drafts", "Looms", "Gears"]
        .map(|title| create_article(&service, &ada, title, &["counted"]));
    for slug in &slugs {
        let favorite = service.post(&format!("/api/articles/{slug}/favorite"));
        favorite.by(&bob).send().expect_status(200);
    }
    let drafts = format!("/api/articles/{}", slugs[0]);
    edit(&service, &ada, &drafts, json!({"private": true})).expect_status(200);
    create_private(&service, &ada, &["counted"]);
    service
        .post(&format!("/api/profiles/{}/follow", ada.username))
        .by(&bob)
        .send()
        .expect_status(200);
    let list = |query: &str| service.get(&format!("/api/articles?{query}&limit=1"));
    let feed = || service.get("/api/articles/feed?limit=1").by(&bob);
    if list("tag=counted")
        .send()
        .expect_status(200)
        .at("/articlesCount")
        == 4
    {
        return false;
    }
    let expect = |request: Request, count: u64, title: &str| {
        let response = request.send().expect_status(200);
        response.expect_json("/articles/0/title", title);
        let message = "expected articlesCount to be the number of matches that this viewer may see";
        response.expect(response.at("/articlesCount") == count, message);
    };
    let (by_ada, liked) = (
        format!("author={}", ada.username),
        format!("favorited={}", bob.username),
    );
    for (request, others, own, first) in [
        (list("tag=counted"), 2, 4, "Diary"),
        (list(&by_ada), 2, 4, "Diary"),
        (list(&liked), 2, 3, "Gears"),
        (everything(), earlier + 2, earlier + 4, "Diary"),
    ] {
        expect(request.clone().about("as a guest"), others, "Gears");
        expect(
            request.clone().by(&bob).about("as another user"),
            others,
            "Gears",
        );
        expect(request.by(&ada).about("as the author"), own, first);
    }
    expect(feed(), 2, "Gears");
    expect(list("tag=counted&offset=1"), 2, "Looms");
    let past_the_end = list("tag=counted&offset=2").send().expect_status(200);
    past_the_end
        .expect_json("/articles", json!([]))
        .expect_json("/articlesCount", 2);

    // The count has to cover more than the largest page.
    for number in 0..101 {
        let fields = article_fields(&format!("Part {number}"), &[]);
        new_article(&service, &ada, fields)
            .send()
            .expect_status(201);
    }
    expect(list(&by_ada).about("as a guest"), 103, "Part 100");
    expect(feed(), 103, "Part 100");
    true
}
