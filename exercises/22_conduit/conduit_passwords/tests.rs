use std::collections::HashSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::{STANDARD_NO_PAD, URL_SAFE_NO_PAD};
use conduit_api::{
    EnvDefault, ExpectError, User, current_user, login, register, register_with, registration,
    unique_user, user_fields, user_update, with,
};
use http_tests::{Database, Launch, Request, Service, Signal, json};
use md5::Md5;
use sha1::Sha1;
use sha2::{Digest, Sha256, Sha512};

fn production() -> Launch {
    Launch::new().env_default("PASSWORD_HASHING", "production")
}

/// The course sets `PASSWORD_HASHING=fast` by default.
fn fast() -> Launch {
    Launch::new()
}

/// Returns the forms of `password` that must not be stored, each with a description.
fn forbidden_forms(password: &str) -> Vec<(String, Vec<u8>)> {
    let mut forms = Vec::new();
    for (prefix, bytes) in [
        ("", password.as_bytes().to_vec()),
        ("the MD5 hash of ", Md5::digest(password).to_vec()),
        ("the SHA-1 hash of ", Sha1::digest(password).to_vec()),
        ("the SHA-256 hash of ", Sha256::digest(password).to_vec()),
        ("the SHA-512 hash of ", Sha512::digest(password).to_vec()),
    ] {
        let hex: String = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
        // The last base64 digit depends on the bytes that follow, so use only whole groups of three.
        let groups = &bytes[..bytes.len() / 3 * 3];
        for (encoding, text) in [
            ("hex", hex.to_uppercase()),
            ("hex", hex),
            ("base64", STANDARD_NO_PAD.encode(groups)),
            ("base64", URL_SAFE_NO_PAD.encode(groups)),
        ] {
            forms.push((format!("the {encoding} encoding of {prefix}"), text.into()));
        }
        forms.push((prefix.into(), bytes));
    }
    forms
}

/// Returns the files in `directory` and its subdirectories.
fn files(directory: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(directory).into_iter().flatten().flatten();
    let expand = |path: PathBuf| {
        if path.is_dir() {
            files(&path)
        } else {
            vec![path]
        }
    };
    entries.flat_map(|entry| expand(entry.path())).collect()
}

/// Maps each byte to one character, so that the fast substring search of `str` works on binary data.
fn searchable(bytes: &[u8]) -> String {
    bytes.iter().map(|&byte| char::from(byte)).collect()
}

/// Returns the rows of all tables, with binary columns both as hex and as text.
fn dump(database: &Database) -> Vec<u8> {
    let mut sql = String::new();
    for format in ["hex", "escape"] {
        sql += &format!("SET bytea_output = {format};");
        for table in database.tables() {
            sql += &format!("SELECT * FROM {table};");
        }
    }
    database.query(&sql).concat().join("\n").into()
}

/// Returns all of the service's data.
fn stored(service: &Service) -> Vec<u8> {
    // A later stage moves the data from DATA_DIR to PostgreSQL.
    if let Some(database) = service.database() {
        return dump(&database);
    }
    let mut files = files(&service.data_dir());
    // The index of SQLite's write-ahead log has no data, and its checksums would look like a salt.
    files.retain(|path| !path.to_string_lossy().ends_with("-shm"));
    Vec::from_iter(files.into_iter().flat_map(fs::read)).concat()
}

/// Kills the service, and searches its data and its log for the passwords, each of which has a description.
#[track_caller]
fn expect_not_stored(service: &Service, user: &User, passwords: &[(&str, &str)]) {
    service.signal(Signal::Kill);
    let (storage, container) = match service.database() {
        Some(_) => ("the database", "a table in the database"),
        None => ("DATA_DIR", "a file in DATA_DIR"),
    };
    let data = searchable(&stored(service));
    if !data.contains(&user.email) {
        service.fail(&format!(
            "expected {container} to contain the user's email, but none does"
        ));
    }
    let log = searchable(service.logs().join("\n").as_bytes());
    for (password, what) in passwords {
        for (form, bytes) in forbidden_forms(password) {
            let needle = searchable(&bytes);
            for (place, text) in [(container, &data), ("the log", &log)] {
                if text.contains(&needle) {
                    service.note(&format!(
                        "Then search {storage} and the log for \"{}\".",
                        bytes.escape_ascii()
                    ));
                    service.fail(&format!("{place} contains {form}{what}"));
                }
            }
        }
    }
}

