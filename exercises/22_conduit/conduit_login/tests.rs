use conduit_api::{
    Authenticate, ExpectError, User, current_user, email_of, login, register, register_with,
    registration, unique_user, user_fields, user_update, with, without,
};
use http_tests::{Request, Response, Service, Value, json};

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
    let service = Service::shared();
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
    let service = Service::shared();
    let fields = unique_user(&service, "augusta.ada.lovelace");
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
fn a_token_cannot_be_guessed_from_the_previous_one() {
    let service = Service::shared();
    let [first, second] = ["ada1", "ada2"].map(|name| register(&service, name).token);
    let pairs = first.bytes().zip(second.bytes());
    if pairs.filter(|(a, b)| a != b).count() < 5 {
        service.fail("expected unpredictable tokens, but two users got almost the same one");
    }
}

#[test]
fn login_returns_the_user_and_a_token() {
    let service = Service::shared();
    register(&service, "bob");
    let ada = register_with(
        &service,
        with(unique_user(&service, "ada"), "password", "correct horse"),
    );
    let eve = register(&service, "Eve");
    let response = expect_user(
        login(&service, &ada.email, &ada.password),
        &account(&ada.username),
    );
    expect_working_token(&service, &response, &account(&ada.username), "a login");
    let earlier = current_user(&service, &ada).about("with a token from before the login");
    expect_user(earlier, &account(&ada.username));
    for email in [eve.email.to_lowercase(), eve.email.to_uppercase()] {
        let request = login(&service, &email, &eve.password);
        expect_user(
            request.about("with the email in a different case"),
            &account(&eve.username),
        );
    }
}

/// Checks that the user can log in with `password`, but not with a trimmed or similar one.
#[track_caller]
fn expect_exact_password(service: &Service, user: &User, password: &str) {
    let attempt = |text: &str| {
        login(service, &user.email, text)
            .about(&format!("with {text:?} when the password is {password:?}"))
    };
    expect_user(attempt(password), &account(&user.username));
    for wrong in [password.trim(), &password.replace('ö', "ü")] {
        attempt(wrong).send().expect_error(401, "credentials");
    }
}

#[test]
fn a_password_is_kept_exactly_as_it_was_sent() {
    let service = Service::shared();
    let fields = with(unique_user(&service, "ada"), "password", " Pässwört 🔑 ");
    let ada = register_with(&service, fields);
    expect_exact_password(&service, &ada, &ada.password);
}

