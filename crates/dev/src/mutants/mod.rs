//! Mutation testing: makes small changes to each solution and checks that the tests catch them.
//!
//! cargo-mutants generates the mutants, and the judge tests them, stopping at the first failure.

mod listing;

use std::collections::{BTreeMap, HashMap};
use std::fs;
use std::path::Path;

use anyhow::{Context, bail};
use backlings_base::fs_util;
use backlings_base::logging::LogError;
use backlings_base::supervise::{Cancel, Cancelled, run_parallel};
use backlings_course::{Course, Exercise, File};
use backlings_judge::{Fingerprints, Judge, JudgeStep, Sources, TestPlan, VerdictKind};
use backlings_progress::write_atomically;
use serde::{Deserialize, Serialize};

use crate::check::Progress;
pub use listing::Survivor;

/// The mutation testing results for one exercise.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Score {
    /// Mutants that a test caught.
    pub caught: usize,
    /// Mutants that timed out, which counts as being caught.
    pub timeouts: usize,
    /// Mutants in code that is provided to the learner, which are not tested.
    pub given: usize,
    /// Mutants that don't compile.
    pub unviable: usize,
    /// Mutants that no test caught, including those that `exercise.toml` declares equivalent.
    pub survivors: Vec<Survivor>,
}

impl Score {
    /// Returns the number of mutants in the learner's code that compiled.
    pub fn viable(&self) -> usize {
        self.caught + self.timeouts + self.survivors.len()
    }
}

/// An exercise's score, checked against the mutants that its author declared equivalent.
#[derive(Clone, Debug)]
pub struct MutationReport {
    /// The exercise's name.
    pub name: String,
    /// The score, or the error that prevented testing.
    pub score: Result<Score, String>,
    /// Survivors that are not declared equivalent. Each one is a gap in the tests.
    pub holes: Vec<Survivor>,
    /// Mutants that are declared equivalent but don't survive.
    pub stale: Vec<String>,
}

impl MutationReport {
    /// Returns whether the survivors are exactly the mutants that are declared equivalent.
    pub fn is_clean(&self) -> bool {
        self.holes.is_empty() && self.stale.is_empty()
    }
}

/// Runs mutation testing on a course.
pub struct MutantRunner<'a> {
    pub course: &'a Course,
    pub judge: &'a Judge,
    /// The directory for generated packages and cached results.
    pub state: &'a Path,
    /// The number of exercises to test in parallel.
    pub jobs: usize,
    /// Whether to ignore cached results.
    pub force: bool,
}

/// What the tests made of one mutant.
#[derive(PartialEq, Eq)]
enum MutantOutcome {
    Caught,
    TimedOut,
    Unviable,
    Survived,
}

/// Cached scores by exercise name, each with the key of the content it was computed for.
type ScoreCache = HashMap<String, (String, Score)>;

