//! The questions for a new learner: their language, their roadmap and where to start.

use backlings_base::exit::UsageError;
use backlings_base::text::count;
use backlings_course::project::Project;
use backlings_course::{Course, FULL_ROADMAP, Hours, Roadmap};
use backlings_progress::{InterviewPlan, Languages, Progress};
use backlings_study::outline::{Unit, outline};
use backlings_study::plan::Settings;
use backlings_study::{Sequence, Step, open_stage, problem_language, warm_up_language};
use backlings_ui::table::{Column, Table};
use backlings_ui::terminal::Terminal;
use backlings_ui::{Style, prompt};
use backlings_workspace::languages;

use super::options::Options;
use crate::commands::shared::options::parse_date;

/// What a new learner has chosen to work on.
pub(super) struct Choices {
    pub(super) roadmap: String,
    /// Whether the learner was asked which roadmap to follow.
    pub(super) was_roadmap_asked: bool,
    pub(super) languages: Languages,
    pub(super) first: FirstStep,
}

/// Where a new learner starts.
#[derive(Clone, PartialEq)]
pub(super) enum FirstStep {
    Roadmap,
    Project(String),
    WarmUp,
    Interview(Box<InterviewPlan>),
}

/// An answer to "What comes first?". Some lead to more questions.
enum Answer {
    Step(FirstStep),
    Project,
    Interview,
}

/// Asks for what the options leave open. With `--roadmap`, the defaults apply instead. Returns
/// `None` if the learner cancels. Otherwise, `course` is left in the chosen languages.
pub(super) fn ask(course: &mut Course, options: &Options) -> anyhow::Result<Option<Choices>> {
    let named_roadmap = match &options.roadmap {
        Some(name) => Some(course.require_roadmap(name)?.name.clone()),
        None => None,
    };
    let may_ask = named_roadmap.is_none() && prompt::possible();

    let mut languages = Languages::default();
    let asks_for_language = may_ask && languages::course_languages(course).len() > 1;
    if options.language.is_given() || asks_for_language {
        let Some(choice) = options.language.choice(course, None)? else {
            return Ok(None);
        };
        languages = choice;
    }
    if options.warm_up {
        languages.add(warm_up_language(course));
    }

    // An exercise's steps depend on its language.
    course.select_languages(|exercise| languages.version_of(exercise));
    let course = &*course;

    let asks_for_roadmap = may_ask && course.roadmaps().len() > 1;
    let roadmap = if asks_for_roadmap {
        ask_roadmap(course, &languages)?
    } else {
        Some(named_roadmap.as_deref().unwrap_or(FULL_ROADMAP))
    };
    let Some(roadmap) = roadmap else {
        return Ok(None);
    };

    let first = if options.warm_up {
        Some(FirstStep::WarmUp)
    } else if may_ask {
        ask_first_step(course, roadmap, &languages)?
    } else {
        Some(FirstStep::Roadmap)
    };
    let Some(first) = first else {
        return Ok(None);
    };

    Ok(Some(Choices {
        roadmap: roadmap.into(),
        was_roadmap_asked: asks_for_roadmap,
        languages,
        first,
    }))
}

fn ask_roadmap<'a>(course: &'a Course, languages: &Languages) -> anyhow::Result<Option<&'a str>> {
    let mut progress = Progress::default();
    progress.languages = languages.clone();

    let roadmaps = backlings_study::offered_roadmaps(course);
    let rows = roadmaps.iter().map(|roadmap| {
        progress.set_roadmap(&roadmap.name);
        let steps = Sequence::of_roadmap(course, &progress).completion();
        let minutes = outline(course, &progress).iter().map(Unit::minutes).sum();
        let size = size(steps.total, minutes);
        [roadmap.name.clone(), describe(roadmap), size]
    });
    let picked = pick_row("Which roadmap?", rows)?;
    Ok(picked.map(|index| roadmaps[index].name.as_str()))
}

/// Offers rows that have a name, a description and a size.
fn pick_row(
    question: &str,
    rows: impl Iterator<Item = [String; 3]>,
) -> std::io::Result<Option<usize>> {
    let mut table = Table::new([
        ("", Column::Left),
        ("", Column::Flexible),
        ("", Column::Right),
    ]);
    for row in rows {
        table.row(row);
    }
    // The prompt can't redraw lines that wrap, and needs room for the selection marker.
    let columns = Terminal::size().width.saturating_sub(3);
    let lines = table.lines(Some(columns), &Style::plain());
    prompt::pick(question, &lines[1..])
}

