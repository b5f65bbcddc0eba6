//! This file gives the review away. Don't read it until you have finished.
//!
//! Each function returns `false`, without any details, while its defect is untouched. Once you have
//! started to fix the defect, the remaining checks fail with the usual report.

use blackbox::Service;
use conduit_api::{ExpectError, register};

use crate::{expect_titles, list, publish};

pub fn blocker_1() -> bool {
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
    ] {
        for sort in ["", "sortBy=title&"] {
            list(&service, &format!("{sort}order={order}")).expect_error(422, "order");
        }
    }
    true
}

pub fn blocker_2() -> bool {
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
    true
}

pub fn blocker_3() -> bool {
    let service = Service::shared();
    let ada = register(&service, "ada");
    let characters = ['\\', '%', '_', '!', '^', '*', '\''];
    for character in characters {
        publish(&service, &ada, &format!("docs{character}api"), "Paths");
    }
    // The original code takes a trailing backslash to mean a final percent sign.
    if list(&service, "q=docs%5C")
        .expect_status(200)
        .array("/articles")
        .is_empty()
    {
        return false;
    }
    for character in characters {
        let query = format!("q=docs%{:02X}a", u32::from(character));
        expect_titles(&service, &query, &[&format!("docs{character}api")]);
    }
    true
}
