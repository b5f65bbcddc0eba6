//! Runs the learner's code and files the way an operator would, for `serve`, `inspect` and
//! `run --real`. Only the stages that run in a real container or cluster get their verdict from here.

pub mod evidence;
pub mod monitoring;
pub mod real_tools;
pub mod serve;
