//! The options of `backlings init`, and what its caller does next.

use std::path::PathBuf;

use clap_complete::engine::ArgValueCandidates;

use crate::commands::shared::candidates;
use crate::commands::shared::language::LanguageOptions;
use crate::commands::shared::open::DEFAULT_WORKSPACE_DIR;

/// Options for `backlings init`.
#[derive(Debug, clap::Args)]
pub struct Options {
    /// Directory to create
    #[arg(default_value = DEFAULT_WORKSPACE_DIR, value_hint = clap::ValueHint::DirPath)]
    pub(super) dir: PathBuf,
    /// Roadmap to follow: junior, mid, senior or full [default: prompt if interactive,
    /// otherwise full]
    #[arg(long, value_name = "NAME", add = ArgValueCandidates::new(candidates::roadmaps))]
    pub(super) roadmap: Option<String>,
    #[command(flatten)]
    pub(super) language: LanguageOptions,
    /// Start with the course's warm-up exercises
    #[arg(long)]
    pub(super) warm_up: bool,
    /// Don't initialize a Git repository
    #[arg(long)]
    pub(super) no_git: bool,
    /// Install every exercise in your languages, instead of only those on your roadmap
    #[arg(long)]
    pub(super) minimal: bool,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            dir: DEFAULT_WORKSPACE_DIR.into(),
            roadmap: None,
            language: LanguageOptions::default(),
            warm_up: false,
            no_git: false,
            minimal: false,
        }
    }
}

impl Options {
    /// Returns the answers that the questions suggest, for when they can't be asked.
    pub(crate) fn suggested() -> Self {
        Self {
            roadmap: Some("junior".into()),
            ..Self::default()
        }
    }
}

/// What happens once the workspace exists.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Then {
    Exit,
    /// Watch mode covers the screen.
    Watch,
    /// Another command prints below.
    Continue,
}
