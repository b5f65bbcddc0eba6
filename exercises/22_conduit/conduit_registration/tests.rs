use blackbox::{Response, Service, Value, json};
use conduit_api::{ExpectError, registration, user_fields, with, without};

/// Checks that a registration succeeds and returns the user as it was sent.
#[track_caller]
fn expect_created(service: &Service, fields: Value, about: &str) -> Response {
    registration(service, fields.clone())
        .about(about)
        .send()
        .expect_status(201)
        .expect_json("/user/username", fields["username"].clone())
        .expect_json("/user/email", fields["email"].clone())
        .expect_json("/user/bio", Value::Null)
        .expect_json("/user/image", Value::Null)
}

/// Checks that a registration is rejected when `field` has this value and the others are valid.
#[track_caller]
fn expect_invalid(service: &Service, field: &str, value: impl Into<Value>, about: &str) {
    let fields = with(user_fields("ada"), field, value);
    registration(service, fields)
        .about(about)
        .send()
        .expect_error(422, field);
}

fn user(username: &str, email: &str, password: &str) -> Value {
    json!({"username": username, "email": email, "password": password})
}

#[test]
fn registration_returns_the_new_user() {
    let service = Service::start();
    let ada = user("Ada", "ada@example.com", "correct horse");
    expect_created(&service, ada, "with a valid user").expect_content_type("application/json");
    let bob = user("bob", "Bob@Example.COM", "correct horse");
    expect_created(
        &service,
        bob,
        "with a second user who has the same password",
    );
    let extra = with(with(user_fields("eve"), "bio", "Hi"), "image", 7);
    expect_created(&service, with(extra, "admin", true), "with extra fields");
}

#[test]
fn no_response_contains_the_password() {
    let service = Service::start();
    let ada = user("ada", "ada@example.com", "correct horse");
    let created = expect_created(&service, ada.clone(), "with a valid user");
    let has_field = created.at("/user").get("password").is_some();
    created.expect(
        !has_field,
        "expected no user.password, but the response has one",
    );
    let taken = registration(&service, ada.clone())
        .about("for the second time")
        .send();
    let invalid = registration(&service, with(ada, "email", ""))
        .about("with a blank email")
        .send();
    for response in [created, taken, invalid] {
        response.expect(
            !response.text().contains("correct horse"),
            "the response contains the password",
        );
    }
    let short = registration(&service, with(user_fields("bob"), "password", "hunter2"));
    let short = short.about("with a short password").send();
    short.expect(
        !short.text().contains("hunter2"),
        "the response contains the password",
    );
}

