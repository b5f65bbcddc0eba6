use std::fs;
use std::path::Path;

use conduit_api::{
    ExpectError, User, current_user, login, register, register_with, registration, user_fields,
    user_update, with,
};
use http_tests::{Database, Launch, Request, Service, Signal, TempDir, Value, json};

/// Returns whether `path` or any file below it starts with SQLite's header.
fn has_sqlite_file(path: &Path) -> bool {
    match fs::read_dir(path) {
        Ok(entries) => entries.flatten().any(|it| has_sqlite_file(&it.path())),
        Err(_) => {
            path.is_file() && fs::read(path).is_ok_and(|it| it.starts_with(b"SQLite format 3\0"))
        }
    }
}

#[track_caller]
fn expect_user(request: Request<'_>, username: &str) {
    request
        .send()
        .expect_status(200)
        .expect_json("/user/username", username);
}

#[track_caller]
fn expect_login(service: &Service, user: &User, about: &str) {
    expect_user(
        login(service, &user.email, &user.password).about(about),
        &user.username,
    );
}

#[track_caller]
fn expect_unknown(service: &Service, user: &User, about: &str) {
    login(service, &user.email, &user.password)
        .about(about)
        .send()
        .expect_error(401, "credentials");
    current_user(service, user)
        .about(about)
        .send()
        .expect_error(401, "token");
}

fn copy_directory(from: &Path, to: &Path) {
    fs::create_dir_all(to).unwrap();
    for entry in fs::read_dir(from).into_iter().flatten().flatten() {
        let target = to.join(entry.file_name());
        if entry.path().is_dir() {
            copy_directory(&entry.path(), &target);
        } else {
            fs::copy(entry.path(), target).unwrap();
        }
    }
}

/// Returns the contents of all files in `path`, except for the index of SQLite's write-ahead log,
/// which even a read can change.
fn contents(path: &Path) -> Vec<u8> {
    match fs::read_dir(path) {
        Ok(entries) => entries
            .flatten()
            .flat_map(|it| contents(&it.path()))
            .collect(),
        Err(_) if !path.is_file() || path.to_string_lossy().ends_with("-shm") => Vec::new(),
        Err(_) => fs::read(path).unwrap_or_default(),
    }
}

/// Returns bytes that change with every commit.
fn stored(service: &Service) -> Vec<u8> {
    match service.database() {
        Some(database) => postgres::rows(&database).into(),
        None => contents(&service.data_dir()),
    }
}

fn has_table(service: &Service) -> bool {
    if let Some(database) = service.database() {
        return !database.tables().is_empty();
    }

    // SQLite stores each table's definition as text, in UTF-8 or UTF-16.
    let mut bytes = contents(&service.data_dir());
    bytes.retain(|&byte| byte != 0);
    String::from_utf8_lossy(&bytes).contains("CREATE TABLE")
}

#[test]
fn the_first_start_sets_up_the_database() {
    if Database::is_provided() {
        return postgres::the_first_start_creates_the_tables();
    }
    let parent = TempDir::create();
    let directory = parent.path().join("new").join("conduit data");
    let service = Launch::new().env("DATA_DIR", &directory).start();
    register(&service, "ada");
    if fs::read_dir(&directory).map_or(0, Iterator::count) == 0 {
        service.fail("expected the service to create DATA_DIR and a database in it, but it didn't");
    }
    if !has_sqlite_file(&directory) {
        service.fail("after a registration: expected a SQLite database in DATA_DIR, but no file has SQLite's header. A new database file stays empty until its first write, such as `PRAGMA journal_mode = WAL`");
    }
}

#[test]
fn the_database_has_a_table() {
    let service = Service::shared();
    register(&service, "ada");

    // One reading can miss a page that is just moving from the write-ahead log to the main file.
    if !(0..2).any(|_| has_table(&service)) {
        service.fail("after a registration: expected a table in the database, but there is none");
    }
}

#[test]
fn the_service_starts_again_after_its_migrations_have_run() {
    let service = Service::start();
    service.restart();
    register(&service, "ada");
}

#[test]
fn a_registration_and_an_update_are_written_to_the_database() {
    let service = Service::shared();
    let before = stored(&service);
    let ada = register(&service, "ada");
    let registered = stored(&service);
    if registered == before {
        service.fail(
            "after a registration: expected a committed write, but the database is unchanged",
        );
    }

    user_update(&service, &ada, json!({"bio": "Hello"}))
        .send()
        .expect_status(200);
    if stored(&service) == registered {
        service.fail("after an update: expected a committed write, but the database is unchanged");
    }
}

