//! `backlings solution --part`: shows the solution to the learner's current part, or takes its code.

use backlings_base::exit::bail_usage;
use backlings_base::paths;
use backlings_course::{Exercise, Language, escape_controls};
use backlings_progress::PartNumber;
use backlings_study::passed_parts;
use backlings_ui::{Style, Tone, diff, output};
use backlings_workspace::projects::ProjectCode;
use backlings_workspace::reading::{PartSolution, part_solution, record_solution_use};
use backlings_workspace::{Context, answers, rewind};

use super::options::Options;
use super::stage;

/// The part that `--part` refers to.
pub(super) struct SelectedPart {
    part: PartNumber,
    solution: PartSolution,
}

/// Finds the solution to the `requested` part, or else to the current one. If there is none, the
/// error says how to see the whole one.
pub(super) fn find(
    context: &Context,
    exercise: &Exercise,
    reference: Option<Language>,
    requested: Option<usize>,
) -> anyhow::Result<SelectedPart> {
    let name = &exercise.name;
    let of = exercise.parts.len();
    if of == 0 {
        bail_usage!("{name} has no parts; leave out `--part` for its whole solution");
    }

    let current = answers::current_part(context.working_copy(exercise), context.store.progress());
    let Some(number) = requested.or(current) else {
        bail_usage!(
            "you have passed every part of {name}; leave out `--part` for its whole solution"
        );
    };

    let reached = of.min(passed_parts(&context.store, exercise) + 1);
    if !(1..=reached).contains(&number) {
        bail_usage!(
            "you have reached part {reached} of {name}; choose that part or an earlier one"
        );
    }

    let part = PartNumber { number, of };
    let Some(solution) = part_solution(&context.course, exercise, reference, part)? else {
        bail_usage!(
            "part {number} of {name} has no solution of its own; leave out `--part` for the \
             solution to all {of} parts"
        );
    };
    Ok(SelectedPart { part, solution })
}

pub(super) fn print_or_take(
    context: &mut Context,
    exercise: &Exercise,
    SelectedPart { part, solution }: SelectedPart,
    options: &Options,
) -> anyhow::Result<()> {
    let style = Style::stdout();
    let PartNumber { number, of } = part;
    record_solution_use(exercise, Some(part), &mut context.store)?;

    match solution {
        PartSolution::Code(files) => {
            for file in &files {
                if exercise.files.len() > 1 {
                    output::lines([style.paint(Tone::Dim, &file.name)])?;
                }
                output::text(&escape_controls(&file.text()))?;
            }
            output::note(format!("this is only the code for part {number} of {of}"));
        }
        PartSolution::Changes { language, diff } => {
            let notes = stage::notes(context, exercise, language, options);
            if options.take {
                take(context, exercise, language, part)?;
            } else {
                output::lines(diff::lines(&diff, &style))?;
                output::note(diff::part_caption(number, language, &diff));
            }
            notes.iter().for_each(output::note);
        }
    }
    Ok(())
}

fn take(
    context: &mut Context,
    stage: &Exercise,
    language: Language,
    part: PartNumber,
) -> anyhow::Result<()> {
    let project = ProjectCode::new(&context.workspace, &context.course, stage);
    let saved = project.take_part(language, part, &mut context.store)?;

    let name = &stage.name;
    let mut lines = vec![format!(
        "{} now has the {} reference's code as of part {} of {name}.",
        paths::shown(stage.code_dir()),
        language.name(),
        part.number
    )];
    let copy = context.working_copy(stage);
    let losses = rewind::lost_to_take(copy, Some(part.number), &context.store);
    lines.extend(losses);
    lines.extend(saved.describe(&context.workspace));
    lines.push(crate::commands::reset::WAY_BACK.into());
    if part.number > passed_parts(&context.store, stage) {
        lines.push(format!("Run `backlings run {name}` to complete the part."));
    }
    output::lines(lines)
}
