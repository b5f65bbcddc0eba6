//! Names what a reset removes, in the same words for the command line and watch mode.

use backlings_base::text::{and_list, count, first_few};

/// What a reset would remove. It only asks first if there is anything.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Losses {
    /// The number of exercises and projects whose code the learner has edited.
    pub edits: usize,
    pub passes: usize,
    /// The passed parts of unfinished exercises.
    pub parts: usize,
    pub hints: usize,
    pub skips: usize,
    /// The other stages whose code is in the project.
    pub other_stages: Vec<String>,
}

impl Losses {
    /// Returns a list such as "your edits, your pass and 2 hints", or `None` if nothing is lost.
    pub fn describe(&self) -> Option<String> {
        let mut losses = Vec::new();
        match self.edits {
            0 => {}
            1 => losses.push("your edits".into()),
            number => losses.push(format!("your edits to {number} exercises")),
        }
        match self.passes {
            0 => {}
            1 => losses.push("your pass".into()),
            number => losses.push(format!("your {number} passes")),
        }

        for (number, noun) in [
            (self.parts, "passed part"),
            (self.hints, "hint"),
            (self.skips, "skip"),
        ] {
            if number > 0 {
                losses.push(count(number, noun));
            }
        }

        // As the list's last item, the other stages would seem to own everything before them.
        match self.other_code() {
            Some(code) if losses.is_empty() => Some(code),
            Some(code) => Some(format!("{}, as well as {code}", and_list(&losses))),
            None => (!losses.is_empty()).then(|| and_list(&losses)),
        }
    }

    /// Names what the other stages lose, which is only their code.
    pub fn other_code(&self) -> Option<String> {
        if self.other_stages.is_empty() {
            return None;
        }
        Some(format!("your code for {}", first_few(&self.other_stages)))
    }
}
