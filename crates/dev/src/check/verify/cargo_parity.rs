//! Checks cargo parity: `cargo test` in a fresh workspace must give the same result as the judge.
//!
//! All exercises share one workspace and run in batches. Each round writes the next case of
//! every exercise in the batch and tests them all with a single cargo invocation, which is several
//! times faster than starting cargo for each case.
//!
//! `--sample` without `--write` reuses the judge's builds, so it can't notice that a group relies
//! on another group's features.

use std::collections::{BTreeSet, HashMap};
use std::time::Duration;

use anyhow::{Context, anyhow, bail};
use backlings_base::fs_util;
use backlings_base::logging::LogError;
use backlings_base::supervise::{Cancel, ExitKind, Job, Limits, Stream, Termination, run_parallel};
use backlings_course::{Exercise, ExpectedFailure, File, VerdictName};
use backlings_judge::{STRIP, group_env, set_env};
use backlings_workspace::Workspace;
use backlings_workspace::setup::{self, CargoPackages, InitOptions};

use crate::check::Checker;
use crate::check::finding::{Finding, Rule};
use crate::check::target::TargetKind;

/// An exercise and its cases: the stub, the solution or wrong answers.
pub struct ParityJob<'a> {
    /// The index into the list of checked exercises.
    pub index: usize,
    pub exercise: &'a Exercise,
    pub cases: Vec<Case<'a>>,
}

/// A stub, solution or wrong answer, with the judge's outcome for it.
pub struct Case<'a> {
    pub kind: &'a TargetKind,
    pub files: &'a [File],
    pub outcome: &'a ExpectedFailure,
    /// Whether an earlier run already confirmed parity.
    pub(crate) confirmed: bool,
}

impl Case<'_> {
    /// Returns whether this case terminates without the judge's limits.
    pub(crate) fn terminates(&self) -> bool {
        ["passed", "tests_failed", "crashed"].contains(&self.outcome.verdict.as_str())
    }
}

/// The result of comparing one case.
pub struct ParityResult {
    pub index: usize,
    pub kind: TargetKind,
    pub(crate) mismatch: Option<Finding>,
}

/// The maximum number of exercises per cargo invocation.
const BATCH: usize = 32;
/// The time limit for a cargo invocation is the sum of a fixed part and a part for each exercise.
const BATCH_TIMEOUT: Duration = Duration::from_secs(600);
const TIMEOUT_PER_EXERCISE: Duration = Duration::from_secs(10);