#[test]
fn a_malformed_body_is_422() {
    let service = Service::start();
    let unwrapped = user_fields("ada").to_string();
    let bodies: [(&[u8], &str); 10] = [
        (b"hello", "with a body that isn't JSON"),
        (br#"{"user":{"username":"ada""#, "with truncated JSON"),
        (b"", "with an empty body"),
        (b"\xff\xfe\xfd", "with a body that isn't text"),
        (
            unwrapped.as_bytes(),
            "with the fields outside of a user object",
        ),
        (b"[]", "with an array as the body"),
        (b"null", "with null as the body"),
        (br#"{"user":null}"#, "with null as the user"),
        (br#"{"user":"ada"}"#, "with a string as the user"),
        (br#"{"user":[]}"#, "with an array as the user"),
    ];
    for (body, about) in bodies {
        let request = service.post("/api/users").body("application/json", body);
        request.about(about).send().expect_error(422, "body");
    }
}

#[test]
fn each_field_must_be_a_string_that_is_not_blank() {
    let service = Service::start();
    for field in ["username", "email", "password"] {
        let missing = registration(&service, without(user_fields("ada"), field));
        missing
            .about(&format!("with no {field}"))
            .send()
            .expect_error(422, field);
        for (value, kind) in [
            (json!(""), "an empty string"),
            (json!("        "), "8 spaces"),
            (json!("\t\t\t\t\n\n\n\n"), "only tabs and newlines"),
            (json!(null), "null"),
            (json!(123456789), "a number"),
            (json!(true), "a boolean"),
            (json!(["a", "b", "c", "d", "@", "e", "f", "g"]), "an array"),
        ] {
            expect_invalid(
                &service,
                field,
                value,
                &format!("with {kind} as the {field}"),
            );
        }
    }
}

#[test]
fn a_username_has_1_to_64_allowed_characters() {
    let service = Service::start();
    for username in [
        "ada lovelace",
        " ada",
        "ada\n",
        "ada/x",
        "ada@x",
        "a^b",
        "zoë",
        "ada٣",
    ] {
        expect_invalid(
            &service,
            "username",
            username,
            &format!("with the username {username:?}"),
        );
    }
    expect_invalid(
        &service,
        "username",
        "a".repeat(65),
        "with a username of 65 characters",
    );
    expect_created(&service, user_fields("a"), "with a username of 1 character");
    expect_created(
        &service,
        user_fields("AZ_az-0.9"),
        "with every kind of allowed character",
    );
    let longest = with(user_fields("bob"), "username", "b".repeat(64));
    expect_created(&service, longest, "with a username of 64 characters");
}

#[test]
fn an_email_has_one_at_sign_and_no_whitespace() {
    let service = Service::start();
    for email in [
        "ada.example.com",
        "@example.com",
        "ada@",
        "@",
        "ada@@example.com",
        "ada@home@example.com",
        "ada l@example.com",
        "ada@example\t.com",
        " ada@example.com",
        "ada@example.com\n",
    ] {
        expect_invalid(
            &service,
            "email",
            email,
            &format!("with the email {email:?}"),
        );
    }
    for (username, email) in [
        ("ada", "a@b"),
        ("bob", "bob+news@mail.example.com"),
        ("zoe", "zoë@example.com"),
    ] {
        let fields = with(user_fields(username), "email", email);
        expect_created(&service, fields, &format!("with the email {email:?}"));
    }
}

#[test]
fn a_password_has_at_least_8_characters() {
    let service = Service::start();
    expect_invalid(
        &service,
        "password",
        "1234567",
        "with a password of 7 characters",
    );
    expect_invalid(
        &service,
        "password",
        "pässwör",
        "with a password of 7 characters in 9 bytes",
    );
    expect_invalid(
        &service,
        "password",
        "🔑🔑🔑🔑",
        "with a password of 4 emoji",
    );
    for (username, password, about) in [
        ("ada", "abcdefgh", "with a password of 8 characters"),
        (
            "bob",
            "pässwört",
            "with a password of 8 characters in 10 bytes",
        ),
        (
            "eve",
            " 123456 ",
            "with a password of 8 characters, two of them spaces",
        ),
        ("joe", &"x".repeat(64), "with a password of 64 characters"),
    ] {
        expect_created(
            &service,
            with(user_fields(username), "password", password),
            about,
        );
    }
}

#[test]
fn all_invalid_fields_are_reported_at_once() {
    let service = Service::start();
    let two = registration(&service, user("bob", "bob.example.com", "short"));
    two.about("with an invalid email and password")
        .send()
        .expect_errors(422, &["email", "password"]);
    let all = ["username", "email", "password"];
    let empty = registration(&service, json!({})).about("with an empty user object");
    empty.send().expect_errors(422, &all);
    let mixed = registration(&service, json!({"username": 7, "email": "ada"}));
    mixed
        .about("with three different problems")
        .send()
        .expect_errors(422, &all);
}

#[test]
fn a_taken_username_or_email_is_409() {
    let service = Service::start();
    for username in ["ada", "bob", "eve"] {
        expect_created(&service, user_fields(username), "with a valid user");
    }
    let cases: [(&str, &str, &[&str], &str); 4] = [
        (
            "ada",
            "new@example.com",
            &["username"],
            "with a taken username",
        ),
        ("new", "bob@example.com", &["email"], "with a taken email"),
        (
            "eve",
            "eve@example.com",
            &["username", "email"],
            "with one user's username and email",
        ),
        (
            "ada",
            "eve@example.com",
            &["username", "email"],
            "with one user's username and another's email",
        ),
    ];
    for (username, email, keys, about) in cases {
        let request = registration(&service, user(username, email, "correct horse"));
        request.about(about).send().expect_errors(409, keys);
    }
    expect_created(
        &service,
        user_fields("ad"),
        "with the beginning of a taken username",
    );
    expect_created(
        &service,
        user_fields("a_a"),
        "with a username that is similar to a taken one",
    );
}

#[test]
fn conflicts_ignore_case() {
    let service = Service::start();
    expect_created(
        &service,
        user("Ada", "ada@example.com", "correct horse"),
        "with a valid user",
    );
    expect_created(
        &service,
        user("bob", "Bob@Example.com", "correct horse"),
        "with a valid user",
    );
    for (username, email, key) in [
        ("ada", "other@example.com", "username"),
        ("BOB", "other@example.com", "username"),
        ("other", "ADA@EXAMPLE.COM", "email"),
        ("other", "bob@example.com", "email"),
    ] {
        let request = registration(&service, user(username, email, "correct horse"));
        request
            .about(&format!("with a taken {key} in a different case"))
            .send()
            .expect_error(409, key);
    }
}

#[test]
fn validation_comes_before_conflicts() {
    let service = Service::start();
    expect_created(&service, user_fields("ada"), "with a valid user");
    expect_invalid(
        &service,
        "password",
        "short",
        "with a taken username and a short password",
    );
}

#[test]
fn a_rejected_request_stores_nothing() {
    let service = Service::start();
    expect_invalid(&service, "password", "short", "with a short password");
    expect_created(
        &service,
        user_fields("ada"),
        "with the username and email of a rejected request",
    );
    for (field, taken, username) in [
        ("email", "ada@example.com", "bob"),
        ("username", "ada", "eve"),
    ] {
        let request = registration(&service, with(user_fields(username), field, taken));
        request
            .about(&format!("with a taken {field}"))
            .send()
            .expect_error(409, field);
        expect_created(
            &service,
            user_fields(username),
            &format!("after correcting a taken {field}"),
        );
    }
}
