//! Handles key presses.

use backlings_judge::{Level, Location};

use super::{
    AgendaPanel, Effect, End, List, Notice, Overlay, Picked, Practice, Purpose, Question, Session,
    Source,
};
use crate::keybindings;
use crate::keybindings::{Action, Key};

impl Session {
    /// Routes a key to whatever is on top of the screen.
    pub(super) fn key(&mut self, key: Key) -> Vec<Effect> {
        let action = keybindings::action(key);

        // These keys work on every screen. An overlay has its own use for q.
        match action {
            Some(Action::Quit) if !matches!(key, Key::Char('q' | 'Q')) => {
                return vec![Effect::Quit(End::Quit)];
            }
            Some(action @ (Action::Suspend | Action::Redraw)) => return self.act(action),
            _ => {}
        }
        if let Some(effects) = self.debrief_key(key) {
            return effects;
        }

        // A key dismisses the notice. But the details repeat one that may be cut off.
        let keeps_notice = action == Some(Action::Everything) && self.layout.is_notice_cut(self);
        if !keeps_notice {
            self.notice = None;
        }
        self.outcome = None;

        // An overlay's handler puts it back if it stays open.
        let overlay = self.overlay.take();
        match overlay {
            Some(Overlay::List(list)) => self.list_key(list, key),
            Some(Overlay::Pager(pager)) => self.pager_key(pager, key),
            Some(Overlay::Confirm(question)) => self.answer(&question, key),
            None if self.shown_summary().is_some() => self.leave_summary(key),
            None if key == Key::Enter && self.is_reading_next() => {
                let (section, _) = &self.current.details.reading[0];
                vec![Effect::LoadReading(section.clone())]
            }
            None => match action {
                Some(action) => self.act(action),
                None => {
                    let name = keybindings::name(key);
                    let notice = Notice::info(format!("{name} does nothing here."));
                    self.notice = Some(notice.press(Action::Help, "for help"));
                    Vec::new()
                }
            },
        }
    }

    /// Whether pasted text would go into a text field, or begins by opening the search field.
    pub(crate) fn accepts_text(&self, text: &str) -> bool {
        match (self.debrief(), &self.overlay) {
            (Some(debrief), _) => debrief.question().is_some(),
            (None, Some(Overlay::List(list))) => list.typing || text.starts_with('/'),
            (None, Some(Overlay::Pager(pager))) => pager.is_typing() || text.starts_with('/'),
            (None, Some(Overlay::Confirm(_))) => false,
            (None, None) => text.starts_with("l/"),
        }
    }

    /// Whether the screen offers a chapter to read before the exercise.
    fn is_reading_next(&self) -> bool {
        self.passed.is_none() && self.is_not_started() && !self.current.details.reading.is_empty()
    }

    fn list_key(&mut self, mut list: List, key: Key) -> Vec<Effect> {
        if let Some(preview) = list.to_reset.take() {
            self.overlay = Some(Overlay::List(list));
            return self.answer_reset(&preview, key);
        }

        match list.key(key, &self.searchable(), self.page()) {
            Picked::Reset(index) => {
                self.overlay = Some(Overlay::List(list));
                let was_rejected = self.intercept_in_interview(Action::Reset);
                if !was_rejected {
                    return vec![Effect::PreviewReset(self.listed(index).name.clone())];
                }
            }
            Picked::Skip(index) => {
                self.overlay = Some(Overlay::List(list));
                return self.toggle_skip(self.listed(index).name.clone());
            }
            Picked::Undo => {
                self.overlay = Some(Overlay::List(list));
                return self.act(Action::Undo);
            }
            Picked::Nothing => self.overlay = Some(Overlay::List(list)),
            Picked::Back => {}
            Picked::Item(item) if item == self.current.item => self.passed = None,
            Picked::Item(item) => return self.open_exercise(self.listed(item).name.clone()),
        }
        Vec::new()
    }

    /// Closes the pager. Unless the key is q, Esc or the one that opened the pager, it also
    /// triggers its usual action on the main screen.
    pub(super) fn leave_pager(&mut self, source: &Source, key: Key) -> Vec<Effect> {
        let opened_by = match source {
            Source::Help => Action::Help,
            Source::Hints(_) => Action::Hint,
            Source::Map(_) => Action::Join,
            Source::Chapter(_) => Action::Chapter,
            Source::Everything | Source::After | Source::Answer(_) => Action::Everything,
            Source::Solution(_) | Source::PartSolution(_) | Source::Reference { .. } => {
                Action::Solution
            }
            Source::RealCheck(_) => Action::RealCheck,
            Source::Dashboard(..) | Source::Statement(_) => Action::Inspect,
        };
        match keybindings::action(key) {
            None | Some(Action::Quit | Action::Continue) => Vec::new(),
            Some(Action::Everything) if matches!(source, Source::Everything | Source::After) => {
                self.show_answer();
                Vec::new()
            }
            Some(action) if action == opened_by => Vec::new(),
            Some(action) => self.act(action),
        }
    }

