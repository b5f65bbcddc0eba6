//! Turns a transcript into instructions for reproducing a failure by hand.

mod script;

use std::collections::{BTreeMap, BTreeSet};
use std::env;
use std::ffi::OsStr;
use std::hash::{BuildHasher, RandomState};
use std::net::SocketAddr;
use std::path::Path;
use std::sync::Arc;

use subprocess::replay::{self, quote};

use test_events::SectionKind;

use crate::config::Config;
use crate::layout::{paragraph, prose};
use crate::transcript::{Capture, Exchange, Part, Step, Transcript};
use crate::{Signal, curl};

/// If more requests than this precede the failure, as in a load test, those in the middle are left out.
const MAX_SETUP: usize = 1000;

/// The port that `backlings serve` uses by default.
const SERVE_PORT: u16 = 8080;

/// Follows the variables that lead to a test's own servers.
const FAULTS_REMARK: &str = ", and `serve` won't repeat any faults there";

/// A test that has used a shared service.
#[derive(Clone)]
pub(crate) struct EarlierTest {
    name: String,
    /// The commands that recreate the data that it left.
    commands: String,
}

impl EarlierTest {
    pub(crate) fn new(name: &str, config: &Config, transcript: &Transcript) -> Self {
        let url = serve_url(config);
        let exchange = |index: &usize| transcript.steps[*index].exchange();
        let is_write =
            |it: &Arc<Exchange>| !it.is_read() && !matches!(it.status(), Some(400..=499 | 501));
        let mut kept = (0..transcript.steps.len())
            .filter(|index| exchange(index).is_some_and(is_write))
            .collect();
        let used = add_sources(transcript, &mut kept);
        let command = |index: &usize| {
            let captures: Vec<_> = used
                .iter()
                .copied()
                .filter(|it| it.step == *index)
                .collect();
            Some(curl::command(
                transcript,
                *index,
                exchange(index)?,
                Part::Literal(&url),
                &captures,
                false,
            ))
        };
        Self {
            name: name.into(),
            commands: kept.iter().filter_map(command).collect(),
        }
    }
}

/// The instructions for reproducing a failure.
pub(crate) struct Replay {
    /// What to know before starting.
    preface: String,
    /// The command that starts the service.
    serve: String,
    blocks: Vec<Block>,
}

/// A part of the instructions. Its text ends with a line break.
#[derive(Clone, PartialEq)]
enum Block {
    Command(String),
    /// Something that the learner has to do before the next command.
    Action(String),
    Note(String),
}

impl Replay {
    /// Returns the instructions if they fit in `max_rows`, and otherwise saves them in a script for
    /// `test` and says how to run it. The data of `earlier` tests is only ever in the script.
    pub(crate) fn show(&self, max_rows: usize, test: &str, earlier: &[EarlierTest]) -> String {
        let has_earlier = earlier.iter().any(|test| !test.commands.is_empty());
        let whole = self.inline();
        let rows: usize = whole.lines().map(|line| line.len().div_ceil(80)).sum();
        let fits = rows + 2 * usize::from(has_earlier) <= max_rows || !self.has_commands();
        if fits && !has_earlier {
            return SectionKind::Reproduction.of(&whole);
        }

        let saved = script::save(test, &script::text(self, earlier));
        let remark = match (&saved, fits) {
            (Some(command), true) => format!(
                "If the failure depends on earlier tests' data, start over and run:\n{command} --all"
            ),
            (Some(_), false) if has_earlier => {
                "If the failure depends on earlier tests' data, start over and add --all.".into()
            }
            (None, true) => "The failure may also depend on earlier tests' data.".into(),
            (_, false) => String::new(),
        };
        let commands = if fits {
            whole
        } else {
            self.introduction() + saved.as_deref().unwrap_or("follow the steps in tests.rs.")
        };
        SectionKind::Reproduction.of(&commands) + &SectionKind::Remark.of(&remark)
    }

    fn has_commands(&self) -> bool {
        let is_command = |block| matches!(block, &Block::Command(_));
        self.blocks.iter().any(is_command)
    }

    fn introduction(&self) -> String {
        let serve = format!("`{}`", self.serve);
        self.preface.clone() + &prose(&["To reproduce, run", &serve, "and then:"])
    }

    fn inline(&self) -> String {
        if self.blocks.is_empty() {
            let serve = format!("`{}`.", self.serve);
            return self.preface.clone() + &prose(&["To reproduce, run", &serve]);
        }
        let mut text = self.introduction();
        for Block::Command(block) | Block::Action(block) | Block::Note(block) in &self.blocks {
            text += block;
        }
        text
    }
}

