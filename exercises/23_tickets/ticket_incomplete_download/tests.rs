use std::sync::OnceLock;

use blackbox::{Response, Service};
use conduit_api::{Authenticate, ExpectError, User, article_fields, new_article, register};

/// Returns a reader who follows one author, and the titles that the reader should see.
fn set_up(service: &Service, articles: usize, is_muted: fn(usize) -> bool) -> (User, Vec<String>) {
    let [reader, author] =
        ["reader", "author"].map(|name| register(service, &format!("{name}{articles}")));
    let follow = format!("/api/profiles/{}/follow", author.username);
    service.post(&follow).by(&reader).send().expect_status(200);
    service
        .post("/api/tags/golf/mute")
        .by(&reader)
        .send()
        .expect_status(204);
    let mut titles = Vec::new();
    for number in 0..articles {
        let title = format!("Part {number}");
        let tag = if is_muted(number) { "golf" } else { "food" };
        new_article(service, &author, article_fields(&title, &["diary", tag]))
            .send()
            .expect_status(201);
        if !is_muted(number) {
            titles.insert(0, title);
        }
    }
    (reader, titles)
}

fn titles(response: &Response) -> Vec<&str> {
    let articles = response.array("/articles").iter();
    articles
        .map(|article| article["title"].as_str().unwrap_or_default())
        .collect()
}

fn download(service: &Service, reader: &User) -> Response {
    service
        .get("/api/offline")
        .by(reader)
        .send()
        .expect_status(200)
}

#[track_caller]
fn expect_titles(response: &Response, expected: &[String]) {
    let actual = titles(response);
    let message = format!(
        "expected the reader's {} articles, once each and newest first, but got a different list of {}",
        expected.len(),
        actual.len()
    );
    response.expect(actual == expected, &message);
}

fn reported_case_works() -> bool {
    let service = Service::start();
    let (reader, _) = set_up(&service, 24, |number| number == 15);
    titles(&download(&service, &reader)).contains(&"Part 0")
}

/// Tests of variants start with this, so they only show their steps once the reported case is fixed.
fn expect_reported_case_fixed() {
    static WORKS: OnceLock<bool> = OnceLock::new();
    // The service has stopped by the time of the assertion, so a failure doesn't list its requests.
    let works = WORKS.get_or_init(reported_case_works);
    assert!(
        *works,
        "a reader's download is missing articles that are in their feed. \
         Finding the steps that reproduce this is part of the ticket."
    );
}

#[test]
fn the_download_matches_the_feed() {
    expect_reported_case_fixed();
    let service = Service::shared();
    let (reader, expected) = set_up(&service, 41, |number| number % 7 == 3);
    let download = download(&service, &reader);
    expect_titles(&download, &expected);
    let feed = service
        .get("/api/articles/feed?limit=100")
        .by(&reader)
        .send()
        .expect_status(200);
    expect_titles(&feed, &expected);
    download.expect(
        download.at("/articles") == feed.at("/articles"),
        "expected each article to have the same fields and values as in the feed",
    );
}

#[test]
fn a_long_feed_is_downloaded_to_its_end() {
    expect_reported_case_fixed();
    let service = Service::shared();
    let (reader, expected) = set_up(&service, 105, |number| (2..103).contains(&number));
    expect_titles(&download(&service, &reader), &expected);
}

#[test]
fn downloads_that_worked_before_still_work() {
    let service = Service::shared();
    service
        .get("/api/offline")
        .send()
        .expect_error(401, "token");
    for articles in [0, 20] {
        let (reader, expected) = set_up(&service, articles, |_| false);
        expect_titles(&download(&service, &reader), &expected);
    }
    let (reader, _) = set_up(&service, 1, |_| true);
    expect_titles(&download(&service, &reader), &[]);
    service
        .delete("/api/tags/golf/mute")
        .by(&reader)
        .send()
        .expect_status(204);
    expect_titles(&download(&service, &reader), &["Part 0".into()]);
}

#[test]
fn your_regression_test_fails_on_the_original_code() {
    learner_tests::expect_regression_test();
}
