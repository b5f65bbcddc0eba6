//! Records how the service's metrics change, and replays those changes in simulated time.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::OnceLock;

use conduit_api::{create_article, create_comment, register};
use conduit_system::{moderator, new_comment};
use http_tests::Launch;
use promsim::{Labels, NAME, Page, Store, Vector};

use crate::scrape::{RULE_FILE, SCRAPE_SECONDS, changes, read_rules, scrape_after, with_target};

/// The largest backlog that must not alert.
pub const BACKLOG_LIMIT: usize = 10;

/// The minute at which a scenario begins. Everything is healthy before it.
const START: u64 = 10;
const MINUTES: u64 = 30;

/// The numbers of 200, 404 and 5xx responses that one replica sends between two scrapes.
pub type Traffic = [u32; 3];

/// What happens to the two replicas for a while, between two healthy periods.
#[derive(Clone, Copy)]
pub struct Scenario {
    pub about: &'static str,
    pub minutes: u64,
    pub traffic: [Traffic; 2],
    pub error_status: &'static str,
    pub backlog: usize,
    /// Whether the first replica restarts three minutes into the scenario.
    pub restarts: bool,
}

impl Scenario {
    pub const HEALTHY: Self = Self {
        about: "nothing is wrong",
        minutes: 15,
        traffic: [[100, 0, 0]; 2],
        error_status: "503",
        backlog: 0,
        restarts: false,
    };

    /// Checks that the alert starts firing during `minutes`, as a single alert, and then resolves.
    #[track_caller]
    pub fn expect_firing(self, alert: &str, minutes: Range<u64>) {
        let counts = self.replay(alert);
        let during = |from: u64, to: u64| &counts[scrape_at(from)..scrape_at(to)];
        let end = START + self.minutes;
        let problem = if during(0, START).iter().any(|count| *count > 0) {
            "fires before the problem begins".into()
        } else if during(START, START + minutes.start)
            .iter()
            .any(|count| *count > 0)
        {
            "fires too early; check its `for` and its time window".into()
        } else if during(START + minutes.end, end).contains(&0) {
            format!("should be firing after {} minutes, but isn't", minutes.end)
        } else if counts.iter().any(|count| *count > 1) {
            "fires as several alerts instead of one".into()
        } else if counts.last() != Some(&0) {
            "is still firing 5 minutes after the problem has ended".into()
        } else {
            return;
        };
        self.fail(alert, &counts, &problem);
    }

    #[track_caller]
    pub fn expect_quiet(self, alert: &str) {
        let counts = self.replay(alert);
        if counts.iter().any(|count| *count > 0) {
            self.fail(alert, &counts, "fires, but shouldn't");
        }
    }

    #[track_caller]
    fn fail(self, alert: &str, counts: &[usize], problem: &str) -> ! {
        println!("During the scenario, every {SCRAPE_SECONDS} seconds:");
        for (name, [ok, not_found, failed]) in ["A", "B"].iter().zip(self.traffic) {
            let responses = format!(
                "{ok} × 200, {not_found} × 404 and {failed} × {}",
                self.error_status
            );
            println!(
                "  replica {name} sends {responses}, and reports a backlog of {}",
                self.backlog
            );
        }
        let scenario =
            (0..counts.len()).map(|scrape| if self.is_active(scrape) { '#' } else { '.' });
        let alerts = counts
            .iter()
            .map(|count| char::from(b".123456789"[9.min(*count)]));
        let minutes = (0..=MINUTES)
            .step_by(5)
            .map(|minute| format!("{minute:<10}"));
        println!("minute    {}", minutes.collect::<String>().trim_end());
        println!("scenario  {}", scenario.collect::<String>());
        println!("alerts    {}", alerts.collect::<String>());
        panic!("when {}, {alert} {problem}", self.about)
    }

    fn is_active(self, scrape: usize) -> bool {
        (scrape_at(START) + 1..=scrape_at(START + self.minutes)).contains(&scrape)
    }

