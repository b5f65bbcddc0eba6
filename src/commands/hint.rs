//! `backlings hint`: reveals an exercise's hints one at a time.

use super::shared::context::Context;
use super::shared::status_line::StepLine;
use super::shared::{interview_help, output};
use crate::commands::shared::options::Global;
use crate::course::Exercise;
use crate::exit::Exit;
use crate::interview::Help;
use crate::judge::TestPlan;
use crate::supervise::Cancel;
use crate::ui::style::{Style, Tone};
use crate::ui::{markdown, text};
use crate::workspace::{implemented_hints, next_hint, only_steps_are_missing};

/// The column at which hints are wrapped.
const COLUMNS: usize = 80;

pub(crate) fn run(global: &Global, word: Option<&str>, again: bool) -> anyhow::Result<Exit> {
    let mut context = Context::open_for_editing(global)?;
    let exercise = context.exercise(word)?.clone();
    let Context {
        workspace, course, ..
    } = &context;
    let known = workspace.known_mistake(course, &exercise, false);
    if let Some(known) = known.filter(|_| !again) {
        if !interview_help::allow(&context, &exercise, Help::KnownMistake)? {
            return Ok(Exit::Passed);
        }
        // Mark the hint as shown.
        workspace.known_mistake(course, &exercise, true);
        let style = Style::stdout();
        let mut lines = vec![style.strong(
            Tone::Info,
            format!(
                "{}: these test failures match a known mistake",
                exercise.name
            ),
        )];
        lines.extend(markdown::lines(known.hint.trim(), COLUMNS, &style));
        lines.push(String::new());
        lines.push(style.paint(
            Tone::Dim,
            "Run `backlings hint` again for the exercise's general hints.",
        ));
        output::lines(lines)?;
        return Ok(Exit::Passed);
    }
    let all = exercise.hints.len();
    let mut seen = context.workspace.seen_hints(&exercise, &context.store);
    let shows_a_hint = if again { !seen.is_empty() } else { all > 0 };
    if shows_a_hint && !interview_help::allow(&context, &exercise, Help::Hint)? {
        return Ok(Exit::Passed);
    }
    let (mut next, mut skipped) = (None, false);
    if !again && seen.len() < all {
        next = next_hint(all, &seen, &hints_to_skip(&context, &exercise, &seen)?);
        skipped = next != next_hint(all, &seen, &[]);
    }
    if let Some(index) = next {
        context
            .workspace
            .record_hint(&exercise, index, &mut context.store)?;
        seen.push(index);
    }
    let style = Style::stdout();
    let mut lines = Vec::new();
    let from = if again {
        0
    } else {
        seen.len().saturating_sub(1)
    };
    for &index in &seen[from..] {
        lines.push(style.strong(
            Tone::Info,
            format!("{}, hint {} of {all}", exercise.name, index + 1),
        ));
        let hint = exercise.hints[index].trim();
        lines.extend(markdown::lines(hint, COLUMNS, &style));
    }
    let footer = |text: &str| [String::new(), style.paint(Tone::Dim, text)];
    let left = text::count(all - seen.len(), "hint");
    match next {
        _ if all == 0 => lines.push(format!("{} has no hints.", exercise.name)),
        _ if seen.is_empty() => lines.push(format!(
            "You haven't seen any hints for {} yet. Run `backlings hint` to see the first one.",
            exercise.name
        )),
        Some(_) if skipped => lines.extend(footer(&format!(
            "{left} left. Hints for the steps that you have finished come last."
        ))),
        Some(_) if seen.len() < all => lines.extend(footer(&format!("{left} left"))),
        None if !again => lines.extend(footer(
            "That was the last hint. Use `--again` to see them all.",
        )),
        _ => {}
    }
    output::lines(lines)?;
    Ok(Exit::Passed)
}

/// Returns the hints for steps that the learner has finished. If that affects the next hint, this
/// runs the tests to find out whether those steps work.
fn hints_to_skip(
    context: &Context,
    exercise: &Exercise,
    seen: &[usize],
) -> anyhow::Result<Vec<usize>> {
    let Ok(sources) = context.sources(exercise) else {
        return Ok(Vec::new());
    };
    let skip = implemented_hints(&context.course, exercise, &sources);
    let all = exercise.hints.len();
    if next_hint(all, seen, &skip) == next_hint(all, seen, &[]) {
        return Ok(Vec::new());
    }
    let judge = context
        .judge()?
        .with_plan(TestPlan::interactive(None, false));
    let line = StepLine::stderr();
    let mut on = |step| line.show(&step);
    let verdict = judge.judge(&context.course, exercise, &sources, &Cancel::new(), &mut on);
    let works = verdict.is_ok_and(|verdict| only_steps_are_missing(exercise, &verdict));
    Ok(if works { skip } else { Vec::new() })
}
