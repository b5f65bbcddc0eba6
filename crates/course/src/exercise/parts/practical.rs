//! Practical problems, whose requirements are revealed one [part](super) at a time.
//!
//! The statement has the first part, and the provided file `parts.md` has the others. The names of a
//! part's tests start with its number, as in `part_2_splits_an_order`.

use std::collections::BTreeSet;

use crate::{Bundle, CourseError, Exercise, Part, Parts, escape_controls};

pub(crate) const FILE: &str = "parts.md";
const HEADING: &str = "\n## Part ";

impl Exercise {
    /// Returns whether this is a practical problem.
    pub fn is_practical(&self) -> bool {
        self.given.iter().any(|name| name == FILE)
    }
}

pub(crate) fn later_parts(
    bundle: &Bundle,
    exercise: &Exercise,
) -> Result<Vec<String>, CourseError> {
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
pub(crate) fn parts(bundle: &Bundle, exercise: &Exercise) -> Result<Parts, CourseError> {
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
            chapter_section: None,
            tests: vec![match number {
                1 => "*".into(),
                _ => format!("part_{number}_*"),
            }],
        }
    });
    Ok(Parts(parts.collect()))
}
