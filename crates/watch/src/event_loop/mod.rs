//! Starts watch mode, and runs its event loop.
//!
//! The loop receives messages from the key, signal, file watcher and judge threads. It passes them
//! to the [`Session`] as events, performs the resulting effects and redraws the screen.

mod auto_open;
mod clone_edit;
mod documents;
mod update_notice;

use std::collections::VecDeque;
use std::io::{self, Stdout, Write as _};
use std::sync::Arc;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::time::{Duration, Instant, SystemTime};

use backlings_base::logging::{LogError, Milestone};
use backlings_study::{LearnerSpeed, exercise_to_resume};
use backlings_ui::editor::Editor;
use backlings_ui::keyboard::{Input, Key};
use backlings_ui::terminal::Terminal;
use backlings_ui::{Screen, Style};
use backlings_workspace::reading::seen_tips;
use backlings_workspace::{Context, answers};

use crate::effects::mode::Mode;
use crate::effects::reload::{self, Reopen};
use crate::effects::stage_check::StageChecks;
use crate::effects::{EffectRunner, items};
use crate::file_watcher::{Change, FileWatcher};
use crate::keybindings::Action;
use crate::options::{Options, Presentation, Summary, WatchError};
use crate::session::{Effect, End, Event, Judged, Notice, Purpose, Reload, Session, Start, Tip};
use crate::threads::background;
use crate::threads::input::{self, Signals};
use crate::threads::message::Message;
use crate::threads::worker::Worker;
use crate::view;
use crate::workspace_guard::WorkspaceGuard;
use auto_open::Arrivals;
use update_notice::Installation;

/// How often to poll for changes that send no event: the clock, the terminal and the progress
/// store.
const TICK: Duration = Duration::from_secs(1);
/// The polling interval while the elapsed time is on screen.
const BUSY_TICK: Duration = Duration::from_millis(200);

/// Runs watch mode until the learner quits, a termination signal arrives or the terminal closes.
///
/// # Errors
/// Fails if there are no exercises, the terminal can't be used, the judge thread panics or the
/// workspace is gone or can't be opened again.
pub fn run(mut context: Context, options: Options, reopen: Reopen<'_>) -> anyhow::Result<Summary> {
    if let Some(start) = &options.start {
        answers::select_working_version(&mut context, start);
    }
    let judge = context.judge()?;
    let workspace = context.workspace;
    let mut store = context.store;
    let course = context.course;

    let installation = Installation::current();
    let rename_notice = update_notice::renamed(&workspace, &course, &mut store);

    let (mode, start) = starting_point(&options, exercise_to_resume(&course, store.progress()));
    let (exercise_list, listing) =
        reload::list(Arc::new(course), store.progress(), &mode, start.as_deref())?;

    let seen_tips = seen_tips(&workspace);
    let is_full_screen = options.presentation == Presentation::FullScreen;
    let is_unseen = |tip: &Tip| is_full_screen && !seen_tips.contains(tip.name());
    let (session, effects) = Session::new(Start {
        course_name: exercise_list.course().name().to_string(),
        root: workspace.root().to_path_buf(),
        listing,
        advance: options.settings.advance,
        has_editor: Editor::find(options.edit_command.as_deref()).is_ok(),
        notice: rename_notice.or_else(|| opening_notice(&options)),
        tips: Tip::ALL.into_iter().filter(is_unseen).collect(),
        style: Style::stdout(),
        size: Terminal::size(),
        layout: &view::ScreenLayout,
    });

    let (tx, messages) = mpsc::channel();
    let waker = tx.clone();
    let wake = move || drop(waker.send(Message::Event(Event::Tick)));
    let guard = WorkspaceGuard::start(&workspace, options.presentation.arguments(), wake)
        .map_err(WatchError::Terminal)?;

    let terminal = Terminal::new(is_full_screen);
    // Install the handlers first, so that a signal can't leave the terminal in raw mode.
    let signals = Signals::start(tx.clone()).map_err(WatchError::Terminal)?;
    terminal.take().map_err(WatchError::Terminal)?;
    let mut screen = Screen::new(io::stdout());
    if is_full_screen {
        input::send_keys_to(tx.clone()).map_err(WatchError::Terminal)?;
        // Draw before the slow steps: starting the worker, finding the toolchain and watching hundreds
        // of directories.
        screen
            .draw(view::frame(&session), session.size())
            .map_err(WatchError::Terminal)?;
    }

    let shared = background::Shared {
        judge: judge.clone(),
        workspace: workspace.clone(),
        list: Arc::clone(&exercise_list),
        tx: tx.clone(),
    };
    let worker = Worker::start(shared.clone()).map_err(WatchError::Terminal)?;
    let sender = tx.clone();
    // Sending fails only during shutdown.
    let forward = Arc::new(move |event| drop(sender.send(Message::FsEvent(event))));
    let files = FileWatcher::new(workspace.root(), Arc::clone(&exercise_list), forward);
    if mode.mock().is_none() {
        update_notice::check_in_background(shared);
    }

    let runner = EffectRunner {
        current: session.current(),
        real_check: None,
        inspection: None,
        checks: StageChecks::default(),
        has_just_arrived: false,
        last_progress: store.progress().clone(),
        judge,
        workspace,
        store,
        exercise_list,
        files,
        worker,
        terminal,
        signals,
        options: options.clone(),
        tx,
        events_after_reload: Vec::new(),
        speed: LearnerSpeed::default(),
        mode,
        may_switch_ticket: options.is_named,
    };

    let mut watch = Watch {
        session,
        presentation: options.presentation,
        screen,
        transcript: view::Transcript::default(),
        clone_saved: None,
        arrivals: Arrivals::default(),
        runner,
        guard,
        messages,
        backlog: VecDeque::new(),
        started: Instant::now(),
        installation,
        deferred: Vec::new(),
        reload: None,
        end: None,
    };

    watch.start(effects, &options);
    watch.run(reopen)
}

