//! Defines the command-line interface and dispatches each subcommand.

mod guesses;
mod help;

use std::process::ExitCode;

use backlings_base::exit::Exit;
use backlings_base::paths;
use backlings_base::supervise::{self, reaper};
use clap::builder::{PossibleValuesParser, Styles};
use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};
use clap_complete::engine::ArgValueCandidates;

use crate::commands::shared::candidates;
use crate::commands::shared::filters::Filters;
use crate::commands::shared::options::{FILTERS, FormatOption, Global};
use crate::{bug_report, commands};

const AFTER_HELP: &str = "Exit codes:
  0  Success: every exercise that was tested passed
  1  At least one exercise failed
  2  Invalid command-line arguments
  3  Environment error, such as a missing compiler, a full disk or a corrupt file

Run `backlings help COMMAND` for a command's options, or just `backlings` to start.";

/// Learn backend engineering through small exercises that are tested every time you save.
#[derive(Debug, Parser)]
#[command(name = "backlings", version, styles = Styles::plain(), after_help = AFTER_HELP, max_term_width = help::MAX_WIDTH)]
pub struct Cli {
    #[command(subcommand)]
    command: Option<Command>,
    #[command(flatten)]
    global: Global,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Create a workspace
    Init(commands::init::Options),
    /// Run the tests on every save, and move to the next exercise when they pass
    Watch(commands::watch::Options),
    /// Run an exercise's tests once
    Run(commands::run::Options),
    /// Run your server and restart it on every save, or start a lab's server
    Serve(commands::serve::Options),
    /// Show the dashboard, logs and traces of an incident or of your own work
    Inspect(commands::inspect::Options),
    /// Copy an exercise or your project into a standalone directory
    Export(commands::export::Options),
    /// Test multiple exercises in parallel
    #[command(after_help = FILTERS)]
    Check(commands::check::Options),
    /// List your roadmap's exercises, or search the whole course
    #[command(after_help = FILTERS)]
    List {
        #[command(flatten)]
        filters: Filters,
        /// List the whole course, which is the default if the output isn't a terminal
        #[arg(long)]
        all: bool,
        #[command(flatten)]
        format: FormatOption,
    },
    /// Show an exercise's details
    Show {
        /// Exercise name or path [default: the current exercise]
        #[arg(add = exercises())]
        exercise: Option<String>,
        #[command(flatten)]
        format: FormatOption,
    },
    /// Show the next hint for an exercise
    Hint {
        /// Exercise name or path [default: the current exercise]
        #[arg(add = exercises())]
        exercise: Option<String>,
        /// Show the hints you have already seen, without revealing a new one
        #[arg(long)]
        again: bool,
    },
    /// Show the solution to an exercise you have completed
    Solution(commands::solution::Options),
    /// Reset exercises to their starting code, saving a snapshot of your work
    Reset(commands::reset::Options),
    /// Reverse the last reset, restore, review, skip or switch to the course's code
    Undo(commands::undo::Options),
    /// Reverse the last undo
    Redo,
    /// Bring back your earlier code for an exercise
    Restore(commands::restore::Options),
    /// Update the workspace with the exercises from this release of backlings
    Update {
        /// Show what would change without changing anything
        #[arg(long)]
        dry_run: bool,
        /// Replace a project's outdated build script without asking, unless you have edited it
        #[arg(long, short)]
        yes: bool,
    },
    /// Show how far you are, and what to do next
    Progress(commands::progress::Options),
    /// Show or switch your roadmap, and plan a study schedule
    Roadmap(commands::roadmap::Options),
    /// Plan the days until an interview, or show today's tasks
    Plan(commands::plan::Options),
    /// Skip exercises that you already know, without counting them as passed
    #[command(after_help = FILTERS)]
    Skip(commands::skip::Options),
    /// Take a 30-minute placement test that suggests what to skip
    Placement(commands::placement::Options),
    /// Show your skills, and your progress on the interview checklists
    Checklist(commands::checklist::Options),
    /// Read the chapter for an exercise, section or term
    Read(commands::read::Options),
    /// Open the course as a website, or write the website to a directory
    Book(commands::book::Options),
    /// Look up a term and the exercises that teach it
    Glossary {
        /// Term to look up [default: all]
        #[arg(value_name = "TERM", add = ArgValueCandidates::new(candidates::terms))]
        term: Vec<String>,
        #[command(flatten)]
        format: FormatOption,
    },
    /// List today's reviews, or start a review
    Review {
        /// Name or path of the exercise to review
        #[arg(add = exercises())]
        exercise: Option<String>,
        /// Queue the exercise for review tomorrow instead of starting now
        #[arg(long, requires = "exercise")]
        soon: bool,
        /// Include the reviews that can wait or aren't due yet
        #[arg(long, conflicts_with = "exercise")]
        all: bool,
        #[command(flatten)]
        format: FormatOption,
    },
    /// Practice interview questions and terms with flashcards
    Quiz(commands::quiz::Options),
    /// Practice with a timed mock interview
    Mock(commands::mock::Options),
    /// Grade student submissions (for teachers)
    #[command(after_help = FILTERS)]
    Grade(commands::grade::Options),
    /// Check that the required tools are installed and working
    Doctor {
        #[command(flatten)]
        format: FormatOption,
    },
    /// Print a shell completion script
    Completions {
        /// Shell to generate the script for
        #[arg(value_parser = PossibleValuesParser::new(["bash", "elvish", "fish", "powershell", "zsh"]))]
        shell: String,
    },
    /// Print the man page
    Man,
    /// Create and validate exercises (for course authors)
    #[command(subcommand)]
    Dev(commands::dev::Command),
}

