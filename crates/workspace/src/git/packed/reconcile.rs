//! Compares each copy with its manifest, and updates whichever of the two hasn't changed.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use backlings_base::fs_util::{list_files, read_cache, replace};
use backlings_base::logging::LogError;
use backlings_course::{ContentHash, Course, File};
use backlings_judge::ProjectTree;
use backlings_judge::gitignore::parents;
use backlings_progress::Store;
use backlings_study::current_names;
use serde::{Deserialize, Serialize};

use super::copies::{ATTEMPTS, Copies, Original, STARTS, is_start};
use super::format::{Manifest, ObjectId, PACKED, write_json};
use super::objects::Objects;
use super::plain;
use super::stamp::Stamp;
use crate::Workspace;
use crate::files::Contents;
use crate::git::{is_work_set_aside, sharing};

/// The last known state of every copy, in the local directory.
const STATES: &str = "packed.json";

/// A copy and its manifest, as they were when they last agreed.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct State {
    /// The hash of the manifest's file.
    manifest: Option<String>,
    /// The files of a start.
    files: Option<Stamp>,
    /// Whether the contents of some files haven't reached this computer.
    is_incomplete: bool,
}

pub(super) struct Reconciled {
    pub(super) manifests: Vec<Manifest>,
    /// The files that the result depends on, besides the copies and the manifests.
    pub(super) consulted: Vec<PathBuf>,
    /// The first failure, which doesn't hold up the other copies.
    pub(super) error: Option<anyhow::Error>,
}

pub(super) fn reconcile(
    workspace: &Workspace,
    course: &Course,
    store: &Store,
) -> anyhow::Result<Reconciled> {
    let states_path = workspace.state_paths().local.join(STATES);
    let mut known: BTreeMap<String, State> = read_cache(&states_path).unwrap_or_default();

    let packed_paths = Copies::list(&workspace.state().join(PACKED)).paths;
    let was_packed = known.values().any(|state| state.manifest.is_some());
    if was_packed && packed_paths.is_empty() && !is_work_set_aside(workspace) {
        // The whole directory was deleted, which must not take the starts with it.
        known.clear();
    }

    let reconciler = Reconciler {
        workspace,
        course,
        store,
        objects: Objects::of(workspace),
        tracked_dirs: OnceCell::new(),
        logged_snapshots: OnceCell::new(),
    };
    let mut paths = Copies::list(&workspace.state()).paths;
    paths.extend(packed_paths);

    let mut states = BTreeMap::new();
    let mut manifests = Vec::new();
    let mut error = None;
    for path in paths {
        let mut pair = Pair::read(workspace, &path);
        let result = reconciler.reconcile(&mut pair, known.get(&path));
        match result.with_context(|| workspace.display_path(&pair.dir)) {
            Ok(state) => drop(states.insert(path, state)),
            Err(cause) => {
                error.get_or_insert(cause);
                states.extend(known.get(&path).map(|state| (path, state.clone())));
            }
        }
        manifests.extend(pair.manifest);
    }
    if states != known {
        replace(&states_path, serde_json::to_vec(&states)?)?;
    }

    let history = reconciler.logged_snapshots.get();
    Ok(Reconciled {
        manifests,
        consulted: Vec::from_iter(history.map(|_| workspace.state_paths().history)),
        error,
    })
}

/// Forgets the last known states, so that a start that is missing is unpacked, and not taken for removed.
pub(super) fn forget(workspace: &Workspace) {
    let path = workspace.state_paths().local.join(STATES);
    if path.exists() {
        fs::remove_file(path).log_error("forgetting the packed copies");
    }
}

/// A copy and its manifest, either of which may be missing.
struct Pair {
    path: String,
    dir: PathBuf,
    manifest_path: PathBuf,
    manifest: Option<Manifest>,
    manifest_hash: Option<String>,
}

