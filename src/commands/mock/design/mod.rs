//! Runs a mock system design interview as a series of timed steps, followed by a capacity check
//! and a self-review.

mod export;
mod feedback;
mod lines;
mod practice;
mod review;

pub(super) use export::export;
pub(super) use feedback::{check, end, summary};
pub(super) use practice::practice;
pub(super) use review::review;

use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use backlings_base::exit::{Exit, bail_usage};
use backlings_base::text::{self, count};
use backlings_course::Step;
use backlings_study::interview::design::DesignProblem;
use backlings_study::interview::design::problem::{self, step_file};
use backlings_study::interview::{Mock, MockKind, Report, SHEET, Stopwatch};
use backlings_ui::output::{self, paragraph};
use backlings_ui::{Mark, Style, Tone, prompt};
use backlings_workspace::interviews::Mocks;
use backlings_workspace::{Context, Workspace};
use indicatif::{ProgressBar, ProgressStyle};

use super::running::ensure_none_running;
use lines::{interviewer_lines, marked, shown_path};

/// How often the timer is redrawn.
const TICK: Duration = Duration::from_secs(1);

/// Returns the problem that the learner named or picks from a menu. Without a terminal, it lists
/// the problems for the subcommand `command` instead.
pub(super) fn choose(
    context: &Context,
    name: Option<&str>,
    command: &str,
) -> anyhow::Result<Option<String>> {
    if let Some(name) = name {
        return Ok(Some(name.into()));
    }

    let designs = context.course.guide()?.designs;
    let Some(width) = designs.iter().map(|design| design.name.len()).max() else {
        bail_usage!("this course has no design problems");
    };
    let rows = designs.iter().map(|design| {
        let row = format!("{:width$}  {}", design.name, design.title);
        match Mocks::of(context).design_attempts(&design.name) {
            0 => row,
            attempts => format!("{row} ({})", count(attempts, "attempt")),
        }
    });
    let rows: Vec<String> = rows.collect();

    if command == "design" {
        output::lines(paragraph(
            "The interview is timed. To learn its capacity sheet without a clock first, run \
             `backlings mock practice`.",
        ))?;
    }
    if prompt::possible() {
        let picked = prompt::pick("Problem", &rows)?;
        return Ok(picked.map(|index| designs[index].name.clone()));
    }

    output::lines(paragraph(&format!(
        "Run `backlings mock {command} NAME` with one of these problems:"
    )))?;
    output::lines(rows.iter().map(|row| format!("  {row}")))?;
    Ok(None)
}

pub(super) fn run(context: &Context, name: &str) -> anyhow::Result<Exit> {
    let problem = DesignProblem::load(&context.course, name)?;
    if problem.steps.is_empty() {
        bail_usage!("this course does not define the steps of a design interview");
    }
    ensure_none_running(context)?;

    let mock = Mocks::of(context).begin_design(&problem, &context.store)?;
    output::lines(introduction(context, &problem))?;
    if !prompt::possible() {
        // Without a terminal, nobody can ask for the next step.
        Mocks::of(context)
            .design(&mock, &problem)
            .reveal_steps(problem.steps.len())?;
        output::lines(schedule(context, &mock, &problem))?;
        return Ok(Exit::Passed);
    }

    let is_complete = run_steps(context, &mock, &problem)?;
    if !is_complete {
        return Ok(Exit::Passed);
    }
    output::lines([""])?;
    output::lines(end(context, &mock)?)?;

    if problem.material.is_some() {
        // The feedback ends by suggesting `backlings mock review`.
        output::lines(["Press Enter to do that now, or Esc to do it later."])?;
        if prompt::enter()? {
            return review(context, Some(name), None);
        }
    }
    Ok(Exit::Passed)
}

