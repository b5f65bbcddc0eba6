use super::app;
use super::parts::{Service, password_matches};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use clock::Clock;
use serde_json::{Value, json};
use std::sync::Arc;
use std::time::Duration;
use webcall::{Answer, Api};

const USERS: [&str; 3] = ["ann", "bob", "o'cy,jr"];
const CY: &str = USERS[2];

#[test]
fn registers_name_once_and_stores_hash() {
    let world = World::new();
    world.account("/users", "ann", "other", 409);
    world.account("/users", "", "x", 422);
    world.account("/users", "dan", "", 422);
    let rows = world.service.db().run("SELECT * FROM users", &[]);
    assert!(
        rows.len() == 3,
        "3 users were accepted: expected 3 rows, got {}",
        rows.len()
    );
    for row in rows {
        assert!(
            password_matches("right horse", row["password_hash"].as_str()),
            "{}: expected the hash of the first password in `users`",
            row["name"]
        );
    }
    for (name, password) in [("d", "x"), ("Ann", " É "), ("ann ", " "), (" ", "x")] {
        world.account("/users", name, password, 201);
        world.account("/login", name, password, 200);
    }
}

#[test]
fn login_requires_the_correct_password() {
    let world = World::new();
    has(
        &world.account("/login", CY, "right horse", 200),
        json!({"access_token": world.service.token_for(CY)}),
    );
    for (name, password) in [("Bob", "right horse"), ("bob", "right horse "), ("bob", "")] {
        world.account("/login", name, password, 401);
    }
    let wrong = world.account("/login", "ann", "wrong", 401);
    let unknown = world.account("/login", "dan", "right horse", 401);
    assert!(
        wrong.headers == unknown.headers,
        "a wrong password and an unknown name: expected the same headers, got {:?} and {:?}",
        wrong.headers,
        unknown.headers
    );
}

#[test]
fn token_expires_at_a_unix_time() {
    let token = World::new().service.token_for("ann");
    let claims = BASE64_URL_SAFE_NO_PAD.decode(token.split('.').nth(1).unwrap());
    let claims: Value = serde_json::from_slice(&claims.unwrap()).unwrap();
    let year_2020 = 1_577_836_800;
    assert!(claims["exp"].as_u64() > Some(year_2020), "{claims}");
}

#[test]
fn sixth_login_attempt_for_a_name_is_throttled() {
    let world = World::new();
    for name in ["ann", "dan", "", "Ann"] {
        for _ in 0..5 {
            world.account("/login", name, "wrong", 401);
        }
        let answer = world.account("/login", name, "right horse", 429);
        assert!(
            answer.header("retry-after") == Some("12"),
            "expected Retry-After 12, got {:?}",
            answer.header("retry-after")
        );
    }
    world.account("/login", "bob", "right horse", 200);
    world.clock.advance(Duration::from_secs(12));
    world.account("/login", "ann", "right horse", 200);
    world.account("/login", "ann", "", 429);
}

#[test]
fn notes_need_a_token() {
    let world = World::open(":memory:");
    for (method, path) in [
        ("GET", ""),
        ("POST", ""),
        ("GET", "/1"),
        ("PUT", "/1"),
        ("DELETE", "/1"),
        ("PUT", "/1/readers/bob"),
    ] {
        checked(world.api.call(method, &format!("/notes{path}")).send(), 401);
    }
}

#[test]
fn rejected_requests_count_toward_rate_limit() {
    for (path, status) in [
        ("/notes", 401),
        ("/login", 415),
        ("/users", 415),
        ("/nothing", 404),
        ("/notes/1/nothing", 404),
        ("/notesx", 404),
    ] {
        let world = World::open(":memory:");
        for number in 1..=31 {
            let mut answer = world.api.post(path).send();
            answer.asked += &format!(" number {number}, without a token,");
            checked(answer, if number <= 30 { status } else { 429 });
        }
    }
}

#[test]
fn a_note_is_created_read_and_deleted() {
    let world = World::new();
    let created = world.ask("ann", "POST /notes", 201);
    has(&created, note(1, "ann", "milk", &[]));
    assert!(
        created.header("location") == Some("/notes/1"),
        "expected the Location /notes/1, got {:?}",
        created.header("location")
    );
    has(&world.ask("ann", "GET /notes/1", 200), created.json());
    world.ask("ann", "DELETE /notes/1", 204);
    for line in [
        "GET /notes/1",
        "PUT /notes/1",
        "DELETE /notes/1",
        "PUT /notes/1/readers/dan",
    ] {
        world.ask("ann", line, 404);
    }
}

