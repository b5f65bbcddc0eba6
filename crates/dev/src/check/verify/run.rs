//! Judges the targets of many exercises in parallel.

use backlings_base::supervise::{Cancel, run_parallel};
use backlings_course::{Course, Exercise};
use backlings_diagnosis::{FileNote, explain};
use backlings_judge::{Judge, Sources, Verdict};

use super::style;
use crate::check::finding::Finding;
use crate::check::record::outcomes::RecordedOutcome;
use crate::check::target::{Target, TargetKind, TargetResult};

/// One target to judge.
pub struct Item<'a> {
    /// The index into the list of checked exercises.
    pub index: usize,
    pub exercise: &'a Exercise,
    pub target: &'a Target,
    /// The number of test runs. The target is compiled only once.
    pub times: u32,
    /// If a message differs from this outcome's, the target is judged again to confirm that.
    pub(in crate::check) recorded: Option<RecordedOutcome<'a>>,
}

pub enum RunOutput {
    /// The verdicts and, for a solution, the notes about its files.
    Verdicts(Vec<Verdict>, Vec<FileNote>),
    Lints(Vec<Finding>),
}

/// Judges all items and passes each result to `on`.
pub fn all<'a>(
    course: &Course,
    judge: &Judge,
    items: &[Item<'a>],
    jobs: usize,
    on: &mut dyn FnMut(&Item<'a>, RunOutput),
) {
    // Give all targets of an exercise to the same worker, so rustc can compile them incrementally.
    // With fewer exercises than workers, distribute individual targets to keep every worker busy.
    let mut batches: Vec<&[Item<'a>]> = items.chunk_by(|one, two| one.index == two.index).collect();
    if batches.len() < jobs {
        batches = items.chunks(1).collect();
    }

    let work = |worker, batch: &&[Item<'a>]| {
        let judge = judge.for_worker(&format!("lane-{worker}"));
        let outputs = batch.iter().map(|item| judge_item(course, &judge, item));
        outputs.collect::<Option<Vec<_>>>()
    };
    run_parallel(&batches, jobs, &work, &mut |index, outputs| {
        for (item, output) in batches[index].iter().zip(outputs) {
            on(item, output);
        }
    });
}

/// Judges one item. Returns `None` only on cancellation, which never happens here.
fn judge_item(course: &Course, judge: &Judge, item: &Item<'_>) -> Option<RunOutput> {
    if item.target.kind == TargetKind::Lints {
        return Some(RunOutput::Lints(style::exercise(
            course,
            item.exercise,
            judge,
        )));
    }

    let sources = Sources::from_files(item.target.files.clone());
    let cancel = Cancel::new();
    let request = judge.request(course, item.exercise, &sources, &cancel);
    let mut verdicts = request.judge_repeatedly(item.times).ok()?;

    // A message that differs from the record may vary between runs, so repeat until that is clear.
    if let Some(recorded) = item.recorded {
        while recorded.needs_another_run(&TargetResult::of_runs(&verdicts)?) {
            verdicts.extend(request.judge_repeatedly(1).ok()?);
        }
    }

    let mut file_notes = Vec::new();
    if item.target.kind == TargetKind::Solution {
        file_notes = explain(&request, verdicts.first()?.clone()).file_notes;
    }
    Some(RunOutput::Verdicts(verdicts, file_notes))
}