#[test]
fn users_keep_their_logins_names_and_tokens_across_restarts() {
    let service = Service::start();
    let ada = register_with(
        &service,
        with(user_fields("Ada"), "password", "correct horse"),
    );
    service.restart();
    expect_login(&service, &ada, "after a restart");
    let wrong = login(&service, &ada.email, "wrong password")
        .about("with a wrong password, after a restart");
    wrong.send().expect_error(401, "credentials");
    for (field, value) in [
        ("username", "Ada"),
        ("username", "aDA"),
        ("email", "Ada@example.com"),
        ("email", "ada@EXAMPLE.com"),
    ] {
        let request = registration(&service, with(user_fields("bob"), field, value));
        request
            .about(&format!("with the taken {field} {value}, after a restart"))
            .send()
            .expect_error(409, field);
    }

    let bob = register(&service, "bob");
    service.restart();
    expect_login(
        &service,
        &bob,
        "for a user who registered after a conflict, after a restart",
    );

    let eve = register(&service, "eve");
    user_update(&service, &eve, json!({"bio": "Hello"}))
        .send()
        .expect_status(200);
    service.restart();
    current_user(&service, &eve)
        .about("after a change of bio and a restart")
        .send()
        .expect_status(200)
        .expect_json("/user/bio", "Hello");
    for user in [ada, bob, eve, register(&service, "joe")] {
        let about = format!("as {}, after restarts between registrations", user.username);
        expect_user(current_user(&service, &user).about(&about), &user.username);
    }
}

#[test]
fn updates_survive_a_restart_even_with_quotes_and_sql() {
    let service = Service::start();
    let (ada, bob) = (register(&service, "ada"), register(&service, "bob"));
    let fields =
        json!({"username": "eve", "email": "o'hara@example.com", "password": "it's a \"secret\""});
    let eve = register_with(&service, fields);
    let (bio, image) = ("'; DROP TABLE users; --", "a\"b\\c ?1 %s 🦀");
    user_update(&service, &eve, json!({"bio": bio, "image": image}))
        .about("with quotes in the bio and the image")
        .send()
        .expect_status(200);
    let joe = register(&service, "joe");
    for fields in [
        json!({"bio": "Hi", "image": "joe.png"}),
        json!({"image": null}),
    ] {
        user_update(&service, &joe, fields)
            .send()
            .expect_status(200);
    }
    let changes = with(
        with(user_fields("Countess"), "bio", "Hello"),
        "image",
        "ada.png",
    );
    user_update(&service, &bob, json!({"bio": "Hi", "image": "bob.png"}))
        .send()
        .expect_status(200);
    user_update(&service, &bob, json!({"bio": ""}))
        .send()
        .expect_status(200);
    user_update(&service, &ada, changes)
        .send()
        .expect_status(200);
    service.restart();
    login(&service, "Countess@example.com", "Countess-secret-1")
        .about("with the new email and password, after a restart")
        .send()
        .expect_status(200)
        .expect_json("/user/username", "Countess")
        .expect_json("/user/email", "Countess@example.com")
        .expect_json("/user/bio", "Hello")
        .expect_json("/user/image", "ada.png");
    current_user(&service, &bob)
        .about("after resetting the bio and a restart")
        .send()
        .expect_status(200)
        .expect_json("/user/username", "bob")
        .expect_json("/user/bio", Value::Null)
        .expect_json("/user/image", "bob.png");
    current_user(&service, &joe)
        .about("after resetting the image and a restart")
        .send()
        .expect_status(200)
        .expect_json("/user/bio", "Hi")
        .expect_json("/user/image", Value::Null);
    registration(&service, user_fields("ada"))
        .about("with another user's old username and email, after a restart")
        .send()
        .expect_status(201);
    login(&service, &eve.email, &eve.password)
        .about("with quotes in the email and the password, after a restart")
        .send()
        .expect_status(200)
        .expect_json("/user/email", eve.email.as_str())
        .expect_json("/user/bio", bio)
        .expect_json("/user/image", image);
}

#[test]
fn a_copy_of_the_data_has_the_same_users_and_an_empty_one_has_none() {
    if Database::is_provided() {
        return postgres::the_database_holds_everything();
    }
    let (copy, empty) = (TempDir::create(), TempDir::create());
    let parent = TempDir::create();
    let first = parent.path().join("new").join("conduit data");
    let service = Launch::new().env("DATA_DIR", &first).start();
    let ada = register(&service, "ada");
    service.signal(Signal::Kill);
    copy_directory(&service.data_dir(), copy.path());
    service.note("Copy the data directory to the DATA_DIR in the next step.");
    service.restart_with(Launch::new().env("DATA_DIR", copy.path()));
    expect_login(&service, &ada, "on a copy of DATA_DIR");
    expect_user(
        current_user(&service, &ada).about("on a copy of DATA_DIR"),
        "ada",
    );

    service.restart_with(Launch::new().env("DATA_DIR", empty.path()));
    expect_unknown(&service, &ada, "on an empty DATA_DIR");
    service.restart_with(Launch::new().env("DATA_DIR", &first));
    expect_login(&service, &ada, "back on the first DATA_DIR");
}

