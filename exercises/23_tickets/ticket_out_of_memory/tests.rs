use std::hash::{DefaultHasher, Hasher};

use conduit_api::{
    Authenticate, User, article_fields, create_article, new_article, register, with,
};
use http_tests::{Response, Service, json};
use learner_tests::ticket;

const ARTICLES: usize = 100;
/// Each reader adds 100 history entries, so more readers expose a smaller leak per entry.
const READERS: usize = 8;
const MARGIN: u64 = 5;
/// Allocators keep some freed memory for reuse, so any growth counts as at least this much.
const NOISE_KIB: u64 = 8 * 1024;

fn view(service: &Service, reader: &User, slug: &str) -> Response {
    let path = format!("/api/articles/{slug}/views");
    service.post(&path).by(reader).send().expect_status(200)
}

fn history(service: &Service, reader: &User) -> Response {
    service
        .get("/api/user/history")
        .by(reader)
        .send()
        .expect_status(200)
}

/// Returns a string that compresses poorly, and is the same in every run.
fn random_text(bytes: usize) -> String {
    let (mut hasher, mut text) = (DefaultHasher::new(), String::new());
    while text.len() < bytes {
        hasher.write_u8(0);
        // None of the characters from `0` to `o` needs escaping in JSON, except for the backslash.
        text.extend(
            hasher
                .finish()
                .to_le_bytes()
                .map(|byte| char::from(b'0' + byte % 64)),
        );
    }
    text.replace('\\', " ")
}

