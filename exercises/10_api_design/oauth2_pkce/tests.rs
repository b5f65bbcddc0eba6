use super::{CLIENTS, Server, app, s256};
use clock::Clock;
use oauth2::{
    AuthUrl, AuthorizationCode, ClientId, CsrfToken, PkceCodeChallenge, PkceCodeVerifier,
    RedirectUrl, TokenResponse, TokenUrl,
};
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;
use url::Url;
use webcall::{Answer, Api, Call};

/// RFC 7636, appendix B.
const VERIFIER: &str = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";
const CHALLENGE: &str = "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM";
const BACK: &str = "https://print.test/back";
const MISSING: &str = "(missing)";

type Pairs<'a> = &'a [(&'a str, &'a str)];

fn form(good: Pairs, changes: Pairs) -> String {
    let mut form = url::form_urlencoded::Serializer::new(String::new());
    for pair in good {
        let (name, value) = changes
            .iter()
            .find(|change| change.0 == pair.0)
            .unwrap_or(pair);
        if *value != MISSING {
            form.append_pair(name, value);
        }
    }
    form.finish()
}

/// Returns a query parameter of the redirect URL.
#[track_caller]
fn returned(answer: &Answer, name: &str) -> String {
    let location = answer.header("location").unwrap_or("none");
    assert!(
        answer.status == 302 && location.contains(".test/back?"),
        "expected 302 to the redirect URI, but {answer}, Location: {location}"
    );
    let url = Url::parse(location).expect("Location is a URL");
    url.query_pairs()
        .find(|pair| pair.0 == name)
        .map_or(MISSING.into(), |pair| pair.1.into())
}

#[track_caller]
fn returns(answer: &Answer, expected: Pairs) {
    for (name, value) in expected {
        let got = returned(answer, name);
        assert!(
            got == *value,
            "{}: expected the {name} {value:?} in Location, got {got:?}",
            answer.asked
        );
    }
}

/// Checks a response from `token` and returns the access token. Expects success if `error` is
/// empty.
#[track_caller]
fn ends(answer: Answer, error: &str) -> String {
    let answer = answer.expect_status(if error.is_empty() { 200 } else { 400 });
    let body = answer.json();
    let (member, value) = if error.is_empty() {
        ("token_type", "Bearer")
    } else {
        ("error", error)
    };
    assert!(
        body[member] == value,
        "expected {member} to be {value}, but {answer}"
    );
    for (name, value) in [
        ("cache-control", "no-store"),
        ("content-type", "application/json"),
    ] {
        let got = answer.header(name).unwrap_or("none");
        assert!(
            got.contains(value),
            "{answer}: expected the {name} {value}, got {got}"
        );
    }
    body["access_token"]
        .as_str()
        .unwrap_or_default()
        .to_string()
}

struct World {
    api: Api,
    server: Arc<Server>,
    clock: Clock,
}

impl World {
    fn new() -> Self {
        let (clock, count) = (Clock::new(), AtomicU32::new(0));
        clock.advance(Duration::from_millis(1_000_500));
        let random = Box::new(move || format!("secret{}", count.fetch_add(1, Ordering::Relaxed)));
        let server = Arc::new(Server {
            grants: Default::default(),
            tokens: Default::default(),
            time: Box::new(clock.clone()),
            random,
        });
        Self {
            api: Api::new(app(server.clone())),
            server,
            clock,
        }
    }

    fn authorize(&self, changes: Pairs) -> Answer {
        let good = [
            ("client_id", "print"),
            ("redirect_uri", BACK),
            ("response_type", "code"),
            ("state", "xyz"),
            ("code_challenge", CHALLENGE),
            ("code_challenge_method", "S256"),
        ];
        let answer = self
            .api
            .get(&format!("/authorize?{}", form(&good, changes)))
            .send();
        Answer {
            asked: format!("a valid GET /authorize with the changes {changes:?}"),
            ..answer
        }
    }

    fn code(&self) -> String {
        returned(&self.authorize(&[]), "code")
    }

    fn post(&self, body: &[u8]) -> Call<'_> {
        self.api
            .post("/token")
            .header("content-type", "application/x-www-form-urlencoded")
            .body(body)
    }

    fn attempt(&self, code: &str, changes: Pairs) -> Call<'_> {
        let good = [
            ("grant_type", "authorization_code"),
            ("code", code),
            ("client_id", "print"),
            ("redirect_uri", BACK),
            ("code_verifier", VERIFIER),
        ];
        self.post(form(&good, changes).as_bytes())
    }

    fn token(&self, when: &str, code: &str, changes: Pairs) -> Answer {
        let asked = format!("a valid POST /token ({when}) with the changes {changes:?}");
        Answer {
            asked,
            ..self.attempt(code, changes).send()
        }
    }
}

