//! Exercise filters, shared by all commands. A condition is either `key=value[,value…]` or part of
//! a name, and an exercise must match all conditions.

use std::collections::{BTreeMap, HashSet};
use std::ops::RangeInclusive;

use backlings_base::exit::UsageError;

use super::standard_names;
use super::status::{Status, StatusFilter};
use crate::{Course, Difficulty, Exercise, Language, Topic, names};

/// The valid filter keys.
const KEYS: [&str; 12] = [
    "topic",
    "section",
    "difficulty",
    "concept",
    "company",
    "roadmap",
    "status",
    "week",
    "kind",
    "project",
    "language",
    "version",
];

const KINDS: [&str; 5] = ["rust", "files", "incident", "stage", "ticket"];
/// The companies that an exercise can be tagged with.
pub const COMPANIES: [&str; 5] = ["google", "meta", "amazon", "apple", "netflix"];

/// An invalid filter. The message says how to fix it.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct FilterError(String);

/// Selects exercises. A filter without conditions matches all of them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Filter {
    conditions: Vec<Condition>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Condition {
    Name(String),
    /// A lowercase substring of the name, the title or an alternative title.
    Search(String),
    Topic(Vec<usize>),
    Difficulty(Vec<Difficulty>),
    Concept(Vec<String>),
    Company(Vec<String>),
    /// Exact names.
    OneOf(HashSet<String>),
    /// The exercises of some roadmaps, and those that they add for learners who don't write Rust.
    Roadmap {
        names: HashSet<String>,
        without_rust: Vec<String>,
    },
    Status {
        wanted: Vec<StatusFilter>,
        /// The exercises that [`Filter::with_started`] and [`Filter::with_waiting`] have added.
        names: HashSet<String>,
    },
    /// Some weeks of the learner's roadmap. [`Filter::with_weeks`] adds their exercises.
    Week {
        weeks: Vec<RangeInclusive<u32>>,
        names: HashSet<String>,
    },
    Kind(Vec<&'static str>),
    /// The exercise has a version in one of these languages, or is one of these stages.
    Language(Vec<Language>, HashSet<String>),
    /// Like `Language`, but a version in no programming language only matches [`Language::Any`].
    Version(Vec<Language>),
}

impl Filter {
    /// Parses command-line filters. Two or more exact names select exactly those exercises.
    ///
    /// # Errors
    /// Reports the invalid part and suggests valid alternatives.
    pub fn parse<S: AsRef<str>>(words: &[S], course: &Course) -> Result<Self, FilterError> {
        Self::read(words, course, 2, name_substring)
    }

    /// Like [`Self::parse`], but search terms also match titles and aliases, ignoring case.
    ///
    /// # Errors
    /// See [`Self::parse`].
    pub fn search(words: &[String], course: &Course) -> Result<Self, FilterError> {
        Self::read(words, course, 2, search_text)
    }

    /// Like [`Self::parse`], but even a single exact name selects only that exercise.
    ///
    /// # Errors
    /// See [`Self::parse`].
    pub fn by_whole_names(words: &[String], course: &Course) -> Result<Self, FilterError> {
        Self::read(words, course, 1, name_substring)
    }

    /// Parses the words of a filter. Words that are exercises' exact names select those exercises if
    /// there are at least `min_exact_names` of them, and are search terms otherwise.
    fn read<S: AsRef<str>>(
        words: &[S],
        course: &Course,
        min_exact_names: usize,
        parse_search_term: fn(&str, &Course) -> Result<Condition, FilterError>,
    ) -> Result<Self, FilterError> {
        let mut conditions = Vec::new();
        let mut exact_words = Vec::new();
        let mut exact_names = HashSet::new();
        let mut has_standard_name = false;

        for word in distinct(words.iter().map(AsRef::as_ref)) {
            if let Some((key, values)) = word.split_once('=') {
                conditions.push(condition(key, values, course)?);
                continue;
            }
            if let Some(exercise) = course.exercise(word) {
                exact_words.push(word);
                exact_names.insert(exercise.name.clone());
                continue;
            }

            match parse_search_term(word, course) {
                Ok(condition) => conditions.push(condition),
                // A word that matches nothing may be a standard name, which is always exact.
                Err(no_match) => {
                    let exercise = standard_names::find(course, word)
                        .map_err(|error| FilterError(error.0))?
                        .ok_or_else(|| meant_as_filter(word).unwrap_or(no_match))?;
                    exact_names.insert(exercise.name.clone());
                    has_standard_name = true;
                }
            }
        }

        if has_standard_name || exact_names.len() >= min_exact_names {
            conditions.push(Condition::OneOf(exact_names));
        } else {
            for word in exact_words {
                conditions.push(parse_search_term(word, course)?);
            }
        }
        Ok(Self { conditions })
    }

    /// Parses a filter from a course file. It is a single string, and values that contain spaces
    /// are quoted. It may refer to a concept that no exercise teaches yet.
    ///
    /// # Errors
    /// See [`Self::parse`]. Partial names, `roadmap`, `status` and `week` are also rejected.
    pub(crate) fn from_course_file(text: &str, course: &Course) -> Result<Self, FilterError> {
        let one = |word: &String| match word.split_once('=') {
            Some(("concept", concepts)) => Ok(Condition::Concept(
                concepts.split(',').map(|each| each.trim().into()).collect(),
            )),
            Some(("roadmap" | "status" | "week", _)) | None => Err(FilterError(format!(
                "the filter \"{word}\" can only be used on the command line"
            ))),
            Some((key, values)) => condition(key, values, course),
        };
        let words = split(text);
        let conditions = words.iter().map(one).collect::<Result<Vec<_>, _>>()?;
        if conditions.is_empty() {
            return Err(FilterError("the filter is empty".into()));
        }
        Ok(Self { conditions })
    }

    /// Makes `roadmap=` select what the roadmap has for a learner who does or doesn't prefer Rust.
    #[must_use]
    pub fn for_learner(mut self, prefers_rust: bool) -> Self {
        if prefers_rust {
            return self;
        }

        for condition in &mut self.conditions {
            if let Condition::Roadmap {
                names,
                without_rust,
            } = condition
            {
                names.extend(without_rust.drain(..));
            }
        }
        self
    }

    /// Returns whether the filter has `status=started`, which needs [`Self::with_started`].
    pub fn asks_for_started(&self) -> bool {
        self.conditions.iter().any(|condition| match condition {
            Condition::Status { wanted, .. } => wanted.contains(&StatusFilter::Started),
            _ => false,
        })
    }

    /// Returns whether the filter has `week=`, which needs [`Self::with_weeks`].
    pub fn asks_for_weeks(&self) -> bool {
        let is_week = |condition: &Condition| matches!(condition, Condition::Week { .. });
        self.conditions.iter().any(is_week)
    }

    /// Returns whether the filter doesn't rule out a week of the roadmap.
    pub fn allows_week(&self, week: u32) -> bool {
        self.conditions.iter().all(|condition| match condition {
            Condition::Week { weeks, .. } => weeks.iter().any(|range| range.contains(&week)),
            _ => true,
        })
    }

    /// Makes `status=started` select these exercises.
    #[must_use]
    pub fn with_started(self, names: &[String]) -> Self {
        self.with_status(StatusFilter::Started, names)
    }

    /// Makes `status=waiting` select these stages.
    #[must_use]
    pub fn with_waiting(self, names: &[String]) -> Self {
        self.with_status(StatusFilter::Waiting, names)
    }

    fn with_status(mut self, status: StatusFilter, exercises: &[String]) -> Self {
        for condition in &mut self.conditions {
            if let Condition::Status { wanted, names } = condition
                && wanted.contains(&status)
            {
                names.extend(exercises.iter().cloned());
            }
        }
        self
    }

    /// Makes `week=` select from the exercises of these weeks.
    ///
    /// # Errors
    /// Fails if the filter names a week after the last one.
    pub fn with_weeks(
        mut self,
        exercises: &BTreeMap<u32, Vec<String>>,
    ) -> Result<Self, FilterError> {
        let last = exercises.keys().next_back().copied().unwrap_or(0);
        for condition in &mut self.conditions {
            let Condition::Week { weeks, names } = condition else {
                continue;
            };

            for range in weeks {
                if *range.end() > last {
                    return Err(no_such_week(*range.end(), last));
                }
                let in_range = exercises.range(range.clone()).flat_map(|(_, names)| names);
                names.extend(in_range.cloned());
            }
        }
        Ok(self)
    }

    /// Returns the matching exercises in course order, treating all of them as pending.
    pub fn select<'c>(&self, course: &'c Course) -> Vec<&'c Exercise> {
        let all = course.exercises().iter();
        all.filter(|it| self.matches(it, Status::Pending)).collect()
    }

    /// Returns the languages that the filter doesn't rule out.
    pub fn languages(&self) -> Vec<Language> {
        let mut languages: Vec<_> = Language::for_versions().collect();
        for condition in &self.conditions {
            match condition {
                Condition::Language(wanted, _) => {
                    languages.retain(|it| wanted.contains(&it.listed()))
                }
                Condition::Version(wanted) => languages.retain(|it| wanted.contains(it)),
                _ => {}
            }
        }
        languages
    }

    /// Returns whether the filter has `language=rust` or `kind=rust`, without alternatives.
    pub fn asks_for_rust(&self) -> bool {
        self.conditions.iter().any(|condition| match condition {
            Condition::Language(languages, _) => languages == &[Language::Rust],
            Condition::Kind(kinds) => kinds == &[Language::Rust.name()],
            _ => false,
        })
    }

    /// Returns whether an exercise matches all conditions.
    pub fn matches(&self, exercise: &Exercise, status: Status) -> bool {
        self.conditions
            .iter()
            .all(|condition| condition.matches(exercise, status))
    }
}

