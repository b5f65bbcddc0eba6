//! Reports the learner's progress on the skills of their roadmap. `ui::skills` has the summary.

pub(crate) mod html;
pub(crate) mod text;

use backlings_course::standard_names;
use backlings_study::skills::{MIN_ALONE_PERCENT, Outcome, SkillProgress, Skills};

/// Returns the heading of the report.
fn heading(skills: &Skills) -> String {
    let Skills {
        level, met, total, ..
    } = skills;
    format!("Skills for {level} roles: {met} of {total} met")
}

/// Lists the skill's exercises that have this outcome.
fn exercise_list(skill: &SkillProgress, outcome: Outcome) -> String {
    let labels: Vec<_> = skill
        .exercises
        .iter()
        .filter(|it| it.outcome == outcome)
        .map(|it| standard_names::label(&it.exercise, &it.title))
        .collect();
    labels.join(", ")
}

/// Says what it takes to meet a skill, and what that is worth.
fn rule() -> String {
    format!(
        "A skill is met when none of its exercises is left to do, and you solved at least \
         {MIN_ALONE_PERCENT}% of them on your own. That shows what you have practiced, but doesn't \
         guarantee a job."
    )
}
