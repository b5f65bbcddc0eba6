//! Chooses the stack that explains why a service doesn't respond.
//!
//! A healthy service also has threads that wait, such as its accept loop and its timers.

use backlings_judge::CpuUse;

use super::learner_code::{LearnerCode, SourceLine, parse};
use crate::{Trace, TraceKind};

/// The most stacks that are read from one dump.
pub(super) const MAX_STACKS: usize = 256;
const MAX_SUMMARY_FRAMES: usize = 5;

/// What a thread is doing, from the least suspect to the most.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Activity {
    /// Waiting for a new connection, or for an event loop's next event.
    Accepting,
    Waiting,
    Reading,
    Sleeping,
    /// Waiting for a value from a Go channel.
    Receiving,
    Locking,
    // A thread that is stuck in the remaining ways may hold the lock that others wait for.
    WaitingForPool,
    Writing,
    /// Waiting for room in a channel or a queue.
    Sending,
    Running,
    /// Importing a library, or being loaded by an application server.
    Loading,
}

/// What a thread is for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    Main,
    /// It serves a connection or a request.
    Handler,
    Background,
}

/// The state of a thread, a task or a goroutine.
pub(super) struct Stack<'a> {
    pub(super) activity: Activity,
    pub(super) role: Role,
    /// The learner's frames, innermost first.
    pub(super) lines: Vec<SourceLine<'a>>,
}

impl Stack<'_> {
    pub(super) fn is_stuck(&self) -> bool {
        self.activity >= Activity::Locking
    }

    pub(super) fn is_suspect(&self, cpu: CpuUse) -> bool {
        match self.activity {
            Activity::Accepting => false,
            Activity::Waiting | Activity::Sleeping | Activity::Receiving => {
                self.role == Role::Handler
            }
            // A timer may have fired just then.
            Activity::Running => cpu == CpuUse::Busy || self.role == Role::Handler,
            _ => true,
        }
    }

    /// Returns whether the thread has come from a file with an accept loop.
    fn has_accept_loop(&self) -> bool {
        let mut outermost = self.lines.iter().rev().take(MAX_SUMMARY_FRAMES);
        outermost.any(|line| parse(line.file).contains(".accept()"))
    }
}

pub(super) fn most_suspect<'a>(
    stacks: &[Stack<'a>],
    cpu: CpuUse,
    code: &LearnerCode<'a>,
) -> Option<Trace> {
    let is_accepting = stacks.iter().any(|it| it.activity == Activity::Accepting);
    let blocks_everything = |stack: &Stack<'_>| stack.role == Role::Main && !is_accepting;

    let suspicion = |stack: &&Stack<'_>| {
        let is_handler = stack.role == Role::Handler;
        // Of the threads that wait for a lock, the one that already holds it has made more calls.
        let depth = stack.lines.len();
        (
            stack.is_stuck().then_some(stack.activity),
            blocks_everything(stack),
            is_handler,
            stack.activity,
            depth,
        )
    };
    let stack = stacks
        .iter()
        .filter(|stack| !stack.lines.is_empty())
        .filter(|stack| stack.is_suspect(cpu) || blocks_everything(stack))
        .max_by_key(suspicion)?;

    let waits_for_client = cpu == CpuUse::Idle && stack.activity <= Activity::Reading;
    let summary = if waits_for_client && blocks_everything(stack) && stack.has_accept_loop() {
        "Your code is waiting at this line, and accepts no other connections meanwhile."
    } else {
        describe(stack.activity, cpu)
    };
    let culprit = code.culprit(stack.lines.iter().copied())?;
    Some(Trace {
        kind: TraceKind::Hang,
        summary: culprit.summary(summary),
        frame: Some(culprit.line.frame()),
    })
}

/// Describes a hang in Rust, which can't print its stacks on request. The course's advice has the usual
/// reasons.
pub(crate) fn without_stacks(cpu: CpuUse) -> Trace {
    let summary = match cpu {
        CpuUse::Busy => "Your code keeps using the CPU.",
        CpuUse::Idle => "Your code is blocked, and uses no CPU.",
    };

    Trace {
        kind: TraceKind::Hang,
        summary: summary.into(),
        frame: None,
    }
}

fn describe(activity: Activity, cpu: CpuUse) -> &'static str {
    match activity {
        Activity::Accepting | Activity::Waiting => "Your code is blocked, waiting at this line.",
        Activity::Reading if cpu == CpuUse::Busy => {
            "Your code keeps reading at this line. Does the loop stop at the end of the stream?"
        }
        Activity::Reading => {
            "Your code is waiting for more input at this line. Does it read more than was sent, \
             or has it not written and flushed its response?"
        }
        Activity::Sleeping => "Your code is sleeping at this line.",
        Activity::Receiving => {
            "Your code is blocked at this line, waiting to receive from a channel."
        }
        Activity::Locking => {
            "Your code is waiting for a lock at this line. It's a deadlock if the caller already \
             holds the lock, or if another path never releases it."
        }
        Activity::WaitingForPool => {
            "Your code is waiting for a free database connection at this line. Do open rows or an \
             unfinished transaction still hold one?"
        }
        Activity::Writing => {
            "Your code is blocked at this line, writing to a peer that isn't reading."
        }
        Activity::Sending => {
            "Your code is blocked at this line, sending to a channel or a queue that nothing reads."
        }
        Activity::Running => {
            "Your code is still running at this line. Is it in an infinite loop, or too slow?"
        }
        Activity::Loading => "Your application is still loading, at this line.",
    }
}

pub(super) fn summaries(stacks: &[Stack<'_>]) -> Vec<String> {
    let mut summaries = Vec::new();
    for stack in stacks.iter().filter(|stack| !stack.lines.is_empty()) {
        let lines = stack.lines.iter().take(MAX_SUMMARY_FRAMES);
        let summary = Vec::from_iter(lines.map(SourceLine::to_string)).join(", from ");
        if !summaries.contains(&summary) {
            summaries.push(summary);
        }
    }
    summaries
}
