//! Explains an exceeded limit from what the judge's rerun found: print statements, or a hang.

use backlings_base::text;
use backlings_course::Exercise;
use backlings_judge::{CpuUse, Facts, Failure, Hang, HangState, Prints, Request};

use crate::traces::exercise::{self, STOPPED_IN_LOOP};
use crate::traces::without_stacks;
use crate::{Explained, ExplainedFailure, FileNote, Frame, Trace, TraceKind};

/// Adds what the rerun found to the explanation. Returns the remedy if the rerun proved what the cause is.
pub(crate) fn explain(request: &Request<'_>, explained: &mut Explained) -> Option<String> {
    let rerun = explained.rerun.clone();
    if let Some(hang) = rerun.hang {
        add_hang(request, *hang, explained);
    }

    let prints = rerun.prints?;
    let named = name_prints(request.exercise, &prints);
    if prints.are_cause {
        return Some(format!(
            "This test passes if you remove {named}. Printing counts toward its limits."
        ));
    }

    explained.file_notes.push(FileNote::Prints(named));
    None
}

/// Names the print statements, as in "the print on line 7".
fn name_prints(exercise: &Exercise, prints: &Prints) -> String {
    let mut places = Vec::new();
    for location in &prints.locations {
        let mut place = location.line.unwrap_or_default().to_string();
        if location.path != exercise.main_file() {
            place += &format!(" of {}", location.path);
        }
        places.push(place);
    }

    match places.as_slice() {
        [only] => format!("the print on line {only}"),
        several => format!("the prints on lines {}", text::first_few(several)),
    }
}

/// Gives the test's failure a trace. A test that ended the whole run has no failure yet, and gets one.
fn add_hang(request: &Request<'_>, hang: Hang, explained: &mut Explained) {
    let Some(trace) = trace(request, &hang.state) else {
        return;
    };
    if let Some(failure) = explained
        .failures
        .iter_mut()
        .find(|it| it.test == hang.test)
    {
        failure.trace = Some(trace);
        return;
    }

    let message = if hang.input.is_empty() {
        "the test didn't finish".into()
    } else {
        format!("while testing: {}", hang.input)
    };
    let failure = Failure {
        test: hang.test,
        message,
        location: trace.frame.as_ref().map(Frame::location),
        output: hang.output,
        facts: Box::new(Facts {
            input: Some(hang.input),
            ..Facts::default()
        }),
        ..Failure::default()
    };
    explained.failures.push(ExplainedFailure {
        failure,
        trace: Some(trace),
        rules: None,
    });
}

fn trace(request: &Request<'_>, state: &HangState) -> Option<Trace> {
    match state {
        HangState::Blocked => Some(without_stacks(CpuUse::Idle)),
        HangState::Busy => Some(without_stacks(CpuUse::Busy)),
        HangState::At(locations) => exercise::hang(request, locations),
        HangState::InLoop(start) => Some(Trace {
            kind: TraceKind::Hang,
            summary: STOPPED_IN_LOOP.into(),
            frame: Some(exercise::frame(request, start)?),
        }),
    }
}
