//! Describes a verdict on the command line, and says what to do next.

use backlings_base::logging::LogError;
use backlings_base::paths;
use backlings_course::{Exercise, ExerciseKind, standard_names};
use backlings_judge::{Sources, VerdictKind};
use backlings_progress::Progress;
use backlings_study::agenda::next_step;
use backlings_study::note::{Audience, Note};
use backlings_study::recap::Recap;
use backlings_study::{PassedParts, activity, passed_parts};
use backlings_ui::verdict::{self, View, Viewport};
use backlings_ui::{Mark, Style, Tone, invocation, markdown, note, output};
use backlings_workspace::interviews::{self, Mocks};
use backlings_workspace::projects::ProjectCode;
use backlings_workspace::{Context, answers, planning};

/// Renders a verdict. If the exercise hasn't been started, that says how to.
pub fn lines(
    context: &Context,
    exercise: &Exercise,
    sources: &Sources,
    view: &View<'_>,
    viewport: Viewport,
    style: &Style,
) -> Vec<String> {
    let mut lines = verdict::lines(view, viewport, style);
    let course = &context.course;
    let sign = style.sign(Mark::Current);
    let name = &exercise.name;

    let has_failed_tests = view.verdict.kind == VerdictKind::TestsFailed;
    let has_passed_parts = context.store.progress().has_passed_parts(name);
    if has_failed_tests && let Some(runbook) = exercise.runbook_path() {
        let runbook = paths::shown(runbook);
        lines.extend(paragraph(&format!(
            "{sign} Read {runbook}, and run `backlings inspect {name}` to see the dashboard."
        )));
    } else if has_failed_tests
        && !has_passed_parts
        && !exercise.runs_on_request()
        && answers::is_untouched(context.working_copy(exercise), sources)
    {
        // Don't present an untouched stub as a failure. Its headline may have been wrapped.
        let continuation_lines = lines[1..]
            .iter()
            .take_while(|it| it.starts_with(' '))
            .count();
        let headline = format!("{sign} Not started. {}", how_to_start(exercise));
        lines.splice(..=continuation_lines, [headline]);

        let is_in_mock_interview = interviews::unsolved_problems(context).contains(name);
        if course.section_of(exercise).is_some() && !is_in_mock_interview {
            let read = format!("  Read the chapter with `backlings read {name}`.");
            lines.insert(1, invocation::message(&read).into_owned());
        }
    }
    lines
}

/// Renders what follows a verdict: how to see a part work if it has passed since the progress was
/// `before`, and what the learner needs to go on.
pub fn advice(
    context: &Context,
    exercise: &Exercise,
    view: &View<'_>,
    before: &Progress,
    style: &Style,
) -> Vec<String> {
    let mut lines = how_to_try(context, exercise, before, style);
    if let Some(advice) = next_step(context, exercise, view) {
        lines.extend(paragraph(&advice));
    }
    lines
}

fn how_to_try(
    context: &Context,
    exercise: &Exercise,
    before: &Progress,
    style: &Style,
) -> Vec<String> {
    let passed = passed_parts(&context.store, exercise);
    let is_new = passed > PassedParts::of(before, exercise).count;

    let mut lines = Vec::new();
    if is_new && let Some(how_to_try) = exercise.how_to_try(passed) {
        let text = format!("Part {passed} passed. {how_to_try}");
        lines.push(String::new());
        lines.extend(markdown::lines(&text, output::page(), style));
    }
    lines
}

/// Renders what follows a pass: where to read more, and the next exercise. A mock interview has
/// neither.
pub fn after_pass(context: &Context, exercise: &Exercise, style: &Style) -> Vec<String> {
    let mut lines = Vec::new();
    if Mocks::of(context).live_coding().is_some() {
        return lines;
    }

    let name = &exercise.name;
    let ending = match exercise.kind {
        ExerciseKind::Incident(_) => Some("the postmortem"),
        ExerciseKind::Ticket(_) => Some("an experienced engineer's approach"),
        ExerciseKind::Code(_) | ExerciseKind::Files | ExerciseKind::Stage(_) => {
            let has_explanation = !context.course.after(exercise).trim().is_empty();
            has_explanation.then_some("an explanation")
        }
    };
    if let Some(ending) = ending {
        let advice = if exercise.has_solution() {
            format!("`backlings solution {name}` ends with {ending}.")
        } else {
            format!("`backlings solution {name} --answer` shows {ending}.")
        };
        lines.extend([String::new(), invocation::message(&advice).into_owned()]);
    }

    let course = &context.course;
    let activity = activity(course, &context.store).log_error("reading the history");
    let activity = activity.unwrap_or_default();
    if let Some(next) = next_step::after_pass(course, context.store.progress(), &activity, name) {
        let label = standard_names::label(&next.name, &next.title);
        let name = style.strong(Tone::Info, &label);
        let path = style.paint(Tone::Dim, paths::shown(next.main_path()));
        lines.extend([String::new(), format!("next: {name} {path}")]);
    }
    lines
}

fn how_to_start(exercise: &Exercise) -> String {
    let main = paths::shown(exercise.main_path());
    let dir = paths::shown(exercise.code_dir());

    match exercise.kind {
        ExerciseKind::Ticket(_) => format!("Read {main}, then investigate in {dir}."),
        ExerciseKind::Stage(_) if !exercise.parts.is_empty() => {
            let show = format!("Read part 1 with `backlings show {}`", exercise.name);
            format!(
                "{}, then write your code in {dir}.",
                invocation::message(&show)
            )
        }
        ExerciseKind::Stage(_) => format!("Read {main}, then write your code in {dir}."),
        ExerciseKind::Code(_) | ExerciseKind::Files | ExerciseKind::Incident(_) => {
            let task = if exercise.is_repair {
                "Fix the code"
            } else {
                "Fill in the missing code"
            };
            format!("{task} in {main}, then run it again.")
        }
    }
}

/// Says how to get what the learner needs to go on: the next part's rules, or the starting code.
fn next_step(context: &Context, exercise: &Exercise, view: &View<'_>) -> Option<String> {
    let name = &exercise.name;
    let passed = PassedParts::of(context.store.progress(), exercise);
    if let Some(failing) = view.failing_part()
        && let Some(number @ 2..) = passed.current(None)
    {
        let part = &view.verdict.parts[number - 1];
        let lead = if failing < number {
            format!("Once part {failing} passes again, continue with")
        } else {
            "Next is".into()
        };
        return Some(format!(
            "{lead} part {number}: {part}. Run `backlings show {name}` to read about it."
        ));
    }
    let offer = ProjectCode::of(context, exercise).starting_code(context.store.progress())?;
    Some(note::render(
        &Note::StartingCode(offer),
        Audience::CommandLine,
    ))
}

fn paragraph(text: &str) -> [String; 2] {
    let text = output::wrap_message(&invocation::message(text), output::columns());
    [String::new(), text]
}

/// Sums up the week or the roadmap, if it has ended since the progress was `before`.
pub fn recap(context: &Context, before: &Progress, style: &Style) -> anyhow::Result<Vec<String>> {
    let course = &context.course;
    let progress = context.store.progress();
    if progress.done == before.done && progress.parts == before.parts {
        return Ok(Vec::new());
    }
    let activity = context.activity()?;
    let Some(recap) = Recap::after_pass(course, before, progress, &activity) else {
        return Ok(Vec::new());
    };

    let agenda = planning::agenda(&context.workspace, course, &context.store)?;
    let layout = backlings_ui::recap::layout(&recap, &agenda, backlings_ui::output::page(), style);
    Ok([vec![String::new()], layout.fit(usize::MAX)].concat())
}
