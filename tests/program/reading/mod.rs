//! Tests the chapters: reading them, the book and the quiz.

mod afterword;
mod book;
#[cfg(unix)]
mod chapter_section;
#[cfg(unix)]
mod quiz;
mod read;
