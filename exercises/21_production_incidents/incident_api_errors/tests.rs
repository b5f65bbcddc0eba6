//! The production environment and its traffic. Reading this file will spoil the investigation.

#[path = "deployed.rs"]
mod deployed;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use prodsim::http::{Request, Response};
use prodsim::traffic::{Exchange, User};
use prodsim::upstream::Reply;
use prodsim::{
    Alert, Change, ChangeKind, Dashboard, Deployment, Incident, Objective, Panel, Pod, Simulation,
    Spec, Unit,
};
use serde_json::{Value, json};
use tokio::time::sleep;
use tracing::{info, warn};

#[derive(Clone, Copy, PartialEq)]
enum Cause {
    BadPod,
    ConfigPush,
    ExpiredCertificate,
}

fn cause() -> Cause {
    let causes = [Cause::BadPod, Cause::ConfigPush, Cause::ExpiredCertificate];
    prodsim::cause(include_bytes!("seed.txt"), &causes)
}

const NODES: [&str; 4] = ["node-a", "node-b", "node-c", "node-d"];
const UNKNOWN_BOOK: u64 = 0;
const WEEK: u64 = 7 * 86_400;
/// How many seconds before a certificate expires the agent issues the next one.
const OVERLAP: u64 = 20;

/// The contents of `deployment.ini`.
#[derive(Clone, Copy)]
struct Manifest {
    replicas: u64,
    grace_period_seconds: u64,
    request_timeout_seconds: u64,
    consecutive_5xx: u64,
    base_ejection_seconds: u64,
    max_ejection_percent: u64,
}

impl Manifest {
    const DEPLOYED: Self = Self {
        replicas: 4,
        grace_period_seconds: 30,
        request_timeout_seconds: 5,
        consecutive_5xx: 0,
        base_ejection_seconds: 30,
        max_ejection_percent: 100,
    };

    fn edited() -> Self {
        // Keeping only ASCII also decodes UTF-16 and removes a byte order mark.
        let bytes = include_bytes!("deployment.ini").iter().copied();
        let ascii = bytes.filter(|byte| (1..128).contains(byte));
        let text = ascii.map(char::from).collect::<String>().to_lowercase();
        let (mut manifest, mut seen) = (Self::DEPLOYED, Vec::new());
        for (line, number) in text.lines().zip(1..) {
            let line = line.split(['#', ';']).next().unwrap_or_default().trim();
            if line.is_empty() || line.starts_with('[') {
                continue;
            }
            let (key, value) = line.split_once('=').unwrap_or((line, ""));
            let (field, min, max) = match key.trim() {
                "replicas" => (&mut manifest.replicas, 1, 8),
                "grace_period_seconds" => (&mut manifest.grace_period_seconds, 0, 3600),
                "request_timeout_seconds" => (&mut manifest.request_timeout_seconds, 1, 60),
                "consecutive_5xx" => (&mut manifest.consecutive_5xx, 0, 1000),
                "base_ejection_seconds" => (&mut manifest.base_ejection_seconds, 1, 86_400),
                "max_ejection_percent" => (&mut manifest.max_ejection_percent, 0, 100),
                key => panic!("deployment.ini, line {number}: RUNBOOK.md lists no key {key:?}"),
            };
            let key = key.trim();
            if seen.contains(&key) {
                learner_files::note(&format!(
                    "deployment.ini:{number}: `{key}` is set twice, and only the last value counts."
                ));
            }
            seen.push(key);
            *field = match value.trim().parse() {
                Ok(value) if (min..=max).contains(&value) => value,
                _ => panic!("deployment.ini, line {number}: write a number from {min} to {max}"),
            };
        }
        manifest
    }
}

