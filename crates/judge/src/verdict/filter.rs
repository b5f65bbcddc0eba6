//! Says which of an exercise's tests a verdict covers.

/// Selects some of an exercise's tests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TestFilter {
    /// The tests whose names contain this string, as with `cargo test`.
    Contains(String),
    /// The test with this name, as it appears in a verdict.
    Exact(String),
    /// The Rust tests with these names.
    AnyOf(Vec<String>),
    /// All tests but those with these names.
    Except(Vec<String>),
    /// The Rust tests whose names don't contain `part`, among those that another filter selects.
    Lacks {
        part: String,
        among: Option<Box<Self>>,
    },
}

impl TestFilter {
    /// Returns whether the filter selects the test that libtest calls `name`.
    pub(crate) fn matches(&self, name: &str, prefix: &str) -> bool {
        match self {
            Self::Contains(part) => name.contains(part),
            Self::Lacks { part, among } => {
                !name.contains(part) && among.as_ref().is_none_or(|it| it.matches(name, prefix))
            }
            Self::Exact(test) => libtest_names(test, prefix).iter().any(|full| full == name),
            Self::AnyOf(tests) => tests
                .iter()
                .any(|test| libtest_names(test, prefix).contains(&name.into())),
            Self::Except(tests) => !tests.iter().any(|test| format!("{prefix}{test}") == name),
        }
    }

    /// Returns the filter without `prefix`, if it starts with that.
    pub(crate) fn strip_prefix(&self, prefix: &str) -> Option<Self> {
        Some(match self {
            Self::Contains(part) => Self::Contains(part.strip_prefix(prefix)?.into()),
            Self::Exact(test) => Self::Exact(test.strip_prefix(prefix)?.into()),
            Self::AnyOf(_) | Self::Except(_) | Self::Lacks { .. } => return None,
        })
    }

    /// Returns the libtest arguments that apply the filter.
    pub(crate) fn arguments(&self, prefix: &str) -> Vec<String> {
        match self {
            // Without `--`, libtest would parse a filter that starts with a dash as an option.
            Self::Contains(part) => vec!["--".into(), part.clone()],
            Self::Lacks { part, among } => {
                let mut arguments = vec!["--skip".into(), part.clone()];
                arguments.extend(among.iter().flat_map(|it| it.arguments(prefix)));
                arguments
            }
            Self::Exact(test) => Self::AnyOf(vec![test.clone()]).arguments(prefix),
            Self::AnyOf(tests) => {
                let mut arguments = vec!["--exact".into()];
                arguments.extend(tests.iter().flat_map(|test| libtest_names(test, prefix)));
                arguments
            }
            Self::Except(tests) => {
                let mut arguments = vec!["--exact".into()];
                for test in tests {
                    arguments.extend(["--skip".into(), format!("{prefix}{test}")]);
                }
                arguments
            }
        }
    }
}

/// Returns the names that libtest may use for a test in a verdict. The course's tests have the
/// prefix, but the learner's own tests may not.
pub(crate) fn libtest_names(test: &str, prefix: &str) -> [String; 2] {
    [format!("{prefix}{test}"), test.to_string()]
}