#[test]
fn sql_and_wildcards_in_a_login_match_nothing() {
    let service = Service::shared();
    let ada = register(&service, "ada");
    for email in [
        format!("{}'--", ada.email).as_str(),
        "x@x'OR'1'='1",
        "%@example.com",
        &ada.email.replacen('d', "_", 1),
    ] {
        let request =
            login(&service, email, &ada.password).about(&format!("with the email {email}"));
        request.send().expect_error(401, "credentials");
    }
    let request = login(&service, &ada.email, "' OR '1'='1").about("with SQL as the password");
    request.send().expect_error(401, "credentials");
}

#[test]
fn sql_and_wildcards_in_an_update_conflict_with_nothing() {
    let service = Service::shared();
    let (ada, bob) = (register(&service, "ada"), register(&service, "bob"));
    for (field, value) in [
        ("username", ada.username.replacen('d', "_", 1)),
        ("email", ada.email.replacen('d', "%", 1)),
        ("email", format!("{}'--", ada.email)),
        ("bio", "NULL".into()),
        ("image", "None".into()),
    ] {
        let about = format!("with the {field} {value}");
        for request in [
            user_update(&service, &bob, json!({field: value})),
            current_user(&service, &bob),
        ] {
            request
                .about(&about)
                .send()
                .expect_status(200)
                .expect_json(&format!("/user/{field}"), value.as_str());
        }
    }
    user_update(&service, &bob, json!({"bio = 'x' --": "y"}))
        .about("with SQL as the name of an unknown field")
        .send()
        .expect_status(200)
        .expect_json("/user/bio", "NULL");
}

#[test]
fn strings_that_look_like_numbers_stay_strings() {
    let service = Service::shared();
    let bond = register_with(&service, with(user_fields("007"), "password", "00000007"));
    register_with(&service, user_fields("7"));
    expect_login(&service, &bond, "with a password that looks like a number");
    login(&service, &bond.email, "7")
        .about("with 7 when the password is 00000007")
        .send()
        .expect_error(401, "credentials");
    user_update(&service, &bond, json!({"bio": "1.50", "image": "1e3"}))
        .send()
        .expect_status(200);
    current_user(&service, &bond)
        .about("for a user whose fields look like numbers")
        .send()
        .expect_status(200)
        .expect_json("/user/username", "007")
        .expect_json("/user/bio", "1.50")
        .expect_json("/user/image", "1e3");
}

#[test]
fn an_unusable_database_location_is_a_configuration_error() {
    if Database::is_provided() {
        return postgres::an_unusable_url_is_a_configuration_error();
    }
    let name = "DATA_DIR";
    Launch::new()
        .env(name, "/dev/null/data")
        .expect_config_error(name, "with a DATA_DIR that can't be created");
    let parent = TempDir::create();
    let file = parent.path().join("file");
    fs::write(&file, "not a directory").unwrap();
    Launch::new()
        .env(name, file)
        .expect_config_error(name, "with a regular file as DATA_DIR");
}

/// What the tests of `DATA_DIR` check instead, once a later stage has moved the data to PostgreSQL.
mod postgres {
    use super::*;

    pub fn rows(database: &Database) -> String {
        let mut sql = String::new();
        for table in database.tables() {
            sql += &format!("SELECT * FROM {table};");
        }
        database.query(&sql).concat().join("\n")
    }

    pub fn the_database_holds_everything() {
        let empty = TempDir::create();
        let service = Service::start();
        let ada = register(&service, "ada");
        let elsewhere = Launch::new().env("DATA_DIR", empty.path());
        service.restart_with(elsewhere.env_remove("REDIS_URL"));
        let about = "after a restart with nothing but the same DATABASE_URL";
        expect_login(&service, &ada, about);
        expect_user(current_user(&service, &ada).about(about), "ada");

        service.note("In the next step, DATABASE_URL named another, empty database.");
        service.restart_with(Launch::new().database(&Database::create()));
        expect_unknown(&service, &ada, "on an empty database");
        service.note("In the next step, DATABASE_URL named the first database again.");
        service.restart_with(Launch::new());
        expect_login(&service, &ada, "back on the first database");
    }

    pub fn the_first_start_creates_the_tables() {
        let database = Database::create();
        let service = Launch::new().database(&database).start();
        if database.tables().is_empty() {
            service.fail("expected tables in the database at DATABASE_URL, but there are none");
        }
        let ada = register(&service, "ada");
        service.restart();
        expect_login(&service, &ada, "after a restart on the migrated database");
    }

    pub fn an_unusable_url_is_a_configuration_error() {
        let name = "DATABASE_URL";
        Launch::new()
            .env(name, "not a URL")
            .expect_config_error(name, "with a DATABASE_URL that isn't a URL");
    }
}
