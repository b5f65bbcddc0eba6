//! Decides which targets to judge and which to compare with `cargo test`.

use std::collections::BTreeSet;

use backlings_course::{ContentHash, Runner};

use super::exercise_check::ExerciseCheck;
use super::finding::Rule;
use super::options::{Options, Scope};
use super::target::{Target, TargetKind};
use super::verify::cargo_parity::Case;

/// `--sample` judges one in this many of an exercise's wrong answers, rounded up.
const SAMPLE_RATE: usize = 16;

/// Marks the targets to judge in this run.
pub(super) fn schedule(check: &mut ExerciseCheck<'_>, options: &Options) {
    if options.scope == Scope::Records {
        return;
    }
    if options.scope == Scope::Solutions {
        // A cached problem may be out of date, and this run wouldn't judge that target again.
        check.results.retain(|_, result| result.findings.is_empty());
        for target in &mut check.targets {
            target.scheduled = target.kind == TargetKind::Solution;
        }
        return;
    }

    let mut forced_targets = match &options.scope {
        Scope::Sample(seed) => sample(seed, &check.exercise.name, &check.targets),
        _ => BTreeSet::new(),
    };
    if options.scope.is_full() || options.scope.is_sample() {
        // Judge the targets that had findings again, instead of repeating the cached findings.
        for (kind, result) in &check.results {
            if !result.findings.is_empty() {
                forced_targets.insert(kind.clone());
            }
        }
        check.results.retain(|_, result| result.findings.is_empty());
    }

    for index in 0..check.targets.len() {
        let kind = &check.targets[index].kind;
        check.targets[index].scheduled = options.scope.reruns_all()
            || forced_targets.contains(kind)
            || needs_result(check, kind, options);
    }
}

/// Returns whether the check needs a result that the local cache doesn't have.
fn needs_result(check: &ExerciseCheck<'_>, kind: &TargetKind, options: &Options) -> bool {
    let Some(cached) = check.results.get(kind) else {
        let samples = options.scope.is_sample() && !options.write && check.recorded.is_current();
        return !(samples && matches!(kind, TargetKind::Wrong(_)));
    };

    if *kind == TargetKind::Solution {
        return options.load || cached.runs < options.repeat;
    }
    let recorded = check.outcome_to_confirm(kind, options.write);
    recorded.is_some_and(|recorded| recorded.needs_another_run(cached))
}

/// Returns the stub, the solution and the wrong answers that `seed` selects.
fn sample(seed: &str, exercise: &str, targets: &[Target]) -> BTreeSet<TargetKind> {
    let mut wrong: Vec<&Target> = targets
        .iter()
        .filter(|target| matches!(target.kind, TargetKind::Wrong(_)))
        .collect();
    wrong.sort_by_key(|target| draw(seed, exercise, target));
    wrong.truncate(wrong.len().div_ceil(SAMPLE_RATE));

    let wrong = wrong.into_iter().map(|target| target.kind.clone());
    wrong
        .chain([TargetKind::Stub, TargetKind::Solution])
        .collect()
}

/// Returns the cases to compare with `cargo test`. By default these are the stub, the solution
/// and one wrong answer, unless they were already compared.
pub(super) fn parity_cases<'s>(check: &'s ExerciseCheck<'_>, scope: &Scope) -> Vec<Case<'s>> {
    let seed = match scope {
        Scope::Sample(seed) => seed,
        _ => "",
    };
    let reruns_all = scope.reruns_all() || scope.is_sample();

    let mut cases = Vec::new();
    let mut wrong_answers = Vec::new();
    for target in &check.targets {
        let Some(case) = comparable_case(check, target) else {
            continue;
        };
        if matches!(target.kind, TargetKind::Wrong(_)) {
            wrong_answers.push((target, case));
        } else if reruns_all || !case.confirmed {
            cases.push(case);
        }
    }

    let has_confirmed_wrong_answer = wrong_answers.iter().any(|(_, case)| case.confirmed);
    if scope.is_full() {
        for (_, case) in wrong_answers {
            if reruns_all || !case.confirmed {
                cases.push(case);
            }
        }
    } else if reruns_all || !has_confirmed_wrong_answer {
        let random_pick = wrong_answers
            .into_iter()
            .min_by_key(|(target, _)| draw(seed, &check.exercise.name, target));
        if let Some((_, case)) = random_pick {
            cases.push(case);
        }
    }
    cases
}

/// Returns a target's case, unless its result can't be compared with that of the plain tests.
fn comparable_case<'s>(check: &'s ExerciseCheck<'_>, target: &'s Target) -> Option<Case<'s>> {
    if matches!(target.kind, TargetKind::Lints | TargetKind::Names) {
        return None;
    }
    // `go test` stops at the first panic and has no yields, so only a pass is comparable.
    if check.exercise.runner() == Runner::Go && target.kind != TargetKind::Solution {
        return None;
    }

    let result = check.results.get(&target.kind)?;
    let has_other_findings = result
        .findings
        .iter()
        .any(|finding| finding.rule != Rule::Agreement);
    if has_other_findings {
        return None;
    }

    let case = Case {
        kind: &target.kind,
        files: &target.files,
        outcome: &result.outcome,
        confirmed: result.cargo,
    };
    case.terminates().then_some(case)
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

    fn wrong_answers(names: impl IntoIterator<Item = String>) -> Vec<Target> {
        let target = |name| Target {
            kind: TargetKind::Wrong(name),
            files: Vec::new(),
            key: String::new(),
            regression_key: None,
            scheduled: false,
        };
        names.into_iter().map(target).collect()
    }

    #[test]
    fn every_wrong_answer_is_sampled_at_about_the_same_rate() {
        let names = ["off_by_one", "off_by_two", "never_ends", "a", "b"];
        let targets = wrong_answers(names.map(String::from));
        let samples: Vec<_> = (0..1_000)
            .map(|seed| sample(&format!("0.{seed}.0"), "x", &targets))
            .collect();

        for target in &targets {
            let drawn = samples
                .iter()
                .filter(|it| it.contains(&target.kind))
                .count();
            assert!(
                (120..280).contains(&drawn),
                "{:?}: {drawn} of 1000",
                target.kind
            );
        }
    }

    #[test]
    fn the_size_of_a_sample_is_rounded_up() {
        for (available, expected) in [(0, 0), (1, 1), (16, 1), (17, 2)] {
            let targets = wrong_answers((0..available).map(|number| format!("w{number}")));
            let with_stub_and_solution = sample("seed", "x", &targets).len();
            assert_eq!(with_stub_and_solution, expected + 2, "{available}");
        }
    }
}
