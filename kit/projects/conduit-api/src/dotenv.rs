//! The project's `.env` file, from which a service may fill in the variables that a test leaves unset.

use std::env;

use http_tests::{Launch, dotenv_variables};

/// Returns whether the project has a `.env` file that sets the variable `name`.
pub fn dotenv_sets(name: &str) -> bool {
    // pydantic-settings ignores case.
    dotenv_variables()
        .iter()
        .any(|variable| variable.eq_ignore_ascii_case(name))
}

/// Gives a variable its default value.
pub trait EnvDefault {
    /// Keeps the service from inheriting the variable, so that it has to supply `default` itself. If
    /// `.env` would supply a value instead, this sets the variable to `default`.
    #[must_use]
    fn env_default(self, name: &str, default: &str) -> Self;
}

impl EnvDefault for Launch {
    fn env_default(self, name: &str, default: &str) -> Self {
        if dotenv_sets(name) {
            self.env(name, default)
        } else if env::var_os(name).is_some() {
            self.env_remove(name)
        } else {
            // An unchanged configuration can use the shared service.
            self
        }
    }
}
