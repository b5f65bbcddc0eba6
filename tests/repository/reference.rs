//! Keeps the source trees in `solutions/projects` equal to what the stages' diffs produce.

use std::collections::{BTreeMap, BTreeSet};
use std::{env, fs};

use backlings_course::Course;

use super::{files, root};

const UPDATE: &str = "UPDATE_REFERENCE";

/// Renames the files that cargo, Git or GitHub would treat as this repository's own.
fn stored_name(name: &str) -> String {
    let parts = name.split('/').map(|part| match part {
        "Cargo.toml" => "manifest.toml".to_string(),
        _ if part.starts_with('.') => format!("dot{part}"),
        _ => part.to_string(),
    });
    parts.collect::<Vec<_>>().join("/")
}

/// Returns the files of every finished reference, by their paths in the repository.
fn expected_files() -> BTreeMap<String, Vec<u8>> {
    let course = Course::from_dir(root()).unwrap();
    let mut expected = BTreeMap::new();
    for project in course.projects() {
        let mut stages = course.all_stages(&project.name);
        stages.retain(|it| !it.is_optional_stage());
        for &language in &project.languages {
            let last = stages.iter().rfind(|it| course.has_reference(it, language));
            for file in course.reference_after(last.unwrap(), language).unwrap() {
                let name = stored_name(&file.name);
                let path = format!(
                    "solutions/projects/{}/{}/{name}",
                    project.name,
                    language.name()
                );
                expected.insert(path, file.bytes);
            }
        }
    }
    expected
}

#[test]
fn the_reference_trees_match_the_stages() {
    let expected = expected_files();
    assert!(expected.contains_key("solutions/projects/conduit/rust/manifest.toml"));
    let mut paths: BTreeSet<String> = expected.keys().cloned().collect();
    files("solutions/projects", &mut paths);
    paths.remove("solutions/projects/README.md");
    paths.retain(|path| fs::read(root().join(path)).ok().as_ref() != expected.get(path));

    if env::var_os(UPDATE).is_none() {
        assert!(
            paths.is_empty(),
            "these files differ from the stages' diffs: {paths:#?}\nRegenerate them with \
             `{UPDATE}=1 cargo test --test repository reference_trees`."
        );
        return;
    }
    for path in paths {
        let file = root().join(&path);
        match expected.get(&path) {
            Some(bytes) => backlings_base::fs_util::save(&file, bytes).unwrap(),
            None => fs::remove_file(file).unwrap(),
        }
    }
}
