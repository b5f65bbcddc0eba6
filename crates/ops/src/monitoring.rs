//! Starts Prometheus and Alertmanager for `backlings serve`.
//!
//! Their configuration is built from port numbers, so every target and receiver is on loopback.

use std::ffi::OsString;
use std::path::Path;

use backlings_base::supervise::{Cancel, Launch};
use backlings_judge::labs::prometheus::{
    ALERTMANAGER, ALERTMANAGER_SCRIPT, PROMETHEUS, PROMETHEUS_SCRIPT,
};
use backlings_judge::labs::{Script, find_program};
use backlings_judge::{Judge, JudgeError};
use serde_json::json;

pub use backlings_judge::external::daemon::Daemon;

/// The interval of scrapes, evaluations and notifications. It is much shorter than in production,
/// because the learner is waiting.
const INTERVAL: &str = "5s";

/// Starts an Alertmanager on `port` that sends every alert to the webhook on `webhook_port`.
pub fn start_alertmanager(
    judge: &Judge,
    port: u16,
    webhook_port: u16,
    cancel: &Cancel,
) -> Result<Daemon, JudgeError> {
    let name = "Alertmanager";
    let webhook = json!({"url": format!("http://{}/", address(webhook_port))});
    let config = json!({
        "route": {
            "receiver": "pager",
            "group_by": ["alertname"],
            "group_wait": INTERVAL,
            "group_interval": INTERVAL,
        },
        "receivers": [{"name": "pager", "webhook_configs": [webhook]}],
    });

    let script = Script {
        name,
        text: ALERTMANAGER_SCRIPT,
        env: vec![
            ("PROGRAM", find_program(name, &ALERTMANAGER)?.path.into()),
            ("CONFIG", config.to_string().into()),
            ("ADDRESS", address(port).into()),
        ],
        // Old versions log "Listening" before they bind the port.
        ready: "TLS is disabled",
        launch: Launch::default(),
    };

    let mut daemon = script.spawn(judge.supervisor())?;
    daemon.wait_until_ready(cancel)?;
    Ok(daemon)
}

/// The configuration of a Prometheus server.
pub struct Prometheus<'a> {
    pub port: u16,
    /// The `job` label of the targets.
    pub job: &'a str,
    pub target_ports: Vec<u16>,
    pub alertmanager_port: Option<u16>,
    pub project_dir: &'a Path,
    /// The path of the rule file in the project.
    pub rule_file: &'a str,
}

/// What happened to the learner's rule file.
pub enum Rules {
    Loaded,
    Missing,
    /// Prometheus rejected the file with these messages.
    Invalid(Vec<String>),
}

impl Prometheus<'_> {
    /// Starts the server. If it can't load the rules, it runs without them, so that the learner can
    /// still try out queries.
    pub fn start(&self, judge: &Judge, cancel: &Cancel) -> Result<(Daemon, Rules), JudgeError> {
        let rules = if self.project_dir.join(self.rule_file).is_file() {
            let mut daemon = self.spawn(judge, Some(self.rule_file))?;
            let Err(error) = daemon.wait_until_ready(cancel) else {
                return Ok((daemon, Rules::Loaded));
            };
            let mistakes = rule_errors(daemon.failure_log(), self.rule_file);
            if mistakes.is_empty() {
                return Err(error);
            }
            Rules::Invalid(mistakes)
        } else {
            Rules::Missing
        };

        let mut daemon = self.spawn(judge, None)?;
        daemon.wait_until_ready(cancel)?;
        Ok((daemon, rules))
    }

    fn spawn(&self, judge: &Judge, rule_file: Option<&str>) -> Result<Daemon, JudgeError> {
        let name = "Prometheus";
        let targets = |ports: &[u16]| {
            let addresses: Vec<String> = ports.iter().copied().map(address).collect();
            json!([{"targets": addresses}])
        };
        let alertmanager = json!({"static_configs": targets(self.alertmanager_port.as_slice())});
        let config = json!({
            "global": {"scrape_interval": INTERVAL, "evaluation_interval": INTERVAL},
            "rule_files": rule_file.as_slice(),
            "alerting": {"alertmanagers": [alertmanager]},
            "scrape_configs": [{
                "job_name": self.job,
                "follow_redirects": false,
                "static_configs": targets(&self.target_ports),
            }],
        });

        let script = Script {
            name,
            text: PROMETHEUS_SCRIPT,
            env: vec![
                ("PROGRAM", find_program(name, &PROMETHEUS)?.path.into()),
                ("CONFIG", config.to_string().into()),
                ("ADDRESS", address(self.port).into()),
                ("PROJECT", std::path::absolute(self.project_dir)?.into()),
                ("RULES", OsString::from(rule_file.unwrap_or_default())),
            ],
            ready: "Server is ready to receive web requests",
            launch: Launch::default(),
        };
        Ok(script.spawn(judge.supervisor())?)
    }
}

fn address(port: u16) -> String {
    format!("127.0.0.1:{port}")
}

/// Returns the `err` fields in Prometheus's log that are about `rule_file`, starting at its name.
fn rule_errors(log: &str, rule_file: &str) -> Vec<String> {
    let errors = log.lines().filter_map(|line| {
        let (_, quoted) = line.split_once(" err=")?;
        let error = serde_json::from_str(quoted).unwrap_or_else(|_| quoted.to_string());
        let start = error.find(&format!("{rule_file}:"))?;
        Some(error[start..].to_string())
    });
    errors.collect()
}