impl Pair {
    fn read(workspace: &Workspace, path: &str) -> Self {
        let manifest_path = workspace.state().join(PACKED).join(path);
        let contents = Contents::of(&manifest_path);
        let bytes = contents.bytes();

        // A sync program's conflict copy has another path.
        let manifest = bytes.and_then(Manifest::parse).filter(|it| it.path == path);
        Self {
            path: path.into(),
            dir: workspace.state().join(path),
            manifest_path,
            manifest,
            manifest_hash: bytes.map(|bytes| ContentHash::of([("", bytes)]).to_string()),
        }
    }

    fn files(&self) -> Option<Stamp> {
        if !is_start(&self.path) || !self.dir.is_dir() {
            return None;
        }
        let names = list_files(&self.dir, |_| false).log_error("listing a start")?;
        Some(Stamp::of(names.iter().map(|name| self.dir.join(name))))
    }
}

struct Reconciler<'a> {
    workspace: &'a Workspace,
    course: &'a Course,
    store: &'a Store,
    objects: Objects<'a>,
    tracked_dirs: OnceCell<BTreeSet<String>>,
    logged_snapshots: OnceCell<BTreeSet<PathBuf>>,
}

impl Reconciler<'_> {
    fn reconcile(&self, pair: &mut Pair, known: Option<&State>) -> anyhow::Result<State> {
        let is_complete = if is_start(&pair.path) {
            self.reconcile_start(pair, known)?
        } else {
            self.reconcile_immutable(pair, known)?
        };

        Ok(State {
            manifest: pair.manifest_hash.clone(),
            files: pair.files(),
            is_incomplete: !is_complete,
        })
    }

    /// Never changes or removes a file of the copy. Returns whether it is complete.
    fn reconcile_immutable(&self, pair: &mut Pair, known: Option<&State>) -> anyhow::Result<bool> {
        if let Some(manifest) = &pair.manifest {
            if known.is_some_and(|it| !it.is_incomplete) && pair.dir.exists() {
                return Ok(true);
            }
            return self.unpack(&pair.dir, manifest, read_if_present(&pair.dir)?);
        }

        // A manifest that has gone belongs to another commit, unless the history still names the copy.
        let is_wanted = pair.dir.is_dir()
            && !self.is_tracked(&pair.path)
            && (known.is_none() || self.is_logged(&pair.dir));
        if is_wanted {
            self.pack(pair)?;
        }
        Ok(true)
    }

    /// A start follows Git like a tracked file. Returns whether it is complete.
    fn reconcile_start(&self, pair: &mut Pair, known: Option<&State>) -> anyhow::Result<bool> {
        let last = known.cloned().unwrap_or_default();
        let has_new_manifest = pair.manifest_hash != last.manifest;
        let has_new_files = pair.files() != last.files;

        if has_new_files && !(has_new_manifest && pair.manifest.is_some()) {
            if pair.dir.is_dir() {
                if known.is_some() || !self.is_tracked(&pair.path) {
                    self.pack(pair)?;
                }
                return Ok(!last.is_incomplete);
            }
            if pair.manifest.is_some() {
                fs::remove_file(&pair.manifest_path)?;
                *pair = Pair::read(self.workspace, &pair.path);
                return Ok(true);
            }
        }

        let Some(manifest) = &pair.manifest else {
            let was_removed = has_new_manifest && pair.manifest_hash.is_none();
            if was_removed && pair.dir.is_dir() && !self.is_tracked(&pair.path) {
                plain::remove(&pair.dir)?;
            }
            return Ok(true);
        };
        if !has_new_manifest && !has_new_files && !last.is_incomplete {
            return Ok(true);
        }

        let current = read_if_present(&pair.dir)?;
        let is_same = |tree: &ProjectTree| Manifest::of(&pair.path, tree).is_part_of(manifest);
        self.unpack(&pair.dir, manifest, current.filter(is_same))
    }

    fn pack(&self, pair: &mut Pair) -> anyhow::Result<()> {
        let tree = plain::read(&pair.dir)?;
        let manifest = Manifest::of(&pair.path, &tree);
        if (pair.manifest.as_ref()).is_some_and(|old| manifest.is_part_of(old)) {
            return Ok(());
        }

        for file in &tree.files {
            if let Some(listed) = manifest.files.get(&file.name) {
                let mode = tree.mode_of(file, 0o644);
                self.objects.add(&listed.id, &file.bytes, mode)?;
            }
        }
        write_json(&pair.manifest_path, &manifest)?;
        *pair = Pair::read(self.workspace, &pair.path);
        Ok(())
    }

    /// Replaces `dir` with the files that `kept` has, and those of the others that can be found.
    /// Returns whether that is all of them.
    fn unpack(
        &self,
        dir: &Path,
        manifest: &Manifest,
        kept: Option<ProjectTree>,
    ) -> anyhow::Result<bool> {
        let is_kept = |name: &str| kept.as_ref().is_some_and(|it| it.contents(name).is_some());
        let wanted = Vec::from_iter(manifest.files.iter().filter(|(name, _)| !is_kept(name)));
        let stored = (self.objects).find(&Vec::from_iter(wanted.iter().map(|(_, it)| &it.id)));

        let mut found = Vec::new();
        for (name, file) in &wanted {
            let bytes = stored.get(&file.id).cloned();
            let bytes = bytes.or_else(|| self.unchanged_original(manifest, name, &file.id));
            found.extend(bytes.map(|bytes| File::new(*name, bytes)));
        }
        let is_complete = found.len() == wanted.len();

        let base = match kept {
            Some(_) if found.is_empty() => return Ok(is_complete),
            Some(kept) => kept,
            None => without_files(manifest),
        };
        let tree = ProjectTree::new([base.files, found].concat(), base.attributes);
        plain::replace(dir, tree, manifest)?;
        Ok(is_complete)
    }

    /// Returns the contents of the learner's own file, if they are the ones that were copied.
    fn unchanged_original(
        &self,
        manifest: &Manifest,
        name: &str,
        id: &ObjectId,
    ) -> Option<Vec<u8>> {
        let dir = Original::of(self.course, &manifest.path)?.dir;
        let contents = Contents::of(&self.workspace.root().join(dir).join(name));
        let bytes = contents.bytes()?;
        (ObjectId::of(bytes) == *id).then(|| bytes.to_vec())
    }

    /// Returns whether Git tracks a copy's plain directory, as it does for those of releases up to 0.19.
    fn is_tracked(&self, path: &str) -> bool {
        let dirs = self.tracked_dirs.get_or_init(|| {
            let args = ["ls-files", "-z", "--", ATTEMPTS, STARTS];
            let files = sharing::list(&self.workspace.state(), &args);
            let dirs = files.iter().flat_map(|file| parents(file));
            dirs.map(String::from).collect()
        });
        dirs.contains(&format!("{path}/"))
    }

    fn is_logged(&self, dir: &Path) -> bool {
        let dirs = self.logged_snapshots.get_or_init(|| {
            let log = self
                .store
                .snapshot_log(&current_names(self.course), &|_| true);
            let log = log.log_error("reading the history").unwrap_or_default();
            log.paths().map(PathBuf::from).collect()
        });
        dirs.contains(dir)
    }
}

fn read_if_present(dir: &Path) -> std::io::Result<Option<ProjectTree>> {
    dir.exists().then(|| plain::read(dir)).transpose()
}

/// Returns the part of a copy that its manifest contains.
fn without_files(manifest: &Manifest) -> ProjectTree {
    let metadata = manifest.metadata.iter();
    let files = metadata.map(|(name, text)| File::new(name, text.as_str()));

    let mut tree = ProjectTree::from(Vec::from_iter(files));
    tree.attributes.links = manifest.links.clone();
    tree
}
