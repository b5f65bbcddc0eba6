//! `backlings hint`: reveals an exercise's hints one at a time.

use backlings_base::text;
use backlings_course::{Exercise, hints, standard_names};
use backlings_study::interview::Help;
use backlings_ui::status_line::StepLine;
use backlings_ui::{Style, Tone, markdown, output};
use backlings_workspace::interviews::Mocks;
use backlings_workspace::projects::{self, ProjectCode};
use backlings_workspace::reading::parts_with_solution;
use backlings_workspace::{Context, WorkingCopy, answers, feedback, setup};

use super::shared::options::Global;
use super::shared::{interview_help, open};

/// The column at which hints are wrapped.
const COLUMNS: usize = 80;

pub(crate) fn run(global: &Global, word: Option<&str>, again: bool) -> anyhow::Result<()> {
    let context = &mut *open::for_editing(global)?;
    let exercise = setup::open_version(context, context.exercise(word)?)?;

    if again {
        return show_again(context, &exercise);
    }
    if let Some(known) = feedback::known_mistake(context.working_copy(&exercise), false) {
        return show_known_mistake(context, &exercise, &known.hint);
    }
    show_next(context, &exercise)
}

fn show_known_mistake(context: &Context, exercise: &Exercise, hint: &str) -> anyhow::Result<()> {
    if !interview_help::allow(context, exercise, Help::KnownMistake)? {
        return Ok(());
    }
    // Mark the hint as shown.
    feedback::known_mistake(context.working_copy(exercise), true);

    let title = format!(
        "{}: one known mistake that fails in this way",
        exercise.name
    );
    let mut lines = titled(title, hint);
    lines.extend(footer(
        "Run `backlings hint` again for the exercise's general hints.",
    ));
    output::lines(lines)
}

/// Prints the hints that the learner has already seen.
fn show_again(context: &Context, exercise: &Exercise) -> anyhow::Result<()> {
    let seen = feedback::seen_hints(context.working_copy(exercise), &context.store);
    if !seen.is_empty() && !interview_help::allow(context, exercise, Help::Hint)? {
        return Ok(());
    }

    let mut lines = Vec::new();
    for &index in &seen {
        lines.extend(hint_lines(context, exercise, index, ""));
    }
    if exercise.hints.is_empty() {
        lines.push(format!("{} has no hints.", exercise.name));
    } else if seen.is_empty() {
        lines.push(format!(
            "You haven't seen any hints for {} yet. Run `backlings hint` to see the first one.",
            exercise.name
        ));
    }

    let offered = hints::offered(&exercise.hints, current_part(context, exercise));
    if feedback::next_hint(&offered, &seen, &[]).is_none() {
        lines.extend(solution_offer(context, exercise));
    }
    output::lines(lines)
}

/// Reveals and prints the next hint. A hint about the current compiler error comes first, and is
/// repeated for as long as the error remains.
fn show_next(context: &mut Context, exercise: &Exercise) -> anyhow::Result<()> {
    if exercise.hints.is_empty() {
        return show_again(context, exercise);
    }
    if !interview_help::allow(context, exercise, Help::Hint)? {
        return Ok(());
    }

    let offered = hints::offered(&exercise.hints, current_part(context, exercise));
    let mut seen = feedback::seen_hints(context.working_copy(exercise), &context.store);
    let status_line = StepLine::stderr().announcing_builds(true);
    let advice = feedback::hint_advice(context, exercise, &seen, &mut |step| {
        status_line.show(&step)
    })?;
    drop(status_line);

    let next = match advice.for_error {
        Some(index) if !seen.contains(&index) => Some(index),
        _ => feedback::next_hint(&offered, &seen, &advice.finished),
    };
    let next_in_order = feedback::next_hint(&offered, &seen, &[]);
    let has_skipped = !advice.finished.is_empty() && next != next_in_order;
    if let Some(index) = next {
        let working_copy = WorkingCopy::new(&context.workspace, &context.course, exercise);
        feedback::record_hint(working_copy, index, &mut context.store)?;
        seen.push(index);
    }

    let mut lines = Vec::new();
    if let Some(index) = advice.for_error {
        lines = hint_lines(context, exercise, index, " (about your compiler error)");
    }

    let revealed_another = next.is_some() && next != advice.for_error;
    if (revealed_another || advice.for_error.is_none())
        && let Some(&index) = seen.iter().rfind(|index| offered.contains(index))
    {
        lines.extend(hint_lines(context, exercise, index, ""));
    }

    let unseen_count = offered.iter().filter(|it| !seen.contains(it)).count();
    let is_for_part = offered.len() < exercise.hints.len();
    lines.extend(footer(&remaining(unseen_count, is_for_part, has_skipped)));
    if unseen_count == 0 {
        lines.extend(solution_offer(context, exercise));
    }
    output::lines(lines)
}

fn remaining(left: usize, is_for_part: bool, has_skipped: bool) -> String {
    let scope = if is_for_part { " for this part" } else { "" };
    let hints = text::count(left, "hint");
    if has_skipped {
        format!("{hints} left{scope}. Hints for the steps that you have finished come last.")
    } else if left > 0 {
        format!("{hints} left{scope}")
    } else {
        format!("That was the last hint{scope}. Use `--again` to see them all.")
    }
}

fn hint_lines(context: &Context, exercise: &Exercise, index: usize, remark: &str) -> Vec<String> {
    let label = hints::label(&exercise.hints, index, current_part(context, exercise));
    let text = exercise.hints[index].text_for(projects::stack_of(&context.workspace, exercise));
    let name = standard_names::label(&exercise.name, &exercise.title);
    titled(format!("{name}, {label}{remark}"), &text)
}

fn current_part(context: &Context, exercise: &Exercise) -> Option<usize> {
    answers::current_part(context.working_copy(exercise), context.store.progress())
}

fn titled(title: String, hint: &str) -> Vec<String> {
    let style = Style::stdout();
    let mut lines = vec![style.strong(Tone::Info, title)];
    lines.extend(markdown::lines(hint.trim(), COLUMNS, &style));
    lines
}

fn footer(text: &str) -> [String; 2] {
    [String::new(), Style::stdout().paint(Tone::Dim, text)]
}

/// Says how to see the solution, unless the exercise is done or a mock interview is in progress.
fn solution_offer(context: &Context, exercise: &Exercise) -> Vec<String> {
    let name = &exercise.name;
    if Mocks::of(context).live_coding().is_some() || context.store.progress().is_done(name) {
        return Vec::new();
    }

    if let Some(reason) = context.course.why_no_solution(exercise) {
        return output::paragraph(&format!("{reason}."));
    }

    let progress = context.store.progress();
    let part_solutions = parts_with_solution(context.working_copy(exercise), progress);
    let advice = match current_part(context, exercise) {
        Some(number) if part_solutions.contains(&number) => {
            format!("`backlings solution {name} --spoil --part` for the solution to this part")
        }
        Some(_) => format!("`backlings solution {name} --spoil`, which shows all of the parts"),
        None => format!("`backlings solution {name} --spoil`"),
    };

    let mut offer = format!(
        "If you are still stuck, run {advice}. Your progress will show that you used the solution."
    );
    let project = ProjectCode::of(context, exercise);
    if let Some(command) = project.take_part_command(progress) {
        offer += &format!(" To continue from its code, run `{command}`.");
    }
    if let Some(command) = project.skip_command(progress) {
        offer += &format!(" To skip the stage, run `{command}`.");
    }
    output::paragraph(&offer)
}
