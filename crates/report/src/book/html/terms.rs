//! Finds the places where prose uses a term that a chapter defines.
//!
//! Many terms are also everyday words ("set", "commit") or mean different things in different
//! topics ("partition"). A wrong link misleads the reader, whereas a missing link costs little, so
//! the more ambiguous a name is, the more evidence it takes to link it. See [`Kind`].

use std::collections::{HashMap, HashSet};
use std::ops::Range;

use backlings_base::text::capitalized;
use backlings_course::{Course, Exercise, Section, Topic, bare_term};

use super::words::{Ids, Word, slug, words};

/// The maximum number of words in a term.
const MAX_WORDS: usize = 6;
/// Words of this length, such as "backpressure", are rarely anything but nouns.
const LONG_WORD: usize = 10;
/// Words that mark the edge of a noun phrase. They tell "a stack of" from "a stack trace".
const FUNCTION_WORDS: [&str; 32] = [
    "and", "are", "as", "at", "because", "but", "by", "can", "can't", "does", "doesn't", "for",
    "from", "has", "in", "instead", "is", "isn't", "may", "must", "on", "or", "that", "to", "was",
    "when", "where", "which", "whose", "will", "with", "without",
];
/// After these words, a plural is really a verb: "a node splits".
const SINGULAR_DETERMINERS: [&str; 4] = ["a", "an", "each", "every"];

/// Names that look specific but often mean something else, even in their own topic.
const NEVER_LINKED: [&str; 10] = [
    "API",
    "TTL",
    "entry point",
    "happened before",
    "lower bound",
    "sequence number",
    "sliding window",
    "total time",
    "two pointers",
    "upper bound",
];

/// A term and the chapter that defines it.
pub struct Definition<'c> {
    pub topic: &'c Topic,
    pub section: &'c Section,
    /// The entry in the section's `explains`, including any qualifier.
    pub term: &'c str,
    /// The HTML ID of the definition, which is unique in the course.
    pub(crate) anchor: String,
}

/// The part of the course that a text belongs to.
#[derive(Clone, Copy)]
pub struct Scope<'c> {
    pub topic: &'c Topic,
    pub section: Option<&'c Section>,
    /// The exercise, if the text is its problem statement.
    pub exercise: Option<&'c Exercise>,
}

/// How ambiguous a name is.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// An acronym or a proper name, such as "TCP" or "Bloom filter". It is linked everywhere.
    Proper,
    /// Several words or an abbreviation, such as "hash table". It is linked in its own topic and in
    /// topics that list it in `needs`.
    Phrase,
    /// An ordinary word, such as "stack". It is linked only in the sections of its own topic that
    /// list it, and only where it is clearly a noun.
    Word,
}

/// One spelling of a term.
struct Name<'c> {
    text: &'c str,
    definition: usize,
    /// `None` for a name that is never linked, but makes other terms with that name ambiguous.
    kind: Option<Kind>,
}

/// All terms of a course, indexed by name.
pub struct Terms<'c> {
    definitions: Vec<Definition<'c>>,
    /// Keyed by the lowercase name.
    names: HashMap<String, Vec<Name<'c>>>,
    /// The lowercase first words of the names that have several words.
    first_words: HashSet<String>,
}

impl<'c> Terms<'c> {
    /// Indexes every term that a chapter explains, by its own name and by its synonyms.
    pub fn new(course: &'c Course) -> Self {
        let mut definitions = Vec::new();
        let mut names: HashMap<String, Vec<Name<'c>>> = HashMap::new();
        let mut anchors = Ids::default();

        for (topic, section) in course.sections() {
            for term in &section.explains {
                // A spelling without a kind is recognized, but never linked.
                let mut spellings = vec![(bare_term(term), Some(Kind::of(term)))];
                for synonym in section.synonyms.get(term).into_iter().flatten() {
                    let kind = is_acronym(synonym).then_some(Kind::Phrase);
                    spellings.push((synonym.as_str(), kind));
                }

                for (text, kind) in spellings {
                    let kind = if NEVER_LINKED.contains(&text) {
                        None
                    } else {
                        kind
                    };
                    names.entry(text.to_lowercase()).or_default().push(Name {
                        text,
                        definition: definitions.len(),
                        kind,
                    });
                }

                definitions.push(Definition {
                    topic,
                    section,
                    term,
                    anchor: slug(&format!("term-{term}"), &mut anchors),
                });
            }
        }

        let first_words = names.keys().filter_map(|name| name.split_once(' '));
        Self {
            first_words: first_words.map(|(first, _)| first.to_string()).collect(),
            definitions,
            names,
        }
    }

