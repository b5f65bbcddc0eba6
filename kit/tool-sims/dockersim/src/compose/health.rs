//! A service's health check and the schedule on which Docker runs it.

use sim_common::note;
use sim_common::yaml::{self, Node};

use super::schema::{self, is_true};
use crate::error::{Result, refused};

/// A health check. Durations are in seconds.
#[derive(Clone, Debug)]
pub(super) struct Check {
    pub command: Vec<String>,
    interval: f64,
    start_period: f64,
    start_interval: f64,
    retries: u32,
}

pub(super) fn read(node: &Node) -> Result<Option<Check>> {
    let seconds = |key, default| -> Result<f64> {
        let seconds = schema::seconds(&node.text_or(key, "0")?)?;
        Ok(if seconds == 0.0 {
            default
        } else {
            seconds.max(0.001)
        })
    };
    if node.get("start_interval").is_some() && node.get("start_period").is_none() {
        return refused("healthcheck.start_interval requires healthcheck.start_period to be set");
    }
    // The simulated checks finish within a second.
    if seconds("timeout", 30.0)? < 1.0 {
        note::ignored(format!("`{}.timeout`", node.path));
    }

    let mut test = yaml::texts(node.at("test").value);
    if node.at("test").value.is_string() {
        test.insert(0, "CMD-SHELL".into());
    }
    let command = match test.first().map(String::as_str) {
        None | Some("NONE") => return Ok(None),
        Some("CMD") => test[1..].to_vec(),
        Some("CMD-SHELL") => [&["/bin/sh".into(), "-c".into()], &test[1..]].concat(),
        Some(_) => {
            return refused(
                r#"healthcheck.test must start either by "CMD", "CMD-SHELL" or "NONE""#,
            );
        }
    };
    let retries = match node.text_or("retries", "0")?.parse::<f64>() {
        Ok(retries @ 1.0..) => retries as u32,
        _ => 3,
    };
    let check = Check {
        command,
        retries,
        interval: seconds("interval", 30.0)?,
        start_period: seconds("start_period", 0.0)?,
        start_interval: seconds("start_interval", 5.0)?,
    };
    Ok((!is_true(node.at("disable").value)).then_some(check))
}

impl Check {
    /// Returns the time at which the container becomes healthy, given that the check starts passing
    /// at `ready` seconds.
    pub fn healthy_at(&self, ready: f64) -> Result<f64> {
        let (mut now, mut failures) = (0.0, 0);
        while failures < self.retries {
            now += if now < self.start_period {
                self.start_interval
            } else {
                self.interval
            };
            if now >= ready {
                return Ok(now);
            }
            failures += u32::from(now >= self.start_period);
        }
        refused(format!(
            "dependency failed to start: the container is unhealthy after {now:.0} seconds \
             because {failures} consecutive checks failed"
        ))
    }
}
