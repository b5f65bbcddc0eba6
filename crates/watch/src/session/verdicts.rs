//! Handles saves, verdicts and passes.

use std::sync::Arc;

use backlings_base::text::count;
use backlings_course::{Afterword, ContentHash};
use backlings_judge::{TestPlan, VerdictKind};
use backlings_workspace::judging::Occasion;
use backlings_workspace::reading::SolutionAccess;

use super::{
    AgendaPanel, AnswerStatus, Current, Effect, Judged, Notice, Overlay, Pass, Session, Source,
    Work,
};
use crate::keybindings::Action;

/// The maximum number of exercises to list in a notice before adding "and N more".
const MAX_NAMES: usize = 5;

impl Session {
    /// Judges the saved files and shows the verdict, regardless of what is currently on screen.
    pub(super) fn saved(&mut self) -> Vec<Effect> {
        self.show_verdict();
        self.agenda_panel = AgendaPanel::Closed;
        self.current.has_new_save = true;
        self.judge()
    }

    pub(super) fn show_verdict(&mut self) {
        let follows_saves = matches!(
            &self.overlay,
            Some(Overlay::Pager(pager))
                if matches!(pager.source, Source::Everything | Source::Dashboard(..))
        );
        if !follows_saves {
            self.overlay = None;
        }
        self.passed = None;
        self.current.held = None;
        self.current.read_error = None;
        self.notice = None;
        self.current.elsewhere = None;
        self.finished = false;
    }

    /// Switches back automatically only to the exercise that just passed. Any other exercise needs a
    /// key press, because an update or a Git checkout can change many files at once.
    pub(super) fn saved_elsewhere(&mut self, item: usize) -> Vec<Effect> {
        let just_passed = self
            .passed
            .as_ref()
            .is_some_and(|pass| pass.moved && pass.item == item);
        if just_passed {
            return self.follow_save(item);
        }
        self.offer_switch(self.items[item].name.clone());
        Vec::new()
    }

    /// Switches to an item that was just saved.
    pub(super) fn follow_save(&mut self, item: usize) -> Vec<Effect> {
        self.outcome = None;
        self.arrive(Current {
            item,
            has_new_save: true,
            ..Current::default()
        })
    }

    /// The notice doesn't say who changed the files, because a command or Git may have.
    pub(super) fn offer_switch(&mut self, saved: String) {
        let current = &self.item().name;
        let notice = Notice::info(format!(
            "{saved} has changed, but the current exercise is {current}."
        ));
        self.notice = Some(notice.press(Action::GoTo, &format!("to switch to {saved}")));
        self.current.elsewhere = Some(saved);
    }

    pub(super) fn unreadable(&mut self, why: Notice) -> Vec<Effect> {
        self.show_verdict();
        self.current.verdict = None;
        self.current.passed_part = None;
        self.current.unconfirmed_part = None;
        self.work = Work::Idle;
        self.current.read_error = Some(why);
        vec![Effect::Cancel]
    }

    /// Handles the end of run `id`, which has no verdict if it was canceled. `on_disk` is the hash
    /// of the files as they are now.
    pub(super) fn judged(
        &mut self,
        id: u64,
        judged: Option<Arc<Judged>>,
        on_disk: Option<ContentHash>,
    ) -> Vec<Effect> {
        if !matches!(self.work, Work::Judging { id: running, .. } if running == id) {
            return Vec::new();
        }
        self.work = Work::Idle;
        self.settle_unconfirmed_part(judged.as_ref().map(|it| &*it.verdict));
        self.refresh_pager();
        let Some(judged) = judged else {
            return Vec::new();
        };

        if on_disk.is_some_and(|hash| hash != judged.verdict.hash) {
            // The verdict is stale: the file was saved again, and that event hasn't arrived yet.
            self.current.has_new_save = true;
            return self.judge();
        }
        let has_focus_ended = self.end_focus(&judged.verdict);
        if has_focus_ended {
            return self.judge();
        }

        let ran_all_tests =
            judged.verdict.filter.is_none() && judged.verdict.kind != VerdictKind::CompileFailed;
        if ran_all_tests {
            self.current.failed_first = TestPlan::failed_first(&judged.verdict);
        }

        // A second pass waits until the learner has dismissed the first one.
        if judged.verdict.passed() && self.is_previous_pass_shown() {
            self.current.held = Some(judged);
            return Vec::new();
        }
        self.accept(judged)
    }

