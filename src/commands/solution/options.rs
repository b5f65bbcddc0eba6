//! The options of `backlings solution`.

/// Options for `backlings solution`.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Exercise name or path [default: the current exercise]
    #[arg(add = clap_complete::engine::ArgValueCandidates::new(crate::commands::shared::candidates::exercises))]
    pub(super) exercise: Option<String>,
    /// Show a diff between your code and the solution
    #[arg(long)]
    pub(super) diff: bool,
    /// Show the solution even if you haven't completed the exercise
    #[arg(long)]
    pub(super) spoil: bool,
    /// Show or take only the solution to your current part, or to the earlier part N
    #[arg(long, value_name = "N", require_equals = true, conflicts_with_all = ["diff", "answer"])]
    #[expect(
        clippy::option_option,
        reason = "this is how clap represents an optional value"
    )]
    pub(super) part: Option<Option<usize>>,
    /// Replace your project with the reference's code as of this stage, saving a snapshot first
    #[arg(long, conflicts_with = "diff")]
    pub(super) take: bool,
    /// Show only the explanation, with the answer to its follow-up question
    #[arg(long, conflicts_with_all = ["diff", "take"])]
    pub(super) answer: bool,
    /// Language of a project's reference [default: your project's]
    #[arg(long, value_name = "NAME")]
    pub(super) language: Option<String>,
}
