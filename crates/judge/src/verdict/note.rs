//! What the judge notices about a run, besides its result. `ui::note` words it.

/// A note about a run of the tests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunNote {
    /// A remark from the kit or a test driver. Lines after the first are a table.
    Remark(String),
    /// The same for a performance ticket's figures, which come with a pass too.
    Measurement(String),
    /// The same for a description of an answer that passes.
    Summary(String),
    /// A simulator can't run the file, so the run doesn't count.
    NotJudged,
    /// The tests only pass if their output isn't collected.
    PrintedTooMuch,
    /// The tests left this many processes running.
    LeftRunning(usize),
    /// Another cargo process had locked the project's target directory.
    WaitedForCargo,
    /// The project's start command compiles it. `advice` follows the words "use a `build` step".
    StartCompiles { advice: String },
    /// The previous revision that the tests start isn't the learner's own code.
    PreviousIsReference,
    /// The own tests of a stage or a ticket pass, but those of these stages don't.
    Regressions {
        of_ticket: bool,
        failing: Vec<String>,
        unfinished: Vec<String>,
    },
    /// The learner's regression test fails because the ticket isn't fixed yet.
    TestBeforeFix,
    /// A ticket's repository is being bisected.
    Bisecting,
    /// It is being rebased.
    Rebasing,
    /// Its `HEAD` names a commit instead of a branch.
    DetachedHead,
}
