//! Parses Go's panics, and the stacks that its runtime prints on SIGQUIT.

use super::error::Reported;
use super::hang::{Activity, MAX_STACKS, Role, Stack};
use super::learner_code::{Culprit, LearnerCode, SourceLine};
use super::structured;

const CREATED_BY: &str = "created by ";
const SUPERFLUOUS_HEADER: &str = "http: superfluous response.WriteHeader call";

struct Goroutine<'t> {
    /// What it is doing, such as `running` or `chan send`.
    state: &'t str,
    /// The innermost call comes first, and the `go` statement last.
    calls: Vec<Call<'t>>,
}

struct Call<'t> {
    function: &'t str,
    location: &'t str,
}

impl<'t> Goroutine<'t> {
    fn parse(block: &[&'t str]) -> Option<Self> {
        let call = |pair: &[&'t str]| {
            Some(Call {
                function: pair[0],
                location: location(pair[1])?,
            })
        };
        Some(Self {
            state: split_heading(block[0])?.1,
            calls: block.windows(2).filter_map(call).collect(),
        })
    }

    fn is_in(&self, function: &str) -> bool {
        self.calls
            .iter()
            .any(|call| call.function.starts_with(function))
    }

    /// Skips the calls above `panic`, which belong to the function that recovered from it.
    fn panicking_line<'a>(&self, code: &LearnerCode<'a>) -> Option<Culprit<'a>> {
        let panic = self
            .calls
            .iter()
            .rposition(|call| call.function.starts_with("panic("));
        let calls = self.calls.iter().skip(panic.unwrap_or(0));
        code.culprit(calls.filter_map(|call| code.locate(call.location)))
    }

    fn lines<'a>(&self, code: &LearnerCode<'a>) -> Vec<SourceLine<'a>> {
        let calls = self
            .calls
            .iter()
            .filter(|call| !call.function.starts_with(CREATED_BY));
        calls
            .filter_map(|call| code.locate(call.location))
            .collect()
    }

    fn activity(&self) -> Activity {
        let is_in_state = |prefix| self.state.starts_with(prefix);

        if self.is_in("internal/poll.(*FD).Accept") {
            Activity::Accepting
        } else if self.is_in("internal/poll.(*FD).Read") {
            Activity::Reading
        } else if is_in_state("IO wait") && self.is_in("internal/poll.(*FD).Write") {
            Activity::Writing
        } else if ["running", "runnable", "syscall"]
            .into_iter()
            .any(is_in_state)
        {
            Activity::Running
        } else if self.is_in("sync.(*Mutex).") || self.is_in("sync.(*RWMutex).") {
            Activity::Locking
        } else if self.is_in("database/sql.(*DB).conn(") {
            Activity::WaitingForPool
        } else if is_in_state("chan send") {
            Activity::Sending
        } else if is_in_state("chan receive") {
            Activity::Receiving
        } else if is_in_state("sleep") {
            Activity::Sleeping
        } else {
            Activity::Waiting
        }
    }

    /// `accept` is the learner's call of `Accept`. A `go` statement just below it starts a handler.
    fn role(&self, accept: Option<SourceLine<'_>>, code: &LearnerCode<'_>) -> Role {
        const ACCEPT_LOOP_LINES: usize = 20;

        let start = self
            .calls
            .last()
            .and_then(|call| code.locate(call.location));
        let follows_accept = start.zip(accept).is_some_and(|(start, accept)| {
            let accept_loop = accept.number..accept.number.saturating_add(ACCEPT_LOOP_LINES);
            start.file.name == accept.file.name && accept_loop.contains(&start.number)
        });

        if self.is_in("main.main(") {
            Role::Main
        } else if follows_accept || self.is_in("net/http.(*conn).serve(") {
            Role::Handler
        } else {
            Role::Background
        }
    }
}

/// Parses `goroutine 7 [running]:`. Returns what a logger has put in front of it, and the state.
fn split_heading(line: &str) -> Option<(&str, &str)> {
    let (prefix, rest) = line.strip_suffix("]:")?.split_once("goroutine ")?;
    Some((prefix, rest.split_once('[')?.1))
}

