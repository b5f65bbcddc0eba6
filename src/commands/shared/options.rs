//! Command-line options shared by several commands.

use std::path::PathBuf;

use backlings_study::note::Audience;
use clap::{Args, ValueEnum};
use jiff::civil::Date;

/// The filter syntax, as shown in `--help`.
pub(crate) const FILTERS: &str = "\
Filters (exercises must match all filters; separate multiple values with commas):
  topic=data_structures         Topic ID, number or directory
  section=hash_tables           Section (chapter) ID
  difficulty=easy|medium|hard   Difficulty level
  concept=\"hash tables\"         Concept that the exercise teaches
  company=google                Company whose emphasis the exercise fits
  roadmap=junior                Roadmap that includes the exercise
  project=conduit               Project whose stages to select
  week=5                        Week of your roadmap, or a range such as 5-6
  status=NAME                   done, pending (not done), started, or waiting (for its check)
  kind=NAME                     rust (code in any language), files, incident, stage or ticket
  version=rust|python|go|any    Language that the exercise exists in (any: SQL, YAML or a stage)
  NAME...                       Part of an exercise name, or several full names";

/// Options accepted by every command.
#[derive(Clone, Debug, Default, Args)]
pub struct Global {
    /// Use the course in this directory
    #[arg(long, global = true, value_name = "DIR", value_hint = clap::ValueHint::DirPath)]
    pub track: Option<PathBuf>,
    /// Use the workspace in this directory instead of the current one
    #[arg(long, short = 'C', global = true, value_name = "DIR", value_hint = clap::ValueHint::DirPath)]
    pub workspace: Option<PathBuf>,
}

/// The output format for commands that print text or JSON.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub enum Format {
    /// Human-readable text
    #[default]
    Text,
    /// JSON, versioned by its `format_version` field
    Json,
}

impl Format {
    /// Returns who reads the notes in this format.
    pub(crate) fn audience(self) -> Audience {
        match self {
            Self::Text => Audience::CommandLine,
            Self::Json => Audience::Script,
        }
    }
}

/// The output format for commands that can also produce HTML.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(crate) enum ReportFormat {
    /// Human-readable text
    #[default]
    Text,
    /// JSON, versioned by its `format_version` field
    Json,
    /// A self-contained HTML page (redirect the output to a file)
    Html,
}

/// The output format for commands that can also produce a calendar.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(crate) enum CalendarFormat {
    /// Human-readable text
    #[default]
    Text,
    /// JSON, versioned by its `format_version` field
    Json,
    /// iCalendar (RFC 5545), for importing into a calendar app
    Ics,
}

/// Parses a date argument.
pub(crate) fn parse_date(text: &str) -> Result<Date, String> {
    text.parse().map_err(|_| {
        let example = backlings_study::plan::Settings::suggested_date();
        format!("expected a valid date in the format YYYY-MM-DD, such as {example}")
    })
}

/// The `--format` option.
#[derive(Clone, Copy, Debug, Args)]
pub struct FormatOption {
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    pub format: Format,
}
