//! Workspaces for the tests of other crates.
//!
//! `workspace` can only use them in its `tests` directory. Its unit tests compile a second copy of that
//! crate, whose types differ from the ones here.

#![allow(clippy::unwrap_used, reason = "tests may panic")]

mod actions;
pub mod hello;
pub mod learner;

use backlings_course::Course;
use backlings_judge::Invocation;
use backlings_progress::Store;
use backlings_workspace::{Context, Workspace};

fn open(workspace: Workspace, course: Course) -> Context {
    Context {
        store: Store::open(&workspace.state()).unwrap().0,
        course,
        cwd: workspace.root().to_path_buf(),
        invocation: Invocation {
            program: "backlings".into(),
            options: Vec::new(),
            dir: None,
        },
        workspace,
    }
}
