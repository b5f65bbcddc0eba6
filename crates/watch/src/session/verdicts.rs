//! Handles saves, verdicts and passes.

use std::sync::Arc;

use backlings_base::text::count;
use backlings_course::{Afterword, ContentHash};
use backlings_judge::{JudgeStep, TestPlan, VerdictKind};
use backlings_ui::verdict::{self, Viewport};
use backlings_workspace::Occasion;

use super::{AgendaPanel, Checked, Effect, Judged, Notice, Overlay, Pass, Session, Source, Work};

/// The maximum number of rows for the verdict on the pass screen: the headline, notes and
/// any output.
pub(super) const PASS_ROWS: usize = 8;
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
        let effects = self.go(item);
        self.current.has_new_save = true;
        effects
    }

    pub(super) fn offer_switch(&mut self, saved: String) {
        let current = &self.item().name;
        self.notice = Some(Notice::info(format!(
            "You saved {saved}, but the current exercise is {current}. Press g to switch to {saved}."
        )));
        self.current.elsewhere = Some(saved);
    }

    pub(super) fn go_to_saved(&mut self) -> Vec<Effect> {
        let saved = self.current.elsewhere.take();
        saved.map_or_else(Vec::new, |name| self.open_exercise(name))
    }

    pub(super) fn unreadable(&mut self, why: String) -> Vec<Effect> {
        self.show_verdict();
        self.current.verdict = None;
        self.current.passed_part = None;
        self.work = Work::Idle;
        self.current.read_error = Some(why);
        vec![Effect::Cancel]
    }

    pub(super) fn step(&mut self, id: u64, new: JudgeStep) {
        if let Work::Judging {
            id: running,
            step,
            failure,
            ..
        } = &mut self.work
            && *running == id
        {
            match new {
                JudgeStep::Failed(new) if failure.is_none() && !new.is_todo() => {
                    *failure = Some(Box::new(new));
                }
                JudgeStep::Failed(_) => {}
                new => *step = Some(new),
            }
        }
    }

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
        let Some(judged) = judged else {
            return Vec::new();
        };

        if on_disk.is_some_and(|hash| hash != judged.verdict.hash) {
            // The verdict is stale: the file was saved again, and that event hasn't arrived yet.
            self.current.has_new_save = true;
            return self.judge();
        }
        if self.end_focus(&judged.verdict) {
            return self.judge();
        }

        if judged.verdict.filter.is_none() && judged.verdict.kind != VerdictKind::CompileFailed {
            self.current.failed_first = TestPlan::failed_first(&judged.verdict);
        }
        if judged.verdict.passed() && self.passed.as_ref().is_some_and(|pass| pass.moved) {
            self.current.held = Some(judged);
            return Vec::new();
        }
        self.accept(judged)
    }

    fn accept(&mut self, judged: Arc<Judged>) -> Vec<Effect> {
        let saved = std::mem::take(&mut self.current.has_new_save);
        let item = self.current.item;
        self.current.read_error = None;

        // The workspace decides whether the verdict counts, and says why if it doesn't.
        let occasion = if saved {
            Occasion::Attempt
        } else {
            Occasion::Looking
        };
        let mut effects = vec![Effect::Record(item, Arc::clone(&judged), occasion)];

        if self.item().stage().is_some_and(|stage| stage.is_bypassed) {
            self.current.verdict = Some(judged);
        } else if judged.verdict.passed() {
            let is_new =
                saved || !self.is_done(&self.items[item]) || self.current.details.in_review;
            if is_new {
                self.agenda = None;
                self.credit_earlier_stages(item);
            }
            effects.extend(self.pass(item, judged));
            if is_new {
                effects.extend(self.show_tip());
            }
        } else {
            self.current.failed_saves += usize::from(saved);
            self.pass_parts(&judged.verdict);
            self.finished = false;
            let is_error = judged.verdict.kind == VerdictKind::CompileFailed;
            self.current.verdict = Some(judged);
            // Hide the hint to make room for the compiler errors or the first failure.
            self.current.hint_dismissed |= saved && (is_error || !self.hint_fits());
            if saved {
                effects.extend(self.show_tip());
            }
        }

        if saved {
            effects.extend(self.reinspect(item));
        }
        self.refresh_pager();
        effects
    }

    fn pass(&mut self, item: usize, judged: Arc<Judged>) -> Vec<Effect> {
        let first_time = self.sequence.done.insert(self.items[item].name.clone());
        self.current.details.in_review = false;
        self.current.passed_part = None;
        if self.interview.is_some() {
            // The debrief replaces the pass screen, whose explanation would reveal the complexity.
            self.current.verdict = Some(judged);
            return Vec::new();
        }

        let room = Viewport {
            width: None,
            height: Some(PASS_ROWS + verdict::note_table_rows(&judged.verdict)),
            more: "",
        };
        let mut verdict = judged.verdict.clone();
        let warnings = verdict
            .diagnostics
            .drain(..)
            .map(|warning| warning.rendered)
            .collect();
        let lines = verdict::lines(&verdict, room, &self.style);

        let next = self.pending_after(item);
        let mut pass = Pass {
            item,
            lines,
            after: Afterword::parse(&judged.after),
            warnings,
            advice: Vec::new(),
            next,
            moved: false,
            is_milestone: !first_time || self.is_chapter_done(item),
        };

        let mut effects = Vec::new();
        match next {
            // Recording the pass moves the learner's stored place. The screen only follows at once
            // after a first pass, because they may be experimenting with a completed exercise.
            Some(next) if first_time && self.advance && self.items[next].opens_unasked() => {
                effects.extend(self.go(next));
                pass.moved = true;
            }
            None if first_time => {
                self.current.verdict = Some(Arc::clone(&judged));
                effects.extend(self.check());
            }
            _ => self.current.verdict = Some(Arc::clone(&judged)),
        }

        self.passed = Some(pass);
        // This comes last, because submitting a job discards any pending run of the linter.
        effects.push(Effect::Advise(item, judged));
        effects
    }

    /// Dismisses the pass screen. If the next exercise passed in the meantime, shows that pass.
    pub(super) fn go_on(&mut self) -> Vec<Effect> {
        let Some(pass) = self.passed.take() else {
            return Vec::new();
        };
        if !pass.moved {
            return match pass.next.or_else(|| self.pending_after(pass.item)) {
                Some(next) => self.go(next),
                None => {
                    if !self.finished {
                        self.passed = Some(pass);
                    }
                    Vec::new()
                }
            };
        }

        match self.current.held.take() {
            Some(judged) => self.accept(judged),
            None => Vec::new(),
        }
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

    pub(super) fn checked(
        &mut self,
        id: u64,
        results: Option<Vec<(usize, Checked)>>,
    ) -> Vec<Effect> {
        if !matches!(self.work, Work::Checking { id: running, .. } if running == id) {
            return Vec::new();
        }
        self.work = Work::Idle;
        let Some(results) = results else {
            return Vec::new();
        };

        let failing = items_with(&results, &Checked::Fails);
        let unknown = items_with(&results, &Checked::Unknown);
        for &item in &failing {
            self.sequence.done.remove(&self.items[item].name);
        }
        self.notice = Some(self.check_notice(results.len(), &failing, &unknown));

        let next = self.sequence.next(Some(&self.item().name));
        self.finished = unknown.is_empty() && next.is_none();
        if failing.is_empty() {
            return Vec::new();
        }

        let next = next.and_then(|step| self.find(&step.exercise));
        if let Some(pass) = &mut self.passed
            && !pass.moved
        {
            pass.next = next;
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

fn items_with(results: &[(usize, Checked)], wanted: &Checked) -> Vec<usize> {
    results
        .iter()
        .filter(|(_, result)| result == wanted)
        .map(|(item, _)| *item)
        .collect()
}