    /// Shows a verdict for the current exercise, and has it recorded.
    fn accept(&mut self, mut judged: Arc<Judged>) -> Vec<Effect> {
        self.current.measurements.add(&judged.verdict);
        if let Some(sentence) = self.current.measurements.sentence() {
            Arc::make_mut(&mut judged).view_options.measurement = Some(sentence);
        }

        let item = self.current.item;
        let follows_save = self.current.has_new_save;
        self.current.has_new_save = false;
        self.current.read_error = None;

        // The workspace decides whether the verdict counts, and says why if it doesn't.
        let occasion = if follows_save {
            Occasion::Change
        } else {
            Occasion::Looking
        };
        let mut effects = vec![Effect::Record(item, Arc::clone(&judged), occasion)];

        if self.item().stage().is_some_and(|stage| stage.is_bypassed) {
            self.current.verdict = Some(Arc::clone(&judged));
        } else if judged.verdict.passed() {
            let is_new_pass =
                follows_save || !self.is_done(&self.items[item]) || self.current.details.in_review;
            if is_new_pass {
                self.agenda = None;
            }
            if is_new_pass && !judged.verdict.is_provisional() {
                self.credit_earlier_stages(item);
            }
            effects.extend(self.pass(item, Arc::clone(&judged)));
            // In a small panel, a tip and the check's status would leave no room for the explanation.
            if is_new_pass && !judged.verdict.is_provisional() {
                effects.extend(self.show_tip());
            }
        } else {
            effects.extend(self.show_failure(Arc::clone(&judged), follows_save));
        }
        effects.extend(self.start_main(item, judged));

        if follows_save {
            effects.extend(self.reinspect(item));
        }
        self.refresh_pager();
        effects
    }

    /// Shows a verdict that isn't a pass.
    fn show_failure(&mut self, judged: Arc<Judged>, follows_save: bool) -> Vec<Effect> {
        if follows_save {
            self.current.failed_saves += 1;
        }
        self.pass_parts(&judged.verdict);
        self.finished = false;

        let is_compile_error = judged.verdict.kind == VerdictKind::CompileFailed;
        self.current.verdict = Some(judged);
        if !follows_save {
            return Vec::new();
        }

        // Hide the hint to make room for the compiler errors or the first failure.
        if is_compile_error || !self.layout.hint_fits(self) {
            self.current.hint_dismissed = true;
        }
        Vec::from_iter(self.show_tip())
    }

    /// Marks an item as done or waiting, and opens its pass screen. A first pass may also advance to
    /// the next exercise.
    fn pass(&mut self, item: usize, judged: Arc<Judged>) -> Vec<Effect> {
        let name = self.items[item].name.clone();
        let is_provisional = judged.verdict.is_provisional();
        let is_first_pass = if is_provisional {
            self.sequence.waiting.insert(name)
        } else {
            self.sequence.done.insert(name)
        };

        self.current.details.in_review = false;
        self.current.details.solution_access = SolutionAccess::Free;
        self.current.passed_part = None;
        if self.interview.is_some() {
            // The debrief replaces the pass screen, whose explanation would reveal the complexity.
            self.current.verdict = Some(judged);
            return Vec::new();
        }

        let mut pass = self.pass_screen(item, &judged, is_first_pass);
        let mut effects = Vec::new();
        match pass.next {
            // Recording the pass moves the learner's stored place. The screen only follows at once
            // after a first pass, because they may be experimenting with a completed exercise.
            Some(next) if is_first_pass && self.advance && self.items[next].opens_unasked() => {
                effects.extend(self.go(next));
                pass.moved = true;
            }
            // That was the last pending exercise, so check that the others still pass.
            None if is_first_pass && !is_provisional => {
                self.current.verdict = Some(Arc::clone(&judged));
                effects.extend(self.check());
            }
            _ => self.current.verdict = Some(Arc::clone(&judged)),
        }

        self.passed = Some(pass);
        // This comes last, because submitting a job discards any pending run of the linter. After a
        // provisional pass, the linter has to wait for the check, which is using the project.
        if !is_provisional {
            effects.push(Effect::Advise(item, judged));
        }
        effects
    }

    pub(super) fn pass_screen(&self, item: usize, judged: &Judged, is_first_pass: bool) -> Pass {
        // The warnings are only shown on request.
        let mut judged = judged.clone();
        judged.view_options.hides_warnings = true;

        let last_part = self.current.details.parts.len();
        let how_to_try = if item == self.current.item {
            self.how_to_try(last_part)
        } else {
            None
        };

        Pass {
            item,
            how_to_try: how_to_try.map(String::from),
            stack: self.current.details.stack,
            after: Afterword::parse(&judged.after),
            judged,
            advice: Vec::new(),
            next: self.pending_after(item),
            moved: false,
            is_milestone: !is_first_pass || self.is_chapter_done(item),
        }
    }

