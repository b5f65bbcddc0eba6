//! `backlings read`: shows a chapter or a topic's table of contents.

use backlings_base::exit::bail_usage;
use backlings_base::text::count;
use backlings_course::{Exercise, Section, Status, Topic, standard_names, unknown};
use backlings_report::book::SinglePage;
use backlings_report::language::language_mark;
use backlings_study::{PassedParts, reading, teaches_other_language};
use backlings_ui::{Mark, Style, Tone, invocation, markdown, output};
use backlings_workspace::Context;
use backlings_workspace::reading::{chapter, record_reading};
use serde::Serialize;

use super::shared::candidates::chapter_names;
use super::shared::interview_help::allow_chapter;
use super::shared::open;
use super::shared::options::{Global, ReportFormat};
use super::shared::pager::{page, page_from};

/// Options for `backlings read`.
#[derive(Debug, clap::Args)]
pub struct Options {
    /// Section, exercise or term to look up. Pass a topic to list its chapters [default: the
    /// current exercise]
    #[arg(value_name = "WHAT", add = clap_complete::engine::ArgValueCandidates::new(super::shared::candidates::chapters))]
    what: Vec<String>,
    /// Output format; html exports all chapters if WHAT is omitted
    #[arg(long, value_enum, default_value_t)]
    format: ReportFormat,
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<()> {
    let context = &mut *open::context(global)?;
    let word = options.what.join(" ");
    let topic = context.course.find_topic(&word);
    if options.format == ReportFormat::Html {
        return export(context, &word, topic);
    }
    if let Some(topic) = topic {
        return contents(context, topic, options.format);
    }

    let (topic, section) = find(context, &word)?;
    if !allow_chapter(context, section)? {
        return Ok(());
    }
    if options.format == ReportFormat::Json {
        return output::json(&ChapterJson {
            section: SectionJson::new(topic, section),
            markdown: context.course.chapter(topic, section)?,
        });
    }

    let (lines, top) = chapter_lines(context, &word, topic, section)?;
    let id = section.id.clone();
    let failure = record_reading(&context.course, &mut context.store, &id);
    failure.iter().for_each(output::note);
    page_from(&lines, top)
}

/// Prints a topic, a chapter or the whole course as one HTML page.
fn export(context: &Context, word: &str, topic: Option<&Topic>) -> anyhow::Result<()> {
    let mut only_section = None;
    if topic.is_none() && !word.is_empty() {
        let (_, section) = find(context, word)?;
        if !allow_chapter(context, section)? {
            return Ok(());
        }
        only_section = Some(section);
    }

    let wanted = context.course.sections().filter(|(parent, section)| {
        topic.is_none_or(|topic| topic.id == parent.id)
            && only_section.is_none_or(|only| only.id == section.id)
    });
    output::text(&SinglePage::new(&context.course, wanted)?.render())
}

/// Renders a chapter in the learner's language, followed by its exercises. Also returns the index of
/// the line to start reading at.
fn chapter_lines(
    context: &Context,
    word: &str,
    topic: &Topic,
    section: &Section,
) -> anyhow::Result<(Vec<String>, usize)> {
    let course = &context.course;
    let progress = context.store.progress();

    let exercise = named_exercise(context, word)?;
    let language = reading::language(course, progress, section, exercise);
    let Some(chapter) = chapter(
        &context.workspace,
        course,
        progress,
        (topic, section),
        language,
    )?
    else {
        let title = &section.title;
        bail_usage!("the chapter \"{title}\" has not been written yet");
    };

    let style = Style::stdout();
    let mut lines = markdown::lines(&chapter, output::page(), &style);
    lines.push(String::new());
    lines.extend(exercises(context, section, &style));

    let heading = exercise.and_then(|exercise| chapter_section(context, exercise, section));
    let top = heading.and_then(|it| markdown::heading_row(&chapter, it, output::page(), &style));
    Ok((lines, top.unwrap_or(0)))
}

/// Returns the heading that an exercise's current part names, if `section` has the exercise's chapter.
fn chapter_section<'e>(
    context: &Context,
    exercise: &'e Exercise,
    section: &Section,
) -> Option<&'e str> {
    if context.course.section_of(exercise)?.id != section.id {
        return None;
    }

    let number = PassedParts::of(context.store.progress(), exercise).current(None)?;
    exercise.parts[number - 1].chapter_section.as_deref()
}

#[derive(Serialize)]
struct ChapterJson<'a> {
    section: SectionJson<'a>,
    markdown: Option<String>,
}

/// A section in the JSON output.
#[derive(Serialize)]
struct SectionJson<'a> {
    id: &'a str,
    title: &'a str,
    topic: &'a str,
    minutes: u32,
    explains: &'a [String],
    needs: &'a [String],
    core: &'a [String],
    deeper: &'a [String],
}

