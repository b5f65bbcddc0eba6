//! Turns a transcript into instructions for reproducing a failure by hand.

use std::collections::BTreeSet;
use std::env;
use std::path::Path;

use crate::transcript::{Capture, Exchange, Step, Transcript};
use crate::{Launch, curl};

/// If more requests than this precede the failure, those in the middle are summarized.
const MAX_SETUP: usize = 8;

/// Returns the instructions for the steps up to the request at index `failed`, or for all steps.
pub(crate) fn instructions(
    launch: &Launch,
    transcript: &Transcript,
    failed: Option<usize>,
) -> String {
    let steps = &transcript.steps[..shown_steps(transcript, failed)];
    let restarts = steps.iter().any(|step| matches!(step, Step::Restart(_)));
    let (mut kept, omitted) = select(transcript, steps, failed);
    let used = add_sources(transcript, &mut kept);
    let mut blocks = Vec::new();
    for (index, step) in steps.iter().enumerate() {
        blocks.push(match step {
            Step::Request(exchange) if kept.contains(&index) => {
                let captures = used.iter().filter(|capture| capture.step == index);
                let captures: Vec<&Capture> = captures.copied().collect();
                curl::command(
                    transcript,
                    index,
                    exchange,
                    &captures,
                    failed == Some(index),
                )
            }
            Step::Request(_) => continue,
            Step::Signal(signal) => {
                let name = signal.name();
                let option = name.trim_start_matches("SIG");
                format!("Send {name} to the service: `kill -{option} PID`.\n")
            }
            Step::Restart(launch) => {
                let command = serve_command(launch, true);
                prose(&[
                    "Kill the service, and run",
                    &format!("`{command}`."),
                    &unset(launch),
                ])
            }
            Step::Note(sentence) => prose(&sentence.split(' ').collect::<Vec<_>>()),
        });
    }
    let command = format!("`{}`", serve_command(launch, restarts));
    let mut text = if blocks.is_empty() {
        prose(&["To reproduce, run", &format!("{command}."), &unset(launch)])
    } else {
        prose(&[&unset(launch)]) + &prose(&["To reproduce, run", &command, "and then:"])
    };
    for run in blocks.chunk_by(|a, b| a == b) {
        text += &match run {
            [block, _, ..] if block.starts_with("curl") => {
                format!("for i in $(seq {}); do\n{block}done\n", run.len())
            }
            _ => run[0].clone(),
        };
    }
    let omitted = omitted.difference(&kept).count();
    if omitted > 0 {
        text += &format!("Not shown: {omitted} more of the earlier requests. See tests.rs.\n");
    }
    text
}

/// Returns how many steps lead to the failure. If the failed request was still in flight during later
/// steps, such as a signal, they count too.
fn shown_steps(transcript: &Transcript, failed: Option<usize>) -> usize {
    match failed {
        Some(index)
            if !transcript.steps[index]
                .exchange()
                .is_some_and(|it| it.is_held) =>
        {
            index + 1
        }
        _ => transcript.steps.len(),
    }
}

/// Returns the indexes of the requests to show, and of those that matter but are too many to show.
fn select(
    transcript: &Transcript,
    steps: &[Step],
    failed: Option<usize>,
) -> (BTreeSet<usize>, BTreeSet<usize>) {
    let failure = failed.and_then(|index| transcript.steps[index].exchange());
    let last = steps.iter().rposition(|step| step.exchange().is_some());
    let is_setup = |index: &usize| {
        steps[*index].exchange().is_some_and(|exchange| {
            let is_read = ["GET", "HEAD"].contains(&exchange.request.method.as_str());
            !is_read && !failure.is_some_and(|failure| is_earlier_case(exchange, failure))
        })
    };
    let mut setup: Vec<usize> = (0..steps.len()).filter(is_setup).collect();
    let mut omitted = BTreeSet::new();
    if setup.len() > MAX_SETUP {
        omitted.extend(setup.drain(3..setup.len() - 2));
    }
    (setup.into_iter().chain(failed.or(last)).collect(), omitted)
}

/// Returns whether `exchange` was rejected just as `failure` should have been, as happens when a test
/// tries a list of invalid inputs. Such a request is irrelevant, unless it may have caused a conflict
/// or used up a rate limit.
fn is_earlier_case(exchange: &Exchange, failure: &Exchange) -> bool {
    let expected = failure.expected_status.get().copied();
    expected.is_some_and(|status| status >= 400)
        && exchange.status() == expected
        && !matches!(failure.status(), Some(409 | 429))
}

/// Adds the requests whose responses supply values to the `kept` ones, and returns those values.
fn add_sources<'a>(transcript: &'a Transcript, kept: &mut BTreeSet<usize>) -> Vec<&'a Capture> {
    let mut used: Vec<&Capture> = Vec::new();
    for (index, step) in transcript.steps.iter().enumerate().rev() {
        let Some(exchange) = step.exchange().filter(|_| kept.contains(&index)) else {
            continue;
        };
        for capture in transcript.captures_in(index, &exchange.request) {
            kept.insert(capture.step);
            if !used.iter().any(|it| it.variable == capture.variable) {
                used.push(capture);
            }
        }
    }
    used
}

/// Returns the `backlings serve` command. With `keeps_data`, it names a data directory, so that the
/// data is still there when the command runs again.
fn serve_command(launch: &Launch, keeps_data: bool) -> String {
    let stage = env::var("BACKLINGS_STAGE").unwrap_or_else(|_| "STAGE".into());
    let mut command = String::new();
    if keeps_data && !launch.variables.contains_key("DATA_DIR") {
        command += &format!("DATA_DIR=/tmp/{stage} ");
    }
    for (name, value) in &launch.variables {
        let Some(value) = value else { continue };
        // The test's temporary directories will be gone, so suggest a path of the same shape.
        let value = match Path::new(value).strip_prefix(env::temp_dir()) {
            Ok(path) => {
                let inside = path.iter().skip(1).map(|it| format!("/{}", it.display()));
                format!("/tmp/{stage}-2{}", inside.collect::<String>())
            }
            Err(_) => value.to_string_lossy().into(),
        };
        command += &format!("{name}={} ", curl::quote(&value));
    }
    format!("{command}backlings serve {stage}")
}

/// Mentions the removed variables, because `backlings serve` may set them again.
fn unset(launch: &Launch) -> String {
    let removed = launch.variables.iter().filter(|(_, value)| value.is_none());
    let names: Vec<&str> = removed.map(|(name, _)| name.as_str()).collect();
    if names.is_empty() {
        return String::new();
    }
    format!("The test ran the service without {}.", names.join(" and "))
}

/// Fills lines with `phrases`, without breaking any of them.
fn prose(phrases: &[&str]) -> String {
    let mut lines: Vec<String> = Vec::new();
    for phrase in phrases.iter().filter(|phrase| !phrase.is_empty()) {
        match lines.last_mut() {
            Some(line) if line.len() + phrase.len() < 76 => *line += &format!(" {phrase}"),
            _ => lines.push((*phrase).into()),
        }
    }
    lines.into_iter().map(|line| line + "\n").collect()
}
