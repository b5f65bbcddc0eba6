//! The production environment and its traffic. Reading this file will spoil the investigation.

#[path = "deployed.rs"]
mod deployed;

use std::ops::RangeInclusive;
use std::path::Path;
use std::pin::Pin;
use std::process::{self, Command};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use std::{env, fs, panic};

use prodsim::http::{Method, Request, Response};
use prodsim::traffic::{Exchange, User};
use prodsim::upstream::{Client, Reply, Upstream};
use prodsim::{
    Alert, Change, ChangeKind, Dashboard, Deployment, Incident, Objective, Panel, Pod, Simulation,
    Spec, Unit,
};
use serde_json::{Value, json};
use tokio::task::JoinSet;
use tokio::time::sleep;
use tracing::subscriber::{self, NoSubscriber};
use tracing::{Instrument, info};

#[derive(Clone, Copy, PartialEq)]
enum Cause {
    FalseAlert,
    SlowReplica,
    BatchJob,
}

fn cause() -> Cause {
    let causes = [Cause::FalseAlert, Cause::SlowReplica, Cause::BatchJob];
    prodsim::cause(include_bytes!("seed.txt"), &causes)
}

const EXERCISE: &str = "incident_reviews_latency";
const REPLICAS: [&str; 3] = ["replica-a", "replica-b", "replica-c"];
/// The second at which every script's events begin.
const ONSET: u64 = 30;
/// The second from which today's objectives must hold.
const MITIGATED_AT: u64 = 60;
/// The books that `ratings` finds in an ordinary run.
const USUAL_BACKLOG: u64 = 300;
/// Is set when a test collects the evidence, and needs only the alert and the objectives.
const ALERT_ONLY: &str = "REVIEWS_ALERT_ONLY";

