//! `backlings placement`: a multiple-choice test that suggests which sections to skip.

use backlings_base::exit::{Exit, bail_usage};
use backlings_base::text::{self, count};
use backlings_course::{Question, Subject};
use backlings_study::placement::{Score, answers, score};
use backlings_ui::output::{self, paragraph};
use backlings_ui::{Mark, Style, Tone, prompt};
use backlings_workspace::{Context, planning};

use super::shared::open;
use super::shared::options::{Format, FormatOption, Global};
use super::skip;

/// The typical time to answer a question and read its explanation.
const SECONDS_PER_QUESTION: usize = 42;

/// Options for `backlings placement`.
#[derive(Debug, clap::Args)]
pub struct Options {
    /// Discard your answers and start over
    #[arg(long, conflicts_with = "apply")]
    restart: bool,
    /// Skip everything that your answers so far suggest, without asking
    #[arg(long)]
    apply: bool,
    #[command(flatten)]
    format: FormatOption,
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<Exit> {
    let mut context = open::context(global)?;
    let subjects = context.course.placement()?;
    if subjects.is_empty() {
        bail_usage!(
            "this course has no placement test; use `backlings skip` to skip what you know"
        );
    }

    if options.restart {
        context
            .store
            .update(|progress| progress.placement.clear())?;
    }

    let is_json = options.format.format == Format::Json;
    let is_interactive = prompt::possible() && !is_json && !options.apply;
    if is_interactive {
        let is_finished = take_test(&mut context, &subjects)?;
        if !is_finished {
            output::lines(paragraph(
                "Your answers are saved. Run `backlings placement` to continue, or `backlings \
                 placement --apply` to skip what you have tested out of so far.",
            ))?;
            return Ok(Exit::Passed);
        }
    }

    conclude(&mut context, &subjects, options, is_interactive)?;
    Ok(Exit::Passed)
}

/// Shows the scores, and skips the suggestions that the learner accepts.
fn conclude(
    context: &mut Context,
    subjects: &[Subject],
    options: &Options,
    is_interactive: bool,
) -> anyhow::Result<()> {
    let is_json = options.format.format == Format::Json;
    let scores: Vec<_> = subjects
        .iter()
        .map(|subject| score(&context.course, context.store.progress(), subject))
        .collect();
    if !is_json {
        output::lines(results(&scores))?;
    }

    let offered_subjects: Vec<_> = scores
        .iter()
        .filter(|score| !score.suggested.is_empty())
        .collect();
    let accepted_subjects = if is_interactive && !offered_subjects.is_empty() {
        confirm(context, &offered_subjects)?
    } else if options.apply {
        offered_subjects
    } else {
        Vec::new()
    };
    let names_to_skip: Vec<String> = accepted_subjects
        .iter()
        .flat_map(|score| score.suggested.clone())
        .collect();
    let skip = true;
    let skipped = planning::set_skipped(
        &context.workspace,
        &context.course,
        &mut context.store,
        &names_to_skip,
        skip,
    )?;

    if is_json {
        return output::json(&serde_json::json!({ "subjects": scores, "skipped": skipped }));
    }
    if skipped.is_empty() {
        return output::lines(paragraph(next_step(&scores, is_interactive)));
    }

    let kept_exercises: Vec<String> = accepted_subjects
        .iter()
        .flat_map(|score| score.kept.clone())
        .collect();
    output::lines(kept_note(context, &kept_exercises))?;
    output::lines(skip::confirmation(context, &skipped))
}

fn next_step(scores: &[Score<'_>], is_interactive: bool) -> &'static str {
    if scores.iter().any(|score| score.answered < score.questions) {
        "Nothing was skipped. Run `backlings placement` in a terminal to answer the questions."
    } else if !is_interactive && scores.iter().any(|score| !score.suggested.is_empty()) {
        "Nothing was skipped. Accept the suggestions with `backlings placement --apply`."
    } else {
        "Nothing was skipped. Retake the test with `backlings placement --restart`."
    }
}

/// Asks the unanswered questions and saves each answer right away. Returns `false` if the learner
/// quits.
fn take_test(context: &mut Context, subjects: &[Subject]) -> anyhow::Result<bool> {
    let style = Style::stdout();
    let total: usize = subjects.iter().map(|subject| subject.questions.len()).sum();
    let mut answered: usize = subjects
        .iter()
        .map(|subject| answers(context.store.progress(), subject).len())
        .sum();
    if answered < total {
        output::lines(introduction(total - answered))?;
    }

    for subject in subjects {
        let first_unanswered = answers(context.store.progress(), subject).len();
        for question in &subject.questions[first_unanswered..] {
            answered += 1;
            let heading = format!("Question {answered} of {total}: {}", subject.title);
            output::lines([String::new(), style.strong(Tone::Strong, heading)])?;

            let Some(is_correct) = ask(question, &style)? else {
                return Ok(false);
            };
            context.store.update(|progress| {
                let answers = progress.placement.entry(subject.id.clone()).or_default();
                answers.push(is_correct);
            })?;
        }
    }
    Ok(true)
}

fn introduction(questions_left: usize) -> Vec<String> {
    let minutes = (questions_left * SECONDS_PER_QUESTION).div_ceil(60);
    paragraph(&format!(
        "{} to go, about {}. If you answer all the questions on a subject correctly, you can \
         choose to skip it at the end, so don't guess. You can quit at any time and continue \
         later.",
        count(questions_left, "question"),
        count(minutes, "minute")
    ))
}

/// Asks a question and explains the answer. Returns whether the learner was right, or `None` if
/// they quit.
fn ask(question: &Question, style: &Style) -> anyhow::Result<Option<bool>> {
    let width = output::page();
    let choices = question.choices();

    let mut lines = paragraph(&question.text);
    let mut correct_number = 0;
    for (number, choice) in (1..).zip(&choices) {
        lines.extend(text::wrap(choice, width, &format!("  {number}. "), "     "));
        if *choice == question.answer {
            correct_number = number;
        }
    }
    output::lines(lines)?;

    let Some(is_correct) = read_reply(choices.len(), correct_number)? else {
        return Ok(None);
    };

    let sign = style.sign(Mark::passed_if(is_correct));
    let prefix = if is_correct {
        format!("{sign} Correct. ")
    } else {
        format!("{sign} The answer is {correct_number}. ")
    };
    output::lines(text::wrap(&question.explanation, width, &prefix, "  "))?;
    Ok(Some(is_correct))
}

/// Prompts until the reply is valid, and returns whether it is the `correct` choice.
fn read_reply(choices: usize, correct: usize) -> std::io::Result<Option<bool>> {
    let question = format!("Your answer (1-{choices}, ? if you don't know, q to quit):");
    prompt::ask_until_valid(&question, |reply| {
        if reply == "?" {
            return Some(false);
        }
        match reply.parse() {
            Ok(number) if (1..=choices).contains(&number) => Some(number == correct),
            _ => None,
        }
    })
}

fn results(scores: &[Score<'_>]) -> Vec<String> {
    let style = Style::stdout();
    let width = scores.iter().map(|score| text::width(score.title)).max();
    let mut lines = vec![String::new(), style.strong(Tone::Strong, "Results")];
    for score in scores {
        let all = score.questions;
        let mark = Mark::done_if(score.correct == all);
        let result = if score.answered < all {
            format!("{} of {all} answered", score.answered)
        } else {
            format!("{} of {all} correct", score.correct)
        };
        let title = text::pad(score.title, width.unwrap_or(0));
        lines.push(format!("  {} {title}  {result}", style.sign(mark)));
    }
    lines.push(String::new());
    lines
}

/// Names the problems that aren't skipped along with their subjects.
fn kept_note(context: &Context, kept: &[String]) -> Vec<String> {
    if kept.is_empty() {
        return Vec::new();
    }
    let titles = skip::titles(context, kept);
    let note = format!("Kept because interviewers often ask them: {titles}.");
    text::wrap(&note, output::page(), "", "  ")
}

/// Lists the suggestions, and returns the subjects that the learner agrees to skip.
fn confirm<'s, 'c>(
    context: &Context,
    offered: &[&'s Score<'c>],
) -> anyhow::Result<Vec<&'s Score<'c>>> {
    for (number, score) in (1..).zip(offered) {
        let title = Style::stdout().strong(Tone::Strong, score.title);
        let titles = skip::titles(context, &score.suggested);
        let prefix = format!("{number:>2}. {title}: ");
        output::lines(text::wrap(&titles, output::page(), &prefix, "    "))?;
    }
    output::lines([""])?;

    let total = offered.iter().map(|score| score.suggested.len()).sum();
    let alternative = if offered.len() > 1 {
        ", or the numbers of the subjects to skip"
    } else {
        ""
    };
    let question = format!("Skip {}? [y/N{alternative}]", count(total, "exercise"));
    loop {
        let reply = prompt::line(&question)?.trim().to_lowercase();
        if let Some(chosen) = parse_choice(&reply, offered) {
            return Ok(chosen);
        }
    }
}

/// Parses yes, no or a list of numbers. Returns `None` if the reply is invalid.
fn parse_choice<'s, 'c>(reply: &str, offered: &[&'s Score<'c>]) -> Option<Vec<&'s Score<'c>>> {
    match reply {
        "y" | "yes" => return Some(offered.to_vec()),
        "n" | "no" | "q" => return Some(Vec::new()),
        _ => {}
    }

    let mut chosen = Vec::new();
    for word in reply.split([',', ' ']).filter(|word| !word.is_empty()) {
        let number: usize = word.parse().ok()?;
        chosen.push(*offered.get(number.checked_sub(1)?)?);
    }

    chosen.sort_by_key(|score| score.subject);
    chosen.dedup_by_key(|score| score.subject);
    Some(chosen)
}