impl MutantRunner<'_> {
    /// Runs mutation testing on the selected exercises, skipping those of kind `files`.
    ///
    /// # Errors
    /// Fails if cargo-mutants is not installed.
    pub fn run(
        &self,
        selected: &[&Exercise],
        on: &mut dyn FnMut(Progress),
    ) -> anyhow::Result<Vec<MutationReport>> {
        self.judge.toolchain()?;
        let tool = which::which("cargo-mutants").ok().context(
            "cargo-mutants is not installed: run `cargo install --locked cargo-mutants` (takes a \
             few minutes)",
        )?;

        let path = self.state.join("mutants.json");
        let cached_scores: ScoreCache = fs_util::read_cache(&path).unwrap_or_default();
        // Only Rust exercises in which the learner writes the code can be mutated.
        let mut selected = selected.to_vec();
        selected.retain(|it| it.has_steps() && it.declares_tests());
        let fingerprints = Fingerprints::new(self.course);

        let work = |worker, exercise: &&Exercise| {
            Some(self.cached_or_new_score(&cached_scores, &fingerprints, &tool, exercise, worker))
        };
        let mut updated_scores = cached_scores.clone();
        let mut reports = BTreeMap::new();
        run_parallel(&selected, self.jobs, &work, &mut |index, result| {
            let name = selected[index].name.clone();
            match &result {
                Ok(keyed_score) => updated_scores.insert(name.clone(), keyed_score.clone()),
                Err(_) => updated_scores.remove(&name),
            };
            // Save a new score immediately, so that an interrupted run can resume.
            if updated_scores.get(&name) != cached_scores.get(&name) {
                save_scores(&path, &updated_scores).log_error("caching the mutation scores");
            }

            let score = result
                .map(|(_, score)| score)
                .map_err(|error| format!("{error:#}"));
            reports.insert(index, mutation_report(selected[index], score));
            on(Progress {
                done: reports.len(),
                total: selected.len(),
                name,
            });
        });
        Ok(reports.into_values().collect())
    }

    /// Returns an exercise's score with its cache key.
    fn cached_or_new_score(
        &self,
        cache: &ScoreCache,
        fingerprints: &Fingerprints<'_>,
        tool: &Path,
        exercise: &Exercise,
        worker: usize,
    ) -> anyhow::Result<(String, Score)> {
        let key = self.key(fingerprints, exercise, tool)?;
        if let Some((cached_key, score)) = cache.get(&exercise.name)
            && *cached_key == key
            && !self.force
        {
            log::debug!("mutation score cache hit for {}", exercise.name);
            return Ok((key, score.clone()));
        }

        log::debug!(
            "mutation score cache miss for {}: new, changed or forced",
            exercise.name
        );
        let score = self.score_exercise(tool, exercise, worker)?;
        Ok((key, score))
    }

    /// Tests each mutant of the code that the learner writes in an exercise.
    fn score_exercise(
        &self,
        tool: &Path,
        exercise: &Exercise,
        worker: usize,
    ) -> anyhow::Result<Score> {
        let judge = self.judge.for_worker(&format!("lane-{worker}"));
        let show_output = false;
        let judge = judge.with_plan(TestPlan::interactive(None, show_output));
        let solution = self.course.solution(exercise)?;
        let stubs = self.course.original_files(exercise)?;

        let baseline = self.test(&judge, exercise, solution.clone())?;
        if baseline != MutantOutcome::Survived {
            bail!("the unmodified solution does not pass");
        }

        let dir = self.state.join("mutants").join(worker.to_string());
        let mut score = Score::default();
        for (index, file) in solution.iter().enumerate() {
            if !file.name.ends_with(".rs") {
                continue;
            }
            let code = file.text();
            let stub = match stubs.iter().find(|stub| stub.name == file.name) {
                Some(stub_file) => stub_file.text(),
                None => "".into(),
            };

            for mutant in listing::list(&judge, tool, &dir, &code)? {
                if mutant.is_provided(&code, &stub) {
                    score.given += 1;
                    continue;
                }

                let mut files = solution.clone();
                files[index].bytes = mutant.apply(&code)?.into_bytes();
                match self.test(&judge, exercise, files)? {
                    MutantOutcome::Caught => score.caught += 1,
                    MutantOutcome::TimedOut => score.timeouts += 1,
                    MutantOutcome::Unviable => score.unviable += 1,
                    MutantOutcome::Survived => score.survivors.push(mutant.into_survivor()),
                }
            }
        }
        Ok(score)
    }

    /// Judges `files`, and cancels the run as soon as a test fails.
    fn test(
        &self,
        judge: &Judge,
        exercise: &Exercise,
        files: Vec<File>,
    ) -> anyhow::Result<MutantOutcome> {
        let sources = Sources::from_files(files);
        let cancel = Cancel::new();
        let mut on = |step| {
            if matches!(step, JudgeStep::Failed(_)) {
                cancel.cancel();
            }
        };

        let kind = match judge.judge(self.course, exercise, &sources, &cancel, &mut on) {
            Ok(verdict) => verdict.kind,
            Err(Cancelled) => return Ok(MutantOutcome::Caught),
        };
        match kind {
            VerdictKind::Passed => Ok(MutantOutcome::Survived),
            VerdictKind::CompileFailed => Ok(MutantOutcome::Unviable),
            VerdictKind::TimedOut { .. } => Ok(MutantOutcome::TimedOut),
            VerdictKind::Environment { what, .. } => bail!(what),
            _ => Ok(MutantOutcome::Caught),
        }
    }

    /// Returns the cache key for a score, which covers the solution's fingerprint and the
    /// cargo-mutants binary.
    fn key(
        &self,
        fingerprints: &Fingerprints<'_>,
        exercise: &Exercise,
        tool: &Path,
    ) -> anyhow::Result<String> {
        let solution = Sources::from_files(self.course.solution(exercise)?);
        let verdict = Fingerprints::verdict(
            fingerprints.exercise(exercise)?,
            &solution,
            &self.judge.toolchain()?.describe(),
        );
        let tool = fs::metadata(tool).map_or(0, |found| found.len());
        Ok(format!("{verdict} {tool}"))
    }
}

fn save_scores(path: &Path, scores: &ScoreCache) -> anyhow::Result<()> {
    write_atomically(path, &serde_json::to_vec(scores)?)?;
    Ok(())
}

/// Compares the survivors with the mutants that the author declared equivalent.
fn mutation_report(exercise: &Exercise, score: Result<Score, String>) -> MutationReport {
    let mut holes = Vec::new();
    let mut stale = Vec::new();
    if let Ok(Score { survivors, .. }) = &score {
        let equivalents = &exercise.equivalent_mutants;
        for survivor in survivors {
            let is_declared = equivalents
                .iter()
                .any(|equivalent| equivalent.mutant == survivor.name);
            if !is_declared {
                holes.push(survivor.clone());
            }
        }
        for equivalent in equivalents {
            let has_survived = survivors
                .iter()
                .any(|survivor| survivor.name == equivalent.mutant);
            if !has_survived {
                stale.push(equivalent.mutant.clone());
            }
        }
    }

    MutationReport {
        name: exercise.name.clone(),
        score,
        holes,
        stale,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn declared_equivalents_are_not_gaps_and_can_go_stale() {
        let declared = "[[equivalent_mutants]]\nmutant = \"replace < with <= in f\"\nreason = \"both end at the same place\"\n[[equivalent_mutants]]\nmutant = \"replace + with - in f\"\nreason = \"it was so once\"\n";
        let exercise = crate::testing::exercise(declared);
        let survivor = |name: &str| Survivor {
            name: name.into(),
            place: "1:1".into(),
            diff: String::new(),
        };
        let score = Score {
            caught: 7,
            timeouts: 1,
            given: 0,
            unviable: 3,
            survivors: vec![
                survivor("replace < with <= in f"),
                survivor("delete ! in f"),
            ],
        };
        assert_eq!(score.viable(), 10);
        let found = mutation_report(&exercise, Ok(score));
        assert_eq!(found.holes, [survivor("delete ! in f")]);
        assert_eq!(found.stale, ["replace + with - in f"]);
        let failed = mutation_report(&exercise, Err("no disk".into()));
        assert!(failed.holes.is_empty() && failed.stale.is_empty());
    }
}
