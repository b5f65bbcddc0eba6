//! Begins and ends design interviews, and checks capacity sheets.

use std::fs;
use std::path::{Path, PathBuf};

use backlings_course::Scope;
use backlings_progress::{StateError, Store, write_atomically};
use backlings_study::interview::design::DesignProblem;
use backlings_study::interview::design::documents::{
    MODEL_ANSWER, REVIEW, model_answer, review_file,
};
use backlings_study::interview::design::problem::{read_answer_file, step_file};
use backlings_study::interview::{
    Answer, DesignAttempt, Material, Mock, MockKind, Problem, Report, SHEET,
};
use jiff::Timestamp;

use super::Mocks;
use super::answers::{ANSWERS, create_dir};
use crate::Workspace;

/// A design interview, with its problem and the directory of its answers.
pub struct DesignInterview<'a> {
    mocks: Mocks<'a>,
    mock: &'a Mock,
    problem: &'a DesignProblem,
    dir: PathBuf,
}

impl<'a> Mocks<'a> {
    /// Records the start of the interview and writes the first step's files.
    pub fn begin_design(&self, problem: &DesignProblem, store: &Store) -> anyhow::Result<Mock> {
        let name = &problem.design.name;
        let folder = self.create_answers_dir(name)?;
        let minutes = problem.steps.iter().map(|step| step.minutes).sum();
        let problems = vec![Problem::new(name)];
        let mock = Mock::new(MockKind::Design, minutes, None, problems);
        let attempt = DesignAttempt {
            folder: Some(folder),
            ..DesignAttempt::default()
        };
        let mock = self.begin(store, mock, Some(&attempt))?;
        self.design(&mock, problem).reveal_steps(1)?;
        Ok(mock)
    }

    /// Stops a design interview's clock, unless it has already ended.
    pub fn end_design(&self, mock: &Mock) -> Result<Mock, StateError> {
        self.update(mock, |mock| {
            mock.ended.get_or_insert_with(Timestamp::now);
            Ok(())
        })
    }

    pub fn design(self, mock: &'a Mock, problem: &'a DesignProblem) -> DesignInterview<'a> {
        DesignInterview {
            mocks: self,
            mock,
            problem,
            dir: self.answers_dir(mock),
        }
    }
}

