//! A probe's schedule, responses and thresholds.

use crate::field::Field;
use crate::launch::starts_shop;
use crate::limit::unsupported;
use crate::route::port_number;

/// A program's current health.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Health {
    NotListening,
    Hung,
    NotReady,
    Ready,
}

#[derive(Clone)]
enum Question {
    Connect,
    Healthz,
    Readyz,
    /// The probe always fails. Contains the reason.
    Hopeless(String),
}

#[derive(Clone)]
pub(super) struct Probe {
    question: Question,
    /// When the next probe is due, in seconds since the container started.
    due: i64,
    period: i64,
    timeout: i64,
    success_threshold: i64,
    failure_threshold: i64,
    successes: i64,
    failures: i64,
}

#[derive(Clone)]
pub(super) struct Probes {
    pub startup: Option<Probe>,
    pub liveness: Option<Probe>,
    pub readiness: Option<Probe>,
}

impl Probes {
    pub fn read(container: &Field, port: i64) -> Result<Self, String> {
        let keys = ["startupProbe", "livenessProbe", "readinessProbe"];
        let mut commands = keys.iter().filter_map(|key| container.at(key).get("exec"));
        if !commands.all(|exec| starts_shop(&exec, &["--check"])) {
            return unsupported(
                "`exec` probes other than `shop --check`",
                "Use `httpGet` with the path /healthz or /readyz.",
            );
        }
        let read = |key| {
            container.get(key).map(|probe| Probe {
                question: question(container, &probe, port).unwrap_or_else(Question::Hopeless),
                due: probe.at("initialDelaySeconds").int(),
                period: probe.at("periodSeconds").int(),
                timeout: probe.at("timeoutSeconds").int(),
                success_threshold: probe.at("successThreshold").int(),
                failure_threshold: probe.at("failureThreshold").int(),
                successes: 0,
                failures: 0,
            })
        };
        let [startup, liveness, readiness] = keys.map(read);
        Ok(Self {
            startup,
            liveness,
            readiness,
        })
    }
}

fn question(container: &Field, probe: &Field, listens_on: i64) -> Result<Question, String> {
    if probe.has("exec") {
        return Ok(Question::Healthz);
    }
    let action = probe
        .get("httpGet")
        .or(probe.get("tcpSocket"))
        .ok_or("the program serves HTTP, not gRPC")?;
    let port = port_number(container, &action.at("port"))?;
    if port != listens_on {
        return Err(format!("connection refused on port {port}"));
    }
    if !action.at("host").text().is_empty() {
        return Err("`host` sends the probe to an address other than the pod's".into());
    }
    if action.at("scheme").text() == "HTTPS" {
        return Err("server gave HTTP response to HTTPS client".into());
    }
    let path = action
        .at("path")
        .text()
        .split('?')
        .next()
        .unwrap_or_default();
    match path.trim_start_matches('/') {
        _ if probe.has("tcpSocket") => Ok(Question::Connect),
        "" | "healthz" => Ok(Question::Healthz),
        "readyz" => Ok(Question::Readyz),
        path => Err(format!("/{path} returned 404")),
    }
}

impl Probe {
    /// Runs the probe if it is due. Returns the result once it reaches the success or failure
    /// threshold.
    pub fn poll(&mut self, age: i64, health: Health) -> Option<Result<(), &str>> {
        let (took, answer) = match (&self.question, health) {
            (Question::Hopeless(why), _) => (0, Err(why.as_str())),
            (_, Health::NotListening) => (0, Err("connection refused")),
            // The kernel still accepts connections when the program is hung.
            (Question::Connect, _) => (0, Ok(())),
            (_, Health::Hung) => (self.timeout, Err("timed out waiting for a response")),
            (Question::Readyz, Health::NotReady) => (0, Err("/readyz returned 503")),
            _ => (0, Ok(())),
        };
        if age < self.due + took {
            return None;
        }
        self.due = age + (self.period - took).max(0);
        (self.successes, self.failures) = if answer.is_ok() {
            (self.successes + 1, 0)
        } else {
            (0, self.failures + 1)
        };
        (self.successes >= self.success_threshold || self.failures >= self.failure_threshold)
            .then_some(answer)
    }
}