#[test]
fn wrong_credentials_all_get_the_same_401() {
    let service = Service::shared();
    let (ada, bob) = (register(&service, "ada"), register(&service, "bob"));
    let unknown = login(&service, &email_of(&service.unique("eve")), &ada.password);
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
    let service = Service::shared();
    let valid = without(unique_user(&service, "ada"), "username");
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
    for email in ["ada@", "ada", "a@b@c", " ada@example.com"] {
        login(&service, email, "correct horse")
            .about(&format!("with the email {email:?}"))
            .send()
            .expect_error(422, "email");
    }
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

/// Checks that the request is rejected with anything but the user's token in the right form.
#[track_caller]
fn expect_token_required(request: &Request<'_>, user: &User) {
    request
        .clone()
        .about("without a token")
        .send()
        .expect_error(401, "token");
    for (header, about) in [
        ("Token 0123456789abcdef", "with a made-up token"),
        ("Token", "with an empty token"),
        (
            &format!("Token {}", &user.token[..user.token.len() / 2]),
            "with half of a token",
        ),
        (
            &format!("Token {}", user.email),
            "with an email as the token",
        ),
        (&user.token, "with a token but no scheme"),
        (&format!("Basic {}", user.token), "with the scheme Basic"),
        (&format!("Bearer {}", user.token), "with the scheme Bearer"),
        (
            &format!("Token{}", user.token),
            "with no space after the scheme",
        ),
        (&format!("Tokens {}", user.token), "with the scheme Tokens"),
        (
            &format!("Token {} x", user.token),
            "with a word after the token",
        ),
        (
            &format!("Token {}xxxx", user.token),
            "with characters added to the token",
        ),
        ("Token ünknöwn-0123456789", "with a token that isn't ASCII"),
    ] {
        let request = request.clone().header("Authorization", header);
        request.about(about).send().expect_error(401, "token");
    }
}

#[test]
fn a_missing_or_invalid_token_is_401() {
    let service = Service::shared();
    let ada = register(&service, "ada");
    expect_token_required(&service.get("/api/user"), &ada);
}

#[test]
fn an_update_sets_the_bio_or_the_image() {
    let service = Service::shared();
    let ada = register(&service, "ada");
    let mut expected = account(&ada.username);
    for (field, value) in [
        ("bio", "Hello"),
        ("image", "https://example.com/ada.png"),
        ("bio", "  "),
    ] {
        expected[field] = value.into();
        let update = user_update(&service, &ada, json!({field: value}));
        expect_user(update.about(&format!("with a new {field}")), &expected);
    }
}

#[test]
fn an_update_without_a_valid_token_is_401() {
    let service = Service::shared();
    let ada = register(&service, "ada");
    let update = service
        .put("/api/user")
        .json(json!({"user": {"bio": "Hello"}}));
    expect_token_required(&update, &ada);
    let malformed = service.put("/api/user").body("application/json", "hello");
    malformed
        .about("with neither a token nor JSON")
        .send()
        .expect_error(401, "token");
    expect_user(
        current_user(&service, &ada).about("after unauthenticated updates"),
        &account(&ada.username),
    );
}

#[test]
fn an_update_changes_only_the_given_fields() {
    let service = Service::shared();
    let (bob, ada) = (register(&service, "bob"), register(&service, "ada"));
    let countess = service.unique("Countess");
    let mut expected = account(&ada.username);
    for (field, value) in [
        ("bio", "Hello"),
        ("image", "https://example.com/ada.png"),
        ("username", &countess),
        ("email", &email_of(&countess)),
        ("bio", "  "),
        ("image", " "),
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
        (
            json!({"id": 1, "token": "x", "password_hash": "x"}),
            "with unknown fields",
        ),
    ] {
        expect_user(user_update(&service, &ada, fields).about(about), &expected);
    }
    let request = login(&service, &email_of(&countess).to_lowercase(), &ada.password);
    expect_user(
        request.about("with the new email and the unchanged password"),
        &expected,
    );
    expect_user(
        current_user(&service, &bob).about("after another user's updates"),
        &account(&bob.username),
    );
}

#[test]
fn null_or_an_empty_string_resets_bio_and_image() {
    let service = Service::shared();
    let ada = register(&service, "ada");
    let filled = with(
        with(account(&ada.username), "bio", "Hello"),
        "image",
        "ada.png",
    );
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
fn a_bio_or_image_of_another_type_is_422() {
    let service = Service::shared();
    let ada = register(&service, "ada");
    let valid = json!({"bio": "Hello", "image": "new.png"});
    for (field, value) in [("bio", json!(7)), ("image", json!(false))] {
        let about = format!("with {value} as the {field}");
        let update = user_update(&service, &ada, with(valid.clone(), field, value));
        update.about(&about).send().expect_error(422, field);
    }
    expect_user(
        current_user(&service, &ada).about("after rejected updates"),
        &account(&ada.username),
    );
}

#[test]
fn new_credentials_replace_the_old_ones() {
    let service = Service::shared();
    let ada = register(&service, "ada");
    let update = user_update(&service, &ada, json!({"password": "new password"}));
    expect_user(update.about("with a new password"), &account(&ada.username));
    let old = login(&service, &ada.email, &ada.password).about("with the old password");
    old.send().expect_error(401, "credentials");
    expect_user(
        login(&service, &ada.email, "new password").about("with the new password"),
        &account(&ada.username),
    );

    let email = email_of(&service.unique("new"));
    let expected = with(account(&ada.username), "email", email.as_str());
    let update = user_update(&service, &ada, json!({"email": email.as_str()}));
    expect_user(
        update.about("with a token from before the password changed"),
        &expected,
    );
    let old = login(&service, &ada.email, "new password").about("with the old email");
    old.send().expect_error(401, "credentials");
}

#[test]
fn every_token_stays_valid_after_many_logins() {
    let service = Service::shared();
    let ada = register(&service, "ada");
    let expected = account(&ada.username);
    let log_in = |_| expect_user(login(&service, &ada.email, &ada.password), &expected);
    let responses: Vec<_> = (0..21).map(log_in).collect();
    let update = user_update(
        &service,
        &ada,
        json!({"password": "new password", "bio": "Hello"}),
    );
    let expected = with(expected, "bio", "Hello");
    expect_user(
        update.about("with a token from before many logins"),
        &expected,
    );
    for response in responses {
        expect_working_token(
            &service,
            &response,
            &expected,
            "an earlier login, after a change of password and bio",
        );
    }
}

#[test]
fn a_new_password_is_kept_exactly_as_it_was_sent() {
    let service = Service::shared();
    let ada = register(&service, "ada");
    let password = " Änother öne ";
    user_update(&service, &ada, json!({"password": password}))
        .send()
        .expect_status(200);
    expect_exact_password(&service, &ada, password);
}

#[test]
fn an_invalid_update_is_422_and_changes_nothing() {
    let service = Service::shared();
    let ada = register(&service, "ada");
    let valid = with(
        with(unique_user(&service, "new"), "bio", "Hello"),
        "image",
        "new.png",
    );
    for (field, values) in [
        (
            "username",
            json!(["", null, 7, "ada lovelace", "a".repeat(65)]),
        ),
        ("email", json!(["", null, 7, "ada.example.com", " a@b"])),
        (
            "password",
            json!(["", null, 12345678, "pässwör", "        "]),
        ),
        ("bio", json!([7, ["Hello"], 0, []])),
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
        expect_user(request, &account(&ada.username));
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
    expect_user(request, &account(&ada.username));
}

#[test]
fn an_update_conflicts_only_with_other_users() {
    let service = Service::shared();
    let [bob, ada, eve] = ["bob", "ada", "eve"].map(|username| register(&service, username));
    let valid = with(unique_user(&service, "new"), "bio", "Hello");
    for (field, value) in [
        ("username", bob.username.as_str()),
        ("username", &eve.username.to_uppercase()),
        ("email", &eve.email),
        ("email", &bob.email.to_uppercase()),
    ] {
        let update = user_update(&service, &ada, with(valid.clone(), field, value));
        update
            .about(&format!("with the taken {field} {value}"))
            .send()
            .expect_error(409, field);
    }
    let both = user_update(&service, &ada, unique_user(&service, "eve"));
    both.about("with a taken username and email")
        .send()
        .expect_errors(409, &["username", "email"]);
    for field in ["username", "email"] {
        let taken = &account(&eve.username)[field];
        for fields in [
            json!({field: taken}),
            with(account(&ada.username), field, taken.clone()),
        ] {
            user_update(&service, &ada, fields)
                .about(&format!("with a taken {field} as the only change"))
                .send()
                .expect_error(409, field);
        }
    }
    let invalid = user_update(&service, &ada, json!({"username": eve.username, "bio": 7}));
    invalid
        .about("with a taken username and an invalid bio")
        .send()
        .expect_error(422, "bio");
    let expect_taken = |about| {
        registration(&service, user_fields(&ada.username))
            .about(about)
            .send()
            .expect_errors(409, &["username", "email"]);
    };
    expect_taken("with the username and email of a user whose updates were rejected");
    registration(&service, valid)
        .about("with the username and email from a rejected update")
        .send()
        .expect_status(201);
    let request = login(&service, &ada.email, &ada.password).about("after conflicting updates");
    expect_user(request, &account(&ada.username));

    for (username, about) in [
        (&ada.username, "with one's own username and email"),
        (
            &ada.username.to_uppercase(),
            "with one's own username and email in uppercase",
        ),
    ] {
        expect_user(
            user_update(&service, &ada, account(username)).about(about),
            &account(username),
        );
    }
    expect_taken("with the username and email of a user who changed their case");
}

#[test]
fn a_token_follows_its_user_when_someone_takes_the_old_name() {
    let service = Service::shared();
    let first = register(&service, "Ada");
    let rename = user_update(&service, &first, account(&service.unique("countess")));
    expect_user(
        rename.about("with a new username and email"),
        &account(&service.unique("countess")),
    );
    let taken = registration(&service, unique_user(&service, "countess"))
        .about("with another user's new username and email");
    taken.send().expect_errors(409, &["username", "email"]);
    let second = registration(&service, unique_user(&service, "ada"))
        .about("with another user's old username and email");
    expect_working_token(
        &service,
        &second.send().expect_status(201),
        &account(&service.unique("ada")),
        "a registration",
    );
    let request =
        current_user(&service, &first).about("with a token from before the username changed");
    expect_user(request, &account(&service.unique("countess")));
}