impl Condition {
    fn matches(&self, exercise: &Exercise, status: Status) -> bool {
        let overlaps = |requested_tags: &[String], tags: &[String]| {
            requested_tags
                .iter()
                .any(|requested| tags.iter().any(|tag| tag.eq_ignore_ascii_case(requested)))
        };

        match self {
            Self::Name(substring) => exercise.name.contains(substring.as_str()),
            Self::Search(text) => exercise
                .names_and_titles()
                .any(|name| name.to_lowercase().contains(text)),
            Self::Topic(topics) => topics.contains(&exercise.topic_index),
            Self::OneOf(names) | Self::Roadmap { names, .. } | Self::Week { names, .. } => {
                names.contains(&exercise.name)
            }
            Self::Difficulty(levels) => levels.contains(&exercise.difficulty),
            Self::Concept(concepts) => overlaps(concepts, &exercise.concepts),
            Self::Company(companies) => overlaps(companies, &exercise.companies),
            Self::Status { wanted, names } => {
                wanted.contains(&StatusFilter::Is(status)) || names.contains(&exercise.name)
            }
            Self::Kind(kinds) => kinds.contains(&exercise.kind.name()),
            Self::Version(languages) => languages.iter().any(|it| exercise.has_version(*it)),
            Self::Language(languages, stages) => {
                exercise
                    .versions()
                    .any(|it| languages.contains(&it.listed_language()))
                    || stages.contains(&exercise.name)
            }
        }
    }
}

