//! `backlings solution`: prints an exercise's solution, optionally as a diff.

mod options;
mod part;
mod stage;

pub use options::Options;

use backlings_base::exit::bail_usage;
use backlings_course::{Afterword, Exercise, Language, escape_controls};
use backlings_study::interview::Help;
use backlings_ui::{Style, Tone, diff, markdown, output};
use backlings_workspace::reading::SolutionAccess;
use backlings_workspace::{Context, answers, incidents, reading, setup};

use super::shared::options::Global;
use super::shared::{interview_help, open, project};

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<()> {
    let uses_learners_code = options.diff || options.take;
    let mut context = if uses_learners_code {
        open::for_editing(global)?
    } else {
        open::context(global)?
    };
    let exercise =
        answers::working_version(&context, context.exercise(options.exercise.as_deref())?);
    let access = SolutionAccess::of(context.store.progress(), &exercise);
    let language = check_options(&context, &exercise, access, options)?;
    let mut selected_part = None;
    if let Some(requested) = options.part {
        selected_part = Some(part::find(&context, &exercise, language, requested)?);
    }

    // An incident's solution depends on the cause that is drawn when it is installed.
    if uses_learners_code || exercise.is_incident() {
        setup::install_version(&context.workspace, &context.course, &exercise)?;
    }
    let exercise = incidents::variant(&context.workspace, &exercise)?;

    if !interview_help::allow(&context, &exercise, Help::Solution)? {
        return Ok(());
    }
    if let Some(selected_part) = selected_part {
        return part::print_or_take(&mut context, &exercise, selected_part, options);
    }
    reading::record_solution_use(&exercise, None, &mut context.store)?;

    if options.answer {
        print_answer(&context, &exercise)?;
    } else {
        let is_done = access != SolutionAccess::Locked;
        print_or_take(&mut context, &exercise, language, is_done, options)?;
    }
    if access == SolutionAccess::InReview {
        output::note("this counts as help in your review, so the next review comes sooner");
    }
    Ok(())
}

/// Rejects options that can't be applied, before anything is installed. For a project, returns the
/// language of its reference.
fn check_options(
    context: &Context,
    exercise: &Exercise,
    access: SolutionAccess,
    options: &Options,
) -> anyhow::Result<Option<Language>> {
    if let Some(reason) = context.course.why_no_solution(exercise)
        && !options.answer
    {
        bail_usage!("{reason}");
    }
    if options.take || options.language.is_some() {
        let option = if options.take { "--take" } else { "--language" };
        project::required_for(&context.course, exercise, option)?;
    }
    if access == SolutionAccess::Locked && !options.spoil {
        bail_usage!(
            "you haven't completed {} yet; run `backlings hint {0}` for a hint, or use \
             `--spoil` to see the solution anyway",
            exercise.name
        );
    }

    let mut language = None;
    if exercise.edits_project() && exercise.has_solution() {
        language = Some(stage::language(context, exercise, options)?);
    }
    if options.take {
        stage::check_take(context, exercise, options)?;
    }
    Ok(language)
}

fn print_answer(context: &Context, exercise: &Exercise) -> anyhow::Result<()> {
    let afterword = Afterword::parse(&reading::afterword(context.working_copy(exercise)));
    output::text(&rendered(&afterword.with_answer()))?;

    if afterword.answer.is_none() {
        let name = &exercise.name;
        output::note(format!("the course has no follow-up answer for {name}"));
    }
    Ok(())
}

/// Prints the solution or, with `--take`, puts it in the learner's project. Only a project has a
/// `language`.
fn print_or_take(
    context: &mut Context,
    exercise: &Exercise,
    language: Option<Language>,
    is_done: bool,
    options: &Options,
) -> anyhow::Result<()> {
    let afterword = Afterword::parse(&reading::afterword(context.working_copy(exercise)));
    let notes = match language {
        Some(language) => stage::notes(context, exercise, language, options),
        None => Vec::new(),
    };

    if options.take
        && let Some(language) = language
    {
        stage::take(context, exercise, language)?;
        notes.iter().for_each(output::note);
        return Ok(());
    }

    let mut text = match language {
        Some(language) => stage::text(context, exercise, language, options)?,
        None => text(context, exercise, options.diff)?,
    };
    // A ticket's fix says little without the explanation of how to find it.
    let wants_explanation = is_done || exercise.is_ticket();
    if wants_explanation && !options.diff {
        text.push('\n');
        text += &rendered(&afterword.with_answer_command(&exercise.name));
    }
    output::text(&text)?;

    // Above a long diff, the notes would scroll out of sight.
    notes.iter().for_each(output::note);
    Ok(())
}

fn rendered(markdown: &str) -> String {
    let lines = markdown::lines(markdown, output::page(), &Style::stdout());
    lines.into_iter().map(|line| line + "\n").collect()
}

/// Returns the solution's files or, with `diff`, their differences from the learner's.
fn text(context: &Context, exercise: &Exercise, diff: bool) -> anyhow::Result<String> {
    let style = Style::stdout();
    if diff {
        let yours = context.sources(exercise)?;
        let solution = context.course.solution(exercise)?;
        let code = solution.iter().filter(|it| !exercise.is_seed(&it.name));
        let differences = code.map(|it| diff::with_solution(&yours, it, &style));
        return Ok(differences.collect());
    }

    let mut text = String::new();
    for file in context.course.changed_by_solution(exercise)? {
        if exercise.files.len() > 1 {
            text.push_str(&format!("{}\n", style.paint(Tone::Dim, &file.name)));
        }
        text.push_str(&escape_controls(&file.text()));
    }
    Ok(text)
}
