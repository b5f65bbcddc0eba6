//! Practical problems, whose requirements are revealed one [part](super::parts) at a time.
//!
//! The statement has the first part, and the provided file `parts.md` has the others. The names of a
//! part's tests start with its number, as in `part_2_splits_an_order`.

use std::collections::BTreeSet;

use super::parts::{Part, Parts};
use crate::{Bundle, Course, CourseError, Exercise, escape_controls};

const FILE: &str = "parts.md";
const HEADING: &str = "\n## Part ";

impl Exercise {
    /// Returns whether this is a practical problem.
    pub fn is_practical(&self) -> bool {
        self.given.iter().any(|name| name == FILE)
    }
}

impl Course {
    /// Returns whether a provided file stays out of minimal workspaces, because it shows what is
    /// coming. A stub that refers to the file needs it.
    pub fn withholds(&self, exercise: &Exercise, name: &str) -> bool {
        let stub = || self.bundle().text(&exercise.main_path());
        name == FILE && exercise.is_practical() && stub().is_ok_and(|it| !it.contains(FILE))
    }

    /// Returns the Markdown of each part of a practical problem after the first.
    pub fn later_parts(&self, exercise: &Exercise) -> Result<Vec<String>, CourseError> {
        later_parts(self.bundle(), exercise)
    }
}

fn later_parts(bundle: &Bundle, exercise: &Exercise) -> Result<Vec<String>, CourseError> {
    if !exercise.is_practical() {
        return Ok(Vec::new());
    }
    let text = bundle.text(&format!("{}/{FILE}", exercise.dir()))?;
    let text = format!("\n{}", escape_controls(&text));
    let parts = text.split(HEADING).skip(1);
    Ok(parts
        .map(|part| format!("{}{part}\n", HEADING.trim_start()))
        .collect())
}

/// Derives a practical problem's parts from its headings.
pub(super) fn parts(bundle: &Bundle, exercise: &Exercise) -> Result<Parts, CourseError> {
    let mut texts = vec![escape_controls(&bundle.text(&exercise.main_path())?).into_owned()];
    texts.extend(later_parts(bundle, exercise)?);

    let parts = texts.iter().zip(1..).map(|(text, number)| {
        let heading = text.split_once(&format!("Part {number}: "));
        let title = heading.and_then(|(_, rest)| rest.lines().next());
        Part {
            title: title.unwrap_or(&exercise.title).into(),
            minutes: None,
            goal: None,
            steps: BTreeSet::new(),
            try_it: None,
            sections: Vec::new(),
            tests: vec![match number {
                1 => "*".into(),
                _ => format!("part_{number}_*"),
            }],
        }
    });
    Ok(Parts(parts.collect()))
}
