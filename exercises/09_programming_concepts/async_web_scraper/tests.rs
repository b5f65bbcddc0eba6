use super::web::{Answer, Web};
use super::{Config, Page, scrape};
use counted::expect;
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout};
use url::Url;

fn url(link: &str) -> Url {
    Url::parse("http://a.test/").unwrap().join(link).unwrap()
}

fn short(url: &Url) -> String {
    url.as_str().replace("http://a.test/", "/")
}

fn config(total: usize, per_host: usize) -> Config {
    Config {
        hosts: vec!["a.test".into(), "b.test".into()],
        max_pages: 100,
        total,
        per_host,
        max_bytes: 400,
        attempts: 4,
        backoff: Duration::from_secs(10),
    }
}

fn page(links: &str) -> Answer {
    let mut answer = Answer::new(200);
    for link in links.split_whitespace() {
        answer.body += &format!("<a href=\"{link}\">");
    }
    answer
}

fn moved(status: u16, to: &str) -> Answer {
    Answer {
        location: Some(to.into()),
        ..Answer::new(status)
    }
}

#[test]
fn each_page_is_read_once() {
    let run = run(
        config(2, 2),
        &[
            ("/", page("a b a")),
            ("/a", page("b c")),
            ("/b", page("/ c")),
            ("/c", page("c")),
        ],
    );
    run.visited("/ links to a, b, a; a to b, c; b to /, c", "/ /a /b /c");
    run.reported("/c has a 12-byte body", "/c", Page::Read { bytes: 12 });
}

#[test]
fn resolves_links_and_strips_fragments() {
    let links = "../c#top /c d #x d?p=2";
    run_from("/a/b#top", config(2, 2), &[("/a/b", page(links))]).visited(
        &format!("the seed /a/b#top links to {links}"),
        "/a/b /a/d /a/d?p=2 /c",
    );
    let links = "a A a/ a?p=1 a?p=2 https://a.test/a //b.test/a";
    run(config(2, 2), &[("/", page(links))]).visited(
        &format!("/ links to {links}"),
        "/ /A /a /a/ /a?p=1 /a?p=2 http://b.test/a https://a.test/a",
    );
    let links = "HTTP://B.TEST:81/d/ a# //a.test:81/a";
    run(
        config(2, 2),
        &[("/", page(links)), ("//b.test:81/d/", page("/x ?q"))],
    )
    .visited(
        &format!("/ links to {links}, and the first to /x ?q"),
        "/ /a http://a.test:81/a http://b.test:81/d/ http://b.test:81/d/?q http://b.test:81/x",
    );
}

#[test]
fn skips_external_and_invalid_links() {
    let links = "http://[ mailto:x@a.test ftp://a.test/ httpx://a.test/ //c.test/ \
                 //x.a.test/ //www.a.test/ //a.tes/ //test/ ws://a.test/ \
                 //a.test@c.test/ //a.test.c.test/ https://b.test/ out";
    run(
        config(2, 2),
        &[("/", page(links)), ("/out", moved(302, "//c.test/"))],
    )
    .visited(
        &format!("/ links to {links}, and /out redirects to c.test"),
        "/ /out https://b.test/",
    );
    run_from("//c.test/", config(2, 2), &[]).visited("a seed on an external host", "");
    run_from("ftp://a.test/", config(2, 2), &[]).visited("an ftp seed", "");
    run(config(2, 2), &[("/", moved(302, "ftp://a.test/"))]).visited("a redirect to ftp", "/");
}

#[test]
fn follows_redirects_like_links() {
    for status in [301, 302, 303, 307, 308] {
        let run = run(
            config(1, 1),
            &[
                ("/", moved(status, "new/#x")),
                ("/new/", page("a")),
                ("/new/a", moved(status, "a")),
            ],
        );
        run.visited(
            &format!("{status} to /new/, whose link a redirects to itself"),
            "/ /new/ /new/a",
        );
        run.reported(&format!("/ responds with {status}"), "/", Page::Redirect);
    }
}

