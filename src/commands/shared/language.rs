//! The options and the questions with which a learner chooses a language.

use backlings_base::text::capitalized;
use backlings_course::{Course, Language, unknown};
use backlings_ui::prompt;
use backlings_workspace::{LanguageChoice, find_language};
use clap_complete::engine::{ArgValueCandidates, CompletionCandidate};

/// The language options of `init` and `plan`.
#[derive(Debug, Default, clap::Args)]
pub struct LanguageOptions {
    /// Language of the coding problems, the mock interviews and the project: rust, python or go
    #[arg(long, value_name = "NAME", add = candidates(&["rust", "python", "go"]))]
    language: Option<String>,
    /// With --language go, the language of the coding problems: rust or python
    #[arg(long, value_name = "NAME", requires = "language", add = candidates(&["rust", "python"]))]
    problem_language: Option<String>,
}

fn candidates(names: &'static [&str]) -> ArgValueCandidates {
    ArgValueCandidates::new(move || Vec::from_iter(names.iter().map(CompletionCandidate::new)))
}

impl LanguageOptions {
    pub(crate) fn is_given(&self) -> bool {
        self.language.is_some()
    }

    /// Returns the learner's choice, or `None` if they cancel. On a terminal, it asks for what the
    /// options leave open. Otherwise, the coding problems stay in `current`.
    pub(crate) fn choice(
        &self,
        course: &Course,
        current: Language,
    ) -> anyhow::Result<Option<LanguageChoice>> {
        let (names, languages) = (
            LanguageChoice::names(course),
            LanguageChoice::for_problems(course),
        );
        let project = match &self.language {
            Some(name) => match names.iter().find(|it| it.eq_ignore_ascii_case(name)) {
                Some(known) => *known,
                None => return Err(unknown("language", name, names).into()),
            },
            None => {
                let rows = names.iter().map(|name| describe(name, &languages));
                match pick("Which language?", &Vec::from_iter(rows))? {
                    Some(index) => names[index],
                    None => return Ok(None),
                }
            }
        };
        let problems = match (&self.problem_language, find_language(project, &languages)) {
            (Some(name), _) => Some(find_language(name, &languages)?),
            (None, Ok(language)) => Some(language),
            (None, Err(_)) if !prompt::possible() => Some(current),
            (None, Err(_)) => {
                let rows = Vec::from_iter(languages.iter().map(Language::to_string));
                pick("And for the coding problems?", &rows)?.map(|index| languages[index])
            }
        };
        Ok(problems.map(|problems| LanguageChoice {
            problems,
            project: project.into(),
        }))
    }
}

/// Picks the first row without asking if there is no other row, or no terminal.
fn pick(question: &str, rows: &[String]) -> std::io::Result<Option<usize>> {
    if rows.len() < 2 || !prompt::possible() {
        return Ok(Some(0));
    }
    prompt::pick(question, rows)
}

/// Says what a language is available for.
fn describe(name: &str, for_problems: &[Language]) -> String {
    let scope = match find_language(name, for_problems) {
        Ok(Language::Rust) => "all exercises",
        Ok(Language::Python) => "coding problems, mock interviews and the project",
        Err(_) => "the project",
    };
    format!("{:<6}  {scope}", capitalized(name))
}
