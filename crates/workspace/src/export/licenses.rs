//! The license files that cover the course's code in an exported project.

use std::fs;

use anyhow::Context as _;
use backlings_course::{Bundle, Course, File};

const OURS: [&str; 2] = ["LICENSE-APACHE", "LICENSE-MIT"];

/// Returns the license files for a project that contains the files `kit`. A third-party course has
/// its own license, so ours only covers the kit crates that it copied from the official course.
pub(super) fn of(course: &Course, official: &Bundle, kit: &[File]) -> anyhow::Result<Vec<File>> {
    let our_licenses_in = |dir: &str| -> anyhow::Result<Vec<File>> {
        let license = |name| Ok(File::new(format!("{dir}{name}"), official.read(name)?));
        OURS.into_iter().map(license).collect()
    };

    let Some(dir) = course.bundle().dir() else {
        return our_licenses_in("");
    };

    let mut files = Vec::new();
    for entry in fs::read_dir(dir).with_context(|| format!("cannot list {}", dir.display()))? {
        let name = entry?.file_name().to_string_lossy().into_owned();
        if is_license(&name) && course.bundle().contains(&name) {
            files.push(course.bundle().file_at(&name)?);
        }
    }
    files.sort_by(|one, two| one.name.cmp(&two.name));

    // A course may have copied a crate with or without its folder.
    let mut originals = official.list("kit")?;
    originals.retain(|path| !path.starts_with("kit/groups/"));
    let is_copy = |file: &File| {
        let in_kit = file.name.trim_start_matches("kit");
        originals.iter().any(|path| path.ends_with(in_kit))
    };
    if kit.iter().any(is_copy) {
        files.extend(our_licenses_in("kit/")?);
    }
    Ok(files)
}

fn is_license(name: &str) -> bool {
    let name = name.to_uppercase();
    ["LICENSE", "LICENCE", "COPYING", "NOTICE"]
        .iter()
        .any(|start| name.starts_with(start))
}
