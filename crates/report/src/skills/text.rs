//! Renders the skills as text, one line each.

use backlings_base::text;
use backlings_study::skills::{Action, SkillProgress, Skills};
use backlings_ui::{Tone, skills as words};

use super::{exercise_list, heading, rule};
use crate::goal_table::{GoalTable, Row, pattern};
use crate::page::Page;

/// Adds the table of skills and its legend. `with_exercises` adds each skill's goal and exercises.
pub(crate) fn add(page: &mut Page, skills: &Skills, with_exercises: bool) {
    page.heading(&heading(skills));

    let rows: Vec<_> = skills.items.iter().map(row).collect();
    let table = GoalTable::new(page, &rows);
    for (skill, row) in skills.items.iter().zip(&rows) {
        table.add_row(page, row);
        if with_exercises {
            add_exercises(page, skill, table.indent());
        }
    }

    page.blank();
    add_legend(page, skills);
}

/// Adds how skills are met, and the command for the weakest one.
pub(crate) fn add_advice(page: &mut Page, skills: &Skills) {
    page.blank();
    if let Some(weakest) = skills.weakest()
        && let Some(next) = &weakest.next
    {
        let purpose = match next.action {
            Action::Solve | Action::SolveSkipped => "",
            Action::Review | Action::Redo => " and solve it on your own",
            Action::Install => " and install what is missing",
        };
        let title = &weakest.title;
        let advice = format!("To work on \"{title}\", run `{}`{purpose}.", next.command);
        page.wrapped(&advice, "", "");
    }
    page.painted(Tone::Dim, &rule(), "");
}

fn row(skill: &SkillProgress) -> Row<'_> {
    Row {
        title: &skill.title,
        is_met: skill.met,
        counts: skill.counts,
        next: skill.next.as_ref(),
        remark: "met".into(),
    }
}

fn add_exercises(page: &mut Page, skill: &SkillProgress, indent: &str) {
    page.wrapped(&skill.goal, indent, indent);

    for (outcome, count) in words::breakdown(&skill.counts) {
        let exercises = exercise_list(skill, outcome);
        page.painted(Tone::Dim, &format!("{count}: {exercises}"), indent);
    }
}

/// Adds the totals for each pattern of the bars, on as few lines as possible.
fn add_legend(page: &mut Page, skills: &Skills) {
    let mut line = String::from("  Exercises:");
    for (outcome, count) in words::breakdown(&skills.counts()) {
        let entry = if page.style.draws_bars() {
            format!("  {} {count}", pattern(outcome, 1, &page.style))
        } else {
            format!("  {count}")
        };
        if text::width(&line) + text::width(&entry) > page.width {
            page.lines.push(std::mem::take(&mut line));
        }
        line += &entry;
    }
    page.lines.push(line);
}

#[cfg(test)]
mod tests {
    use backlings_course::{Course, Level};
    use backlings_progress::{Activity, Progress};
    use backlings_ui::Style;

    use super::*;

    #[test]
    fn the_table_and_the_summary_fit_wide_and_narrow_terminals() {
        let course = Course::in_repository();
        let guide = course.guide().unwrap();
        for level in Level::ALL {
            let mut progress = Progress::default();
            progress.set_roadmap(level.name());
            let skills = Skills::of(&course, &guide, &progress, &Activity::default()).unwrap();

            for width in [50, 80] {
                let style = Style::colored();
                let lines = words::summary(&skills, width, &style);
                assert!(lines.len() <= 2, "{lines:#?}");

                let mut page = Page {
                    style,
                    width,
                    lines,
                };
                add(&mut page, &skills, false);
                let shown = page.lines.join("\n");
                let fits = page.lines.iter().all(|it| text::width(it) <= width);
                assert!(fits, "{shown}");
                for skill in &skills.items {
                    let start = &skill.next.as_ref().unwrap().exercise[..6];
                    let is_row = |it: &String| it.contains(&skill.title) && it.contains(start);
                    assert!(page.lines.iter().any(is_row), "{shown}");
                }
            }
        }
    }
}