/// What happens from [`ONSET`] on.
#[derive(Clone, Copy)]
struct Script {
    seconds: u64,
    /// A feed, its client and the milliseconds between that client's requests.
    crawl: Option<(&'static str, &'static str, u64)>,
    /// A replica, and the milliseconds that its disk adds to each query.
    slow_disk: Option<(&'static str, u64)>,
    backlog: u64,
    millis_per_book: u64,
    /// The customer requests that a drill delays: their method, and one in how many books.
    drill: Option<(Method, u64)>,
}

const QUIET: Script = Script {
    seconds: 60,
    crawl: None,
    slow_disk: None,
    backlog: USUAL_BACKLOG,
    millis_per_book: 3,
    drill: None,
};

fn todays_events() -> Script {
    match cause() {
        Cause::FalseAlert => Script {
            crawl: Some(("export", "recommendations-trainer", 500)),
            ..QUIET
        },
        Cause::SlowReplica => Script {
            slow_disk: Some(("replica-b", 900)),
            ..QUIET
        },
        Cause::BatchJob => Script {
            backlog: 400_000,
            ..QUIET
        },
    }
}

fn variation() -> Script {
    match cause() {
        Cause::FalseAlert => Script {
            crawl: Some(("sitemap", "seo-builder", 200)),
            ..QUIET
        },
        Cause::SlowReplica => Script {
            slow_disk: Some(("replica-c", 600)),
            ..QUIET
        },
        Cause::BatchJob => Script {
            backlog: 900_000,
            millis_per_book: 4,
            ..QUIET
        },
    }
}

fn drill(method: Method, one_in: u64) -> Script {
    Script {
        drill: Some((method, one_in)),
        crawl: todays_events().crawl,
        ..QUIET
    }
}

fn reviews_of(book: u64) -> Value {
    json!([{ "stars": 1 + book % 5, "text": format!("Review of book {book}") }])
}

fn parameter(request: &Request, name: &str) -> Option<u64> {
    request.query(name)?.parse().ok()
}

/// Creates the primary or a replica.
fn database(sim: &Simulation, name: &'static str, script: Script) -> Upstream {
    let (clock, mut rng) = (sim.clone(), sim.rng());
    sim.upstream(name, 2, move |request| {
        let (client, reply) = match (parameter(request, "book"), parameter(request, "books")) {
            (Some(book), _) => (
                "reviews",
                Reply::after(rng.range(8..=25), Response::ok(reviews_of(book))),
            ),
            (_, Some(books)) => (
                "ratings",
                Reply::after(5 + books * script.millis_per_book, Response::ok(books)),
            ),
            _ => (
                "reviews",
                Reply::after(rng.range(15..=40), Response::ok(request.body.clone())),
            ),
        };
        let slow = script
            .slow_disk
            .filter(|it| it.0 == name && clock.now().as_secs() >= ONSET);
        let disk = Duration::from_millis(slow.map_or(1, |(_, millis)| millis + rng.range(0..=300)));
        let labels = [("database", name), ("client", client)];
        clock.count("db_queries_total", &labels, 1.0);
        clock.count("db_cpu_seconds_total", &labels, reply.work.as_secs_f64());
        clock.count("db_io_wait_seconds_total", &labels[..1], disk.as_secs_f64());
        reply.delayed_by(disk)
    })
}

#[derive(Clone, Copy)]
struct JobConfig {
    concurrency: u64,
    batch_size: u64,
    pause: Duration,
}

impl JobConfig {
    fn parse(text: &str) -> Self {
        let config: Value = serde_json::from_str(text.trim_start_matches('\u{feff}'))
            .unwrap_or_else(|error| panic!("ratings.json is not valid JSON: {error}"));
        for key in config.as_object().into_iter().flat_map(|it| it.keys()) {
            let known = ["concurrency", "batch_size", "pause_ms"];
            assert!(
                known.contains(&key.as_str()),
                "ratings.json: {key:?} is not one of {known:?}"
            );
        }
        let number = |key: &str, range: RangeInclusive<u64>| {
            let (min, max) = (range.start(), range.end());
            let value = config[key].as_u64().filter(|value| range.contains(value));
            value.unwrap_or_else(|| {
                panic!("ratings.json: {key} must be a number from {min} to {max}")
            })
        };
        Self {
            concurrency: number("concurrency", 1..=64),
            batch_size: number("batch_size", 20..=1000),
            pause: Duration::from_millis(number("pause_ms", 0..=10_000)),
        }
    }
}

/// The books whose ratings are out of date, and those that have been recalculated since [`ONSET`].
#[derive(Default)]
struct Progress {
    pending: u64,
    done: u64,
}

#[derive(Clone)]
struct Ratings {
    sim: Simulation,
    config: JobConfig,
    progress: Arc<Mutex<Progress>>,
}

impl Ratings {
    /// Adds work just before each run.
    async fn add_work(self, script: Script) {
        for second in (0..).step_by(30) {
            self.sim.at(second).await;
            let books = if second == ONSET {
                script.backlog
            } else {
                USUAL_BACKLOG
            };
            self.progress.lock().unwrap().pending += books;
        }
    }

    async fn run(self, pod: Pod) {
        let schedule = async {
            loop {
                sleep(Duration::from_millis(10)).await;
                let books = self.progress.lock().unwrap().pending;
                info!(target: "ratings", books, "run started");
                let mut workers = JoinSet::new();
                for replica in REPLICAS
                    .iter()
                    .cycle()
                    .take(self.config.concurrency as usize)
                {
                    workers.spawn(self.clone().work(pod.client(replica)).in_current_span());
                }
                workers.join_all().await;
                info!(target: "ratings", "run finished");
                self.sim.at((self.sim.now().as_secs() / 30 + 1) * 30).await;
            }
        };
        tokio::select! {
            biased;
            () = pod.sigterm() => {}
            () = schedule => {}
        }
    }

