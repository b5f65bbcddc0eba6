//! Describes the learner's progress, skills, roadmap, interview plan and checklists. Each report is
//! gathered once, and then serialized as JSON or rendered as text, HTML or a calendar.

pub mod book;
pub mod checklist;
pub mod details;
mod goal_table;
mod ics;
pub mod language;
pub mod list;
mod page;
pub mod plan;
pub mod progress;
pub mod reviews;
pub mod roadmap;
mod skills;
#[cfg(test)]
mod tests;
pub mod verdict;