    /// Returns the terms that a section defines.
    pub(crate) fn of_section(&self, id: &str) -> impl Iterator<Item = &Definition<'c>> {
        let all = self.definitions.iter();
        all.filter(move |definition| definition.section.id == id)
    }

    /// Returns the byte ranges in `text` that refer to a term.
    pub fn find(&self, text: &str, scope: Scope<'_>) -> Vec<(Range<usize>, &Definition<'c>)> {
        let words = words(text);
        let mut matches = Vec::new();
        let mut index = 0;
        while index < words.len() {
            // The longest name wins even if it isn't linked, so that "key" never matches inside
            // "key exchange".
            let Some((length, names)) = self.longest_name(&words[index..]) else {
                index += 1;
                continue;
            };

            let end = index + length;
            let first = &words[index];
            let last = &words[end - 1];
            let phrase: Vec<&str> = words[index..end].iter().map(|word| word.text).collect();
            let before = if first.starts_clause {
                None
            } else {
                words[..index].last()
            };
            let mention = Mention {
                text: phrase.join(" "),
                before,
                after: words.get(end).filter(|word| !word.starts_clause),
                ends_clause: last.ends_clause,
            };

            if let Some(definition) = self.meaning(names, &mention, scope) {
                matches.push((first.range.start..last.range.end, definition));
            }
            index = end;
        }
        matches
    }

    /// Returns the longest name that `words` starts with, and its length in words.
    fn longest_name(&self, words: &[Word<'_>]) -> Option<(usize, &[Name<'c>])> {
        let mut phrase = words[0].text.to_lowercase();
        let mut longest = self.lookup(&phrase).map(|names| (1, names));
        if self.first_words.contains(&phrase) {
            let rest = words.iter().enumerate().take(MAX_WORDS).skip(1);
            for (index, word) in rest.take_while(|(_, word)| !word.starts_clause) {
                phrase = format!("{phrase} {}", word.text.to_lowercase());
                longest = self
                    .lookup(&phrase)
                    .map(|names| (index + 1, names))
                    .or(longest);
            }
        }
        longest
    }

    fn lookup(&self, phrase: &str) -> Option<&[Name<'c>]> {
        let found = singulars(phrase).find_map(|singular| self.names.get(singular));
        found.map(Vec::as_slice)
    }

    /// Returns the term that a mention refers to, if there is enough evidence for exactly one.
    fn meaning(
        &self,
        names: &[Name<'c>],
        mention: &Mention<'_>,
        scope: Scope<'_>,
    ) -> Option<&Definition<'c>> {
        let evidence = |name: &Name<'c>| Evidence::of(&self.definitions[name.definition], scope);
        let best_evidence = names.iter().map(evidence).max()?;
        let mut best_names = names.iter().filter(|name| evidence(name) == best_evidence);
        let name = best_names.next()?;
        let is_ambiguous = best_names.any(|other| other.definition != name.definition);
        if is_ambiguous {
            return None;
        }

        let has_homonyms = names
            .iter()
            .any(|other| other.definition != name.definition);
        let definition = &self.definitions[name.definition];

        // The more likely a name is to mean something else, the more evidence it needs.
        let required_evidence = match name.kind? {
            Kind::Word if definition.topic.id != scope.topic.id => return None,
            Kind::Word => Evidence::ListedInSection,
            Kind::Phrase | Kind::Proper if has_homonyms => Evidence::DefinedInTopic,
            Kind::Phrase => Evidence::NeededInTopic,
            Kind::Proper => Evidence::None,
        };
        (best_evidence >= required_evidence && mention.is_use_of(name)).then_some(definition)
    }
}

