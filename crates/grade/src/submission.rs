//! The work that one student or group handed in.

use jiff::Timestamp;

use crate::extract::Part;
use crate::record::Student;

/// The work of one student or group.
pub struct Submission {
    /// A name that is unique in the class.
    pub name: String,
    /// The authors according to the platform. Empty if the submission isn't from an export.
    pub students: Vec<Student>,
    pub late: bool,
    /// When the latest attempt was submitted, if the export says so.
    pub submitted: Option<Timestamp>,
    /// The files of each attempt, newest first.
    pub(crate) attempts: Vec<Vec<Part>>,
}