fn introduction(context: &Context, problem: &DesignProblem) -> Vec<String> {
    let mut lines = vec![Style::stdout().strong(Tone::Strong, &problem.design.title)];
    lines.extend(text::wrap(&problem.design.task, output::page(), "  ", "  "));
    if problem.material.is_some() && context.store.progress().capacity_sheets.is_empty() {
        lines.push(String::new());
        lines.extend(paragraph(
            "You will fill in a capacity sheet. To learn it without a clock first, leave with \
             `backlings mock end` and run `backlings mock practice`. A blank interview doesn't count.",
        ));
    }
    lines
}

/// Times each step. Returns `false` if the learner leaves, or another command has ended the interview.
fn run_steps(context: &Context, mock: &Mock, problem: &DesignProblem) -> anyhow::Result<bool> {
    let interview = Mocks::of(context).design(mock, problem);
    let mut stopwatch = Stopwatch::start(mock);
    let mut response = Vec::new();

    for (index, step) in problem.steps.iter().enumerate() {
        interview.reveal_steps(index + 1)?;
        let instructions = step_lines(context, mock, problem, index);
        let mut is_finished = false;
        let continues = show_step(&response, &instructions)?;
        if continues {
            is_finished = wait_with_timer(&context.workspace, mock, &mut stopwatch, step)?;
        }
        if !is_finished {
            output::lines(paragraph(
                "The interview is still in progress. Run `backlings mock ask` for the next step, \
                 or `backlings mock end` to finish it.",
            ))?;
            return Ok(false);
        }

        let running = Mocks::of(context).running()?;
        if running.is_none_or(|running| running.path != mock.path) {
            output::lines(["This interview has already ended."])?;
            return Ok(false);
        }

        let report = step.checks.and_then(|scope| interview.check_sheet(scope));
        response = response_lines(problem, step, report.as_ref());
    }

    output::lines(response)?;
    Ok(true)
}

/// Returns what the interviewer says after a step, and the result of its capacity check.
fn response_lines(problem: &DesignProblem, step: &Step, report: Option<&Report>) -> Vec<String> {
    let mut lines = Vec::new();
    if problem::is_clarifying(step) {
        lines.extend(interviewer_lines(problem));
    }

    if let Some(report) = report {
        lines.push(String::new());
        lines.extend(feedback::report_lines(report, false));
        if !report.findings.is_empty() {
            lines.extend(paragraph(&format!(
                "You can fix {SHEET} until the interview ends."
            )));
        }
    }
    lines
}

/// Prints the response to the previous step, and then the next step's instructions. It waits
/// wherever something would scroll off the screen. Returns `false` if the learner cancels.
fn show_step(mut response: &[String], instructions: &[String]) -> anyhow::Result<bool> {
    // The prompt or the timer takes one row, and the cursor another.
    let (terminal_rows, _) = console::Term::stdout().size();
    let page_rows = usize::from(terminal_rows).saturating_sub(2).max(1);
    let can_page = !backlings_ui::terminal::is_dumb();

    while can_page && !response.is_empty() {
        let fits_on_screen = response.len() + instructions.len() <= page_rows;
        if fits_on_screen {
            break;
        }

        let (page, later_pages) = response.split_at(page_length(response, page_rows));
        output::lines(page)?;
        response = later_pages;

        output::lines([Style::stdout().paint(Tone::Dim, "Press Enter to continue.")])?;
        if !prompt::enter()? {
            return Ok(false);
        }
    }

    output::lines(response.iter().chain(instructions))?;
    Ok(true)
}

/// Returns how many lines go on a page of `rows` rows. It ends before a blank line if it can.
fn page_length(lines: &[String], rows: usize) -> usize {
    if lines.len() <= rows {
        return lines.len();
    }
    let last_blank_line = (1..=rows).rfind(|&index| lines[index].is_empty());
    last_blank_line.unwrap_or(rows)
}

