//! Benchmarks `backlings run` after a one-line edit, on a random sample of real exercises.

use std::path::{Path, PathBuf};

use anyhow::ensure;
use backlings_course::{ContentHash, Course, Exercise, Language, Runner};
use backlings_judge::GoToolchain;
use backlings_workspace::setup;
use serde::Serialize;

use super::comparison::{Comparison, OTHER};
use super::contender::{Contender, Timing};
use super::stats::Samples;

/// Specifies which exercises to measure, and how.
#[derive(Clone, Debug)]
pub struct SamplePlan {
    /// The number of exercises.
    pub size: usize,
    pub seed: u64,
    /// The language of the versions to measure. They must be selected in the course.
    pub language: Language,
    /// The number of timed runs per exercise and binary.
    pub runs: usize,
    /// Whether to skip the exercises that need crates from a registry.
    pub offline: bool,
    /// Another backlings binary to compare with. Without one, Go is compared with `go test`.
    pub against: Option<PathBuf>,
    /// Where to keep the workspaces, or `None` for a temporary directory.
    pub dir: Option<PathBuf>,
}

/// The results for the measured binary and, if there is one, the binary it is compared with.
#[derive(Debug, Serialize)]
pub struct SampleReport {
    pub seed: u64,
    pub this: Measured,
    pub other: Option<Measured>,
    /// Whether `other` is `go test`, which only has total times.
    #[serde(skip)]
    pub is_against_go: bool,
    /// `this.total_ms` divided by `other.total_ms`.
    pub ratio: Option<Distribution>,
}

/// One binary's results.
#[derive(Debug, Serialize)]
pub struct Measured {
    pub total_ms: Distribution,
    pub compile_ms: Distribution,
    pub tests_ms: Distribution,
    /// The time spent in neither the compiler nor the tests.
    pub overhead_ms: Distribution,
    pub exercises: Vec<ExerciseTimes>,
}

/// The medians of one exercise's runs.
#[derive(Debug, Serialize)]
pub struct ExerciseTimes {
    pub name: String,
    pub total_ms: f64,
    pub compile_ms: f64,
    pub tests_ms: f64,
    pub overhead_ms: f64,
}

/// How a time is distributed over the exercises.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Distribution {
    pub median: f64,
    pub p90: f64,
    pub max: f64,
}

/// Measures the executable at `program`, passing a description of each step to `on`.
///
/// # Errors
/// Fails if the sample is empty or a solution doesn't pass.
pub fn measure(
    program: &Path,
    course: &Course,
    plan: &SamplePlan,
    on: &mut dyn FnMut(&str),
) -> anyhow::Result<SampleReport> {
    let temp_dir = tempfile::TempDir::with_prefix("backlings-bench-")?;
    let dir = std::path::absolute(plan.dir.as_deref().unwrap_or(temp_dir.path()))?;

    on("creating workspaces");
    let contenders = contenders(program, course, plan, &dir)?;

    let sample = choose(course, plan, &contenders);
    ensure!(
        !sample.is_empty(),
        "there are no exercises to measure; run it again without `--offline` or `--against`"
    );

    let mut results: Vec<Vec<ExerciseTimes>> = contenders.iter().map(|_| Vec::new()).collect();
    for (index, exercise) in sample.iter().enumerate() {
        on(&format!(
            "{} ({} of {})",
            exercise.name,
            index + 1,
            sample.len()
        ));
        let timings = time(exercise, &contenders, plan.runs)?;
        for (contender_results, runs) in results.iter_mut().zip(timings) {
            contender_results.push(ExerciseTimes::of(exercise, &runs));
        }
    }

    // The first contender is `program`, and the second is what it is compared with, if anything.
    let this = Measured::of(results.remove(0));
    let other = results.pop().map(Measured::of);
    Ok(SampleReport {
        seed: plan.seed,
        is_against_go: contenders.iter().any(|contender| contender.go.is_some()),
        ratio: other
            .as_ref()
            .map(|other| this.total_ms.divided_by(other.total_ms)),
        this,
        other,
    })
}

/// Creates the workspace of `program`, followed by that of whatever it is compared with.
fn contenders(
    program: &Path,
    course: &Course,
    plan: &SamplePlan,
    dir: &Path,
) -> anyhow::Result<Vec<Contender>> {
    let comparison = Comparison {
        program,
        against: plan.against.as_deref(),
        course,
        language: plan.language,
        dir,
    };
    let mut contenders = comparison.contenders()?;

    // Without another binary, Go exercises are compared with a plain `go test`.
    if plan.against.is_none() && plan.language == Language::Go {
        let mut go_test = comparison.contender(program, OTHER)?;
        go_test.go = Some(GoToolchain::find(dir)?);
        contenders.push(go_test);
    }
    Ok(contenders)
}

