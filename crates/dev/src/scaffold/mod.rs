//! Generates new exercises, courses, dependency groups and wrong answers.

pub mod course;
pub mod exercise;
pub mod groups;
pub mod wrong_answer;
