//! What a [`Learner`] does with commands, and what the reports then say.

use std::process::Command;

use backlings_judge::StageScope;
use backlings_progress::{Direction, OperationKind};
use backlings_study::passed_parts;
use backlings_study::skills::Outcome;
use backlings_workspace::judging::Occasion;
use backlings_workspace::projects::ProjectCode;
use backlings_workspace::{export, planning};

use crate::learner::{Learner, OWN_MARK, PARTS};

impl Learner {
    /// Tests the code as `backlings run` does.
    pub fn run(&mut self, name: &str) {
        let verdict = self.verdict(name, &StageScope::All);
        self.record(&verdict, Occasion::Attempt);
    }

    /// Tests the code as a save in watch mode does.
    pub fn save(&mut self, name: &str) {
        let verdict = self.verdict(name, &StageScope::OwnTests);
        self.record(&verdict, Occasion::Change);
    }

    pub fn pass(&mut self, name: &str) {
        self.write_parts(name, PARTS);
        self.run(name);
        assert!(self.progress().is_done(name));
    }

    pub fn wait(&mut self, stage: &str) {
        self.write_parts(stage, PARTS);
        self.save(stage);
        assert!(self.progress().is_waiting(stage));
    }

    /// Takes a stage's starting code.
    pub fn join(&mut self, stage: &str) {
        let (copy, store) = self.editing(stage);
        let project = ProjectCode::edited_in(copy).unwrap();
        let language = project.starting_language(store.progress());
        project
            .reset_to_language(language, OperationKind::Join, store)
            .unwrap();
    }

    pub fn go_to(&mut self, name: &str) {
        let store = &mut self.context.store;
        store.browse(|progress| progress.set_current(name)).unwrap();
    }

    pub fn undo(&mut self) -> String {
        self.reverse(Direction::Undo).unwrap()
    }

    pub fn redo(&mut self) -> String {
        self.reverse(Direction::Redo).unwrap()
    }

    pub fn passed_parts(&self, name: &str) -> usize {
        passed_parts(&self.context.store, self.exercise(name))
    }

    pub fn is_solved_unaided(&self, name: &str) -> bool {
        let activity = self.context.activity().unwrap();
        Outcome::of(self.progress(), &activity, self.exercise(name)) == Outcome::Alone
    }

    pub fn unfinished(&self) -> Vec<String> {
        let unfinished = planning::unfinished(&self.context).unwrap();
        Vec::from_iter(
            unfinished
                .iter()
                .map(|it| format!("{} {}", it.name, it.state())),
        )
    }

    /// Exports the project's history, and returns the subjects of the commits that add the learner's
    /// own lines. Returns `None` if Git is missing.
    pub fn own_commits(&self) -> Option<String> {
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
