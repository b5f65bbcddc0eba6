//! `backlings dev`: the subcommands for course authors.

pub(crate) mod bench;
pub(crate) mod check;
mod mutants;
mod new;
mod prebuild;
mod rebase;
mod reference;
mod setup;
mod stats;
#[cfg(unix)]
mod walk;
mod wrong;

use backlings_base::exit::Exit;
use clap::Subcommand;

use super::shared::options::Global;

/// The `dev` subcommands.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Validate exercises, solutions and wrong answers
    #[command(after_help = crate::commands::shared::options::FILTERS)]
    Check(check::Options),
    /// Benchmark backlings against its performance targets and plain rustc
    Bench(bench::Options),
    /// Run mutation testing on the solutions to find gaps in the tests
    #[command(after_help = crate::commands::shared::options::FILTERS)]
    Mutants(mutants::Options),
    /// Create a new exercise or course from a template
    New(new::Options),
    /// Compile the tests that a release ships for learners who have no Rust toolchain
    Prebuild(prebuild::Options),
    /// Update wrong-answer diffs that no longer apply because a solution changed
    #[command(after_help = crate::commands::shared::options::FILTERS)]
    Rebase(rebase::Options),
    /// Edit a project's reference as a Git repository with one commit per stage
    Reference(reference::Options),
    /// Show course statistics and study guide coverage
    Stats(stats::Options),
    /// Test a roadmap end to end by saving each solution in watch mode
    #[cfg(unix)]
    Walk(walk::Options),
    /// Turn an edited solution into a wrong answer and test it
    Wrong(wrong::Options),
}

pub(crate) fn run(global: &Global, command: &Command) -> anyhow::Result<Exit> {
    match command {
        Command::Check(options) => check::run(global, options),
        Command::Bench(options) => bench::run(global, options),
        Command::Mutants(options) => mutants::run(global, options),
        Command::New(options) => new::run(global, options),
        Command::Prebuild(options) => prebuild::run(global, options),
        Command::Rebase(options) => rebase::run(global, options),
        Command::Reference(options) => reference::run(global, options),
        Command::Stats(options) => stats::run(global, options),
        #[cfg(unix)]
        Command::Walk(options) => walk::run(global, options),
        Command::Wrong(options) => wrong::run(global, options),
    }
}