    /// Dismisses the pass screen. If the next exercise passed in the meantime, shows that pass.
    pub(super) fn go_on(&mut self) -> Vec<Effect> {
        let Some(pass) = self.passed.take() else {
            return Vec::new();
        };
        if pass.moved {
            let Some(held_pass) = self.current.held.take() else {
                return Vec::new();
            };
            return self.accept(held_pass);
        }

        if let Some(next) = pass.next.or_else(|| self.pending_after(pass.item)) {
            return self.go(next);
        }

        // With nowhere to go, the screen stays open until the final check has passed.
        if !self.finished {
            self.passed = Some(pass);
        }
        Vec::new()
    }

    pub(super) fn advice(&mut self, item: usize, advice: Vec<String>) {
        if let Some(pass) = &mut self.passed
            && pass.item == item
        {
            pass.advice = advice;
        }
        self.refresh_pager();
    }

    /// Rechecks all completed exercises.
    pub(super) fn check(&mut self) -> Vec<Effect> {
        let done: Vec<usize> = (0..self.items.len())
            .filter(|&index| self.is_done(&self.items[index]))
            .collect();
        if done.is_empty() {
            self.notice = Some(Notice::info("No completed exercises to check yet."));
            return Vec::new();
        }

        self.forget_running_main();
        self.last_id += 1;
        self.work = Work::Checking {
            id: self.last_id,
            since: self.now,
            done: 0,
            total: done.len(),
        };
        vec![Effect::Check(self.last_id, done)]
    }

    pub(super) fn checking(&mut self, id: u64, checked: usize, of: usize) {
        if let Work::Checking {
            id: running,
            done,
            total,
            ..
        } = &mut self.work
            && *running == id
        {
            *done = checked;
            *total = of;
        }
    }

    /// Handles the end of check `id`, which has no results if it was canceled. The exercises that
    /// fail become pending again.
    pub(super) fn checked(
        &mut self,
        id: u64,
        results: Option<Vec<(usize, AnswerStatus)>>,
    ) -> Vec<Effect> {
        if !matches!(self.work, Work::Checking { id: running, .. } if running == id) {
            return Vec::new();
        }
        self.work = Work::Idle;
        let Some(results) = results else {
            return Vec::new();
        };

        let failing = items_with(&results, &AnswerStatus::Fails);
        let unknown = items_with(&results, &AnswerStatus::Unknown);
        for &item in &failing {
            self.sequence.done.remove(&self.items[item].name);
        }
        if !results.is_empty() {
            self.notice = Some(self.check_notice(results.len(), &failing, &unknown));
        }

        let next_step = self.sequence.next(Some(&self.item().name));
        self.finished = unknown.is_empty() && next_step.is_none();
        if failing.is_empty() {
            return Vec::new();
        }

        // An open pass screen has to lead to the exercises that are pending again.
        let next_item = next_step.and_then(|step| self.find(&step.exercise));
        if let Some(pass) = &mut self.passed
            && !pass.moved
        {
            pass.next = next_item;
        }
        vec![Effect::SetPending(failing)]
    }

    fn check_notice(&self, total: usize, failing: &[usize], unknown: &[usize]) -> Notice {
        if !failing.is_empty() {
            let exercises = count(failing.len(), "exercise");
            let names = self.names(failing);
            Notice::warn(format!(
                "{exercises} failed the check and went back to pending: {names}"
            ))
        } else if !unknown.is_empty() {
            let names = self.names(unknown);
            Notice::warn(format!(
                "Couldn't check {names}. Open an exercise to see why."
            ))
        } else {
            let exercises = count(total, "exercise");
            Notice::good(format!("{exercises} checked again: all passed."))
        }
    }

    fn names(&self, items: &[usize]) -> String {
        let mut names: Vec<&str> = items
            .iter()
            .take(MAX_NAMES)
            .map(|&item| self.items[item].name.as_str())
            .collect();
        let others = format!("and {} more", items.len().saturating_sub(MAX_NAMES));
        if items.len() > MAX_NAMES {
            names.push(&others);
        }
        names.join(", ")
    }
}

fn items_with(results: &[(usize, AnswerStatus)], wanted: &AnswerStatus) -> Vec<usize> {
    results
        .iter()
        .filter(|(_, result)| result == wanted)
        .map(|(item, _)| *item)
        .collect()
}