#[track_caller]
fn expect_login(service: &Service, user: &User, password: &str, about: &str) {
    let response = login(service, &user.email, password).about(about).send();
    response
        .expect_status(200)
        .expect_json("/user/username", user.username.as_str());
}

#[track_caller]
fn expect_no_login(service: &Service, user: &User, password: &str, about: &str) {
    login(service, &user.email, password)
        .about(about)
        .send()
        .expect_error(401, "credentials");
}

/// Checks that guessing a password costs CPU time. Only a comparison with the service's other requests
/// can fail the test, so a fast machine can't.
#[track_caller]
fn expect_slow_hash(service: &Service, user: &User) {
    /// CPU time is measured in steps of 10 ms, so much less than this is noise.
    const MEASURABLE: Duration = Duration::from_millis(80);
    // From a later stage on, PostgreSQL could be doing the hashing.
    if service.database().is_some() {
        return;
    }
    let cost = |request: Request<'_>, count| {
        let start = service.cpu_time();
        for _ in 0..count {
            request.clone().send().expect_status(200);
        }
        service.cpu_time().saturating_sub(start)
    };
    let log_in = || login(service, &user.email, &user.password);
    let (mut logins, mut reads) = (Duration::ZERO, Duration::ZERO);
    // A slow hash usually stands out long before all 20 logins.
    for count in [1, 2, 2, 5, 10] {
        logins += cost(log_in(), count);
        reads += cost(current_user(service, user), count);
        if logins >= reads + MEASURABLE {
            return;
        }
    }
    // If no batch is measurable, the work happens out of sight, for example in a container.
    let mut batches = [20, 60, 200, 600, 2000]
        .into_iter()
        .map(|count| (count, cost(current_user(service, user), count)));
    let Some((count, reads)) = batches.find(|(_, reads)| *reads >= MEASURABLE) else {
        return;
    };
    let logins = cost(log_in(), count);
    if logins < 4 * reads {
        service.checkpoint();
        service.note(&format!(
            "{count} logins took {logins:?} of CPU time, and as many GET /api/user took {reads:?}."
        ));
        service.fail(
            "without PASSWORD_HASHING=fast: expected a slow hash, \
             but a login costs little more CPU time than a request without a password",
        );
    }
}

/// Changes the user's password and changes it back, which must store bytes that were never stored
/// before, whatever the schema and the encoding. This kills the service.
#[track_caller]
fn expect_new_salt(service: &Service, user: &User) {
    const WINDOW: usize = 8;
    /// Fewer than any hash has, but more than one of SQLite's checksums.
    const NEW_BYTES: usize = 12;
    let mut before = Vec::new();
    for password in ["temporary secret", &user.password] {
        before.extend(stored(service));
        user_update(service, user, json!({"password": password}))
            .send()
            .expect_status(200);
    }
    service.signal(Signal::Kill);
    // Skipping the empty space in a database file saves most of the work.
    let is_used = |window: &&[u8]| *window != [0; WINDOW];
    let known: HashSet<_> = before.windows(WINDOW).filter(is_used).collect();
    let after = stored(service);
    let windows = Vec::from_iter(after.windows(WINDOW).filter(is_used));
    // A window is new if it overlaps the new bytes at all.
    let mut runs = windows.split(|it| known.contains(it));
    if !runs.any(|run| run.len() >= NEW_BYTES + WINDOW - 1) {
        service.fail(
            "after a password was changed and changed back: expected a hash with a new random salt, \
             but the service stored the same value as before",
        );
    }
}

