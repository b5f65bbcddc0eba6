//! Tests what fits on the first screen of the official exercises.

use backlings::course::Course;
use backlings_ui::Style;
use backlings_ui::markdown::preview;

/// The rows that an 80x24 terminal has for a statement, below a two-line offer of its chapter.
const ROWS: usize = 13;

#[test]
fn every_statement_shows_its_example() {
    let course = Course::official().unwrap();
    let mut hidden = Vec::new();
    for exercise in course
        .exercises()
        .iter()
        .flat_map(|it| it.separate_versions())
    {
        let statement = course.problem_markdown(exercise).unwrap();
        let lines = preview::lines(&statement, 80, ROWS, "more", &Style::plain());
        assert!(lines.len() <= ROWS, "{lines:#?}");
        let has_example = ["\n\nExample", "# Example"]
            .iter()
            .any(|it| statement.contains(it));
        if has_example && !lines.iter().any(|it| it.starts_with("Example")) {
            hidden.push(exercise.version_key());
        }
    }
    assert!(hidden.is_empty(), "{hidden:?}");
}