/// Parses the filter `key=list`, where `list` has comma-separated values.
fn condition(key: &str, list: &str, course: &Course) -> Result<Condition, FilterError> {
    let values = distinct(list.split(',').map(str::trim));
    if values.iter().any(|value| value.is_empty()) {
        return Err(FilterError(format!(
            "the filter \"{key}={list}\" has no value after `=`"
        )));
    }

    match key {
        "topic" => {
            let topics = values.iter().map(|value| topic(value, course));
            topics.collect::<Result<_, _>>().map(Condition::Topic)
        }
        "section" => {
            let all_sections: Vec<_> = course.sections().map(|(_, section)| section).collect();
            let sections = choose(key, &values, &all_sections, |it| &it.id)?;
            let names = sections.into_iter().flat_map(|section| section.exercises());
            Ok(Condition::OneOf(names.cloned().collect()))
        }
        "difficulty" => {
            choose(key, &values, &Difficulty::ALL, |it| it.name()).map(Condition::Difficulty)
        }
        "status" => Ok(Condition::Status {
            wanted: choose(key, &values, &StatusFilter::ALL, |it| it.name())?,
            names: HashSet::new(),
        }),
        "week" => Ok(Condition::Week {
            weeks: values.into_iter().map(weeks).collect::<Result<_, _>>()?,
            names: HashSet::new(),
        }),
        "kind" => choose(key, &values, &KINDS, |it| it).map(Condition::Kind),
        "project" => {
            let projects = choose(key, &values, course.projects(), |it| &it.name)?;
            let stages = projects.iter().flat_map(|it| course.all_stages(&it.name));
            Ok(Condition::OneOf(stages.map(|it| it.name.clone()).collect()))
        }
        "language" => language_condition(key, &values, course),
        "version" => {
            let languages: Vec<_> = Language::for_versions().collect();
            choose(key, &values, &languages, |it| it.name()).map(Condition::Version)
        }
        "company" => {
            choose(key, &values, &COMPANIES.map(String::from), |it| it).map(Condition::Company)
        }
        "concept" => {
            let concepts: Vec<String> = course
                .exercises()
                .iter()
                .flat_map(|exercise| exercise.concepts.clone())
                .collect();
            choose(key, &values, &concepts, |it| it).map(Condition::Concept)
        }
        "roadmap" => roadmap_condition(key, &values, course),
        _ => Err(unknown("filter", key, KEYS)),
    }
}

