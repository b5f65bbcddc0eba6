//! Exports the project of a stage, with a README and optionally with a Git history.

mod commits;
mod git;
mod own_repository;
mod readme;
mod replay;
mod template;
mod timeline;

use std::io;
use std::path::Path;

use backlings_base::exit::bail_usage;
use backlings_base::text::first_few;
use backlings_course::Exercise;
use backlings_judge::{ProjectListing, ProjectTree, Sources, list_project, project_config};

use super::destination::write_or_clean_up;
use crate::git::IgnoreFiles;
use crate::projects::Provided;
use crate::{Context, Workspace};
use git::Git;
use timeline::{Archive, Timeline};

/// Copies a stage's project into `dir`, and returns sentences about the copy.
pub fn export_stage(
    context: &Context,
    stage: &Exercise,
    sources: Sources,
    dir: &Path,
    with_history: bool,
) -> anyhow::Result<Vec<String>> {
    let mut listing = list_project(&context.workspace.project_dir(stage))?;
    let config = project_config(&listing.root, &sources.files);
    let mut tree = ProjectTree::new(sources.files, listing.attributes.clone());
    leave_out_ignored(&context.workspace, stage, &mut listing, &mut tree);

    let archive = Archive {
        context,
        stages: &context
            .course
            .all_stages(stage.project().unwrap_or_default()),
        provided: &Provided::load(&context.course, stage)?,
        listing: &listing,
        current: &tree.clone(),
    };

    let timeline = archive.timeline()?;
    let has_new_readme = readme::replace(&archive, &timeline.now, &mut tree)?;

    let reference_note = reference_note(archive.stages, &timeline);

    // The commits come last, because those in a repository that was already there can't be taken back.
    let mut notes = write_or_clean_up(dir, || {
        tree.write(dir)
            .map_err(|error| super::cannot_create(dir, &error))?;
        if with_history {
            write_history(&archive, timeline, &tree, dir)
        } else {
            Ok(Vec::new())
        }
    })?;

    notes.extend(reference_note);
    if has_new_readme {
        notes.push("Its README.md is new, and describes the stages so far.".into());
    } else if let Err(error) = config {
        notes.push(format!("No README was generated, because {error}"));
    }
    notes.extend(omissions(listing, dir)?);
    Ok(notes)
}

/// Names the stages that aren't the learner's work, because the copy may end up in a portfolio.
fn reference_note(stages: &[&Exercise], timeline: &Timeline<'_>) -> Option<String> {
    let taken = timeline.now.taken.iter();
    let names = Vec::from_iter(taken.map(|&index| stages[index].name.clone()));
    if names.is_empty() {
        return None;
    }
    Some(format!(
        "Stages with the reference's code: {}",
        first_few(&names)
    ))
}

/// A listing only knows the workspace's `.gitignore` files, so this applies the rest of Git's rules.
fn leave_out_ignored(
    workspace: &Workspace,
    stage: &Exercise,
    listing: &mut ProjectListing,
    tree: &mut ProjectTree,
) {
    IgnoreFiles::of(workspace).add_rules_for(&stage.code_dir(), &mut listing.rules);
    let rules = &listing.rules;

    let ignored = tree.names().filter(|name| rules.ignores(name));
    listing.ignored.extend(ignored.cloned());
    listing
        .attributes
        .links
        .retain(|name, _| !rules.ignores(name));

    tree.retain(|name| !rules.ignores(name));
    let dirs = &mut tree.attributes.dirs;
    dirs.retain(|name, _| !rules.ignores(&format!("{name}/")));
}

/// Creates the repository in `dir`, from the project's own one or else from the timeline. Returns
/// sentences about the result.
fn write_history(
    archive: &Archive<'_>,
    mut timeline: Timeline<'_>,
    current: &ProjectTree,
    dir: &Path,
) -> anyhow::Result<Vec<String>> {
    let project = Git(&archive.listing.root);
    let export = Git(dir);

    project.check()?;
    if export.has_commits()? {
        bail_usage!(
            "the repository in {} already has commits; choose a new or empty directory",
            dir.display()
        );
    }

    if own_repository::exists(project, Git(archive.context.workspace.root()))? {
        return own_repository::copy(archive.listing, export, current);
    }
    for revision in &mut timeline.revisions {
        readme::replace(archive, &revision.scope, &mut revision.tree)?;
    }
    commits::create(project, export, &timeline, current)
}

/// Returns sentences about what the copy in `dir` lacks.
fn omissions(listing: ProjectListing, dir: &Path) -> io::Result<Vec<String>> {
    let export_root = dir.canonicalize()?;
    let is_in_export = |name: &str| {
        export_root
            .join(name)
            .canonicalize()
            .is_ok_and(|it| it.starts_with(&export_root))
    };

    let links = listing.attributes.links.into_keys().collect();
    let names_by_reason = [
        (super::LEFT_OUT, listing.ignored),
        ("Left out because of their size", listing.too_large),
        (
            "Left out as build output or data, unless .gitignore includes them with `!NAME`",
            listing.presumed_output,
        ),
        (
            "Left out because their names aren't UTF-8",
            listing.misnamed,
        ),
        ("Links whose targets aren't in the copy", links),
    ];

    let mut notes = Vec::new();
    for (reason, mut names) in names_by_reason {
        names.retain(|name| !is_in_export(name));
        names.sort();
        if !names.is_empty() {
            notes.push(format!("{reason}: {}", first_few(&names)));
        }
    }
    Ok(notes)
}
