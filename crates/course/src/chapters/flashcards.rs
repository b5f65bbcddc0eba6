//! The quiz's flashcards: the questions in the chapters and the terms in the glossary.

use std::collections::{HashMap, HashSet};

use backlings_base::text::one_line;
use serde::Serialize;

use super::glossary::add_terms;
use super::questions;
use crate::{Course, CourseError, Section, Term, Topic, escape_controls};

/// Where a flashcard comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum FlashcardKind {
    /// An interview question, whose answer is Markdown.
    Question,
    /// A question that reviews its chapter. In JSON, it is a question like any other.
    #[serde(rename = "question")]
    Review,
    /// A glossary term, whose answer is plain text.
    Term,
}

/// A question and its model answer.
#[derive(Debug)]
pub struct Flashcard<'c> {
    /// The key of the learner's ratings. It depends on neither the answer nor the card's position.
    pub id: String,
    /// The IDs that the card had before its term was renamed.
    pub former_ids: Vec<String>,
    pub kind: FlashcardKind,
    pub topic: &'c Topic,
    /// The section whose chapter covers the card.
    pub section: Option<&'c Section>,
    pub question: String,
    pub answer: String,
}

impl Course {
    /// Returns the questions in course order, followed by the glossary's terms.
    ///
    /// # Errors
    /// Fails if the guide is malformed or a chapter is unreadable.
    pub fn flashcards(&self) -> Result<Vec<Flashcard<'_>>, CourseError> {
        let mut cards = Vec::new();
        for topic in self.topics() {
            cards.extend(self.question_cards(topic)?);
        }
        cards.extend(self.terms()?.iter().filter_map(|term| self.term_card(term)));
        let mut seen = HashSet::new();
        cards.retain(|card| seen.insert(card.id.clone()));
        Ok(cards)
    }

    /// Finds the cards that have had one of `ids`, and returns all the IDs of each. This is much
    /// faster than [`Self::flashcards`], because it trusts that a chapter defines the terms that
    /// its section lists.
    ///
    /// # Errors
    /// See [`Self::flashcards`].
    pub fn find_flashcards(
        &self,
        ids: &HashSet<&str>,
    ) -> Result<HashSet<Vec<String>>, CourseError> {
        let mut cards = Vec::new();
        for topic in self.topics() {
            let prefix = question_id(topic, "");
            if ids.iter().any(|id| id.starts_with(&prefix)) {
                let questions = self.question_cards(topic)?.into_iter();
                cards.extend(questions.map(|card| vec![card.id]));
            }
        }
        for (id, former_ids) in self.term_ids()? {
            cards.push([vec![id], former_ids].concat());
        }

        cards.retain(|card| card.iter().any(|id| ids.contains(id.as_str())));
        Ok(cards.into_iter().collect())
    }

    /// Returns the ID of each term's card, with the IDs that it had before.
    fn term_ids(&self) -> Result<HashMap<String, Vec<String>>, CourseError> {
        let guide = self.guide()?;
        let explained = self.sections().flat_map(|(_, section)| &section.explains);
        let explained =
            explained.filter(|name| !guide.terms.iter().any(|term| term.is_called(name)));
        let mut terms: HashMap<String, Vec<String>> = explained
            .chain(guide.terms.iter().map(|term| &term.name))
            .map(|name| (term_id(name), Vec::new()))
            .collect();

        for (old, new) in &guide.renamed_terms {
            let guide_entry = guide.terms.iter().find(|term| term.is_called(new));
            let id = term_id(guide_entry.map_or(new, |term| &term.name));
            if let Some(former_ids) = terms.get_mut(&id) {
                former_ids.push(term_id(old));
            }
        }
        Ok(terms)
    }

    /// Returns the cards of the terms that one chapter defines, without reading the others.
    ///
    /// # Errors
    /// See [`Self::flashcards`].
    pub fn term_cards(
        &self,
        section: &Section,
        chapter: &str,
    ) -> Result<Vec<Flashcard<'_>>, CourseError> {
        let mut terms = self.guide()?.terms;
        add_terms(&mut terms, section, chapter);
        terms.retain(|term| term.chapter.as_ref() == Some(&section.id));
        Ok(terms.iter().filter_map(|it| self.term_card(it)).collect())
    }

    fn question_cards<'c>(&self, topic: &'c Topic) -> Result<Vec<Flashcard<'c>>, CourseError> {
        let mut cards = Vec::new();
        for section in &topic.sections {
            let chapter = self.chapter(topic, section)?.unwrap_or_default();
            for (title, kind) in [
                (questions::INTERVIEW, FlashcardKind::Question),
                (questions::REVIEW, FlashcardKind::Review),
            ] {
                let questions = questions::under(title, &chapter).into_iter();
                cards.extend(questions.map(|question| Flashcard {
                    id: question_id(topic, &question.text),
                    former_ids: Vec::new(),
                    kind,
                    topic,
                    section: Some(section),
                    question: question.text,
                    answer: question.answer.into(),
                }));
            }
        }
        Ok(cards)
    }

    /// Returns a term's card, or `None` if no chapter or exercise ties the term to a topic.
    fn term_card(&self, term: &Term) -> Option<Flashcard<'_>> {
        let (topic, section) = match term.chapter.as_deref().and_then(|id| self.section(id)) {
            Some((topic, section)) => (topic, Some(section)),
            None => (self.topic(self.teaching(term).first()?), None),
        };
        Some(Flashcard {
            id: term_id(&term.name),
            former_ids: term.old_names.iter().map(|name| term_id(name)).collect(),
            kind: FlashcardKind::Term,
            topic,
            section,
            question: format!("Explain the term \"{}\".", escape_controls(&term.name)),
            answer: escape_controls(&one_line(&term.text)).into_owned(),
        })
    }
}

fn question_id(topic: &Topic, question: &str) -> String {
    format!("question/{}/{}", topic.id, normalize(question))
}

fn term_id(name: &str) -> String {
    format!("term/{}", normalize(name))
}

/// Removes case, spacing, backticks and final punctuation, so that editing them keeps a card's ID.
fn normalize(text: &str) -> String {
    let text = one_line(&text.replace('`', "")).to_lowercase();
    text.trim_end_matches(['?', '.']).to_string()
}
