//! Provided: parses stories, checks their structure and gives advice.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use learner_files::{Layout, note};
use toml::Value;
use toml::de::{DeTable, DeValue};

const PARTS: [&str; 4] = ["situation", "task", "actions", "result"];
const RUBRIC: [&str; 5] = ["context", "ownership", "reasoning", "result", "reflection"];
const LAYOUT: Layout = Layout(&[
    ("bank", "note story:story"),
    (
        "story",
        "title questions principles situation task actions result learned mistake metric:metric \
         self_score",
    ),
    ("metric", "before after unit"),
]);
/// Anything shorter, such as "n/a", is a placeholder rather than a sentence.
const MIN_WORDS: usize = 3;
const WORDS_PER_MINUTE: usize = 140;

/// A failure or a piece of advice, and the line that it refers to.
pub struct Finding {
    file: &'static str,
    line: usize,
    message: String,
}

pub type Check = Result<(), Finding>;

impl Finding {
    pub fn new(file: &'static str, line: usize, message: String) -> Self {
        Self {
            file,
            line,
            message,
        }
    }

    /// Fails the test. `panic!` would report a line of this file, so this prints the same report
    /// with the line of the TOML file, and then unwinds without calling the panic hook.
    pub fn fail(self) -> ! {
        eprintln!(
            "thread '{}' panicked at {}:{}:1:\n{}",
            std::thread::current().name().unwrap_or_default(),
            Path::new(file!()).with_file_name(self.file).display(),
            self.line,
            self.message
        );
        std::panic::resume_unwind(Box::new(self.message))
    }

    /// Reports an unfinished step in the same words as `todo!`.
    pub fn todo(mut self) -> ! {
        self.message = format!("not yet implemented: {}", self.message);
        self.fail()
    }
}

/// Returns the finding for the first story that has one, and adds the lines of the others.
fn first_finding(stories: &[Story], check: impl Fn(&Story) -> Check) -> Option<Finding> {
    let mut findings = stories.iter().filter_map(|story| check(story).err());
    let mut first = findings.next()?;
    let lines: Vec<String> = findings.map(|other| other.line.to_string()).collect();
    if !lines.is_empty() {
        let noun = if lines.len() == 1 { "line" } else { "lines" };
        first.message += &format!(" Also check {noun} {}.", lines.join(", "));
    }
    Some(first)
}

/// Fails the test unless every story passes the check.
pub fn require(stories: &[Story], check: impl Fn(&Story) -> Check) {
    if let Some(finding) = first_finding(stories, check) {
        finding.fail();
    }
}

/// Shows one note, without failing the test, unless every story passes the check.
pub fn advise(stories: &[Story], check: impl Fn(&Story) -> Check) {
    if let Some(Finding { line, message, .. }) = first_finding(stories, check) {
        note(&format!("Advice for line {line}: {message}"));
    }
}

/// Returns the `[[story]]` tables of a file if `is_bank` is set, and otherwise its only story.
pub fn read(file: &'static str, text: &str, is_bank: bool) -> Vec<Story> {
    let newlines = Vec::from_iter(text.match_indices('\n').map(|(offset, _)| offset));
    let line_at = |offset: usize| newlines.partition_point(|newline| *newline < offset) + 1;
    let invalid = |error: toml::de::Error| -> ! {
        let message = format!(
            "This line isn't valid TOML: {}. {}",
            error.message(),
            syntax_advice(&error, text)
        );
        let line = error.span().map_or(1, |span| line_at(span.start));
        Finding::new(file, line, message).fail()
    };
    let values = Value::Table(text.parse().unwrap_or_else(|error| invalid(error)));
    let kind = if is_bank { "bank" } else { "story" };
    LAYOUT.note_unknown_keys(file, kind, &values, Value::as_array, Value::as_table);
    let spans = DeTable::parse(text).unwrap_or_else(|error| invalid(error));
    let spans = DeValue::Table(spans.into_inner());
    let story = |name: String, line: usize, fields: &Value, spans: &DeValue| Story {
        file,
        name,
        line,
        fields: fields.clone(),
        sequences: OnceCell::new(),
        lines: (spans.as_table().into_iter().flatten())
            .map(|(key, _)| (key.get_ref().to_string(), line_at(key.span().start)))
            .collect(),
    };
    if !is_bank {
        let first = text.lines().position(|line| !line.starts_with('#'));
        let line = first.unwrap_or(0) + 1;
        return vec![story("Your story".into(), line, &values, &spans)];
    }
    let (Some(values), Some(spans)) = (values.get("story"), spans.get("story")) else {
        return Vec::new();
    };
    let (Some(values), Some(spans)) = (values.as_array(), spans.get_ref().as_array()) else {
        let message = "Start each story with `[[story]]`, in double brackets.".into();
        Finding::new(file, line_at(spans.span().start), message).fail()
    };
    (1..)
        .zip(values.iter().zip(spans.iter()))
        .map(|(number, (fields, spans))| {
            let title = fields.get("title").and_then(Value::as_str);
            let name = match words_of(title.unwrap_or_default()).join(" ") {
                title if title.is_empty() => format!("Story {number}"),
                title => format!("Story {number} (\"{title}\")"),
            };
            story(name, line_at(spans.span().start), fields, spans.get_ref())
        })
        .collect()
}