#[test]
fn errors_are_reported_and_do_not_stop_the_crawl() {
    let mut cases = vec![
        (Answer::new(0), Page::Broken),
        (
            Answer {
                cut_off: true,
                ..page("x")
            },
            Page::Broken,
        ),
        (Answer::new(302), Page::Status(302)),
        (moved(200, "x"), Page::Read { bytes: 0 }),
        (
            Answer {
                body: page("x").body,
                ..moved(302, "//c.test/")
            },
            Page::Redirect,
        ),
        (moved(302, ""), Page::Redirect),
        (
            Answer {
                cut_off: true,
                ..moved(302, "/")
            },
            Page::Redirect,
        ),
        (
            Answer {
                cut_off: true,
                ..Answer::new(404)
            },
            Page::Status(404),
        ),
        (
            Answer {
                cut_off: true,
                body: " ".repeat(400),
                ..page("")
            },
            Page::Broken,
        ),
        (moved(302, "http://["), Page::Redirect),
    ];
    for status in [
        201, 204, 206, 300, 304, 305, 306, 309, 404, 408, 429, 500, 502, 504,
    ] {
        cases.push((
            Answer {
                body: page("x").body,
                retry_after: Some(Duration::from_secs(1)),
                ..moved(status, "x")
            },
            Page::Status(status),
        ));
    }
    for (answer, expected) in cases {
        let what = format!(
            "/ links to /a and /b\nboth respond with {}",
            describe(&answer)
        );
        let run = run(
            config(1, 1),
            &[("/", page("a b")), ("/a", answer.clone()), ("/b", answer)],
        );
        run.visited(&what, "/ /a /b");
        run.reported(&what, "/a", expected);
    }
}

#[test]
fn stops_reading_an_oversized_body() {
    for (bytes, expected, urls) in [
        (400, Page::Read { bytes: 400 }, "/ /x"),
        (401, Page::TooLarge, "/"),
        (2000, Page::TooLarge, "/"),
    ] {
        let mut answer = page("x");
        answer.body += "é";
        answer.body += &" ".repeat(bytes - answer.body.len());
        let run = run(config(1, 1), &[("/", answer)]);
        let what = format!("/ has {bytes} bytes and links to /x, with max_bytes 400");
        run.visited(&what, urls);
        run.reported(&what, "/", expected);
        assert!(
            run.chunks <= 20,
            "{what}: expected reading to stop after 20 chunks, got {}",
            run.chunks
        );
    }
}

#[test]
fn max_pages_ends_the_crawl() {
    for max_pages in 1..7 {
        let run = run(
            Config {
                max_pages,
                ..config(3, 3)
            },
            &[("/", page("//c.test/ / a a b")), ("/b", page("c d"))],
        );
        expect!(
            run.asked.len(),
            max_pages.min(5),
            "URLs visited out of 5, with max_pages {max_pages}"
        );
    }
    let names = Vec::from_iter((0..50).map(|n| n.to_string()));
    for (what, answer) in [
        ("links", page as fn(&str) -> Answer),
        ("redirects", |to| moved(302, to)),
    ] {
        let site = Vec::from_iter(names.windows(2).map(|pair| (&*pair[0], answer(&pair[1]))));
        let run = run_from(
            "0",
            Config {
                max_pages: 40,
                ..config(1, 1)
            },
            &site,
        );
        expect!(
            run.asked.len(),
            40,
            "URLs visited in a chain of 49 {what}, with max_pages 40"
        );
    }
}

#[test]
fn fully_uses_both_concurrency_limits() {
    for (total, per_host, expected) in [(1, 3, 1), (3, 2, 3), (4, 2, 4), (9, 3, 6), (2, 1, 2)] {
        let links = "1 2 https://a.test/3 //a.test:81/4 \
                     //b.test/1 //b.test/2 //b.test/3 //b.test/4";
        let mut site = vec![("/", page(links))];
        site.extend(links.split(' ').map(|link| (link, page("/ / / /"))));
        let run = run_within_limits(config(total, per_host), &site);
        expect!(
            run.asked.values().filter(|times| **times == [1]).count(),
            expected,
            "concurrent requests for 2 hosts with 4 links each, total {total}, per_host \
             {per_host}"
        );
    }
}

#[test]
fn limits_apply_to_every_kind_of_response() {
    let cut_off = Answer {
        cut_off: true,
        ..page("x")
    };
    let oversized = Answer {
        body: " ".repeat(2000),
        ..page("")
    };
    let answers = [
        page("x y"),
        moved(302, "x"),
        moved(302, "//b.test/"),
        Answer::new(404),
        Answer::new(0),
        cut_off,
        oversized,
    ];

    for answer in answers {
        let site = [
            ("/", page("a b c //b.test/a")),
            ("/a", answer.clone()),
            ("/b", answer),
        ];
        for (total, per_host) in [(1, 1), (2, 2), (3, 1)] {
            run_within_limits(config(total, per_host), &site);
        }
    }
}

#[test]
fn slow_page_is_awaited_without_blocking_others() {
    let run = run_within_limits(
        config(2, 2),
        &[
            ("/", page("slow a")),
            (
                "/slow",
                Answer {
                    seconds: 50,
                    ..page("late")
                },
            ),
            ("/a", page("b")),
        ],
    );
    expect!(
        run.times("/b"),
        [2],
        "/a links to /b at second 2 while /slow is still loading; the time /b is requested"
    );
    expect!(
        run.times("/late"),
        [51],
        "/slow links to /late at second 51; the time /late is requested"
    );
}

