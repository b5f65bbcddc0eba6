use std::time::{SystemTime, UNIX_EPOCH};

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use conduit_api::{
    Authenticate, EnvDefault, ExpectError, dotenv_sets, email_of, login, password_of, registration,
    unique_user, with, without,
};
use hmac::{Hmac, KeyInit, Mac};
use http_tests::{Launch, PATIENCE, Request, Response, Service, Value, json, poll};
use sha2::{Sha256, Sha512};

/// The secret that backlings sets, both for the tests and for `backlings serve`.
fn secret() -> String {
    std::env::var("TOKEN_SECRET").expect("backlings sets TOKEN_SECRET")
}

fn now() -> i64 {
    let elapsed = SystemTime::now().duration_since(UNIX_EPOCH).unwrap();
    elapsed.as_secs().cast_signed()
}

fn encode(part: &Value) -> String {
    URL_SAFE_NO_PAD.encode(part.to_string())
}

fn signature<M: Mac + KeyInit>(message: &str, secret: &str) -> String {
    let mac = M::new_from_slice(secret.as_bytes()).unwrap();
    URL_SAFE_NO_PAD.encode(mac.chain_update(message).finalize().into_bytes())
}

/// Returns the first two parts of a token.
fn unsigned(alg: &str, claims: &Value) -> String {
    format!(
        "{}.{}",
        encode(&json!({"alg": alg, "typ": "JWT"})),
        encode(claims)
    )
}

/// Appends the HS256 signature.
fn signed(message: &str, secret: &str) -> String {
    format!("{message}.{}", signature::<Hmac<Sha256>>(message, secret))
}

fn sign(claims: &Value) -> String {
    signed(&unsigned("HS256", claims), &secret())
}

/// A token that the service issued.
struct Token {
    response: Response,
    text: String,
    header: Value,
    claims: Value,
}

impl Token {
    #[track_caller]
    fn from_response(response: Response) -> Self {
        response.string("/user/token");
        let text = response.capture("/user/token", "TOKEN");
        let [header, claims, _] = text.split('.').collect::<Vec<_>>()[..] else {
            response
                .fail("expected the token to be a JWT, which has three parts separated by dots");
        };
        let (Ok(header), Ok(claims)) = (
            URL_SAFE_NO_PAD.decode(header),
            URL_SAFE_NO_PAD.decode(claims),
        ) else {
            response.fail("expected the token's parts to be base64url without padding");
        };
        let object = |bytes: &[u8]| serde_json::from_slice(bytes).ok().filter(Value::is_object);
        let (Some(header), Some(claims)) = (object(&header), object(&claims)) else {
            response.fail("expected the token's header and claims to be JSON objects");
        };
        Self {
            response,
            text,
            header,
            claims,
        }
    }

    #[track_caller]
    fn register(service: &Service, username: &str) -> Self {
        Self::from_response(
            registration(service, unique_user(service, username))
                .send()
                .expect_status(201),
        )
    }

    #[track_caller]
    fn login(service: &Service, username: &str) -> Self {
        let username = service.unique(username);
        let request = login(service, &email_of(&username), &password_of(&username));
        Self::from_response(request.send().expect_status(200))
    }

    fn parts(&self) -> (&str, &str) {
        self.text.rsplit_once('.').unwrap()
    }

    #[track_caller]
    fn expect_signed_with(&self, secret: &str) {
        let is_signed = signed(self.parts().0, secret) == self.text;
        self.response.expect(is_signed, "expected the token's signature to be the HMAC-SHA256 of its first two parts, with TOKEN_SECRET as the key, in base64url without padding");
    }

    /// Checks `exp`, given a time just before the token was issued.
    #[track_caller]
    fn expect_lifetime(&self, before: i64, seconds: i64) {
        let Some(exp) = self.claims["exp"].as_i64() else {
            self.response
                .fail("expected the claim exp to be a whole number");
        };
        let expected = format!("expected the claim exp to be the current Unix time plus {seconds}");
        self.response
            .expect(
                exp >= before + seconds - 1,
                &format!("{expected}, but it's earlier"),
            )
            .expect(
                exp <= now() + seconds + 1,
                &format!("{expected}, but it's later"),
            );
    }
}