fn exercises() -> ArgValueCandidates {
    ArgValueCandidates::new(candidates::exercises)
}

/// Runs backlings and returns its exit code.
pub fn main() -> ExitCode {
    if let Some(code) = reaper::dispatch() {
        return code;
    }

    clap_complete::CompleteEnv::with_factory(Cli::command).complete();
    backlings_ui::invocation::detect();
    bug_report::install_panic_hook();

    let matches = Cli::command().try_get_matches();
    if let Err(parse_error) = &matches
        && let Some(explanation) = guesses::explain(Cli::command(), parse_error)
    {
        return commands::report(&explanation.into()).into();
    }

    // Laying out the help takes longer than parsing, so it waits until clap has something to print.
    let matches = matches.unwrap_or_else(|_| help::grouped(Cli::command()).get_matches());
    let cli = Cli::from_arg_matches(&matches).unwrap_or_else(|error| error.exit());

    if !prints_text(&matches) {
        paths::keep_relative_to_root();
    }

    let result = bug_report::start_log(matches.subcommand_name()).and_then(|()| run(cli));
    let mut exit = result.unwrap_or_else(|error| commands::report(&error));
    if commands::shared::opened::has_installation_failed() {
        exit = Exit::Environment;
    }
    log::info!("exit code {}", exit as u8);
    exit.into()
}

/// Returns whether the command's `--format`, if it has one, is `text`.
fn prints_text(matches: &clap::ArgMatches) -> bool {
    if let Ok(Some(mut formats)) = matches.try_get_raw("format")
        && formats.any(|format| format != "text")
    {
        return false;
    }

    let subcommand = matches.subcommand();
    subcommand.is_none_or(|(_, matches)| prints_text(matches))
}

fn run(cli: Cli) -> anyhow::Result<Exit> {
    match (supervise::prepare_system_temp_dir(), &cli.command) {
        (Ok(()), _) => {}
        // It would blame each of the programs that it tries.
        (Err(error), Some(Command::Doctor { .. })) => return Err(error.into()),
        (Err(error), _) => backlings_ui::output::note(error),
    }

    let global = &cli.global;
    let Some(command) = cli.command else {
        return commands::default::run(global);
    };

    match command {
        Command::Init(options) => return commands::init::run(global, &options),
        Command::Watch(options) => {
            let next = commands::watch::WITHOUT_TERMINAL;
            return commands::default::in_workspace(global, next, || {
                commands::watch::run(global, &options)
            });
        }
        Command::Run(options) => return commands::run::run(global, &options),
        Command::Inspect(options) => return commands::inspect::run(global, &options),
        Command::Check(options) => return commands::check::run(global, &options),
        Command::Placement(options) => {
            let next = "run `backlings placement` in a terminal";
            return commands::default::in_workspace(global, next, || {
                commands::placement::run(global, &options)
            });
        }
        Command::Mock(options) => return commands::mock::run(global, &options),
        Command::Grade(options) => return commands::grade::run(global, &options),
        Command::Doctor { format } => return commands::doctor::run(global, format.format),
        Command::Dev(command) => return commands::dev::run(global, &command),

        // These commands have no exit status of their own.
        Command::Serve(options) => commands::serve::run(global, &options)?,
        Command::Export(options) => commands::export::run(global, &options)?,
        Command::List {
            filters,
            all,
            format,
        } => commands::list::run(global, &filters.filters, all, format.format)?,
        Command::Show { exercise, format } => {
            commands::show::run(global, exercise.as_deref(), format.format)?
        }
        Command::Hint { exercise, again } => {
            commands::hint::run(global, exercise.as_deref(), again)?
        }
        Command::Solution(options) => commands::solution::run(global, &options)?,
        Command::Reset(options) => commands::reset::run(global, &options)?,
        Command::Undo(options) => commands::undo::run(global, &options)?,
        Command::Redo => commands::undo::redo(global)?,
        Command::Restore(options) => commands::restore::run(global, &options)?,
        Command::Update { dry_run, yes } => commands::update::run(global, dry_run, yes)?,
        Command::Progress(options) => commands::progress::run(global, &options)?,
        Command::Roadmap(options) => commands::roadmap::run(global, &options)?,
        Command::Plan(options) => commands::plan::run(global, &options)?,
        Command::Skip(options) => commands::skip::run(global, &options)?,
        Command::Checklist(options) => commands::checklist::run(global, &options)?,
        Command::Read(options) => commands::read::run(global, &options)?,
        Command::Book(options) => commands::book::run(global, &options)?,
        Command::Glossary { term, format } => {
            commands::glossary::run(global, &term.join(" "), format.format)?
        }
        Command::Review {
            exercise: Some(exercise),
            soon: true,
            ..
        } => commands::review::queue(global, &exercise)?,
        Command::Review {
            exercise: Some(exercise),
            ..
        } => commands::review::start(global, &exercise)?,
        Command::Review { all, format, .. } => commands::review::list(global, all, format.format)?,
        Command::Quiz(options) => commands::quiz::run(global, &options)?,
        Command::Completions { shell } => commands::completions::run(&shell)?,
        Command::Man => commands::man::run(Cli::command())?,
    }
    Ok(Exit::Passed)
}
