//! The key bindings. The help screen is generated from these tables.

pub use backlings_ui::keyboard::Key;

/// What a key does on the main screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Shows the next hint.
    Hint,
    /// Shows the chapter.
    Chapter,
    /// Goes to the next exercise.
    Next,
    /// Goes to the previous exercise.
    Previous,
    /// Puts the project first, or returns to the roadmap's order.
    Project,
    /// Gets the code that a stage builds on.
    Join,
    /// Opens the exercise list.
    List,
    /// Reruns the tests.
    Run,
    /// Runs only the first failing test until it passes, or goes back to running all tests.
    Focus,
    /// Shows or hides the output of passing tests.
    ShowOutput,
    /// Shows the full verdict.
    Everything,
    /// Shows the answer to the follow-up question after a pass.
    Answer,
    /// Checks the exercise with the real tool.
    RealCheck,
    /// Shows the problem statement or an incident's dashboard.
    Inspect,
    /// Shows the solution.
    Solution,
    /// Resets the exercise.
    Reset,
    /// Undoes the last operation, such as a reset.
    Undo,
    /// Opens the editor.
    Open,
    /// Shows or hides today's agenda.
    Agenda,
    /// Starts a review that is due.
    Review,
    /// Queues a passed exercise for review.
    QueueReview,
    /// Moves the schedule so that it continues from today.
    ResumeSchedule,
    /// Starts the flashcards.
    Quiz,
    /// Starts the interview plan's next task.
    PlanTask,
    /// Starts a mock interview.
    Mock,
    /// Rechecks all completed exercises.
    Check,
    /// Switches to the exercise whose file was just saved, or to the stage that failed its check.
    GoToSaved,
    /// Continues after a pass, or dismisses the hint.
    Continue,
    /// Shows the help.
    Help,
    /// Quits watch mode.
    Quit,
    /// Suspends to the shell.
    Suspend,
    /// Redraws the screen.
    Redraw,
}

/// Maps keys to an action and describes it for the help screen.
#[derive(Clone, Copy, Debug)]
pub struct Binding {
    /// The keys. The footer shows the first one.
    pub keys: &'static [Key],
    /// The action that they trigger.
    pub action: Action,
    /// The description on the help screen.
    pub help: &'static str,
}

const fn binding(keys: &'static [Key], action: Action, help: &'static str) -> Binding {
    Binding { keys, action, help }
}

/// The footer's keys and their labels. They keep their order in every state. After a pass, the solution
/// takes the place of the hint.
pub const FOOTER: [(Action, &str); 7] = [
    (Action::Hint, "hint"),
    (Action::Open, "open"),
    (Action::Next, "next"),
    (Action::List, "list"),
    (Action::Reset, "reset"),
    (Action::Help, "help"),
    (Action::Quit, "quit"),
];

/// The main screen's bindings, under their headings on the help screen.
#[rustfmt::skip]
pub const MAIN: &[(&str, &[Binding])] = &[
    ("Every day", &[
        binding(&[Key::Char('o')], Action::Open, "open your editor at the first error or missing code"),
        binding(&[Key::Char('h')], Action::Hint, "show the next hint (each reveals more)"),
        binding(&[Key::Char('t')], Action::Chapter, "read the chapter for this exercise"),
        binding(&[Key::Char('i')], Action::Inspect, "show the instructions or an incident's dashboard"),
        binding(&[Key::Char('a')], Action::Everything, "show the full result, or the explanation after a pass"),
        binding(&[Key::Char('y')], Action::Answer, "show the answer to the follow-up question (after you pass)"),
        binding(&[Key::Char('s')], Action::Solution, "show the solution (after you pass, or after the last hint)"),
        binding(&[Key::Enter, Key::Char(' '), Key::Escape], Action::Continue, "continue after a pass, or dismiss the hint"),
        binding(&[Key::Char('n')], Action::Next, "go to the next exercise"),
        binding(&[Key::Char('p')], Action::Previous, "go to the previous exercise"),
        binding(&[Key::Char('l')], Action::List, "list the exercises (ROADMAP.md has links to them)"),
        binding(&[Key::Char('w')], Action::Agenda, "show this week's steps and what is due today"),
        binding(&[Key::Char('x')], Action::Reset, "reset the exercise or the current part (asks first)"),
        binding(&[Key::Char('u')], Action::Undo, "undo the last reset, review, skip or switch of code"),
        binding(&[Key::Char('?')], Action::Help, "show this help"),
        binding(&[Key::Char('q'), Key::Ctrl('c'), Key::Ctrl('d')], Action::Quit, "quit (q and Esc first close a view such as this one)"),
    ]),
    ("Testing and debugging", &[
        binding(&[Key::Char('r')], Action::Run, "rerun the tests"),
        binding(&[Key::Char('f')], Action::Focus, "run only the first failing test until it passes"),
        binding(&[Key::Char('d')], Action::ShowOutput, "show or hide the debug output of passing tests"),
        binding(&[Key::Char('e')], Action::RealCheck, "run the real external tool, such as Terraform"),
    ]),
    ("Reviews and interviews", &[
        binding(&[Key::Char('v')], Action::Review, "review an exercise that is due (asks first)"),
        binding(&[Key::Char('+')], Action::QueueReview, "queue this exercise for review tomorrow (after you pass)"),
        binding(&[Key::Char('z')], Action::Quiz, "quiz yourself with flashcards"),
        binding(&[Key::Char('b')], Action::PlanTask, "begin the next task of your interview plan"),
        binding(&[Key::Char('m')], Action::Mock, "start a mock interview (asks first)"),
    ]),
    ("Other keys", &[
        binding(&[Key::Tab], Action::Project, "put your project first, or go back to the roadmap's order"),
        binding(&[Key::Char('j')], Action::Join, "get a stage's starting code or its patch, or skip ahead"),
        binding(&[Key::Char('>')], Action::ResumeSchedule, "move your schedule so that it continues from today"),
        binding(&[Key::Char('g')], Action::GoToSaved, "switch to the exercise you just saved, or to a failed check"),
        binding(&[Key::Char('c')], Action::Check, "check that all completed exercises still pass"),
        binding(&[Key::Ctrl('l')], Action::Redraw, "redraw the screen"),
        binding(&[Key::Ctrl('z')], Action::Suspend, "suspend to the shell (resume with `fg`)"),
    ]),
];