/// Returns the mode to start in, and the name of the exercise to start at, if there is one.
fn starting_point(options: &Options, last_exercise: Option<String>) -> (Mode, Option<String>) {
    let requested_exercise = options.start.clone();
    match options.interview.clone() {
        Some(mock) => (Mode::interview(mock, last_exercise), requested_exercise),
        None => (
            Mode::Course { mocks_seen: 0 },
            requested_exercise.or(last_exercise),
        ),
    }
}

fn opening_notice(options: &Options) -> Option<Notice> {
    let notice = Notice::info(options.notice.as_ref()?);
    Some(match options.interview {
        Some(_) => notice.press(Action::Quit, "to leave or end it"),
        None => notice,
    })
}

/// The event loop and its state.
struct Watch {
    session: Session,
    presentation: Presentation,
    screen: Screen<Stdout>,
    transcript: view::Transcript,
    /// The item whose copy in the clone was last checked, and when that copy was saved.
    clone_saved: Option<(usize, SystemTime)>,
    arrivals: Arrivals,
    runner: EffectRunner,
    guard: WorkspaceGuard,
    messages: Receiver<Message>,
    /// The messages that have been received, but not yet handled.
    backlog: VecDeque<Message>,
    started: Instant,
    installation: Installation,
    /// Effects that are deferred until the screen has been drawn.
    deferred: Vec<Effect>,
    /// Why to list the exercises again, once the deferred effects are done.
    reload: Option<Reload>,
    end: Option<End>,
}

impl Watch {
    /// Performs the session's first effects and starts watching for saves.
    fn start(&mut self, effects: Vec<Effect>, options: &Options) {
        self.perform(effects);

        if options.settings.poll {
            let reason = "Started with `--poll` or the `poll` setting";
            let changes = self.runner.files.poll(reason.into());
            self.changed(changes);
        } else {
            self.runner.files.listen();
        }

        // A learner who names an exercise knows where they want to be.
        let purpose = if options.is_named {
            Purpose::Greet
        } else {
            Purpose::Welcome
        };
        self.begin(purpose);
    }

    /// Does the rest of the work for a list that the session has just begun to show.
    fn begin(&mut self, purpose: Purpose) {
        let schedule_status = self.runner.begin();
        self.event(schedule_status);
        let unlisted = items::unlisted(&self.runner.exercise_list, self.runner.progress());
        self.event(Event::Unlisted(unlisted));
        self.perform(vec![Effect::LoadAgenda(purpose)]);
    }

