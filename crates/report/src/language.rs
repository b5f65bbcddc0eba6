//! Says which languages a roadmap or an exercise is in, and how to switch.

use std::collections::BTreeSet;

use backlings_base::text::count;
use backlings_course::{Course, Exercise, Language};
use backlings_progress::{Languages, Progress};
use backlings_study::problem_language;
use backlings_study::{Optional, is_optional, why_optional};
use backlings_workspace::{Context, languages};

/// Returns the number of exercises in which the learner writes Rust.
pub(crate) fn count_rust<'c>(exercises: impl IntoIterator<Item = &'c Exercise>) -> usize {
    exercises
        .into_iter()
        .filter(|it| it.needs().writes_rust())
        .count()
}

/// Returns a base language other than `own` that the course has exercises in.
pub(crate) fn alternative_to(course: &Course, own: Language) -> Option<Language> {
    languages::base_languages(course)
        .into_iter()
        .find(|it| *it != own)
}

/// Names the languages that some exercises exist in, such as "Rust or Python".
pub(crate) fn offered_in(exercises: &[&Exercise]) -> String {
    let languages: BTreeSet<_> = exercises
        .iter()
        .flat_map(|exercise| exercise.languages())
        .collect();
    let names: Vec<String> = languages.iter().map(Language::to_string).collect();
    names.join(" or ")
}

/// Describes a roadmap's languages. Returns `None` if there is nothing to choose.
pub fn roadmap_note(context: &Context, roadmap: &str) -> Option<String> {
    let progress = context.store.progress();
    let course = &context.course;
    let (optional, required): (Vec<_>, Vec<_>) =
        backlings_study::offered_exercises(course, progress, roadmap)
            .into_iter()
            .filter(|it| why_optional(progress, it) != Some(Optional::ExtraStage))
            .partition(|it| is_optional(progress, it));

    // Rust is the only language that every course has exercises in.
    let alternative = alternative_to(course, Language::Rust);
    if alternative.is_none() && optional.is_empty() {
        return None;
    }

    let mut sentences = Vec::new();
    let accepted = progress.languages.accepted();
    if accepted != [Language::Rust] {
        let names: Vec<String> = accepted.iter().map(Language::to_string).collect();
        sentences.push(format!(
            "The exercises are in {}.",
            names.join(", or else in ")
        ));
    }

    sentences.extend(rust_note(context, &required, alternative));
    sentences.extend(left_out(accepted, &optional));
    sentences.extend(new_versions_offer(context));
    Some(sentences.join(" "))
}

/// Says how many of the `required` exercises need Rust, if the learner has a way to write less of it.
fn rust_note(
    context: &Context,
    required: &[&Exercise],
    alternative: Option<Language>,
) -> Option<String> {
    let languages = &context.store.progress().languages;
    let in_rust = count_rust(required.iter().copied());
    let need = format!("Rust is needed for {in_rust} of this roadmap's exercises");

    if languages.base() == Language::Rust
        && let Some(alternative) = alternative
    {
        let switchable = required
            .iter()
            .filter(|it| it.needs().writes == Some(Language::Rust) && it.has_version(alternative))
            .count();
        let purpose = match switchable {
            0 => format!("To switch to {alternative}"),
            number => format!("To write {number} of those in {alternative}"),
        };

        // The alternative replaces the base language, which comes last.
        let order = languages.for_interviews();
        let command = command_to_add(&order[..order.len() - 1], alternative);
        return Some(format!("{need}. {purpose}, run `{command}`."));
    }

    let is_rust_a_fallback = languages.accepted()[1..].contains(&Language::Rust);
    if is_rust_a_fallback {
        return Some(format!(
            "{need}, which `backlings roadmap --no-rust` makes optional."
        ));
    }
    None
}

/// Offers the versions in a language to a learner who chose it before there were any.
pub fn new_versions_offer(context: &Context) -> Option<String> {
    let languages = &context.store.progress().languages;
    let language = languages.held_back()?;
    let exercises = context.course.exercises().iter();
    let new = exercises.filter(|it| languages.holds_back(it)).count();
    (new > 0).then(|| {
        format!(
            "You can now do {} in Go 1.25 or later. To switch, run `{}`. Work that you have \
             started stays in its language, and weeks that you have finished may gain exercises.",
            count(new, "more exercise"),
            command_to_add(languages.accepted(), language)
        )
    })
}

/// Says which language the coding problems are in or, as an error, how to get some.
pub fn about_problems(course: &Course, languages: &Languages) -> Result<String, String> {
    let base = languages.base();
    match problem_language(course, languages) {
        Some(first) if first == base => Ok(format!("The coding problems are in {base}.")),
        Some(first) => Ok(format!(
            "The coding problems are in {first}, or else in {base}."
        )),
        None => {
            let added = languages
                .held_back()
                .or(languages::base_languages(course).pop());
            let command = command_to_add(languages.accepted(), added.unwrap_or_default());
            Err(format!(
                "You have no coding problems in {base}. To add some, run `{command}`."
            ))
        }
    }
}

/// Says what the learner's languages leave out, and what each other language would add.
fn left_out(accepted: &[Language], optional: &[&Exercise]) -> Option<String> {
    if optional.is_empty() {
        return None;
    }

    let mut text = format!(
        "That leaves out {} in {}, whose chapters you read instead.",
        count(optional.len(), "exercise"),
        offered_in(optional)
    );
    for language in Language::KNOWN.into_iter().rev() {
        let number = optional
            .iter()
            .filter(|exercise| exercise.has_version(language))
            .count();
        if number == 0 {
            continue;
        }

        let added = if number == optional.len() {
            "them all".into()
        } else {
            format!("{number} of them")
        };
        text += &format!(" `{}` adds {added}.", command_to_add(accepted, language));
    }
    Some(text)
}

/// Returns the command that appends a language to `accepted`.
fn command_to_add(accepted: &[Language], language: Language) -> String {
    if language.is_rust() {
        return "backlings roadmap --rust".into();
    }

    let mut names: Vec<_> = accepted.iter().map(|it| it.name()).collect();
    if !accepted.contains(&language) {
        names.push(language.name());
    }
    format!("backlings roadmap --language {}", names.join(","))
}

/// Returns the mark for an exercise that isn't in one of the learner's main languages.
pub fn language_mark(progress: &Progress, exercise: &Exercise) -> Option<String> {
    if backlings_study::why_optional(progress, exercise) == Some(Optional::OtherLanguage) {
        return Some(format!("optional, in {}", offered_in(&[exercise])));
    }
    backlings_study::other_language(progress, exercise).map(|it| format!("in {it}"))
}