fn language_condition(
    key: &str,
    values: &[&str],
    course: &Course,
) -> Result<Condition, FilterError> {
    let languages = choose(key, values, &Language::KNOWN, |it| it.name())?;

    // `language=go` has always included the projects that offer Go.
    let wants_go = languages.contains(&Language::Go);
    let stages = course
        .projects()
        .iter()
        .filter(|project| wants_go && project.languages.contains(&Language::Go))
        .flat_map(|project| course.stages(&project.name))
        .map(|stage| stage.name.clone())
        .collect();
    Ok(Condition::Language(languages, stages))
}

/// Builds the condition that selects the exercises on the named roadmaps, apart from the warm-up.
fn roadmap_condition(
    key: &str,
    values: &[&str],
    course: &Course,
) -> Result<Condition, FilterError> {
    let mut names = HashSet::new();
    let mut without_rust = Vec::new();

    for roadmap in choose(key, values, course.roadmaps(), |it| &it.name)? {
        let mut exercises = course.exercises_in_order(&roadmap.name);
        exercises.retain(|exercise| !course.is_warm_up(exercise));
        names.extend(exercises.iter().map(|exercise| exercise.name.clone()));

        let extra_exercises = course.exercises_without_rust(&roadmap.name);
        without_rust.extend(extra_exercises.iter().map(|exercise| exercise.name.clone()));
    }
    Ok(Condition::Roadmap {
        names,
        without_rust,
    })
}

/// Parses a week's number, or a range such as `5-6`.
fn weeks(value: &str) -> Result<RangeInclusive<u32>, FilterError> {
    let (first, last) = value.split_once('-').unwrap_or((value, value));
    match (first.parse(), last.parse()) {
        (Ok(first @ 1..), Ok(last)) if first <= last => Ok(first..=last),
        _ => Err(FilterError(format!(
            "there is no week \"{value}\"; give a number such as 5, or a range such as 5-6"
        ))),
    }
}

fn no_such_week(week: u32, last: u32) -> FilterError {
    FilterError(match last {
        0 => "your roadmap has no weeks; choose one that does with `backlings roadmap NAME`".into(),
        _ => format!("there is no week {week}; your roadmap ends with week {last}"),
    })
}

/// Removes repetitions, because some conditions have to search the whole course.
fn distinct<'a>(words: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    let mut seen = HashSet::new();
    words.filter(|word| seen.insert(*word)).collect()
}

fn name_substring(word: &str, course: &Course) -> Result<Condition, FilterError> {
    require_match(Condition::Name(word.to_string()), word, "name", course)
}

fn search_text(word: &str, course: &Course) -> Result<Condition, FilterError> {
    let condition = Condition::Search(word.to_lowercase());
    require_match(condition, word, "name, title or aliases", course)
}

/// Returns an error with a suggested name if a search term matches no exercise.
fn require_match(
    condition: Condition,
    word: &str,
    fields: &str,
    course: &Course,
) -> Result<Condition, FilterError> {
    let exercises = course.exercises();
    let matches = |exercise| condition.matches(exercise, Status::Pending);
    if (1..=names::MAX_SEARCH_BYTES).contains(&word.len()) && exercises.iter().any(matches) {
        return Ok(condition);
    }
    let hint = names::hint(word, course.exercise_names());
    Err(FilterError(format!(
        "no exercise has \"{word}\" in its {fields}{hint}"
    )))
}

