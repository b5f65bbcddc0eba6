//! The production environment and its traffic. Reading this file will spoil the investigation.

#[path = "deployed.rs"]
mod deployed;

use std::future::pending;
use std::ops::Range;
use std::pin::Pin;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use prodsim::http::{Request, Response};
use prodsim::traffic::{Exchange, User};
use prodsim::upstream::{Reply, Upstream};
use prodsim::{
    Alert, Change, ChangeKind, Dashboard, Deployment, Incident, Objective, Panel, Pod, Simulation,
    Spec, Unit,
};
use serde_json::{Value, json};
use tokio::time::{sleep, timeout};
use tracing::{Instrument, info, info_span, warn};

#[derive(Clone, Copy)]
enum Cause {
    LivenessProbe,
    RetryStorm,
    StaleDns,
}

fn cause() -> Cause {
    let causes = [Cause::LivenessProbe, Cause::RetryStorm, Cause::StaleDns];
    prodsim::cause(include_bytes!("seed.txt"), &causes)
}

const NEVER: Range<u64> = 0..0;
const FOREVER: u64 = 3600;
/// The second from which today's SLOs must hold.
const MITIGATED_AT: u64 = 75;
const ADDRESSES: [&str; 3] = ["10.8.4.17", "10.8.9.52", "10.8.2.140"];
const TTL: u64 = 10;
/// The longest wait in pricing's queue. It rejects the requests that would wait longer.
const LONGEST_QUEUE: Duration = Duration::from_secs(3);
const MISSING_BASKET: u64 = 0;

/// What happens around the service. All times are in seconds.
#[derive(Clone)]
struct Script {
    seconds: u64,
    users_per_second: f64,
    /// When promotions is slow, and the fraction of its calls that are.
    slow_promotions: (Range<u64>, f64),
    store_outage: Range<u64>,
    price_import: Range<u64>,
    /// When pricing's record changes. The previous address works for another [`TTL`].
    moves: &'static [u64],
    /// When pricing never responds.
    pricing_hangs: Range<u64>,
    /// Whether a retired address drops packets instead of returning 503.
    drops_packets: bool,
    /// When the first process of `basket-2` stops responding.
    freeze: Option<u64>,
    /// The requests that don't count toward the SLOs.
    excused: Range<u64>,
}

const QUIET: Script = Script {
    seconds: 30,
    users_per_second: 15.0,
    slow_promotions: (NEVER, 0.0),
    store_outage: NEVER,
    price_import: NEVER,
    moves: &[],
    pricing_hangs: NEVER,
    drops_packets: false,
    freeze: None,
    excused: NEVER,
};

fn todays_events() -> Script {
    let day = Script {
        seconds: 90,
        ..QUIET
    };
    match cause() {
        Cause::LivenessProbe => Script {
            slow_promotions: (28..FOREVER, 0.85),
            ..day
        },
        Cause::RetryStorm => Script {
            price_import: 30..38,
            excused: 30..58,
            ..day
        },
        Cause::StaleDns => Script {
            moves: &[20],
            ..day
        },
    }
}

fn variation() -> Script {
    let day = Script {
        seconds: 85,
        users_per_second: 20.0,
        ..QUIET
    };
    match cause() {
        Cause::LivenessProbe => Script {
            slow_promotions: (55..FOREVER, 1.0),
            store_outage: 20..36,
            excused: 19..42,
            ..day
        },
        Cause::RetryStorm => Script {
            price_import: 20..35,
            excused: 20..60,
            ..day
        },
        Cause::StaleDns => Script {
            moves: &[22, 53],
            drops_packets: true,
            ..day
        },
    }
}

fn price(book: u64) -> u64 {
    900 + book % 40 * 50
}

fn discount(basket: u64) -> u64 {
    100 + basket % 3 * 50
}

/// Returns the ID at the end of a request's path.
fn id(request: &Request) -> Option<u64> {
    request.segments().last()?.parse().ok()
}

fn store(sim: &Simulation, script: &Script) -> Upstream {
    let (clock, outage) = (sim.clone(), script.store_outage.clone());
    sim.upstream("basket-store", 20, move |request| {
        let response = match id(request) {
            _ if outage.contains(&clock.now().as_secs()) => Response::error(503, "failing over"),
            Some(MISSING_BASKET) => Response::error(404, "no such basket"),
            Some(basket) => Response::ok(json!({ "items": [basket] })),
            None => Response::ok("pong"),
        };
        Reply::after(3, response)
    })
}

