//! Describes a failure: the calls that led to it, the configuration and the gateway's log.

use std::time::Duration;

use serde_json::Value;
use subprocess::report::{abbreviate, exit_section, log_section, section};
use subprocess::{Log, Process};

use crate::traffic::Cause;

const MAX_EVENTS: usize = 14;
const MAX_LINE_BYTES: usize = 600;

/// Lists the last events, after any earlier ones of the request that the test was checking.
pub(crate) fn events(events: &[(Option<Cause>, String)], focus: Option<&Cause>) -> Vec<String> {
    let describe = |(cause, event): &(Option<Cause>, String)| match cause {
        Some(Cause::Request(number)) => format!("#{number:<4} {event}"),
        Some(Cause::Probe(_)) => format!("probe {event}"),
        None => event.clone(),
    };
    let (earlier, last) = events.split_at(events.len().saturating_sub(MAX_EVENTS));
    let related = earlier
        .iter()
        .filter(|(cause, _)| cause.is_some() && cause.as_ref() == focus);
    let mut lines = Vec::from_iter(related.take(MAX_EVENTS / 2).map(describe));
    if earlier.len() > lines.len() {
        lines.push(format!("… ({} more)", earlier.len() - lines.len()));
    }
    lines.extend(last.iter().map(describe));
    lines
}

pub(crate) fn config(config: &Value) -> Vec<String> {
    let services = config["services"].as_object().into_iter().flatten();
    let mut lines = Vec::from_iter(services.map(|(name, it)| format!("{name}: {it}")));
    let routes = config["routes"].as_array().into_iter().flatten();
    lines.extend(routes.map(|it| format!("{} -> {}", it["prefix"], it["service"])));
    lines.extend(config.get("api_keys").map(|it| format!("api_keys: {it}")));
    for line in &mut lines {
        *line = line.replace('"', "").replace(',', ", ");
    }
    lines
}

pub(crate) fn process(process: Option<&Process>, log: &Log) -> String {
    log.wait_until_idle();
    let exit = process.and_then(|it| it.wait(Duration::ZERO));
    let exit = exit.map(|status| exit_section("the gateway", status));
    exit.unwrap_or_default() + &log_section("Log:", &log.lines())
}

/// Returns a section whose lines may quote large headers or bodies, each as `rename` returns it.
pub(crate) fn labeled(label: &str, lines: &[String], rename: impl Fn(String) -> String) -> String {
    let lines = lines.iter().map(|line| abbreviate(line, MAX_LINE_BYTES));
    section(label, &Vec::from_iter(lines.map(rename)))
}