/// Where the service keeps its data.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Storage {
    Directory,
    Database,
    /// A database with a cache in front of it, so that even a read can affect later responses.
    CachedDatabase,
}

/// Returns the instructions for the steps up to the request at index `failed`, or for all steps.
/// `configs` has one entry for each process that the test began with.
pub(crate) fn instructions(
    configs: &[Config],
    storage: Storage,
    transcript: &Transcript,
    failed: Option<usize>,
) -> Replay {
    let launch = &common(configs);
    let mut url = serve_url(launch);
    let steps = &transcript.steps[..shown_steps(transcript, failed)];
    let first = first_step(steps, failed);
    let needs_data =
        |step: &Step| matches!(step, Step::Restart(..) | Step::Signal(_, Signal::Kill));
    // A new name each time, so that the directory starts out empty.
    let data_dir = format!("/tmp/data-{:04x}", RandomState::new().hash_one(0) as u16);
    let (mut kept, omitted) = select(transcript, storage, steps, failed);
    let used = add_sources(transcript, &mut kept);
    let recipients = recipients(steps, &kept);
    let mut blocks = Vec::new();
    for (index, step) in steps.iter().enumerate() {
        blocks.push(match step {
            Step::Request(exchange) if kept.contains(&index) => {
                let captures = used.iter().filter(|capture| capture.step == index);
                let captures: Vec<&Capture> = captures.copied().collect();
                let recipient = exchange.recipient().and_then(|name| recipients.get(name));
                Block::Command(curl::command(
                    transcript,
                    index,
                    exchange,
                    recipient.map_or(Part::Literal(&url), Part::Captured),
                    &captures,
                    failed == Some(index),
                ))
            }
            Step::Request(_) | Step::Checkpoint => continue,
            _ if index < first => continue,
            Step::Signal(service, signal) => {
                let name = signal.name();
                let option = name.trim_start_matches("SIG");
                Block::Action(format!("Send {name} to {service}: `kill -{option} PID`.\n"))
            }
            Step::Restart(service, launch) if storage != Storage::Directory => {
                let variables = assignments(launch, &data_dir);
                let variables = variables.trim_end();
                let with = if variables.is_empty() {
                    String::new()
                } else {
                    format!("It then had `{variables}`.")
                };
                let restarted = format!("The test killed {service} and started it again.");
                Block::Action(prose(&[&restarted, &with, &unset(launch)]))
            }
            Step::Restart(_, launch) => {
                let command = serve_command(launch, &data_dir, true);
                url = serve_url(launch);
                Block::Action(prose(&[
                    "Kill the service, and run",
                    &format!("`{command}`."),
                    &unset(launch),
                ]))
            }
            Step::Note(sentence) => Block::Note(paragraph(sentence)),
        });
    }
    let keeps_data = storage == Storage::Directory && steps.iter().any(needs_data);
    let mut preface = prose(&[&unset(launch)]);
    let omitted = omitted.difference(&kept).count();
    if omitted > 0 {
        preface += &paragraph(&format!(
            "The commands leave out {omitted} of the test's requests, so they may not reproduce the \
             failure. See tests.rs for the rest."
        ));
    }
    for (name, url) in &recipients {
        preface += &format!("Export {} as the URL of {name}.\n", url.variable);
    }
    let merge = |run: &[Block]| match run {
        [Block::Command(command), _, ..] if command.starts_with("curl") => Block::Command(format!(
            "for i in $(seq {}); do\n{command}done\n",
            run.len()
        )),
        _ => run[0].clone(),
    };
    Replay {
        preface,
        serve: serve_command(launch, &data_dir, keeps_data),
        blocks: blocks.chunk_by(|a, b| a == b).map(merge).collect(),
    }
}

fn serve_url(config: &Config) -> String {
    format!("http://{}", SocketAddr::new(config.host(), SERVE_PORT))
}

/// Returns the variables that all processes have in common, which `backlings serve` can give them.
fn common(configs: &[Config]) -> Config {
    let mut common = configs.first().cloned().unwrap_or_default();
    common.variables.retain(|name, value| {
        let has_it = |config: &Config| config.variables.get(name) == Some(value);
        configs.iter().all(has_it)
    });
    common
}

/// Returns a shell variable for the URL of each process, if the `kept` requests go to more than one.
fn recipients<'a>(steps: &'a [Step], kept: &BTreeSet<usize>) -> BTreeMap<&'a str, Capture> {
    let exchanges = kept
        .iter()
        .filter_map(|index| steps.get(*index)?.exchange());
    let names: BTreeSet<&str> = exchanges.filter_map(|it| it.recipient()).collect();
    let variable = |name: &'a str| {
        let words = name.trim_start_matches("the ").to_ascii_uppercase();
        let url = Capture {
            variable: words.replace(|c: char| !c.is_ascii_alphanumeric(), "_"),
            ..Capture::default()
        };
        (name, url)
    };
    let are_several = names.len() > 1;
    names
        .into_iter()
        .filter(|_| are_several)
        .map(variable)
        .collect()
}

