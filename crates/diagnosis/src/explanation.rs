//! What the diagnosis finds out: advice, notes about the files, and the learner's lines.

use backlings_judge::Location;

/// The one piece of advice that a verdict gets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Advice {
    Mistake(KnownMistake),
    /// How to fix the first compiler error or failure.
    Remedy(String),
}

/// Something in the learner's files that they may have overlooked. `ui::note` words it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FileNote {
    /// These print statements, such as "the print on line 7", may be why a limit was exceeded.
    Prints(String),
    /// The project's configuration names a language that resembles a `known` one.
    MisspelledLanguage { name: String, known: &'static str },
    /// A file that the answer needs doesn't count as part of it.
    LeftOut { file: String, reason: &'static str },
    /// The tests only read other files than this one.
    IgnoredFile { file: String, tested: Vec<String> },
    /// A description of invisible characters or typographic punctuation.
    Characters(String),
    /// A file seems to be in UTF-16.
    Utf16 { file: String },
    /// A JSON object has a key twice.
    RepeatedKey { location: Location, key: String },
    /// A schema has a query.
    IgnoredQuery(Location),
}

/// A wrong answer that the learner's code matches.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KnownMistake {
    /// The wrong answer's name.
    pub name: String,
    /// A one-sentence explanation of the mistake.
    pub why: String,
    /// A hint for a learner who made this mistake.
    pub hint: String,
    /// How sure it is that the learner made it.
    pub certainty: Certainty,
}

impl KnownMistake {
    /// Returns the hint, after a label that says how far to trust it.
    pub fn labeled(&self) -> String {
        match self.certainty {
            Certainty::Likely => format!("Likely cause: {}", self.hint),
            Certainty::Possible => format!("Possible cause: {}", self.hint),
            Certainty::RuleOnly => self.hint.clone(),
        }
    }
}

/// How sure it is that the learner made a [`KnownMistake`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Certainty {
    /// The wrong results or the code point to this mistake.
    Likely,
    /// Other mistakes have the same symptom.
    Possible,
    /// The code only exceeds a limit, so the hint quotes the statement's rule and names no cause.
    RuleOnly,
}

/// The numbered rules of a statement that a failed test checks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleReference {
    pub numbers: Vec<u32>,
    /// The statement's path, relative to the workspace.
    pub path: String,
}

/// An error or a hang in the learner's program, and where in their code it happened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trace {
    pub kind: TraceKind,
    /// What happened, such as `KeyError: 'email'`. It can have a few lines.
    pub summary: String,
    /// The innermost stack frame that is in the learner's code.
    pub frame: Option<Frame>,
}

impl Trace {
    /// Returns whether this is an error on a known line of the learner's code.
    pub fn is_located_error(&self) -> bool {
        self.kind == TraceKind::Error && self.frame.is_some()
    }
}

/// What a [`Trace`] reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TraceKind {
    /// An exception, a panic or a logged error.
    Error,
    /// A warning from the runtime, such as a coroutine that was never awaited.
    Warning,
    /// Code that was still waiting or running when the test gave up.
    Hang,
}

/// A line of the learner's code in a stack trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Frame {
    /// The file's path from the workspace's root, with forward slashes.
    pub path: String,
    /// The line's number, starting at 1.
    pub line: usize,
    /// The line's text, without its indentation.
    pub code: String,
}

impl Frame {
    pub fn location(&self) -> Location {
        Location::new(&self.path, self.line)
    }
}
