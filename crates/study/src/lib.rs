//! Decides which exercises a learner gets, and in which order. It combines the course with the
//! learner's progress and the installed lab servers, and never changes the learner's code.
//!
//! Each module uses only those below it:
//!
//! | Module | Job |
//! | --- | --- |
//! | `agenda` | What there is to do today and this week. |
//! | `mock_interview` | Drawing, timing and scoring mock interviews. |
//! | `interview_plan` | The daily tasks that lead up to an interview. |
//! | `assessment` | The placement test, skills and interview readiness. |
//! | `next_exercise` | [`Sequence`], and the choices and projects that change what comes next. |
//! | `reviews` | Due reviews, quiz cards and weak subjects. |
//! | `schedule` | A roadmap's dates and the learner's pace. |
//! | `roadmap` | The order of a learner's exercises and chapters. |
//! | `completion` | Counting the exercises, parts and steps that are done. |
//! | `inclusion` | Whether an exercise counts, given the learner's languages, skips and servers. |
//! | `activity` | The date and the history in local time. |
//! | `note` | The messages that accompany a result. |

mod activity;
pub mod agenda;
mod assessment;
mod completion;
mod inclusion;
pub mod interview_plan;
pub mod mock_interview;
mod next_exercise;
pub mod note;
pub mod reviews;
mod roadmap;
mod schedule;

#[cfg(test)]
mod fixture;

pub use activity::{activity, current_names, today};
pub use completion::parts::{PassedParts, passed_parts, revealed_parts};
pub use completion::passed_over::PassedOver;
pub use completion::step::{Step, StepPart};
pub use completion::{Completion, State};
pub use inclusion::{
    Optional, is_for_other_learners, is_optional, is_required, is_required_on, is_skipped,
    other_language, problem_language, teaches_other_language, why_optional,
};
pub use next_exercise::arrival_note;
pub use next_exercise::choices::{follow_languages, set_skipped, set_warm_up, warm_up_language};
pub use next_exercise::project::{
    credited_stages, current_project, open_stage, project_note, reached_stage, set_first_project,
};
pub use next_exercise::sequence::{
    Sequence, advance_sequence, current_exercise, exercise_to_resume, follow_sequence,
    restart_sequence, resume_sequence, return_to_needed_stage,
};
pub use reviews::review_questions::review_questions;
pub use roadmap::{
    blocks, comes_first, counted_exercises, first_project, for_learner, is_in_roadmap,
    main_project, offered_exercises, offered_roadmaps, roadmap_exercises, roadmap_order,
    suggested_topics,
};
pub use schedule::learner_speed::LearnerSpeed;
pub use schedule::{Pace, Schedule, ScheduleStatus, ScheduledBlock, reschedule};

pub use agenda::{recap, unfinished, week};
pub use assessment::{placement, practice, readiness, skills};
pub use inclusion::labs;
pub use interview_plan as plan;
pub use mock_interview as interview;
pub use next_exercise::{catch_up, servers};
pub use reviews::{quiz, weak_subjects};
pub use roadmap::{migration as roadmap_migration, outline, reading, selection};
