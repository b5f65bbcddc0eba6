//! A model test of the learner's place. It plays random work through a session and the commands'
//! functions, and checks after each step that they agree and that nothing is lost.

mod on_demand;
mod watching;

use std::collections::BTreeMap;
use std::fs;

use backlings_base::fs_util::{list_files, write};
use backlings_course::FULL_ROADMAP;
use backlings_progress::{Direction, OperationKind, Store};
use backlings_study::{Sequence, current_names, follow_sequence};
use backlings_workspace::{planning, rewind, setup};
use seeded::Rng;
use test_support::learner::{Learner, OWN_MARK, PARTS, STAGES};

use crate::keybindings::Key;
use watching::Watching;

const EXERCISES: [&str; 4] = ["one", "two", "plain", "three"];
const HISTORY: &str = "history.jsonl";
const CASES: usize = 8;
const STEPS: usize = 40;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    PassPart,
    PassExercise,
    BreakPart,
    TakePart,
    TakeStage,
    Reset(&'static str),
    ResetPart,
    Undo,
    Redo,
    Check,
    GoOn,
    Restart,
    Merge,
    /// Starts watch mode at an exercise.
    Open(&'static str),
    /// Switches to a roadmap, and starts watch mode again.
    Follow(&'static str),
}

impl Step {
    fn random(rng: &mut Rng) -> Self {
        let steps = [
            (Self::PassPart, 5),
            (Self::PassExercise, 2),
            (Self::BreakPart, 3),
            (Self::TakePart, 3),
            (Self::TakeStage, 1),
            (Self::Reset(rng.pick::<&str>(&EXERCISES)), 2),
            (Self::ResetPart, 1),
            (Self::Undo, 4),
            (Self::Redo, 2),
            (Self::Check, 2),
            (Self::GoOn, 1),
            (Self::Restart, 2),
            (Self::Merge, 1),
        ];
        steps[rng.weighted(&steps.map(|(_, weight)| weight))].0
    }
}

struct Model {
    watching: Watching,
    /// The results that the learner's own edits have earned, and that they haven't reset since.
    earned: BTreeMap<&'static str, usize>,
    /// The progress on another computer, which has been apart since the last merge.
    laptop: Store,
    steps: Vec<Step>,
}

impl Model {
    fn new(learner: Learner) -> Self {
        Self {
            laptop: copy_of_progress(&learner),
            watching: Watching::start(learner),
            earned: BTreeMap::new(),
            steps: Vec::new(),
        }
    }

    fn learner(&self) -> &Learner {
        &self.watching.learner
    }

    /// Returns how many of each exercise's parts are recorded as passed.
    fn results(&self) -> BTreeMap<&'static str, usize> {
        let learner = self.learner();
        let progress = learner.progress();
        let passed_parts = |name| {
            if progress.is_done(name) {
                return PARTS;
            }
            progress.passed_parts_of(learner.exercise(name))
        };
        BTreeMap::from(EXERCISES.map(|name| (name, passed_parts(name))))
    }

    fn play(&mut self, step: Step, rng: &mut Rng) {
        self.steps.push(step);
        let results_before = self.results();
        let code_before = ["one", "plain"].map(|name| (name, self.code_if_installed(name)));
        let undoes_take = step == Step::Undo && self.next_undo() == Some(OperationKind::Take);

        self.perform(step, rng);
        self.watching.settle();

        self.assert_agreement();
        self.assert_next_step_is_open();
        self.follow_results(step, undoes_take, &results_before);

        let is_edit = matches!(step, Step::PassPart | Step::PassExercise | Step::BreakPart);
        for (name, code) in code_before {
            if !is_edit && code.contains(OWN_MARK) && code != self.learner().code(name) {
                self.assert_is_saved(&code);
            }
        }
    }

    fn code_if_installed(&self, name: &str) -> String {
        let learner = self.learner();
        if learner.context.sources(learner.exercise(name)).is_err() {
            return String::new();
        }
        learner.code(name)
    }

    fn perform(&mut self, step: Step, rng: &mut Rng) {
        let learner = &mut self.watching.learner;
        let place = learner.place().to_string();
        let part = learner.current_part(&place);
        let is_stage = STAGES.contains(&place.as_str());

        match step {
            Step::PassPart => learner.write_parts(&place, part.unwrap_or(PARTS)),
            Step::PassExercise => learner.write_parts(&place, PARTS),
            Step::BreakPart => {
                let broken = if is_stage { rng.pick(&STAGES) } else { "plain" };
                learner.break_part(broken, rng.range(1..=PARTS));
            }
            Step::TakePart if is_stage => learner.take(&place, part),
            Step::TakeStage if is_stage => learner.take(&place, None),
            Step::TakePart | Step::TakeStage => {}
            Step::Reset(name) => {
                setup::installed_exercise(&learner.context, Some(name)).unwrap();
                learner.reset(name);
            }
            Step::ResetPart => {
                // This is rejected if all parts have passed, or the last one passed on the laptop.
                let (copy, store) = learner.editing(&place);
                rewind::reset_part(copy, store).ok();
            }
            Step::Undo => drop(learner.reverse(Direction::Undo)),
            Step::Redo => drop(learner.reverse(Direction::Redo)),
            Step::Check => self.watching.check(),
            Step::GoOn => {
                self.watching.press(Key::Char('n'));
                if self.watching.session.overlay.is_some() {
                    self.watching.press(Key::Char('n'));
                }
            }
            Step::Restart => self.watching.restart(),
            Step::Merge => self.merge(rng),
            Step::Open(name) => self.watching.open(name),
            Step::Follow(roadmap) => {
                let context = &mut learner.context;
                let result = context.store.update(|progress| {
                    progress.set_roadmap(roadmap);
                    follow_sequence(&context.course, progress);
                });
                result.unwrap();
                self.watching.restart();
            }
        }
    }

    fn next_undo(&self) -> Option<OperationKind> {
        let context = &self.learner().context;
        let operation = context
            .store
            .last_operation(&current_names(&context.course));
        Some(operation.unwrap()?.operation.kind)
    }

    /// Passes a part on the laptop, and merges the two histories as Git does.
    fn merge(&mut self, rng: &mut Rng) {
        let learner = &mut self.watching.learner;
        let exercise = learner.exercise(rng.pick::<&str>(&EXERCISES));
        let passed = self.laptop.update(|progress| {
            if !progress.is_done(&exercise.name) {
                progress.pass_parts_of(exercise, 1);
            }
        });
        passed.unwrap();

        let path = learner.context.workspace.state().join(HISTORY);
        let mut history = fs::read_to_string(&path).unwrap();
        let laptop_history = learner.dir.path().join("laptop").join(HISTORY);
        for line in fs::read_to_string(laptop_history).unwrap().lines() {
            if !history.contains(line) {
                history += &format!("{line}\n");
            }
        }

        write(&path, history).unwrap();
        learner.context.store.refresh().unwrap();
        self.laptop = copy_of_progress(learner);
    }

    fn assert_agreement(&self) {
        let learner = self.learner();
        let session = &self.watching.session;
        let steps = &self.steps;

        let place = learner.place();
        assert_eq!(session.item().name, place, "after {steps:?}");
        assert_eq!(
            session.current_part(),
            learner.current_part(place),
            "after {steps:?}"
        );

        let total = Sequence::of(&learner.context.course, learner.progress()).completion();
        assert_eq!(session.sequence.completion(), total, "after {steps:?}");
    }

    /// Each stage before the next step is done, or will pass along with a waiting one.
    fn assert_next_step_is_open(&self) {
        let learner = self.learner();
        let progress = learner.progress();
        let context = &learner.context;
        let agenda = planning::agenda(&context.workspace, &context.course, &context.store).unwrap();
        let Some(next) = agenda.week().and_then(|week| week.next_exercise()) else {
            let is_over = |name: &&str| progress.has_passed_own_tests(name);
            let sequence = Sequence::of(&learner.context.course, progress);
            let mut names = EXERCISES
                .iter()
                .filter(|name| progress.roadmap() == FULL_ROADMAP || sequence.contains(name));
            assert!(names.all(is_over), "after {:?}", self.steps);
            return;
        };

        let index = STAGES.iter().position(|stage| *stage == next).unwrap_or(0);
        if progress.is_waiting(next) {
            return;
        }

        let earlier_stages = STAGES[..index].iter().rev();
        for stage in earlier_stages.take_while(|stage| !progress.is_waiting(stage)) {
            let is_over = progress.is_done(stage) || progress.is_skipped(stage);
            assert!(is_over, "{next} needs {stage}, after {:?}", self.steps);
        }
    }

    fn follow_results(
        &mut self,
        step: Step,
        undoes_take: bool,
        before: &BTreeMap<&'static str, usize>,
    ) {
        let is_edit = matches!(step, Step::PassPart | Step::PassExercise);
        let may_lose = matches!(
            step,
            Step::Reset(_) | Step::ResetPart | Step::Undo | Step::Redo
        );
        let steps = self.steps.clone();

        for (name, count) in self.results() {
            let earned = self.earned.entry(name).or_default();
            assert!(may_lose || count >= before[name], "{name}, after {steps:?}");
            assert!(!undoes_take || count >= *earned, "{name}, after {steps:?}");

            if is_edit && count > before[name] {
                *earned = count;
            }
            *earned = count.min(*earned);
        }
    }

    fn assert_is_saved(&self, code: &str) {
        let dir = self.learner().context.workspace.state().join("attempts");
        let names = list_files(&dir, |_| false).unwrap();
        let is_saved = names
            .iter()
            .any(|name| fs::read_to_string(dir.join(name)).is_ok_and(|saved| saved == code));
        assert!(is_saved, "{code}\nis lost, after {:?}", self.steps);
    }

    /// Solves whatever comes up, which has to finish the course and end every wait.
    fn finish(&mut self, rng: &mut Rng) {
        for _ in EXERCISES {
            for name in EXERCISES {
                self.watching.learner.write_parts(name, PARTS);
            }
            self.play(Step::PassExercise, rng);
            self.play(Step::Check, rng);
        }

        let progress = self.learner().progress();
        let is_over = |name: &&str| progress.is_done(name) || progress.is_skipped(name);
        assert!(EXERCISES.iter().all(is_over), "after {:?}", self.steps);
    }
}

fn copy_of_progress(learner: &Learner) -> Store {
    let state = learner.context.workspace.state();
    let dir = learner.dir.path().join("laptop");
    for name in [HISTORY, "progress.toml"] {
        write(&dir.join(name), fs::read(state.join(name)).unwrap()).unwrap();
    }
    Store::open(&dir).unwrap().0
}

#[test]
fn watch_mode_and_the_commands_agree_and_nothing_is_lost() {
    seeded::cases(CASES, |rng| {
        let mut model = Model::new(Learner::new());
        for _ in 0..STEPS {
            model.play(Step::random(rng), rng);
        }
        model.finish(rng);
    });
}
