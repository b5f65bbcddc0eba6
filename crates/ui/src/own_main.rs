//! Renders what the learner's own `main` printed, and how it failed.

use backlings_base::text::{self, count};
use backlings_diagnosis::{Explained, ExplainedFailure, ExplainedMain};
use backlings_judge::{Verdict, VerdictKind};

use crate::style::{Mark, Style, Tone};
use crate::{sanitize, verdict};

/// Renders a run in at most `height` rows. An error has priority over the output.
pub fn lines(run: &ExplainedMain, width: usize, height: usize, style: &Style) -> Vec<String> {
    let room = height.saturating_sub(1);
    let mut error = error_rows(&run.ending, width, style);
    if let Some(remedy) = &run.blocked_write {
        let remedy = sanitize::one_line(remedy, &Style::plain());
        error.splice(..0, style.marked(Mark::Attention, &remedy, width));
    }
    error.truncate(room);

    let output: Vec<&str> = run.output.lines().collect();
    let (rows, is_whole) = output_rows(&output, width, room - error.len(), style);

    let mut title = style.strong(Tone::Info, "Output of your main:");
    if output.is_empty() && error.is_empty() {
        title += " nothing was printed";
    } else if !is_whole {
        title += &style.paint(Tone::Dim, " (shortened)");
    }
    [vec![title], rows, error].concat()
}

/// Wraps the output if that fits in `height`. Otherwise, its first and last lines get a row each.
/// Also returns whether everything is shown.
fn output_rows(output: &[&str], width: usize, height: usize, style: &Style) -> (Vec<String>, bool) {
    let indented = |line: &&str| format!("  {}", String::from_iter(sanitize::lines(line, style)));
    let cut = |line: &&str| style.cut(&indented(line), width).into_owned();

    if output.len() <= height {
        let wrapped: Vec<String> = output
            .iter()
            .flat_map(|line| text::fold_hanging(&indented(line), width))
            .collect();
        if wrapped.len() <= height {
            return (wrapped, true);
        }
        return (output.iter().map(cut).collect(), false);
    }
    if height < 3 {
        return (output[..height].iter().map(cut).collect(), false);
    }

    let (first, rest) = output.split_at(height / 2);
    let (omitted, last) = rest.split_at(rest.len() - (height - 1) / 2);
    let gap = format!(
        "  {} {}",
        style.mark(Mark::Cut),
        count(omitted.len(), "line")
    );

    let mut rows: Vec<String> = first.iter().map(cut).collect();
    rows.push(style.paint(Tone::Dim, gap));
    rows.extend(last.iter().map(cut));
    (rows, false)
}

/// Says why `main` didn't return, and on which line.
fn error_rows(ending: &Explained, width: usize, style: &Style) -> Vec<String> {
    let Some(error) = error(ending) else {
        return Vec::new();
    };
    let plain = |text: &str| sanitize::one_line(text, &Style::plain());

    let mut rows = style.marked(Mark::Failed, &plain(&error), width);
    if let Some(place) = ending.reported_failures.first().and_then(place) {
        let row = format!("  at {}", plain(&place));
        rows.push(style.cut(&row, width).into_owned());
    }
    rows
}

fn error(ending: &Explained) -> Option<String> {
    let mut kind = ending.kind.clone();
    match &mut kind {
        VerdictKind::Passed => return None,
        VerdictKind::TestsFailed => {
            let failure = ending.reported_failures.first()?;
            let summary = failure.trace.as_ref().map(|trace| &trace.summary);
            let summary = summary.filter(|summary| !summary.is_empty());
            return Some(summary.unwrap_or(&failure.message).clone());
        }
        VerdictKind::CompileFailed => {
            return Some("`main` can't be called. It must not be async or have parameters.".into());
        }
        // The test that calls `main` means nothing to the learner.
        VerdictKind::TimedOut { test, .. }
        | VerdictKind::Crashed { test, .. }
        | VerdictKind::OutOfMemory { test, .. }
        | VerdictKind::TooMuchOutput { test } => *test = None,
        _ => {}
    }

    Some(verdict::summary(&Explained::from(Verdict {
        kind,
        ..Verdict::default()
    })))
}

/// Returns the file's name, the line's number and, if it is known, the code.
fn place(failure: &ExplainedFailure) -> Option<String> {
    let mut location = failure.learner_location()?;
    location.path = location.file_name().into();

    match failure.frame() {
        Some(frame) => Some(format!("{location}: {}", frame.code)),
        None => Some(location.to_string()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn counting(kind: VerdictKind) -> ExplainedMain {
        ExplainedMain {
            output: (1..=9).map(|number| format!("{number}\n")).collect(),
            ending: Explained::from(Verdict {
                kind,
                ..Verdict::default()
            }),
            blocked_write: None,
        }
    }

    #[test]
    fn long_output_keeps_its_first_and_last_lines() {
        let rows = lines(&counting(VerdictKind::Passed), 40, 5, &Style::plain());
        assert_eq!([&rows[1], &rows[2], &rows[4]], ["  1", "  2", "  9"]);
        assert!(rows[3].ends_with("6 lines"), "{rows:?}");
    }

    #[test]
    fn an_error_is_shown_at_every_height() {
        let test = Some("OwnMain".into());
        let run = counting(VerdictKind::TooMuchOutput { test });
        for height in 2..=11 {
            let rows = lines(&run, 40, height, &Style::plain());
            assert_eq!(rows.len(), height);
            assert!(rows[height - 1].ends_with("Too much output"), "{rows:?}");
        }
    }
}