/// Says who a roadmap is for.
fn describe(roadmap: &Roadmap) -> String {
    let who = match roadmap.experience.as_str() {
        "" => roadmap.title.clone(),
        years => format!("{years} of experience"),
    };
    match roadmap.after.as_str() {
        "" => who,
        earlier => format!("{who}, continues {earlier}"),
    }
}

/// Describes the number of steps and the estimated time, which includes the reading.
fn size(steps: usize, minutes: u32) -> String {
    if steps == 0 {
        return "no steps yet".into();
    }
    format!("{}, about {} h", count(steps, "step"), minutes.div_ceil(60))
}

/// Offers whatever else the course has for this learner to start with.
fn ask_first_step(
    course: &Course,
    roadmap: &str,
    languages: &Languages,
) -> anyhow::Result<Option<FirstStep>> {
    let is_open =
        |project: &&Project| open_stage(course, &Progress::default(), &project.name).is_some();
    let projects: Vec<&Project> = course.projects().iter().filter(is_open).collect();
    let answers = first_step_answers(course, languages, projects.len());

    let (rows, mut answers): (Vec<String>, Vec<Answer>) = answers.into_iter().unzip();
    let picked = match rows.len() {
        1 => Some(0),
        _ => prompt::pick("What comes first?", &rows)?,
    };
    let Some(index) = picked else {
        return Ok(None);
    };

    let answer = answers.swap_remove(index);
    match answer {
        Answer::Step(step) => Ok(Some(step)),
        Answer::Project => ask_project(course, &projects),
        Answer::Interview => ask_interview(course, roadmap),
    }
}

/// Returns whether the learner writes projects in a language that their problems aren't in.
fn is_language_only_in_projects(course: &Course, languages: &Languages) -> bool {
    match (languages.project(), problem_language(course, languages)) {
        (Some(of_projects), Some(of_problems)) => of_problems != of_projects,
        _ => false,
    }
}

/// Returns the answers to "What comes first?", each with its row in the menu.
fn first_step_answers(
    course: &Course,
    languages: &Languages,
    open_projects: usize,
) -> Vec<(String, Answer)> {
    let mut answers = vec![("My roadmap".to_string(), Answer::Step(FirstStep::Roadmap))];

    if open_projects > 0 {
        let article = if open_projects == 1 { "The" } else { "A" };
        let mut row = format!("{article} project");
        if let Some(language) = languages.project() {
            row += &format!(", in {language}");
        }

        if is_language_only_in_projects(course, languages) {
            answers.insert(0, (row, Answer::Project));
        } else {
            answers.push((row, Answer::Project));
        }
    }

    if course.guide().is_ok_and(|guide| guide.plan.is_some()) {
        answers.push(("An interview that is coming up".into(), Answer::Interview));
    }

    if languages.base() == warm_up_language(course)
        && let Some(topic) = course.warm_up()
    {
        let steps: Vec<Step> = course.warm_up_exercises().flat_map(Step::of).collect();
        let work_minutes: u32 = steps.iter().map(|step| step.minutes).sum();
        let reading_minutes: u32 = topic.sections.iter().map(|it| it.minutes).sum();

        let size = size(steps.len(), work_minutes + reading_minutes);
        let row = format!("{} ({size})", topic.title);
        answers.push((row, Answer::Step(FirstStep::WarmUp)));
    }
    answers
}

fn ask_project(course: &Course, projects: &[&Project]) -> anyhow::Result<Option<FirstStep>> {
    let rows = projects.iter().map(|project| {
        let stages = count(course.stages(&project.name).len(), "stage");
        [project.name.clone(), project.about.clone(), stages]
    });
    let picked = match projects.len() {
        1 => Some(0),
        _ => pick_row("Which project?", rows)?,
    };
    Ok(picked.map(|index| FirstStep::Project(projects[index].name.clone())))
}

/// Asks for the settings of an interview plan.
fn ask_interview(course: &Course, roadmap: &str) -> anyhow::Result<Option<FirstStep>> {
    let parse_interview_date =
        |text: &str| Settings::check_date(parse_date(text).map_err(UsageError)?);
    let default_date = Settings::suggested_date();
    let until = prompt::value("When is the interview?", default_date, parse_interview_date)?;
    let Some(until) = until else {
        return Ok(None);
    };

    let question = "How many hours a week can you study?";
    let Some(hours) = prompt::value(question, Settings::SUGGESTED_HOURS, str::parse::<Hours>)?
    else {
        return Ok(None);
    };

    let settings = Settings {
        until: Some(until),
        hours: Some(hours),
        ..Settings::default()
    };
    let plan = settings.apply(&course.guide()?, &Progress::default(), roadmap)?;
    Ok(plan.map(|plan| FirstStep::Interview(Box::new(plan))))
}
