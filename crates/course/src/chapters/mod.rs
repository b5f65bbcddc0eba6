//! The chapters and afterwords: their figures, language tabs, questions, glossary and flashcards.

pub(crate) mod afterword;
pub(crate) mod figure;
pub(crate) mod flashcards;
pub(crate) mod glossary;
pub(crate) mod headings;
pub mod language_tabs;
mod lookup;
pub mod questions;
pub(crate) mod term_search;
