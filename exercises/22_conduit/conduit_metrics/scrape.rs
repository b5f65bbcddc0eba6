//! Scrapes the service, and reads its rule file.

use std::{fs, io};

use http_tests::{PATIENCE, Response, Service, poll};
use promsim::{Error, Labels, NAME, Page, Rules, Vector, openmetrics};

pub const REQUESTS: &str = "http_requests_total";
pub const DURATION: &str = "http_request_duration_seconds";
pub const DURATION_COUNT: &str = "http_request_duration_seconds_count";
pub const BACKLOG: &str = "outbox_pending_notifications";

pub const ERROR_ALERT: &str = "ConduitHighErrorRate";
pub const RULE_FILE: &str = "monitoring/alerts.yml";
pub const SCRAPE_SECONDS: u64 = 30;

#[track_caller]
pub fn scrape(service: &Service) -> Page {
    parse(&service.get("/metrics").send())
}

#[track_caller]
pub fn parse(response: &Response) -> Page {
    let text = response.expect_status(200).text();
    let converted = openmetrics::convert(&text);
    let content_type = response.header("Content-Type").unwrap_or_default();
    if content_type.starts_with(openmetrics::CONTENT_TYPE) {
        response.expect(
            converted.is_some(),
            "expected OpenMetrics to end with `# EOF`",
        );
    } else {
        response.expect_content_type("text/plain");
    }
    Page::parse(&converted.unwrap_or(text)).unwrap_or_else(|error| {
        assert!(!matches!(error, Error::Unsupported(_)), "/metrics: {error}");
        println!("{error}");
        response.fail("the body is not in the Prometheus text format")
    })
}

/// Scrapes until `requests` have been recorded in total, because a service may record a request
/// after it has responded.
#[track_caller]
pub fn scrape_after(service: &Service, requests: usize) -> Page {
    let total = |page: &Page, name| page.sum(name).unwrap_or(0.0);
    let lagging = |page: &Page| {
        [REQUESTS, DURATION_COUNT]
            .into_iter()
            .find(|name| total(page, name) < requests as f64)
    };
    let page = poll(PATIENCE, || {
        Some(scrape(service)).filter(|page| lagging(page).is_none())
    });
    let page = page.unwrap_or_else(|| scrape(service));
    for name in [REQUESTS, DURATION_COUNT] {
        if total(&page, name) != requests as f64 {
            println!("The test sent {requests} requests, apart from /health and /metrics.");
            let problem = if total(&page, name) < requests as f64 {
                "misses some requests"
            } else {
                "counts too many requests"
            };
            fail(service, &samples(&page, name), &format!("{name} {problem}"));
        }
    }
    page
}

pub fn samples(page: &Page, name: &str) -> Vector {
    let all = page.samples.iter();
    all.filter(|(labels, _)| labels[NAME] == name)
        .cloned()
        .collect()
}

/// Returns the samples that changed between two scrapes, with the size of the change.
pub fn changes(before: &[(Labels, f64)], after: &[(Labels, f64)]) -> Vector {
    let old = |labels: &Labels| {
        before
            .iter()
            .find(|it| it.0 == *labels)
            .map_or(0.0, |it| it.1)
    };
    let all = after
        .iter()
        .map(|(labels, value)| (labels.clone(), value - old(labels)));
    all.filter(|(_, change)| *change != 0.0).collect()
}

/// Returns a series' labels along with those that Prometheus adds to it.
pub fn with_target(labels: &Labels, replica: usize) -> Labels {
    let mut labels = labels.clone();
    labels.insert("job".into(), "conduit".into());
    labels.insert("instance".into(), format!("10.0.0.{}:8080", replica + 1));
    labels
}

/// Prints the samples that explain a failure, and fails the test.
#[track_caller]
pub fn fail(service: &Service, samples: &[(Labels, f64)], message: &str) -> ! {
    for (labels, value) in samples.iter().take(12) {
        println!("  {} {value}", promsim::show(labels));
    }
    service.note("The test's GET requests aren't listed here. Each replica has its own counters.");
    service.fail(message)
}

/// Returns the project's rule file, as text and parsed.
pub fn read_rules() -> Result<(String, Rules), String> {
    let path = http_tests::project_dir().join(RULE_FILE);
    let text = fs::read_to_string(path).map_err(|error| {
        if error.kind() == io::ErrorKind::NotFound {
            format!("expected the file {RULE_FILE} in the project's directory")
        } else if error.kind() == io::ErrorKind::InvalidData {
            format!("{RULE_FILE} has another encoding; save it as UTF-8")
        } else {
            format!("could not read {RULE_FILE}: {error}")
        }
    })?;
    let rules = Rules::parse(&text).map_err(|error| format!("{RULE_FILE}: {error}"))?;
    Ok((text, rules))
}