/// Picks the sample from the exercises that every binary has. An exercise's rank depends only on its
/// name and the seed, so adding exercises to the course barely changes the sample.
fn choose<'c>(
    course: &'c Course,
    plan: &SamplePlan,
    contenders: &[Contender],
) -> Vec<&'c Exercise> {
    let mut sample: Vec<&Exercise> = course.exercises().iter().collect();

    // `run` starts a lab's server every time, and stages have a benchmark of their own.
    sample.retain(|exercise| {
        exercise.is_self_contained() && exercise.listed_language() == plan.language
    });
    if plan.language == Language::Go {
        sample.retain(|exercise| exercise.runner() == Runner::Go);
    }
    sample.retain(|exercise| !(plan.offline && setup::needs_registry(course, exercise)));
    sample.retain(|exercise| {
        contenders
            .iter()
            .all(|contender| contender.has(&exercise.name))
    });

    let seed = plan.seed.to_le_bytes();
    sample.sort_by_cached_key(|exercise| {
        ContentHash::of([(exercise.name.as_str(), seed.as_slice())]).to_small_int()
    });
    sample.truncate(plan.size);
    sample
}

/// Returns each binary's timings for an exercise.
fn time(
    exercise: &Exercise,
    contenders: &[Contender],
    runs: usize,
) -> anyhow::Result<Vec<Vec<Timing>>> {
    let mut solutions = Vec::new();
    for contender in contenders {
        solutions.push(contender.solve(&exercise.name)?);
    }

    let mut timings = vec![Vec::new(); contenders.len()];
    let mut order: Vec<usize> = (0..contenders.len()).collect();
    for run in 0..=runs {
        for &index in &order {
            let (path, solution) = &solutions[index];
            std::fs::write(path, edited(solution, exercise, run))?;
            let timing = contenders[index].run(&exercise.name)?;
            // The first run builds the dependencies and fills the incremental cache.
            if run > 0 {
                timings[index].push(timing);
            }
        }
        // Take turns going first, so that neither binary has an advantage.
        order.reverse();
    }
    Ok(timings)
}

/// Returns a solution with an edit that is different for each `run`. In Rust, the edit is a
/// statement in the first public function, so that rustc has to generate code again.
fn edited(solution: &str, exercise: &Exercise, run: usize) -> String {
    if exercise.runner() == Runner::Go {
        // Go's cache outlives the benchmark, so an edit must never be repeated.
        let now = jiff::Timestamp::now();
        return format!("{solution}\nvar Edited = \"{now}\"\n");
    }
    if !exercise.declares_tests() {
        // Blank lines are the only edit that is harmless in every file format.
        return solution.to_string() + &"\n".repeat(run);
    }

    let mut end = 0;
    for line in solution.split_inclusive('\n') {
        end += line.len();
        let line = line.trim();
        let is_public_function = line.starts_with("pub fn ") || line.starts_with("pub async fn ");
        if is_public_function && line.ends_with('{') {
            let (before, after) = solution.split_at(end);
            return format!("{before}let _edit = {run};\n{after}");
        }
    }
    format!("{solution}\nconst _EDIT: usize = {run};\n")
}

impl ExerciseTimes {
    fn of(exercise: &Exercise, timings: &[Timing]) -> Self {
        let median =
            |part: fn(&Timing) -> f64| timings.iter().map(part).collect::<Samples>().median();
        Self {
            name: exercise.name.clone(),
            total_ms: median(|timing| timing.total),
            compile_ms: median(|timing| timing.compile),
            tests_ms: median(|timing| timing.tests),
            overhead_ms: median(|timing| timing.total - timing.compile - timing.tests),
        }
    }
}

impl Measured {
    fn of(exercises: Vec<ExerciseTimes>) -> Self {
        let distribution = |part: fn(&ExerciseTimes) -> f64| {
            let samples: Samples = exercises.iter().map(part).collect();
            Distribution {
                median: samples.median(),
                p90: samples.percentile(90),
                max: samples.percentile(100),
            }
        };
        Self {
            total_ms: distribution(|times| times.total_ms),
            compile_ms: distribution(|times| times.compile_ms),
            tests_ms: distribution(|times| times.tests_ms),
            overhead_ms: distribution(|times| times.overhead_ms),
            exercises,
        }
    }
}

impl Distribution {
    fn divided_by(self, other: Self) -> Self {
        Self {
            median: self.median / other.median,
            p90: self.p90 / other.p90,
            max: self.max / other.max,
        }
    }
}
