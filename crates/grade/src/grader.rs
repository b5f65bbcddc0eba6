//! Judges submissions in parallel, reusing the grades that are already in the journal.

use std::collections::HashMap;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, OnceLock};

use anyhow::Result;
use backlings_base::logging::LogError as _;
use backlings_base::supervise::Cancel;
use backlings_base::supervise::run_parallel;
use backlings_base::sync::lock;
use backlings_course::{ContentHash, Course, Exercise, Language};
use backlings_diagnosis::explain;
use backlings_judge::{Confirmed, Fingerprints, Judge, Sources, Verdict, fingerprint};

use super::answer::equivalents;
use super::journal::Header;
use super::verdict::GradeVerdict;
use super::{Class, Finder, Grade, Journal, Record, Submission};

/// The version of the protections against faked results. Incrementing it regrades every journal
/// without invalidating learners' caches.
const PROTECTION_VERSION: u32 = 2;

/// The exercises and settings for a grading run.
pub struct Grader<'a> {
    pub course: &'a Course,
    pub exercises: &'a [&'a Exercise],
    pub judge: &'a Judge,
    pub fingerprints: Fingerprints<'a>,
    /// The [compilers](Judge::compiler) for `exercises`.
    pub compiler: String,
    /// Finds the answers to `exercises`.
    pub finder: &'a Finder<'a>,
    pub sandboxed: bool,
    /// Whether to ignore the grades in the journal and judge everything again.
    pub force: bool,
    pub jobs: usize,
}

/// An assigned exercise.
struct Task<'a> {
    exercise: &'a Exercise,
    fingerprint: ContentHash,
    /// Judged when first needed. `None` if the course has no reference solution.
    control: OnceLock<Option<Control>>,
    equivalents: Vec<Self>,
}

/// The result of the reference solution on this machine.
struct Control {
    /// If this fails too, the student is not at fault.
    grade: Grade,
    /// The tests that a submission must also be confirmed to pass, if the reference solution passed.
    confirmed: Option<Confirmed>,
}

impl Task<'_> {
    /// Returns the task for the version that an answer was written for.
    fn version(&self, language: Language) -> &Self {
        let mut equivalents = self.equivalents.iter();
        equivalents
            .find(|it| it.exercise.language() == language)
            .unwrap_or(self)
    }
}

/// What the workers of one run share.
struct Run<'a> {
    tasks: &'a [Task<'a>],
    journal: Mutex<&'a mut Journal>,
    /// The number of solutions that have been judged.
    judged: AtomicUsize,
}

