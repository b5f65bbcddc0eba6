//! Tests the chapters: reading them, the book and the quiz.

mod book;
#[cfg(unix)]
mod quiz;
mod read;
