//! Renders the end of a week or a roadmap: what the learner built, and what comes next.

use backlings_base::text::{self, count, first_few, minutes};
use backlings_study::agenda::{Agenda, Focus, Onward};
use backlings_study::recap::{Portfolio, Recap};

use super::layout::{Layout, Priority, list_within};
use super::{Mark, Style, Tone, bar, invocation};

/// The priority of each thing that is named as built. The rest are counted.
const BUILT: [Priority; 4] = [
    Priority::High,
    Priority::High,
    Priority::Medium,
    Priority::Medium,
];

/// The width of the labels on the left.
const LABEL_WIDTH: usize = 12;

/// Says what has ended, as in "Week 4 finished, with 2 steps skipped".
pub fn headline(recap: &Recap) -> String {
    let headline = match recap.week {
        Some(week) if recap.steps.remaining() > 0 => format!("End of week {week}"),
        Some(week) => format!("Week {week} finished"),
        None if recap.steps.skipped > 0 => "End of the roadmap".into(),
        None => "Roadmap finished".into(),
    };
    match recap.steps.skipped {
        0 => headline,
        skipped => format!("{headline}, with {} skipped", count(skipped, "step")),
    }
}

/// Says what the learner can do after their roadmap. Each offer has a short label.
pub fn after_roadmap(recap: &Recap, onward: &Onward) -> Vec<(&'static str, String)> {
    let next = match &onward.next_roadmap {
        Some(name) => format!("`backlings roadmap {name}` starts the next roadmap."),
        None => "`backlings list --all status=pending` lists more exercises.".into(),
    };
    let mut offers = vec![("Next", next)];

    if let Some(Portfolio { project, stage }) = &recap.portfolio {
        let export = format!("`backlings export {stage} ~/{project} --history`");
        offers.push(("Portfolio", export));
    }
    if onward.has_interviews {
        let interviews = "`backlings plan --until DATE` or `backlings mock coding`";
        offers.push(("Job search", interviews.into()));
    }
    offers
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
        let line = format!("  {label:LABEL_WIDTH$} {achievement}");
        layout.add(priority, vec![style.cut(&line, width).into_owned()]);
    }
    if recap.built.len() > BUILT.len() {
        let more = format!(
            "  {:LABEL_WIDTH$} and {} more",
            "",
            recap.built.len() - BUILT.len()
        );
        layout.add(Priority::Medium, vec![style.paint(Tone::Dim, more)]);
    }
    if recap.week.is_none() && !recap.skipped.is_empty() {
        let label = format!("  {:LABEL_WIDTH$} ", "You skipped:");
        let names = list_within(&recap.skipped, ", ", width.saturating_sub(label.len()));
        let line = style.cut(&(label + &names), width).into_owned();
        layout.add(Priority::Required, vec![line]);
    }
    if !recap.pending.is_empty() {
        let pending = format!("Left to do: {}", first_few(&recap.pending));
        layout.add(Priority::High, style.marked(Mark::Started, &pending, width));
    }

    layout.gap();
    add_next(&mut layout, agenda, width, style);
    layout
}

/// Adds what follows the recap: the next week or, after the last one, the learner's skills and what
/// they can do now.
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
            recap,
            skills,
            onward,
        } => {
            if let Some(skills) = skills {
                layout.add(
                    Priority::Medium,
                    super::skills::summary(skills, width, style),
                );
            }

            for (label, advice) in after_roadmap(recap, onward) {
                let sign = style.sign(Mark::Current);
                let label = format!("{sign} {:LABEL_WIDTH$} ", format!("{label}:"));
                let offer = text::wrap(&invocation::message(&advice), width, &label, "  ");
                layout.add(Priority::Required, offer);
            }
        }
        Focus::Interview { .. } => {}
    }
}