impl Kind {
    /// Classifies a term by how distinctive its name is.
    fn of(term: &str) -> Self {
        let name = bare_term(term);
        let is_phrase = name.contains(' ');
        let is_proper = if is_phrase {
            // "FIFO queue" and "API server" also have general meanings.
            let first_word = name.split(' ').next().unwrap_or_default();
            first_word.starts_with(char::is_uppercase) && !is_acronym(first_word)
        } else {
            is_acronym(name)
        };

        // An author adds a qualifier because the name has other meanings.
        let has_qualifier = name != term;
        if is_proper && !has_qualifier {
            Self::Proper
        } else if is_phrase || is_proper {
            Self::Phrase
        } else {
            Self::Word
        }
    }
}

/// The reason to think that a text uses a name as a particular term, from weakest to strongest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Evidence {
    None,
    NeededInTopic,
    DefinedInTopic,
    ListedInSection,
}

impl Evidence {
    fn of(definition: &Definition<'_>, scope: Scope<'_>) -> Self {
        let needs = |section: &Section| section.needs.iter().any(|term| term == definition.term);
        let lists = |section: &Section| section.id == definition.section.id || needs(section);
        if scope.section.is_some_and(lists) {
            Self::ListedInSection
        } else if scope.topic.id == definition.topic.id {
            Self::DefinedInTopic
        } else if scope.topic.sections.iter().any(needs) {
            Self::NeededInTopic
        } else {
            Self::None
        }
    }
}

/// Words that spell a name, with their neighbors in the same clause.
struct Mention<'t> {
    text: String,
    before: Option<&'t Word<'t>>,
    after: Option<&'t Word<'t>>,
    ends_clause: bool,
}

impl Mention<'_> {
    /// Returns whether the capitalization and the grammar fit the term.
    fn is_use_of(&self, name: &Name<'_>) -> bool {
        let starts_clause = self.before.is_none();
        let is_name =
            |text: &&str| *text == name.text || (starts_clause && *text == capitalized(name.text));
        let Some(singular) = singulars(&self.text).find(is_name) else {
            return false;
        };

        // After a singular determiner, an apparent plural is a verb.
        let looks_plural = singular != self.text;
        if looks_plural && is_one_of(self.before, &SINGULAR_DETERMINERS) {
            return false;
        }

        if name.kind != Some(Kind::Word) {
            return true;
        }
        if name.text.starts_with(char::is_uppercase) {
            // At the start of a clause, a capital letter doesn't indicate a name.
            return !starts_clause;
        }

        // An ordinary word only counts if it is a whole noun phrase.
        let is_long_noun = name.text.len() >= LONG_WORD && !name.text.ends_with("ing");
        let starts_phrase = is_one_of(self.before, &["a", "an"])
            || (is_long_noun && is_one_of(self.before, &FUNCTION_WORDS));
        let ends_phrase = self.ends_clause || is_one_of(self.after, &FUNCTION_WORDS);
        starts_phrase && ends_phrase
    }
}

fn is_one_of(word: Option<&Word<'_>>, list: &[&str]) -> bool {
    word.is_some_and(|word| list.iter().any(|it| it.eq_ignore_ascii_case(word.text)))
}

/// Returns `text` itself, followed by the singulars that it could be the plural of.
pub(super) fn singulars(text: &str) -> impl Iterator<Item = &str> {
    let takes_es = |stem: &&str| ["s", "x", "ch", "sh"].iter().any(|end| stem.ends_with(end));
    let stems = [
        text.strip_suffix('s'),
        text.strip_suffix("es").filter(takes_es),
    ];
    [text].into_iter().chain(stems.into_iter().flatten())
}

/// Returns whether `name` is one word with several capitals, such as "TCP" or "GraphQL".
fn is_acronym(name: &str) -> bool {
    !name.contains(' ') && name.chars().filter(|each| each.is_uppercase()).count() >= 2
}