    /// Lists the exercises again, and restarts the session with the new list.
    fn reload(&mut self, reason: Reload, reopen: Reopen<'_>) -> anyhow::Result<()> {
        let current_name = self.session.item().name.clone();
        let listing = self.runner.reload(reason, current_name, reopen)?;

        // Results of background work refer to the old list, so they are dropped.
        self.backlog.extend(self.messages.try_iter());
        self.backlog.retain(|message| !message.is_about_work());

        self.event(Event::Listed(Box::new(listing)));
        self.screen.forget();
        // A skip or an undo is no reason to remind the learner of what is due.
        self.begin(match reason {
            Reload::Place => Purpose::Refresh,
            _ => Purpose::Greet,
        });

        // Arriving at an exercise clears the screen, and may call for another version of it.
        if self.reload.is_none() {
            let events = std::mem::take(&mut self.runner.events_after_reload);
            self.events(events);
        }
        Ok(())
    }

    /// Runs the event loop until the session ends.
    fn run(mut self, reopen: Reopen<'_>) -> anyhow::Result<Summary> {
        let mut next_tick = Instant::now() + TICK;
        loop {
            self.guard.check()?;
            self.open_automatically();
            if self.end.is_none() && self.reload.is_none() {
                let drawn = self.draw().log_error("drawing the screen");
                if drawn.is_none() {
                    self.end = Some(match self.presentation {
                        Presentation::FullScreen => End::TerminalClosed,
                        // The goodbye then fails in the same way, and is reported as in any command.
                        Presentation::Plain | Presentation::Once => End::Quit,
                    });
                }
            }

            // Do this even when quitting, so that a pass that just arrived is saved.
            let deferred = std::mem::take(&mut self.deferred);
            if !deferred.is_empty() {
                self.perform_now(deferred);
                continue;
            }

            if let Some(end) = self.end {
                self.runner.update_index();
                self.runner.sync_with_git();
                return self.finish(end);
            }
            if let Some(reason) = self.reload.take() {
                self.reload(reason, reopen)?;
                continue;
            }

            next_tick = self.wait_for_events(next_tick)?;
        }
    }

    /// Handles messages until a tick or a scan of the files is due, and then runs that. Returns the
    /// time of the following tick.
    fn wait_for_events(&mut self, next_tick: Instant) -> anyhow::Result<Instant> {
        let interval = if self.session.is_busy() {
            BUSY_TICK
        } else {
            TICK
        };
        let next_tick = next_tick.min(Instant::now() + interval);
        self.receive_until(next_tick.min(self.runner.files.next_scan()))?;
        self.guard.check()?;
        if self.reload.is_some() {
            return Ok(next_tick);
        }

        let now = Instant::now();
        if now >= self.runner.files.next_scan() {
            let changes = self.runner.files.scan(now);
            self.changed(changes);
        }
        if now < next_tick {
            return Ok(next_tick);
        }

        self.tick();
        Ok(now + interval)
    }

    /// Waits for a message until `deadline`, and then handles all that have arrived. Once a reload is due,
    /// the rest wait for the new list, because the old one would take a reset's own writes for a save.
    fn receive_until(&mut self, deadline: Instant) -> anyhow::Result<()> {
        if self.backlog.is_empty() {
            let timeout = deadline.saturating_duration_since(Instant::now());
            match self.messages.recv_timeout(timeout) {
                Ok(message) => self.backlog.push_back(message),
                Err(RecvTimeoutError::Timeout) => {}
                // This can't happen, because the runner holds a sender.
                Err(RecvTimeoutError::Disconnected) => return Err(WatchError::Broken.into()),
            }
        }

        while self.reload.is_none() {
            self.backlog.extend(self.messages.try_iter());
            let Some(message) = self.backlog.pop_front() else {
                break;
            };
            self.handle_message(message)?;
        }
        Ok(())
    }

    /// Updates the screen or the transcript. Without a full screen, it also ends the session once
    /// there is nothing more to show.
    fn draw(&mut self) -> io::Result<()> {
        if self.presentation == Presentation::FullScreen {
            return self
                .screen
                .draw(view::frame(&self.session), self.session.size());
        }

        // A mock interview asks questions, so it can't go on without keys.
        if self.session.interview.is_some() {
            self.end = Some(End::Quit);
            return Ok(());
        }

        self.print_transcript()?;

        let is_idle = !self.session.is_busy() && self.deferred.is_empty();
        if self.presentation == Presentation::Once && is_idle {
            self.end = Some(End::Quit);
        }
        Ok(())
    }

