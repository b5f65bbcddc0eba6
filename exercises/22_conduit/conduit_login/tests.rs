use blackbox::{Request, Response, Service, Value, json};
use conduit_api::{
    Authenticate, ExpectError, current_user, email_of, login, register, register_with,
    registration, user_fields, user_update, with, without,
};

/// Returns the public fields of a user who has just registered.
fn account(username: &str) -> Value {
    json!({"username": username, "email": email_of(username), "bio": null, "image": null})
}

/// Sends a request, and checks that the response is 200 with these fields and a token.
#[track_caller]
fn expect_user(request: Request<'_>, fields: &Value) -> Response {
    let response = request.send().expect_status(200);
    for name in ["username", "email", "bio", "image"] {
        response.expect_json(&format!("/user/{name}"), fields[name].clone());
    }
    response.string("/user/token");
    let has_password = response.at("/user").get("password").is_some();
    response.expect(
        !has_password,
        "expected no user.password, but the response has one",
    );
    response.expect_content_type("application/json")
}

/// Checks that the token in `response` belongs to the user with these fields.
#[track_caller]
fn expect_working_token(service: &Service, response: &Response, fields: &Value, source: &str) {
    let token = response.capture("/user/token", "TOKEN");
    let request = service.get("/api/user").token(&token);
    expect_user(
        request.about(&format!("with the token from {source}")),
        fields,
    );
}

#[test]
fn a_token_identifies_its_user() {
    let service = Service::start();
    let users = ["ada", "bob", "eve"].map(|username| register(&service, username));
    for user in &users {
        let request = current_user(&service, user).about(&format!("as {}", user.username));
        let response = expect_user(request, &account(&user.username));
        expect_working_token(
            &service,
            &response,
            &account(&user.username),
            "GET /api/user",
        );
    }
}

#[test]
fn a_token_is_not_made_from_the_users_fields() {
    let service = Service::start();
    let fields = user_fields("augusta.ada.lovelace");
    let response = registration(&service, fields.clone())
        .send()
        .expect_status(201);
    let token = response.string("/user/token");
    let is_well_formed = token.len() >= 16 && token.chars().all(|c| c.is_ascii_graphic());
    response.expect(
        is_well_formed,
        "expected a token of at least 16 visible ASCII characters",
    );
    for name in ["username", "email"] {
        response.expect(
            fields[name] != token,
            &format!("the token is just the {name}"),
        );
    }
    let password = fields["password"].as_str().unwrap();
    response.expect(!token.contains(password), "the token contains the password");
}

#[test]
fn login_returns_the_user_and_a_token() {
    let service = Service::start();
    register(&service, "bob");
    let ada = register_with(
        &service,
        with(user_fields("ada"), "password", "correct horse"),
    );
    let eve = register(&service, "Eve");
    let response = expect_user(login(&service, &ada.email, &ada.password), &account("ada"));
    expect_working_token(&service, &response, &account("ada"), "a login");
    let earlier = current_user(&service, &ada).about("with a token from before the login");
    expect_user(earlier, &account("ada"));
    for email in ["eve@example.com", "EVE@EXAMPLE.COM"] {
        let request = login(&service, email, &eve.password);
        expect_user(
            request.about("with the email in a different case"),
            &account("Eve"),
        );
    }
}

#[test]
fn wrong_credentials_all_get_the_same_401() {
    let service = Service::start();
    let (ada, bob) = (register(&service, "ada"), register(&service, "bob"));
    let unknown = login(&service, "eve@example.com", &ada.password);
    let unknown = unknown.about("with an unknown email").send();
    unknown.expect_error(401, "credentials");
    for (password, about) in [
        ("wrong password", "with a wrong password"),
        (&bob.password, "with another user's password"),
        (
            &ada.password.to_uppercase(),
            "with the password in uppercase",
        ),
        (
            &format!("{} ", ada.password),
            "with a space after the password",
        ),
        (&ada.password[..8], "with the beginning of the password"),
        ("short", "with a short password"),
    ] {
        let response = login(&service, &ada.email, password).about(about).send();
        response.expect_error(401, "credentials");
        let is_same = response.json() == unknown.json();
        response.expect(
            is_same,
            "expected the same body as for an unknown email, got a different one",
        );
    }
}

