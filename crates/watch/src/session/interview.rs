//! Interview mode: the clock, the locked help and the questions after each problem.

use std::sync::Arc;
use std::time::Duration;

use backlings_course::{Complexity, MAX_COMPLEXITY_LENGTH, NotationError, Resource};
use backlings_study::interview::{ComplexityAnswer, ComplexityAnswers};

use super::{Effect, End, Event, Notice, Overlay, Question, Session};
use crate::keybindings::{Action, Key};

/// A mock interview in progress.
#[derive(Clone, Debug)]
pub struct Interview {
    /// The session time at which the interview ends.
    deadline: Duration,
    /// One entry for each item.
    problems: Vec<InterviewProblem>,
    /// The screen that follows a solved problem, while it is open.
    pub(crate) debrief: Option<Debrief>,
}

/// The state of one problem.
#[derive(Clone, Debug, Default)]
pub struct InterviewProblem {
    /// The reference solution's complexity, if the course provides it.
    pub complexity: Option<Complexity>,
    /// Whether the learner has been through the debrief.
    pub debriefed: bool,
    /// Whether the learner has agreed to have hints recorded.
    pub hints_unlocked: bool,
}

/// The screen that follows a solved problem and asks for its complexity.
#[derive(Clone, Debug)]
pub struct Debrief {
    /// The item that was solved.
    pub item: usize,
    /// The reference solution's complexity. Without it, there are no questions.
    pub complexity: Option<Complexity>,
    /// The answers so far, in the order of [`Resource::ALL`].
    pub answers: Vec<ComplexityAnswer>,
    /// The answer that is being typed.
    pub input: String,
    /// Why the input couldn't be read.
    pub error: Option<NotationError>,
}

impl Interview {
    /// Creates an interview that has `left` remaining when the session shows it.
    pub fn new(left: Duration, problems: Vec<InterviewProblem>) -> Self {
        Self {
            deadline: left,
            problems,
            debrief: None,
        }
    }

    /// Moves the deadline for an interview that joins a session at the time `now`.
    pub(super) fn starting_at(mut self, now: Duration) -> Self {
        self.deadline += now;
        self
    }
}

impl Debrief {
    /// Returns the open question, or `None` if all of them have been answered.
    pub fn question(&self) -> Option<Resource> {
        self.complexity.as_ref()?;
        Resource::ALL.get(self.answers.len()).copied()
    }

    /// Edits or submits the answer. Returns all answers once the last one has been submitted.
    fn key(&mut self, key: Key) -> Option<ComplexityAnswers> {
        self.error = None;
        match key {
            Key::Char(character) if self.input.chars().count() < MAX_COMPLEXITY_LENGTH => {
                self.input.push(character);
            }
            Key::Backspace => {
                self.input.pop();
            }
            Key::Ctrl('u') => self.input.clear(),
            Key::Escape => return self.submit(None),
            Key::Enter if !self.input.trim().is_empty() => {
                return self.submit(Some(self.input.trim().to_string()));
            }
            _ => {}
        }
        None
    }

    fn submit(&mut self, answer: Option<String>) -> Option<ComplexityAnswers> {
        let resource = self.question()?;
        let complexity = self.complexity.as_ref()?;

        let checked = answer.as_ref().map(|text| complexity.check(resource, text));
        match checked.unwrap_or(Ok(false)) {
            Ok(accepted) => {
                self.input.clear();
                self.answers.push(ComplexityAnswer {
                    answer,
                    reference: complexity.reference(resource).into(),
                    accepted,
                });
            }
            Err(error) => self.error = Some(error),
        }

        let [time, space] = <[ComplexityAnswer; 2]>::try_from(self.answers.clone()).ok()?;
        Some(ComplexityAnswers { time, space })
    }
}

impl Session {
    /// Handles an event during an interview.
    pub(super) fn dispatch_in_interview(&mut self, mut event: Event) -> Vec<Effect> {
        match &mut event {
            Event::Judged {
                judged: Some(judged),
                ..
            } => {
                let options = &mut Arc::make_mut(judged).view_options;
                options.hides_mistake = true;
                options.hides_steps = true;
            }
            Event::SavedElsewhere(item) if !self.is_done(&self.items[*item]) => {
                return self.follow_save(*item);
            }
            Event::SavedProject { .. } => return Vec::new(),
            _ => {}
        }
        self.dispatch(event)
    }

    /// Rejects an action or asks first if an interview requires that, and returns whether it did.
    pub(super) fn intercept_in_interview(&mut self, action: Action) -> bool {
        let Some(interview) = &self.interview else {
            return false;
        };
        let are_hints_locked = !interview.problems[self.current.item].hints_unlocked
            && !self.is_done(self.item())
            && !self.item().hints.is_empty();

        match action {
            Action::Quit => self.overlay = Some(Overlay::Confirm(Question::Leave)),
            Action::Hint if are_hints_locked => {
                self.overlay = Some(Overlay::Confirm(Question::UnlockHints))
            }
            _ if self.is_disabled(action) => {
                let notice = Notice::info("That isn't available during a mock interview.");
                self.notice = Some(notice.press(Action::Quit, "to end the interview"));
            }
            _ => return false,
        }
        true
    }