#[test]
fn s256_matches_rfc_example() {
    let got = s256(VERIFIER);
    assert!(
        got == CHALLENGE,
        "s256({VERIFIER}): expected {CHALLENGE}, got {got}"
    );
}

#[test]
fn every_registered_pair_gets_a_code_and_a_token() {
    let world = World::new();
    for (id, uri) in CLIENTS {
        let pair = [("client_id", id), ("redirect_uri", uri)];
        let answer = world.authorize(&pair);
        returns(
            &answer,
            &[
                ("error", MISSING),
                ("lang", if uri.contains('?') { "de" } else { MISSING }),
            ],
        );
        let location = answer.header("location").unwrap_or_default();
        assert!(
            location.starts_with(uri),
            "expected a redirect to {uri}, got {location}"
        );
        let code = returned(&answer, "code");
        let token = ends(world.token("first attempt", &code, &pair), "");
        assert!(
            code.starts_with("secret") && token.starts_with("secret") && code != token,
            "expected two new secrets, got the code {code} and the token {token}"
        );
    }
}

#[test]
fn returns_state_unchanged() {
    for state in ["xyz", " Xyz ", "a b&code=c#+%41é", MISSING] {
        returns(
            &World::new().authorize(&[("state", state)]),
            &[("state", state)],
        );
    }
    returns(
        &World::new().authorize(&[("state", "")]),
        &[("state", MISSING)],
    );
}

#[test]
fn never_redirects_to_unregistered_uri() {
    let world = World::new();
    let uris = [
        "https://print.test/back/x",
        "https://print.test/back/",
        "https://print.test/back?x=1",
        "https://print.test/",
        "https://PRINT.test/back",
        "http://print.test/back",
        "https://print.test/back#x",
        "",
        CLIENTS[2].1,
        MISSING,
    ];
    for (name, values) in [
        ("redirect_uri", &uris[..]),
        (
            "client_id",
            &["album", "nobody", "Print", "print ", MISSING],
        ),
    ] {
        for value in values {
            for kind in ["code", "token"] {
                let answer = world
                    .authorize(&[(name, value), ("response_type", kind)])
                    .expect_status(400);
                assert!(
                    answer.header("location").is_none(),
                    "{answer}: expected no Location"
                );
            }
        }
    }
}

#[test]
fn redirects_other_errors_to_the_client() {
    let check = |name, value, error| {
        for state in ["xyz", "a&b=c#+", MISSING, ""] {
            let world = World::new();
            let answer = world.authorize(&[
                (name, value),
                ("state", state),
                ("redirect_uri", CLIENTS[1].1),
            ]);
            let state = if state.is_empty() { MISSING } else { state };
            returns(
                &answer,
                &[
                    ("error", error),
                    ("code", MISSING),
                    ("state", state),
                    ("lang", "de"),
                ],
            );
            assert!(
                world.server.grants.lock().unwrap().is_empty(),
                "{}: expected no grant, but one is stored",
                answer.asked
            );
        }
    };
    for kind in ["token", "Code", "code token"] {
        check("response_type", kind, "unsupported_response_type");
    }
    for method in ["plain", "s256"] {
        check("code_challenge_method", method, "invalid_request");
    }
    for name in ["response_type", "code_challenge", "code_challenge_method"] {
        check(name, MISSING, "invalid_request");
        check(name, "", "invalid_request");
    }
}

#[test]
fn an_incomplete_request_changes_nothing() {
    let world = World::new();
    let code = world.code();
    for (sent, kind) in [
        (&*code, "password"),
        (MISSING, "password"),
        (&*code, "Authorization_Code"),
    ] {
        ends(
            world.token("a different grant type", sent, &[("grant_type", kind)]),
            "unsupported_grant_type",
        );
    }
    for name in [
        "grant_type",
        "code",
        "client_id",
        "redirect_uri",
        "code_verifier",
    ] {
        for value in [MISSING, ""] {
            ends(
                world.token("unused code", &code, &[(name, value)]),
                "invalid_request",
            );
        }
    }
    let token = ends(world.token("after incomplete requests", &code, &[]), "");
    for (change, error) in [
        (("grant_type", "refresh_token"), "unsupported_grant_type"),
        (("code_verifier", MISSING), "invalid_request"),
        (("client_id", ""), "invalid_request"),
    ] {
        ends(world.token("unknown code", "guessed", &[change]), error);
        ends(world.token("used code", &code, &[change]), error);
        assert!(
            world.server.accepts(&token),
            "a used code with the error {error}: expected its token to remain valid, but \
             `accepts` rejects it"
        );
    }
}

