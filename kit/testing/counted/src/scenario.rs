//! The steps that led to a failure, shown one per line.

use std::fmt::{self, Debug, Display};

/// How many steps are shown at each end of a long scenario.
const FIRST: usize = 5;
const LAST: usize = 30;

/// What a test has done so far. The middle of a long scenario is omitted when it is displayed.
///
/// ```
/// let mut scenario = counted::Scenario::new("an empty queue");
/// scenario.step("push(1)");
/// assert_eq!(scenario.to_string(), "an empty queue\npush(1)");
/// ```
#[derive(Clone, Debug, Default)]
pub struct Scenario(Vec<String>);

impl Scenario {
    /// Starts a scenario with a description of its initial state.
    pub fn new(setup: impl Into<String>) -> Self {
        Self(vec![setup.into()])
    }

    /// Adds a step.
    pub fn step(&mut self, step: impl Into<String>) {
        self.0.push(step.into());
    }
}

impl Display for Scenario {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        lines_with(&self.0, String::clone).fmt(f)
    }
}

/// Displays each step with `{:?}`, in the layout of a [`Scenario`].
pub fn lines<T: Debug>(steps: &[T]) -> impl Display {
    lines_with(steps, |step| format!("{step:?}"))
}

/// Like [`lines`], but `describe` formats the steps. It isn't called until the result is displayed.
pub fn lines_with<T>(steps: &[T], describe: impl Fn(&T) -> String) -> impl Display {
    fmt::from_fn(move |f| {
        let mut lines: Vec<String> = steps.iter().map(&describe).collect();
        let omitted = lines.len().saturating_sub(FIRST + LAST);
        if omitted > 1 {
            lines.splice(FIRST..FIRST + omitted, [format!("... {omitted} more ...")]);
        }
        if lines.is_empty() {
            return f.write_str("(none)");
        }
        f.write_str(&lines.join("\n"))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_scenario_keeps_its_setup_and_its_last_steps() {
        let shown = lines(&Vec::from_iter(0..100)).to_string();
        assert!(shown.starts_with("0\n1\n2\n3\n4\n... 65 more ...\n70\n"));
        assert!(shown.ends_with("\n99"));
    }

    #[test]
    fn an_empty_list_is_visible() {
        assert_eq!(lines::<u8>(&[]).to_string(), "(none)");
    }

    #[test]
    #[should_panic(expected = "1\n2\nexpected: no panic\nactual:   panicked: overflow")]
    fn a_panic_shows_the_steps() {
        crate::no_panic!(panic!("overflow"), "{}", lines(&[1, 2]));
    }
}
