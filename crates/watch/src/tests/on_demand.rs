//! The same model in a workspace that starts with only the exercises of a short roadmap.

use std::collections::BTreeSet;
use std::fs;

use backlings_course::FULL_ROADMAP;
use backlings_workspace::setup::{self, Extent, InitOptions};
use backlings_workspace::update;
use seeded::Rng;
use test_support::learner::{Learner, SHORT_ROADMAP};

use super::{EXERCISES, Model, Step};

/// Short cases are enough, because most exercises have arrived by their end.
const CASES: usize = 8;
const STEPS: usize = 16;

struct OnDemand {
    model: Model,
    /// The exercises that the learner has chosen or worked on, at any time.
    expected: BTreeSet<&'static str>,
}

impl OnDemand {
    fn new() -> Self {
        let learner = Learner::with(&InitOptions {
            extent: Extent::Roadmap,
            ..InitOptions::for_roadmap(SHORT_ROADMAP)
        });
        Self {
            model: Model::new(learner),
            expected: BTreeSet::from(["one", "two"]),
        }
    }

    fn play(&mut self, step: Step, rng: &mut Rng) {
        self.model.play(step, rng);
        refresh_roadmap(self.model.learner());

        match step {
            Step::Open(name) | Step::Reset(name) => self.expected.extend([name]),
            Step::Follow(FULL_ROADMAP) => self.expected.extend(EXERCISES),
            _ => {}
        }
        // The laptop's passes and the learner's place need their files too.
        let learner = self.model.learner();
        let is_needed =
            |name: &&str| learner.progress().has_passed_parts(name) || learner.place() == *name;
        self.expected
            .extend(EXERCISES.into_iter().filter(is_needed));

        self.assert_has_only_expected_files();
    }

    fn assert_has_only_expected_files(&self) {
        let steps = &self.model.steps;
        let learner = self.model.learner();
        let root = learner.context.workspace.root();

        let is_installed = |name: &&str| root.join(learner.exercise(name).main_path()).exists();
        let installed = BTreeSet::from_iter(EXERCISES.into_iter().filter(is_installed));
        assert_eq!(installed, self.expected, "after {steps:?}");

        let manifest = fs::read_to_string(root.join("exercises/Cargo.toml")).unwrap();
        assert_eq!(manifest.contains("plain.rs"), installed.contains("plain"));

        let index = fs::read_to_string(root.join("ROADMAP.md")).unwrap();
        for link in index.split("](").skip(1) {
            let path = link.split(')').next().unwrap();
            assert!(root.join(path).exists(), "{path}, after {steps:?}");
        }

        let changes = update::plan(&learner.context).unwrap().changes;
        assert_eq!(changes, [], "after {steps:?}");
    }
}

fn random_step(rng: &mut Rng) -> Step {
    let steps = [
        (Step::random(rng), 36),
        (Step::Open(rng.pick::<&str>(&EXERCISES)), 2),
        (Step::Follow(FULL_ROADMAP), 1),
        (Step::Follow(SHORT_ROADMAP), 1),
    ];
    steps[rng.weighted(&steps.map(|(_, weight)| weight))].0
}

/// Does what every command does when it ends, and watch mode on every tick.
fn refresh_roadmap(learner: &Learner) {
    let context = &learner.context;
    let notes = setup::refresh_roadmap(&context.workspace, &context.course, &context.store);
    assert_eq!(notes.messages(), [""; 0]);
}

#[test]
fn exercises_arrive_when_they_are_needed_and_never_leave() {
    seeded::cases(CASES, |rng| {
        let mut on_demand = OnDemand::new();
        on_demand.assert_has_only_expected_files();
        for _ in 0..STEPS {
            on_demand.play(random_step(rng), rng);
        }

        on_demand.play(Step::Follow(FULL_ROADMAP), rng);
        on_demand.model.finish(rng);
    });
}
