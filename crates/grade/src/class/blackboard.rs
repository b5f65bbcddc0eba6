//! Parses the file names in a Blackboard export.
//!
//! A name is `ASSIGNMENT_USERNAME_attempt_TIME`, followed by `_FILE`, or by `.txt` for the receipt.
//! Blackboard translates the word `attempt`, so the export itself has to show which word it uses.

use std::collections::{BTreeMap, HashSet};

use jiff::civil::DateTime;

use super::directory::Directory;
use super::label::{Label, Role};

const ENGLISH: &str = "attempt";

/// Parses the name of each entry in `dir`.
pub(super) fn labels(dir: &Directory) -> Vec<Option<Label<'_>>> {
    let words = words_for_attempt(dir);

    let label_of = |name| {
        let (_, label) = readings(name).find(|(word, _)| words.contains(word))?;
        Some(label)
    };
    dir.items.iter().map(|item| label_of(&item.name)).collect()
}

/// Returns the English word, the words in the receipts' names, and the most common word.
fn words_for_attempt(dir: &Directory) -> HashSet<&str> {
    let mut words = HashSet::from([ENGLISH]);
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for (word, label) in dir
        .items
        .iter()
        .filter_map(|item| readings(&item.name).next())
    {
        *counts.entry(word).or_default() += 1;
        if label.role == Role::Receipt {
            words.insert(word);
        }
    }

    if let Some((most_common, _)) = counts.into_iter().max_by_key(|(_, count)| *count) {
        words.insert(most_common);
    }

    words
}

/// Returns whether any entry has the English word, which is enough to recognize an export.
pub(super) fn is_english(dir: &Directory) -> bool {
    let mut all = dir.items.iter().flat_map(|item| readings(&item.name));
    all.any(|(word, _)| word == ENGLISH)
}

/// Tells an export from other names with a time, such as `cs_hw_ana_TIME` and `cs_hw_ben_TIME`, in
/// which the word before the time is the student.
pub(super) fn is_plausible(labels: &[Label<'_>]) -> bool {
    labels
        .iter()
        .any(|it| it.role == Role::Receipt || it.submission != labels[0].submission)
}

/// Parses a name at each time in it, and returns the label along with the word before that time.
fn readings(name: &str) -> impl Iterator<Item = (&str, Label<'_>)> {
    name.match_indices('_')
        .filter_map(|(underscore, _)| parse(name, underscore))
}

/// Parses `ASSIGNMENT_USERNAME_attempt_TIME…`, assuming that the time follows the underscore at this
/// index. Returns the export's word for `attempt` along with the label.
fn parse(name: &str, underscore: usize) -> Option<(&str, Label<'_>)> {
    const TIME_LENGTH: usize = "2030-01-02-12-00-00".len();

    let (time, suffix) = name[underscore + 1..].split_at_checked(TIME_LENGTH)?;
    let role = match suffix {
        "" => Role::Container,
        ".txt" => Role::Receipt,
        _ => Role::File(suffix.strip_prefix('_')?),
    };
    let attempt = DateTime::strptime("%Y-%m-%d-%H-%M-%S", time).ok()?;

    let (submission, attempt_word) = name[..underscore].rsplit_once('_')?;
    if attempt_word.contains(|it: char| it.is_ascii_digit()) {
        return None;
    }

    // This is a guess, because the assignment and the username can both contain `_`. The username in
    // a receipt overrides it later.
    let (_assignment, username) = submission.split_once('_')?;
    let label = Label {
        submission: submission.into(),
        student: username,
        id: username,
        role,
        attempt: Some(attempt),
        ..Label::default()
    };
    Some((attempt_word, label))
}
