//! Opens exercises in the learner's editor.

use std::io;

use backlings_base::text::capitalized;
use backlings_ui::editor::{Editor, Location};

use super::Message;
use super::effects::EffectRunner;
use super::session::{Event, Notice};

/// The name under which the tip about `--auto-open` is stored.
const AUTO_OPEN_TIP: &str = "auto_open";

impl EffectRunner {
    /// Opens an item in the editor. `error` is the location of its first error. Returns any notice
    /// and, for a terminal editor, the result of reentering full-screen mode.
    pub(super) fn open(
        &self,
        item: usize,
        error: Option<&str>,
    ) -> (Option<Notice>, Option<io::Result<()>>) {
        let location = self.location(item, error);
        let editor = match Editor::find(self.options.edit_command.as_deref()) {
            Ok(editor) => editor,
            Err(error) => {
                let path = location.path.display();
                let text = format!("{error}. Or open the file yourself: {path}");
                return (Some(Notice::warn(capitalized(&text))), None);
            }
        };
        if !editor.needs_terminal() {
            let warning = self.open_window(&editor, &location);
            return (warning.or_else(|| self.auto_open_tip()), None);
        }
        let (ended, back) =
            self.with_terminal_released(|| editor.open_in_terminal(&location)?.wait());
        let warning = match ended {
            Ok(status) if status.success() => None,
            Ok(status) => Some(Notice::warn(format!("{} failed ({status})", editor.name()))),
            Err(error) => Some(not_started(&editor, &error)),
        };
        (warning, Some(back))
    }

    /// Implements `--auto-open` for an item that has just become the current one.
    pub(super) fn open_automatically(&mut self, item: usize) -> Option<Notice> {
        if !self.options.auto_open {
            return None;
        }
        let warning = match Editor::find_windowed(self.options.edit_command.as_deref()) {
            Some(editor) => self.open_window(&editor, &self.location(item, None)),
            None => Some(Notice::warn(
                "`--auto-open` needs an editor with its own window: use VS Code's terminal or \
                 `--edit-cmd`. For a terminal editor, press o.",
            )),
        };
        // The next exercise would only repeat the warning.
        self.options.auto_open = warning.is_none();
        warning
    }

    /// Chooses where to open an item. Missing code comes before an error in the tests.
    fn location(&self, item: usize, error: Option<&str>) -> Location {
        let (root, exercise) = (self.workspace.root(), self.exercise_list.exercise(item));
        let (workspace, course) = (&self.workspace, self.exercise_list.course());
        let tests = format!("{}/{}:", exercise.dir(), exercise.tests_file());
        let missing = workspace.working_copy(course, exercise).missing_code();
        [
            error.filter(|it| !it.starts_with(&tests)),
            missing.as_deref(),
            error,
        ]
        .into_iter()
        .filter_map(|location| Location::parse(root, location?))
        .find(|location| location.path.is_file())
        .unwrap_or_else(|| {
            Location::start(root.join(workspace.project(course, exercise).file_to_open()))
        })
    }

    fn auto_open_tip(&self) -> Option<Notice> {
        Editor::find_windowed(self.options.edit_command.as_deref())?;
        if self.options.auto_open || self.workspace.seen_tips().contains(AUTO_OPEN_TIP) {
            return None;
        }
        self.workspace.record_tip(AUTO_OPEN_TIP).ok()?;
        Some(Notice::info(
            "Tip: `backlings watch --auto-open` opens each exercise for you.",
        ))
    }

    /// Starts the editor in the background. Returns a warning if that fails.
    fn open_window(&self, editor: &Editor, location: &Location) -> Option<Notice> {
        match editor.open_in_background(location) {
            Ok(child) => {
                self.reap_editor(child, editor.name().to_string());
                None
            }
            Err(error) => Some(not_started(editor, &error)),
        }
    }

    /// Waits for a GUI editor in the background, so that it doesn't become a zombie, and reports if
    /// it fails.
    fn reap_editor(&self, mut child: std::process::Child, name: String) {
        let tx = self.tx.clone();
        let wait = move || {
            if let Ok(status) = child.wait()
                && !status.success()
            {
                let warning = Event::warning(format!("{name} failed ({status})"));
                let _ = tx.send(Message::Event(warning));
            }
        };
        // The editor still works if the thread can't be spawned.
        drop(backlings_base::sync::spawn("editor", wait));
    }
}

fn not_started(editor: &Editor, error: &io::Error) -> Notice {
    Notice::warn(format!(
        "Couldn't start {}: {error}. Check EDITOR or `--edit-cmd`.",
        editor.name()
    ))
}