fn promotions(sim: &Simulation, script: &Script) -> Upstream {
    let (clock, mut rng) = (sim.clone(), sim.rng());
    let (window, fraction) = script.slow_promotions.clone();
    sim.upstream("promotions", 200, move |request| {
        let is_slow = window.contains(&clock.now().as_secs()) && rng.chance(fraction);
        let millis = if is_slow {
            rng.range(2000..=4000)
        } else {
            rng.range(8..=20)
        };
        Reply::after(
            millis,
            Response::ok(json!({ "cents": id(request).map(discount) })),
        )
    })
}

/// Returns the index of the address in pricing's record.
fn current_address(script: &Script, second: u64) -> usize {
    script.moves.iter().filter(|at| **at <= second).count()
}

fn dns(sim: &Simulation, script: &Script) -> Upstream {
    let (clock, script) = (sim.clone(), script.clone());
    sim.upstream("dns", 20, move |_| {
        let address = ADDRESSES[current_address(&script, clock.now().as_secs())];
        Reply::after(
            2,
            Response::ok(json!({ "address": address, "ttl_seconds": TTL })),
        )
    })
}

/// Creates pricing's load balancers, which share one queue, and returns the first of them.
fn pricing(sim: &Simulation, script: &Script) -> Upstream {
    let free_at = Arc::new(Mutex::new(Duration::ZERO));
    tokio::spawn(pricing_telemetry(
        sim.clone(),
        script.clone(),
        Arc::clone(&free_at),
    ));
    let [first, ..] = [0, 1, 2].map(|index| {
        let (clock, script, free_at) = (sim.clone(), script.clone(), Arc::clone(&free_at));
        let mut rng = sim.rng();
        sim.upstream(ADDRESSES[index], 1, move |request| {
            let (now, second) = (clock.now(), clock.now().as_secs());
            let unavailable = Reply::after(0, Response::error(503, "service unavailable"));
            let is_retired = index < current_address(&script, second.saturating_sub(TTL));
            if script.pricing_hangs.contains(&second) || (is_retired && script.drops_packets) {
                return unavailable.delayed_by(Duration::from_secs(30));
            }
            if is_retired {
                return unavailable;
            }
            let mut free_at = free_at.lock().unwrap();
            let wait = free_at.saturating_sub(now);
            let result = if wait > LONGEST_QUEUE {
                "queue_full"
            } else if rng.chance(0.03) {
                "error"
            } else {
                "completed"
            };
            clock.count("pricing_requests_total", &[("result", result)], 1.0);
            if result != "completed" {
                return unavailable;
            }
            let millis = if script.price_import.contains(&second) {
                120
            } else {
                30
            };
            let work = Duration::from_millis(millis);
            clock.count("pricing_cpu_seconds_total", &[], work.as_secs_f64());
            *free_at = now + wait + work;
            let items = request.body["items"].as_array().into_iter().flatten();
            let cents: u64 = items.filter_map(Value::as_u64).map(price).sum();
            Reply::after(0, Response::ok(json!({ "cents": cents }))).delayed_by(wait + work)
        })
    });
    first
}

async fn pricing_telemetry(sim: Simulation, script: Script, free_at: Arc<Mutex<Duration>>) {
    let name = "pricing.books.internal";
    for second in 0.. {
        sim.at(second).await;
        let wait = free_at.lock().unwrap().saturating_sub(sim.now());
        sim.gauge("pricing_queue_seconds", &[], wait.as_secs_f64());
        let current = current_address(&script, second);
        for (index, address) in ADDRESSES.into_iter().enumerate().take(current + 1) {
            let labels = [("name", name), ("address", address)];
            sim.gauge("dns_record_info", &labels, f64::from(index == current));
        }
        if script.moves.contains(&second) {
            info!(target: "dns", name, address = ADDRESSES[current], "record updated");
        }
        let import = &script.price_import;
        if !import.is_empty() && second == import.start {
            info!(target: "pricing", "price list import started");
        } else if !import.is_empty() && second == import.end {
            info!(target: "pricing", "price list import finished");
        }
    }
}

#[derive(Clone)]
struct Probe {
    path: String,
    period: Duration,
    timeout: Duration,
    failure_threshold: u64,
}

#[derive(Clone)]
struct Manifest {
    replicas: usize,
    readiness: Option<Probe>,
    liveness: Option<Probe>,
}