/// What happens during a replay. Times are in seconds after its start.
#[derive(Clone, Default)]
struct Script {
    /// The node that stops forwarding packets, and when.
    broken_node: Option<(&'static str, u64)>,
    /// The time of each revision of the settings, with its cluster and timeout.
    revisions: Vec<(u64, &'static str, Value)>,
    /// When the catalog team shuts down its blue cluster.
    blue_ends: Option<u64>,
    /// When each generation of certificates expires. The one after these lasts a week.
    expiries: Vec<u64>,
}

impl Script {
    fn quiet() -> Self {
        Self {
            revisions: vec![(0, "green", json!(800))],
            ..Self::default()
        }
    }

    fn today() -> Self {
        let mut script = Self {
            revisions: vec![(0, "blue", json!(800)), (28, "green", json!(800))],
            blue_ends: Some(40),
            ..Self::default()
        };
        match cause() {
            Cause::BadPod => script.broken_node = Some(("node-c", 30)),
            Cause::ConfigPush => {
                script.revisions = vec![(0, "green", json!(800)), (28, "green", json!(80))];
            }
            Cause::ExpiredCertificate => script.expiries = vec![30],
        }
        script
    }

    fn variation() -> Self {
        let mut script = Self::quiet();
        match cause() {
            Cause::BadPod => script.broken_node = Some(("node-a", 45)),
            Cause::ConfigPush => script.revisions.extend([
                (22, "green", json!("1s")),
                (44, "green", json!(2)),
                (66, "green", json!(105)),
            ]),
            Cause::ExpiredCertificate => script.expiries = vec![41, 73],
        }
        script
    }
}

/// A pod as the platform sees it.
struct Member {
    pod: Pod,
    errors_in_a_row: u64,
    ejections: u64,
    is_ejected: bool,
}

#[derive(Default)]
struct State {
    members: BTreeMap<String, Member>,
    /// The pod and the expiry of each certificate.
    certificates: BTreeMap<String, (String, u64)>,
    is_pricing_down: bool,
    /// Overrides the pricing service's usual latency.
    pricing_millis: Option<u64>,
}

/// The nodes, the ingress and the services that other teams own.
#[derive(Clone)]
struct Platform {
    sim: Simulation,
    script: Arc<Script>,
    manifest: Manifest,
    state: Arc<Mutex<State>>,
}

fn pod_index(pod: &str) -> usize {
    let number = pod.strip_prefix("api-").and_then(|it| it.parse().ok());
    number.unwrap_or(1_usize).saturating_sub(1)
}

fn node_of(pod: &str) -> &'static str {
    NODES[pod_index(pod) % NODES.len()]
}

fn book_of(request: &Request) -> u64 {
    let mut numbers = request.segments().into_iter().flat_map(str::parse);
    numbers.next().unwrap_or(UNKNOWN_BOOK)
}

fn title(book: u64) -> String {
    format!("Collected Essays, Volume {}", book * 7 % 97)
}

fn price(book: u64) -> u64 {
    500 + book * 37 % 4000
}

impl Platform {
    fn new(sim: &Simulation, script: Script, manifest: Manifest) -> Self {
        let platform = Self {
            sim: sim.clone(),
            script: Arc::new(script),
            manifest,
            state: Arc::default(),
        };
        let add = |name, handler: fn(&Self, &Request) -> Reply| {
            let platform = platform.clone();
            sim.upstream(name, 64, move |request| handler(&platform, request));
        };
        add("catalog-blue", Self::blue_catalog);
        add("catalog-green", Self::catalog);
        add("pricing", Self::pricing);
        add("settings", Self::settings);
        add("identity-agent", Self::identity_agent);
        tokio::spawn(platform.clone().report());
        platform
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap()
    }

    fn second(&self) -> u64 {
        self.sim.now().as_secs()
    }

    fn unix_time(&self, second: u64) -> u64 {
        prodsim::unix_millis() / 1000 - self.second() + second
    }

    async fn deploy<F>(&self, main: fn(Pod) -> F) -> Deployment
    where
        F: Future<Output = ()> + Send + 'static,
    {
        let spec = Spec {
            replicas: self.manifest.replicas as usize,
            grace_period: Duration::from_secs(self.manifest.grace_period_seconds),
            request_timeout: Duration::from_secs(self.manifest.request_timeout_seconds),
            ..Spec::new("api")
        };
        let platform = self.clone();
        let start = move |pod: Pod| {
            let labels = [("pod", pod.name()), ("node", node_of(pod.name()))];
            platform.sim.gauge("kube_pod_info", &labels, 1.0);
            let member = Member {
                pod: pod.clone(),
                errors_in_a_row: 0,
                ejections: 0,
                is_ejected: false,
            };
            platform.state().members.insert(pod.name().into(), member);
            main(pod)
        };
        self.sim.deploy(spec, start).await
    }

