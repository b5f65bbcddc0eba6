//! The options and the questions with which a learner chooses a language.

use backlings_base::exit::{UsageError, bail_usage};
use backlings_course::{Course, Language};
use backlings_judge::Toolchain;
use backlings_progress::Languages;
use backlings_report::language::about_problems;
use backlings_study::problem_language;
use backlings_ui::{output, prompt};
use backlings_workspace::{Context, languages};
use clap_complete::engine::{ArgValueCandidates, CompletionCandidate};

use super::open::current_dir;
use super::options::CalendarFormat;

/// The value of `--problem-language` that declines a second language.
const NONE: &str = "none";

/// The language options of `init`, `roadmap` and `plan`.
#[derive(Debug, Default, clap::Args)]
pub struct LanguageOptions {
    /// Language that you write: rust, python or go, or several in order of preference, such as go,python
    #[arg(long, value_name = "NAME", add = candidates(&Language::KNOWN))]
    language: Option<String>,
    /// With --language go, the language of the exercises that don't exist in Go: python, rust or none
    /// [default: none]
    #[arg(long, value_name = "NAME", requires = "language", add = candidates(&[Language::Rust, Language::Python]))]
    problem_language: Option<String>,
}

fn candidates(languages: &'static [Language]) -> ArgValueCandidates {
    ArgValueCandidates::new(move || {
        let names = languages.iter().map(|language| language.name());
        names.map(CompletionCandidate::new).collect::<Vec<_>>()
    })
}

impl LanguageOptions {
    pub(crate) fn is_given(&self) -> bool {
        self.language.is_some()
    }

    /// Like [`Self::choice`] for an existing workspace, and says so if the learner cancels.
    pub(crate) fn ask(&self, context: &Context) -> anyhow::Result<Option<Languages>> {
        let current = context.store.progress().languages.base();
        let choice = self.choice(&context.course, Some(current))?;
        if choice.is_none() {
            output::lines(["Canceled. Nothing was changed."])?;
        }
        Ok(choice)
    }

    /// Returns the learner's choice, or `None` if they cancel. On a terminal, it asks for what the
    /// options leave open. Otherwise, the coding problems stay in `current`, and a new learner gets
    /// Rust only by asking for it.
    pub(crate) fn choice(
        &self,
        course: &Course,
        current: Option<Language>,
    ) -> anyhow::Result<Option<Languages>> {
        let available = languages::course_languages(course);
        let mut accepted = match &self.language {
            Some(names) => find_languages(names, &available)?,
            None => match ask_language(course, available)? {
                Some(language) => vec![language],
                None => return Ok(None),
            },
        };
        let project_language = accepted[0];

        let second_language = match self.second_language(course, &accepted, current)? {
            SecondLanguage::Chosen(language) => Some(language),
            SecondLanguage::Declined => None,
            SecondLanguage::Canceled => return Ok(None),
        };
        if second_language.is_some() {
            // The second language is for the coding problems, so nothing may rank above it for those.
            accepted.retain(|it| !it.can_be_base());
        }

        accepted.extend(second_language);
        accepted.dedup();
        Ok(Some(Languages::new(&accepted, project_language)))
    }

    /// Decides on the language for the exercises that don't exist in the `accepted` ones.
    fn second_language(
        &self,
        course: &Course,
        accepted: &[Language],
        current: Option<Language>,
    ) -> anyhow::Result<SecondLanguage> {
        let first = accepted[0];
        let mut candidates = languages::base_languages(course);
        // Rust is offered last.
        candidates.sort_by_key(|it| it.is_rust());

        if let Some(name) = &self.problem_language {
            if name.eq_ignore_ascii_case(NONE) {
                return Ok(SecondLanguage::Declined);
            }
            if accepted.len() > 1 {
                bail_usage!("`--language` already has a list, so leave out `--problem-language`");
            }
            return Ok(SecondLanguage::Chosen(languages::find(name, &candidates)?));
        }

        let has_second = accepted.len() > 1;
        let first_is_enough = candidates.contains(&first) || has_problems(course, first);
        if has_second || first_is_enough {
            return Ok(SecondLanguage::Declined);
        }
        if let Some(current) = current
            && !prompt::possible()
        {
            return Ok(SecondLanguage::Chosen(current));
        }
        if let [only] = candidates[..] {
            return Ok(SecondLanguage::Chosen(only));
        }

        let rows = second_languages(course, first, &candidates);
        let Some(index) = pick("And for the other exercises?", &rows)? else {
            return Ok(SecondLanguage::Canceled);
        };
        // The row after the languages declines them.
        Ok(match candidates.get(index) {
            Some(&language) => SecondLanguage::Chosen(language),
            None => SecondLanguage::Declined,
        })
    }
}

