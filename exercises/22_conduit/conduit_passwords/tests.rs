use std::fs;
use std::path::{Path, PathBuf};

use base64::Engine;
use base64::engine::general_purpose::{STANDARD_NO_PAD, URL_SAFE_NO_PAD};
use blackbox::{Database, Launch, Service, Signal, json};
use conduit_api::{
    ExpectError, User, login, register, register_with, user_fields, user_update, with,
};
use md5::Md5;
use sha1::Sha1;
use sha2::{Digest, Sha256, Sha512};

fn production() -> Launch {
    Launch::new().env_remove("PASSWORD_HASHING")
}

fn fast() -> Launch {
    Launch::new().env("PASSWORD_HASHING", "fast")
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

/// Kills the service, and searches its data and its log for `password`, which `what` describes.
#[track_caller]
fn expect_not_stored(service: &Service, user: &User, password: &str, what: &str) {
    service.signal(Signal::Kill);
    // A later stage moves the data from DATA_DIR to PostgreSQL.
    let (storage, container, contents) = match service.database() {
        Some(database) => ("the database", "a table in the database", dump(&database)),
        None => {
            let contents: Vec<_> = files(&service.data_dir())
                .into_iter()
                .flat_map(fs::read)
                .collect();
            ("DATA_DIR", "a file in DATA_DIR", contents.concat())
        }
    };
    let data = searchable(&contents);
    if !data.contains(&user.email) {
        service.fail(&format!(
            "expected {container} to contain the user's email, but none does"
        ));
    }
    let log = searchable(service.logs().join("\n").as_bytes());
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

#[test]
fn the_password_is_not_stored() {
    let service = production().start();
    let ada = register_with(
        &service,
        with(user_fields("ada"), "password", "correct horse"),
    );
    expect_not_stored(&service, &ada, &ada.password, "the password");
}

#[test]
fn a_changed_password_is_not_stored() {
    let service = production().start();
    let ada = register(&service, "ada");
    user_update(&service, &ada, json!({"password": "battery staple"}))
        .send()
        .expect_status(200);
    expect_not_stored(
        &service,
        &ada,
        "battery staple",
        "the new password from an update",
    );
}

#[test]
fn fast_hashing_is_still_hashing() {
    let service = fast().start();
    let ada = register(&service, "ada");
    expect_login(&service, &ada, &ada.password, "with the right password");
    expect_not_stored(
        &service,
        &ada,
        &ada.password,
        "the password, with PASSWORD_HASHING=fast",
    );
}

#[test]
fn a_wrong_password_is_not_stored() {
    let service = fast().start();
    let ada = register(&service, "ada");
    expect_no_login(&service, &ada, "mistyped secret", "with a wrong password");
    expect_not_stored(
        &service,
        &ada,
        "mistyped secret",
        "the password of a failed login",
    );
}

#[test]
fn the_password_for_an_unknown_email_is_not_stored() {
    let service = fast().start();
    let ada = register(&service, "ada");
    login(&service, "nobody@example.com", "misdirected secret")
        .about("with an unknown email")
        .send()
        .expect_error(401, "credentials");
    expect_not_stored(
        &service,
        &ada,
        "misdirected secret",
        "the password of a login with an unknown email",
    );
}

#[test]
fn a_changed_password_works_after_other_updates_and_a_restart() {
    let service = fast().start();
    let ada = register(&service, "ada");
    user_update(&service, &ada, json!({"password": "battery staple"}))
        .send()
        .expect_status(200);
    user_update(&service, &ada, json!({"username": "ada", "bio": "Hello"}))
        .send()
        .expect_status(200);
    service.restart();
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
}

#[test]
fn every_character_of_a_long_password_counts() {
    let service = fast().start();
    for (username, filler, kind) in [("ada", "a", "ASCII"), ("bob", "é", "two-byte")] {
        let password = filler.repeat(128);
        let user = register_with(
            &service,
            with(user_fields(username), "password", password.as_str()),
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
    }
}

#[test]
fn a_fast_hash_still_works_with_production_parameters() {
    let service = fast().start();
    let ada = register(&service, "ada");
    service.restart_with(production());
    expect_login(
        &service,
        &ada,
        &ada.password,
        "after PASSWORD_HASHING=fast was removed",
    );
}

#[test]
fn a_production_hash_still_works_with_fast_parameters() {
    let service = production().start();
    let ada = register(&service, "ada");
    service.restart_with(fast());
    expect_login(
        &service,
        &ada,
        &ada.password,
        "after PASSWORD_HASHING=fast was added",
    );
}

#[test]
fn production_hashing_tells_right_from_wrong() {
    let service = production().start();
    let ada = register(&service, "ada");
    expect_login(&service, &ada, &ada.password, "with the right password");
    expect_no_login(&service, &ada, "wrong password", "with a wrong password");
}