impl<'a> SectionJson<'a> {
    fn new(topic: &'a Topic, section: &'a Section) -> Self {
        Self {
            id: &section.id,
            title: &section.title,
            topic: &topic.id,
            minutes: section.minutes,
            explains: &section.explains,
            needs: &section.needs,
            core: &section.core,
            deeper: &section.deeper,
        }
    }
}

/// Returns the exercise that `word` names. An empty `word` selects the current exercise.
fn named_exercise<'t>(context: &'t Context, word: &str) -> anyhow::Result<Option<&'t Exercise>> {
    Ok(match word {
        "" => Some(context.exercise(None)?),
        word => context.find_exercise(word),
    })
}

/// Finds a section by its ID, one of its exercises or a term that it defines. An empty `word`
/// selects the current exercise's section.
fn find<'t>(context: &'t Context, word: &str) -> anyhow::Result<(&'t Topic, &'t Section)> {
    let course = &context.course;
    let exercise = named_exercise(context, word)?;
    if let Some(chapter) = course.section(word) {
        return Ok(chapter);
    }
    if let Some(exercise) = exercise
        && let Some(section) = course.section_of(exercise)
    {
        return Ok((course.topic(exercise), section));
    }
    if let Some(chapter) = course.explaining(word) {
        return Ok(chapter);
    }
    if let Some(chapter) = course.section(&word.to_lowercase()) {
        return Ok(chapter);
    }

    if let Some(exercise) = exercise {
        let name = &exercise.name;
        bail_usage!("the exercise \"{name}\" has no chapter");
    }
    if let Some(exercise) = standard_names::find(course, word)? {
        return find(context, &exercise.name);
    }
    Err(unknown("chapter, exercise or term", word, chapter_names(course)).into())
}

/// Prints a topic's table of contents.
fn contents(context: &Context, topic: &Topic, format: ReportFormat) -> anyhow::Result<()> {
    if format == ReportFormat::Json {
        let sections = topic.sections.iter().map(|it| SectionJson::new(topic, it));
        return output::json_field("sections", &Vec::from_iter(sections));
    }

    let style = Style::stdout();
    let readme = format!("exercises/{}/README.md", topic.dir());
    let mut lines = match context.course.bundle().text(&readme) {
        Ok(text) => markdown::lines(&text, output::page(), &style),
        Err(_) => vec![style.strong(Tone::Strong, &topic.title)],
    };

    if !topic.sections.is_empty() {
        lines.extend([String::new(), style.strong(Tone::Strong, "Chapters")]);
    }
    let progress = context.store.progress();
    for section in &topic.sections {
        if teaches_other_language(&context.course, progress, section) {
            continue;
        }

        let is_written = context.course.chapter(topic, section)?.is_some();
        let length = if is_written {
            count(section.minutes as usize, "minute")
        } else {
            "not available yet".to_string()
        };
        lines.push(String::new());
        lines.push(format!("  {}", section.title));
        let command = format!("backlings read {}", section.id);
        let command = style.paint(Tone::Info, invocation::command(&command));
        lines.push(format!("  {command}  {}", style.paint(Tone::Dim, length)));
    }
    page(&lines)
}

/// Formats the list of a chapter's exercises.
fn exercises(context: &Context, section: &Section, style: &Style) -> Vec<String> {
    // A further exercise is listed with the core ones if the learner's roadmap requires it.
    let in_roadmap = extra_exercises(context);
    let (required, further): (Vec<_>, Vec<_>) = section
        .deeper
        .iter()
        .partition(|name| in_roadmap.contains(name));
    let core = section.core.iter().chain(required).collect();

    let mut lines = Vec::new();
    for (title, names) in [("Exercises", core), ("Further practice", further)] {
        if names.is_empty() {
            continue;
        }
        lines.push(style.strong(Tone::Strong, title));
        let exercises = names
            .iter()
            .filter_map(|name| context.course.exercise(name));
        lines.extend(exercises.map(|exercise| exercise_line(context, exercise, style)));
    }
    lines
}

/// Returns the exercises that the learner's roadmap adds to the core ones.
fn extra_exercises(context: &Context) -> Vec<&String> {
    let Some(roadmap) = context.course.roadmap(context.roadmap()) else {
        return Vec::new();
    };
    roadmap
        .phases
        .iter()
        .flat_map(|phase| &phase.blocks)
        .flat_map(|block| &block.also)
        .collect()
}

fn exercise_line(context: &Context, exercise: &Exercise, style: &Style) -> String {
    let mut title = exercise.title.clone();
    if let Some(mark) = language_mark(context.store.progress(), exercise) {
        title += &format!(" ({mark})");
    }

    let sign = style.sign(Mark::done_if(context.status(exercise) == Status::Done));
    format!(
        "  {sign} {}  {}",
        exercise.name,
        style.paint(Tone::Dim, title)
    )
}