impl Manifest {
    fn parse(text: &str) -> Self {
        let manifest: Value = serde_json::from_str(text.trim_start_matches('\u{feff}'))
            .unwrap_or_else(|error| panic!("deployment.json is not valid JSON: {error}"));
        check_keys(&manifest, &["replicas", "readinessProbe", "livenessProbe"]);
        let probe = |name: &str| {
            let probe = manifest.get(name)?;
            check_keys(
                probe,
                &[
                    "httpGet",
                    "periodSeconds",
                    "timeoutSeconds",
                    "failureThreshold",
                ],
            );
            let Some(path) = probe["httpGet"]["path"].as_str() else {
                panic!("deployment.json: {name} needs httpGet.path");
            };
            if probe["httpGet"].as_object().is_some_and(|it| it.len() > 1) {
                learner_files::note(&format!(
                    "deployment.json: The simulator ignores everything in {name}.httpGet but `path`."
                ));
            }
            Some(Probe {
                path: path.into(),
                period: Duration::from_secs(number(probe, "periodSeconds", 10, 3600)),
                timeout: Duration::from_secs(number(probe, "timeoutSeconds", 1, 3600)),
                failure_threshold: number(probe, "failureThreshold", 3, 3600),
            })
        };
        Self {
            replicas: number(&manifest, "replicas", 1, 8) as usize,
            readiness: probe("readinessProbe"),
            liveness: probe("livenessProbe"),
        }
    }
}

fn check_keys(object: &Value, known: &[&str]) {
    for key in object.as_object().into_iter().flat_map(|it| it.keys()) {
        assert!(
            known.contains(&key.as_str()),
            "deployment.json: the simulator doesn't support {key:?} here, only {known:?}"
        );
    }
}

fn number(object: &Value, key: &str, default: u64, max: u64) -> u64 {
    let value = object.get(key).map_or(Some(default), Value::as_u64);
    let value = value.filter(|value| (1..=max).contains(value));
    value.unwrap_or_else(|| panic!("deployment.json: {key} must be a number from 1 to {max}"))
}

type Handler = Arc<dyn Fn(Request) -> Pin<Box<dyn Future<Output = Response> + Send>> + Send + Sync>;

#[derive(Clone, Copy)]
enum Version {
    Deployed,
    Edited,
}