#[test]
fn request_body_sets_only_the_text() {
    let world = World::new();
    let created = world.write("ann", "POST /notes", "extra", "", 201);
    has(&created, note(1, "ann", "extra", &[]));
    world.write("ann", "PUT /notes/1", "extra", &etag(&created), 204);
    has(&world.ask("ann", "GET /notes/1", 200), created.json());
}

#[test]
fn a_write_needs_the_current_etag() {
    let world = World::new();
    let mut tag = etag(&world.ask("ann", "POST /notes", 201));
    for _ in 0..2 {
        world.write("ann", "PUT /notes/1", "it's new", &tag, 204);
        for (bad, status) in [(&*tag, 412), ("é", 412), ("", 428)] {
            world.write("ann", "PUT /notes/1", "stale", bad, status);
        }
        let read = world.ask("ann", "GET /notes/1", 200);
        has(&read, note(1, "ann", "it's new", &[]));
        tag = etag(&read);
    }
    for bad in [
        tag.trim_matches('"'),
        &format!("W/{tag}"),
        &format!("{tag}x"),
        "*",
        &format!("\"old\", {tag}"),
    ] {
        world.write("ann", "PUT /notes/1", "almost", bad, 412);
    }
    world.ask("ann", "PUT /notes/1/readers/bob", 204);
    world.write(
        "ann",
        "PUT /notes/1",
        "from before bob became a reader",
        &tag,
        412,
    );
}

#[test]
fn other_users_cannot_read_and_readers_cannot_write() {
    let world = World::new();
    world.ask("ann", "POST /notes", 201);
    for _ in 0..2 {
        world.ask("ann", "PUT /notes/1/readers/bob", 204);
    }
    let tag = etag(&world.ask("bob", "GET /notes/1", 200));
    world.ask("ann", "PUT /notes/1/readers/dan", 422);
    world.ask("ann", "PUT /notes/1/readers/Bob", 422);
    for stranger in ["Ann", "Bob", "bo"] {
        world.account("/users", stranger, "x", 201);
        world.ask(stranger, "GET /notes/1", 404);
        world.lists(stranger, "", &[], None);
    }
    world.ask(CY, "GET /notes/1", 404);
    world.lists(CY, "", &[], None);
    for (user, status) in [(CY, 404), ("bob", 403)] {
        for tag in [&*tag, "\"old\"", ""] {
            world.write(user, "PUT /notes/1", "mine", tag, status);
        }
        for reader in [CY, "bob", "dan"] {
            world.ask(user, &format!("PUT /notes/1/readers/{reader}"), status);
        }
        world.ask(user, "DELETE /notes/1", status);
    }
    has(
        &world.ask("ann", "GET /notes/1", 200),
        note(1, "ann", "milk", &["bob"]),
    );
    world.write(
        "ann",
        "PUT /notes/1",
        "after refused requests only",
        &tag,
        204,
    );
}

#[test]
fn list_is_filtered_and_paginated() {
    let world = World::new();
    for (user, text) in [
        ("ann", "tea"),
        ("bob", "tea"),
        ("bob", "it's Tea"),
        ("ann", "5% a_b"),
        ("ann", "steam"),
    ] {
        world.write(user, "POST /notes", text, "", 201);
    }
    world.ask("bob", "PUT /notes/3/readers/ann", 204);
    let lists = |query, ids: &[u64], next| world.lists("ann", query, ids, next);
    lists("limit=2", &[1, 3], Some(3));
    lists("limit=2&after=3&order=asc", &[4, 5], None);
    lists("after=5", &[], None);
    lists("limit=2&order=desc", &[5, 4], Some(4));
    lists("limit=2&order=desc&after=4", &[3, 1], None);
    lists("contains=", &[1, 3, 4, 5], None);
    lists("contains=tea", &[1, 5], None);
    lists("contains=tea&limit=1", &[1], Some(1));
    lists("contains=tea&limit=1&after=1", &[5], None);
    lists("contains=%25", &[4], None);
    lists("contains=_", &[4], None);
    lists("contains=%20", &[3, 4], None);
    lists("after=0&order=desc", &[], None);
    lists("after=4294967297", &[], None);
    lists("contains=*", &[], None);
    lists("contains=%3F", &[], None);
    lists("contains=%5Bt%5D", &[], None);
    lists("contains=Tea", &[3], None);
    lists("after=2", &[3, 4, 5], None);
    lists("after=-1", &[1, 3, 4, 5], None);
    lists("after=9223372036854775807", &[], None);
    lists("contains=it&limit=1", &[3], None);
    lists("contains='", &[3], None);
}

