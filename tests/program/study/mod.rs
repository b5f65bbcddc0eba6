//! Tests what a learner does next: roadmaps, schedules, skips and reports of progress.

mod inclusion;
mod progress_html;
mod roadmap;
mod roadmap_changes;
mod roadmap_walk;
mod simulation;
mod skills;
mod standing;
#[cfg(unix)]
mod steps;
