//! Begins and ends design interviews, and checks their capacity sheets.

use std::fs;
use std::path::Path;

use backlings_course::Scope;
use backlings_study::interview::design::DesignProblem;
use backlings_study::interview::design::documents::{
    MODEL_ANSWER, REVIEW, model_answer, review_file,
};
use backlings_study::interview::design::problem::read_answer_file;
use backlings_study::interview::{
    Answer, DesignAttempt, Material, Mock, MockKind, Problem, Report, SHEET,
};

use crate::Context;

impl Context {
    /// Records the start of the interview and writes the files for the learner to fill in.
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
        for (file, text) in problem.blank_files() {
            workspace.add_answer_file(&mock, &file, &text)?;
        }
        Ok(mock)
    }

    /// Checks the capacity sheet of an interview that has ended, records the result and adds the files
    /// for the self-review. Returns the check's report, and whether the learner wrote nothing.
    pub fn finish_design(
        &self,
        mock: &Mock,
        problem: &DesignProblem,
    ) -> anyhow::Result<(Option<Report>, bool)> {
        let workspace = &self.workspace;
        let report = self.check_whole_sheet(mock, problem);
        let blank = self.is_blank(mock, problem);
        workspace.update_attempt(mock, |attempt| {
            attempt.blank = blank;
            attempt.capacity_problems = report.as_ref().map(|report| report.findings.len());
        })?;
        workspace.add_answer_file(mock, REVIEW, &review_file(problem, report.as_ref()))?;
        if let Some(material) = &problem.material {
            workspace.add_answer_file(mock, MODEL_ANSWER, &model_answer(material))?;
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

    /// Records for the interview plan that a practice sheet was checked, unless it is blank.
    pub fn record_practice(&mut self, name: &str, material: &Material) {
        let sheet = read_answer_file(&self.workspace.practice_sheet(name));
        if sheet.is_ok_and(|text| !material.workload.is_blank(&text)) {
            // The check must work even if the progress can't be written.
            let _ = self.store.update(|progress| {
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
            && fs::read_dir(&dir).is_ok_and(|all| all.count() == problem.blank_files().len())
    }
}