#[test]
fn rejects_invalid_order_and_limit() {
    let world = World::new();
    for query in [
        "order=desc,text",
        "order=up",
        "order=DESC",
        "limit=0",
        "limit=101",
        "limit=-1",
        "limit=4294967297",
        "order=",
    ] {
        world.ask("ann", &format!("GET /notes?{query}"), 400);
    }
}

#[test]
fn long_list_runs_at_most_3_statements() {
    let world = World::new();
    let ids: Vec<u64> = (1..=21).collect();
    for id in &ids {
        world.ask("ann", "POST /notes", 201);
        for reader in [CY, "bob"] {
            world.ask("ann", &format!("PUT /notes/{id}/readers/{reader}"), 204);
        }
    }
    world.lists("ann", "", &ids[..20], Some(20));
    let before = world.service.db().statements();
    world.lists("bob", "limit=100", &ids, None);
    let got = world.service.db().statements() - before;
    assert!(
        got <= 3,
        "a list of 21 notes: expected at most 3 statements, got {got}"
    );
    has(
        &world.ask("bob", "GET /notes?limit=1", 200),
        json!({"notes": [note(1, "ann", "milk", &["bob", CY])], "next": 1}),
    );
}

#[test]
fn data_survives_a_restart() {
    let path = "file:restart?mode=memory&cache=shared";
    let old = World::open(path);
    old.account("/users", "ann", "right horse", 201);
    let tag = etag(&old.ask("ann", "POST /notes", 201));
    let new = World::open(path);
    drop(old);
    new.account("/login", "ann", "right horse", 200);
    new.write("ann", "PUT /notes/1", "eggs", &tag, 204);
    has(
        &new.ask("ann", "POST /notes", 201),
        note(2, "ann", "milk", &[]),
    );
}

#[test]
fn random_requests_match_the_model() {
    seeded::cases(5, |rng| {
        let world = World::new();
        let (mut notes, mut made): (Vec<Value>, usize) = (Vec::new(), 0);
        let reads =
            |note: &Value, user: &str| note["readers"].as_array().unwrap().contains(&user.into());
        for _ in 0..24 {
            let (user, text) = (*rng.pick(&USERS), rng.word(2) + "É ");
            let done = if notes.len() < 3 {
                made += 1;
                notes.push(note(made, user, &text, &[]));
                world.write(user, "POST /notes", &text, "", 201)
            } else {
                let at = rng.below(notes.len());
                let old = notes[at].clone();
                let (path, owner) = (
                    format!("/notes/{}", old["id"]),
                    old["owner"].as_str().unwrap(),
                );
                match rng.below(5) {
                    0 => {
                        notes.remove(at);
                        world.ask(owner, &format!("DELETE {path}"), 204)
                    }
                    1 => {
                        let read = world.ask(owner, &format!("GET {path}"), 200);
                        has(&read, old.clone());
                        notes[at]["text"] = json!(text);
                        world.write(owner, &format!("PUT {path}"), &text, &etag(&read), 204)
                    }
                    2 => world.ask(
                        user,
                        &format!("GET {path}"),
                        if user == owner || reads(&old, user) {
                            200
                        } else {
                            404
                        },
                    ),
                    _ => {
                        notes[at]["readers"] = USERS
                            .into_iter()
                            .filter(|&name| name == user || reads(&old, name))
                            .collect();
                        world.ask(owner, &format!("PUT {path}/readers/{user}"), 204)
                    }
                }
            };
            let mut visible = notes.clone();
            visible.retain(|note| note["owner"] == user || reads(note, user));
            let mut list = world.ask(user, "GET /notes", 200);
            list.asked += &format!(" after {}", done.asked);
            has(&list, json!({"notes": visible, "next": null}));
        }
    });
}

#[test]
fn text_may_be_empty_and_etags_are_per_note() {
    let world = World::new();
    let tags = ["", "milk"].map(|text| etag(&world.write("ann", "POST /notes", text, "", 201)));
    world.write("ann", "PUT /notes/1", "eggs", &tags[0], 204);
    world.ask("ann", "PUT /notes/1/readers/bob", 204);
    world.write("ann", "PUT /notes/2", "", &tags[1], 204);
    has(
        &world.ask("ann", "GET /notes/2", 200),
        note(2, "ann", "", &[]),
    );
    world.lists("ann", "", &[1, 2], None);
}

