//! Runs a session on a real workspace, without threads or a terminal.

use std::sync::Arc;
use std::time::Duration;

use backlings_course::{ContentHash, Course};
use backlings_judge::Verdict;
use backlings_progress::{Progress, Store};
use backlings_study::exercise_to_resume;
use backlings_ui::{Size, Style};
use backlings_workspace::{answers, setup};
use test_support::learner::{Learner, PARTS};

use crate::effects::mode::Mode;
use crate::effects::reload;
use crate::exercise_list::ExerciseList;
use crate::keybindings::Key;
use crate::session::{CheckEvent, Details, Effect, Event, Judged, Listing, Session, Start};
use crate::view::ScreenLayout;

pub(super) struct Watching {
    pub(super) learner: Learner,
    pub(super) session: Session,
    list: Arc<ExerciseList>,
    /// The progress and the code as watch mode last saw them.
    last_progress: Progress,
    last_code: Option<ContentHash>,
}

impl Watching {
    pub(super) fn start(learner: Learner) -> Self {
        let (list, session, effects) = new_session(&learner, None);
        let mut watching = Self {
            last_progress: learner.progress().clone(),
            last_code: None,
            learner,
            session,
            list,
        };
        watching.perform(effects);
        watching
    }

    pub(super) fn restart(&mut self) {
        self.restart_at(None);
    }

    pub(super) fn open(&mut self, name: &str) {
        self.restart_at(Some(name));
    }

    fn restart_at(&mut self, named: Option<&str>) {
        let context = &mut self.learner.context;
        context.store = Store::open(&context.workspace.state()).unwrap().0;

        let (list, session, effects) = new_session(&self.learner, named);
        self.list = list;
        self.session = session;
        self.perform(effects);
    }

    pub(super) fn press(&mut self, key: Key) {
        self.send(Event::Key(key));
    }

    /// Runs a check in the background, if a stage is ready for it.
    pub(super) fn check(&mut self) {
        if let Some(verdict) = self.learner.check() {
            let judged = self.judged(verdict);
            self.send_progress();
            self.send(Event::StageCheck(CheckEvent::Ended(judged)));
        }
    }

    /// Notices what has changed outside of watch mode, and dismisses the pass screens.
    pub(super) fn settle(&mut self) {
        let context = &self.learner.context;
        let shown = &self.session.item().name;
        let has_to_reload = self.list.is_outdated(context.store.progress())
            || reload::was_sent_elsewhere(
                &context.course,
                shown,
                &self.last_progress,
                &context.store,
            );

        self.send_progress();
        if has_to_reload {
            let (list, listing) = listing(&self.learner, Some(self.learner.place()));
            self.list = list;
            self.send(Event::Listed(Box::new(listing)));
        }

        let code = self.learner.sources(&self.session.item().name).hash;
        if self.last_code != Some(code) {
            self.send(Event::Saved);
        }

        // With nowhere to go, the last pass stays on the screen.
        for _ in 0..super::EXERCISES.len() {
            if self.session.passed.is_some() {
                self.press(Key::Enter);
            }
        }
    }

    fn send(&mut self, event: Event) {
        let effects = self.session.update(event, Duration::ZERO);
        self.perform(effects);
    }

    fn send_progress(&mut self) {
        self.last_progress = self.learner.progress().clone();
        let sequence = self.list.sequence(&self.last_progress);
        self.send(Event::Sequence(Box::new(sequence)));
    }

    /// Performs the effects in order. The verdicts arrive after all of them, as they do from the worker.
    fn perform(&mut self, effects: Vec<Effect>) {
        let mut verdicts = Vec::new();
        for effect in effects {
            match effect {
                Effect::Watch(item) => {
                    let name = &self.list.exercise(item).name;
                    setup::installed_exercise(&self.learner.context, Some(name)).unwrap();
                    self.send_details(item);
                }
                Effect::SetCurrent(item) => {
                    let name = &self.list.exercise(item).name;
                    let store = &mut self.learner.context.store;
                    store.browse(|progress| progress.set_current(name)).unwrap();
                    self.last_progress = store.progress().clone();
                }
                Effect::Judge(id, item, plan) => {
                    let name = &self.list.exercise(item).name;
                    let verdict = self.learner.verdict(name, &plan.stage_scope);
                    verdicts.push(self.run(id, verdict));
                }
                Effect::Record(_, judged, occasion) => {
                    self.learner.record(&judged.verdict, occasion);
                    self.send_progress();
                }
                Effect::Check(id, _) => verdicts.push(Event::Checked(id, None)),
                _ => {}
            }
        }

        for event in verdicts {
            self.send(event);
        }
    }

    fn send_details(&mut self, item: usize) {
        self.send(Event::Details(Box::new(Details {
            parts: self.list.exercise(item).parts.clone(),
            rules: vec![String::new(); PARTS],
            ..Details::default()
        })));
    }

    /// Starts run `id`, and returns the event for its end.
    fn run(&mut self, id: u64, verdict: Verdict) -> Event {
        self.last_code = Some(verdict.hash);

        let judged = self.judged(verdict);
        let exercise = self.learner.exercise(&judged.verdict.exercise);
        if answers::is_untouched(self.learner.context.working_copy(exercise), &judged.sources) {
            self.send(Event::Untouched);
        }

        Event::Judged {
            id,
            judged: Some(judged),
            on_disk: None,
        }
    }

    fn judged(&self, verdict: Verdict) -> Arc<Judged> {
        let sources = self.learner.sources(&verdict.exercise);
        Arc::new(Judged::so_far(verdict, sources))
    }
}

fn listing(learner: &Learner, start: Option<&str>) -> (Arc<ExerciseList>, Listing) {
    let course = Course::from_dir(&learner.dir.path().join("course")).unwrap();
    let mode = Mode::Course { mocks_seen: 0 };
    reload::list(Arc::new(course), learner.progress(), &mode, start).unwrap()
}

fn new_session(
    learner: &Learner,
    named: Option<&str>,
) -> (Arc<ExerciseList>, Session, Vec<Effect>) {
    let place = exercise_to_resume(&learner.context.course, learner.progress());
    let (list, listing) = listing(learner, named.or(place.as_deref()));

    let (session, effects) = Session::new(Start {
        course_name: "Test".into(),
        root: learner.context.workspace.root().into(),
        listing,
        advance: true,
        has_editor: false,
        notice: None,
        tips: Vec::new(),
        style: Style::plain(),
        size: Size::new(89, 14),
        layout: &ScreenLayout,
    });
    (list, session, effects)
}