#[test]
fn a_code_is_bound_to_client_uri_and_verifier() {
    let world = World::new();
    ends(world.token("unknown code", "guessed", &[]), "invalid_grant");
    for challenge in [
        &CHALLENGE.to_lowercase(),
        &CHALLENGE[..20],
        &format!("{CHALLENGE}="),
    ] {
        let answer = world.authorize(&[("code_challenge", challenge)]);
        ends(
            world.token(
                &format!("challenge {challenge}"),
                &returned(&answer, "code"),
                &[],
            ),
            "invalid_grant",
        );
    }
    for change in [
        ("client_id", "album"),
        ("client_id", "Print"),
        ("redirect_uri", "https://PRINT.test/back"),
        ("code_verifier", " "),
        ("redirect_uri", "https://print.test/"),
        ("code_verifier", &format!("{VERIFIER} ")),
        ("redirect_uri", CLIENTS[1].1),
        ("code_verifier", CHALLENGE),
        ("code_verifier", &"a".repeat(43)),
        ("code_verifier", &format!("{VERIFIER}é")),
    ] {
        let code = world.code();
        ends(
            world.token("first attempt", &code, &[change]),
            "invalid_grant",
        );
        ends(
            world.token("after a failed attempt", &code, &[]),
            "invalid_grant",
        );
    }
}

#[test]
fn code_expires_after_60_seconds() {
    for (millis, error) in [
        (59_999, ""),
        (60_000, "invalid_grant"),
        (1 << 32, "invalid_grant"),
    ] {
        let world = World::new();
        let code = world.code();
        world.clock.advance(Duration::from_millis(millis));
        ends(
            world.token(&format!("after {millis} ms"), &code, &[]),
            error,
        );
    }
}

#[test]
fn a_second_attempt_revokes_the_token() {
    for (seconds, change) in [
        (0, None),
        (0, Some(("code_verifier", CHALLENGE))),
        (0, Some(("client_id", "album"))),
        (0, Some(("redirect_uri", CLIENTS[1].1))),
        (0, Some(("client_id", "nobody"))),
        (100, None),
    ] {
        let world = World::new();
        let codes = [world.code(), world.code()];
        let first = ends(world.token("first attempt", &codes[0], &[]), "");
        let other = ends(world.token("first attempt", &codes[1], &[]), "");
        world.clock.advance(Duration::from_secs(seconds));
        // A new login must not purge old grants.
        world.code();
        ends(
            world.token("second attempt", &codes[0], change.as_slice()),
            "invalid_grant",
        );
        assert!(
            !world.server.accepts(&first),
            "a code was reused after {seconds} s: expected its token to be revoked, but it \
             still works"
        );
        assert!(
            world.server.accepts(&other),
            "expected the token for a different code to work, but `accepts` rejects it"
        );
    }
}

#[test]
fn concurrent_attempts_do_not_both_succeed() {
    let world = World::new();
    let code = world.code();
    let (one, two) = (
        world.attempt(&code, &[]).start(),
        world.attempt(&code, &[]).start(),
    );
    let answers = [one.answer(), two.answer()];
    assert!(
        answers[0].status == 400 || answers[1].status == 400,
        "two concurrent uses of one code: expected a 400, got {} and {}",
        answers[0].status,
        answers[1].status
    );
    for answer in answers {
        let works = answer.json()["access_token"]
            .as_str()
            .is_some_and(|token| world.server.accepts(token));
        assert!(
            !works,
            "two concurrent uses of one code: expected its token to be revoked, but it still works"
        );
    }
}

#[test]
fn oauth2_crate_can_log_in() {
    let world = World::new();
    let client = oauth2::basic::BasicClient::new(ClientId::new("print".into()))
        .set_auth_uri(AuthUrl::new("https://login.test/authorize".into()).unwrap())
        .set_token_uri(TokenUrl::new("https://login.test/token".into()).unwrap())
        .set_redirect_uri(RedirectUrl::new(BACK.into()).unwrap());
    let verifier = PkceCodeVerifier::new("a-b.c_d~".repeat(16));
    let (url, _) = client
        .authorize_url(|| CsrfToken::new("xyz".into()))
        .set_pkce_challenge(PkceCodeChallenge::from_code_verifier_sha256(&verifier))
        .url();
    let code = returned(&world.api.get(url.as_str()).send(), "code");
    // Send the client's requests directly to the router.
    let send = |request: oauth2::HttpRequest| {
        let answer = world.post(request.body()).send().expect_status(200);
        let mut response = oauth2::HttpResponse::new(answer.body);
        *response.headers_mut() = answer.headers;
        Ok::<_, std::fmt::Error>(response)
    };
    let Ok(tokens) = client
        .exchange_code(AuthorizationCode::new(code))
        .set_pkce_verifier(verifier)
        .request(&send)
    else {
        panic!("the oauth2 crate cannot parse your response to POST /token");
    };
    assert!(
        world.server.accepts(tokens.access_token().secret()),
        "expected the new token to work, but `accepts` rejects it"
    );
}
