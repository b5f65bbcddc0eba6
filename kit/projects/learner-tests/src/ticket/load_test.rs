//! Sends the same traffic to production and to the learner's release, and compares their CPU time.
//!
//! The data and the traffic come from production's `loadtest` directory, which the learner can't edit.
//! The versions take turns on each route, so a change in the machine's load affects both alike.

use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{env, fs};

use conduit_api::{Authenticate, User, register};
use http_tests::{Launch, Response, Service, Value, project_dir};

use super::upgrade::first_change;
use super::{compiler_settings, report};

/// The measurement ends after the round in which production has used this much CPU time, which is
/// 100 steps of the clock.
const PRECISE: Duration = Duration::from_secs(1);
/// It also ends once the release has used this much, because a bad score needs less precision.
const SLOW: Duration = Duration::from_secs(3);

/// The part of a path that curl, which sends the same traffic for a profiler, expands into numbers.
const RANGE: &str = "[1-4]";
const REQUESTS_PER_ROUND: u32 = 4;

/// The fields whose values each version generates for itself.
const GENERATED: [&str; 4] = ["createdAt", "updatedAt", "id", "token"];
const ROUTES_SHOWN: usize = 4;

/// Starts the learner's code on the seed data, as production has stored it.
#[track_caller]
pub fn start_release() -> Service {
    let service = start_production();
    service.note("Switch to your code, and keep the data.");
    service.restart_with(Launch::new());
    service
}

#[track_caller]
fn start_production() -> Service {
    let launch = Launch::new().previous_version();
    launch.env("SEED_FILE", "loadtest/seed.sql").start()
}

/// Runs the load test and reports its figures. Returns the score, which is the release's CPU time as
/// a multiple of production's, rounded to the one decimal that the learner sees.
///
/// Fails the test if the release changes a field of production's responses.
pub fn score() -> f64 {
    let production_dir = PathBuf::from(env::var_os("BACKLINGS_PREVIOUS_DIR").unwrap_or_default());
    compiler_settings::expect_same(&project_dir(), &production_dir);

    let routes = read_routes(&production_dir);
    let mut production = Version::new(start_production(), routes.len());
    let mut release = Version::new(start_release(), routes.len());

    // The first round is a warm-up, so that lazy initialization costs nothing.
    run_round(0, &routes, &mut production, &mut release);
    production.reset();
    release.reset();

    let mut rounds = 0;
    while production.total() < PRECISE && release.total() < SLOW {
        rounds += 1;
        run_round(rounds, &routes, &mut production, &mut release);
    }

    let ratio = release.total().div_duration_f64(production.total());
    let score = (ratio * 10.0).round() / 10.0;
    report(
        &format!("the release uses {score:.1} times production's CPU time."),
        &table(&routes, rounds, &production, &release),
    );
    score
}

/// A line of `traffic.txt`.
struct Route {
    method: String,
    path: String,
    body: Option<String>,
}

fn read_routes(production_dir: &Path) -> Vec<Route> {
    let traffic = fs::read_to_string(production_dir.join("loadtest/traffic.txt"))
        .expect("can't read production's loadtest/traffic.txt");

    let parse = |line: &str| {
        let mut words = line.splitn(3, ' ').map(String::from);
        Route {
            method: words.next().unwrap_or_default(),
            path: words.next().unwrap_or_default(),
            body: words.next(),
        }
    };
    traffic.lines().map(parse).collect()
}

/// A running version of the service, and the CPU time that it has used.
struct Version {
    service: Service,
    last_reading: Duration,
    by_route: Vec<Duration>,
}

impl Version {
    fn new(service: Service, routes: usize) -> Self {
        Self {
            service,
            last_reading: Duration::ZERO,
            by_route: vec![Duration::ZERO; routes],
        }
    }

    fn reset(&mut self) {
        self.by_route.fill(Duration::ZERO);
    }

    fn total(&self) -> Duration {
        self.by_route.iter().sum()
    }

    /// Charges all CPU time since the last reading to a route. No time is left out, so the clock's
    /// rounding errors cancel in the total, and work in the background counts too.
    fn charge(&mut self, route_index: usize) {
        let reading = self.service.cpu_time();
        self.by_route[route_index] += reading.saturating_sub(self.last_reading);
        self.last_reading = reading;
    }

