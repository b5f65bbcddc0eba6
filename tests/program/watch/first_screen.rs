//! Tests what fits on the first screen of the official exercises.

use backlings_course::EARLIER_PARTS_HEADING;
use backlings_ui::Style;
use backlings_ui::markdown::preview;

/// The rows that an 80x24 terminal has for a statement, between the headline and the row of keys.
const ROWS: usize = 15;

#[test]
fn every_statement_shows_its_example() {
    let course = backlings::official::course().unwrap();
    let mut hidden = Vec::new();
    for exercise in course
        .exercises()
        .iter()
        .flat_map(|it| it.separate_versions())
        // An exercise in parts opens with its first part instead.
        .filter(|it| it.parts.is_empty())
    {
        let statement = course.problem_markdown(exercise).unwrap();
        let lines = preview::statement(&statement, 80, ROWS, &Style::plain()).lines;
        assert!(lines.len() <= ROWS, "{lines:#?}");
        let is_labeled = statement.contains("\n\nExample") || statement.contains("# Example");
        let has_code = statement.contains("\n1. ") && statement.contains("\n```text");
        let shows = |start| lines.iter().any(|it| it.starts_with(start));
        let is_shown = shows("Example") || !is_labeled && (shows("For example") || shows("    "));
        // Only the task and the first rule come before the example.
        let has_room = lines.len() < ROWS || shows("2. ");
        if (is_labeled || has_code) && has_room && !is_shown {
            hidden.push(exercise.version_key());
        }
    }
    assert!(hidden.is_empty(), "{hidden:?}");
}

fn is_rule(line: &str) -> bool {
    line.split_once(". ")
        .is_some_and(|(number, _)| number.parse::<u32>().is_ok())
}

#[test]
fn a_part_opens_with_its_own_text() {
    let course = backlings::official::course().unwrap();
    let mut divided_parts = 0;
    for exercise in course.exercises() {
        let statement = course.problem_markdown(exercise).unwrap();
        let mut earlier = String::new();
        for number in 1..=exercise.parts.len() {
            let text = exercise.text_of_part(&statement, number, None);
            let text = text.unwrap_or_default();
            let part = format!("{}, part {number}", exercise.name);

            if let Some((own, _)) = text.split_once(EARLIER_PARTS_HEADING) {
                let mut rules = own.lines().filter(|line| is_rule(line));
                assert!(rules.all(|rule| !earlier.contains(rule)), "{part}");
                divided_parts += 1;
            }
            earlier += &text;
        }
    }
    assert!(divided_parts > 0);
}