    /// Prints what is new. Printing can advance the session, which then has more to print.
    fn print_transcript(&mut self) -> io::Result<()> {
        loop {
            let lines = self.transcript.lines(&self.session);
            if lines.is_empty() {
                return Ok(());
            }

            writeln!(io::stdout(), "{}\n", lines.join("\n"))?;
            self.event(Event::Printed);
            self.check_clone();
        }
    }

    fn tick(&mut self) {
        if self.presentation == Presentation::FullScreen && !Terminal::is_open() {
            return self.event(Event::Leave(End::TerminalClosed));
        }

        // A resize signal can be missed, and none is sent while the process is suspended.
        if Terminal::size() != self.session.size() {
            self.event(Event::Resized(Terminal::size()));
        }

        let events = self.runner.refresh();
        self.events(events);
        if !self.session.is_busy() {
            let event = self.runner.update_check();
            self.events(event);
        }
        if let Some(notice) = self.installation.take_notice() {
            self.event(Event::DeferredNotice(notice));
        }
        self.check_clone();
        self.sync_with_git();
        self.event(Event::Tick);
    }

    /// Waits until the session is idle, so that it never delays a verdict and no run clears its notice.
    fn sync_with_git(&mut self) {
        if self.session.is_busy() || self.reload.is_some() {
            return;
        }

        let notes = self.runner.sync_with_git();
        if !notes.is_empty() {
            self.event(Event::warning(notes.join(" ")));
        }
    }

    fn handle_message(&mut self, message: Message) -> anyhow::Result<()> {
        self.guard.check()?;
        match message {
            Message::Input(Input::Key(key), _handled) => self.event(Event::Key(key)),
            Message::Input(Input::Text(text), _handled) => self.paste(&text),
            Message::Input(Input::Resized, _) | Message::Resized => {
                // The terminal may have clipped its contents even if it's back to the same size.
                self.screen.forget();
                self.event(Event::Resized(Terminal::size()));
            }
            Message::Event(event) | Message::Work(event) => self.event(event),
            Message::FsEvent(fs_event) => {
                let changes = self.runner.files.handle_event(fs_event, Instant::now());
                self.changed(changes);
            }
            Message::PartPassed(id, judged) => {
                // If the code has changed since, the run is about to be repeated.
                if self.runner.files.on_disk() == Some(judged.verdict.hash) {
                    self.event(Event::PartPassed(id, judged));
                }
            }
            Message::Judged(id, judged) => self.run_ended(id, judged),
            Message::StageCheck(id, report) => {
                let events = self.runner.check_reported(id, report);
                self.events(events);
            }
            Message::Broken => return Err(WatchError::Broken.into()),
        }
        Ok(())
    }

    fn run_ended(&mut self, id: u64, judged: Option<Arc<Judged>>) {
        if let Some(judged) = &judged {
            self.events(self.runner.join_group(&judged.verdict));
        }

        let on_disk = self.runner.files.on_disk();
        if let (Some(judged), Some(hash)) = (&judged, on_disk)
            && judged.verdict.hash != hash
        {
            log::debug!("run {id} is stale, because the files have changed since it started");
        }
        self.event(Event::Judged {
            id,
            judged,
            on_disk,
        });
    }

    /// Types as much of the text as belongs in a text field, and ignores the rest.
    fn paste(&mut self, text: &str) {
        if !self.session.accepts_text(text) {
            let notice =
                Notice::info("Pasted text was ignored.").press(Action::Help, "for the keys");
            return self.event(Event::Notice(notice));
        }

        for (index, character) in text.char_indices() {
            if !self.session.accepts_text(&text[index..]) {
                break;
            }
            self.event(Event::Key(Key::typing(character)));
        }
    }