/// Sends passwords in every kind of request, and checks that none of them is stored or logged.
fn expect_no_password_is_stored(service: &Service) {
    let ada = register_with(
        service,
        with(user_fields("ada"), "password", "correct horse"),
    );
    expect_login(service, &ada, &ada.password, "with the right password");
    expect_no_login(service, &ada, "mistyped secret", "with a wrong password");
    login(service, "nobody@example.com", "misdirected secret")
        .about("with an unknown email")
        .send()
        .expect_error(401, "credentials");
    registration(
        service,
        with(user_fields("ada"), "password", "rejected secret"),
    )
    .about("for the second time")
    .send()
    .expect_status(409);
    // Changing Ada's password would overwrite the evidence.
    let bob = register(service, "bob");
    user_update(service, &bob, json!({"password": "battery staple"}))
        .send()
        .expect_status(200);
    let eve = register(service, "eve");
    expect_not_stored(
        service,
        &ada,
        &[
            (&eve.password, "the password"),
            (&ada.password, "the password of a user who has logged in"),
            ("battery staple", "the new password from an update"),
            (&bob.password, "the old password from before an update"),
            ("mistyped secret", "the password of a failed login"),
            (
                "misdirected secret",
                "the password of a login with an unknown email",
            ),
            ("rejected secret", "the password of a rejected registration"),
        ],
    );
}

#[test]
fn no_password_is_stored() {
    expect_no_password_is_stored(&production().start());
}

#[test]
fn fast_hashing_is_still_hashing() {
    expect_no_password_is_stored(&fast().start());
}

#[test]
fn passwords_work_after_updates_and_restarts_with_other_parameters() {
    let service = fast().start();
    let bob = register(&service, "bob");
    let ada = register(&service, "ada");
    user_update(&service, &ada, json!({"password": "battery staple"}))
        .send()
        .expect_status(200);
    user_update(&service, &ada, json!({"username": "ada", "bio": "Hello"}))
        .send()
        .expect_status(200);
    service.restart_with(production());
    expect_login(
        &service,
        &bob,
        &bob.password,
        "after PASSWORD_HASHING=fast was removed",
    );
    expect_login(
        &service,
        &ada,
        "battery staple",
        "with the new password, after a restart",
    );
    expect_no_login(
        &service,
        &ada,
        &ada.password,
        "with the old password, after a restart",
    );

    let eve = register(&service, "eve");
    expect_slow_hash(&service, &eve);
    user_update(&service, &bob, json!({"password": "another secret"}))
        .send()
        .expect_status(200);
    expect_new_salt(&service, &eve);
    service.restart_with(fast());
    for (user, password) in [
        (&eve, eve.password.as_str()),
        (&bob, "another secret"),
        (&ada, "battery staple"),
    ] {
        expect_login(
            &service,
            user,
            password,
            "after PASSWORD_HASHING=fast was added",
        );
    }
}

#[test]
fn every_character_of_a_long_password_counts() {
    let service = Service::shared();
    for (username, filler, kind) in [
        ("ada", "a", "ASCII"),
        ("bob", "é", "two-byte"),
        ("eve", "🔑", "four-byte"),
    ] {
        let password = filler.repeat(128);
        let user = register_with(
            &service,
            with(
                unique_user(&service, username),
                "password",
                password.as_str(),
            ),
        );
        let about = format!("with a password of 128 {kind} characters");
        expect_login(&service, &user, &password, &about);
        let changed = filler.repeat(127) + "ü";
        expect_no_login(
            &service,
            &user,
            &changed,
            &format!("{about} whose last one is wrong"),
        );
        expect_no_login(
            &service,
            &user,
            &filler.repeat(127),
            &format!("{about} whose last one is missing"),
        );
        user_update(&service, &user, json!({"password": changed}))
            .about(&about)
            .send()
            .expect_status(200);
        expect_login(
            &service,
            &user,
            &changed,
            &format!("{about} from an update"),
        );
        expect_no_login(
            &service,
            &user,
            &password,
            &format!("{about} whose last one has since changed"),
        );
    }
}

#[test]
fn a_password_that_looks_like_a_hash_is_still_a_password() {
    let service = Service::shared();
    let ada = register(&service, "ada");
    for password in [
        "$argon2id$v=19$m=8,t=1,p=1$c2FsdHNhbHQ$aGFzaGhhc2hoYXNo",
        "$2b$04$salt",
        "scrypt$2$8$1$00$00",
        "pbkdf2_sha256$1$00$00",
    ] {
        let about = format!("with the password {password}");
        user_update(&service, &ada, json!({"password": password}))
            .about(&about)
            .send()
            .expect_status(200);
        expect_login(&service, &ada, password, &about);
    }
}