    async fn work(self, replica: Client) {
        loop {
            let books = {
                let mut progress = self.progress.lock().unwrap();
                let books = progress.pending.min(self.config.batch_size);
                progress.pending -= books;
                self.sim
                    .gauge("ratings_backlog_books", &[], progress.pending as f64);
                books
            };
            if books == 0 {
                return;
            }
            replica
                .send(Request::get(format!("/averages?books={books}")))
                .await;
            self.sim.count("ratings_books_total", &[], books as f64);
            if self.sim.now().as_secs() >= ONSET {
                self.progress.lock().unwrap().done += books;
            }
            sleep(self.config.pause).await;
        }
    }
}

type Handler = Arc<dyn Fn(Request) -> Pin<Box<dyn Future<Output = Response> + Send>> + Send + Sync>;

#[derive(Clone, Copy)]
enum Version {
    Deployed,
    Edited,
}

impl Version {
    fn job_config(self) -> JobConfig {
        JobConfig::parse(match self {
            Self::Deployed => deployed::RATINGS_JSON,
            Self::Edited => include_str!("ratings.json"),
        })
    }

    fn alert(self) -> &'static str {
        let text = match self {
            Self::Deployed => deployed::ALERT_PROMQL,
            Self::Edited => include_str!("alert.promql"),
        };
        let lines = text.trim_start_matches('\u{feff}').lines();
        let code = lines.filter_map(|line| line.split('#').next());
        code.flat_map(str::split_whitespace)
            .collect::<Vec<_>>()
            .join(" ")
            .leak()
    }

    async fn start(self, pod: Pod) -> Handler {
        match self {
            Self::Deployed => {
                let app = deployed::start(pod).await;
                Arc::new(move |request| Box::pin(deployed::handle(Arc::clone(&app), request)))
            }
            Self::Edited => {
                let app = crate::start(pod).await;
                Arc::new(move |request| Box::pin(crate::handle(Arc::clone(&app), request)))
            }
        }
    }
}

/// Returns the book that a customer's request is about.
fn book(request: &Request) -> Option<u64> {
    request.segments().get(1)?.parse().ok()
}

async fn container(sim: Simulation, pod: Pod, version: Version, script: Script) {
    let handler = version.start(pod.clone()).await;
    let server = pod.serve(move |request| {
        let is_delayed = script.drill.is_some_and(|(method, one_in)| {
            let is_chosen = book(&request).is_some_and(|book| book.is_multiple_of(one_in));
            is_chosen && request.method == method && sim.now().as_secs() >= ONSET
        });
        let response = handler(request);
        async move {
            if is_delayed {
                sleep(Duration::from_millis(700)).await;
            }
            response.await
        }
    });
    pod.sigterm().await;
    sleep(Duration::from_secs(2)).await;
    server.graceful_shutdown().await;
}

/// Requests a feed's pages at a fixed rate, from a given second on.
async fn crawl(
    sim: Simulation,
    service: Deployment,
    from: u64,
    (feed, client, gap): (&str, &str, u64),
) {
    sim.at(from).await;
    for page in 1.. {
        let request = Request::get(format!("/internal/{feed}?page={page}"));
        let (service, request) = (service.clone(), request.with_header("User-Agent", client));
        tokio::spawn(async move { service.send(request).await });
        sleep(Duration::from_millis(gap)).await;
    }
}

/// What happened during a replay.
struct Run {
    script: Script,
    exchanges: Vec<Exchange>,
    primary: Upstream,
    replicas: [Upstream; 3],
    ratings: Deployment,
    books_done: u64,
}

