//! Shows the model answer and records the score that learners give their own answer.

use super::problem::{Problem, name_of};
use super::{paragraph, shown_path};
use crate::commands::shared::context::{Context, UsageError};
use crate::commands::shared::{output, pager};
use crate::course::{Material, Rubric, SHEET};
use crate::exit::Exit;
use crate::ui::style::{Style, Tone};
use crate::ui::{markdown, prompt, text};
use crate::workspace::{Mock, MockKind, SelfScore, Tally};

pub(super) const MODEL_ANSWER: &str = "model-answer.md";

/// Reviews the latest interview, optionally about a given problem. `covered` lists the numbers of
/// the rubric points that the answer covers. Without it, the learner is asked about each point.
pub(crate) fn review(
    context: &Context,
    name: Option<&str>,
    covered: Option<&[usize]>,
) -> anyhow::Result<Exit> {
    let mock = latest(context, name)?;
    let name = name_of(&mock);
    let Some(material) = Problem::load(context, name)?.material else {
        return Err(UsageError(format!(
            "this course has no model answer or rubric for \"{name}\""
        ))
        .into());
    };
    let rubric = &material.rubric;
    if let Some(covered) = covered {
        return record(context, &mock, rubric, covered);
    }
    let answer = model_answer(&material);
    let workspace = &context.workspace;
    workspace.add_answer_file(&mock, MODEL_ANSWER, &answer)?;
    pager::page(&markdown::lines(&answer, output::page(), &Style::stdout()))?;
    output::lines([
        String::new(),
        format!("Your answers are in {}", shown_path(context, &mock, "")),
    ])?;
    if !prompt::possible() {
        output::lines(rubric_lines(rubric))?;
        output::lines([
            String::new(),
            "To record your score, list the points that your answer covers:".into(),
            format!("`backlings mock review {name} --covered 1,2,5`"),
        ])?;
        return Ok(Exit::Passed);
    }
    match ask(rubric)? {
        Some(covered) => record(context, &mock, rubric, &covered),
        None => {
            output::lines(["No score was recorded. Run `backlings mock review` to start over."])?;
            Ok(Exit::Passed)
        }
    }
}

/// Finds the interview to review, which must have ended.
fn latest(context: &Context, name: Option<&str>) -> anyhow::Result<Mock> {
    let mut mocks = context.workspace.mocks(&context.course)?.into_iter();
    let wanted =
        |mock: &Mock| mock.kind == MockKind::Design && name.is_none_or(|name| mock.is_design(name));
    let error = match (mocks.rfind(wanted), name) {
        (Some(mock), _) if mock.ended.is_some() => return Ok(mock),
        (Some(_), _) => "the interview is still in progress; run `backlings mock end` first".into(),
        (None, Some(name)) => {
            Problem::load(context, name)?;
            format!("you haven't attempted this problem yet; run `backlings mock design {name}`")
        }
        (None, None) => {
            "there is no design interview to review; start one with `backlings mock design NAME`"
                .into()
        }
    };
    Err(UsageError(error).into())
}

/// Returns the model answer, followed by its capacity sheet.
pub(super) fn model_answer(material: &Material) -> String {
    format!(
        "{}\n\n## Capacity sheet\n\nThis `{SHEET}` passes the capacity check.\n\n```ini\n{}\n```\n",
        material.answer.trim_end(),
        material.sheet.trim_end()
    )
}

fn heading(title: &str) -> [String; 2] {
    [String::new(), Style::stdout().strong(Tone::Strong, title)]
}

fn point_lines(number: usize, point: &str) -> Vec<String> {
    text::wrap(point, output::page(), &format!("{number:>3}. "), "     ")
}

/// Lists the rubric's points, numbered consecutively across both levels.
pub(super) fn rubric_lines(rubric: &Rubric) -> Vec<String> {
    let mut lines = Vec::new();
    let mut numbers = 1..;
    for (title, points) in rubric.levels() {
        lines.extend(heading(title));
        let points = points.iter().zip(&mut numbers);
        lines.extend(points.flat_map(|(point, number)| point_lines(number, point)));
    }
    lines
}

/// Asks about each point and returns the numbers of those covered, or `None` if the learner cancels.
fn ask(rubric: &Rubric) -> anyhow::Result<Option<Vec<usize>>> {
    output::lines(paragraph(
        "Score your own answer. Only count what you wrote down during the interview. Press Esc to \
         stop.",
    ))?;
    let mut covered = Vec::new();
    let mut numbers = 1..;
    for (title, points) in rubric.levels() {
        output::lines(heading(title))?;
        for (point, number) in points.iter().zip(&mut numbers) {
            output::lines(point_lines(number, point))?;
            match prompt::yes_or_no("     Did you cover this?")? {
                Some(true) => covered.push(number),
                Some(false) => {}
                None => return Ok(None),
            }
        }
    }
    output::lines([""])?;
    Ok(Some(covered))
}

fn record(
    context: &Context,
    mock: &Mock,
    rubric: &Rubric,
    covered: &[usize],
) -> anyhow::Result<Exit> {
    let (mid, senior) = (rubric.mid.len(), rubric.senior.len());
    let last = mid + senior;
    if let Some(number) = covered.iter().find(|number| !(1..=last).contains(*number)) {
        return Err(UsageError(format!(
            "the rubric has no point {number}; use numbers from 1 to {last}"
        ))
        .into());
    }
    let tally = |before: usize, total: usize| {
        let numbers = before + 1..=before + total;
        let covered = numbers.filter(|number| covered.contains(number)).count();
        Tally { covered, total }
    };
    let score = SelfScore {
        mid: tally(0, mid),
        senior: tally(mid, senior),
    };
    let workspace = &context.workspace;
    workspace.update_attempt(mock, |attempt| attempt.self_score = Some(score))?;
    let mut lines = vec![format!("Recorded your self-score: {}.", score_text(score))];
    let points = (1..).zip(rubric.mid.iter().chain(&rubric.senior));
    let mut missed = points.filter(|(number, _)| !covered.contains(number));
    if let Some(first) = missed.next() {
        lines.extend(heading("Start with these points in your next attempt:"));
        let next = std::iter::once(first).chain(missed.take(2));
        lines.extend(next.flat_map(|(number, point)| point_lines(number, point)));
    }
    output::lines(lines)?;
    Ok(Exit::Passed)
}

pub(super) fn score_text(SelfScore { mid, senior }: SelfScore) -> String {
    format!(
        "{} of {} mid-level points, {} of {} senior points",
        mid.covered, mid.total, senior.covered, senior.total
    )
}
