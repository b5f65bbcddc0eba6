//! Renders the skills for the progress page, whose style sheet it uses.

use backlings_study::Completion;
use backlings_study::skills::{SkillProgress, Skills};
use backlings_ui::html::escape;
use backlings_ui::skills as words;

use super::{exercise_list, heading, rule};
use crate::progress::html::elements::segments;

pub(crate) fn bars(skills: &Skills) -> String {
    let heading = escape(&heading(skills));
    let items: String = skills.items.iter().map(item).collect();
    format!(
        "<p>{heading}</p>\n<p><em>{}</em></p>\n{items}",
        escape(&rule())
    )
}

fn item(skill: &SkillProgress) -> String {
    let title = escape(&skill.title);
    let alone = skill.counts.alone;
    let total = skill.counts.total;
    let state = match &skill.next {
        Some(next) => format!("Next: <code>{}</code>", escape(&next.command)),
        None => "Met.".into(),
    };

    let mut labels = Vec::new();
    let mut lists = String::new();
    for (outcome, label) in words::breakdown(&skill.counts) {
        let exercises = escape(&exercise_list(skill, outcome));
        lists += &format!("<li>{label}: {exercises}</li>\n");
        labels.push(label);
    }

    let counts = Completion {
        done: alone,
        skipped: skill.counts.skipped + skill.counts.bypassed + skill.counts.unavailable,
        total,
    };
    let bar = segments(counts, &labels.join(", "));

    format!(
        "<div class=\"bar\"><strong class=\"name\">{title}</strong> \
         <span class=\"count\">{alone} of {total}</span>{bar}</div>\n\
         <div>{} {state}</div>\n\
         <details><summary><em>{}</em></summary>\n<ul>\n{lists}</ul></details>\n",
        escape(&skill.goal),
        labels.join(", ")
    )
}