async fn replay(sim: &Simulation, version: Version, script: Script) -> Run {
    // Recording logs and traces would take most of a test's time.
    let _untraced = env::var_os(ALERT_ONLY).map(|_| subscriber::set_default(NoSubscriber::new()));
    let primary = database(sim, "primary", script);
    let replicas = REPLICAS.map(|name| database(sim, name, script));
    let mut rng = sim.rng();
    sim.upstream("warehouse", 50, move |_| {
        Reply::after(
            rng.range(1100..=1900),
            Response::ok(json!({ "rows": 10_000 })),
        )
    });
    let job = Ratings {
        sim: sim.clone(),
        config: version.job_config(),
        progress: Arc::default(),
    };
    let progress = Arc::clone(&job.progress);
    tokio::spawn(job.clone().add_work(script));
    let spec = Spec {
        replicas: 2,
        ..Spec::new("reviews")
    };
    let shared = sim.clone();
    let service = sim
        .deploy(spec, move |pod| {
            container(shared.clone(), pod, version, script)
        })
        .await;
    let spec = Spec {
        serves_http: false,
        ..Spec::new("ratings")
    };
    let ratings = sim.deploy(spec, move |pod| job.clone().run(pod)).await;

    tokio::spawn(crawl(
        sim.clone(),
        service.clone(),
        3,
        ("export", "partner-sync", 12_000),
    ));
    if let Some(client) = script.crawl {
        tokio::spawn(crawl(sim.clone(), service.clone(), ONSET, client));
    }
    let visit = |mut user: User| async move {
        let uri = format!("/books/{}/reviews", 1000 + user.id);
        let request = if user.id.is_multiple_of(5) {
            Request::post(uri, json!({ "stars": 4, "text": "A good read" }))
        } else {
            Request::get(uri)
        };
        user.send(request).await;
    };
    service
        .traffic(Duration::from_secs(script.seconds), |_| 8.0, visit)
        .await;
    let books_done = progress.lock().unwrap().done;
    Run {
        script,
        exchanges: service.exchanges(),
        primary,
        replicas,
        ratings,
        books_done,
    }
}

impl Run {
    /// Returns the objectives for the requests from a given second on.
    fn slos(&self, from: u64) -> Vec<Objective> {
        let counted = self
            .exchanges
            .iter()
            .filter(|it| it.sent_at.as_secs() >= from);
        let (customers, feeds): (Vec<_>, Vec<_>) =
            counted.partition(|it| book(&it.request).is_some());
        let is_good = |it: &&Exchange| {
            let body = &it.response.body;
            let is_right = book(&it.request).is_some_and(|book| match it.request.method {
                Method::Get => it.response.status == 200 && body["reviews"] == reviews_of(book),
                _ => it.response.status == 201 && body["book"] == book,
            });
            is_right && it.latency <= Duration::from_millis(500)
        };
        let has_rows =
            |it: &&Exchange| it.response.status == 200 && it.response.body["rows"] == 10_000;
        vec![
            Objective::fraction(
                "95% of customer requests succeed in 500 ms",
                &customers,
                0.95,
                is_good,
            ),
            Objective::fraction("99% of internal requests succeed", &feeds, 0.99, has_rows),
        ]
    }

    fn objectives(&self) -> Vec<Objective> {
        let required = self.script.backlog.min(400 * (self.script.seconds - ONSET));
        let mut objectives = self.slos(ONSET);
        objectives.push(Objective::new(
            "Ratings are recalculated fast enough",
            format!("{} books, {required} required", self.books_done),
            self.books_done >= required,
        ));
        objectives
    }
}

async fn today(sim: &Simulation) -> Vec<Objective> {
    let run = replay(
        sim,
        Version::Deployed,
        Script {
            seconds: 100,
            ..todays_events()
        },
    )
    .await;
    let mut objectives = run.slos(MITIGATED_AT);
    let in_rotation = ["read_a", "read_b", "read_c"]
        .iter()
        .filter(|it| sim.flag(it))
        .count();
    let is_silenced = sim.has_taken("silence");
    let breach = if is_silenced && cause() != Cause::FalseAlert {
        Some("silenced despite harm")
    } else if run.ratings.pods().is_empty() && cause() != Cause::BatchJob {
        Some("work stopped needlessly")
    } else if in_rotation < 2 {
        Some("too few replicas")
    } else if !is_silenced && (cause() == Cause::FalseAlert || !objectives[0].met) {
        Some("the page is still open")
    } else {
        None
    };
    objectives.push(Objective::new(
        "The on-call policy is followed",
        breach.unwrap_or("yes"),
        breach.is_none(),
    ));
    objectives
}

