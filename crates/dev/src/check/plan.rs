//! Decides which targets to judge and which to compare with `cargo test`.

use backlings_course::{ContentHash, Runner};

use super::Options;
use super::exercise_check::ExerciseCheck;
use super::finding::Rule;
use super::target::{Target, TargetKind};
use super::verify::cargo_parity::Case;

/// The sampling interval: `--sample` reruns about 1 in N of the verified wrong answers.
const SAMPLE_RATE: u64 = 16;

/// Which previously verified targets to judge again.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Scope {
    /// Don't judge anything. Only report the targets that have no matching record, regardless of
    /// compiler version.
    Records,
    /// Judge only the targets that have changed.
    Changed,
    /// Judge stubs, solutions and the wrong answers that this seed selects. Records from other
    /// compilers are accepted, unless the records are being written.
    Sample(String),
    /// Judge every target.
    Force,
    /// Judge every target and check cargo parity for each. Resumes a full run that was interrupted
    /// or found problems.
    Full {
        /// Whether to discard that run's results and start over.
        restart: bool,
    },
}

impl Scope {
    /// Returns whether all earlier results are ignored.
    pub(super) fn reruns_all(&self) -> bool {
        matches!(self, Self::Force | Self::Full { restart: true })
    }

    pub(super) fn is_sample(&self) -> bool {
        matches!(self, Self::Sample(_))
    }

    pub(super) fn is_full(&self) -> bool {
        matches!(self, Self::Full { .. })
    }
}

/// Marks the targets to judge in this run.
pub(super) fn schedule(check: &mut ExerciseCheck<'_>, options: &Options) {
    if options.scope == Scope::Records {
        return;
    }
    let name = &check.exercise.name;
    if options.scope.is_full() || options.scope.is_sample() {
        check.results.retain(|_, result| result.findings.is_empty());
    }
    for target in &mut check.targets {
        let result = check.results.get(&target.kind);
        let sampled = match &options.scope {
            Scope::Sample(seed) => Some(seed),
            _ => None,
        };
        // A record names one compiler, so it can't mix in another one's results.
        let any_compiler = sampled.is_some() && !options.write;
        let known = result.filter(|result| any_compiler || result.compiler == check.compiler);
        target.scheduled = options.scope.reruns_all()
            || known.is_none_or(|result| match &target.kind {
                TargetKind::Solution => {
                    sampled.is_some() || options.load || result.runs < options.repeat
                }
                TargetKind::Stub => sampled.is_some(),
                TargetKind::Wrong(_) => {
                    sampled.is_some_and(|seed| draw(seed, name, target).is_multiple_of(SAMPLE_RATE))
                }
                TargetKind::Lints | TargetKind::Names => false,
            });
    }
}

/// Returns the cases to compare with `cargo test`. By default these are the stub, the solution
/// and one wrong answer, unless they were already compared.
pub(super) fn parity_cases<'s>(check: &'s ExerciseCheck<'_>, scope: &Scope) -> Vec<Case<'s>> {
    let seed = match scope {
        Scope::Sample(seed) => seed,
        _ => "",
    };
    let comparable = |target: &'s Target| {
        let result = check.results.get(&target.kind)?;
        let is_blocking = |rule| rule != Rule::Agreement;
        let case = Case {
            kind: &target.kind,
            files: &target.files,
            outcome: &result.outcome,
            confirmed: result.cargo,
        };
        let clean = !result.findings.iter().any(|found| is_blocking(found.rule));
        (clean && case.terminates()).then_some((target, case))
    };
    let (wrong, own): (Vec<_>, Vec<_>) = check
        .targets
        .iter()
        .filter(|target| !matches!(target.kind, TargetKind::Lints | TargetKind::Names))
        // `go test` stops at the first panic and has no yields, so only a pass is comparable.
        .filter(|it| check.exercise.runner() != Runner::Go || it.kind == TargetKind::Solution)
        .filter_map(comparable)
        .partition(|(target, _)| matches!(target.kind, TargetKind::Wrong(_)));
    let reruns_all = scope.reruns_all() || scope.is_sample();
    let own = own
        .into_iter()
        .filter(|(_, it)| reruns_all || !it.confirmed);
    let mut selected: Vec<Case<'_>> = own.map(|(.., case)| case).collect();
    if scope.is_full() {
        let wrong = wrong
            .into_iter()
            .filter(|(_, it)| reruns_all || !it.confirmed);
        selected.extend(wrong.map(|(.., case)| case));
    } else if reruns_all || !wrong.iter().any(|(_, it)| it.confirmed) {
        let drawn = wrong
            .into_iter()
            .min_by_key(|(target, ..)| draw(seed, &check.exercise.name, target));
        selected.extend(drawn.map(|(.., case)| case));
    }
    selected
}

/// Returns a pseudorandom number for a wrong answer. It depends on the seed and is the same on
/// every machine.
fn draw(seed: &str, exercise: &str, target: &Target) -> u64 {
    let name = String::from(target.kind.clone());
    ContentHash::of([seed, exercise, &name].map(|text| ("", text.as_bytes()))).to_small_int()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_wrong_answer_is_sampled_at_about_the_same_rate() {
        let target = |name: &str| Target {
            kind: TargetKind::Wrong(name.into()),
            files: Vec::new(),
            key: String::new(),
            regression_key: None,
            scheduled: false,
        };
        let names = ["off_by_one", "off_by_two", "never_ends", "a", "b"];
        for name in names {
            let seeds = (0..1_000).map(|seed| format!("{seed:x}"));
            let drawn =
                seeds.filter(|seed| draw(seed, "x", &target(name)).is_multiple_of(SAMPLE_RATE));
            let drawn = drawn.count();
            assert!((30..100).contains(&drawn), "{name}: {drawn} of 1000");
        }
    }
}
