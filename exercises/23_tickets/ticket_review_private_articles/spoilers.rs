//! This file gives the review away. Don't read it until you have finished.
//!
//! Each function returns `false`, without any details, while its defect is untouched. Once you have
//! started to fix the defect, the remaining checks fail with the usual report.

use blackbox::{Service, json};
use conduit_api::{Authenticate, ExpectError, create_article, create_comment, register};

use crate::{create_private, edit};

pub fn blocker_1() -> bool {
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
    service
        .get(&comments)
        .about("as a guest")
        .send()
        .expect_error(404, "article");
    let requests = |id: &str| {
        [
            service.get(&comments),
            service
                .post(&comments)
                .json(json!({"comment": {"body": "Hi"}})),
            service.delete(&format!("{comments}/{id}")),
        ]
    };
    for request in requests(&by_bob) {
        request
            .by(&bob)
            .about("as another user")
            .send()
            .expect_error(404, "article");
    }
    for (request, status) in requests(&by_ada).into_iter().zip([200, 201, 204]) {
        request
            .by(&ada)
            .about("as the author")
            .send()
            .expect_status(status);
    }
    true
}

pub fn blocker_2() -> bool {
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
        edit(
            &service,
            &ada,
            &path,
            json!({"title": "Notes", "tagList": []}),
        )
        .expect_status(200)
        .expect_json("/article/private", is_private);
    }
    true
}

pub fn blocker_3() -> bool {
    let service = Service::shared();
    let [ada, bob] = ["ada", "bob"].map(|name| register(&service, name));
    for title in ["Looms", "Gears"] {
        create_article(&service, &ada, title, &["counted"]);
    }
    create_private(&service, &ada, &["counted"]);
    service
        .post(&format!("/api/profiles/{}/follow", ada.username))
        .by(&bob)
        .send()
        .expect_status(200);
    let list = || service.get("/api/articles?tag=counted&limit=1");
    if list().send().expect_status(200).at("/articlesCount") == 3 {
        return false;
    }
    for (request, count, title) in [
        (list().about("as a guest"), 2, "Gears"),
        (list().by(&bob).about("as another user"), 2, "Gears"),
        (list().by(&ada).about("as the author"), 3, "Diary"),
        (service.get("/api/articles/feed").by(&bob), 2, "Gears"),
    ] {
        request
            .send()
            .expect_status(200)
            .expect_json("/articlesCount", count)
            .expect_json("/articles/0/title", title);
    }
    true
}