fn syntax_advice(error: &toml::de::Error, text: &str) -> &'static str {
    let rest = error.span().and_then(|span| text.get(span.start..));
    let mentions = |word| error.message().contains(word);
    if mentions("escape") || mentions("unicode") {
        "A backslash starts an escape sequence, so write each one twice, as in C:\\\\Users."
    } else if mentions("duplicate") {
        "A story can have each key only once. In a bank, start each story with `[[story]]`."
    } else if rest.is_some_and(|rest| rest.starts_with(['“', '”', '‘', '’'])) {
        "Put straight quotation marks (\") around the text instead of curly ones."
    } else if mentions("comma") {
        "Put commas between a list's items, and triple quotes around any with quotation marks."
    } else {
        "Text that contains quotation marks or line breaks needs triple quotes (\"\"\") around it."
    }
}

fn words_of(text: &str) -> Vec<&str> {
    text.split_whitespace().collect()
}

pub struct Story {
    file: &'static str,
    pub name: String,
    pub line: usize,
    fields: Value,
    /// The line of each field.
    lines: BTreeMap<String, usize>,
    /// The story's four-word sequences.
    sequences: OnceCell<BTreeSet<String>>,
}

impl Story {
    /// Returns a finding at the field's line, or at the story's if the field is missing.
    pub fn finding(&self, key: &str, problem: &str) -> Finding {
        let line = self.lines.get(key).copied().unwrap_or(self.line);
        Finding::new(self.file, line, format!("{} {problem}", self.name))
    }

    pub fn ensure(&self, holds: bool, key: &str, problem: &str) -> Check {
        if holds {
            Ok(())
        } else {
            Err(self.finding(key, problem))
        }
    }

    /// Returns the non-blank strings of a field, which may be one string or a list.
    pub fn texts(&self, key: &str) -> Vec<&str> {
        let values = match self.fields.get(key) {
            Some(Value::Array(items)) => items.iter().collect(),
            value => Vec::from_iter(value),
        };
        if let Some(other) = values.iter().find(|value| !value.is_str()) {
            let Finding {
                file,
                line,
                message,
            } = self.finding(key, "has a value that the tests ignore");
            note(&format!(
                "{file}:{line}: {message}, because it isn't text in quotes: {other}"
            ));
        }
        let texts = values.into_iter().filter_map(Value::as_str).map(str::trim);
        texts.filter(|text| !text.is_empty()).collect()
    }

    /// Returns a field's words in lowercase, without surrounding punctuation.
    fn words(&self, key: &str) -> Vec<String> {
        (self.texts(key).into_iter().flat_map(words_of))
            .map(|word| word.trim_matches(|c: char| !c.is_alphanumeric()))
            .map(str::to_lowercase)
            .collect()
    }

    fn all_words(&self) -> Vec<String> {
        PARTS.map(|part| self.words(part)).concat()
    }

    pub fn has_sentence(&self, key: &str) -> bool {
        let words = self.words(key);
        words.iter().filter(|word| !word.is_empty()).count() >= MIN_WORDS
    }

    pub fn is_started(&self) -> bool {
        PARTS.iter().any(|part| !self.texts(part).is_empty())
    }

    pub fn is_complete(&self) -> bool {
        self.check_parts().is_ok()
    }

    pub fn check_parts(&self) -> Check {
        let missing = Vec::from_iter(PARTS.into_iter().filter(|part| !self.has_sentence(part)));
        let Some(first) = missing.first() else {
            return Ok(());
        };
        let problem = format!(
            "is missing part of STAR. Write a sentence of at least {MIN_WORDS} words for `{}`.",
            missing.join("`, `")
        );
        Err(self.finding(first, &problem))
    }

    /// Returns at most one piece of advice about the length of the story or of its actions.
    pub fn check_length(&self) -> Check {
        let (all, actions) = (self.all_words().len(), self.words("actions").len());
        let seconds = all * 60 / WORDS_PER_MINUTE;
        let advice = match all {
            ..210 => "You have time to say more about what you did and why.",
            421.. => "Cut it to about 280 words, and save the details for follow-up questions.",
            _ => {
                let problem = format!(
                    "spends {actions} of its {all} words on the actions. Aim for more than half."
                );
                return self.ensure(2 * actions > all, "actions", &problem);
            }
        };
        let problem = format!("has {all} words, about {seconds} seconds of speech. {advice}");
        Err(self.finding("situation", &problem))
    }