/// Builds `GET /api/user` with a token that the test made.
fn present<'a>(service: &'a Service, token: &str, about: &str) -> Request<'a> {
    service.get("/api/user").token(token).about(about)
}

#[track_caller]
fn expect_accepted(service: &Service, token: &str, username: &str, about: &str) {
    let response = present(service, token, about).send().expect_status(200);
    response.expect_json("/user/username", service.unique(username));
}

#[track_caller]
fn expect_rejected(service: &Service, token: &str, about: &str) {
    present(service, token, about)
        .send()
        .expect_error(401, "token");
}

/// Registers a user whose claims the test goes on to sign itself.
#[track_caller]
fn register_for_signing(service: &Service, username: &str) -> Token {
    let token = Token::register(service, username);
    service.note(
        "The test built the next token from its own run's claims. If your IDs are random, build one from yours.",
    );
    token
}

#[test]
fn tokens_are_jwts_signed_with_hs256() {
    let service = Service::shared();
    for token in [
        Token::register(&service, "ada"),
        Token::login(&service, "ada"),
    ] {
        token.response.expect(
            token.header["alg"] == "HS256",
            "expected the token's alg to be HS256",
        );
        token.expect_signed_with(&secret());
        let contents = format!("{} {}", token.header, token.claims);
        token.response.expect(
            !contents.contains(&password_of(&service.unique("ada"))),
            "the token contains the password",
        );
    }
}

#[test]
fn the_key_is_the_bytes_of_token_secret() {
    // The first two have exactly 32 bytes. One is also valid hex and base64, and the other has 16 characters.
    // The spaces around the third are part of the key.
    for secret in [
        "0123456789abcdef".repeat(2),
        "äöüß".repeat(4),
        format!(" {} ", "x".repeat(32)),
    ] {
        let service = Launch::new().env("TOKEN_SECRET", &secret).start();
        let ada = Token::register(&service, "ada");
        ada.expect_signed_with(&secret);
        expect_accepted(
            &service,
            &ada.text,
            "ada",
            "with a token that the service issued",
        );
    }
}

#[test]
fn sub_is_a_permanent_id() {
    let service = Service::shared();
    let first = Token::register(&service, "ada");
    first.response.expect(
        first.claims["sub"].is_string(),
        "expected the claim sub to be a string",
    );
    let rename = service.put("/api/user").token(&first.text);
    rename
        .json(json!({"user": unique_user(&service, "countess")}))
        .send()
        .expect_status(200);
    let renamed = Token::login(&service, "countess");
    renamed.response.expect(
        renamed.claims["sub"] == first.claims["sub"],
        "expected the same sub after a change of username and email, got a different one",
    );
    let second = Token::register(&service, "ada");
    second.response.expect(
        second.claims["sub"] != first.claims["sub"],
        "expected a new sub for a new user, got another user's",
    );
}

#[test]
fn tokens_expire_after_a_day_by_default() {
    let service = Launch::new()
        .env_default("TOKEN_TTL_SECONDS", "86400")
        .shared();
    let before = now();
    Token::register(&service, "ada").expect_lifetime(before, 86400);
    Token::login(&service, "ada").expect_lifetime(before, 86400);
}

#[test]
fn token_ttl_seconds_sets_the_lifetime() {
    // HMAC hashes a key of more than 64 bytes first.
    let secret = "0123456789".repeat(10);
    for seconds in [1, 2_592_000] {
        let service = Launch::new()
            .env("TOKEN_TTL_SECONDS", seconds.to_string())
            .env("TOKEN_SECRET", &secret)
            .start();
        let before = now();
        Token::register(&service, "ada").expect_lifetime(before, seconds);
        let token = Token::login(&service, "ada");
        token.expect_lifetime(before, seconds);
        token.expect_signed_with(&secret);
    }
}

