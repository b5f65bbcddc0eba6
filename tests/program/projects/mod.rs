//! Tests projects: one codebase that the learner owns, with stages that test it from outside.

mod advice;
mod authoring;
mod background;
mod build_script;
mod building;
mod companions;
#[cfg(target_os = "linux")]
mod confinement;
#[cfg(all(target_os = "linux", target_env = "gnu"))]
mod crashes;
mod deep;
mod dependents;
mod exporting;
mod flask;
mod from_scratch;
mod gate;
mod go_tickets;
mod ignored_files;
mod inherited_variables;
mod joining;
mod judging;
mod limits;
#[cfg(target_os = "linux")]
mod no_proc;
mod optional_stages;
mod orders;
mod output;
mod own_code;
mod part_commits;
mod part_order;
mod released;
mod released_go;
mod scheduling;
mod servers;
mod serving;
mod several;
mod side_stages;
mod stacks;
mod ticket_checks;
mod tickets;
mod toolchains;
mod traces;
mod watching;

pub use crate::support::fixtures::projects as fixture;
