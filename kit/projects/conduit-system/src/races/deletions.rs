//! Races in which one request deletes what the other is using.

use conduit_api::{Authenticate, ExpectError, User, create_article, create_comment, register};
use http_tests::{Request, Service, json};

use super::independence::{self, Action};
use super::{Races, expect_one_winner};
use crate::{article_path, edit, new_comment};

/// The request that is paused while the other one overtakes it.
#[derive(Clone, Copy, PartialEq)]
enum Paused {
    Write,
    Deletion,
}

pub fn run_all(races: &Races) {
    let [author, reader] = &["dora", "cora"].map(|name| register(races.services().0, name));
    for paused in [Paused::Write, Paused::Deletion] {
        write_and_deletion(races, author, paused, 201, |service, slug| {
            new_comment(service, reader, slug, "First!")
        });
    }
    write_and_deletion(races, author, Paused::Write, 200, |service, slug| {
        service
            .post(&format!("/api/articles/{slug}/favorite"))
            .by(reader)
    });
    write_and_deletion(races, author, Paused::Write, 200, |service, slug| {
        edit(service, author, slug, json!({"tagList": ["late"]}))
    });
    two_deletions(races, author, "article", |service| {
        article_path(&create_article(service, author, "Short-lived", &[]))
    });
    let slug = create_article(races.services().0, author, "Discussed", &[]);
    two_deletions(races, reader, "comment", |service| {
        let id = create_comment(service, reader, &slug, "Oops");
        format!("/api/articles/{slug}/comments/{id}")
    });
    independence::check(
        races,
        &[Action::Comment, Action::DeleteComment, Action::Delete],
    );
}

fn write_and_deletion(
    races: &Races,
    author: &User,
    paused: Paused,
    success: u16,
    write: impl for<'a> Fn(&'a Service, &str) -> Request<'a>,
) {
    let (a, b) = races.services();
    for pause in races.pauses() {
        let slug = create_article(a, author, "Short-lived", &[]);
        let (write, deletion) = (write(a, &slug), b.delete(&article_path(&slug)).by(author));
        let about = "in a race between a write and the article's deletion";
        let responses = match paused {
            Paused::Write => races.race(pause, about, [write, deletion]),
            Paused::Deletion => races
                .race(pause, about, [deletion, write])
                .map(|[deleted, written]| [written, deleted]),
        };
        let Some([written, deleted]) = responses else {
            return;
        };
        deleted.expect_status(204);
        match written.status() {
            404 => written.expect_error(404, "article"),
            status if status == success => {}
            status => written.fail(&format!("expected status {success} or 404, got {status}")),
        }
    }
}

/// `create` returns the path of something that `owner` may delete.
fn two_deletions(races: &Races, owner: &User, key: &str, create: impl Fn(&Service) -> String) {
    let (a, b) = races.services();
    for pause in races.pauses() {
        let path = create(a);
        let requests = [a, b].map(|service| service.delete(&path).by(owner));
        let Some(responses) = races.race(pause, "twice at the same time", requests) else {
            return;
        };
        expect_one_winner(responses, 204, 404, key);
    }
}