    /// Answers a question with a key. Any key other than y declines.
    fn answer(&mut self, question: &Question, key: Key) -> Vec<Effect> {
        let is_yes = matches!(key, Key::Char('y' | 'Y'));
        match question {
            Question::Reset(preview) => self.answer_reset(preview, key),
            Question::MoveOn => self.answer_move_on(key),
            Question::Leave if matches!(key, Key::Char('q' | 'Q')) => vec![Effect::Quit(End::Quit)],
            _ if !is_yes => {
                self.decline(question);
                Vec::new()
            }
            Question::Review(review) => vec![Effect::Review(review.name.clone())],
            Question::Mock(mock) => vec![Effect::Practice(Practice::Mock(mock.clone()))],
            Question::Undo { .. } => vec![Effect::Undo { is_confirmed: true }],
            Question::Leave => vec![Effect::Quit(End::InterviewOver)],
            Question::UnlockHints => self.unlock_hints(),
            Question::ShowSolution => self.reveal_solution(),
            Question::Join(_) => vec![Effect::Join {
                item: self.current.item,
                is_confirmed: true,
            }],
            Question::CopyEdit(_) => vec![Effect::CopyEdit(self.current.item)],
            Question::SkipAhead(stage) => vec![Effect::SkipAhead(stage.clone())],
            Question::SkipLastStage => self.toggle_skip(self.item().name.clone()),
        }
    }

    /// Confirms that nothing happened, if the learner's code was at stake.
    fn decline(&mut self, question: &Question) {
        let text = match question {
            Question::Undo { .. }
            | Question::Join(_)
            | Question::SkipAhead(_)
            | Question::CopyEdit(_) => "Nothing was replaced.",
            Question::Review(_) => "Review canceled.",
            Question::Reset(_)
            | Question::MoveOn
            | Question::SkipLastStage
            | Question::Mock(_)
            | Question::Leave
            | Question::UnlockHints
            | Question::ShowSolution => return,
        };
        self.notice = Some(Notice::info(text));
    }

    /// Carries out an action of the main screen.
    pub(super) fn act(&mut self, action: Action) -> Vec<Effect> {
        let was_intercepted = self.intercept_in_interview(action);
        if was_intercepted {
            return Vec::new();
        }
        // The agenda covers whatever the action would show.
        if self.agenda_panel == AgendaPanel::Requested && action != Action::Redraw {
            self.agenda_panel = AgendaPanel::Closed;
            if matches!(action, Action::Agenda | Action::Continue | Action::Quit) {
                return Vec::new();
            }
        }

        let mut effects = self.dismiss_pass_for(action);
        match action {
            Action::Hint => effects.extend(self.next_hint()),
            Action::Chapter => effects.extend(self.chapter()),
            Action::Next if self.is_part_pass_shown() => self.current.passed_part = None,
            Action::Next => effects.extend(self.next()),
            Action::Project => effects.push(self.toggle_project()),
            Action::List => effects.push(self.open_list()),
            Action::Run | Action::RealCheck if self.is_request(action) => {
                effects.extend(self.run_on_request());
            }
            Action::Run => effects.extend(self.judge()),
            Action::Focus => effects.extend(self.toggle_focus()),
            Action::ShowOutput => effects.extend(self.toggle_output()),
            Action::Everything => self.everything(),
            Action::Solution => effects.extend(self.solution()),
            Action::RealCheck => effects.push(Effect::RealCheck(self.shown_item())),
            Action::Inspect => effects.extend(self.inspect()),
            Action::Reset => effects.push(Effect::PreviewReset(self.item().name.clone())),
            Action::Join => effects.push(self.take_offered_code()),
            Action::Agenda => effects.push(Effect::LoadAgenda(Purpose::Show)),
            Action::Review => effects.push(Effect::LoadAgenda(Purpose::Review)),
            Action::QueueReview => effects.push(Effect::QueueReview(self.shown_item())),
            Action::ResumeSchedule => effects.push(Effect::ResumeSchedule),
            Action::PlanTask => effects.push(Effect::LoadAgenda(Purpose::PlanTask)),
            Action::Quiz => effects.push(Effect::Practice(Practice::Quiz)),
            Action::Undo => effects.push(Effect::Undo {
                is_confirmed: false,
            }),
            Action::Open => effects.push(Effect::Open(self.current.item, self.location())),
            Action::GoTo => effects.extend(self.go_to_destination()),
            Action::Continue if self.is_part_pass_shown() && !self.is_hint_shown() => {
                self.current.passed_part = None
            }
            Action::Continue if self.passed.is_none() => {
                self.current.hint_dismissed = true;
                self.agenda_panel = AgendaPanel::Closed;
            }
            Action::Continue => effects.extend(self.go_on()),
            Action::Help => self.open_pager(Source::Help, "Keys".into()),
            Action::Quit => effects.push(Effect::Quit(End::Quit)),
            Action::Suspend => effects.push(Effect::Suspend),
            Action::Redraw => effects.push(Effect::Redraw),
        }
        effects
    }