    /// Writes the other components' metrics and logs.
    async fn report(self) {
        for second in 0.. {
            self.sim.at(second).await;
            for (node, usual) in NODES.into_iter().zip([41e3, 58e3, 47e3, 36e3]) {
                let (labels, limit) = ([("node", node)], 262_144.0);
                let is_broken = self.is_broken(node);
                let entries = if is_broken { limit } else { usual };
                let gauge = |name, value| self.sim.gauge(name, &labels, value);
                gauge("node_nf_conntrack_entries", entries);
                gauge("node_nf_conntrack_entries_limit", limit);
                if is_broken && second % 15 == 0 {
                    warn!(target: "kernel", node, "nf_conntrack: table full, dropping packet");
                }
                if second == 24 {
                    info!(target: "kubernetes", node, "log-shipper v3.1 started");
                }
            }
            for (revision, (at, ..)) in self.script.revisions.iter().enumerate() {
                if *at == second {
                    let document = self.document(revision).to_string();
                    info!(target: "settings", document, "current revision");
                }
            }
            if self.script.blue_ends == Some(second) {
                info!(target: "catalog", cluster = "blue", "shut down for maintenance");
            }
            let not_after = self.unix_time(self.newest_certificate().1) as f64;
            let name = "identity_agent_certificate_expiry_timestamp_seconds";
            self.sim.gauge(name, &[], not_after);
            if self.script.expiries.contains(&(second + OVERLAP)) {
                info!(target: "identity-agent", service = "api", "certificates renewed");
            }
        }
    }

    fn is_broken(&self, node: &str) -> bool {
        let broken = self.script.broken_node;
        broken.is_some_and(|(name, since)| name == node && self.second() >= since)
    }

    /// Returns the generation and the expiry of the certificates that the agent hands out.
    fn newest_certificate(&self) -> (usize, u64) {
        let expiries = &self.script.expiries;
        let generation = expiries.partition_point(|at| *at <= self.second() + OVERLAP);
        let expiry = expiries.get(generation).copied();
        (generation, expiry.unwrap_or(WEEK))
    }

    fn identity_agent(&self, request: &Request) -> Reply {
        let ["pods", pod] = request.segments()[..] else {
            return Reply::after(1, Response::error(404, "not found"));
        };
        let (generation, expiry) = self.newest_certificate();
        let serial = format!("{:x}", 0x5e_11a7 + generation * 0x3_b1d0 + pod_index(pod));
        let body = json!({ "certificate": serial, "not_after": self.unix_time(expiry) });
        let certificates = &mut self.state().certificates;
        certificates.insert(serial, (pod.into(), expiry));
        Reply::after(0, Response::ok(body))
    }

    fn document(&self, revision: usize) -> Value {
        let (_, cluster, timeout) = &self.script.revisions[revision];
        json!({ "revision": 211 + revision, "catalog_cluster": cluster, "pricing_timeout_ms": timeout })
    }

    fn settings(&self, _: &Request) -> Reply {
        let revisions = &self.script.revisions;
        let newest = revisions.partition_point(|(at, ..)| *at <= self.second()) - 1;
        let revision = newest.saturating_sub(self.sim.has_taken("rollback settings").into());
        Reply::after(0, Response::ok(self.document(revision)))
    }

    /// Returns the reply to a request that never reaches the backend's handler.
    fn connection_failure(&self, request: &Request, checks_expiry: bool) -> Option<Reply> {
        let reset = Reply::after(3, Response::error(503, "connection reset by peer"));
        let certificate = request.header("client-certificate").unwrap_or_default();
        let Some((pod, expiry)) = self.state().certificates.get(certificate).cloned() else {
            return Some(reset);
        };
        if self.is_broken(node_of(&pod)) {
            return Some(reset.delayed_by(Duration::from_secs(10)));
        }
        // A certificate is only checked during a handshake, and the pods reconnect at different times.
        let reconnects = expiry + [14, 0, 20, 8][pod_index(&pod) % 4];
        if checks_expiry && self.second() >= reconnects {
            let labels = [("service", "pricing")];
            self.sim.count("tls_handshake_errors_total", &labels, 1.0);
            // The pricing service samples this message.
            if book_of(request).is_multiple_of(20) {
                let (not_after, reason) = (self.unix_time(expiry), "certificate has expired");
                warn!(target: "pricing", parent: None, certificate, not_after, reason, "handshake failed");
            }
            return Some(reset);
        }
        None
    }

    fn catalog(&self, request: &Request) -> Reply {
        let failure = self.connection_failure(request, false);
        failure.unwrap_or_else(|| match book_of(request) {
            UNKNOWN_BOOK => Reply::after(5, Response::error(404, "not found")),
            book => Reply::after(
                15 + book % 30,
                Response::ok(json!({ "title": title(book) })),
            ),
        })
    }

    fn blue_catalog(&self, request: &Request) -> Reply {
        if self.script.blue_ends.is_some_and(|at| self.second() >= at) {
            return Reply::after(1, Response::error(503, "no healthy upstream"));
        }
        self.catalog(request)
    }