impl Grader<'_> {
    /// Grades a class, writes the results to `journal`, and calls `on` after each submission.
    /// Returns the number of solutions that had to be judged.
    pub fn grade(
        &self,
        class: &Class,
        mut journal: Journal,
        on: &(dyn Fn(&str) + Sync),
    ) -> Result<usize> {
        let tasks = self.tasks(self.exercises.to_vec())?;
        let header = Header::new(course_hash(&tasks), class);
        journal.begin(&header)?;

        // Runs with different journals may share a cache, so each gets its own worker names.
        let journal_id =
            ContentHash::of([("", journal.path.as_os_str().as_encoded_bytes())]).to_small_int();
        let run = Run {
            tasks: &tasks,
            journal: Mutex::new(&mut journal),
            judged: AtomicUsize::new(0),
        };

        let first_error = OnceLock::new();
        run_parallel(
            &class.submissions,
            self.jobs,
            &|worker, submission| {
                let worker = format!("{journal_id}-{worker}");
                if let Err(error) = self.update_record(&run, submission, &worker) {
                    first_error.get_or_init(|| error);
                    return None;
                }
                Some(&submission.name)
            },
            &mut |_, name| on(name),
        );
        if let Some(error) = first_error.into_inner() {
            return Err(error);
        }

        let judged = run.judged.into_inner();
        journal.finish(header, class)?;
        Ok(judged)
    }

    fn tasks<'e>(&self, exercises: Vec<&'e Exercise>) -> Result<Vec<Task<'e>>> {
        let tasks = exercises.into_iter().map(|exercise| {
            let fingerprint = self.fingerprints.exercise(exercise)?;
            Ok(Task {
                exercise,
                fingerprint: fingerprint::hash(&format!("{fingerprint} {PROTECTION_VERSION}"), []),
                control: OnceLock::new(),
                equivalents: self.tasks(equivalents(exercise))?,
            })
        });
        tasks.collect()
    }

    /// Grades a submission, and adds its record to the journal if that has changed.
    fn update_record(&self, run: &Run<'_>, submission: &Submission, worker: &str) -> Result<()> {
        let stored = lock(&run.journal).get(&submission.name)?;
        let before = if self.force { None } else { stored };

        let record = Record {
            submission: submission.name.clone(),
            students: submission.students.clone(),
            late: submission.late,
            results: self.grades(run, submission, before.as_ref(), worker),
        };
        if before.as_ref() != Some(&record) {
            lock(&run.journal).add(&record)?;
        }

        Ok(())
    }

    /// Returns a grade for each task. An answer that is unchanged since `previous_record` isn't judged
    /// again.
    fn grades(
        &self,
        run: &Run<'_>,
        submission: &Submission,
        previous_record: Option<&Record>,
        worker: &str,
    ) -> Vec<Grade> {
        let mut grades_by_key = HashMap::new();
        if let Some(record) = previous_record {
            for grade in &record.results {
                grades_by_key.insert(&grade.key, grade);
            }
        }

        let reuse_or_judge = |task: &Task<'_>, sources: &Sources| {
            let name = &task.exercise.name;
            let key = Fingerprints::verdict(task.fingerprint, sources, &self.compiler);
            if let Some(&grade) = grades_by_key.get(&key) {
                log::debug!(
                    "{}: reusing the journal's grade for {name}",
                    submission.name
                );
                return grade.clone();
            }

            log::debug!("{}: judging {name}", submission.name);
            run.judged.fetch_add(1, Ordering::Relaxed);
            let mut grade = self.grade_answer(task, sources, worker);
            // A grade without a key is never reused.
            if !grade.is_environment_error() {
                grade.key = key;
            }
            grade
        };

        let mut grades = Vec::new();
        for (task, finding) in run.tasks.iter().zip(self.finder.find(submission)) {
            let grade = match &finding.answer {
                Ok(answer) => reuse_or_judge(task.version(answer.version), &answer.sources),
                Err((verdict, reason)) => Grade::new(task.exercise, *verdict, reason),
            };
            grades.push(grade.annotated(&finding.notes, finding.flag));
        }

        grades
    }

    /// Judges an answer. If it fails, the reference solution serves as a control that shows whether the
    /// machine is at fault.
    fn grade_answer(&self, task: &Task<'_>, sources: &Sources, worker: &str) -> Grade {
        // If the dependencies failed to build, don't retry for every student.
        if let Some(Some(control)) = task.control.get()
            && control.grade.is_environment_error()
        {
            return control.grade.clone();
        }

        let exercise = task.exercise;
        let judged_control = || {
            task.control
                .get_or_init(|| self.judge_solution(exercise, worker))
                .as_ref()
        };

        let judge_answer = || match self.judge_sources(exercise, sources, worker) {
            Ok((mut verdict, confirmed)) => {
                // The answer must be confirmed to pass the same tests as the reference solution.
                if !confirmed.is_complete {
                    let reference = judged_control().and_then(|control| control.confirmed.as_ref());
                    verdict = confirmed.require(reference, verdict);
                }
                self.grade_of(exercise, sources, verdict)
            }
            Err(reason) => Grade::new(exercise, GradeVerdict::ENVIRONMENT, &reason),
        };

        let solution_passes_now = || {
            let control = self.judge_solution(exercise, worker);
            control.is_some_and(|it| it.grade.is_pass())
        };

        let mut grade = judge_answer();
        // An answer can break a tool, such as the linker. The machine isn't at fault if that happens
        // both before and after the solution has passed.
        if grade.is_environment_error() && solution_passes_now() {
            grade = judge_answer();
            if grade.is_environment_error() {
                let cause = grade.reason.lines().next().unwrap_or_default();
                let reason = format!(
                    "The solution passes on this machine, but this answer can't run.\n{cause}"
                );
                grade = Grade::new(exercise, GradeVerdict::CRASHED, &reason);
            }
        }

        if grade.is_pass() {
            return grade;
        }
        match judged_control() {
            Some(control) => control.assess_failure(exercise, grade),
            None => grade,
        }
    }

    /// Judges the reference solution, if the course has one.
    fn judge_solution(&self, exercise: &Exercise, worker: &str) -> Option<Control> {
        let files = self.course.solution(exercise);
        let solution = Sources::from_files(files.log_error("reading a reference solution")?);

        Some(match self.judge_sources(exercise, &solution, worker) {
            Ok((verdict, confirmed)) => {
                let grade = self.grade_of(exercise, &solution, verdict);
                Control {
                    confirmed: grade.is_pass().then_some(confirmed),
                    grade,
                }
            }
            Err(reason) => Control {
                grade: Grade::new(exercise, GradeVerdict::ENVIRONMENT, &reason),
                confirmed: None,
            },
        })
    }

    /// Runs the judge. The error describes a problem with this machine.
    fn judge_sources(
        &self,
        exercise: &Exercise,
        sources: &Sources,
        worker: &str,
    ) -> Result<(Verdict, Confirmed), String> {
        backlings_judge::submission::judge(
            self.judge,
            self.course,
            exercise,
            sources,
            worker,
            self.sandboxed,
        )
        .map_err(|error| error.to_string())
    }

    fn grade_of(&self, exercise: &Exercise, sources: &Sources, verdict: Verdict) -> Grade {
        let cancel = Cancel::new();
        let request = self.judge.request(self.course, exercise, sources, &cancel);
        Grade::of(exercise, &explain(&request, verdict))
    }
}

impl Control {
    /// Returns the final grade of an answer that didn't pass. The student is only blamed if the
    /// reference solution passes.
    fn assess_failure(&self, exercise: &Exercise, failure: Grade) -> Grade {
        if self.grade.is_pass() {
            return Grade {
                tests: self.grade.tests,
                ..failure
            };
        }
        if self.grade.is_environment_error() {
            return self.grade.clone();
        }

        let reason = format!(
            "the reference solution fails on this machine; run `backlings dev check`, or try \
             --no-fence\n{}",
            self.grade.reason
        );
        Grade::new(exercise, GradeVerdict::ENVIRONMENT, &reason)
    }
}

/// Hashes the assigned exercises. The compiler version is left out, so that partitions graded on
/// different machines can be merged.
fn course_hash(tasks: &[Task<'_>]) -> ContentHash {
    let exercises = tasks
        .iter()
        .map(|task| (task.exercise.name.clone(), task.fingerprint.to_string()));

    fingerprint::hash(env!("CARGO_PKG_VERSION"), exercises)
}
