//! Writes the READMEs of the workspace and its topics.

use backlings_base::fs_util::{entries, replace};
use backlings_course::{Course, File};

use crate::{Workspace, files};

pub(super) const README: &str = "README.md";

/// Writes the README, unless the learner has their own or has deleted ours.
pub(crate) fn add_readme(workspace: &Workspace) -> anyhow::Result<()> {
    let has_readme = (entries(workspace.root()).iter())
        .filter_map(|path| path.file_stem())
        .any(|stem| stem.eq_ignore_ascii_case("readme"));
    if !has_readme && !workspace.base_dir(README).exists() {
        for path in [workspace.root().join(README), workspace.base_dir(README)] {
            replace(&path, include_str!("../templates/readme.md.txt"))?;
        }
    }
    Ok(())
}

/// Installs the README of each installed topic. Returns notes about the files that were saved.
pub(crate) fn install_topic_readmes(
    workspace: &Workspace,
    course: &Course,
) -> anyhow::Result<Vec<String>> {
    let topics = (course.topics().iter())
        .filter(|it| workspace.base_dir("exercises").join(it.dir()).is_dir());
    let readmes = topics.filter_map(|topic| {
        let name = format!("exercises/{}/README.md", topic.dir());
        let bytes = course.bundle().read(&name).ok()?.to_vec();
        Some(File { name, bytes })
    });
    let readmes = Vec::from_iter(readmes);
    Ok(files::write_generated(workspace, &readmes, "update")?)
}
