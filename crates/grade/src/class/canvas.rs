//! Parses the file names in a Canvas export.
//!
//! A name is `NAME_[LATE_]USER_UPLOAD_FILE`. With anonymous grading, `[LATE_]anon_ID` replaces the
//! name and the user ID. Text and URL entries end in `text.html` or `link.html` after the user ID.
//!
//! Canvas removes the underscores around a number in the middle of `NAME`, but not before one at its
//! end. `team_1_51_900_a.rs` is therefore ambiguous: it is either `a.rs` from the group `team_1`, or
//! `900_a.rs` from the student `team`.

use std::collections::{HashMap, HashSet};

use super::directory::Directory;
use super::label::{Label, Role, is_number};
use crate::extract::is_archive;
use crate::source::Kind;

const ANONYMOUS: &str = "anon";

/// Parses the name of each entry in `dir`.
pub(super) fn labels(dir: &Directory) -> Vec<Option<Label<'_>>> {
    let all = dir.items.iter().map(|item| match item.source.kind {
        Kind::Directory => Vec::new(),
        _ => readings(&item.name),
    });
    let all: Vec<Vec<Label<'_>>> = all.collect();
    let evidence = Evidence::new(&all);

    let chosen = all.into_iter().map(|readings| {
        let index = match &readings[..] {
            [student, group] if evidence.is_group(student, group) => 1,
            _ => 0,
        };
        readings.into_iter().nth(index)
    });
    chosen.collect()
}

/// Returns the ways to parse a name. The second one, if any, is for a name that ends in a number.
fn readings(name: &str) -> Vec<Label<'_>> {
    let mut all = name
        .match_indices('_')
        .filter_map(|(at, _)| parse(name, at));
    let Some(first) = all.next() else {
        return Vec::new();
    };

    match all.next() {
        Some(second) if second.student == first.submission && first.student != ANONYMOUS => {
            vec![first, second]
        }
        _ => vec![first],
    }
}

/// Parses `NAME_[LATE_]USER_UPLOAD_FILE`, assuming that the user ID follows the underscore at this
/// index.
fn parse(name: &str, underscore: usize) -> Option<Label<'_>> {
    let name_and_late_mark = &name[..underscore];
    let late_student = without_late_mark(name_and_late_mark);
    let student = late_student.unwrap_or(name_and_late_mark);
    if student.contains(|it: char| it.is_uppercase() || it.is_whitespace()) {
        return None;
    }

    let (id, upload_and_file) = name[underscore + 1..].split_once('_')?;
    if !is_number(id) && student != ANONYMOUS {
        return None;
    }

    let (upload, file) = split_upload(upload_and_file)?;
    Some(Label {
        submission: format!("{student}_{id}"),
        student,
        id,
        role: Role::File(file),
        late: late_student.is_some(),
        upload,
        attempt: None,
    })
}

/// Returns the student's name if the text before the user ID marks the entry as late.
fn without_late_mark(head: &str) -> Option<&str> {
    if head == "LATE_anon" {
        return Some(ANONYMOUS);
    }

    head.strip_suffix("_LATE").or(head.strip_suffix("_late"))
}

/// Splits `UPLOAD_FILE`. A text or URL entry has no upload ID, so it gets 0.
fn split_upload(rest: &str) -> Option<(u64, &str)> {
    if matches!(rest, "text.html" | "link.html") {
        return Some((0, rest));
    }

    let (upload, file) = rest.split_once('_')?;
    if upload.starts_with('0') {
        return None;
    }

    Some((upload.parse().ok()?, file))
}

/// What the rest of an export says about its ambiguous names.
struct Evidence<'a> {
    /// The names and user IDs in the unambiguous entries.
    known: HashSet<(&'a str, &'a str)>,
    /// The median upload ID of those entries. The uploads to one assignment have similar IDs.
    typical_upload: Option<u64>,
    /// The numbers that follow each name in the ambiguous entries, such as 1 and 2 for `team`.
    numbers: HashMap<&'a str, HashSet<&'a str>>,
}

impl<'a> Evidence<'a> {
    /// Gathers the evidence from every entry's readings. An entry with a single one is unambiguous.
    fn new(readings_by_entry: &[Vec<Label<'a>>]) -> Self {
        let mut known_students = HashSet::new();
        let mut uploads = Vec::new();
        let mut numbers: HashMap<_, HashSet<_>> = HashMap::new();
        for readings in readings_by_entry {
            if let [label] = &readings[..] {
                known_students.insert((label.student, label.id));
                // A text or URL entry has no upload ID.
                if label.upload > 0 {
                    uploads.push(label.upload);
                }
            } else if let Some(first) = readings.first() {
                numbers.entry(first.student).or_default().insert(first.id);
            }
        }

        uploads.sort_unstable();
        Self {
            known: known_students,
            typical_upload: uploads.get(uploads.len() / 2).copied(),
            numbers,
        }
    }

    /// Chooses between the two readings of a name, trying the strongest evidence first.
    fn is_group(&self, student: &Label<'a>, group: &Label<'a>) -> bool {
        let is_known = |label: &Label<'a>| self.known.contains(&(label.student, label.id));
        let is_typical = |label: &Label<'a>| {
            self.typical_upload
                .is_some_and(|typical| typical.min(label.upload) >= typical.max(label.upload) / 2)
        };
        let is_text_entry = group.upload == 0;

        if is_known(student) != is_known(group) {
            is_known(group)
        } else if student.id.starts_with('0') || is_text_entry {
            true
        } else if is_typical(student) != is_typical(group) {
            is_typical(group)
        } else {
            // Groups are numbered from 1, and an installation has more files than users.
            let is_numbered = student.id.len() <= 2 || self.numbers[student.student].len() > 1;
            is_numbered && group.upload > student.upload
        }
    }
}

/// Tells Canvas's IDs from other numbers in file names, such as the year in `ana_2030_1_hw.zip`
/// and `ben_2030_1_hw.zip`, or the section in `cs_101_1_ana.zip` and `cs_102_2_ben.zip`.
pub(super) fn has_ids(labels: &[Label<'_>]) -> bool {
    let mut students_by_id = HashMap::new();
    for label in labels {
        let student = students_by_id.entry(label.id).or_insert(label.student);
        if *student != label.student {
            return false;
        }
    }

    let names: HashSet<&str> = students_by_id.into_values().collect();
    let archives = labels
        .iter()
        .filter(|label| matches!(label.role, Role::File(name) if is_archive(name)));

    names.len() > 1 || names.contains(ANONYMOUS) || archives.count() < 2
}