    /// Handles the changes that the file watcher found.
    fn changed(&mut self, changes: Vec<Change>) {
        for change in changes {
            match change {
                Change::Saved => self.event(Event::Saved),
                Change::Elsewhere(item) => self.event(Event::SavedElsewhere(item)),
                Change::Unlisted(name) => self.event(Event::SavedUnlisted(name)),
                Change::Project(project) => self.saved_project(project),
                Change::Unreadable(why) => self.event(Event::Unreadable(why)),
                Change::Polling(how) => self.event(Event::Watching(Some(how))),
                Change::OtherVersion(item, language) => {
                    self.events(self.runner.saved_other_version(item, language));
                }
                Change::TestsDeleted(file) => {
                    // Don't restore the tests if the whole workspace is being deleted.
                    if self.guard.check_after_deletion_of(&file).is_ok() {
                        self.changed(vec![Change::TestsTouched]);
                    }
                }
                Change::TestsTouched => {
                    let notice = self.runner.restore_tests(self.session.current());
                    self.events(notice);
                }
            }
        }
    }

    fn saved_project(&mut self, project: String) {
        let course = self.runner.course();
        let progress = self.runner.progress();

        if let Some(stage) = backlings_study::reached_stage(course, progress, &project) {
            let stage = stage.name.clone();
            self.event(Event::SavedProject { project, stage });
        }
    }

    fn events(&mut self, events: impl IntoIterator<Item = Event>) {
        for event in events {
            self.event(event);
        }
    }

    fn event(&mut self, event: Event) {
        let milestone = event.milestone();
        let showed_part_pass = self.session.is_part_pass_shown();
        let effects = self.session.update(event, self.started.elapsed());

        if self.session.is_part_pass_shown() && !showed_part_pass {
            Milestone::PartPassed.log();
        }
        if let Some(milestone) = milestone {
            milestone.log();
        }
        self.perform(effects);
    }

    fn perform(&mut self, effects: Vec<Effect>) {
        let (deferred, now): (Vec<Effect>, Vec<Effect>) =
            effects.into_iter().partition(Effect::can_wait);
        self.deferred.extend(deferred);
        self.perform_now(now);
    }

    /// Performs the effects that involve the screen or the event loop, and passes the others to
    /// the runner.
    fn perform_now(&mut self, effects: Vec<Effect>) {
        for effect in effects {
            match effect {
                Effect::Quit(end) => self.end = Some(end),
                // Of several reasons, the one that reloads the most applies.
                Effect::Reload(reason) => self.reload = self.reload.max(Some(reason)),
                Effect::Suspend => {
                    let reentry = self.runner.terminal.suspend();
                    self.resumed(reentry);
                }
                Effect::Redraw => {
                    let reentry = self.runner.terminal.take();
                    self.resumed(reentry);
                }
                Effect::Open(item, location) => {
                    self.arrivals.settle(&self.session);
                    let (notice, reentry) = self.runner.open(item, location.as_ref());
                    self.events(notice.map(Event::Notice));
                    if let Some(reentry) = reentry {
                        self.resumed(reentry);
                    }
                }
                Effect::OpenDocument(document) => self.open_document(&document),
                Effect::Practice(practice) => {
                    // The command must see a pass that has only just arrived.
                    let deferred = std::mem::take(&mut self.deferred);
                    self.perform_now(deferred);
                    let event = self.runner.practice(&practice);
                    self.resumed(Ok(()));
                    self.event(event);
                }
                effect => match self.runner.perform(effect) {
                    Ok(events) => self.events(events),
                    Err(error) => self.event(Event::warning(error)),
                },
            }
        }
    }

    /// Forces a full redraw after another program has used the terminal.
    fn resumed(&mut self, reentry: io::Result<()>) {
        if reentry.log_error("returning to the screen").is_none() {
            self.end = Some(End::TerminalClosed);
        }
        self.screen.forget();
        self.event(Event::Resized(Terminal::size()));
    }

    /// Returns the learner to the exercise that an interview interrupted, and sums up the session.
    fn finish(mut self, end: End) -> anyhow::Result<Summary> {
        log::info!("watch mode ends: {end:?}");
        if let Mode::Interview {
            interrupted: Some(name),
            ..
        } = &self.runner.mode
        {
            self.runner
                .store
                .update(|progress| progress.set_current(name))?;
        }

        let agenda = if end == End::Quit {
            self.runner.agenda().log_error("loading the agenda")
        } else {
            None
        };
        Ok(Summary {
            end,
            agenda,
            interview: self.runner.mode.mock().cloned(),
        })
    }
}
