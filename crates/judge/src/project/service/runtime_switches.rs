//! Lists the environment variables that a service must not inherit from the learner's shell.

/// Variables that change how a correct program behaves. For example, `PYTHONSAFEPATH` hides its
/// modules, and `GODEBUG` can turn off the router's patterns.
pub(crate) const RUNTIME_SWITCHES: [&str; 11] = [
    "GODEBUG",
    "GOGC",
    "GOMEMLIMIT",
    "GOTRACEBACK",
    "PYTEST_ADDOPTS",
    "PYTHONINSPECT",
    "PYTHONIOENCODING",
    "PYTHONOPTIMIZE",
    "PYTHONSAFEPATH",
    "PYTHONVERBOSE",
    "PYTHONWARNINGS",
];
