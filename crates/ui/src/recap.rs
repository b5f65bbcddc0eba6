//! Renders the end of a week or a roadmap: what the learner built, and what comes next.

use backlings_base::text::{self, count, first_few, minutes};
use backlings_study::agenda::{Agenda, Focus};
use backlings_study::recap::Recap;

use super::layout::{Layout, Priority};
use super::{Mark, Style, Tone, bar, invocation};

/// The priority of each thing that is named as built. The rest are counted.
const BUILT: [Priority; 4] = [
    Priority::High,
    Priority::High,
    Priority::Medium,
    Priority::Medium,
];

/// Says what has ended, as in "Week 4 finished, with 2 steps skipped".
pub fn headline(recap: &Recap) -> String {
    let headline = match recap.week {
        Some(week) if recap.steps.remaining() > 0 => format!("End of week {week}"),
        Some(week) => format!("Week {week} finished"),
        None => "Roadmap finished".into(),
    };
    match recap.steps.skipped {
        0 => headline,
        skipped => format!("{headline}, with {} skipped", count(skipped, "step")),
    }
}

/// Says what follows the end of the learner's roadmap.
pub fn after_roadmap(next_roadmap: Option<&str>) -> String {
    match next_roadmap {
        Some(name) => format!("To continue, run `backlings roadmap {name}`."),
        None => "To find more exercises, run `backlings list --all status=pending`.".into(),
    }
}

/// Lays out a recap. The `agenda` is the one from after it, and says what comes next.
pub fn layout(recap: &Recap, agenda: &Agenda, width: usize, style: &Style) -> Layout {
    let mut layout = Layout::default();
    let headline = style.paint(Tone::Strong, headline(recap));
    layout.add(
        Priority::Required,
        style.marked(bar::mark(recap.steps), &headline, width),
    );

    for (index, (achievement, priority)) in recap.built.iter().zip(BUILT).enumerate() {
        let label = if index == 0 { "You built:" } else { "" };
        let line = format!("  {label:10} {achievement}");
        layout.add(priority, vec![style.cut(&line, width).into_owned()]);
    }
    if recap.built.len() > BUILT.len() {
        let more = format!("  {:10} and {} more", "", recap.built.len() - BUILT.len());
        layout.add(Priority::Medium, vec![style.paint(Tone::Dim, more)]);
    }
    if !recap.pending.is_empty() {
        let pending = format!("Left to do: {}", first_few(&recap.pending));
        layout.add(Priority::High, style.marked(Mark::Started, &pending, width));
    }

    layout.gap();
    add_next(&mut layout, agenda, width, style);
    layout
}

/// Adds what follows the recap: the next week or, after the last one, the learner's skills and the
/// next roadmap.
fn add_next(layout: &mut Layout, agenda: &Agenda, width: usize, style: &Style) {
    match &agenda.focus {
        Focus::Week(week) => {
            let place = match week.number {
                Some(number) => format!("Next, week {number} of {}", week.total),
                None => "Next".into(),
            };
            let next = format!("{place}: {} ({})", week.theme, minutes(week.minutes_left));
            layout.add(
                Priority::Required,
                style.marked(Mark::Current, &next, width),
            );

            if !week.why.is_empty() {
                let why_lines = text::wrap(&week.why, width, "  ", "  ");
                let dimmed_lines = why_lines.iter().map(|line| style.paint(Tone::Dim, line));
                layout.add(Priority::Low, dimmed_lines.collect());
            }
        }
        Focus::Finished {
            skills,
            next_roadmap,
            ..
        } => {
            if let Some(skills) = skills {
                layout.add(Priority::High, super::skills::summary(skills, width, style));
            }

            let next = after_roadmap(next_roadmap.as_deref());
            let next = style.marked(Mark::Current, &invocation::message(&next), width);
            layout.add(Priority::Required, next);
        }
        Focus::Interview { .. } => {}
    }
}
