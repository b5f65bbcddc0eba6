//! This file gives the review away. Don't read it until you have finished.
//!
//! Each function returns `false`, without any details, while its defect is untouched. Once you have
//! started to fix the defect, the remaining checks fail with the usual report.

use blackbox::json;
use conduit_api::{Authenticate, ExpectError, User, current_user, login, register, user_update};

use crate::{close, service};

pub fn blocker_1() -> bool {
    let service = service();
    let [ada, bob] = ["ada", "bob"].map(|name| register(&service, name));
    for user in [&ada, &ada, &bob] {
        login(&service, &user.email, "wrong-password")
            .send()
            .expect_status(401);
    }
    let response = close(&service, &ada, &ada.password)
        .about("after two failed logins")
        .send();
    if response.status() == 204 {
        return false;
    }
    response.expect_error(429, "credentials");
    response.expect(
        response.header("Retry-After").is_some(),
        "expected a Retry-After header",
    );
    current_user(&service, &ada).send().expect_status(200);

    close(&service, &bob, "wrong-password")
        .send()
        .expect_error(401, "credentials");
    login(&service, &bob.email, &bob.password)
        .about("after one wrong password at each endpoint")
        .send()
        .expect_error(429, "credentials");
    true
}

pub fn blocker_2() -> bool {
    let service = service();
    let [ada, bob, carol] = ["ada", "bob", "carol"].map(|name| register(&service, name));
    let profile = |user: &User| format!("/api/profiles/{}", user.username);
    for followed in [&ada, &carol] {
        service
            .post(&(profile(followed) + "/follow"))
            .by(&bob)
            .send()
            .expect_status(200);
    }
    let response = close(&service, &ada, &ada.password)
        .about("as a user with a follower")
        .send();
    if response.status() == 500 {
        return false;
    }
    response.expect_status(204);
    service
        .get(&profile(&ada))
        .send()
        .expect_error(404, "profile");
    service
        .get(&profile(&carol))
        .by(&bob)
        .send()
        .expect_status(200)
        .expect_json("/profile/following", true);
    close(&service, &bob, &bob.password)
        .about("as a user who follows someone")
        .send()
        .expect_status(204);
    true
}

pub fn blocker_3() -> bool {
    let service = service();
    let [ada, bob] = ["ada", "bob"].map(|name| register(&service, name));
    close(&service, &ada, &ada.password)
        .send()
        .expect_status(204);
    let rename = |name: &str| user_update(&service, &bob, json!({"username": name}));
    if rename(&ada.username).send().status() == 200 {
        return false;
    }
    for name in [&ada.username, &ada.username.to_uppercase()] {
        rename(name)
            .about("with a closed account's username")
            .send()
            .expect_error(409, "username");
    }
    current_user(&service, &bob)
        .send()
        .expect_status(200)
        .expect_json("/user/username", bob.username.as_str());
    rename(&service.unique("robert"))
        .about("with an unused username")
        .send()
        .expect_status(200);
    true
}
