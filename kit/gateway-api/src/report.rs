//! Describes a failure: the calls that led to it, the configuration and the gateway's log.

use std::time::Duration;

use serde_json::Value;
use socketbed::log_excerpt::excerpt;
use subprocess::{Log, Process, describe_exit, project_dir};

use crate::traffic::Cause;

const LABEL_WIDTH: usize = 9;
const TEXT_WIDTH: usize = 76 - LABEL_WIDTH;
const MAX_ROWS_PER_LINE: usize = 4;
const MAX_EVENTS: usize = 14;
const MAX_LOG_LINES: usize = 4;

/// The time for a crashing gateway to finish writing its stack trace and exit.
const CRASH_DELAY: Duration = Duration::from_millis(100);

/// Lists the last events, after any earlier ones of the request that the test was checking.
pub(crate) fn events(events: &[(Option<Cause>, String)], focus: Option<&Cause>) -> String {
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
    labeled("Calls:", &lines)
}

pub(crate) fn config(config: &Value) -> String {
    let services = config["services"].as_object().into_iter().flatten();
    let mut lines = Vec::from_iter(services.map(|(name, it)| format!("{name}: {it}")));
    let routes = config["routes"].as_array().into_iter().flatten();
    lines.extend(routes.map(|it| format!("{} -> {}", it["prefix"], it["service"])));
    lines.extend(config.get("api_keys").map(|it| format!("api_keys: {it}")));
    for line in &mut lines {
        *line = line.replace('"', "").replace(',', ", ");
    }
    labeled("Config:", &lines)
}

pub(crate) fn process(process: Option<&Process>, log: &Log) -> String {
    let exit = process.and_then(|it| it.wait(CRASH_DELAY));
    let exit = exit.map(|status| format!("the gateway {}", describe_exit(status)));
    let dir = project_dir();
    let dir = dir.canonicalize().unwrap_or(dir);
    let lines = excerpt(&log.lines(), &dir.to_string_lossy(), MAX_LOG_LINES);
    labeled("Process:", exit.as_slice()) + &labeled("Log:", &lines)
}

/// Puts `label` in front of the first line, and wraps the lines at spaces to fit a narrow terminal.
pub(crate) fn labeled(mut label: &str, lines: &[String]) -> String {
    let mut text = String::new();
    for line in lines {
        let mut rows: Vec<String> = Vec::new();
        for word in line.replace(char::is_control, " ").split(' ') {
            match rows.last_mut() {
                Some(row) if row.len() + word.len() < TEXT_WIDTH => *row += &format!(" {word}"),
                Some(_) => rows.push(format!("      {word:.TEXT_WIDTH$}")),
                None => rows.push(format!("{word:.TEXT_WIDTH$}")),
            }
        }
        if rows.len() > MAX_ROWS_PER_LINE {
            rows.truncate(MAX_ROWS_PER_LINE);
            rows[MAX_ROWS_PER_LINE - 1] += " …";
        }
        for row in rows {
            text += &format!("{label:LABEL_WIDTH$}{row}\n");
            label = "";
        }
    }
    text
}