impl Version {
    fn manifest(self) -> Manifest {
        Manifest::parse(match self {
            Self::Deployed => deployed::DEPLOYMENT_JSON,
            Self::Edited => include_str!("deployment.json"),
        })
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

/// A container, and the kubelet's probes of it.
struct Container {
    sim: Simulation,
    pod: Pod,
    handler: Handler,
}

impl Container {
    /// Runs until the container is stopped or killed.
    async fn run(self, manifest: Manifest) {
        let handler = Arc::clone(&self.handler);
        let server = self.pod.serve(move |request| handler(request));
        let readiness = async {
            if let Some(probe) = &manifest.readiness {
                self.pod.set_ready(false);
                loop {
                    self.until_failed("readiness", probe, || self.pod.set_ready(true))
                        .await;
                    self.pod.set_ready(false);
                    sleep(probe.period).await;
                }
            }
            pending::<()>().await;
        };
        let liveness = async {
            match &manifest.liveness {
                Some(probe) => self.until_failed("liveness", probe, || ()).await,
                None => pending().await,
            }
        };
        tokio::select! {
            biased;
            () = self.pod.sigterm() => {
                sleep(Duration::from_secs(2)).await;
                server.graceful_shutdown().await;
            }
            () = readiness => {}
            () = liveness => warn!(target: "kubernetes", "container is unhealthy and will be restarted"),
        }
    }

    /// Probes the container until the failure threshold is reached.
    async fn until_failed(&self, kind: &str, probe: &Probe, on_success: impl Fn()) {
        let mut failures = 0;
        loop {
            let period = sleep(probe.period);
            let span = info_span!(
                "probe",
                otel.name = format!("GET {}", probe.path),
                probe = kind
            );
            let response = timeout(probe.timeout, (self.handler)(Request::get(&probe.path)));
            let response = response.instrument(span).await;
            let passed = response.is_ok_and(|it| (200..400).contains(&it.status));
            let result = if passed { "successful" } else { "failed" };
            let labels = [
                ("pod", self.pod.name()),
                ("probe_type", kind),
                ("result", result),
            ];
            self.sim.count("prober_probe_total", &labels, 1.0);
            if passed {
                failures = 0;
                on_success();
            } else {
                failures += 1;
                warn!(target: "kubernetes", probe = kind, path = probe.path, "probe failed");
            }
            if failures == probe.failure_threshold {
                return;
            }
            period.await;
        }
    }
}

/// Makes a handler stop responding at a given second.
fn freezing(sim: Simulation, handler: Handler, second: u64) -> Handler {
    Arc::new(move |request| {
        if sim.now().as_secs() >= second {
            Box::pin(pending())
        } else {
            handler(request)
        }
    })
}

/// Returns the service, and each dependency with the calls that a request may make to it.
async fn production(
    sim: &Simulation,
    version: Version,
    script: &Script,
) -> (Deployment, [(&'static str, Upstream, f64); 4]) {
    let dependencies = [
        ("basket-store", store(sim, script), 1.2),
        ("promotions", promotions(sim, script), 1.2),
        ("pricing", pricing(sim, script), 1.2),
        ("dns", dns(sim, script), 0.5),
    ];
    let manifest = version.manifest();
    let spec = Spec {
        replicas: manifest.replicas,
        restart_delay: Duration::from_secs(20),
        ..Spec::new("basket")
    };
    let (shared, freeze) = (sim.clone(), script.freeze);
    let main = move |pod: Pod| {
        let (sim, manifest) = (shared.clone(), manifest.clone());
        async move {
            let mut handler = version.start(pod.clone()).await;
            if let Some(second) =
                freeze.filter(|at| pod.name() == "basket-2" && sim.now().as_secs() < *at)
            {
                handler = freezing(sim.clone(), handler, second);
            }
            Container { sim, pod, handler }.run(manifest).await;
        }
    };
    (sim.deploy(spec, main).await, dependencies)
}

fn basket(id: u64) -> Request {
    Request::get(format!("/baskets/{id}"))
}

/// Sends the script's traffic, and returns the SLOs.
async fn customers(service: &Deployment, script: &Script) -> Vec<Objective> {
    let visit = |mut user: User| async move {
        user.send(basket(user.id)).await;
    };
    let duration = Duration::from_secs(script.seconds);
    service
        .traffic(duration, |_| script.users_per_second, visit)
        .await;
    let mut requests = service.exchanges();
    requests.retain(|it| !script.excused.contains(&it.sent_at.as_secs()));
    let is_right = |it: &Exchange| {
        let basket = id(&it.request).unwrap();
        let total = &it.response.body["total_cents"];
        let times = [it.sent_at, it.sent_at + it.latency];
        let is_optional = times
            .iter()
            .any(|at| script.slow_promotions.0.contains(&at.as_secs()));
        it.response.status >= 429
            || *total == price(basket) - discount(basket)
            || (is_optional && *total == price(basket))
    };
    vec![
        Objective::availability(&requests, 0.99),
        Objective::fraction(
            "99% of responses have no wrong total",
            &requests,
            0.99,
            is_right,
        ),
    ]
}

async fn replay(sim: &Simulation, version: Version, script: Script) -> Vec<Objective> {
    let (service, _) = production(sim, version, &script).await;
    customers(&service, &script).await
}

async fn today(sim: &Simulation) -> Vec<Objective> {
    let script = Script {
        seconds: 110,
        excused: 0..MITIGATED_AT,
        ..todays_events()
    };
    let objectives = replay(sim, Version::Deployed, script).await.into_iter();
    let from_then = |it: Objective| {
        let description = format!("{} from 14:01:15", it.description);
        it.described_as(description)
    };
    objectives.map(from_then).collect()
}

async fn good_day(sim: &Simulation) -> Vec<Objective> {
    let (service, dependencies) = production(sim, Version::Edited, &QUIET).await;
    let mut objectives = customers(&service, &QUIET).await;
    for (name, upstream, limit) in dependencies {
        let received = upstream.received();
        let calls = received
            .iter()
            .filter(|(_, it)| it.path() != "/ping")
            .count();
        let ratio = calls as f64 / service.exchanges().len() as f64;
        let description = format!("At most {limit} calls to {name} per request");
        objectives.push(Objective::new(
            description,
            format!("{ratio:.2}"),
            ratio <= limit,
        ));
    }
    objectives
}

async fn responses(sim: &Simulation) {
    let script = Script {
        pricing_hangs: 15..FOREVER,
        ..QUIET
    };
    let (service, _) = production(sim, Version::Edited, &script).await;
    let status = service.send(basket(MISSING_BASKET)).await.status;
    assert_eq!(status, 404, "the status for a basket that doesn't exist");
    sim.at(15).await;
    let status = service.send(basket(7)).await.status;
    assert_eq!(
        status, 503,
        "the status while a required dependency doesn't respond"
    );
    assert!(
        sim.now() <= Duration::from_secs(17),
        "a request took more than two seconds while a required dependency didn't respond"
    );
}

async fn frozen_pod(sim: &Simulation) -> Vec<Objective> {
    let script = Script {
        seconds: 50,
        users_per_second: 5.0,
        freeze: Some(20),
        excused: 0..35,
        ..QUIET
    };
    let (service, _) = production(sim, Version::Edited, &script).await;
    let mut objectives = customers(&service, &script).await;
    let restarts = service.restarts();
    objectives.push(Objective::new(
        "The pod is restarted within 30 seconds",
        format!("{restarts} restarts"),
        restarts > 0,
    ));
    objectives
}

fn incident() -> Incident {
    let paged_at = match cause() {
        Cause::LivenessProbe => 52,
        Cause::RetryStorm => 44,
        Cause::StaleDns => 42,
    };
    Incident::new("incident_basket_availability")
        .rollback("basket", "Deploy v5.2.0, the version before today's")
        .rollback("pricing", "Ask the pricing team to deploy v11.3")
        .flag("promotions", true, "Stop calling promotions")
        .flag(
            "pricing_retries",
            true,
            "Call pricing only once per request",
        )
        .scenario("today", "Today, with the version in production", 1, today)
        .paged_at(paged_at)
        .mitigated_by(include_bytes!("mitigation.txt"))
        .scenario(
            "repeat",
            "Today's events again, with your files",
            1,
            async |sim| replay(sim, Version::Edited, todays_events()).await,
        )
        .scenario(
            "variation",
            "Similar events on a busy day",
            2,
            async |sim| replay(sim, Version::Edited, variation()).await,
        )
        .scenario("good-day", "A day on which nothing goes wrong", 3, good_day)
        .scenario(
            "responses",
            "Errors are reported as documented",
            4,
            responses,
        )
        .scenario("frozen-pod", "One pod stops responding", 5, frozen_pod)
}

#[test]
fn todays_outage_is_mitigated() {
    incident().check("today");
}

#[test]
fn slos_hold_when_todays_events_repeat() {
    incident().check("repeat");
}

#[test]
fn slos_hold_in_a_variation_of_today() {
    incident().check("variation");
}

#[test]
fn slos_and_load_limits_hold_on_a_good_day() {
    incident().check("good-day");
}

#[test]
fn errors_are_reported_as_documented() {
    incident().check("responses");
}

#[test]
fn the_service_recovers_from_a_frozen_pod() {
    incident().check("frozen-pod");
}

#[test]
#[ignore = "run by `backlings inspect`"]
fn collect_evidence() {
    let change = |at, kind, summary, details| Change {
        at,
        kind,
        summary,
        details,
    };
    incident().collect_evidence(&Dashboard {
        service: "basket",
        alert: Alert {
            name: "BasketAvailabilityLow",
            query: "sum(rate(http_requests_total{status=~\"5..\"}[10s])) \
                    / sum(rate(http_requests_total[10s])) > 0.05",
            for_seconds: 10,
        },
        changes: vec![
            change(
                -3 * 86_400,
                ChangeKind::Infrastructure,
                "Network maintenance week begins",
                &[],
            ),
            change(
                -86_400,
                ChangeKind::Deploy,
                "pricing v11.4",
                &["Accept price lists from publishers"],
            ),
            change(
                -7200,
                ChangeKind::Config,
                "promotions: spring campaign scheduled",
                &[],
            ),
            change(
                -1500,
                ChangeKind::Deploy,
                "basket v5.2.1",
                &["Reword error messages", "Update dependencies"],
            ),
        ],
        panels: vec![
            Panel::REQUESTS,
            Panel::LATENCY,
            Panel::new(
                "Failed calls to dependencies",
                Unit::PerSecond,
                "sum by (outcome) (rate(dependency_calls_total{outcome!=\"ok\"}[10s]))",
            ),
            Panel::IN_FLIGHT,
        ],
    });
}