#[test]
fn a_malformed_login_is_422() {
    let service = Service::start();
    let valid = without(user_fields("ada"), "username");
    let attempt =
        |body: Value, about: &str| service.post("/api/users/login").json(body).about(about);
    for field in ["email", "password"] {
        let missing = json!({"user": without(valid.clone(), field)});
        attempt(missing, &format!("with no {field}"))
            .send()
            .expect_error(422, field);
        for value in [json!(""), json!("  "), json!(null), json!(12345678)] {
            let about = format!("with {value} as the {field}");
            let body = json!({"user": with(valid.clone(), field, value)});
            attempt(body, &about).send().expect_error(422, field);
        }
    }
    login(&service, "ada@", "correct horse")
        .about("with an invalid email")
        .send()
        .expect_error(422, "email");
    let empty = attempt(json!({"user": {}}), "with an empty user object");
    empty.send().expect_errors(422, &["email", "password"]);
    attempt(valid, "with no user object")
        .send()
        .expect_error(422, "body");
    let text = service
        .post("/api/users/login")
        .body("application/json", "hello");
    text.about("with a body that isn't JSON")
        .send()
        .expect_error(422, "body");
}

#[test]
fn a_missing_or_invalid_token_is_401() {
    let service = Service::start();
    let ada = register(&service, "ada");
    let update = service
        .put("/api/user")
        .json(json!({"user": {"bio": "Hello"}}));
    for request in [service.get("/api/user"), update] {
        request
            .clone()
            .about("without a token")
            .send()
            .expect_error(401, "token");
        for (header, about) in [
            ("Token 0123456789abcdef", "with a made-up token"),
            ("Token", "with an empty token"),
            (
                &format!("Token {}", &ada.token[..ada.token.len() / 2]),
                "with half of a token",
            ),
            (
                &format!("Token {}", ada.email),
                "with an email as the token",
            ),
            (&ada.token, "with a token but no scheme"),
            (&format!("Basic {}", ada.token), "with the scheme Basic"),
        ] {
            let request = request.clone().header("Authorization", header);
            request.about(about).send().expect_error(401, "token");
        }
    }
    let malformed = service.put("/api/user").body("application/json", "hello");
    malformed
        .about("with neither a token nor JSON")
        .send()
        .expect_error(401, "token");
    expect_user(
        current_user(&service, &ada).about("after unauthenticated updates"),
        &account("ada"),
    );
}

#[test]
fn an_update_changes_only_the_given_fields() {
    let service = Service::start();
    let (bob, ada) = (register(&service, "bob"), register(&service, "ada"));
    let mut expected = account("ada");
    for (field, value) in [
        ("bio", "Hello"),
        ("image", "https://example.com/ada.png"),
        ("username", "Countess"),
        ("email", "Countess@example.com"),
        ("bio", " Grüße,\n\"Ada\" "),
    ] {
        expected[field] = value.into();
        let update = user_update(&service, &ada, json!({field: value}));
        let response = expect_user(update.about(&format!("with a new {field}")), &expected);
        expect_working_token(
            &service,
            &response,
            &expected,
            &format!("a change of {field}"),
        );
    }
    for (fields, about) in [
        (json!({}), "with no fields"),
        (json!({"id": 1, "token": "x"}), "with unknown fields"),
    ] {
        expect_user(user_update(&service, &ada, fields).about(about), &expected);
    }
    let request = login(&service, "countess@example.com", &ada.password);
    expect_user(
        request.about("with the new email and the unchanged password"),
        &expected,
    );
    expect_user(
        current_user(&service, &bob).about("after another user's updates"),
        &account("bob"),
    );
}

#[test]
fn null_or_an_empty_string_resets_bio_and_image() {
    let service = Service::start();
    let ada = register(&service, "ada");
    let filled = with(with(account("ada"), "bio", "Hello"), "image", "ada.png");
    for field in ["bio", "image"] {
        for value in [json!(null), json!("")] {
            let fill = user_update(&service, &ada, json!({"bio": "Hello", "image": "ada.png"}));
            expect_user(fill.about("with a bio and an image"), &filled);
            let expected = with(filled.clone(), field, Value::Null);
            let reset = user_update(&service, &ada, json!({field: value}));
            expect_user(
                reset.about(&format!("with {value} as the {field}")),
                &expected,
            );
            expect_user(
                current_user(&service, &ada).about(&format!("after resetting the {field}")),
                &expected,
            );
        }
    }
}

