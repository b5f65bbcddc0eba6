//! The course model: topics, exercises, roadmaps and the original exercise files.
//!
//! [`Course`] holds the `manifest` (`info.toml`) and each [`Exercise`]. The modules above it each add the
//! methods for one job, and `tests/repository/architecture.rs` lists which modules may use which.

pub mod advice;
mod bundle;
mod chapters;
mod course;
mod exercise;
mod exercise_files;
mod guide;
mod languages;
mod load;
mod manifest;
pub mod names;
pub mod project;
mod roadmap;
mod statement;
mod verification;

pub use bundle::embedded::Embedded;
pub use bundle::error::CourseError;
pub use bundle::escape::escape_controls;
pub use bundle::hash::ContentHash;
pub use bundle::{Bundle, File};
pub use chapters::afterword::Afterword;
pub use chapters::figure::Figure;
pub use chapters::flashcards::{Flashcard, FlashcardKind};
pub use chapters::glossary::bare_term;
pub use chapters::headings::from_heading;
pub use chapters::term_search::contains_words;
pub use chapters::{language_tabs, questions};
pub use course::{BrokenExercise, Course};
pub use exercise::complexity::{Complexity, MAX_COMPLEXITY_LENGTH, NotationError, Resource};
pub use exercise::conventions::rust::apparent_tests;
pub use exercise::conventions::sql_files::is_schema_file;
pub use exercise::conventions::{go, python};
pub use exercise::real_tools::container_check::{ContainerCheck, HttpCheck};
pub use exercise::real_tools::lab::LabServer;
pub use exercise::real_tools::real_check::{RealCheck, TerraformPlan};
pub use exercise::real_tools::runtime::{Runtime, RuntimeTest};
pub use exercise::{
    Companion, Difficulty, Divisions, Exercise, ExerciseKind, ExerciseLimits, Hint, Needs, Part,
    Parts, ProjectTests, Stage, Ticket, Utility, causes, hint_steps, hints, incident, steps,
};
pub use exercise_files::merge;
pub use exercise_files::server::{PORT_VARIABLE, ServerTest};
pub use guide::plan::{Level, PlanGuide, Syllabus};
pub use guide::skills::{Skill, SkillSet};
pub use guide::{Countdown, Design, Guide, Metric, Scope, Step, Term};
pub use languages::language::Language;
pub use languages::problem_text;
pub use languages::runner::Runner;
pub use manifest::block_steps::BlockStep;
pub use manifest::group::Group;
pub use manifest::house_rules::HouseRule;
pub use manifest::roadmap::{Block, FULL_ROADMAP, Phase, Practice, Roadmap};
pub use manifest::topic::{Section, Topic};
pub use names::{did_you_mean, is_name, unknown};
pub use roadmap::calendar::{Calendar, DaysOff, Hours};
pub use roadmap::filter::{COMPANIES, Filter, FilterError, no_match};
pub use roadmap::former::FormerRoadmaps;
pub use roadmap::placement::{Question, Subject};
pub use roadmap::status::Status;
pub use roadmap::{BlockExercises, standard_names};
pub use statement::EARLIER_PARTS_HEADING;
pub use verification::expected_failures::{ExpectedFailure, ExpectedFailures};
pub use verification::record::{LEGACY_RECORD_FILES, RECORD_FILE, Record};
pub use verification::verdict_name::VerdictName;
pub use verification::wrong_answer::{WrongAnswer, WrongAnswerError};
