mod memory;

use blackbox::{Response, Service, json};
use conduit_api::{
    Authenticate, User, article_fields, create_article, new_article, register, with,
};

const ARTICLES: usize = 50;
const READERS: usize = 4;
const MARGIN: u32 = 5;
/// Allocators keep some freed memory for reuse, so any growth counts as at least this much.
const NOISE_KIB: u32 = 8 * 1024;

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

/// Publishes articles of one size, and returns how many KiB the service grows by as they are read.
fn growth(service: &Service, readers: &[User], bytes: usize) -> u32 {
    let text = "Some text ".repeat(bytes / 10);
    for number in 0..ARTICLES {
        let fields =
            format!(r#""title":"Part {number}","description":"d","body":"{number} {text}""#);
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
    let before = memory::resident(service.pid());
    for reader in readers {
        for index in 0..ARTICLES {
            view(
                service,
                reader,
                newest.string(&format!("/articles/{index}/slug")),
            );
        }
    }
    service.checkpoint();
    memory::resident(service.pid()).saturating_sub(before)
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
fn articles_are_displayed_as_before() {
    let service = Service::shared();
    let ada = register(&service, "ada");
    let (full, over) = ("é".repeat(160), "é".repeat(161));
    for (body, text) in [
        ("One\nTwo", "One"),
        ("\nTwo", ""),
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
    let short = growth(&service, &readers, 1_000);
    let long = growth(&service, &readers, 1_000_000);
    service.note("Publish and open many articles, as the report describes.");
    println!("Measured growth: {short} KiB with short articles, {long} KiB with long ones.");
    if long > short.max(NOISE_KIB) * MARGIN {
        service.fail("memory grows over 5 times as much with long articles as with short ones");
    }
    for reader in &readers {
        let response = history(&service, reader);
        response.expect(
            response.array("/history").len() == 2 * ARTICLES,
            "expected all 100 articles that the user has opened",
        );
    }
}