    /// Whether an action asks to run a stage that waits for that. On the pass screen of an exercise that
    /// has a real tool, the key for that tool keeps its meaning.
    fn is_request(&self, action: Action) -> bool {
        let is_for_real_tool = self.items[self.shown_item()].has_real_tool;
        let is_run = action == Action::Run || (action == Action::RealCheck && !is_for_real_tool);
        is_run && self.item().runs_on_request
    }

    /// Whether an occasional key has something to do right now.
    pub(crate) fn applies(&self, action: Action) -> bool {
        let agenda = self.agenda.as_ref();
        let offers = &self.current.details.code_offers;
        let has_failure = self.failure_to_focus().is_some();

        match action {
            Action::Everything => self.passed.is_some() || !self.is_not_started(),
            Action::Run => self.passed.is_none() && !self.is_not_started(),
            Action::Focus => has_failure || self.current.focus.is_some(),
            Action::ShowOutput => has_failure || self.show_output,
            Action::RealCheck => {
                self.items[self.shown_item()].has_real_tool || self.is_request(action)
            }
            Action::GoTo => self.destination().is_some(),
            Action::Join => {
                self.is_at_open_stage()
                    || offers.start.is_some()
                    || offers.patch.as_ref().is_some_and(|patch| patch.applies)
                    || agenda.is_some_and(|it| it.stage_ahead().is_some())
            }
            Action::Project => self.items[self.shown_item()].stage().is_some(),
            Action::Review => agenda.is_some_and(|it| it.review().is_some()),
            Action::QueueReview => self.offers_review(),
            Action::Quiz => agenda.is_some_and(|it| it.cards_due > Some(0)),
            Action::PlanTask => agenda.is_some_and(|it| !it.tasks.is_empty()),
            Action::ResumeSchedule => agenda.is_some_and(|it| it.minutes_behind().is_some()),
            _ => true,
        }
    }

    /// Dismisses the previous exercise's pass screen if the action applies to the current exercise.
    /// Resetting and showing output apply to the exercise on screen, so they return to that one.
    fn dismiss_pass_for(&mut self, action: Action) -> Vec<Effect> {
        if !self.is_previous_pass_shown() {
            return Vec::new();
        }

        let applies_to_current = matches!(
            action,
            Action::Chapter | Action::Run | Action::Undo | Action::Join | Action::Open
        ) || (action == Action::Inspect && self.has_statement())
            || self.is_request(action);

        if applies_to_current {
            self.go_on()
        } else if matches!(action, Action::Reset | Action::ShowOutput) {
            self.go(self.shown_item())
        } else {
            Vec::new()
        }
    }

    fn chapter(&mut self) -> Vec<Effect> {
        if self.item().chapter.is_some() {
            return vec![Effect::LoadChapter(self.current.item)];
        }
        self.notice = Some(Notice::info("This exercise has no chapter."));
        Vec::new()
    }

    fn everything(&mut self) {
        match &self.passed {
            Some(pass) if pass.moved => {
                let title = format!("Explanation of {}", self.items[pass.item].name);
                self.open_pager(Source::After, title);
            }
            _ => {
                let title = format!("Details for {}", self.item().name);
                self.open_pager(Source::Everything, title);
                self.scroll_to_shown_hint();
            }
        }
    }

    /// Opens the explanation at its end, where the answer follows the question, if it has one.
    fn show_answer(&mut self) {
        let Some(pass) = &self.passed else { return };
        if pass.after.answer.is_none() {
            return;
        }

        let title = format!("Explanation of {}", self.items[pass.item].name);
        self.open_pager(Source::Answer(pass.after.with_answer()), title);

        let page = self.page();
        if let Some(Overlay::Pager(pager)) = &mut self.overlay {
            pager.scroll(Key::End, page);
        }
    }

    /// Returns the location of the first error or failed test. Missing code doesn't count.
    pub(super) fn location(&self) -> Option<Location> {
        if self.is_not_started() {
            return None;
        }
        let verdict = &self.current.verdict.as_ref()?.verdict;

        let error_location = verdict
            .diagnostics
            .iter()
            .filter(|diagnostic| diagnostic.level == Level::Error)
            .find_map(|error| error.location.clone());
        if error_location.is_some() {
            return error_location;
        }

        // The failure that the screen shows first has priority.
        for failure in verdict.failures_in_order() {
            let has_frame = failure.frame().is_some();
            if !failure.is_todo()
                && let Some(location) = failure.learner_location()
                && (has_frame || self.item().is_cause(&location))
                && self
                    .file_of_part()
                    .is_none_or(|file| has_frame || location.path == file)
            {
                return Some(location);
            }
        }
        self.file_of_part().map(|file| Location::new(file, 1))
    }
}
