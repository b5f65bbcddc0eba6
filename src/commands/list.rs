//! `backlings list`: lists and searches exercises.

use std::io::{IsTerminal, stdout};

use backlings_base::exit::UsageError;
use backlings_progress::Progress;
use backlings_report::list::{self, Learner, Query};
use backlings_study::{offered_roadmaps, selection};
use backlings_ui::{invocation, output};
use backlings_workspace::planning;

use super::shared::json::ExerciseJson;
use super::shared::options::{Format, Global};
use super::shared::{load_course, open};

/// The page of our repository that leads to the roadmaps.
const COURSE_PAGE: &str = "exercises/README.md";

pub(crate) fn run(
    global: &Global,
    filters: &[String],
    all: bool,
    format: Format,
) -> anyhow::Result<()> {
    let is_for_person = format == Format::Text && stdout().is_terminal();
    if !open::is_workspace_chosen(global)? {
        if !is_for_person {
            return Err(no_workspace()?.into());
        }
        // Even an error may suggest a command that needs a workspace.
        let result = preview(global, filters, all);
        output::lines(how_to_begin(global))?;
        return result;
    }

    let context = open::for_report(global)?;
    let filter = planning::own_filter(&context, list::parse(&context.course, filters)?)?;
    if format == Format::Json {
        let selected = selection::matching(&context.course, context.store.progress(), &filter);
        return output::json_field("exercises", &ExerciseJson::list(&context, &selected));
    }

    let query = Query {
        filters,
        filter,
        // A person who asks for nothing in particular gets an overview. Scripts get every exercise.
        wants_overview: is_for_person && filters.is_empty() && !all,
    };
    output::lines(list::render(&Learner::of(&context), &query)?)
}

/// Lists the course as a new learner would get it, and creates nothing. `roadmap=NAME` chooses the
/// roadmap that the weeks belong to.
fn preview(global: &Global, filters: &[String], all: bool) -> anyhow::Result<()> {
    backlings_judge::keep_inventory();
    let mut course = load_course::from_options(global)?;
    let mut progress = Progress::default();
    course.select_languages(|exercise| progress.languages.version_of(exercise));

    let named_roadmap = filters
        .iter()
        .find_map(|filter| course.roadmap(filter.strip_prefix("roadmap=")?));
    let roadmap = named_roadmap.unwrap_or_else(|| offered_roadmaps(&course)[0]);
    progress.set_roadmap(&roadmap.name);

    let only_names_roadmap = named_roadmap.is_some() && filters.len() == 1;
    let query = Query {
        filters,
        filter: selection::for_roadmap(&course, &progress, list::parse(&course, filters)?)?,
        wants_overview: (filters.is_empty() || only_names_roadmap) && !all,
    };
    let learner = Learner::without_workspace(&course, &progress);
    output::lines(list::render(&learner, &query)?)
}

fn how_to_begin(global: &Global) -> Vec<String> {
    let start_command = match &global.track {
        Some(dir) => format!("backlings --track {}", invocation::quoted(dir)),
        None => "backlings".into(),
    };
    output::paragraph(&format!(
        "No workspace was found here. Run `{start_command}` to create one and begin."
    ))
}

/// Returns the error for a script, which gets no preview because it could mistake one for progress.
fn no_workspace() -> anyhow::Result<UsageError> {
    let mut error = open::not_found("the current directory");
    if open::current_dir()?.join(COURSE_PAGE).is_file() {
        error.0 += &format!(". To browse the course without one, see {COURSE_PAGE}");
    }
    Ok(error)
}