    /// Detects filler by counting words. It says nothing about the quality of the story.
    pub fn check_repetition(&self) -> Check {
        let words = self.all_words();
        let (all, distinct) = (words.len(), BTreeSet::from_iter(words).len());
        self.ensure(
            distinct >= 50 || 3 * distinct >= all,
            "actions",
            &format!("repeats itself: it has only {distinct} different words among {all}."),
        )?;
        PARTS.iter().try_for_each(|part| self.check_filler(part))
    }

    /// Rejects a field in which a single word is more than half of all the words.
    pub fn check_filler(&self, key: &str) -> Check {
        let words = self.words(key);
        for word in words.iter().filter(|word| !word.is_empty()) {
            let (count, all) = (words.iter().filter(|it| *it == word).count(), words.len());
            if count > 1 && 2 * count > all {
                let problem =
                    format!("repeats \"{word}\" in {count} of the {all} words of `{key}`.");
                return Err(self.finding(key, &problem));
            }
        }
        Ok(())
    }

    /// Checks the format of the optional self-assessment. A low score never fails.
    pub fn check_self_score(&self) -> Check {
        let Some(scores) = self.fields.get("self_score") else {
            return Ok(());
        };
        let invalid = |what: String| {
            let problem = format!(
                "has {what}. Give 0, 1 or 2 points for any of these criteria: {}.",
                RUBRIC.join(", ")
            );
            self.finding("self_score", &problem)
        };
        let table = scores.as_table();
        let table = table.ok_or_else(|| invalid(format!("`self_score = {scores}`")))?;
        for (criterion, score) in table {
            if !RUBRIC.contains(&criterion.as_str()) || !matches!(score.as_integer(), Some(0..=2)) {
                return Err(invalid(format!("`{criterion} = {score}` in `self_score`")));
            }
        }
        Ok(())
    }

    /// Counts "I" and "we" in the actions, including contractions.
    fn pronouns(&self) -> [usize; 2] {
        let words = self.words("actions");
        ["i", "we"].map(|pronoun| {
            let parts = words.iter().flat_map(|it| it.split(['\'', '’', '—', '–']));
            parts.filter(|part| *part == pronoun).count()
        })
    }

    pub fn check_own_actions(&self) -> Check {
        let [i, we] = self.pronouns();
        let problem = "says \"we\" in the actions, but never \"I\". Say what you did yourself.";
        self.ensure(i > 0 || we == 0, "actions", problem)
    }

    pub fn check_mostly_own_actions(&self) -> Check {
        let [i, we] = self.pronouns();
        let problem = format!(
            "has {i} \"I\" and {we} \"we\" in the actions. Make it clear which steps were yours."
        );
        self.ensure(i > we, "actions", &problem)
    }

    /// Returns the metric, unless it is missing or unchanged from the template.
    pub fn metric(&self) -> Option<&Value> {
        let template = Value::Table("before = 0\nafter = 0\nunit = ''".parse().unwrap());
        let metric = self.fields.get("metric");
        metric.filter(|metric| **metric != template)
    }

    /// Returns those of the metric's two values that the story doesn't mention, with their unit.
    fn unmentioned_values(&self) -> Result<Vec<String>, Finding> {
        let Some(metric) = self.metric() else {
            return Ok(Vec::new());
        };
        let number = |key| match metric.get(key)? {
            Value::Integer(number) => Some(*number as f64),
            value => value.as_float().filter(|number| number.is_finite()),
        };
        let unit = metric.get("unit").and_then(Value::as_str).map(str::trim);
        match (number("before"), number("after"), unit) {
            (Some(before), Some(after), Some(unit)) if before != after && !unit.is_empty() => {
                let text = PARTS.map(|part| self.texts(part).join(" ")).join(" ");
                let values = [before, after].into_iter();
                Ok(values
                    .filter(|value| !mentions(&text, value.abs(), unit))
                    .map(|value| format!("{value} {unit}"))
                    .collect())
            }
            _ => Err(self.finding(
                "metric",
                "needs two different numbers and a unit in its metric, as in \
                 `metric = { before = 4000, after = 300, unit = \"ms\" }`.",
            )),
        }
    }

    pub fn check_metric(&self) -> Check {
        let missing = self.unmentioned_values()?;
        let problem = format!(
            "has a metric, but mentions neither {}. State the change in the result.",
            missing.join(" nor ")
        );
        self.ensure(missing.len() < 2, "result", &problem)
    }