/// Returns how many steps lead to the failure. If the failed request was still in flight during later
/// steps, such as a signal, they count too.
fn shown_steps(transcript: &Transcript, failed: Option<usize>) -> usize {
    let Some(index) = failed else {
        return transcript.steps.len();
    };
    match transcript.steps[index].exchange() {
        Some(exchange) if exchange.is_held => transcript.steps.len(),
        Some(exchange) => exchange.ended_at.get().map_or(index + 1, |end| *end),
        None => index + 1,
    }
}

/// Returns the index of the last checkpoint before the failure, or 0.
fn first_step(steps: &[Step], failed: Option<usize>) -> usize {
    let before = &steps[..failed.unwrap_or(steps.len())];
    let is_checkpoint = |step: &Step| matches!(step, Step::Checkpoint);
    before.iter().rposition(is_checkpoint).unwrap_or(0)
}

/// Returns the indexes of the requests to show, and of those that matter but are too many to show.
fn select(
    transcript: &Transcript,
    storage: Storage,
    steps: &[Step],
    failed: Option<usize>,
) -> (BTreeSet<usize>, BTreeSet<usize>) {
    let failure = failed.and_then(|index| transcript.steps[index].exchange());
    let last = steps.iter().rposition(|step| step.exchange().is_some());
    let is_setup = |index: &usize| {
        steps[*index].exchange().is_some_and(|exchange| {
            if exchange.is_read() {
                let is_same =
                    |failure: &Arc<Exchange>| failure.request.path == exchange.request.path;
                return storage == Storage::CachedDatabase && failure.is_some_and(is_same);
            }
            !failure.is_some_and(|failure| is_earlier_case(exchange, failure))
        })
    };
    let mut setup: Vec<usize> = (first_step(steps, failed)..steps.len())
        .filter(is_setup)
        .collect();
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

/// Returns the `backlings serve` command. With `keeps_data`, it names `data_dir`, so that the
/// data is still there when the command runs again.
fn serve_command(launch: &Config, data_dir: &str, keeps_data: bool) -> String {
    let mut command = String::new();
    if keeps_data && !launch.variables.contains_key("DATA_DIR") {
        command += &format!("DATA_DIR={data_dir} ");
    }
    command += &assignments(launch, data_dir);
    command + &replay::serve_command()
}

/// Returns the variables as a shell would set them, each followed by a space.
fn assignments(launch: &Config, data_dir: &str) -> String {
    let mut command = String::new();
    for (name, value) in &launch.variables {
        let Some(value) = value.as_ref().filter(|value| !is_test_server(value)) else {
            continue;
        };
        // The test's temporary directories will be gone, so suggest a path of the same shape.
        let value = match Path::new(value).strip_prefix(env::temp_dir()) {
            Ok(path) => {
                let inside = path.iter().skip(1).map(|it| format!("/{}", it.display()));
                format!("{data_dir}-2{}", inside.collect::<String>())
            }
            Err(_) => value.to_string_lossy().into(),
        };
        command += &format!("{name}={} ", quote(&value));
    }
    command
}

/// Returns whether `value` is the URL of a server that ends with the test. It may hold a password.
fn is_test_server(value: &OsStr) -> bool {
    let value = value.to_string_lossy();
    value.contains("://127.0.0.1:") || value.contains("@127.0.0.1:")
}

/// Mentions the variables that a command can't reproduce, because `backlings serve` sets them.
fn unset(launch: &Config) -> String {
    let sentence = |start: &str, end: &str, applies: fn(Option<&OsStr>) -> bool| {
        let variables = launch.variables.iter();
        let selected = variables.filter(|(_, value)| applies(value.as_deref()));
        let names: Vec<&str> = selected.map(|(name, _)| name.as_str()).collect();
        (!names.is_empty()).then(|| format!("{start} {}{end}.", names.join(" and ")))
    };
    let sentences = [
        sentence("The test ran the service without", "", |value| {
            value.is_none()
        }),
        sentence("The test set its own", FAULTS_REMARK, |value| {
            value.is_some_and(is_test_server)
        }),
    ];
    sentences
        .into_iter()
        .flatten()
        .collect::<Vec<_>>()
        .join("\n")
}

#[cfg(test)]
mod tests;
