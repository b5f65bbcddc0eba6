//! Words for the learner's progress on their roadmap's skills, which reports and watch mode share.

use backlings_base::text;
use backlings_course::standard_names;
use backlings_study::skills::{Action, Counts, Next, Outcome, Skills};

use super::style::{Mark, Style};

/// Says how many skills are met, and which one is closest. Its next step is only
/// named if the roadmap won't lead there. Once all skills are met, it says what the learner didn't solve
/// alone instead.
pub fn summary(skills: &Skills, columns: usize, style: &Style) -> Vec<String> {
    let mut parts = vec![format!("Skills: {} of {} met", skills.met, skills.total)];

    if let Some(closest) = skills.closest() {
        parts.push(format!("closest: {}", closest.title));

        if let Some(step) = &closest.next
            && step.action != Action::Solve
        {
            parts.push(format!("next: {}", next(step)));
        }
    } else if skills.met == skills.total {
        parts.extend(exceptions(&skills.counts()));
    }

    let separator = format!(" {} ", style.mark(Mark::Dot));
    text::wrap(&parts.join(&separator), columns, "", "  ")
}

/// Names the next step in a few words.
pub fn next(next: &Next) -> String {
    let exercise = standard_names::label(&next.exercise, &next.title);
    match next.action {
        Action::Solve => exercise,
        Action::SolveSkipped => format!("{exercise} (skipped)"),
        Action::Review => format!("review {exercise}"),
        Action::Redo => format!("redo {exercise}"),
        Action::Install => "install what is missing".into(),
    }
}

/// Describes an outcome, in words that can follow a number.
pub fn outcome(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Alone => "solved on your own",
        Outcome::AfterSolution => "solved after seeing the solution",
        Outcome::Skipped => "skipped",
        Outcome::Bypassed => "covered by starting code",
        Outcome::Unavailable => "waiting for a server or a tool",
        Outcome::Pending => "to do",
    }
}

/// Returns the outcomes that occur, each with its count, as in "3 skipped".
pub fn breakdown(counts: &Counts) -> Vec<(Outcome, String)> {
    let all = [
        (Outcome::Alone, counts.alone),
        (Outcome::AfterSolution, counts.after_solution),
        (Outcome::Skipped, counts.skipped),
        (Outcome::Bypassed, counts.bypassed),
        (Outcome::Unavailable, counts.unavailable),
        (Outcome::Pending, counts.pending),
    ];
    let occurring = all.into_iter().filter(|(_, count)| *count > 0);
    let described = occurring.map(|(kind, count)| (kind, format!("{count} {}", outcome(kind))));
    described.collect()
}

/// Returns the [`breakdown`] of the exercises that are neither solved alone nor pending.
pub fn exceptions(counts: &Counts) -> Vec<String> {
    let mut parts = breakdown(counts);
    parts.retain(|(outcome, _)| !matches!(outcome, Outcome::Alone | Outcome::Pending));
    parts.into_iter().map(|(_, words)| words).collect()
}