impl DesignInterview<'_> {
    /// Adds the missing files of the first `count` steps. Later ones would show what is coming.
    pub fn reveal_steps(&self, count: usize) -> anyhow::Result<()> {
        // An interview without a folder is from a release that wrote all files at the start.
        if self.mock.attempt().folder.is_some() {
            for (file, text) in self.problem.blank_files(count) {
                self.add_file(&file, &text)?;
            }
        }
        Ok(())
    }

    /// Reveals the first step that has no file yet, and returns its index.
    pub fn reveal_next_step(&self) -> anyhow::Result<Option<usize>> {
        let mut steps = self.problem.steps.iter().enumerate();
        let next = steps.position(|(index, step)| !self.dir.join(step_file(index, step)).exists());
        self.reveal_steps(next.map_or(self.problem.steps.len(), |it| it + 1))?;
        Ok(next)
    }

    /// Checks the capacity sheet of an interview that has ended, records the result and adds the files
    /// for the self-review. Returns the check's report, and whether the learner wrote nothing.
    pub fn finish(&self) -> anyhow::Result<(Option<Report>, bool)> {
        let problem = self.problem;
        self.reveal_steps(problem.steps.len())?;

        let mut report = self.check_whole_sheet();
        let blank = self.is_blank();
        self.mocks.update_attempt(self.mock, |attempt| {
            attempt.blank = blank;
            attempt.capacity_problems = report.as_ref().map(|report| report.findings.len());
        })?;

        self.add_file(REVIEW, &review_file(problem, report.as_ref()))?;
        if let Some(material) = &problem.material {
            self.add_file(MODEL_ANSWER, &model_answer(material))?;
            let sheet = self.dir.join(SHEET);
            let failure =
                record_sheet(self.mocks.workspace, &problem.design.name, material, &sheet);
            if let Some(report) = &mut report {
                report.notes.extend(failure);
            }
        }
        Ok((report, blank))
    }

    /// Returns `None` if the interview has no capacity sheet. Those that an earlier release started
    /// have neither a sheet nor a visible folder.
    pub fn check_whole_sheet(&self) -> Option<Report> {
        self.mock.attempt().folder?;
        self.check_sheet(Scope::All)
    }

    /// Returns `None` if the problem has no capacity sheet.
    pub fn check_sheet(&self, scope: Scope) -> Option<Report> {
        let material = self.problem.material.as_ref()?;
        let path = self.dir.join(SHEET);
        if self.mock.ended.is_none() && !path.exists() {
            return Some(Report::unreadable(format!(
                "{SHEET} comes with the interviewer's answers; run `backlings mock ask`"
            )));
        }
        Some(check_file(self.mocks.workspace, &path, material, scope))
    }

    /// Adds a file to the answers. An existing file is left alone, because the learner may have
    /// edited it.
    pub fn add_file(&self, name: &str, text: &str) -> anyhow::Result<()> {
        if self.dir.join(name).exists() {
            return Ok(());
        }
        create_dir(&self.dir)?;
        Ok(write_atomically(&self.dir.join(name), text.as_bytes())?)
    }

    /// Returns whether the folder contains nothing but the interview's files, without any answers.
    fn is_blank(&self) -> bool {
        let problem = self.problem;
        let dir = &self.dir;

        let is_empty = |answer: anyhow::Result<Answer>| answer.is_ok_and(|it| it.text.is_empty());
        let has_blank_sheet = problem.material.iter().all(|material| {
            read_answer_file(&dir.join(SHEET)).is_ok_and(|text| material.workload.is_blank(&text))
        });
        has_blank_sheet
            && problem.answers(dir).into_iter().all(is_empty)
            && fs::read_dir(dir)
                .is_ok_and(|all| all.count() == problem.blank_files(problem.steps.len()).len())
    }
}

/// The capacity sheet for practicing a design problem without a clock.
pub struct PracticeSheet<'a> {
    workspace: &'a Workspace,
    design: &'a str,
    pub path: PathBuf,
}

impl<'a> PracticeSheet<'a> {
    pub fn new(workspace: &'a Workspace, design: &'a str) -> Self {
        let path = workspace
            .root()
            .join(ANSWERS)
            .join(format!("{design}-practice.ini"));
        Self {
            workspace,
            design,
            path,
        }
    }

    pub fn create(&self, text: &str) -> anyhow::Result<()> {
        create_dir(&self.workspace.root().join(ANSWERS))?;
        Ok(write_atomically(&self.path, text.as_bytes())?)
    }

    /// Checks the sheet, and records that for the interview plan.
    pub fn check(&self, material: &Material) -> Report {
        let failure = record_sheet(self.workspace, self.design, material, &self.path);

        let mut report = check_file(self.workspace, &self.path, material, Scope::All);
        report.notes.extend(failure);
        report
    }
}

fn check_file(workspace: &Workspace, path: &Path, material: &Material, scope: Scope) -> Report {
    match read_answer_file(path) {
        Ok(text) => material.workload.check(&text, scope),
        Err(error) => {
            // The report is also stored in the interview's review file.
            let path = workspace.relative_path(path);
            Report::unreadable(format!("cannot read {path}: {error}"))
        }
    }
}

/// Records for the interview plan that a problem's sheet was checked, unless it is blank. Returns a note
/// if the progress can't be written, because the check must work anyway.
fn record_sheet(
    workspace: &Workspace,
    name: &str,
    material: &Material,
    path: &Path,
) -> Option<String> {
    let text = read_answer_file(path).ok()?;
    if material.workload.is_blank(&text) {
        return None;
    }

    let recorded = Store::open(&workspace.state()).and_then(|(mut store, _)| {
        store.update(|progress| {
            progress
                .capacity_sheets
                .entry(name.into())
                .or_insert_with(backlings_study::today);
        })
    });
    let error = recorded.err()?;
    Some(format!(
        "this check could not be recorded in your progress: {error}"
    ))
}