    fn send(&self, route: &Route, visitor: &User) -> Vec<Response> {
        let send_one = |number: u32| {
            let path = route.path.replace(RANGE, &number.to_string());
            let mut request = self.service.request(&route.method, &path).by(visitor);
            if let Some(body) = &route.body {
                request = request.body("application/json", body.as_str());
            }
            request.about("in the load test").cpu_bound().send()
        };
        (1..=REQUESTS_PER_ROUND).map(send_one).collect()
    }
}

/// Each round has a new visitor, who reads what the earlier ones have written.
fn run_round(round: u32, routes: &[Route], production: &mut Version, release: &mut Version) {
    let name = format!("visitor{round}");
    let production_visitor = register(&production.service, &name);
    let release_visitor = register(&release.service, &name);

    for (index, route) in routes.iter().enumerate() {
        let expected = production.send(route, &production_visitor);
        production.charge(index);
        let actual = release.send(route, &release_visitor);
        release.charge(index);

        for (expected, actual) in expected.iter().zip(&actual) {
            expect_same_fields(expected, actual);
        }
    }
}

fn expect_same_fields(production: &Response, release: &Response) {
    release.expect_status(production.status());

    let expected = without_generated(production.json());
    let actual = without_generated(release.json());
    if let Some(pointer) = first_change(&expected, &actual) {
        let show = |response: &Response| {
            let value = response.json().pointer(&pointer);
            value.map_or("missing".into(), Value::to_string)
        };
        println!(
            "In production, it is {:.300}.\nIn the release, it is {:.300}.",
            show(production),
            show(release)
        );
        release.fail(&format!(
            "expected {pointer} to be the same as in production"
        ));
    }
}

/// Replaces each generated value with `true`, so that only its presence is compared.
fn without_generated(json: &Value) -> Value {
    match json {
        Value::Array(items) => items.iter().map(without_generated).collect(),
        Value::Object(fields) => {
            let mask = |(name, value): (&String, &Value)| {
                if GENERATED.contains(&name.as_str()) {
                    (name.clone(), Value::Bool(!value.is_null()))
                } else {
                    (name.clone(), without_generated(value))
                }
            };
            fields.iter().map(mask).collect()
        }
        _ => json.clone(),
    }
}

/// Lists the routes that add the most to the score. One route's own ratio would be too noisy, because
/// production only spends a few steps of the clock on it.
fn table(
    routes: &[Route],
    rounds: u32,
    production: &Version,
    release: &Version,
) -> Vec<Vec<String>> {
    let excess = |index: usize| release.by_route[index].saturating_sub(production.by_route[index]);
    let mut indexes: Vec<usize> = (0..routes.len()).collect();
    indexes.sort_by_key(|&index| std::cmp::Reverse(excess(index)));

    let header = ["Route", "CPU per request", "Adds to the score"];
    let mut rows = vec![header.map(String::from).to_vec()];
    for index in indexes.into_iter().take(ROUTES_SHOWN) {
        let Route { method, path, .. } = &routes[index];
        let per_request = release.by_route[index] / (rounds * REQUESTS_PER_ROUND);
        rows.push(vec![
            format!("{method} {}", path.replace(RANGE, "N")),
            format!("{:.1} ms", per_request.as_secs_f64() * 1000.0),
            format!("{:.1}", excess(index).div_duration_f64(production.total())),
        ]);
    }
    rows
}

#[cfg(test)]
mod tests {
    use http_tests::json;

    use super::*;

    #[test]
    fn a_generated_field_may_differ_but_must_be_present() {
        let production = json!({"comments": [{"createdAt": "09:30", "body": "Hi"}]});
        let change = |comment: Value| {
            let release = json!({"comments": [comment]});
            first_change(
                &without_generated(&production),
                &without_generated(&release),
            )
        };

        assert_eq!(change(json!({"createdAt": "09:31", "body": "Hi"})), None);
        assert_eq!(
            change(json!({"body": "Hi"})).unwrap(),
            "/comments/0/createdAt"
        );
        assert_eq!(
            change(json!({"createdAt": "09:30", "body": ""})).unwrap(),
            "/comments/0/body"
        );
    }
}