    fn pricing(&self, request: &Request) -> Reply {
        if self.state().is_pricing_down {
            return Reply::after(1, Response::error(503, "no healthy upstream"));
        }
        let failure = self.connection_failure(request, true);
        failure.unwrap_or_else(|| match book_of(request) {
            UNKNOWN_BOOK => Reply::after(5, Response::error(404, "not found")),
            book => {
                let millis = self.state().pricing_millis.unwrap_or(30 + book % 110);
                Reply::after(millis, Response::ok(json!({ "cents": price(book) })))
            }
        })
    }

    /// Implements the ingress's outlier detection.
    fn observe(&self, response: &Response) {
        let (members, manifest) = (&mut self.state().members, self.manifest);
        let ejected = members.values().filter(|it| it.is_ejected).count() as u64;
        let has_room = (ejected + 1) * 100 <= manifest.max_ejection_percent * manifest.replicas;
        let name = response.header("x-served-by").unwrap_or_default();
        let Some(member) = members.get_mut(name).filter(|it| !it.is_ejected) else {
            return;
        };
        member.errors_in_a_row = match response.status {
            500.. => member.errors_in_a_row + 1,
            _ => 0,
        };
        if has_room && (1..=member.errors_in_a_row).contains(&manifest.consecutive_5xx) {
            (member.is_ejected, member.errors_in_a_row) = (true, 0);
            member.ejections += 1;
            member.pod.set_ready(false);
            let seconds = manifest.base_ejection_seconds * member.ejections;
            warn!(target: "ingress", pod = name, seconds, "pod ejected");
            let (platform, pod) = (self.clone(), member.pod.clone());
            tokio::spawn(async move {
                sleep(Duration::from_secs(seconds)).await;
                pod.set_ready(true);
                if let Some(member) = platform.state().members.get_mut(pod.name()) {
                    member.is_ejected = false;
                }
            });
        }
    }