/// Shows what the interviewer says after the clarifying questions, and reveals the next step.
pub(super) fn ask(context: &Context) -> anyhow::Result<Exit> {
    let running = Mocks::of(context).running()?;
    let Some(mock) = running.filter(|mock| mock.kind == MockKind::Design) else {
        bail_usage!("no design interview is in progress; start one with `backlings mock design`");
    };

    let name = mock.design_name();
    let problem = DesignProblem::load(&context.course, name)?;
    let mut lines = interviewer_lines(&problem);
    if let Some(index) = Mocks::of(context)
        .design(&mock, &problem)
        .reveal_next_step()?
    {
        let file = shown_path(context, &mock, &step_file(index, &problem.steps[index]));
        lines.extend([String::new(), format!("Step {} is in {file}.", index + 1)]);
    }

    if lines.is_empty() {
        bail_usage!("this course has no answers for \"{name}\"; state your own assumptions");
    }
    output::lines(&lines[1..])?;
    Ok(Exit::Passed)
}

/// Lists the steps and their files, for a learner who isn't at a terminal.
fn schedule(context: &Context, mock: &Mock, problem: &DesignProblem) -> Vec<String> {
    let mut lines = vec![String::new()];
    lines.extend(problem.steps.iter().enumerate().map(|(index, step)| {
        let file = shown_path(context, mock, &step_file(index, step));
        format!("{:>3} min  {}  {file}", step.minutes, step.title)
    }));
    lines.push("Write your answers in these files in order, then run `backlings mock end`.".into());
    if problem.material.is_some() {
        let sheet = shown_path(context, mock, SHEET);
        lines.push(
            "After the first step, get the interviewer's answers with `backlings mock ask`.".into(),
        );
        lines.push(format!("Put your estimates and architecture in {sheet}."));
        lines.push("You can check them at any time with `backlings mock check`.".into());
    }
    lines
}

fn step_lines(
    context: &Context,
    mock: &Mock,
    problem: &DesignProblem,
    index: usize,
) -> Vec<String> {
    let style = Style::stdout();
    let step = &problem.steps[index];
    let number = index + 1;
    let total = problem.steps.len();

    let heading = format!(
        "{} {}",
        style.strong(
            Tone::Info,
            format!("Step {number} of {total}: {}", step.title)
        ),
        style.paint(Tone::Dim, count(step.minutes as usize, "minute"))
    );
    let mut lines = vec![String::new(), heading];
    lines.extend(marked(Mark::Bullet, &problem.prompts(step)));

    let instruction = format!(
        "Write your answer in {}.{} Then press Enter (or Esc to leave).",
        shown_path(context, mock, &step_file(index, step)),
        problem.sheet_instruction(step)
    );
    lines.extend(text::wrap(&instruction, output::page(), "  ", "  "));
    lines
}

/// Shows a step's timer until the learner presses Enter. Returns `false` if they cancel.
fn wait_with_timer(
    workspace: &Workspace,
    mock: &Mock,
    stopwatch: &mut Stopwatch,
    step: &Step,
) -> anyhow::Result<bool> {
    let bar = ProgressBar::new(u64::from(step.minutes) * 60);
    if let Ok(template) = ProgressStyle::with_template("  {elapsed_precise} of {msg}") {
        bar.set_style(template);
    }
    bar.set_message(format!(
        "{:02}:{:02}:00",
        step.minutes / 60,
        step.minutes % 60
    ));

    // A thread keeps the time until `stop` is dropped.
    let (stop, stopped) = mpsc::channel::<()>();
    let pressed_enter = thread::scope(|scope| {
        let bar = &bar;
        scope.spawn(move || {
            let mut is_waiting = true;
            while is_waiting {
                bar.tick();
                is_waiting = stopped.recv_timeout(TICK) == Err(RecvTimeoutError::Timeout);
                stopwatch.keep_time(&workspace.state_dir(), None, &mock.reloaded());
            }
        });
        let pressed_enter = prompt::enter();
        drop(stop);
        pressed_enter
    });

    bar.finish_and_clear();
    Ok(pressed_enter?)
}