async fn good_day(sim: &Simulation) -> Vec<Objective> {
    let run = replay(
        sim,
        Version::Edited,
        Script {
            seconds: 45,
            ..QUIET
        },
    )
    .await;
    let reads = |it: &Upstream| {
        it.received()
            .iter()
            .filter(|(_, it)| it.query("book").is_some())
            .count()
    };
    let is_read = |it: &&Exchange| it.request.method == Method::Get && book(&it.request).is_some();
    let queries: usize = run.replicas.iter().map(reads).sum();
    let ratio = queries as f64 / run.exchanges.iter().filter(is_read).count() as f64;
    let on_primary = reads(&run.primary);
    let mut objectives = run.objectives();
    objectives.extend([
        Objective::new(
            "A read takes at most 1.2 queries",
            format!("{ratio:.2}"),
            ratio <= 1.2,
        ),
        Objective::new("The primary gets no reads", on_primary, on_primary == 0),
    ]);
    objectives
}

/// Replays a script with the learner's files.
async fn unattended(sim: &Simulation, script: Script) -> Vec<Objective> {
    let run = replay(sim, Version::Edited, script).await;
    let reads = run
        .primary
        .received()
        .iter()
        .filter(|(_, it)| it.method == Method::Get)
        .count();
    let mut objectives = run.objectives();
    objectives.push(Objective::new(
        "The primary gets no reads",
        reads,
        reads == 0,
    ));
    objectives
}

async fn run_drill(sim: &Simulation, script: Script) {
    sim.record_change(ChangeKind::Config, "A drill is scheduled for 14:00:30");
    replay(sim, Version::Edited, script).await;
}

fn incident() -> Incident {
    Incident::new(EXERCISE)
        .rollback("reviews", "Deploy v2.8.4, the version before today's")
        .flag("read_a", true, "Take replica-a out of rotation")
        .flag("read_b", true, "Take replica-b out of rotation")
        .flag("read_c", true, "Take replica-c out of rotation")
        .action("silence", "Stop this alert's notifications for a day")
        .scenario("today", "Today, with the version in production", 1, today)
        .paged_at(if cause() == Cause::BatchJob { 42 } else { 44 })
        .mitigated_by(include_bytes!("mitigation.txt"))
        .scenario(
            "repeat",
            "Today's events again, with your files",
            1,
            async |sim| unattended(sim, todays_events()).await,
        )
        .scenario(
            "variation",
            "Similar events on another day",
            2,
            async |sim| unattended(sim, variation()).await,
        )
        .scenario("good-day", "A day on which nothing goes wrong", 3, good_day)
        .scenario(
            "read-drill",
            "A drill delays a quarter of the reads",
            4,
            async |sim| run_drill(sim, drill(Method::Get, 4)).await,
        )
        .scenario("write-drill", "A drill delays the writes", 5, async |sim| {
            run_drill(sim, drill(Method::Post, 1)).await
        })
}

/// Checks a scenario's objectives, and whether it pages. Only the evidence includes the state of the
/// alert, and the environment configures its collection, so that runs in a child process.
fn check_alert(scenario: &str, should_page: bool) {
    println!("{}", prodsim::evidence_hint(EXERCISE, scenario));
    let dir = env::temp_dir().join(format!("{EXERCISE}-{}-{scenario}", process::id()));
    fs::create_dir_all(&dir).expect("could not create a temporary directory");
    let prefix = env::var("BACKLINGS_TEST_PREFIX").unwrap_or_default();
    let output = Command::new(env::current_exe().expect("could not find the test binary"))
        .args([
            &format!("{prefix}tests::collect_evidence"),
            "--exact",
            "--ignored",
            "--nocapture",
        ])
        .env("BACKLINGS_EVIDENCE_DIR", &dir)
        .env("BACKLINGS_SCENARIO", scenario)
        .env(ALERT_ONLY, "1")
        .env_remove("BACKLINGS_ACTIONS")
        .env_remove("BACKLINGS_PROMQL")
        .output();
    let read = |name: &str| serde_json::from_slice::<Value>(&fs::read(dir.join(name)).ok()?).ok();
    let (response, dashboard) = (read("response.json"), read("dashboard.json"));
    let _ = fs::remove_dir_all(&dir);
    let output = output.expect("could not run the test binary");
    if let Some(error) = response.as_ref().and_then(|it| it["error"].as_str()) {
        panic!("{error}");
    }
    let Some(dashboard) = dashboard else {
        panic!(
            "the replay failed: {}",
            String::from_utf8_lossy(&output.stderr)
        );
    };
    let text = |value: &Value| value.as_str().unwrap_or_default().to_string();
    let objective = |it: &Value| {
        Objective::new(
            text(&it["objective"]),
            text(&it["measured"]),
            it["met"] == true,
        )
    };
    let mut objectives: Vec<_> = dashboard["objectives"]
        .as_array()
        .into_iter()
        .flatten()
        .map(objective)
        .collect();
    let fired = dashboard["alert"]["firing_since"].as_u64();
    let measured = fired.map_or("no page".into(), |second| {
        format!("a page {second} s into the replay")
    });
    objectives.push(if should_page {
        let is_timely = fired.is_some_and(|second| (ONSET..=ONSET + 30).contains(&second));
        Objective::new(
            "The alert fires within 30 seconds of the drill's start",
            measured,
            is_timely,
        )
    } else {
        Objective::new("Nobody is paged", measured, fired.is_none())
    });
    prodsim::assert_met(&objectives);
}