#[test]
fn only_a_new_reader_changes_the_etag() {
    let world = World::new();
    let mut old = etag(&world.ask("ann", "POST /notes", 201));
    for (reader, changes) in [(CY, true), ("bob", true), ("bob", false), ("ann", true)] {
        let done = world.ask("ann", &format!("PUT /notes/1/readers/{reader}"), 204);
        let new = etag(&world.ask("ann", "GET /notes/1", 200));
        let expected = if changes {
            "a new ETag"
        } else {
            "the same ETag, because the reader was already added"
        };
        assert!(
            (new != old) == changes,
            "{}: expected {expected}, got {new} after {old}",
            done.asked
        );
        old = new;
    }
    has(
        &world.ask("bob", "GET /notes/1", 200),
        note(1, "ann", "milk", &USERS),
    );
    world.ask("ann", "DELETE /notes/1", 204);
}

struct World {
    api: Api,
    service: Arc<Service>,
    clock: Clock,
}

#[track_caller]
fn checked(answer: Answer, status: u16) -> Answer {
    let answer = answer.expect_status(status);
    assert!(
        status < 400 || answer.header("content-type") == Some("application/problem+json"),
        "expected problem details, but {answer}"
    );
    answer
}

#[track_caller]
fn has(answer: &Answer, expected: Value) {
    assert!(
        answer.json() == expected,
        "{}\nexpected {expected}\ngot      {:.500}",
        answer.asked,
        answer.text()
    );
}

#[track_caller]
fn etag(answer: &Answer) -> String {
    let tag = answer.header("etag").unwrap_or("none");
    assert!(
        tag.starts_with('"') && tag.ends_with('"'),
        "{}: expected an ETag in double quotes, got {tag}",
        answer.asked
    );
    tag.to_string()
}

fn note(id: usize, owner: &str, text: &str, readers: &[&str]) -> Value {
    json!({"id": id, "owner": owner, "text": text, "readers": readers})
}

impl World {
    fn open(path: &str) -> Self {
        let clock = Clock::new();
        let service = Service::new(path, Box::new(clock.clone()));
        Self {
            api: Api::new(app(service.clone())),
            service,
            clock,
        }
    }

    fn new() -> Self {
        let world = Self::open(":memory:");
        for name in USERS {
            world.account("/users", name, "right horse", 201);
        }
        world
    }

    #[track_caller]
    fn account(&self, path: &str, name: &str, password: &str, status: u16) -> Answer {
        checked(
            self.api
                .post(path)
                .json(&json!({"name": name, "password": password}))
                .send(),
            status,
        )
    }

    /// Sends a request one second later, so that the per-address rate limit doesn't interfere. An
    /// empty `tag` is not sent.
    #[track_caller]
    fn write(&self, user: &str, line: &str, text: &str, tag: &str, status: u16) -> Answer {
        self.clock.advance(Duration::from_secs(1));
        let (method, target) = line.split_once(' ').unwrap();
        let mut call = self.api.call(method, target).header(
            "authorization",
            &format!("Bearer {}", self.service.token_for(user)),
        );
        if method.starts_with('P') && !target.contains("readers") {
            call = call.json(&match text {
                "extra" => json!({"text": text, "owner": "bob", "id": 9, "readers": ["bob"]}),
                _ => json!({"text": text}),
            });
        }
        if !tag.is_empty() {
            call = call.header("if-match", tag);
        }
        let mut answer = call.send();
        answer.asked = format!("{user}'s {}", answer.asked);
        if !tag.is_empty() {
            answer.asked += &format!(" with If-Match {tag}");
        }
        checked(answer, status)
    }

    #[track_caller]
    fn ask(&self, user: &str, line: &str, status: u16) -> Answer {
        self.write(user, line, "milk", "", status)
    }

    #[track_caller]
    fn lists(&self, user: &str, query: &str, ids: &[u64], next: Option<u64>) {
        let page = self.ask(user, &format!("GET /notes?{query}"), 200).json();
        let got: Value = page["notes"]
            .as_array()
            .expect("a page should have a `notes` array")
            .iter()
            .map(|note| note["id"].clone())
            .collect();
        let (ids, next) = (json!(ids), json!(next));
        assert!(
            got == ids && page["next"] == next,
            "{user}'s GET /notes?{query}: expected the ids {ids} and next {next}, got {got} and {}",
            page["next"]
        );
    }
}