#[test]
fn a_503_is_retried_with_backoff() {
    for (attempts, times) in [
        (1, vec![0]),
        (4, vec![0, 11, 32, 73]),
        (9, vec![0, 11, 32, 73, 154, 315, 636, 1277, 2558]),
    ] {
        let run = run_within_limits(
            Config {
                attempts,
                ..config(1, 1)
            },
            &[("/", Answer::new(503))],
        );
        let what = format!(
            "attempts is {attempts} and backoff is 10 s\n/ always responds with 503 after 1 s"
        );
        expect!(
            run.times("/"),
            times,
            "{what}\nthe request times in seconds"
        );
        run.reported(&what, "/", Page::Status(503));
        expect!(
            run.seconds,
            times[times.len() - 1] + 1,
            "{what}\nthe second at which scrape finishes"
        );
    }
}

#[test]
fn retry_after_overrides_one_delay() {
    let later = Answer {
        retry_after: Some(Duration::from_secs(3)),
        body: page("x").body,
        ..moved(503, "y")
    };
    let late = run_within_limits(config(1, 1), &[("/", Answer::new(503)), ("/", later)]);
    let what = "attempts is 4, backoff is 10 s, and each response takes 1 s\n\
                / responds with a plain 503\n\
                its later 503s have retry_after 3 s, a link to /x and the location /y";
    late.visited(what, "/ / / /");
    expect!(
        late.times("/"),
        [0, 11, 15, 19],
        "{what}\nthe request times in seconds"
    );
    expect!(
        late.seconds,
        20,
        "{what}\nthe second at which scrape finishes"
    );
    for after in [0, 3, 99, 3000] {
        let first = Answer {
            retry_after: Some(Duration::from_secs(after)),
            ..Answer::new(503)
        };
        let run = run_within_limits(
            config(1, 1),
            &[("/", first), ("/", Answer::new(503)), ("/", page("a"))],
        );
        expect!(
            run.times("/"),
            [0, after + 1, after + 22],
            "backoff is 10 s, and each response takes 1 s\n\
             / responds with 503 and retry_after {after} s, then a plain 503, then 200\n\
             the request times in seconds"
        );
        run.visited("the third response links to a", "/ / / /a");
    }
    let first = Answer {
        retry_after: Some(Duration::from_millis(600)),
        ..Answer::new(503)
    };
    let config = Config {
        backoff: Duration::from_millis(300),
        max_pages: 2,
        ..config(1, 1)
    };
    for (last, expected, urls) in [
        (page("a"), Page::Read { bytes: 12 }, "/ / / /a"),
        (Answer::new(0), Page::Broken, "/ / /"),
        (Answer::new(500), Page::Status(500), "/ / /"),
    ] {
        let what = format!(
            "max_pages is 2\n/ responds with 503 twice, then with {}",
            describe(&last)
        );
        let run = run_within_limits(
            config.clone(),
            &[("/", first.clone()), ("/", Answer::new(503)), ("/", last)],
        );
        run.visited(&what, urls);
        expect!(
            run.times("/"),
            [0, 1, 3],
            "request times in seconds, with retry_after 0.6 and a backoff of 0.3"
        );
        run.reported(&what, "/", expected);
    }
}

#[test]
fn permits_are_released_during_backoff() {
    for (total, per_host) in [(1, 1), (1, 3), (3, 1)] {
        two_retries(config(total, per_host));
    }
}

fn two_retries(config: Config) {
    let slow = Answer {
        seconds: 5,
        ..page("")
    };
    let run = run_within_limits(
        config,
        &[
            ("/", page("a b")),
            ("/a", Answer::new(503)),
            ("/b", Answer::new(503)),
            ("/a", slow.clone()),
            ("/b", slow),
        ],
    );
    let mut times = [run.times("/a"), run.times("/b")].concat();
    times.sort();
    expect!(
        times,
        [1, 2, 12, 17],
        "request times in seconds when two URLs share one permit, return 503, and then take 5 seconds"
    );
}

#[test]
fn dropping_the_future_cancels_its_tasks() {
    let runtime = runtime();
    let slow = Answer {
        seconds: 50,
        ..page("")
    };
    let web = web(&[
        ("/", page("c a b")),
        ("/c", Answer::new(503)),
        ("/a", slow.clone()),
        ("/b", slow),
    ]);
    runtime.block_on(async {
        timeout(Duration::from_secs(5), scrape(web, url("/"), config(1, 1)))
            .await
            .ok();
        sleep(Duration::from_secs(1)).await;
    });
    expect!(
        runtime.metrics().num_alive_tasks(),
        0,
        "tasks alive a second after scrape was dropped"
    );
}

