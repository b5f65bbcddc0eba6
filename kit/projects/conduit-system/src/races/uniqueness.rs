//! Races for a value that only one user or article can have.

use conduit_api::{
    Authenticate, article_fields, create_article, new_article, register, registration, user_fields,
    user_update, with,
};
use http_tests::json;

use super::independence::{self, Action};
use super::{Races, expect_one_winner};
use crate::edit;

pub fn run_all(races: &Races) {
    usernames_and_emails(races);
    same_title(races);
    same_new_title(races);
    same_idempotency_key(races);
    one_key_for_two_articles(races);
    independence::check(races, &[Action::Publish, Action::Register, Action::Rename]);
}

/// Races registrations and updates for the same username, and for the same email.
pub fn usernames_and_emails(races: &Races) {
    for (field, suffix) in [("username", ""), ("email", "@example.org")] {
        two_registrations(races, field, suffix);
        two_renames(races, field, suffix);
    }
}

/// Checks that a registration or an update doesn't wait for one with another username and email.
pub fn unrelated_users(races: &Races) {
    independence::check(races, &[Action::Register, Action::Rename]);
}

fn two_registrations(races: &Races, field: &str, suffix: &str) {
    let (a, b) = races.services();
    let about = format!("at the same time as another with that {field}");
    for pause in races.pauses() {
        let requests = [(a, "amy", "ada"), (b, "bob", "ADA")].map(|(service, name, value)| {
            let fields = user_fields(&format!("{name}-{field}{pause}"));
            registration(
                service,
                with(fields, field, format!("{value}{pause}{suffix}")),
            )
        });
        let Some(responses) = races.race(pause, &about, requests) else {
            return;
        };
        expect_one_winner(responses, 201, 409, field);
    }
}

fn two_renames(races: &Races, field: &str, suffix: &str) {
    let (a, b) = races.services();
    let [ray, rex] = ["ray", "rex"].map(|name| register(a, &format!("{name}-{field}")));
    let about = format!("while another user changes to the same {field}");
    for pause in races.pauses() {
        let requests = [
            user_update(a, &ray, json!({field: format!("new{pause}{suffix}")})),
            user_update(b, &rex, json!({field: format!("NEW{pause}{suffix}")})),
        ];
        let Some(responses) = races.race(pause, &about, requests) else {
            return;
        };
        expect_one_winner(responses, 200, 409, field);
    }
}

fn same_title(races: &Races) {
    let (a, b) = races.services();
    let authors = [(a, register(a, "tim")), (b, register(a, "tom"))];
    for pause in races.pauses() {
        let about = "at the same time as another with that title";
        let fields = article_fields(&format!("Title {pause}"), &[]);
        let requests = authors
            .each_ref()
            .map(|(service, author)| new_article(service, author, fields.clone()));
        let Some(responses) = races.race(pause, about, requests) else {
            return;
        };
        let [first, second] = responses.map(|it| it.expect_status(201));
        let differ = first.string("/article/slug") != second.string("/article/slug");
        first.expect(differ, "expected two different slugs");
    }
}

fn same_new_title(races: &Races) {
    let (a, b) = races.services();
    let (ned, nia) = (register(a, "ned"), register(a, "nia"));
    let mut slug = create_article(a, &ned, "Untitled", &[]);
    for pause in races.pauses() {
        let title = format!("New title {pause}");
        let requests = [
            edit(a, &ned, &slug, json!({"title": title})),
            new_article(b, &nia, article_fields(&title, &[])),
        ];
        let about = "while another article gets the same title";
        let Some([edited, created]) = races.race(pause, about, requests) else {
            return;
        };
        slug = edited.expect_status(200).capture("/article/slug", "SLUG");
        let differ = created.expect_status(201).string("/article/slug") != slug;
        edited.expect(differ, "expected two different slugs");
    }
}

fn same_idempotency_key(races: &Races) {
    let (a, b) = races.services();
    let author = register(a, "ida");
    for pause in races.pauses() {
        let about = "at the same time as its retry";
        let requests = [a, b].map(|service| {
            let fields = article_fields(&format!("Retried {pause}"), &[]);
            new_article(service, &author, fields).header("Idempotency-Key", &format!("key-{pause}"))
        });
        let Some(responses) = races.race(pause, about, requests) else {
            return;
        };
        let [first, second] = responses.map(|it| it.expect_status(201));
        let are_equal = first.string("/article/slug") == second.string("/article/slug");
        first.expect(are_equal, "expected both to return the same article");
        let list = a.get("/api/articles?author=ida&limit=1").by(&author);
        let list = list
            .about("after a request raced with its retry")
            .send()
            .expect_status(200);
        list.expect(
            *list.at("/articlesCount") == pause,
            "expected one article per Idempotency-Key",
        );
    }
}

fn one_key_for_two_articles(races: &Races) {
    let (a, b) = races.services();
    let author = register(a, "kim");
    for pause in races.pauses() {
        let requests = [(a, "One"), (b, "Another")].map(|(service, title)| {
            new_article(
                service,
                &author,
                article_fields(&format!("{title} {pause}"), &[]),
            )
            .header("Idempotency-Key", &format!("key-{pause}"))
        });
        let about = "at the same time as a different article with that key";
        let Some(responses) = races.race(pause, about, requests) else {
            return;
        };
        expect_one_winner(responses, 201, 422, "idempotency_key");
    }
}
