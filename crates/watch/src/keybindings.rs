//! The key bindings. The help screen is generated from these tables.

pub use backlings_ui::keyboard::Key;

/// What a key does on the main screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Shows the next hint.
    Hint,
    /// Shows the chapter.
    Chapter,
    /// Goes to the next exercise, and offers to skip one that hasn't passed.
    Next,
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
    /// Shows the full verdict or, after a pass, the explanation and then the answer to its question.
    Everything,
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
    /// Switches to the exercise that needs the learner, such as a stage that failed its check.
    GoTo,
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
pub const FOOTER: [(Action, &str); 8] = [
    (Action::Hint, "hint"),
    (Action::Open, "open"),
    (Action::Next, "next"),
    (Action::List, "list"),
    (Action::Agenda, "week"),
    (Action::Reset, "reset"),
    (Action::Help, "help"),
    (Action::Quit, "quit"),
];

/// The keys that the help screen always shows.
#[rustfmt::skip]
pub const EVERYDAY: [Binding; 12] = [
    binding(&[Key::Char('o')], Action::Open, "open your editor"),
    binding(&[Key::Char('i')], Action::Inspect, "show the instructions"),
    binding(&[Key::Char('t')], Action::Chapter, "read the chapter"),
    binding(&[Key::Char('h')], Action::Hint, "show the next hint"),
    binding(&[Key::Char('s')], Action::Solution, "show the solution"),
    binding(&[Key::Enter, Key::Char(' '), Key::Escape], Action::Continue, "continue, or dismiss a hint"),
    binding(&[Key::Char('n')], Action::Next, "go on: skip, or leave for later"),
    binding(&[Key::Char('l')], Action::List, "list all exercises"),
    binding(&[Key::Char('w')], Action::Agenda, "show your progress and week"),
    binding(&[Key::Char('x')], Action::Reset, "reset your part or exercise"),
    binding(&[Key::Char('u')], Action::Undo, "undo a reset or a skip"),
    binding(&[Key::Char('q'), Key::Ctrl('c'), Key::Ctrl('d')], Action::Quit, "close this view, or quit"),
];

/// The keys that the help screen only shows while they apply.
#[rustfmt::skip]
pub const OCCASIONAL: [Binding; 13] = [
    binding(&[Key::Char('a')], Action::Everything, "show the whole result"),
    binding(&[Key::Char('r')], Action::Run, "rerun the tests"),
    binding(&[Key::Char('f')], Action::Focus, "run one failing test, or all"),
    binding(&[Key::Char('d')], Action::ShowOutput, "show passing tests' output"),
    binding(&[Key::Char('e')], Action::RealCheck, "run the real tool"),
    binding(&[Key::Char('g')], Action::GoTo, "go back to your work"),
    binding(&[Key::Char('j')], Action::Join, "get starting code, or skip ahead"),
    binding(&[Key::Tab], Action::Project, "put the project first, or back"),
    binding(&[Key::Char('v')], Action::Review, "start today's review"),
    binding(&[Key::Char('+')], Action::QueueReview, "review this tomorrow"),
    binding(&[Key::Char('z')], Action::Quiz, "practice with flashcards"),
    binding(&[Key::Char('b')], Action::PlanTask, "begin your plan's next task"),
    binding(&[Key::Char('>')], Action::ResumeSchedule, "move your schedule to today"),
];

/// The keys that mean the same in most terminal programs, so the help screen leaves them out.
const CONVENTIONAL: [Binding; 3] = [
    binding(&[Key::Char('?')], Action::Help, ""),
    binding(&[Key::Ctrl('l')], Action::Redraw, ""),
    binding(&[Key::Ctrl('z')], Action::Suspend, ""),
];

fn bindings() -> impl Iterator<Item = &'static Binding> {
    EVERYDAY.iter().chain(&OCCASIONAL).chain(&CONVENTIONAL)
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
        let docs = include_str!("../../../docs/reference/keys-and-filters.md");
        let main = bindings().flat_map(|binding| binding.keys);
        let missing: BTreeSet<String> = main
            .map(|&key| name(key))
            .map(|key| format!("`{key}`"))
            .filter(|key| !docs.contains(key))
            .collect();
        assert!(
            missing.is_empty(),
            "docs/reference/keys-and-filters.md doesn't mention {missing:?}"
        );
    }

    #[test]
    fn caps_lock_makes_no_difference() {
        assert_eq!(action(Key::Char('H')), Some(Action::Hint));
        assert_eq!(action(Key::Char('#')), None);
    }
}
