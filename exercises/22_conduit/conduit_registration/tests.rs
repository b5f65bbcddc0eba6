use conduit_api::{ExpectError, email_of, registration, unique_user, user_fields, with, without};
use http_tests::{Response, Service, Value, json};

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
    let fields = with(unique_user(service, "ada"), field, value);
    registration(service, fields)
        .about(about)
        .send()
        .expect_error(422, field);
}

/// Returns a user whose username, and the part of whose email before the `@`, are unique to the test.
fn user(service: &Service, username: &str, email: &str) -> Value {
    let (name, domain) = email.split_once('@').expect("the email is valid");
    let email = format!("{}@{domain}", service.unique(name));
    json!({"username": service.unique(username), "email": email, "password": "correct horse"})
}

#[test]
fn registration_returns_the_new_user() {
    let service = Service::shared();
    let ada = user(&service, "Ada", "ada@example.com");
    expect_created(&service, ada, "with a valid user").expect_content_type("application/json");
    let bob = user(&service, "bob", "Bob@Example.COM");
    expect_created(
        &service,
        bob,
        "with a second user who has the same password",
    );
    let extra = with(with(unique_user(&service, "eve"), "bio", "Hi"), "image", 7);
    expect_created(&service, with(extra, "admin", true), "with extra fields");
}

#[test]
fn a_body_may_arrive_in_several_parts() {
    let service = Service::shared();
    let fields = with(unique_user(&service, "ada"), "padding", "x".repeat(20_000));
    let request =
        registration(&service, fields).about("with a long body that arrives in two parts");
    request.send_partly(20).finish().expect_status(201);
}

#[test]
fn the_new_user_has_no_password_field() {
    let service = Service::shared();
    let created = expect_created(&service, unique_user(&service, "ada"), "with a valid user");
    let has_field = created.at("/user").get("password").is_some();
    created.expect(
        !has_field,
        "expected no user.password, but the response has one",
    );
}

#[test]
fn no_response_contains_the_password() {
    let service = Service::shared();
    let ada = user(&service, "ada", "ada@example.com");
    let created = expect_created(&service, ada.clone(), "with a valid user");
    let taken = registration(&service, ada.clone())
        .about("for the second time")
        .send();
    let invalid = registration(&service, with(ada, "email", ""))
        .about("with a blank email")
        .send();
    let truncated = service
        .post("/api/users")
        .body(
            "application/json",
            r#"{"user":{"password":"correct horse","#,
        )
        .about("with truncated JSON")
        .send();
    let incomplete = registration(&service, json!({"password": "correct horse"}))
        .about("with only a password")
        .send();
    for response in [created, taken, invalid, truncated, incomplete] {
        response.expect(
            !response.text().contains("correct horse"),
            "the response contains the password",
        );
    }
    let short = registration(
        &service,
        with(unique_user(&service, "bob"), "password", "hunter2"),
    );
    let short = short.about("with a short password").send();
    short.expect(
        !short.text().contains("hunter2"),
        "the response contains the password",
    );
}

