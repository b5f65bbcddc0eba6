//! Begins and ends design interviews, and checks their capacity sheets.

use std::fs;
use std::path::Path;

use backlings_course::Scope;
use backlings_progress::Store;
use backlings_study::interview::design::DesignProblem;
use backlings_study::interview::design::documents::{
    MODEL_ANSWER, REVIEW, model_answer, review_file,
};
use backlings_study::interview::design::problem::{read_answer_file, step_file};
use backlings_study::interview::{
    Answer, DesignAttempt, Material, Mock, MockKind, Problem, Report, SHEET,
};

use crate::Context;

impl Context {
    /// Records the start of the interview and writes the first step's files.
    pub fn begin_design(&self, problem: &DesignProblem) -> anyhow::Result<Mock> {
        let (workspace, name) = (&self.workspace, &problem.design.name);
        let folder = workspace.create_answers_dir(&self.course, name)?;
        let minutes = problem.steps.iter().map(|step| step.minutes).sum();
        let problems = vec![Problem::new(name)];
        let mock = Mock::new(MockKind::Design, minutes, None, problems);
        let attempt = DesignAttempt {
            folder: Some(folder),
            ..DesignAttempt::default()
        };
        let mock = workspace.begin_mock(&self.store, mock, Some(&attempt))?;
        self.reveal_steps(&mock, problem, 1)?;
        Ok(mock)
    }

    /// Adds the missing files of the first `count` steps. Later ones would show what is coming.
    pub fn reveal_steps(
        &self,
        mock: &Mock,
        problem: &DesignProblem,
        count: usize,
    ) -> anyhow::Result<()> {
        // An interview without a folder is from a release that wrote all files at the start.
        if mock.attempt().folder.is_some() {
            for (file, text) in problem.blank_files(count) {
                self.workspace.add_answer_file(mock, &file, &text)?;
            }
        }
        Ok(())
    }

    /// Reveals the first step that has no file yet, and returns its index.
    pub fn reveal_next_step(
        &self,
        mock: &Mock,
        problem: &DesignProblem,
    ) -> anyhow::Result<Option<usize>> {
        let dir = self.workspace.answers_dir(mock);
        let mut steps = problem.steps.iter().enumerate();
        let next = steps.position(|(index, step)| !dir.join(step_file(index, step)).exists());
        self.reveal_steps(mock, problem, next.map_or(problem.steps.len(), |it| it + 1))?;
        Ok(next)
    }

    /// Checks the capacity sheet of an interview that has ended, records the result and adds the files
    /// for the self-review. Returns the check's report, and whether the learner wrote nothing.
    pub fn finish_design(
        &self,
        mock: &Mock,
        problem: &DesignProblem,
    ) -> anyhow::Result<(Option<Report>, bool)> {
        let workspace = &self.workspace;
        self.reveal_steps(mock, problem, problem.steps.len())?;
        let report = self.check_whole_sheet(mock, problem);
        let blank = self.is_blank(mock, problem);
        workspace.update_attempt(mock, |attempt| {
            attempt.blank = blank;
            attempt.capacity_problems = report.as_ref().map(|report| report.findings.len());
        })?;
        workspace.add_answer_file(mock, REVIEW, &review_file(problem, report.as_ref()))?;
        if let Some(material) = &problem.material {
            workspace.add_answer_file(mock, MODEL_ANSWER, &model_answer(material))?;
            self.record_sheet(
                &problem.design.name,
                material,
                &workspace.answers_dir(mock).join(SHEET),
            );
        }
        Ok((report, blank))
    }

    /// Returns `None` if the interview has no capacity sheet. Those that an earlier release started
    /// have neither a sheet nor a visible folder.
    pub fn check_whole_sheet(&self, mock: &Mock, problem: &DesignProblem) -> Option<Report> {
        mock.attempt().folder?;
        Some(self.check_sheet(mock, problem.material.as_ref()?, Scope::All))
    }

    pub fn check_sheet(&self, mock: &Mock, material: &Material, scope: Scope) -> Report {
        let path = self.workspace.answers_dir(mock).join(SHEET);
        if mock.ended.is_none() && !path.exists() {
            return Report::unreadable(format!(
                "{SHEET} comes with the interviewer's answers; run `backlings mock ask`"
            ));
        }
        self.check_file(&path, material, scope)
    }

    pub fn check_file(&self, path: &Path, material: &Material, scope: Scope) -> Report {
        match read_answer_file(path) {
            Ok(text) => material.workload.check(&text, scope),
            Err(error) => {
                let path = self.workspace.display_path(path);
                Report::unreadable(format!("cannot read {path}: {error}"))
            }
        }
    }

    /// Records for the interview plan that a problem's sheet was checked, unless it is blank.
    pub fn record_sheet(&self, name: &str, material: &Material, path: &Path) {
        // The check must work even if the progress can't be written.
        if read_answer_file(path).is_ok_and(|text| !material.workload.is_blank(&text))
            && let Ok((mut store, _)) = Store::open(&self.workspace.state())
        {
            let _ = store.update(|progress| {
                progress
                    .capacity_sheets
                    .entry(name.into())
                    .or_insert_with(backlings_study::today);
            });
        }
    }

    /// Returns whether the folder contains nothing but the interview's files, without any answers.
    fn is_blank(&self, mock: &Mock, problem: &DesignProblem) -> bool {
        let dir = self.workspace.answers_dir(mock);
        let is_empty = |answer: anyhow::Result<Answer>| answer.is_ok_and(|it| it.text.is_empty());
        let has_blank_sheet = problem.material.iter().all(|material| {
            read_answer_file(&dir.join(SHEET)).is_ok_and(|text| material.workload.is_blank(&text))
        });
        has_blank_sheet
            && problem.answers(&dir).into_iter().all(is_empty)
            && fs::read_dir(&dir)
                .is_ok_and(|all| all.count() == problem.blank_files(problem.steps.len()).len())
    }
}
