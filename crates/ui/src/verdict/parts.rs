//! Describes how far the learner has come in an exercise that has parts.

use backlings_base::text::count;
use backlings_judge::VerdictKind;

use super::View;
use crate::style::{Mark, Style, Tone};

/// Turns the usual headline into one about the failing part, if there is one.
pub(super) fn headline(view: &View<'_>, usual: (Mark, String), style: &Style) -> (Mark, String) {
    let Some(number) = view.failing_part() else {
        return usual;
    };

    let verdict = view.verdict;
    let is_in_part = |test: &str| verdict.part_of(test) == Some(number);
    let test_count = verdict
        .expected
        .iter()
        .filter(|test| is_in_part(test))
        .count();
    let tests = count(test_count, "test");
    let failed = verdict
        .failures
        .iter()
        .filter(|failure| is_in_part(&failure.test))
        .count();

    let (mark, outcome) = if verdict.kind != VerdictKind::TestsFailed || verdict.fails_to_start() {
        usual
    } else if failed == 0 {
        (Mark::Failed, "not fully tested".into())
    } else if view.failures().iter().all(|it| it.is_todo()) {
        (Mark::Current, format!("{} to go", count(failed, "test")))
    } else {
        (Mark::Failed, format!("{failed} of {tests} failed"))
    };

    let total = verdict.parts.len();
    let title = &verdict.parts[number - 1].title;
    let dot = style.mark(Mark::Dot);
    if number <= view.parts_passed_before() {
        let text = format!("Part {number} passed before, but fails now: {title} {dot} {outcome}");
        return (Mark::Failed, text);
    }
    (
        mark,
        format!("Part {number} of {total}: {title} {dot} {outcome}"),
    )
}

/// Renders the line that names the parts before the failing one.
pub(super) fn passed(view: &View<'_>, style: &Style) -> Option<String> {
    let what = match view.failing_part()? - 1 {
        0 => return None,
        1 => "Part 1 passed".into(),
        2 => "Parts 1 and 2 passed".into(),
        last => format!("Parts 1 to {last} passed"),
    };
    Some(format!(
        "{} {}",
        style.sign(Mark::Passed),
        style.paint(Tone::Good, what)
    ))
}