/// Finds a topic's index by its id, number or directory name.
fn topic(value: &str, course: &Course) -> Result<usize, FilterError> {
    let topics = course.topics();
    let number = value.parse::<u32>().ok();
    let is_named =
        |topic: &Topic| topic.id == value || topic.dir() == value || Some(topic.number) == number;

    let index = topics.iter().position(is_named);
    index.ok_or_else(|| unknown("topic", value, topics.iter().map(|it| it.id.as_str())))
}

/// Splits a string at whitespace outside of double quotes, and removes the quotes.
fn split(text: &str) -> Vec<String> {
    let mut is_quoted = false;
    let words = text.split(|each: char| {
        is_quoted ^= each == '"';
        each.is_whitespace() && !is_quoted
    });
    let words = words.map(|word| word.replace('"', ""));
    words.filter(|word| !word.is_empty()).collect()
}

fn choose<T: Clone>(
    key: &str,
    values: &[&str],
    known: &[T],
    name: fn(&T) -> &str,
) -> Result<Vec<T>, FilterError> {
    let find = |value: &&str| match known.iter().find(|it| name(it).eq_ignore_ascii_case(value)) {
        Some(found) => Ok(found.clone()),
        None => Err(unknown(key, value, known.iter().map(name))),
    };
    values.iter().map(find).collect()
}

/// Explains a word that matches no exercise, but is a status or a filter's key.
fn meant_as_filter(word: &str) -> Option<FilterError> {
    let filter = if StatusFilter::ALL.iter().any(|it| it.name() == word) {
        format!("status={word}")
    } else {
        let is_meant = |key: &&str| [Some(word), word.strip_suffix('s')].contains(&Some(key));
        format!("{}=VALUE", KEYS.into_iter().find(is_meant)?)
    };
    Some(FilterError(format!(
        "no exercise matches \"{word}\"; to filter, write {filter}"
    )))
}

fn unknown<'a>(
    what: &str,
    value: &str,
    known: impl IntoIterator<Item = &'a str> + Clone,
) -> FilterError {
    const MAX_LISTED: usize = 24;
    let hint = names::hint(value, known.clone());
    let mut all: Vec<&str> = known.into_iter().collect();
    all.sort_unstable();
    all.dedup();
    let choices = if hint.is_empty() && all.len() <= MAX_LISTED {
        format!("; choose one of: {}", all.join(", "))
    } else {
        hint
    };
    FilterError(format!("there is no {what} \"{value}\"{choices}"))
}

/// Returns the error for filters that match no exercises.
pub fn no_match(filters: &[String]) -> UsageError {
    UsageError(format!(
        "no exercises match {}; an exercise must match every filter, so try removing one",
        filters.join(" ")
    ))
}

pub(crate) fn matches_any(filters: &[Filter], exercise: &Exercise) -> bool {
    let matches = |filter: &Filter| filter.matches(exercise, Status::Pending);
    filters.iter().any(matches)
}

impl Course {
    /// Parses a course file's filters, and skips those that `filter_errors` reports.
    pub(crate) fn valid_filters(&self, texts: &[String]) -> Vec<Filter> {
        let parse = |text: &String| Filter::from_course_file(text, self).ok();
        texts.iter().filter_map(parse).collect()
    }

    pub(crate) fn filter_errors(&self, place: &str, texts: &[String]) -> Vec<String> {
        let error = |text: &String| Filter::from_course_file(text, self).err();
        let errors = texts.iter().filter_map(error);
        errors.map(|error| format!("{place}: {error}")).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::{meant_as_filter, split};

    #[test]
    fn a_status_or_a_key_on_its_own_suggests_the_filter() {
        let message = |word| meant_as_filter(word).map(|error| error.0);

        assert!(message("started").unwrap().ends_with("status=started"));
        assert!(message("weeks").unwrap().ends_with("week=VALUE"));
        assert!(message("status").unwrap().ends_with("status=VALUE"));
        assert_eq!(message("weak"), None);
    }

    #[test]
    fn quoted_values_may_contain_spaces() {
        assert_eq!(
            split("topic=a  concept=\"hash tables\",graphs "),
            ["topic=a", "concept=hash tables,graphs"]
        );
        assert_eq!(split("  "), [""; 0]);
    }
}