fn describe(answer: &Answer) -> String {
    if answer.status == 0 {
        return "a broken connection".into();
    }
    let mut parts = vec![format!("status {}", answer.status)];
    parts.extend(answer.location.iter().map(|to| format!("location {to:?}")));
    parts.extend(
        answer
            .retry_after
            .map(|delay| format!("retry_after {delay:?}")),
    );
    parts.push(match answer.body.trim() {
        "" => format!("a body of {} bytes", answer.body.len()),
        body => format!("the body {body}"),
    });
    if answer.cut_off {
        parts.push("and then the connection breaks".into());
    }
    parts.join(", ")
}

fn describe_crawl(seed: &str, config: &Config, site: &[(&str, Answer)]) -> String {
    const SHOWN: usize = 5;
    let Config {
        total, per_host, ..
    } = config;
    let mut text = format!("scrape from {seed} with total {total} and per_host {per_host}");
    for (link, answer) in site.iter().take(SHOWN) {
        text += &format!("\n{} responds with {}", short(&url(link)), describe(answer));
    }
    if site.len() > SHOWN {
        text += &format!("\n... {} more ...", site.len() - SHOWN);
    }
    text
}

fn web(site: &[(&str, Answer)]) -> Web {
    let web = Web::default();
    for (link, answer) in site {
        web.0
            .lock()
            .unwrap()
            .answers
            .entry(url(link).into())
            .or_default()
            .push_back(answer.clone());
    }
    web
}

fn runtime() -> tokio::runtime::Runtime {
    tokio::runtime::Builder::new_current_thread()
        .enable_time()
        .start_paused(true)
        .build()
        .unwrap()
}

struct Run {
    report: BTreeMap<String, Page>,
    /// The times, in seconds, at which each URL was requested.
    asked: BTreeMap<String, Vec<u64>>,
    seconds: u64,
    chunks: usize,
    /// The most requests that were in flight at once, in total and to one host.
    most: usize,
    most_for_a_host: usize,
}

impl Run {
    #[track_caller]
    fn visited(&self, what: &str, urls: &str) {
        let all = self
            .asked
            .iter()
            .flat_map(|(url, times)| vec![url.as_str(); times.len()]);
        expect!(
            Vec::from_iter(all).join(" "),
            urls,
            "{what}\nthe requested URLs, sorted"
        );
    }

    #[track_caller]
    fn reported(&self, what: &str, url: &str, expected: Page) {
        expect!(
            self.report.get(url),
            Some(&expected),
            "{what}\nthe report's entry for {url}"
        );
    }

    fn times(&self, url: &str) -> Vec<u64> {
        self.asked.get(url).cloned().unwrap_or_default()
    }
}

/// Each response takes one second unless it specifies otherwise.
fn run_from(seed: &str, config: Config, site: &[(&str, Answer)]) -> Run {
    runtime().block_on(async {
        let (web, start) = (web(site), Instant::now());
        let report = timeout(
            Duration::from_secs(3600),
            scrape(web.clone(), url(seed), config.clone()),
        )
        .await;
        let script = web.0.lock().unwrap();
        let scenario = describe_crawl(seed, &config, site);
        let Ok(report) = report else {
            panic!(
                "{scenario}\nexpected scrape to finish, but it was still waiting after an hour \
                 and {} requests",
                script.requests.len()
            )
        };
        let mut run = Run {
            report: BTreeMap::new(),
            asked: BTreeMap::new(),
            seconds: start.elapsed().as_secs(),
            chunks: script.chunks,
            most: script.most,
            most_for_a_host: script.most_for_a_host,
        };
        for (url, page) in report {
            run.report.insert(short(&url), page);
        }
        for (url, at) in &script.requests {
            run.asked
                .entry(short(url))
                .or_default()
                .push((*at - start).as_secs());
        }
        expect!(
            Vec::from_iter(run.report.keys()),
            Vec::from_iter(run.asked.keys()),
            "{scenario}\nthe report must list exactly the requested URLs"
        );
        run
    })
}

fn run(config: Config, site: &[(&str, Answer)]) -> Run {
    run_from("/", config, site)
}

/// Also checks rule 3, which the first part doesn't require yet.
fn run_within_limits(config: Config, site: &[(&str, Answer)]) -> Run {
    let run = run(config.clone(), site);
    let scenario = describe_crawl("/", &config, site);
    assert!(
        run.most <= config.total,
        "{scenario}\nexpected at most {} requests in flight, got {}",
        config.total,
        run.most
    );
    assert!(
        run.most_for_a_host <= config.per_host,
        "{scenario}\nexpected at most {} requests in flight to a host, got {}",
        config.per_host,
        run.most_for_a_host
    );
    run
}
