//! The options and the questions with which a learner chooses a language.

use backlings_course::{Course, Language};
use backlings_ui::prompt;
use backlings_workspace::{LanguageChoice, find_language};
use clap_complete::engine::{ArgValueCandidates, CompletionCandidate};

/// The language options of `init` and `plan`.
#[derive(Debug, Default, clap::Args)]
pub struct LanguageOptions {
    /// Language of the coding problems, the mock interviews and the project: rust, python or go
    #[arg(long, value_name = "NAME", add = candidates(&Language::KNOWN))]
    language: Option<String>,
    /// With --language go, the language of the coding problems: rust or python
    #[arg(long, value_name = "NAME", requires = "language", add = candidates(&Language::FOR_EXERCISES))]
    problem_language: Option<String>,
}

fn candidates(languages: &'static [Language]) -> ArgValueCandidates {
    ArgValueCandidates::new(move || {
        Vec::from_iter(
            languages
                .iter()
                .map(|it| CompletionCandidate::new(it.name())),
        )
    })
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
        let (all, languages) = (
            LanguageChoice::all(course),
            LanguageChoice::for_problems(course),
        );
        let project = match &self.language {
            Some(name) => find_language(name, &all)?,
            None => {
                let rows = all.iter().map(|it| describe(*it, &languages));
                match pick("Which language?", &Vec::from_iter(rows))? {
                    Some(index) => all[index],
                    None => return Ok(None),
                }
            }
        };
        let problems = match &self.problem_language {
            Some(name) => Some(find_language(name, &languages)?),
            None if languages.contains(&project) => Some(project),
            None if !prompt::possible() => Some(current),
            None => {
                let rows = Vec::from_iter(languages.iter().map(Language::to_string));
                pick("And for the coding problems?", &rows)?.map(|index| languages[index])
            }
        };
        Ok(problems.map(|problems| LanguageChoice { problems, project }))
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
fn describe(language: Language, for_problems: &[Language]) -> String {
    let scope = if language.is_rust() {
        "all exercises"
    } else if for_problems.contains(&language) {
        "coding problems, mock interviews and the project"
    } else {
        "the project"
    };
    format!("{language:<6}  {scope}")
}