/// Returns the `path:line` on the line below a function's name.
fn location(line: &str) -> Option<&str> {
    let text = line.strip_prefix('\t')?;
    let location = text.split(" +0x").next()?.split(" fp=").next()?;
    (location.contains(".go:") || location.contains(".s:")).then_some(location)
}

pub(super) fn is_location(line: &str) -> bool {
    location(line).is_some()
}

/// Splits the output in front of each goroutine.
fn blocks<'l, 't>(lines: &'l [&'t str]) -> impl Iterator<Item = &'l [&'t str]> {
    lines.chunk_by(|_, next| split_heading(next).is_none())
}

pub(super) fn errors<'a>(lines: &[&str], code: &LearnerCode<'a>) -> Vec<Reported<'a>> {
    let warning = lines
        .iter()
        .rev()
        .find_map(|line| superfluous_header(line, code));
    let mut errors = Vec::from_iter(warning);

    let mut previous: &[&str] = &[];
    for block in blocks(lines) {
        if let Some(goroutine) = Goroutine::parse(block)
            && let Some(message) = panic_message(previous, block[0], &goroutine)
        {
            errors.push(Reported::error_in_stack(
                &message,
                goroutine.panicking_line(code),
            ));
        }
        previous = block;
    }
    errors
}

/// Finds the message in the lines `before` a goroutine's heading. Only the first goroutine after a
/// panic has one.
fn panic_message(before: &[&str], heading: &str, goroutine: &Goroutine<'_>) -> Option<String> {
    let (prefix, _) = split_heading(heading)?;
    let recent = || [prefix].into_iter().chain(before.iter().rev().copied());

    for line in recent() {
        if line.starts_with("panic: ") || line.starts_with("fatal error: ") {
            return Some(line.into());
        }
        if let Some((_, client_and_message)) = line.split_once("http: panic serving ") {
            return Some(format!("panic: {}", client_and_message.split_once(": ")?.1));
        }
    }

    // The program has recovered, and logged the panic in its own words.
    if !goroutine.is_in("runtime/debug.Stack(") {
        return None;
    }
    recent()
        .map(structured::message)
        .find(|message| !message.is_empty())
}

/// Parses `http: superfluous response.WriteHeader call from main.login (users.go:24)`.
fn superfluous_header<'a>(line: &str, code: &LearnerCode<'a>) -> Option<Reported<'a>> {
    let (_, caller) = line.split_once(SUPERFLUOUS_HEADER)?;
    let (function, rest) = caller.split_once(" (")?;
    let (location, _) = rest.split_once(')')?;

    // A middleware's wrapper only passes the call on.
    let is_wrapper = function.ends_with(".WriteHeader");
    let source = if is_wrapper {
        None
    } else {
        code.locate_by_name(location)
    };
    Some(Reported::warning(SUPERFLUOUS_HEADER, source))
}

pub(super) fn stacks<'a>(lines: &[&str], code: &LearnerCode<'a>) -> Vec<Stack<'a>> {
    let goroutines = Vec::from_iter(blocks(lines).filter_map(Goroutine::parse).take(MAX_STACKS));
    let accept = goroutines
        .iter()
        .filter(|it| it.activity() == Activity::Accepting && !it.is_in("net/http."))
        .find_map(|it| it.lines(code).first().copied());

    let stack = |goroutine: &Goroutine<'_>| Stack {
        activity: goroutine.activity(),
        role: goroutine.role(accept, code),
        lines: goroutine.lines(code),
    };
    goroutines.iter().map(stack).collect()
}

/// Keeps only the location of each of the learner's calls, without the arguments and addresses.
pub(super) fn without_library_frames<'t>(
    lines: &[&'t str],
    code: &LearnerCode<'_>,
) -> Vec<&'t str> {
    let mut kept = Vec::new();
    let mut lines = lines.iter().copied().peekable();
    while let Some(line) = lines.next() {
        let line = lines.next_if(|next| is_location(next)).unwrap_or(line);
        match location(line) {
            Some(location) if code.locate(location).is_some() => {
                kept.push(&line[..=location.len()])
            }
            Some(_) => {}
            None => kept.push(line),
        }
    }
    kept
}