    /// Whether the action is disabled because a mock interview is running.
    pub(crate) fn is_disabled(&self, action: Action) -> bool {
        self.interview.is_some() && !is_allowed_in_interview(action)
    }

    /// Returns the time remaining in a mock interview.
    pub(crate) fn left(&self) -> Option<Duration> {
        let interview = self.interview.as_ref()?;
        Some(interview.deadline.saturating_sub(self.now))
    }

    /// Returns the debrief, if it is open.
    pub(crate) fn debrief(&self) -> Option<&Debrief> {
        self.interview.as_ref()?.debrief.as_ref()
    }

    /// Whether the interview ends when the debrief closes.
    pub(crate) fn is_interview_over(&self) -> bool {
        self.left() == Some(Duration::ZERO) || self.sequence.next(None).is_none()
    }

    /// Opens the debrief for a newly solved problem, or ends the interview if it is over. A debrief
    /// that is open when time runs out can still be completed.
    pub(super) fn advance_interview(&mut self) -> Option<Effect> {
        let is_over = self.is_interview_over();
        let has_time = self.left()? > Duration::ZERO;
        let interview = self.interview.as_mut()?;
        if interview.debrief.is_some() {
            return None;
        }
        if !has_time {
            return Some(Effect::Quit(End::InterviewOver));
        }

        let newly_solved = interview
            .problems
            .iter()
            .zip(&self.items)
            .position(|(problem, item)| self.sequence.is_done(&item.name) && !problem.debriefed);
        let Some(item) = newly_solved else {
            return is_over.then_some(Effect::Quit(End::InterviewOver));
        };

        let problem = &mut interview.problems[item];
        problem.debriefed = true;
        interview.debrief = Some(Debrief {
            item,
            complexity: problem.complexity.clone(),
            answers: Vec::new(),
            input: String::new(),
            error: None,
        });
        self.overlay = None;
        self.notice = None;
        None
    }

    /// Applies the stored state of the interview, which another terminal may have changed.
    pub(super) fn sync_interview(&mut self, left: Duration, answered: &[usize]) -> Vec<Effect> {
        let Some(interview) = &mut self.interview else {
            return Vec::new();
        };
        interview.deadline = self.now + left;
        for &item in answered {
            interview.problems[item].debriefed = true;
        }

        let is_stale = |open: &Debrief| open.question().is_some() && answered.contains(&open.item);
        if self.debrief().is_some_and(is_stale) {
            self.close_debrief()
        } else {
            Vec::new()
        }
    }

    /// Handles a key if the debrief is open.
    pub(super) fn debrief_key(&mut self, key: Key) -> Option<Vec<Effect>> {
        let debrief = self.interview.as_mut()?.debrief.as_mut()?;
        if debrief.question().is_some() {
            return Some(match debrief.key(key) {
                Some(answers) => vec![Effect::RecordComplexity(debrief.item, Box::new(answers))],
                None => Vec::new(),
            });
        }

        Some(match key {
            Key::Enter | Key::Escape | Key::Char(' ' | 'n' | 'q') => self.close_debrief(),
            _ => Vec::new(),
        })
    }

    fn close_debrief(&mut self) -> Vec<Effect> {
        if let Some(interview) = &mut self.interview {
            interview.debrief = None;
        }
        if !self.is_done(self.item()) || self.is_interview_over() {
            return Vec::new();
        }

        match self.pending_after(self.current.item) {
            Some(next) => self.go(next),
            None => Vec::new(),
        }
    }

    pub(super) fn unlock_hints(&mut self) -> Vec<Effect> {
        if let Some(interview) = &mut self.interview {
            interview.problems[self.current.item].hints_unlocked = true;
        }
        let mut effects = vec![Effect::RecordHintUse(self.current.item)];
        effects.extend(self.next_hint());
        effects
    }
}

/// Whether a mock interview allows the action. Undoing a reset would bring back the learner's earlier
/// solution.
fn is_allowed_in_interview(action: Action) -> bool {
    match action {
        Action::Hint
        | Action::Next
        | Action::Join
        | Action::List
        | Action::Run
        | Action::Focus
        | Action::ShowOutput
        | Action::Everything
        | Action::RealCheck
        | Action::Inspect
        | Action::Open
        | Action::GoTo
        | Action::Continue
        | Action::Help
        | Action::Quit
        | Action::Suspend
        | Action::Redraw => true,
        Action::Chapter
        | Action::Project
        | Action::Solution
        | Action::Reset
        | Action::Undo
        | Action::Agenda
        | Action::Review
        | Action::QueueReview
        | Action::ResumeSchedule
        | Action::Quiz
        | Action::PlanTask => false,
    }
}