#[test]
fn todays_page_is_handled() {
    incident().check("today");
}

#[test]
fn all_is_well_when_todays_events_repeat() {
    check_alert("repeat", false);
}

#[test]
fn all_is_well_in_a_variation_of_today() {
    check_alert("variation", false);
}

#[test]
fn objectives_and_load_limits_hold_on_a_good_day() {
    incident().check("good-day");
}

#[test]
fn the_read_drill_pages() {
    check_alert("read-drill", true);
}

#[test]
fn the_write_drill_pages() {
    check_alert("write-drill", true);
}

fn dashboard(version: Version) -> Dashboard {
    let change = |at, kind, summary, details| Change {
        at,
        kind,
        summary,
        details,
    };
    Dashboard {
        service: "reviews",
        alert: Alert {
            name: "ReviewsLatencyHigh",
            query: version.alert(),
            for_seconds: 10,
        },
        changes: vec![
            change(
                -2 * 86_400,
                ChangeKind::Infrastructure,
                "Databases moved to new hosts",
                &[],
            ),
            change(
                -86_400,
                ChangeKind::Config,
                "API keys issued to two more teams",
                &[],
            ),
            change(
                -5400,
                ChangeKind::Migration,
                "Import of a partner's reviews approved",
                &[],
            ),
            change(
                -1200,
                ChangeKind::Deploy,
                "reviews v2.9.0",
                &["Allow longer reviews", "Update dependencies"],
            ),
        ],
        panels: vec![
            Panel::new(
                "Latency (p95)",
                Unit::Seconds,
                "histogram_quantile(0.95, sum by (le) (rate(http_request_duration_seconds_bucket[10s])))",
            ),
            Panel::REQUESTS,
            Panel::IN_FLIGHT,
            Panel::new(
                "Reads by replica",
                Unit::PerSecond,
                "sum by (replica) (rate(replica_reads_total[10s]))",
            ),
        ],
    }
}

#[test]
#[ignore = "run by `backlings inspect`"]
fn collect_evidence() {
    let is_today =
        env::var("BACKLINGS_SCENARIO").map_or(true, |it| it.eq_ignore_ascii_case("today"));
    let mut dashboard = dashboard(if is_today {
        Version::Deployed
    } else {
        Version::Edited
    });
    if env::var_os(ALERT_ONLY).is_some() {
        dashboard.panels.clear();
    }
    let Err(panic) = panic::catch_unwind(|| incident().collect_evidence(&dashboard)) else {
        return;
    };
    // prodsim panics if the alert's query is invalid, but here the learner writes that query.
    let message = panic.downcast_ref::<String>();
    let Some(why) = message.and_then(|it| it.strip_prefix("the alert's query is valid: ")) else {
        panic::resume_unwind(panic);
    };
    let dir = env::var_os("BACKLINGS_EVIDENCE_DIR").expect("the evidence has a directory");
    let error = json!({ "error": format!("alert.promql can't be evaluated: {why}") });
    fs::write(Path::new(&dir).join("response.json"), error.to_string())
        .expect("could not write response.json");
}
