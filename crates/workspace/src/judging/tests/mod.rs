//! Tests what verdicts, takes and resets do to the learner's place.

mod current_part;
mod next_step;
mod waits;

use std::process::Command;

use backlings_judge::StageScope;
use backlings_progress::{Direction, OperationKind};
use backlings_study::passed_parts;
use backlings_study::skills::Outcome;

use super::Occasion;
use crate::fixture::learner::{Learner, OWN_MARK, PARTS};
use crate::projects::ProjectCode;
use crate::{export, planning};

impl Learner {
    /// Tests the code as `backlings run` does.
    fn run(&mut self, name: &str) {
        let verdict = self.verdict(name, &StageScope::All);
        self.record(&verdict, Occasion::Attempt);
    }

    /// Tests the code as a save in watch mode does.
    fn save(&mut self, name: &str) {
        let verdict = self.verdict(name, &StageScope::OwnTests);
        self.record(&verdict, Occasion::Change);
    }

    fn pass(&mut self, name: &str) {
        self.write_parts(name, PARTS);
        self.run(name);
        assert!(self.progress().is_done(name));
    }

    fn wait(&mut self, stage: &str) {
        self.write_parts(stage, PARTS);
        self.save(stage);
        assert!(self.progress().is_waiting(stage));
    }

    /// Takes a stage's starting code.
    fn join(&mut self, stage: &str) {
        let (copy, store) = self.editing(stage);
        let project = ProjectCode::edited_in(copy).unwrap();
        let language = project.starting_language(store.progress());
        project
            .reset_to_language(language, OperationKind::Join, store)
            .unwrap();
    }

    fn go_to(&mut self, name: &str) {
        let store = &mut self.context.store;
        store.browse(|progress| progress.set_current(name)).unwrap();
    }

    fn undo(&mut self) -> String {
        self.reverse(Direction::Undo).unwrap()
    }

    fn redo(&mut self) -> String {
        self.reverse(Direction::Redo).unwrap()
    }

    fn passed_parts(&self, name: &str) -> usize {
        passed_parts(&self.context.store, self.exercise(name))
    }

    fn is_solved_unaided(&self, name: &str) -> bool {
        let activity = self.context.activity().unwrap();
        Outcome::of(self.progress(), &activity, self.exercise(name)) == Outcome::Alone
    }

    fn unfinished(&self) -> Vec<String> {
        let unfinished = planning::unfinished(&self.context).unwrap();
        Vec::from_iter(
            unfinished
                .iter()
                .map(|it| format!("{} {}", it.name, it.state())),
        )
    }

    /// Exports the project's history, and returns the subjects of the commits that add the learner's
    /// own lines. Returns `None` if Git is missing.
    fn own_commits(&self) -> Option<String> {
        Command::new("git").arg("--version").output().ok()?;

        let dir = tempfile::tempdir_in(self.dir.path()).unwrap();
        let stage = self.exercise("one");
        export::export_stage(&self.context, stage, self.sources("one"), dir.path(), true).unwrap();

        let log = Command::new("git")
            .args(["log", "--reverse", "--format=%s", "-G", OWN_MARK])
            .current_dir(dir.path())
            .output();
        Some(String::from_utf8(log.unwrap().stdout).unwrap())
    }
}