enum SecondLanguage {
    Chosen(Language),
    Declined,
    Canceled,
}

/// Saves the languages and says what changed.
pub(crate) fn switch(
    context: &mut Context,
    choice: Languages,
    format: CalendarFormat,
) -> anyhow::Result<()> {
    let old_language = context.store.progress().languages.base();
    // Either result is a sentence about the coding problems.
    let (Ok(sentence) | Err(sentence)) = about_problems(&context.course, &choice);
    let mut sentences = vec![sentence];
    if choice.base() != old_language {
        sentences.push(format!(
            "Your passes still count, and your {old_language} code is kept."
        ));
    }

    let notes = languages::choose(context, choice)?;
    sentences.extend(notes);

    let message = sentences.join(" ");
    match format {
        CalendarFormat::Text => {
            output::lines([output::paragraph(&message), vec![String::new()]].concat())?
        }
        CalendarFormat::Json | CalendarFormat::Ics => output::note(message),
    }
    Ok(())
}

/// Asks for the learner's first language. Rust comes last unless its toolchain works.
fn ask_language(course: &Course, mut all: Vec<Language>) -> anyhow::Result<Option<Language>> {
    let has_rust = Toolchain::find(&current_dir()?).is_ok();
    let is_missing = |language: &Language| language.is_rust() && !has_rust;
    all.sort_by_key(is_missing);

    let mut rows = Vec::new();
    for language in &all {
        let mut row = describe(course, *language);
        if is_missing(language) {
            row += "; install or update Rust first";
        }
        rows.push(row);
    }

    let picked = pick("Which language?", &rows)?;
    Ok(picked.map(|index| all[index]))
}

/// Parses a list such as `go,python`. The result has at least one language, and no duplicates.
fn find_languages(names: &str, known: &[Language]) -> Result<Vec<Language>, UsageError> {
    let mut languages = Vec::new();
    for name in names.split(',') {
        let language = languages::find(name.trim(), known)?;
        if !languages.contains(&language) {
            languages.push(language);
        }
    }
    Ok(languages)
}

/// Picks the first row without asking if there is no other row, or no terminal.
fn pick(question: &str, rows: &[String]) -> std::io::Result<Option<usize>> {
    if rows.len() < 2 || !prompt::possible() {
        return Ok(Some(0));
    }
    prompt::pick(question, rows)
}

/// Returns whether a learner who writes only `language` has coding problems.
fn has_problems(course: &Course, language: Language) -> bool {
    problem_language(course, &Languages::new(&[language], language)).is_some()
}

/// Says what a language is available for.
fn describe(course: &Course, language: Language) -> String {
    let scope = match coverage(course, &[language]) {
        100 => "the whole course".into(),
        percent => format!("{percent}% of the course"),
    };
    let next = if has_problems(course, language) {
        ""
    } else {
        "; you can add a second language"
    };
    format!("{language:<6}  {scope}{next}")
}

/// Says what each of the `others` adds to `first`, and then what declining them leaves out.
fn second_languages(course: &Course, first: Language, others: &[Language]) -> Vec<String> {
    let own = coverage(course, &[first]);
    let rows = others.iter().map(|other| {
        let added = coverage(course, &[first, *other]) - own;
        format!("{other:<6}  adds {added}% of the course")
    });
    let rest = 100 - own;
    let none = format!("None    leaves out {rest}%, including the coding problems");
    rows.chain([none]).collect()
}

/// Returns the percentage of the exercises that a learner with these languages can do, rounded down.
/// A count would compete with the roadmap's total of steps.
fn coverage(course: &Course, accepted: &[Language]) -> usize {
    let exercises = course.exercises();
    let versions = exercises.iter().filter_map(|it| it.pick_version(accepted));
    100 * versions.count() / exercises.len().max(1)
}