fn bindings() -> impl Iterator<Item = &'static Binding> {
    MAIN.iter().flat_map(|(_, bindings)| *bindings)
}

/// Returns the action for a key on the main screen, ignoring case.
pub fn action(key: Key) -> Option<Action> {
    let key = match key {
        Key::Char(character) => Key::Char(character.to_ascii_lowercase()),
        other => other,
    };
    bindings()
        .find(|binding| binding.keys.contains(&key))
        .map(|binding| binding.action)
}

/// Returns the display name of the first key for an action.
pub fn key_name(action: Action) -> String {
    let binding = bindings().find(|binding| binding.action == action);
    binding.map_or_else(String::new, |binding| name(binding.keys[0]))
}

/// Returns the key's display name.
pub fn name(key: Key) -> String {
    match key {
        Key::Char(' ') => "Space".into(),
        Key::Char(character) => character.to_string(),
        Key::Ctrl(character) => format!("Ctrl-{}", character.to_ascii_uppercase()),
        Key::Enter => "Enter".into(),
        Key::Tab => "Tab".into(),
        Key::Escape => "Esc".into(),
        Key::Backspace => "Backspace".into(),
        Key::Up => "Up".into(),
        Key::Down => "Down".into(),
        Key::PageUp => "PgUp".into(),
        Key::PageDown => "PgDn".into(),
        Key::Home => "Home".into(),
        Key::End => "End".into(),
    }
}

/// The key bindings for the other screens, with their descriptions.
pub const OTHERS: &[(&str, &[(&str, &str)])] = &[
    (
        "In the exercise list",
        &[
            ("j k g G", "move (or use the arrow keys, PgUp and PgDn)"),
            ("Enter", "open the selected exercise"),
            ("x", "reset the selected exercise (asks first)"),
            ("u", "undo the last reset"),
            ("/", "search the whole course by title, topic or concept"),
            ("d", "toggle showing only completed exercises"),
            ("p", "toggle showing only pending exercises"),
            ("s", "toggle showing only unfinished exercises"),
            ("q, Esc", "back"),
        ],
    ),
    (
        "In the pager",
        &[
            (
                "j k g G Space",
                "scroll (or use the arrow keys, PgUp and PgDn)",
            ),
            ("/ n N", "search, and go to the next or previous match"),
            ("v", "view the text in your editor, or compare the solution"),
            ("q, Esc", "back"),
        ],
    ),
];

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn no_key_is_bound_twice() {
        let keys: Vec<Key> = bindings()
            .flat_map(|binding| binding.keys)
            .copied()
            .collect();
        for (index, key) in keys.iter().enumerate() {
            assert!(!keys[..index].contains(key), "{key:?}");
            assert!(action(*key).is_some());
        }
    }

    #[test]
    fn the_docs_mention_every_key() {
        let docs = include_str!("../../../docs/reference/commands.md");
        let main = bindings().flat_map(|binding| binding.keys);
        let others = OTHERS
            .iter()
            .flat_map(|(_, bindings)| *bindings)
            .flat_map(|(keys, _)| keys.split_whitespace())
            .map(|key| key.trim_end_matches(',').to_string());
        let missing: BTreeSet<String> = main
            .map(|&key| name(key))
            .chain(others)
            .map(|key| format!("`{key}`"))
            .filter(|key| !docs.contains(key))
            .collect();
        assert!(
            missing.is_empty(),
            "docs/reference/commands.md doesn't mention {missing:?}"
        );
    }

    #[test]
    fn caps_lock_makes_no_difference() {
        assert_eq!(action(Key::Char('H')), Some(Action::Hint));
        assert_eq!(action(Key::Char('#')), None);
    }
}
