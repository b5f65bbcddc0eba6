//! Formats grades for Canvas's gradebook import, which treats every column after `Section` as an
//! assignment.

use super::assignment::Assignment;
use super::csv::cell;
use super::gradebook::authors;
use crate::{Layout, Record};

/// Canvas takes the maximum score from any row whose first cell contains this text.
const POINTS_ROW: &str = "Points Possible";

/// Returns the header row and the maximum score, which is taken from any record.
pub(super) fn header(record: Option<&Record>, assignment: &Assignment) -> String {
    let possible = record.map_or(String::new(), |it| assignment.possible(it));
    format!(
        "Student,ID,SIS User ID,SIS Login ID,Section,{}\r\n{POINTS_ROW},,,,,{possible}\r\n",
        cell(&assignment.name)
    )
}

/// Returns one row for each author of a submission.
pub(super) fn rows(record: &Record, layout: Option<Layout>, assignment: &Assignment) -> String {
    let score = assignment.score(record);
    let rows = authors(record).into_iter().map(|student| {
        let name = &student.name;
        let id = student.id.as_str();

        // Any other ID could be another student's in Canvas, so it is left out. Canvas then matches
        // the name, or asks the teacher.
        let [user, sis_user, sis_login] = match layout {
            Some(Layout::Canvas) if name != "anon" => [id, "", ""],
            Some(Layout::Gradescope) if id.contains('@') => ["", "", id],
            Some(Layout::Gradescope) => ["", id, ""],
            _ => ["", "", ""],
        };

        let name = cell(name).replace(POINTS_ROW, &POINTS_ROW.to_lowercase());
        let ids = [user, sis_user, sis_login].map(cell).join(",");
        format!("{name},{ids},,{score}\r\n")
    });
    rows.collect()
}
