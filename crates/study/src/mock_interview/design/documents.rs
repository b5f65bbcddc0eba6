//! Writes the Markdown files that follow a design interview: the self-review, the model answer and
//! the answer for someone else to critique.

use std::io;
use std::path::Path;

use anyhow::Context as _;
use backlings_base::text::count;

use super::problem::{CLARIFYING_TITLE, markdown_list, read_answer_file};
use super::{DesignProblem, Material, Report, SHEET};

pub const REVIEW: &str = "review.md";
pub const MODEL_ANSWER: &str = "model-answer.md";

/// Returns the titled lists of questions that aren't scored.
pub fn checklists(problem: &DesignProblem) -> [(&'static str, &[String]); 3] {
    [
        (CLARIFYING_TITLE, problem.clarifying_questions()),
        ("Did you cover these points?", &problem.design.points),
        ("Also ask yourself:", &problem.review),
    ]
}

pub fn headline(problems: usize) -> String {
    match problems {
        0 => "passed".into(),
        _ => count(problems, "problem"),
    }
}

pub fn review_file(problem: &DesignProblem, report: Option<&Report>) -> String {
    let mut text = format!("# {}: self-review\n", problem.design.title);
    if problem.material.is_some() {
        text += "\nTo record your score, run `backlings mock review`.\n";
    }
    if let Some(report) = report {
        let reveal_solutions = true;
        text += &format!(
            "\n## Capacity check: {}\n\n{}{}",
            headline(report.findings.len()),
            markdown_list("- ", &report.passed),
            markdown_list("- ", &report.describe(reveal_solutions))
        );
    }

    let rubrics = problem.material.iter();
    let levels = rubrics.flat_map(|material| material.rubric.levels());
    for (title, items) in levels.chain(checklists(problem)) {
        if !items.is_empty() {
            text += &format!("\n## {title}\n\n{}", markdown_list("- [ ] ", items));
        }
    }
    text
}

/// Returns the model answer, followed by its capacity sheet.
pub fn model_answer(material: &Material) -> String {
    format!(
        "{}\n\n## Capacity sheet\n\nThis `{SHEET}` passes the capacity check.\n\n```ini\n{}\n```\n",
        material.answer.trim_end(),
        material.sheet.trim_end()
    )
}

pub fn critique(problem: &DesignProblem, dir: &Path) -> anyhow::Result<String> {
    let mut text = format!(
        "# {}: an answer to critique\n\n{}\n\n\
         This answer was written in a timed mock interview. Please read it as the\n\
         interviewer would, check the rubric points at the end that it covers, and say\n\
         what you would have asked next.\n",
        problem.design.title,
        problem.task()
    );
    for answer in problem.answers(dir) {
        let answer = answer?;
        text += &format!("\n## {}\n\n{}", answer.step, quoted(&answer.text));
    }

    let sheet = match read_answer_file(&dir.join(SHEET)) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => None,
        sheet => Some(sheet.with_context(|| format!("cannot read {SHEET}"))?),
    };
    if let Some(sheet) = sheet {
        let entries = without_instructions(problem, &sheet);
        text += &format!("\n## Capacity sheet\n\n{}", quoted(&entries));
    }

    let levels = problem
        .material
        .iter()
        .flat_map(|material| material.rubric.levels());
    let other_lists = [
        ("Other points:", problem.design.points.as_slice()),
        (
            "Clarifying questions worth asking:",
            problem.clarifying_questions(),
        ),
    ];
    text += "\n## Rubric\n";
    for (title, points) in levels.chain(other_lists) {
        if !points.is_empty() {
            text += &format!("\n### {title}\n\n{}", markdown_list("- [ ] ", points));
        }
    }

    Ok(text + "\n## Your comments\n")
}

/// Removes the blank lines and the template's comments from a capacity sheet. The learner's own comments
/// stay, because they may explain the numbers.
fn without_instructions(problem: &DesignProblem, sheet: &str) -> String {
    let template = problem.blank_sheet().unwrap_or_default();
    let is_instruction =
        |line: &str| line.starts_with('#') && template.lines().any(|it| it == line);

    let lines: Vec<&str> = sheet
        .lines()
        .filter(|line| !is_instruction(line) && !line.trim().is_empty())
        .collect();
    lines.join("\n")
}

/// Puts the learner's text in a code block that nothing in it can close.
fn quoted(text: &str) -> String {
    if text.is_empty() {
        return "Left blank.\n".into();
    }
    let longest = text.split(|c| c != '`').map(str::len).max().unwrap_or(0);
    let fence = "`".repeat(longest.max(2) + 1);
    format!("{fence}text\n{text}\n{fence}\n")
}