    /// Sends partners' requests, of which `offers` is the share that asks for a price.
    async fn traffic(&self, service: &Deployment, seconds: u64, offers: f64) {
        let visit = |mut user: User| {
            let platform = self.clone();
            let book = user.rng.range(1..1_000_000);
            let request = if user.rng.chance(offers) {
                offer(book)
            } else {
                details(book)
            };
            let attempts = if self.sim.flag("sdk_retries") { 2 } else { 1 };
            async move {
                for _ in 0..attempts {
                    let response = user.send(request.clone()).await;
                    platform.observe(&response);
                    if response.status < 500 {
                        break;
                    }
                }
            }
        };
        let duration = Duration::from_secs(seconds);
        service.traffic(duration, |_| 12.0, visit).await;
    }
}

fn details(book: u64) -> Request {
    Request::get(format!("/v1/books/{book}"))
}

fn offer(book: u64) -> Request {
    Request::get(format!("/v1/books/{book}/offer"))
}

fn is_offer(exchange: &Exchange) -> bool {
    exchange.request.uri.ends_with("/offer")
}

fn succeeded(exchange: &Exchange) -> bool {
    let (book, body) = (book_of(&exchange.request), &exchange.response.body);
    let is_correct = if is_offer(exchange) {
        body["price_cents"] == price(book)
    } else {
        body["title"] == title(book)
    };
    exchange.response.status == 200 && is_correct
}

async fn today(sim: &Simulation) -> Vec<Objective> {
    let platform = Platform::new(sim, Script::today(), Manifest::DEPLOYED);
    let service = platform.deploy(deployed::run).await;
    platform.traffic(&service, 110, 0.6).await;
    let mut requests = service.exchanges();
    requests.retain(|it| it.sent_at.as_secs() >= 75);
    let description = "99% of requests succeed from 14:01:15 on";
    vec![Objective::fraction(description, &requests, 0.99, succeeded)]
}

async fn next_release(sim: &Simulation, script: Script) -> (Platform, Deployment) {
    let platform = Platform::new(sim, script, Manifest::edited());
    let service = platform.deploy(crate::run).await;
    (platform, service)
}

async fn unattended(sim: &Simulation, script: Script) -> Vec<Objective> {
    let (platform, service) = next_release(sim, script).await;
    platform.traffic(&service, 110, 0.6).await;
    let (requests, crashes) = (service.exchanges(), service.restarts());
    vec![
        Objective::fraction("95% of requests succeed", &requests, 0.95, succeeded),
        Objective::new("No pod crashes", format!("{crashes} crashes"), crashes == 0),
    ]
}

async fn status_codes(sim: &Simulation) {
    let (platform, service) = next_release(sim, Script::quiet()).await;
    let steps = [
        (details(7), 200),
        (offer(7), 200),
        (details(UNKNOWN_BOOK), 404),
        (offer(UNKNOWN_BOOK), 404),
    ];
    for (request, expected) in steps {
        let status = service.send(request.clone()).await.status;
        assert_eq!(status, expected, "GET {}", request.uri);
    }
    platform.state().is_pricing_down = true;
    let status = service.send(offer(8)).await.status;
    assert_eq!(status, 502, "an offer while the pricing service is down");
}

async fn pricing_down(sim: &Simulation) -> Vec<Objective> {
    let (platform, service) = next_release(sim, Script::quiet()).await;
    let outage = async {
        sim.at(20).await;
        platform.state().is_pricing_down = true;
    };
    tokio::join!(platform.traffic(&service, 55, 0.85), outage);
    let mut titles = service.exchanges();
    titles.retain(|it| !is_offer(it));
    let description = "99% of requests for a title succeed";
    vec![Objective::fraction(description, &titles, 0.99, succeeded)]
}

async fn new_settings(sim: &Simulation) {
    let script = Script {
        revisions: vec![
            (0, "blue", json!(800)),
            (20, "green", json!(2000)),
            (40, "green", json!(200)),
        ],
        blue_ends: Some(30),
        ..Script::default()
    };
    let (platform, service) = next_release(sim, script).await;
    sim.at(30).await;
    let status = service.send(details(7)).await.status;
    assert_eq!(status, 200, "a title, after catalog_cluster has changed");
    for (second, timeout, millis, expected) in [(31, 2000, 1800, 200), (50, 200, 400, 502)] {
        sim.at(second).await;
        platform.state().pricing_millis = Some(millis);
        let status = service.send(offer(second)).await.status;
        assert_eq!(
            status, expected,
            "pricing takes {millis} ms, and pricing_timeout_ms is {timeout}"
        );
    }
}

fn incident() -> Incident {
    Incident::new("incident_api_errors")
        .rollback("api", "Deploy v5.1.3, the previous release")
        .rollback("settings", "Restore the previous revision")
        .flag("sdk_retries", false, "Make partners retry a failure once")
        .scenario("today", "The outage, on the deployed release", 1, today)
        .paged_at(44)
        .mitigated_by(include_bytes!("mitigation.txt"))
        .scenario(
            "recurrence",
            "The same day, on your release",
            2,
            async |sim| unattended(sim, Script::today()).await,
        )
        .scenario(
            "variation",
            "A similar day, on your release",
            3,
            async |sim| unattended(sim, Script::variation()).await,
        )
        .scenario(
            "status-codes",
            "The API returns the documented status codes",
            4,
            status_codes,
        )
        .scenario(
            "pricing-down",
            "The pricing service is down",
            5,
            pricing_down,
        )
        .scenario(
            "new-settings",
            "New settings take effect within 10 seconds",
            6,
            new_settings,
        )
}

#[test]
fn todays_outage_is_mitigated() {
    incident().check("today");
}

#[test]
fn slos_hold_when_it_happens_again() {
    incident().check("recurrence");
}

#[test]
fn slos_hold_on_a_similar_day() {
    incident().check("variation");
}

#[test]
fn the_api_behaves_as_the_runbook_describes() {
    for scenario in ["status-codes", "pricing-down", "new-settings"] {
        incident().check(scenario);
    }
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
    let dashboard = Dashboard {
        service: "api",
        alert: Alert {
            name: "ApiErrorRateHigh",
            query: "sum(rate(http_requests_total{status=~\"5..\"}[10s])) \
                    / sum(rate(http_requests_total[10s])) > 0.05",
            for_seconds: 10,
        },
        changes: vec![
            change(
                30 - WEEK.cast_signed(),
                ChangeKind::Deploy,
                "api v5.2.0",
                &[
                    "Add the currency to offers",
                    "Last release before the spring sale",
                ],
            ),
            change(
                -900,
                ChangeKind::Deploy,
                "pricing v8.4.1",
                &["Update dependencies"],
            ),
            change(
                24,
                ChangeKind::Infrastructure,
                "log-shipper v3.1 on all nodes",
                &[],
            ),
            change(28, ChangeKind::Config, "api settings, revision 212", &[]),
        ],
        panels: vec![
            Panel::REQUESTS,
            Panel::LATENCY,
            Panel::IN_FLIGHT,
            Panel::PODS,
        ],
    };
    incident().collect_evidence(&dashboard);
}
