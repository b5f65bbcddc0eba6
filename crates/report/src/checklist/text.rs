//! Renders the checklists as text.

use backlings_course::Countdown;
use backlings_study::skills::Counts;
use backlings_ui::{Mark, Tone, skills as words};

use super::{Checklists, ItemJson, READINESS, SKILLS};
use crate::goal_table::{GoalTable, Row};
use crate::page::Page;
use crate::skills;

/// Formats the checklists. `with_exercises` names the exercises of each line, which one of the guide's
/// checklists also does when it is shown alone.
pub fn lines(all: &Checklists<'_>, with_exercises: bool) -> Vec<String> {
    let mut page = Page::new();

    if let Some(roadmap_skills) = &all.skills {
        if all.name == Some(READINESS) {
            page.heading("Your roadmap (`backlings checklist skills`)");
            let summary = words::summary(roadmap_skills, page.width.saturating_sub(2), &page.style);
            page.lines
                .extend(summary.iter().map(|it| format!("  {it}")));
        } else {
            skills::text::add(&mut page, roadmap_skills, with_exercises);
            skills::text::add_advice(&mut page, roadmap_skills);
        }
    }

    let is_shown_alone = all.name.is_some();
    for list in &all.checklists {
        page.heading(&format!("{} ({})", list.title, list.name));
        for item in &list.items {
            page.lines.push(format!("  {}", item.text(&page.style)));
            if with_exercises || is_shown_alone {
                add_exercises(&mut page, item, "      ");
            }
        }
    }

    add_readiness(&mut page, all, with_exercises);

    for Countdown { before, items, .. } in &all.countdown {
        page.heading(&format!("Before an interview: {before} (countdown)"));
        for item in items {
            page.bullet(item);
        }
    }

    add_footer(&mut page, all, with_exercises);
    page.lines
}

/// Says how to see more, or why there is nothing to see.
fn add_footer(page: &mut Page, checklists: &Checklists<'_>, with_exercises: bool) {
    let is_skills_only = checklists.name == Some(SKILLS);
    if is_skills_only && page.lines.is_empty() {
        let message = "Your roadmap has no skills of its own. `backlings progress` shows how far \
                       you are.";
        page.wrapped(message, "", "");
        return;
    }

    let has_goals = checklists.skills.is_some() || !checklists.readiness.is_empty();
    if has_goals && !with_exercises {
        if !is_skills_only {
            page.blank();
        }
        page.painted(
            Tone::Dim,
            "Add --exercises to see what each line needs.",
            "",
        );
    }
}

fn add_readiness(page: &mut Page, checklists: &Checklists<'_>, with_exercises: bool) {
    let items = &checklists.readiness;
    if items.is_empty() {
        return;
    }

    let met = items.iter().filter(|item| item.is_met()).count();
    let total = items.len();
    page.heading(&format!(
        "The whole course (readiness): {met} of {total} met"
    ));
    if checklists.skills.is_some() {
        let scope = "These goals take more than any one roadmap, so a goal can remain open after \
                     you have met your roadmap's skill of the same name.";
        page.painted(Tone::Dim, scope, "  ");
    }

    let rows: Vec<_> = items.iter().map(row).collect();
    let table = GoalTable::new(page, &rows);
    let indent = table.indent();
    for (item, row) in items.iter().zip(&rows) {
        table.add_row(page, row);
        if with_exercises {
            page.wrapped(&format!("{}: {}", item.line, item.state()), indent, indent);
            add_exercises(page, item, indent);
        }
    }
}

/// A metric counts every pass, so its bar only tells what is done from what isn't.
fn row<'a>(item: &'a ItemJson<'_>) -> Row<'a> {
    let done = item.done.min(item.needed);
    let remark = if item.is_met() {
        "met".into()
    } else {
        item.state()
    };
    Row {
        title: item.title,
        is_met: item.is_met(),
        counts: Counts {
            total: item.needed,
            alone: done,
            pending: item.needed - done,
            ..Counts::default()
        },
        next: item.next.as_ref(),
        remark,
    }
}

/// Names what meets a goal: its mock interview, its required exercises, and the others that count.
fn add_exercises(page: &mut Page, item: &ItemJson<'_>, indent: &str) {
    if let Some(mocks) = &item.mocks {
        let command = format!("`backlings mock design {}`", mocks.design);
        page.painted(Tone::Dim, &command, indent);
    }

    if !item.requires.is_empty() {
        page.painted(Tone::Dim, "Requires:", indent);
    }
    for required in &item.requires {
        let prefix = format!("{indent}{} ", page.style.sign(Mark::done_if(required.done)));
        let kind = if required.stage { "project stage " } else { "" };
        let row = format!("{} ({kind}{})", required.title, required.exercise);
        page.wrapped(&row, &prefix, &format!("{indent}  "));
    }

    let mut other_exercises = item.exercises.clone();
    other_exercises.retain(|name| item.requires.iter().all(|it| it.exercise != *name));
    let mut names = other_exercises.join(", ");
    let free_places = item.needed.saturating_sub(item.requires.len());
    if free_places > 0 && !item.requires.is_empty() {
        names = format!("And any {free_places} of: {names}");
    }
    page.painted(Tone::Dim, &names, indent);
}
