//! Renders what comes before a verdict's blocks: the headline, the remedy, the likely cause and the
//! notes.

use backlings_diagnosis::Certainty;
use backlings_judge::VerdictKind;

use super::headline::headline;
use super::rows::{Link, Rank, Row, Tier, demote_after, ranked};
use super::wrapping::Format;
use super::{View, message, parts, table};
use crate::style::{Mark, Style};
use crate::{invocation, sanitize};

/// A sentence that starts after this many rows of a note yields to the failure's input.
const NOTE_ROWS: usize = 3;
/// How many rows of a scratch query's result come before the failure's input.
const TABLE_ROWS: usize = 5;

pub(super) fn rows(view: &View<'_>, format: Format<'_>) -> Vec<Row> {
    let verdict = view.verdict;
    let mut rows = headline_rows(view, format);

    if let Some(remedy) = verdict.remedy() {
        rows.extend(sentences(remedy, Tier::Remedy.into(), format));
    }
    if let Some(known) = view.known_mistake() {
        let rank = match known.certainty {
            Certainty::Likely => Tier::Remedy.at(2),
            Certainty::Possible | Certainty::RuleOnly => Tier::Input.at(2),
        };
        rows.extend(sentences(&known.labeled(), rank, format));
    }

    let has_advice = verdict.remedy().is_some() || view.known_mistake().is_some();
    for (index, note) in view.note_texts().iter().enumerate() {
        let is_main_advice = index == 0 && !has_advice;
        let rank = if verdict.kind == VerdictKind::CompileFailed {
            // The compiler's own labels and suggestions are more specific.
            Tier::Lead.into()
        } else if is_main_advice || table::count_rows(note) > 0 {
            Tier::Remedy.at(3)
        } else {
            Tier::Input.at(3)
        };
        rows.extend(note_rows(note, rank, format));
    }
    rows
}

fn headline_rows(view: &View<'_>, format: Format<'_>) -> Vec<Row> {
    let passed_parts = parts::passed(view, format.style);

    let mut rows = Vec::new();
    for line in headline(view, format.style) {
        let is_progress = passed_parts.as_ref() == Some(&line);
        let tier = if rows.is_empty() {
            Tier::Headline
        } else if is_progress || view.verdict.kind == VerdictKind::TestsFailed {
            // These lines are about the other tests.
            Tier::Detail
        } else {
            Tier::Remedy
        };

        for mut row in message::rows(&[line], format) {
            row.rank = match row.rank.tier {
                Tier::Cause => tier.into(),
                _ => row.rank.max(tier.into()),
            };
            rows.push(row);
        }
    }
    rows
}

/// Counts the rows of the tables in the verdict's notes.
pub fn note_table_rows(view: &View<'_>) -> usize {
    view.note_texts()
        .iter()
        .map(|note| table::count_rows(note))
        .sum()
}

/// Renders a note, which may end with a table.
fn note_rows(note: &str, rank: Rank, format: Format<'_>) -> Vec<Row> {
    let (note, table) = note.split_at(note.find("\n| ").unwrap_or(note.len()));
    let lines: Vec<String> = sanitize::lines(table, format.style)
        .skip(1)
        .map(|row| format!("  {row}"))
        .collect();
    let mut table = message::rows(&lines, format);
    table.iter_mut().for_each(|row| row.rank = rank);
    demote_after(TABLE_ROWS, Tier::Lead, &mut table);

    let mut rows = sentences(note, rank, format);
    rows.extend(table);
    rows
}

/// Wraps advice so that it can only be cut at the end of a sentence.
fn sentences(advice: &str, rank: Rank, format: Format<'_>) -> Vec<Row> {
    let advice = sanitize::one_line(&invocation::message(advice), &Style::plain());
    let mut rows = ranked(
        rank,
        format.style.marked(Mark::Attention, &advice, format.width),
    );
    demote_after(NOTE_ROWS, Tier::Lead, &mut rows);

    let mut is_in_code = false;
    for index in 1..rows.len() {
        let above = &mut rows[index - 1];
        let end = last_sentence_end(&above.text, &mut is_in_code);
        above.as_last = end.map(|end| above.text[..end].into());
        rows[index].link = match end {
            Some(_) => Link::Depends,
            None => Link::Bound,
        };
    }
    rows
}

/// Returns the offset after the last sentence that ends in `row`. Code in backticks ends none, and
/// may continue from the previous row.
fn last_sentence_end(row: &str, is_in_code: &mut bool) -> Option<usize> {
    let mut end = None;
    for (offset, character) in row.char_indices() {
        *is_in_code ^= character == '`';
        if matches!(character, '.' | '?') && !*is_in_code && !row[..offset].ends_with(['.', ' ']) {
            let rest = &row[offset + 1..];
            if rest.is_empty() || rest.starts_with(' ') {
                end = Some(offset + 1);
            }
        }
    }
    end
}