/// Publishes articles of one size, and returns how many KiB the service grows by as they are read.
///
/// It stops once the growth exceeds `limit`, so that a leak doesn't fill the machine's memory.
fn growth(service: &Service, readers: &[User], bytes: usize, limit: u64) -> u64 {
    let text = random_text(bytes);
    for number in 0..ARTICLES {
        // Half of the articles have a short first line.
        let separator = [" ", "\\n"][number % 2];
        let body = format!("{number}{separator}{text}");
        let fields = format!(r#""title":"Part {number}","description":"d","body":"{body}""#);
        let request = service.post("/api/articles").by(&readers[0]);
        request
            .body("application/json", format!(r#"{{"article":{{{fields}}}}}"#))
            .send()
            .expect_status(201);
    }
    let newest = service
        .get(&format!("/api/articles?limit={ARTICLES}"))
        .send()
        .expect_status(200);
    let before = service.resident_kib();
    let mut grown = 0;
    for reader in readers {
        for index in 0..ARTICLES {
            view(
                service,
                reader,
                newest.string(&format!("/articles/{index}/slug")),
            );
        }
        grown = service.resident_kib().saturating_sub(before);
        if grown > limit {
            break;
        }
    }
    service.checkpoint();
    grown
}

#[test]
fn each_reader_is_counted_and_each_article_is_listed_once() {
    let service = Service::shared();
    let [ada, bob] = ["ada", "bob"].map(|name| register(&service, name));
    let [looms, gears] = ["Looms", "Gears"].map(|title| create_article(&service, &ada, title, &[]));
    view(&service, &ada, &looms);
    view(&service, &bob, &gears).expect_json("/readers", json!({"article": 1, "author": 2}));
    view(&service, &ada, &gears).expect_json("/readers", json!({"article": 2, "author": 2}));
    view(&service, &ada, &looms).expect_json("/readers", json!({"article": 1, "author": 2}));
    let response = history(&service, &ada);
    response.expect(response.array("/history").len() == 2, "expected 2 entries");
    response
        .expect_json("/history/0/title", "Looms")
        .expect_json("/history/1/title", "Gears");
}

#[test]
fn the_history_shows_each_article_as_it_was_when_it_was_opened() {
    let service = Service::shared();
    let [ada, bob] = ["ada", "bob"].map(|name| register(&service, name));
    let [looms, gears] = ["Looms", "Gears"].map(|title| create_article(&service, &ada, title, &[]));
    view(&service, &ada, &gears);
    view(&service, &ada, &looms);
    let edit = service.put(&format!("/api/articles/{looms}")).by(&ada);
    edit.json(json!({"article": {"body": "Edited"}}))
        .send()
        .expect_status(200);
    let deletion = service.delete(&format!("/api/articles/{gears}")).by(&ada);
    deletion.send().expect_status(204);
    view(&service, &bob, &looms);
    history(&service, &bob).expect_json("/history/0/excerpt/text", "Edited");
    history(&service, &ada)
        .expect_json("/history/0/excerpt/text", "Text")
        .expect_json("/history/1/title", "Gears");
}

#[test]
fn existing_articles_are_displayed_as_before_after_an_upgrade() {
    let service = ticket::start_released();
    let ada = register(&service, "ada");
    let fields = with(article_fields("Looms", &[]), "body", random_text(5000));
    let created = new_article(&service, &ada, fields)
        .send()
        .expect_status(201);
    let slug = created.capture("/article/slug", "SLUG");
    let preview = service.get(&format!("/api/articles/{slug}/preview"));
    let before = preview.clone().send().expect_status(200);
    ticket::upgrade(
        &service,
        [preview, service.get(&format!("/api/articles/{slug}"))],
    );
    view(&service, &ada, &slug);
    history(&service, &ada).expect_json("/history/0", before.at("/preview").clone());
}

#[test]
fn articles_are_displayed_as_before() {
    let service = Service::shared();
    let ada = register(&service, "ada");
    let (full, over) = ("é".repeat(160), "é".repeat(161));
    let wide = "🧵".repeat(161);
    for (body, text) in [
        ("One\nTwo", "One"),
        ("\nTwo", ""),
        ("One\n", "One"),
        (" One \r\nTwo", " One \r"),
        ("One\u{2028}Two", "One\u{2028}Two"),
        (&wide, &wide[..160 * 4]),
        (&full, &full),
        (&over, &full),
    ] {
        let fields = with(article_fields("Looms", &[]), "body", body);
        let slug = new_article(&service, &ada, fields)
            .send()
            .expect_status(201)
            .capture("/article/slug", "SLUG");
        let preview = service
            .get(&format!("/api/articles/{slug}/preview"))
            .send()
            .expect_status(200);
        preview
            .expect_json("/preview/excerpt/text", text)
            .expect_json("/preview/excerpt/truncated", body != text);
        view(&service, &ada, &slug);
        history(&service, &ada).expect_json("/history/0", preview.at("/preview").clone());
    }
}

#[test]
fn reading_long_articles_takes_about_as_much_memory_as_reading_short_ones() {
    let service = Service::start();
    let readers: Vec<User> = (0..READERS)
        .map(|number| register(&service, &format!("reader{number}")))
        .collect();
    let short = growth(&service, &readers, 1_000, u64::MAX);
    let limit = short.max(NOISE_KIB) * MARGIN;
    let long = growth(&service, &readers, 1_000_000, limit);
    service.note("Publish and open many articles, as the report describes.");
    ticket::report(
        &format!(
            "memory grew by {short} KiB with short articles, and by {long} KiB with long ones."
        ),
        &[],
    );
    if long > limit {
        service.fail("memory grows over 5 times as much with long articles as with short ones");
    }
    for reader in &readers {
        let response = history(&service, reader);
        response.expect(
            response.array("/history").len() == ARTICLES,
            "expected the last 100 articles that the user has opened",
        );
        response
            .expect_json("/history/0/excerpt/truncated", true)
            .expect_json(
                "/history/99/excerpt",
                json!({"text": "99", "truncated": true}),
            );
    }
    let slug = history(&service, &readers[0]).capture("/history/0/slug", "SLUG");
    view(&service, &readers[0], &slug).expect_json("/readers/article", READERS);
    let article = service
        .get(&format!("/api/articles/{slug}"))
        .send()
        .expect_status(200);
    article.expect(
        article.string("/article/body").len() > 1_000_000,
        "expected the whole body",
    );
}