#[test]
fn a_malformed_body_is_422() {
    let service = Service::shared();
    let unwrapped = unique_user(&service, "ada").to_string();
    let trailing = format!(r#"{{"user":{unwrapped}}} x"#);
    let bodies: [(&[u8], &str); 14] = [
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
        (b"{}", "with an empty object as the body"),
        (br#""user""#, "with a string as the body"),
        (b"7", "with a number as the body"),
        (trailing.as_bytes(), "with text after the JSON"),
    ];
    for (body, about) in bodies {
        let request = service.post("/api/users").body("application/json", body);
        request.about(about).send().expect_error(422, "body");
    }
}

#[test]
fn each_field_must_be_a_string_that_is_not_blank() {
    let service = Service::shared();
    for field in ["username", "email", "password"] {
        let missing = registration(&service, without(unique_user(&service, "ada"), field));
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
            (json!({"a": "b"}), "an object"),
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
fn all_missing_fields_are_reported_at_once() {
    let service = Service::shared();
    registration(&service, json!({}))
        .about("with an empty user object")
        .send()
        .expect_errors(422, &["username", "email", "password"]);
}

#[test]
fn a_username_has_1_to_64_allowed_characters() {
    let service = Service::shared();
    let examples = [
        "ada lovelace",
        " ada",
        "ada\n",
        "ada/x",
        "ada@x",
        "a^b",
        "zoë",
        "ada٣",
        // Without regard to case, the Kelvin sign matches k.
        "\u{212a}elvin",
    ];
    let punctuation = ('!'..='~').filter(|c| c.is_ascii_punctuation() && !"_-.".contains(*c));
    let others = punctuation.map(|c| format!("a{c}b"));
    for username in examples.map(String::from).into_iter().chain(others) {
        expect_invalid(
            &service,
            "username",
            username.as_str(),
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
    let longest = with(unique_user(&service, "bob"), "username", "b".repeat(64));
    expect_created(&service, longest, "with a username of 64 characters");
    for username in ["_a.", "-a_", ".a-", "12345"] {
        expect_created(
            &service,
            user_fields(username),
            &format!("with the username {username:?}"),
        );
    }
}

#[test]
fn an_email_has_one_at_sign_and_no_whitespace() {
    let service = Service::shared();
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
        "ada\r@example.com",
        "ada@example\u{c}.com",
        "ada@example.com@",
        "@ada@example.com",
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
        let fields = with(unique_user(&service, username), "email", email);
        expect_created(&service, fields, &format!("with the email {email:?}"));
    }
}

#[test]
fn a_password_has_at_least_8_characters() {
    let service = Service::shared();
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
        (
            "kim",
            &"e\u{301}".repeat(4),
            "with a password of 4 letters and 4 combining accents",
        ),
        ("lee", &"🔑".repeat(8), "with a password of 8 emoji"),
        ("joe", &"x".repeat(64), "with a password of 64 characters"),
    ] {
        expect_created(
            &service,
            with(unique_user(&service, username), "password", password),
            about,
        );
    }
}

#[test]
fn all_invalid_fields_are_reported_at_once() {
    let service = Service::shared();
    let two = registration(
        &service,
        json!({"username": service.unique("bob"), "email": "bob.example.com", "password": "short"}),
    );
    two.about("with an invalid email and password")
        .send()
        .expect_errors(422, &["email", "password"]);
    let all = ["username", "email", "password"];
    let mixed = registration(&service, json!({"username": 7, "email": "ada"}));
    mixed
        .about("with three different problems")
        .send()
        .expect_errors(422, &all);
}

#[test]
fn a_taken_username_or_email_is_409() {
    let service = Service::shared();
    for username in ["ada", "bob", "eve"] {
        expect_created(
            &service,
            unique_user(&service, username),
            "with a valid user",
        );
    }
    let taken = service.unique("ada");
    let cases: [(&str, &str, &[&str], &str); 5] = [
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
        (
            "eve",
            "ada@example.com",
            &["username", "email"],
            "with one user's username and an earlier user's email",
        ),
    ];
    for (username, email, keys, about) in cases {
        let request = registration(&service, user(&service, username, email));
        request.about(about).send().expect_errors(409, keys);
    }
    expect_created(
        &service,
        user_fields(&taken[..taken.len() - 1]),
        "with the beginning of a taken username",
    );
    expect_created(
        &service,
        unique_user(&service, "a_a"),
        "with a username that is similar to a taken one",
    );
    for (username, email) in [
        ("joe", format!("{taken}+news@example.com")),
        ("kim", format!("{taken}@example.co")),
        ("a.da", format!("x{taken}@example.com")),
    ] {
        let fields = with(unique_user(&service, username), "email", email);
        expect_created(
            &service,
            fields,
            "with an email that is similar to a taken one",
        );
    }
}

#[test]
fn conflicts_ignore_case() {
    let service = Service::shared();
    expect_created(
        &service,
        user(&service, "Ada", "ada@example.com"),
        "with a valid user",
    );
    expect_created(
        &service,
        user(&service, "bob", "Bob@Example.com"),
        "with a valid user",
    );
    for (username, email, key) in [
        ("ada", "other@example.com", "username"),
        ("BOB", "other@example.com", "username"),
        ("other", "ADA@EXAMPLE.COM", "email"),
        ("other", "bob@example.com", "email"),
    ] {
        let request = registration(&service, user(&service, username, email));
        request
            .about(&format!("with a taken {key} in a different case"))
            .send()
            .expect_error(409, key);
    }
}

#[test]
fn validation_comes_before_conflicts() {
    let service = Service::shared();
    expect_created(&service, unique_user(&service, "ada"), "with a valid user");
    expect_invalid(
        &service,
        "password",
        "short",
        "with a taken username and a short password",
    );
}

#[test]
fn a_rejected_request_stores_nothing() {
    let service = Service::shared();
    expect_invalid(&service, "password", "short", "with a short password");
    expect_created(
        &service,
        unique_user(&service, "ada"),
        "with the username and email of a rejected request",
    );
    for (field, taken, username) in [
        ("email", email_of(&service.unique("ada")), "bob"),
        ("username", service.unique("ada"), "eve"),
    ] {
        let request = registration(
            &service,
            with(unique_user(&service, username), field, taken),
        );
        request
            .about(&format!("with a taken {field}"))
            .send()
            .expect_error(409, field);
        expect_created(
            &service,
            unique_user(&service, username),
            &format!("after correcting a taken {field}"),
        );
    }
}