#[test]
fn new_credentials_replace_the_old_ones() {
    let service = Service::start();
    let ada = register(&service, "ada");
    let update = user_update(&service, &ada, json!({"password": "new password"}));
    expect_user(update.about("with a new password"), &account("ada"));
    let old = login(&service, &ada.email, &ada.password).about("with the old password");
    old.send().expect_error(401, "credentials");
    expect_user(
        login(&service, &ada.email, "new password").about("with the new password"),
        &account("ada"),
    );

    let expected = with(account("ada"), "email", "new@example.com");
    let update = user_update(&service, &ada, json!({"email": "new@example.com"}));
    expect_user(
        update.about("with a token from before the password changed"),
        &expected,
    );
    let old = login(&service, &ada.email, "new password").about("with the old email");
    old.send().expect_error(401, "credentials");
}

#[test]
fn an_invalid_update_is_422_and_changes_nothing() {
    let service = Service::start();
    let ada = register(&service, "ada");
    let valid = with(with(user_fields("new"), "bio", "Hello"), "image", "new.png");
    for (field, values) in [
        ("username", json!(["", null, 7, "ada lovelace"])),
        ("email", json!(["", null, 7, "ada.example.com"])),
        ("password", json!(["", null, 12345678, "pässwör"])),
        ("bio", json!([7, ["Hello"]])),
        ("image", json!([false, {}])),
    ] {
        for value in values.as_array().unwrap() {
            let update = user_update(&service, &ada, with(valid.clone(), field, value.clone()));
            update
                .about(&format!("with {value} as the {field}"))
                .send()
                .expect_error(422, field);
        }
        let request =
            current_user(&service, &ada).about(&format!("after an update with an invalid {field}"));
        expect_user(request, &account("ada"));
    }
    let several = user_update(
        &service,
        &ada,
        json!({"username": "", "email": "ada", "bio": 7}),
    );
    several
        .about("with three invalid fields")
        .send()
        .expect_errors(422, &["username", "email", "bio"]);
    let unwrapped = service
        .put("/api/user")
        .by(&ada)
        .json(json!({"bio": "Hello"}));
    unwrapped
        .about("with no user object")
        .send()
        .expect_error(422, "body");
    let request = login(&service, &ada.email, &ada.password).about("after rejected updates");
    expect_user(request, &account("ada"));
}

#[test]
fn an_update_conflicts_only_with_other_users() {
    let service = Service::start();
    let [_, ada, _] = ["bob", "ada", "eve"].map(|username| register(&service, username));
    let valid = with(user_fields("new"), "bio", "Hello");
    for (field, value) in [
        ("username", "bob"),
        ("username", "EVE"),
        ("email", "eve@example.com"),
        ("email", "BOB@example.com"),
    ] {
        let update = user_update(&service, &ada, with(valid.clone(), field, value));
        update
            .about(&format!("with the taken {field} {value}"))
            .send()
            .expect_error(409, field);
    }
    let both = user_update(&service, &ada, user_fields("eve"));
    both.about("with a taken username and email")
        .send()
        .expect_errors(409, &["username", "email"]);
    let request = login(&service, &ada.email, &ada.password).about("after conflicting updates");
    expect_user(request, &account("ada"));

    for (username, about) in [
        ("ada", "with one's own username and email"),
        ("ADA", "with one's own username and email in uppercase"),
    ] {
        expect_user(
            user_update(&service, &ada, account(username)).about(about),
            &account(username),
        );
    }
}

#[test]
fn a_token_follows_its_user_when_someone_takes_the_old_name() {
    let service = Service::start();
    let first = register(&service, "ada");
    let rename = user_update(&service, &first, account("countess"));
    expect_user(
        rename.about("with a new username and email"),
        &account("countess"),
    );
    let taken = registration(&service, user_fields("countess"))
        .about("with another user's new username and email");
    taken.send().expect_errors(409, &["username", "email"]);
    let second = registration(&service, user_fields("ada"))
        .about("with another user's old username and email");
    expect_working_token(
        &service,
        &second.send().expect_status(201),
        &account("ada"),
        "a registration",
    );
    let request =
        current_user(&service, &first).about("with a token from before the username changed");
    expect_user(request, &account("countess"));
}
