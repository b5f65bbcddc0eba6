//! Checks the kit's folders against the map in `kit/README.md`.

use std::fs;

use backlings_base::fs_util::entries;

use super::root;

/// Each folder of crates, and the other folders that it may depend on.
const FOLDERS: [(&str, &[&str]); 6] = [
    ("testing", &[]),
    ("tool-sims", &["testing"]),
    ("simulation", &["testing", "tool-sims"]),
    ("services", &["testing"]),
    ("labs", &["testing", "tool-sims", "services"]),
    (
        "projects",
        &["testing", "tool-sims", "simulation", "services", "labs"],
    ),
];

const OTHER_ENTRIES: [&str; 5] = ["README.md", "book", "go", "groups", "python"];

pub(super) struct KitCrate {
    folder: &'static str,
    pub(super) name: String,
}

impl KitCrate {
    pub(super) fn dir(&self) -> String {
        format!("kit/{}/{}", self.folder, self.name)
    }

    /// Returns the paths of its dependencies, relative to its own directory.
    fn path_dependencies(&self) -> Vec<String> {
        let manifest = fs::read_to_string(root().join(self.dir()).join("Cargo.toml")).unwrap();
        let paths = manifest.split("path = \"").skip(1);
        paths
            .map(|rest| rest.split('"').next().unwrap().to_string())
            .collect()
    }
}

fn names_in(dir: &str) -> Vec<String> {
    let paths = entries(&root().join(dir)).into_iter();
    paths
        .map(|path| path.file_name().unwrap().to_string_lossy().into_owned())
        .filter(|name| !name.starts_with('.'))
        .collect()
}

pub(super) fn crates() -> Vec<KitCrate> {
    let mut crates = Vec::new();
    for (folder, _) in FOLDERS {
        let names = names_in(&format!("kit/{folder}")).into_iter();
        crates.extend(names.map(|name| KitCrate { folder, name }));
    }
    crates
}

#[test]
fn a_crate_depends_only_on_the_folders_that_its_own_may_use() {
    let mut checked = 0;
    for kit_crate in crates() {
        let (_, allowed) = FOLDERS.iter().find(|it| it.0 == kit_crate.folder).unwrap();

        for path in kit_crate.path_dependencies() {
            let Some(in_kit) = path.strip_prefix("../../") else {
                continue;
            };
            let (folder, _) = in_kit.split_once('/').unwrap();
            let dir = kit_crate.dir();
            assert!(allowed.contains(&folder), "{dir} may not use kit/{in_kit}");
            checked += 1;
        }
    }
    assert!(checked > 0);
}

#[test]
fn the_map_has_every_folder_and_crate() {
    for name in names_in("kit") {
        let is_folder = FOLDERS.iter().any(|(folder, _)| *folder == name);
        let is_known = is_folder || OTHER_ENTRIES.contains(&name.as_str());
        assert!(is_known, "move kit/{name} into one of the kit's folders");
    }

    let map = fs::read_to_string(root().join("kit/README.md")).unwrap();
    for KitCrate { folder, name } in crates() {
        let link = format!("[`{name}`]({folder}/{name})");
        assert!(map.contains(&link), "kit/README.md lacks {link}");
    }

    for (folder, allowed) in FOLDERS {
        let start = format!("| [`{folder}`]");
        let row = map.lines().find(|line| line.starts_with(&start)).unwrap();
        let cell = row.split('|').nth(3).unwrap();
        let listed: Vec<&str> = cell.split('`').skip(1).step_by(2).collect();
        assert_eq!(listed, allowed, "the row of {folder} in kit/README.md");
    }
}