    pub fn check_both_values(&self) -> Check {
        let missing = self.unmentioned_values()?;
        let problem = format!(
            "doesn't seem to mention {}. Give the value both before and after your change.",
            missing.join(" or ")
        );
        self.ensure(missing.is_empty(), "result", &problem)
    }

    /// Rejects a story if more than half of its four-word sequences also appear in `other`.
    pub fn check_differs(&self, other: &Self, name: &str) -> Check {
        let [own, others] = [self, other].map(|story| {
            story.sequences.get_or_init(|| {
                story
                    .all_words()
                    .windows(4)
                    .map(|words| words.join(" "))
                    .collect()
            })
        });
        self.ensure(
            own.intersection(others).count() <= own.len() / 2,
            "situation",
            &format!("shares most of its text with {name}. Describe a different event."),
        )
    }
}

/// Returns whether the text has a number within 5% of `value`, in `unit` or converted from another.
fn mentions(text: &str, value: f64, unit: &str) -> bool {
    let is_close = |said: f64, value: f64| (said - value).abs() <= 0.05 * value;
    let unit_scale = tokens(unit).first().map_or(&[][..], |unit| scales(unit));
    let tokens = tokens(text);
    (0..tokens.len()).any(|at| {
        numbers(&tokens[at..]).into_iter().any(|said| {
            // In "from 4 to 0.3 seconds", the unit of 4 is three tokens away.
            let units = tokens[at + 1..].iter().take(3);
            let mut converted = units.flat_map(|it| scales(it)).map(|scale| said * scale);
            is_close(said, value)
                || converted.any(|said| {
                    let mut scales = unit_scale.iter().chain(&[1.0]);
                    scales.any(|scale| is_close(said, value * scale))
                })
        })
    })
}

/// Splits text into lowercase words and numbers: "$6,500/month" becomes "6500" and "month".
fn tokens(text: &str) -> Vec<String> {
    let chars: Vec<char> = text.to_lowercase().replace(',', "").chars().collect();
    let class = |c: &char| (c.is_ascii_digit() || *c == '.', c.is_alphabetic());
    let runs = chars.chunk_by(|a, b| class(a) == class(b));
    runs.filter(|run| run.iter().any(|c| c.is_alphanumeric()))
        .map(|run| String::from_iter(run).trim_end_matches('.').to_string())
        .collect()
}

/// Returns the numbers that the tokens may start with, written in digits or in words.
fn numbers(tokens: &[String]) -> Vec<f64> {
    const SMALL: &str = "zero one two three four five six seven eight nine ten eleven twelve \
                         thirteen fourteen fifteen sixteen seventeen eighteen nineteen";
    const TENS: &str = "twenty thirty forty fifty sixty seventy eighty ninety";
    let index = |names: &str, at: usize| {
        let token = tokens.get(at)?;
        let index = names.split(' ').position(|name| name == token)?;
        Some(index as f64)
    };
    if let Some(tens) = index(TENS, 0).map(|index| 20.0 + 10.0 * index) {
        return vec![tens, tens + index(SMALL, 1).unwrap_or(0.0)];
    }
    match tokens[0].as_str() {
        "no" | "none" => vec![0.0],
        "half" => vec![0.5],
        "a" | "an" if tokens.get(1).is_some_and(|it| !scales(it).is_empty()) => vec![1.0],
        token if token.starts_with(char::is_alphabetic) => Vec::from_iter(index(SMALL, 0)),
        token => Vec::from_iter(token.parse().ok()),
    }
}

/// Returns the possible sizes of a unit in seconds or bytes, or as a plain factor.
fn scales(unit: &str) -> &'static [f64] {
    let singular = unit.strip_suffix('s').filter(|it| it.chars().count() > 1);
    match singular.unwrap_or(unit) {
        "us" | "µs" | "microsecond" => &[1e-6],
        "ms" | "millisecond" => &[1e-3],
        "s" | "sec" | "second" => &[1.0],
        "min" | "minute" => &[60.0],
        "h" | "hr" | "hour" => &[3600.0],
        "day" => &[86_400.0],
        "week" => &[604_800.0],
        "month" => &[2_592_000.0],
        "hundred" => &[100.0],
        "k" | "thousand" | "kb" | "kib" | "kilobyte" => &[1e3],
        "m" => &[60.0, 1e6],
        "million" | "mb" | "mib" | "megabyte" => &[1e6],
        "billion" | "gb" | "gib" | "gigabyte" => &[1e9],
        "tb" | "tib" | "terabyte" => &[1e12],
        _ => &[],
    }
}
