//! Checks that the locks which prevent the races don't hold up unrelated requests.

use std::thread;
use std::time::Duration;

use conduit_api::{
    Authenticate, User, article_fields, create_article, create_comment, login, new_article,
    register, registration, user_fields, user_update,
};
use fault_injection::hold::Hold;
use fault_injection::locks;
use fault_injection::postgres::{Proxy, is_write};
use http_tests::{Request, Response, Service, json, poll};

use super::Races;
use crate::{InFlight, article_path, edit, new_comment};

/// Two keys can happen to share a lock, so a write that had to wait is tried again with new data.
const ROUNDS: usize = 3;

/// How long the unrelated write gets in all but the last round.
const BRIEFLY: Duration = Duration::from_millis(500);

#[derive(Clone, Copy, Debug)]
pub(super) enum Action {
    Register,
    Publish,
    Rename,
    FailLogin,
    Edit,
    Follow,
    Favorite,
    Comment,
    DeleteComment,
    Delete,
}

impl Action {
    /// Returns the request and its status. It only involves data that is named after `name`.
    fn prepare<'a>(self, service: &'a Service, name: &str) -> (Request<'a>, u16) {
        let user = || register(service, name);
        let author = || -> (User, String) {
            let user = user();
            let slug = create_article(service, &user, name, &[name]);
            (user, slug)
        };
        let other = format!("other-{name}");
        match self {
            Self::Register => (registration(service, user_fields(name)), 201),
            Self::Publish => {
                let request = new_article(service, &user(), article_fields(name, &[name]));
                (request.header("Idempotency-Key", name), 201)
            }
            Self::Rename => (user_update(service, &user(), user_fields(&other)), 200),
            Self::FailLogin => (login(service, &user().email, "wrong guess"), 401),
            Self::Edit => {
                let (user, slug) = author();
                let fields = json!({"title": other, "tagList": [other]});
                (edit(service, &user, &slug, fields), 200)
            }
            Self::Follow => {
                let path = format!(
                    "/api/profiles/{}/follow",
                    register(service, &other).username
                );
                (service.post(&path).by(&user()), 200)
            }
            Self::Favorite => {
                let (user, slug) = author();
                (
                    service
                        .post(&format!("/api/articles/{slug}/favorite"))
                        .by(&user),
                    200,
                )
            }
            Self::Comment => {
                let (user, slug) = author();
                (new_comment(service, &user, &slug, "Hi"), 201)
            }
            Self::DeleteComment => {
                let (user, slug) = author();
                let id = create_comment(service, &user, &slug, "Oops");
                (
                    service
                        .delete(&format!("/api/articles/{slug}/comments/{id}"))
                        .by(&user),
                    204,
                )
            }
            Self::Delete => {
                let (user, slug) = author();
                (service.delete(&article_path(&slug)).by(&user), 204)
            }
        }
    }
}

/// A moment at which a write still has its locks.
#[derive(Clone, Copy, Debug)]
enum Pause {
    Commit,
    /// For a write without a transaction, which can still hold a mutex or a session's lock.
    Result,
}

impl Pause {
    fn arm(self, proxy: &Proxy) -> Hold {
        let mut has_written = false;
        match self {
            Self::Commit => proxy.hold_statement(move |sql| {
                has_written |= is_write(sql);
                has_written && sql.to_uppercase().starts_with("COMMIT")
            }),
            Self::Result => proxy.hold_response(is_write),
        }
    }

    fn describe(self) -> &'static str {
        match self {
            Self::Commit => "just before its COMMIT",
            Self::Result => "while it was waiting for the result of its write",
        }
    }
}

enum Outcome {
    /// The action never reaches the pause.
    NotPaused,
    Overtaken,
    /// This unrelated write only finished after the pause.
    WriteWaited(Box<Response>),
    ReadWaited,
}

/// Pauses each action, and checks that another user can do the same to other data in the meantime.
pub(super) fn check(races: &Races, actions: &[Action]) {
    'actions: for &action in actions {
        for pause in [Pause::Commit, Pause::Result] {
            for round in 1..=ROUNDS {
                match run(races, action, pause, round) {
                    Outcome::NotPaused => break,
                    Outcome::Overtaken => continue 'actions,
                    Outcome::WriteWaited(response) if round == ROUNDS => response.fail(
                        "expected a response, because a waiting request must not hold up the others, \
                         but it only came once that write had finished",
                    ),
                    Outcome::WriteWaited(_) => {}
                    // The service handles one request at a time, which the tests of the pool report.
                    Outcome::ReadWaited => return,
                }
            }
        }
    }
}

fn run(races: &Races, action: Action, pause: Pause, round: usize) -> Outcome {
    let (a, b) = races.services();
    a.checkpoint();
    let name = |user| format!("{user}{round}-{action:?}-{pause:?}").to_lowercase();
    let (first, status) = action.prepare(a, &name("ivy"));
    let (second, _) = action.prepare(b, &name("uma"));
    thread::scope(|scope| {
        let hold = pause.arm(&races.proxy);
        let first = InFlight::send(scope, first);
        if !first.reaches(&hold) {
            first.response().expect_status(status);
            return Outcome::NotPaused;
        }
        a.note(&format!(
            "The test paused that request {}. The next write has no user, article or tag in common with it.",
            pause.describe()
        ));
        let is_blocked = || locks::waiting(&mut races.monitor.borrow_mut()) > 0;
        let overtakes = |request: &InFlight<'_>| {
            // The session that is blocked could be a background job's, so only the response counts
            // in the round that can fail the test.
            if round == ROUNDS {
                return request.finishes();
            }
            poll(BRIEFLY, || {
                (request.is_done() || is_blocked()).then_some(())
            });
            request.is_done()
        };
        if round == ROUNDS && !overtakes(&InFlight::send(scope, b.get("/api/tags"))) {
            return Outcome::ReadWaited;
        }
        let second = second.about("while an unrelated write waits for the database");
        let second = InFlight::send(scope, second);
        let has_overtaken = overtakes(&second);
        hold.release();
        first.response().expect_status(status);
        let second = second.response().expect_status(status);
        if has_overtaken {
            Outcome::Overtaken
        } else {
            Outcome::WriteWaited(second.into())
        }
    })
}
