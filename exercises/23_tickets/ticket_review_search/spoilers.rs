//! This file gives the review away. Don't read it until you have finished.
//!
//! A blocker's function returns `false`, without any details, while its defect is untouched. Once you
//! have started to fix the defect, the remaining checks fail with the usual report.

use conduit_api::{Authenticate, ExpectError, article_fields, new_article, register, with};
use http_tests::Service;

use crate::{expect_titles, list, publish};

pub const BLOCKERS: &[fn() -> bool] = &[blocker_1, blocker_2, blocker_3];

fn blocker_1() -> bool {
    let service = Service::shared();
    if list(&service, "order=asc,email").status() == 200 {
        return false;
    }
    for order in [
        "asc,email",
        "desc,email",
        "asc+nulls+last",
        "asc%0A",
        "ascending",
        "-1+desc",
        "asc--",
        "desc%0A",
        "asc+",
        "ascdesc",
        "ASC",
        "sc",
        "",
    ] {
        for sort in [
            "",
            "sortBy=created&",
            "sortBy=title&",
            "sortBy=favorites&q=a&",
        ] {
            list(&service, &format!("{sort}order={order}")).expect_error(422, "order");
        }
    }
    true
}

fn blocker_2() -> bool {
    let service = Service::shared();
    let [ada, bob] = ["ada", "bob"].map(|name| register(&service, name));
    for author in [&ada, &bob] {
        publish(&service, author, "Flywheels", "Energy");
        publish(&service, author, "Inertia", "Flywheels");
        publish(&service, author, "Looms", "Weaving");
    }
    let query = format!("author={}&q=flywheel", ada.username);
    if list(&service, &query)
        .expect_status(200)
        .array("/articles")
        .len()
        > 2
    {
        return false;
    }
    expect_titles(&service, &query, &["Inertia", "Flywheels"]).expect_json("/articlesCount", 2);
    for query in ["tag=unused&q=flywheel", "favorited=nobody&q=flywheel"] {
        expect_titles(&service, query, &[]).expect_json("/articlesCount", 0);
    }

    // The matches are older than the largest page of articles that meet only one condition.
    let add = |author, title: &str, description: &str, tag| {
        let fields = with(article_fields(title, &[tag]), "description", description);
        new_article(&service, author, fields)
            .send()
            .expect_status(201)
    };
    for (title, description) in [
        ("Pulleys", "Lifting"),
        ("Cranes", "Pulleys"),
        ("A pulley", "One pulley"),
    ] {
        let slug = add(&ada, title, description, "hoists").capture("/article/slug", "SLUG");
        let favorite = service.post(&format!("/api/articles/{slug}/favorite"));
        favorite.by(&bob).send().expect_status(200);
    }
    for number in 0..101 {
        add(&bob, &format!("Pulley {number}"), "Pulleys", "other");
        add(&ada, &format!("Rope {number}"), "Ropes", "hoists");
    }
    let (author, favorited) = (
        format!("author={}", ada.username),
        format!("favorited={}", bob.username),
    );
    let all = format!("tag=hoists&{author}&{favorited}");
    for filter in ["tag=hoists", &author, &favorited, &all] {
        for (page, titles) in [
            ("limit=2", ["A pulley", "Cranes"]),
            ("sortBy=title&offset=1", ["Cranes", "A pulley"]),
        ] {
            let query = format!("{filter}&q=pulley&{page}");
            expect_titles(&service, &query, &titles).expect_json("/articlesCount", 3);
        }
    }
    expect_titles(&service, "q=pulley&limit=1", &["Pulley 100"]).expect_json("/articlesCount", 104);
    true
}

fn blocker_3() -> bool {
    let service = Service::shared();
    let ada = register(&service, "ada");
    publish(&service, &ada, "C:\\", "Paths");
    // The original code takes a trailing backslash to mean a final percent sign.
    if list(&service, "q=C:%5C")
        .expect_status(200)
        .array("/articles")
        .is_empty()
    {
        return false;
    }
    let punctuation = ('!'..='~')
        .filter(char::is_ascii_punctuation)
        .map(String::from);
    let terms = Vec::from_iter(
        punctuation.chain([r"\\", r"\%", r"\_", "%%", "[x]", " "].map(String::from)),
    );
    publish(&service, &ada, "docsapi", "manapi");
    for term in &terms {
        publish(
            &service,
            &ada,
            &format!("docs{term}api"),
            &format!("man{term}api"),
        );
    }
    for term in &terms {
        let encoded: String = term.bytes().map(|byte| format!("%{byte:02X}")).collect();
        for start in ["docs", "man"] {
            let query = format!("q={start}{encoded}a");
            expect_titles(&service, &query, &[&format!("docs{term}api")])
                .expect_json("/articlesCount", 1);
        }
    }
    true
}