#[test]
fn any_correctly_signed_token_is_accepted() {
    let service = Service::shared();
    let (ada, bob) = (
        Token::register(&service, "ada"),
        register_for_signing(&service, "bob"),
    );
    let later = with(bob.claims, "exp", now() + 600);
    expect_accepted(
        &service,
        &sign(&later),
        "bob",
        "with a token that was signed again with another exp",
    );
    let minimal = json!({"sub": ada.claims["sub"], "exp": now() + 600});
    expect_accepted(
        &service,
        &sign(&minimal),
        "ada",
        "with a token that only has sub and exp",
    );
    // These lengths need different amounts of padding, and the encoded claims contain - and _.
    for note in ["???>>>", "???>>>x", "???>>>xx"] {
        let token = sign(&with(minimal.clone(), "note", note));
        expect_accepted(
            &service,
            &token,
            "ada",
            "with a token that has an extra claim",
        );
    }
    let message = format!("{}.{}", encode(&json!({"alg": "HS256"})), encode(&minimal));
    expect_accepted(
        &service,
        &signed(&message, &secret()),
        "ada",
        "with a token whose header only has alg",
    );
    let header = URL_SAFE_NO_PAD.encode(r#"{ "typ": "JWT", "alg" : "HS256" }"#);
    let token = signed(&format!("{header}.{}", encode(&minimal)), &secret());
    expect_accepted(
        &service,
        &token,
        "ada",
        "with a token whose header has spaces",
    );
    let token = sign(&with(minimal, "exp", 4_300_000_000_u64));
    expect_accepted(
        &service,
        &token,
        "ada",
        "with a token that expires in the year 2106",
    );
}

#[test]
fn an_altered_or_wrongly_signed_token_is_rejected() {
    let service = Service::shared();
    let (bob, ada) = (
        Token::register(&service, "bob"),
        register_for_signing(&service, "ada"),
    );
    let (message, signature) = ada.parts();
    let header = message.split('.').next().unwrap();
    let extended = encode(&with(ada.claims.clone(), "exp", now() + 999_999));
    // A service may remember the tokens that it has verified.
    expect_accepted(
        &service,
        &ada.text,
        "ada",
        "with a token that the service issued",
    );
    for (token, about) in [
        (
            format!("{}.{signature}", bob.parts().0),
            "with one user's claims and another's signature",
        ),
        (
            format!("{header}.{extended}.{signature}"),
            "with a changed exp and the old signature",
        ),
        (
            signed(message, &"x".repeat(40)),
            "with a token that was signed with another key",
        ),
        (format!("{message}."), "with an empty signature"),
        (
            format!("{message}.{}", signature.to_lowercase()),
            "with the signature in lowercase",
        ),
        (
            format!("{message}.{signature}AAAA"),
            "with a lengthened signature",
        ),
        (
            format!("{message}.{}", signature.get(..20).unwrap_or_default()),
            "with a shortened signature",
        ),
    ] {
        expect_rejected(&service, &token, about);
    }
    expect_accepted(
        &service,
        &ada.text,
        "ada",
        "with a valid token, after invalid ones",
    );
}

#[test]
fn only_hs256_is_accepted() {
    let service = Service::shared();
    let claims = register_for_signing(&service, "ada").claims;
    let (none, hs512) = (unsigned("none", &claims), unsigned("HS512", &claims));
    expect_rejected(
        &service,
        &format!("{none}."),
        "with alg none and no signature",
    );
    expect_rejected(
        &service,
        &signed(&none, &secret()),
        "with alg none and an HS256 signature",
    );
    let token = format!("{hs512}.{}", signature::<Hmac<Sha512>>(&hs512, &secret()));
    expect_rejected(&service, &token, "with a token that was signed with HS512");
    for header in [
        json!({"alg": "hs256"}),
        json!({"alg": "HS384"}),
        json!({"alg": "RS256"}),
        json!({"alg": null}),
        json!({"typ": "JWT"}),
        json!(["HS256"]),
    ] {
        let token = signed(
            &format!("{}.{}", encode(&header), encode(&claims)),
            &secret(),
        );
        expect_rejected(
            &service,
            &token,
            &format!("with the header {header} and an HS256 signature"),
        );
    }
}

#[test]
fn a_token_needs_an_exp_in_the_future() {
    let service = Service::shared();
    let claims = register_for_signing(&service, "ada").claims;
    for (exp, about) in [
        (json!(now() - 3600), "with a token that expired an hour ago"),
        (
            json!(now() - 2),
            "with a token that expired two seconds ago",
        ),
        (json!(now() - 1), "with a token that expired a second ago"),
        (json!(-1), "with a token whose exp is negative"),
        (json!(0), "with a token whose exp is 0"),
        (json!(null), "with a token whose exp is null"),
        (json!("never"), "with a token whose exp isn't a number"),
    ] {
        expect_rejected(&service, &sign(&with(claims.clone(), "exp", exp)), about);
    }
    expect_rejected(
        &service,
        &sign(&without(claims.clone(), "exp")),
        "with a token that has no exp",
    );
    let update = service
        .put("/api/user")
        .token(&sign(&with(claims, "exp", now() - 3600)));
    let update = update
        .json(json!({"user": {"bio": "Hello"}}))
        .about("with an expired token");
    update.send().expect_error(401, "token");
}

#[test]
fn a_token_expires_while_in_use_and_a_login_gets_a_new_one() {
    let service = Launch::new()
        .env_default("TOKEN_TTL_SECONDS", "86400")
        .shared();
    let claims = register_for_signing(&service, "ada").claims;
    let exp = now() + 1;
    let token = sign(&with(claims, "exp", exp));
    let response = present(&service, &token, "with a token that is about to expire").send();
    if now() < exp {
        response.expect_status(200);
    }
    service.note("Wait until the token has expired.");
    poll(PATIENCE, || (now() > exp).then_some(()));
    expect_rejected(
        &service,
        &token,
        "with a token that has expired since its last use",
    );
    let before = now();
    Token::login(&service, "ada").expect_lifetime(before, 86400);
}

#[test]
fn a_malformed_token_or_an_unknown_sub_is_rejected() {
    let service = Service::shared();
    let ada = register_for_signing(&service, "ada");
    for sub in [
        "987654321",
        "nobody",
        "",
        "-1",
        "²",
        "99999999999999999999",
        &service.unique("ada"),
    ] {
        let token = sign(&with(ada.claims.clone(), "sub", sub));
        expect_rejected(&service, &token, &format!("with the unknown sub {sub:?}"));
    }
    let header = encode(&json!({"alg": "HS256"}));
    let text = format!("{header}.{}", URL_SAFE_NO_PAD.encode("hello"));
    for (token, about) in [
        (
            sign(&without(ada.claims.clone(), "sub")),
            "with a token that has no sub",
        ),
        (ada.parts().0.into(), "with a token that has two parts"),
        (
            format!("{}.e30", ada.text),
            "with a token that has four parts",
        ),
        (
            sign(&with(ada.claims.clone(), "sub", Value::Null)),
            "with a token whose sub is null",
        ),
        (
            sign(&with(ada.claims.clone(), "sub", json!([]))),
            "with a token whose sub is an array",
        ),
        (
            format!("{}.é", ada.parts().0),
            "with a signature that isn't ASCII",
        ),
        ("a.b.c".into(), "with the token a.b.c"),
        ("%%.%%.%%".into(), "with a token that isn't base64url"),
        (
            signed(&text, &secret()),
            "with signed claims that aren't JSON",
        ),
        (sign(&json!([])), "with signed claims that aren't an object"),
    ] {
        expect_rejected(&service, &token, about);
    }
}

#[test]
fn a_missing_or_short_secret_is_a_configuration_error() {
    let name = "TOKEN_SECRET";
    if !dotenv_sets(name) {
        Launch::new()
            .env_remove(name)
            .expect_config_error(name, "without TOKEN_SECRET");
    }
    for secret in ["", "hunter2", &"x".repeat(31)] {
        let about = format!("with a TOKEN_SECRET of {} bytes", secret.len());
        Launch::new()
            .env(name, secret)
            .expect_config_error(name, &about);
    }
}

#[test]
fn an_invalid_lifetime_is_a_configuration_error() {
    let name = "TOKEN_TTL_SECONDS";
    for value in ["day", "0", "-60", "1.5"] {
        Launch::new()
            .env(name, value)
            .expect_config_error(name, &format!("with {name}={value}"));
    }
}
