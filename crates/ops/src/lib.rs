//! Runs the learner's code and files the way an operator would, for `serve`, `inspect` and
//! `run --real`. The judge builds the code, but nothing here affects a verdict.

pub mod evidence;
pub mod monitoring;
pub mod real_tools;
pub mod serve;