    /// Returns the number of alerts with this name that are firing after each scrape.
    #[track_caller]
    fn replay(self, alert: &str) -> Vec<usize> {
        let (text, mut rules) = read_rules().unwrap_or_else(|error| panic!("{error}"));
        let found = rules
            .rules()
            .into_iter()
            .find(|rule| rule.name == alert && !rule.records);
        let rule =
            found.unwrap_or_else(|| panic!("expected an alert called {alert} in {RULE_FILE}"));
        assert!(
            rule.labels.contains_key("severity") && rule.annotations.contains_key("summary"),
            "expected {alert} to have a severity label and a summary annotation"
        );

        let recording = Recording::get();
        let mut responses = recording.responses.clone();
        for (labels, _) in &mut responses[2] {
            if let Some(status) = labels.get_mut("status").filter(|it| *it == "503") {
                *status = self.error_status.into();
            }
        }
        // Leaving out the other series makes the replay much faster.
        let is_used = |(labels, _): &&(Labels, f64)| text.contains(&labels[NAME]);
        let (mut store, mut counts) = (Store::default(), Vec::new());
        let mut replicas = [BTreeMap::new(), BTreeMap::new()];
        for scrape in 0..=scrape_at(MINUTES) {
            let now = if self.is_active(scrape) {
                self
            } else {
                Self::HEALTHY
            };
            let at = scrape as u64 * SCRAPE_SECONDS * 1000;
            if self.restarts && scrape == scrape_at(START + 3) {
                replicas[0].values_mut().for_each(|value| *value = 0.0);
            }
            for (replica, series) in replicas.iter_mut().enumerate() {
                let traffic = responses.iter().zip(now.traffic[replica]);
                for (changes, count) in traffic.filter(|(_, count)| *count > 0) {
                    for (labels, change) in changes.iter().filter(is_used) {
                        *series.entry(labels).or_default() += change * f64::from(count);
                    }
                }
                for (labels, value) in recording.gauges[&now.backlog].iter().filter(is_used) {
                    series.insert(labels, *value);
                }
                for (labels, value) in series {
                    store.append(&with_target(labels, replica), at, *value);
                }
                store.append(&with_target(&promsim::labels("up"), replica), at, 1.0);
            }
            let alerts = rules.eval(&mut store, at);
            let alerts = alerts.unwrap_or_else(|error| panic!("{RULE_FILE}: {error}"));
            let firing = alerts
                .iter()
                .filter(|it| it.firing && it.labels["alertname"] == alert);
            counts.push(firing.count());
        }
        counts
    }
}

fn scrape_at(minute: u64) -> usize {
    (minute * 60 / SCRAPE_SECONDS) as usize
}

struct Recording {
    /// How the counters and histograms change with each kind of response in [`Traffic`].
    responses: [Vector; 3],
    /// The other samples, by the number of pending notifications.
    gauges: BTreeMap<usize, Vector>,
}

impl Recording {
    fn get() -> &'static Self {
        static RECORDING: OnceLock<Recording> = OnceLock::new();
        RECORDING.get_or_init(Self::record)
    }

    fn record() -> Self {
        let moderator = moderator();
        let launch = Launch::new().env("MODERATION_URL", moderator.url("/checks"));
        let launch = launch.env("MODERATION_TIMEOUT_MS", "30000");
        let api = launch.env("MODERATION_ATTEMPTS", "1").start();
        let ada = register(&api, "ada");
        let slug = create_article(&api, &ada, "Hello", &[]);

        let mut sent = 2;
        let mut page = scrape_after(&api, sent);
        let responses = [
            (api.get("/api/tags"), 200),
            (api.get("/api/articles/missing"), 404),
            (new_comment(&api, &ada, &slug, "moderation-down"), 503),
        ]
        .map(|(request, status)| {
            request.send().expect_status(status);
            sent += 1;
            let before = std::mem::replace(&mut page, scrape_after(&api, sent));
            changes(&partition(&before).0, &partition(&page).0)
        });

        let mut gauges = BTreeMap::from([(0, partition(&page).1)]);
        for backlog in 1..=BACKLOG_LIMIT + 1 {
            create_comment(&api, &ada, &slug, "Nice");
            if backlog >= BACKLOG_LIMIT {
                gauges.insert(backlog, partition(&scrape_after(&api, sent + backlog)).1);
            }
        }
        Self { responses, gauges }
    }
}

/// Separates the samples that only ever increase from the others.
fn partition(page: &Page) -> (Vector, Vector) {
    let samples = page.samples.iter().cloned();
    samples.partition(|(labels, _)| matches!(page.type_of(&labels[NAME]), "counter" | "histogram"))
}
