//! Builds an answer, runs its tests and returns a verdict with the evidence. Watch mode and all other
//! commands share this code path, which starts in `pipeline`. The `diagnosis` crate explains the verdict.

mod cache;
mod cleanup;
mod context;
mod deps;
pub mod external;
pub mod labs;
mod languages;
mod pipeline;
pub mod prebuilt;
pub mod project;
mod runner;
mod sources;
mod toolchains;
mod verdict;

pub use cache::disk_use;
pub use cache::fingerprint::{self, Fingerprints};
pub use cache::passes::PassCache;
pub use context::confinement::Access;
pub use context::judge::Judge;
pub use context::plan::{StageScope, TestPlan};
pub use context::reproduction::Invocation;
pub use context::request::Request;
pub use context::untrusted::receipts::Confirmed;
pub use deps::cargo_config::group_env;
pub use deps::install_kit;
pub use external::env::{Overrides, set_env};
pub use external::inventory::keep_inventory;
pub use external::line_buffer;
pub use labs::needs::{self, needed_servers, unavailable};
pub use pipeline::linters::{self, clippy};
pub use pipeline::on_request::{RuntimeProblem, RuntimeResults};
pub use pipeline::own_main::{MainRun, OwnMain};
pub use pipeline::recheck::{Rechecked, recheck};
pub use pipeline::server::{self, ServerBuild};
pub use pipeline::{self_test, submission};
pub use project::{ProjectExercise, Service};
pub use runner::failure::BACKTRACE_NOTE;
pub use runner::kit_events::KitEvents;
pub use runner::test_limits;
pub use sources::project::tree::ProjectTree;
pub use sources::project::{
    Listing as ProjectListing, PROJECT_JOURNAL, PROJECT_STAGING, config as project_config,
    editor_files, gitignore, list as list_project, read as read_project,
};
pub use sources::ticket::TicketDirs;
pub use sources::walk::all_files;
pub use sources::{Unreadable, added_files, formatting, rust_source, source_lines};
pub use toolchains::go::for_exercises::GoToolchain;
pub use toolchains::python::Python;
pub use toolchains::rust::{STRIP, Toolchain, clean_env};
pub use verdict::environment_error::{INSTALL_C_TOOLCHAIN, JudgeError};
pub use verdict::evidence::{Hang, HangState, Prints, Rerun, Stack};
pub use verdict::facts::{Facts, FailureKind};
pub use verdict::filter::TestFilter;
pub use verdict::location::Location;
pub use verdict::note::RunNote;
pub use verdict::sections::{Section, SectionFacts, SectionKind};
pub use verdict::sources::Sources;
pub use verdict::step::{Dependent, JudgeStep};
pub use verdict::wait::{CpuUse, Wait};
pub use verdict::{
    Diagnostic, EnvironmentError, Failure, Level, TestOutput, TimeLimit, Verdict, VerdictKind,
    hashing, markers,
};
