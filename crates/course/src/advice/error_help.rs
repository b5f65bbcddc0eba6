//! Says where the course explains a compiler error.

/// Further help with a verdict's first compiler error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ErrorHelp {
    /// rustc's code for the error, such as `E0382`.
    pub code: Option<String>,
    pub source: HelpSource,
}

/// Where to learn more about a compiler error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HelpSource {
    /// One of this exercise's hints is about the error.
    Hint { exercise: String },
    /// A chapter, another exercise or both teach it.
    Lesson {
        chapter: Option<String>,
        exercise: Option<String>,
    },
}
