//! Moves each object into or out of Git's reach, according to the files that it is a copy of.

use std::collections::{BTreeMap, BTreeSet};
use std::io;

use backlings_course::Course;

use super::copies::Original;
use super::format::Manifest;
use super::objects::Objects;
use crate::Workspace;
use crate::git::is_work_set_aside;
use crate::git::sharing::Sharing;

pub(super) fn publish(
    workspace: &Workspace,
    course: &Course,
    manifests: &[Manifest],
    sharing: &mut Sharing<'_>,
) -> io::Result<()> {
    let objects = Objects::of(workspace);
    let [tracked, local] = objects.list();

    let mut publishable = BTreeSet::new();
    let mut is_ignored_everywhere = BTreeMap::new();
    for manifest in manifests {
        let Some(Original { dir, exercise }) = Original::of(course, &manifest.path) else {
            continue;
        };

        for (name, file) in &manifest.files {
            let object = file.id.to_string();
            if tracked.contains(&object) {
                let is_ignored = is_ignored_everywhere.entry(&file.id).or_insert(true);
                *is_ignored = *is_ignored && sharing.must_withdraw(&dir, name);
            } else if local.contains(&object) && sharing.allows(&dir, name, exercise.as_ref()) {
                publishable.insert(&file.id);
            }
        }
    }

    for id in publishable {
        objects.publish(id)?;
    }

    is_ignored_everywhere.retain(|_, is_ignored| *is_ignored);
    if !is_ignored_everywhere.is_empty() && !is_work_set_aside(workspace) {
        for id in is_ignored_everywhere.into_keys() {
            objects.withdraw(id)?;
        }
    }
    Ok(())
}
