//! Races between two changes to the same user or article.

use conduit_api::{Authenticate, User, create_article, current_user, login, register, user_update};
use http_tests::{Service, json};

use super::Races;
use super::independence::{self, Action};
use crate::{article_path, edit};

pub fn run_all(races: &Races) {
    different_fields_of_a_user(races);
    bio_and_password(races);
    different_fields_of_an_article(races);
    two_tag_lists(races);
    two_favorites(races);
    same_favorite(races);
    same_follow(races);
    independence::check(
        races,
        &[
            Action::Edit,
            Action::Follow,
            Action::Favorite,
            Action::FailLogin,
        ],
    );
}

/// Registers a user who publishes an article, and returns the user and the article's slug.
fn draft(service: &Service, username: &str) -> (User, String) {
    let author = register(service, username);
    let slug = create_article(service, &author, "Draft", &["draft"]);
    (author, slug)
}

fn different_fields_of_a_user(races: &Races) {
    let (a, b) = races.services();
    let user = register(a, "una");
    for pause in races.pauses() {
        let value = format!("value {pause}");
        let requests = [
            user_update(a, &user, json!({"bio": value})),
            user_update(b, &user, json!({"image": value})),
        ];
        if !races.both_succeed(pause, "at the same time as another update", requests) {
            return;
        }
        let request = current_user(a, &user).about("after concurrent updates of bio and image");
        let response = request.send().expect_status(200);
        let has_both = *response.at("/user/bio") == value && *response.at("/user/image") == value;
        response.expect(has_both, "expected both changes, but one was lost");
    }
}

fn different_fields_of_an_article(races: &Races) {
    let (a, b) = races.services();
    let (author, slug) = draft(a, "eda");
    for pause in races.pauses() {
        let value = format!("value {pause}");
        let requests = [
            edit(a, &author, &slug, json!({"description": value})),
            edit(b, &author, &slug, json!({"body": value})),
        ];
        if !races.both_succeed(pause, "at the same time as another edit", requests) {
            return;
        }
        let request = a
            .get(&article_path(&slug))
            .about("after concurrent edits of description and body");
        let response = request.by(&author).send().expect_status(200);
        let has = |field: &str| *response.at(&format!("/article/{field}")) == value;
        response.expect(
            has("description") && has("body"),
            "expected both changes, but one was lost",
        );
    }
}

fn two_tag_lists(races: &Races) {
    let (a, b) = races.services();
    let (author, slug) = draft(a, "tia");
    for pause in races.pauses() {
        let tags = |names: [&str; 3]| names.map(|name| format!("{name}{pause}"));
        // The opposite order provokes a deadlock if all articles share a table of tags.
        let lists = [tags(["a", "b", "c"]), tags(["d", "c", "b"])];
        let requests = [
            edit(a, &author, &slug, json!({"tagList": lists[0]})),
            edit(b, &author, &slug, json!({"tagList": lists[1]})),
        ];
        if !races.both_succeed(
            pause,
            "at the same time as another edit of the tags",
            requests,
        ) {
            return;
        }
        let request = a
            .get(&article_path(&slug))
            .about("after two concurrent edits of the tags");
        let response = request.by(&author).send().expect_status(200);
        let actual = response.array("/article/tagList");
        let is_it = |list: &[String; 3]| {
            actual.len() == 3 && list.iter().all(|tag| actual.contains(&json!(tag)))
        };
        response.expect(
            lists.iter().any(is_it),
            "expected the tags of one edit, not a mixture",
        );
    }
}

fn two_favorites(races: &Races) {
    let (a, b) = races.services();
    let (fay, flo) = (register(a, "fay"), register(a, "flo"));
    for pause in races.pauses() {
        let path = format!("/api/articles/{}", create_article(a, &fay, "Popular", &[]));
        let favorite = format!("{path}/favorite");
        let requests = [a.post(&favorite).by(&fay), b.post(&favorite).by(&flo)];
        if !races.both_succeed(pause, "at the same time as another user's", requests) {
            return;
        }
        let response = a
            .get(&path)
            .by(&fay)
            .about("after two concurrent favorites")
            .send();
        response
            .expect_status(200)
            .expect_json("/article/favoritesCount", 2);
    }
}

fn bio_and_password(races: &Races) {
    let (a, b) = races.services();
    let mut user = register(a, "pam");
    for pause in races.pauses() {
        let (bio, password) = (format!("Bio {pause}"), format!("new-secret-{pause}"));
        let requests = [
            user_update(a, &user, json!({"bio": bio})),
            user_update(b, &user, json!({"password": password})),
        ];
        if !races.both_succeed(pause, "at the same time as another update", requests) {
            return;
        }
        let request =
            login(a, &user.email, &password).about("after concurrent updates of bio and password");
        let response = request.send().expect_status(200);
        response.expect(
            *response.at("/user/bio") == bio,
            "expected both changes, but one was lost",
        );
        user.token = response.capture("/user/token", "TOKEN");
    }
}

fn same_favorite(races: &Races) {
    let (a, b) = races.services();
    let (user, slug) = draft(a, "sam");
    let path = format!("{}/favorite", article_path(&slug));
    for (opposite, method, count) in [("DELETE", "POST", 1), ("POST", "DELETE", 0)] {
        for pause in races.pauses() {
            a.request(opposite, &path)
                .by(&user)
                .send()
                .expect_status(200);
            let requests = [a, b].map(|service| service.request(method, &path).by(&user));
            if !races.both_succeed(pause, "twice at the same time", requests) {
                break;
            }
            let about = format!("after a user sent {method} /favorite twice at the same time");
            let response = a.get(&article_path(&slug)).by(&user).about(&about).send();
            response
                .expect_status(200)
                .expect_json("/article/favoritesCount", count);
        }
    }
}

fn same_follow(races: &Races) {
    let (a, b) = races.services();
    let (fan, star) = (register(a, "fan"), register(a, "star"));
    let path = format!("/api/profiles/{}/follow", star.username);
    for pause in races.pauses() {
        let requests = [a, b].map(|service| service.post(&path).by(&fan));
        if !races.both_succeed(pause, "twice at the same time", requests) {
            return;
        }
        a.delete(&path).by(&fan).send().expect_status(200);
    }
}
