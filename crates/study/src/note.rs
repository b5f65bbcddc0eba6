//! What backlings tells the learner besides a result. This crate and `workspace` decide which notes
//! apply, and `ui::note` words them.

use std::path::PathBuf;

use backlings_course::Language;
use backlings_course::advice::ErrorHelp;
use backlings_judge::EnvironmentError;

/// Who reads a note. That decides whether it suggests a key or a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Audience {
    /// A program that reads JSON.
    Script,
    CommandLine,
    Watch,
}

/// A note for the learner. Exercises, projects and files are given by name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note {
    /// A description of what went wrong with the workspace's files, or of one that was replaced.
    Warning(String),
    /// Where to learn more about a compiler error.
    ErrorHelp(ErrorHelp),
    /// The learner's work seems to be in a copy of the file that is tested.
    StrayCopy { original: String, copy: String },
    /// The learner edited the file at `path` in the clone instead of in the workspace.
    CloneEdit { clone: PathBuf, path: String },
    /// The tests use the version that the learner edited instead of their default one.
    EditedVersion { edited: String, default: String },
    /// Saving the version in `language` has no effect.
    IgnoredVersion {
        exercise: String,
        judged: String,
        ignored: String,
        language: Language,
    },
    /// The tests passed against a simulator, and real tools can check the work too.
    RealCheck {
        exercise: String,
        tools: &'static str,
    },
    /// The command or URL that connects to a lab's server.
    Server(String),
    /// The same for its replica.
    Replica(String),
    /// A result doesn't count, because the project has the course's code for this stage.
    Bypassed { stage: String },
    /// A pass doesn't count, because the learner is looking at an old commit or has stashed their work.
    CheckedOut { exercise: String },
    /// A pass doesn't count as a review, because the code is the learner's old answer.
    OldAnswer { exercise: String },
    /// A pass doesn't count, because only some tests ran.
    Filtered { exercise: String },
    /// A result doesn't count, because the randomized tests only ran with this seed.
    Seeded(u64),
    /// The roadmap leaves out an exercise here, because it needs software that this machine lacks.
    PassedOver {
        exercise: String,
        error: EnvironmentError,
        waiting: String,
    },
    /// The learner is only at this exercise because they once put its project first.
    Detour { project: String, roadmap: String },
    /// The last of a project's numbered stages has passed.
    ProjectFinished { project: String },
    /// A project continues with `stage`, but the sequence goes elsewhere.
    NextStage {
        stage: String,
        in_main_project: bool,
    },
    /// The sequence continues with `stage`, which builds on pending stages, starting with `first`.
    BlockedStage { stage: String, first: String },
    /// The learner isn't ready for a block's first stage, but can take its starting code.
    SkipAhead { stage: String },
    /// The learner lacks the code that a stage builds on.
    StartingCode(StartingCode),
    /// A patch does some of a stage's work.
    Patch(PatchOffer),
    /// The reference uses this framework, and the learner's project doesn't.
    Framework(String),
    /// A reset left the files that the learner added to this directory.
    AddedFilesKept { dir: String },
    /// Those files still keep the tests from running.
    AddedFilesUnreadable { error: String },
}

/// The offer of the code that a stage builds on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StartingCode {
    pub stage: String,
    pub language: Language,
    /// Whether a project that it replaces has changed since it was created.
    pub replaces_work: bool,
    pub reason: JoinReason,
    /// The other project that the stage's tests start, if that gets its reference at the same time.
    pub with_companion: Option<String>,
}

/// The offer of a stage's patch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PatchOffer {
    pub stage: String,
    pub language: Language,
    /// The words that follow "a patch that".
    pub does: String,
    /// The diff's path in the workspace.
    pub path: String,
    /// Whether it applies to the learner's code.
    pub applies: bool,
}

/// Why the learner needs a stage's starting code.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum JoinReason {
    /// They haven't started the project.
    NotStarted,
    /// They have their own code, but it hasn't passed the previous stage.
    NotPassed { previous: String, catch_up: CatchUp },
    /// The code isn't available in their `own` language.
    OtherLanguage {
        own: Language,
        project: String,
        catch_up: CatchUp,
    },
    /// The tests also start their program for another `project`, which hasn't passed the offer's stage.
    /// The offer is that stage's reference.
    Companion { project: String, resume_at: String },
}

/// The stages that the learner can do instead of taking the starting code.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CatchUp {
    pub first: String,
    pub stages: usize,
}