impl Checker<'_> {
    /// Returns whether cargo unifies features across all dependency groups, as the judge does, which
    /// avoids rebuilding crates. Otherwise each group gets only its own, as in a learner's workspace.
    fn unifies_features(&self) -> bool {
        self.options.scope.is_sample() && !self.options.write
    }

    /// Compares every case and passes each batch's results to `on`.
    pub(crate) fn compare_with_cargo(
        &self,
        mut parity_jobs: Vec<ParityJob<'_>>,
        on: &mut dyn FnMut(Vec<ParityResult>),
    ) {
        let workspace = match self.workspace(&parity_jobs) {
            Ok(workspace) => workspace,
            Err(what) => return on(environment_errors(&parity_jobs, &what)),
        };

        let cause = |job: &ParityJob<'_>| job.exercise.cause();
        let batch_key = |job: &ParityJob<'_>| {
            let group = if self.unifies_features() {
                None
            } else {
                Some(&self.course.group(job.exercise).name)
            };
            // Each lab is a batch of its own, so that its tests get a clean server.
            let lab = job.exercise.lab_server().map(|_| job.index);
            (cause(job), group, lab)
        };

        parity_jobs.sort_by_key(batch_key);
        let mut batches = Vec::new();
        for compatible_jobs in parity_jobs.chunk_by(|one, two| batch_key(one) == batch_key(two)) {
            batches.extend(compatible_jobs.chunks(BATCH));
        }

        // An incident's causes share a directory, so they must take turns.
        for batches_of_cause in batches.chunk_by(|one, two| cause(&one[0]) == cause(&two[0])) {
            run_parallel(
                batches_of_cause,
                self.options.jobs,
                &|_, batch| Some(self.compare_batch(&workspace, batch)),
                &mut |_, comparisons| on(comparisons),
            );
        }
    }

    /// Compares all cases of a batch. Each round tests the next case of every exercise that has one.
    fn compare_batch(
        &self,
        workspace: &Workspace,
        parity_jobs: &[ParityJob<'_>],
    ) -> Vec<ParityResult> {
        let mut comparisons = Vec::new();
        let case_counts = parity_jobs.iter().map(|job| job.cases.len());
        let rounds = case_counts.max().unwrap_or(0);
        for round in 0..rounds {
            let entries: Vec<_> = parity_jobs
                .iter()
                .filter_map(|job| Some((job, job.cases.get(round)?)))
                .collect();

            let mut combined_run = self.cargo(workspace, &entries);
            for &(job, case) in &entries {
                let name = &job.exercise.name;
                let outcome_if_any = match &mut combined_run {
                    Ok(outcomes) => Ok(outcomes.remove(name)),
                    Err(error) if entries.len() == 1 => Err(anyhow!("{error:#}")),
                    // A single build failure stops cargo from running any tests, so retry each
                    // exercise separately.
                    Err(_) => self
                        .cargo(workspace, &[(job, case)])
                        .map(|mut outcomes| outcomes.remove(name)),
                };
                let cargo_outcome =
                    outcome_if_any.and_then(|outcome| outcome.context("cargo reported nothing"));

                comparisons.push(ParityResult {
                    index: job.index,
                    kind: case.kind.clone(),
                    mismatch: compare(job.exercise, case, cargo_outcome),
                });
            }
        }
        comparisons
    }

    fn workspace(&self, parity_jobs: &[ParityJob<'_>]) -> anyhow::Result<Workspace> {
        let dir = self.state.join("agree");
        if dir.exists() {
            std::fs::remove_dir_all(&dir).log_error("removing the previous parity workspace");
        }

        let options = InitOptions::for_roadmap(backlings_course::FULL_ROADMAP);
        let workspace = setup::init(&dir, self.course, &options)?.workspace;

        for job in parity_jobs {
            setup::install_version(&workspace, self.course, job.exercise)?;
            let group = self.course.group(job.exercise);
            CargoPackages::new(&workspace, self.course).activate(group)?;
        }
        self.configure_profiles(&workspace, parity_jobs)?;
        Ok(workspace)
    }

    /// Applies the judge's build profile to the workspace and strips debug info from the exercise
    /// binaries.
    fn configure_profiles(
        &self,
        workspace: &Workspace,
        parity_jobs: &[ParityJob<'_>],
    ) -> anyhow::Result<()> {
        let path = workspace.root().join("Cargo.toml");
        let mut manifest: toml::Table = std::fs::read_to_string(&path)?.parse()?;
        let judge_manifest = self.course.bundle().text("kit/groups/Cargo.toml");
        let mut judge_manifest: toml::Table = judge_manifest.unwrap_or_default().parse()?;
        manifest.extend(judge_manifest.remove_entry("profile"));

        if self.unifies_features() {
            manifest["workspace"]["resolver"] = "1".into();
            CargoPackages::new(workspace, self.course).share_kit(&self.state.join("kit"))?;
        }

        let mut text = manifest.to_string();
        let groups = parity_jobs
            .iter()
            .map(|job| setup::package_of(self.course, job.exercise));
        for group in groups.collect::<BTreeSet<_>>() {
            text += &format!("\n[profile.dev.package.exercises-{group}]\nstrip = \"{STRIP}\"\n");
        }
        Ok(std::fs::write(path, text)?)
    }

    /// Tests these cases with one cargo command, and returns the outcomes by exercise.
    fn cargo(
        &self,
        workspace: &Workspace,
        entries: &[(&ParityJob<'_>, &Case<'_>)],
    ) -> anyhow::Result<HashMap<String, PlainOutcome>> {
        for (job, case) in entries {
            for file in case.files {
                fs_util::save(&workspace.dir(job.exercise).join(&file.name), &file.bytes)?;
            }
        }

        let exercises: Vec<&Exercise> = entries.iter().map(|(job, _)| job.exercise).collect();
        let mut cargo_job = self.job(workspace, &exercises)?;
        let cancel = Cancel::new();
        // A lab is always alone in its batch.
        let servers = exercises[0].needs().servers;
        let _leases =
            self.judge
                .servers()
                .connect(servers, &mut cargo_job, &cancel, &mut |_| {})?;

        let mut stdout_bytes = Vec::new();
        let mut stderr_bytes = Vec::new();
        let mut collect = |stream, bytes: &[u8]| match stream {
            Stream::Out => stdout_bytes.extend_from_slice(bytes),
            Stream::Err => stderr_bytes.extend_from_slice(bytes),
        };
        let outcome = self
            .judge
            .supervisor()
            .run(&cargo_job, &cancel, &mut collect)?;
        let stdout = String::from_utf8_lossy(&stdout_bytes);
        let stderr = String::from_utf8_lossy(&stderr_bytes);

        let outcomes_by_exercise = read(&stdout, &stderr);
        if outcomes_by_exercise.len() == entries.len() {
            return Ok(outcomes_by_exercise);
        }
        match outcome.termination {
            Termination::Exited(ExitKind::Code(_)) => {
                let error = stderr.lines().find(|line| line.starts_with("error"));
                bail!("{}", error.unwrap_or("cargo did not run any tests"))
            }
            _ => bail!("cargo did not finish"),
        }
    }

    /// Builds the `cargo test` command for these exercises.
    fn job(&self, workspace: &Workspace, exercises: &[&Exercise]) -> anyhow::Result<Job> {
        let toolchain = self.judge.toolchain()?;
        let mut args: Vec<String> = ["test", "--offline", "--no-fail-fast", "--color", "never"]
            .map(String::from)
            .into();
        args.push(format!("--target={}", toolchain.host));
        if self.unifies_features() {
            args.extend(["--workspace", "--exclude=exercises-apart"].map(String::from));
        } else {
            let packages: BTreeSet<String> = exercises
                .iter()
                .map(|exercise| {
                    format!(
                        "--package=exercises-{}",
                        setup::package_of(self.course, exercise)
                    )
                })
                .collect();
            args.extend(packages);
        }
        for exercise in exercises {
            args.push(format!("--test={}", exercise.name));
        }

        let target = self.state.join("cache").join("deps");
        let mut env = group_env(toolchain, &target, self.judge.linker().as_deref());
        set_env(&mut env, "RUST_BACKTRACE", "0");

        let timeout = BATCH_TIMEOUT + TIMEOUT_PER_EXERCISE * exercises.len() as u32;
        Ok(Job {
            program: toolchain.cargo.clone(),
            args: args.into_iter().map(Into::into).collect(),
            dir: workspace.root().into(),
            env,
            scratch: None,
            limits: Limits::timeout(timeout),
        })
    }
}

fn environment_errors(parity_jobs: &[ParityJob<'_>], error: &anyhow::Error) -> Vec<ParityResult> {
    let what = format!("cannot run `cargo test`: {error:#}");

    let mut results = Vec::new();
    for job in parity_jobs {
        for case in &job.cases {
            results.push(ParityResult {
                index: job.index,
                kind: case.kind.clone(),
                mismatch: Some(Finding::new(Rule::Environment, &job.exercise.name, &what)),
            });
        }
    }
    results
}

/// The outcome of an exercise's tests without the judge.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct PlainOutcome {
    /// The failed tests, by the names that the test harness uses.
    pub(super) failed: Vec<String>,
    /// Whether the summary line said "ok", or `None` if there was no summary.
    pub(super) ok: Option<bool>,
}

/// Parses cargo's output. The nth `Running tests/NAME.rs (…/NAME-hash)` line on stderr corresponds
/// to the nth `running …` line on stdout.
fn read(stdout: &str, stderr: &str) -> HashMap<String, PlainOutcome> {
    let names = stderr.lines().filter_map(|line| {
        let path = line.trim().strip_prefix("Running ")?;
        let binary = path.rsplit(['/', '\\']).next()?.trim_end_matches(')');
        let (name, _hash) = binary.rsplit_once('-')?;
        Some(name.to_string())
    });

    let mut outcomes: Vec<PlainOutcome> = Vec::new();
    for line in stdout.lines() {
        let words: Vec<&str> = line.split_whitespace().collect();
        match (words.as_slice(), outcomes.last_mut()) {
            (["running", _, "test" | "tests"], _) => outcomes.push(PlainOutcome::default()),
            (["test", name, .., "FAILED"], Some(outcome)) => {
                outcome.failed.push((*name).to_string())
            }
            (["test", "result:", result, ..], Some(outcome)) => {
                outcome.ok = Some(*result == "ok.");
            }
            _ => {}
        }
    }
    names.zip(outcomes).collect()
}

/// Returns a finding if the judge's outcome differs from the `reported` one.
pub(super) fn compare(
    exercise: &Exercise,
    case: &Case<'_>,
    reported: anyhow::Result<PlainOutcome>,
) -> Option<Finding> {
    let command = format!("`{}`", exercise.runner().test_command());
    let judge_outcome = case.outcome;
    let finding = |what: String| {
        let label = match case.kind {
            TargetKind::Wrong(name) => format!("{name}.diff"),
            kind => format!("the {}", String::from(kind.clone())),
        };
        let what = format!("{label}: {what}");
        Some(Finding::new(Rule::Agreement, exercise.dir(), what))
    };

    let reported = match reported {
        Ok(reported) => reported,
        Err(error) => return finding(format!("{command} did not run the tests: {error:#}")),
    };

    let prefix = exercise.test_prefix();
    let failed_tests = reported
        .failed
        .iter()
        .map(|name| name.strip_prefix(prefix).unwrap_or(name).into());
    let plain_failure = ExpectedFailure::new("tests_failed", failed_tests.collect());
    // `ok` is `None` if the tests ended without a summary, which agrees with a crash.
    let agrees = match judge_outcome.verdict.as_str() {
        name if VerdictName::Passed.is(name) => reported.ok == Some(true),
        "tests_failed" => {
            reported.ok == Some(false) && judge_outcome.agrees(&plain_failure, exercise.varies)
        }
        _ => reported.ok != Some(true),
    };
    if agrees {
        return None;
    }

    let plain_summary = match reported.ok {
        Some(true) => "passes".to_string(),
        Some(false) => format!("fails {}", plain_failure.tests.join(", ")),
        None => "crashes".to_string(),
    };
    let judge_summary = match judge_outcome.verdict.as_str() {
        "tests_failed" => format!("tests_failed ({})", judge_outcome.tests.join(", ")),
        verdict => verdict.to_string(),
    };
    finding(format!(
        "the judge reports {judge_summary}, but {command} {plain_summary}"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_cargo_stdout_and_stderr() {
        let err = "   Compiling exercises-core\n    Finished `test` profile\n     Running exercises/01_a/one/one.rs (/t/debug/deps/one-0a1b)\n     Running exercises/01_a/two_b/two_b.rs (/t/debug/deps/two_b-99)\nerror: test failed, to rerun pass `--test one`\n     Running exercises/01_a/dead/dead.rs (/t/debug/deps/dead-7)\n";
        let out = "\nrunning 2 tests\ntest tests::a ... ok\ntest tests::b ... FAILED\n\nfailures:\n\ntest result: FAILED. 1 passed; 1 failed;\n\n\nrunning 1 test\ntest tests::p - should panic ... ok\n\ntest result: ok. 1 passed\n\nrunning 1 test\n";
        let reported = read(out, err);
        assert_eq!(reported["one"].failed, ["tests::b"]);
        assert_eq!(reported["one"].ok, Some(false));
        assert_eq!(
            reported["two_b"],
            PlainOutcome {
                failed: Vec::new(),
                ok: Some(true)
            }
        );
        assert_eq!(reported["dead"], PlainOutcome::default());
    }
}
