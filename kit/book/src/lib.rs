//! Runs mdBook. `backlings book` compiles this crate on first use, so that mdBook isn't a dependency
//! of backlings itself.
//!
//! `backlings book` also writes the `main.rs` that calls [`run`]. It can't be in the repository,
//! because `cargo install --git` rejects a repository in which two packages have a binary.

use std::env;
use std::process::ExitCode;

use mdbook_driver::MDBook;

/// Builds the mdBook project in the directory given as the program's only argument.
pub fn run() -> ExitCode {
    let Some(root) = env::args_os().nth(1) else {
        eprintln!("usage: backlings-book DIR");
        return ExitCode::FAILURE;
    };
    match MDBook::load(root).and_then(|book| book.build()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{error:#}");
            ExitCode::FAILURE
        }
    }
}
