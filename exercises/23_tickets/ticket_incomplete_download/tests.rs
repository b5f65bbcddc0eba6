use conduit_api::{
    Authenticate, ExpectError, User, article_fields, create_article, new_article, register,
};
use http_tests::{Response, Service};
use learner_tests::ticket;

/// More than the report's longest feed, and more than any reasonable batch size.
const LONG_FEED: usize = 1030;

fn follow(service: &Service, reader: &User, author: &User) {
    let path = format!("/api/profiles/{}/follow", author.username);
    service.post(&path).by(reader).send().expect_status(200);
}

fn mute(service: &Service, reader: &User, tag: &str) {
    let path = format!("/api/tags/{tag}/mute");
    service.post(&path).by(reader).send().expect_status(204);
}

/// Returns a reader who has muted `golf`, the author they follow, and the titles they should see.
fn set_up(
    service: &Service,
    articles: usize,
    is_muted: fn(usize) -> bool,
) -> (User, User, Vec<String>) {
    let [reader, author] =
        ["reader", "author"].map(|name| register(service, &format!("{name}{articles}")));
    follow(service, &reader, &author);
    mute(service, &reader, "golf");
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
    (reader, author, titles)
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
    let (reader, ..) = set_up(&service, 24, |number| number == 15);
    titles(&download(&service, &reader)).contains(&"Part 0")
}

fn expect_reported_case_fixed() {
    let symptom = "a reader's download is missing articles that are in their feed";
    ticket::expect_reported_case_fixed(reported_case_works, symptom);
}

#[test]
fn the_download_matches_the_feed() {
    expect_reported_case_fixed();
    let service = Service::shared();
    let (reader, _, mut expected) = set_up(&service, 41, |number| number % 7 == 3);
    let [second, stranger] = ["second", "stranger"].map(|name| register(&service, name));
    follow(&service, &reader, &second);
    mute(&service, &reader, "chess");
    mute(&service, &stranger, "food");
    create_article(&service, &stranger, "Not followed", &[]);
    create_article(&service, &second, "Openings", &["chess"]);
    for tags in [&[][..], &["minigolf"]] {
        let slug = create_article(&service, &second, "Notes", tags);
        let path = format!("/api/articles/{slug}/favorite");
        service.post(&path).by(&reader).send().expect_status(200);
        expected.insert(0, "Notes".into());
    }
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
    // This reports the most common mistakes before the test has sent a thousand requests.
    let (reader, _, expected) = set_up(&service, 45, |number| (2..43).contains(&number));
    expect_titles(&download(&service, &reader), &expected);

    service.checkpoint();
    let is_muted = |number| (3..LONG_FEED - 2).contains(&number);
    let (reader, author, expected) = set_up(&service, LONG_FEED, is_muted);
    expect_titles(&download(&service, &reader), &expected);

    let partner = register(&service, "partner");
    follow(&service, &partner, &author);
    let all = (0..LONG_FEED).rev().map(|number| format!("Part {number}"));
    expect_titles(&download(&service, &partner), &Vec::from_iter(all));
}

#[test]
fn the_other_lists_follow_the_same_rules() {
    expect_reported_case_fixed();
    let service = Service::shared();
    let (reader, author, expected) = set_up(&service, 3, |number| number == 1);
    let name = &author.username;
    let list = |query: &str| service.get(&format!("/api/articles?{query}"));
    let all = list(&format!("author={name}")).send().expect_status(200);
    expect_titles(&all, &["Part 2", "Part 1", "Part 0"].map(String::from));
    for index in 0..3 {
        let slug = all.string(&format!("/articles/{index}/slug"));
        let path = format!("/api/articles/{slug}/favorite");
        service.post(&path).by(&author).send().expect_status(200);
    }
    for query in [format!("author={name}"), format!("favorited={name}")] {
        expect_titles(&list(&query).by(&reader).send(), &expected);
    }
    for query in ["limit=3", "tag=diary&limit=3"] {
        let page = list(query).by(&reader).send().expect_status(200);
        page.expect(
            titles(&page).starts_with(&["Part 2", "Part 0"]),
            "expected the newest articles, without the muted one",
        );
    }
}

#[test]
fn existing_readers_get_the_fix_after_an_upgrade() {
    expect_reported_case_fixed();
    let service = ticket::start_released();
    let (reader, _, expected) = set_up(&service, 24, |number| number == 15);
    ticket::upgrade(&service, []);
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
        let (reader, _, expected) = set_up(&service, articles, |_| false);
        expect_titles(&download(&service, &reader), &expected);
    }
    let (reader, ..) = set_up(&service, 1, |_| true);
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
