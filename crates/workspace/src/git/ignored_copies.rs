//! Keeps the copies of the learner's ignored files out of Git.
//!
//! A file may be in snapshots and starts long before the learner ignores it. Its copies are then
//! listed in a `.gitignore` of those two directories. A line is never removed, because an old copy still
//! has the secret after the original or its rule is gone.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;
use std::time::SystemTime;

use anyhow::Context as _;
use backlings_base::encoding::decode_lossy;
use backlings_base::fs_util::{list_files, modified, read_cache, save, write_cache};
use backlings_base::logging::LogError;
use backlings_base::supervise::git;
use backlings_base::text::first_few;
use backlings_course::Course;
use backlings_judge::gitignore::{GITIGNORE, exact_line, parents};
use backlings_progress::{RealDisk, Snapshot, write_atomically};
use serde::{Deserialize, Serialize};

use super::copies::{ATTEMPTS, Copies, REPLACED_STARTS, STARTS, SavedDir};
use super::ignore_files::IgnoreFiles;
use super::repository::top_level;
use crate::Workspace;

/// Each computer lists its own copies, so the list ignores itself.
const HEADER: &str =
    "# The copies of files that you ignore. backlings adds to this list.\n/.gitignore\n";

/// The tracked copies that the learner has been told about, as pathspecs for `git rm`.
const TRACKED_LIST: &str = ".backlings/local/untrack";
const CACHE: &str = ".backlings/cache/ignored-copies.json";

/// An ignored file or directory, and one of its copies. The paths are relative to the workspace's root.
#[derive(PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct IgnoredCopy {
    path: String,
    original: String,
}

/// The result of a search for copies, which holds until one of its inputs changes.
#[derive(Serialize, Deserialize)]
struct Search {
    root: PathBuf,
    inputs: Vec<(PathBuf, Option<SystemTime>)>,
    /// The copies that Git has yet to be asked about.
    unchecked: BTreeSet<IgnoredCopy>,
}

/// Has Git ignore the copies of the files that it ignores. After a failure, the next call tries again.
pub fn ignore_copies(workspace: &Workspace, course: &Course) {
    search_and_ignore(workspace, course).log_error("ignoring the copies of ignored files");
}

/// Like [`ignore_copies`], but also says what to do about copies that Git already tracks. Each of those
/// is only reported once.
pub fn tracked_copies_note(workspace: &Workspace, course: &Course) -> Option<String> {
    let mut search =
        search_and_ignore(workspace, course).log_error("ignoring the copies of ignored files")?;
    if search.unchecked.is_empty() || top_level(workspace.root()).is_none() {
        return None;
    }

    let copies = std::mem::take(&mut search.unchecked);
    write_cache(&workspace.root().join(CACHE), &search);
    report_tracked(workspace, &copies).unwrap_or_else(|error| {
        Some(format!(
            "backlings couldn't check whether Git tracks copies of your ignored files: {error:#}"
        ))
    })
}

fn search_and_ignore(workspace: &Workspace, course: &Course) -> anyhow::Result<Search> {
    let root = workspace.root();
    if let Some(search) = read_cache::<Search>(&root.join(CACHE))
        && search.root == root
        && search
            .inputs
            .iter()
            .all(|(path, time)| modified(path) == *time)
    {
        return Ok(search);
    }

    let with_time = |path: &PathBuf| (path.clone(), modified(path));
    let copies = Copies::list(workspace, course);
    let mut inputs: Vec<_> = copies.listed.iter().map(with_time).collect();

    let mut ignore_files = IgnoreFiles::of(workspace);
    let mut ignored = BTreeSet::new();
    for saved in &copies.saved_dirs {
        ignored.extend(ignored_in(workspace, saved, &mut ignore_files));
    }
    inputs.extend(ignore_files.consulted.iter().map(with_time));

    for dir in [ATTEMPTS, STARTS] {
        add_rules(workspace, dir, &ignored)?;
    }

    let search = Search {
        root: root.into(),
        inputs,
        unchecked: ignored,
    };
    write_cache(&root.join(CACHE), &search);
    Ok(search)
}

fn ignored_in(
    workspace: &Workspace,
    saved: &SavedDir,
    ignore_files: &mut IgnoreFiles,
) -> Vec<IgnoredCopy> {
    let dir = workspace.root().join(&saved.path);
    let mut names = list_files(&dir, |_| false)
        .log_error("listing saved code")
        .unwrap_or_default();
    names.retain(|name| !Snapshot::reserves(name) && !name.starts_with(".backlings-"));

    let mut saved_ignore_files = IgnoreFiles::below(dir);
    let mut ignored = Vec::new();
    for name in &names {
        let original = |path: &str| format!("{}{path}", saved.original);
        let mut outermost_first = [""].into_iter().chain(parents(name)).chain([name.as_str()]);
        let Some(path) = outermost_first.find(|path| ignore_files.ignores(&original(path))) else {
            continue;
        };

        // A `!` rule that was saved with the file would override ours, unless Git skips the directory.
        let hidden = if saved_ignore_files.includes(path) {
            ""
        } else {
            path
        };
        ignored.push(IgnoredCopy {
            path: format!("{}{hidden}", saved.path),
            original: original(path),
        });
    }
    ignored
}

/// Adds the copies that are in `dir` to its `.gitignore`.
fn add_rules(
    workspace: &Workspace,
    dir: &str,
    copies: &BTreeSet<IgnoredCopy>,
) -> anyhow::Result<()> {
    let mut rules: BTreeSet<String> = copies.iter().flat_map(|it| rules_for(it, dir)).collect();

    let path = workspace.root().join(dir).join(GITIGNORE);
    let bytes = fs::read(&path).unwrap_or_else(|_| HEADER.into());
    let text = decode_lossy(&bytes).into_owned();
    for line in text.lines() {
        rules.remove(line);
    }
    if rules.is_empty() {
        return Ok(());
    }

    let lines: Vec<&str> = text
        .lines()
        .chain(rules.iter().map(String::as_str))
        .collect();
    Ok(write_atomically(
        &path,
        (lines.join("\n") + "\n").as_bytes(),
    )?)
}

fn rules_for(copy: &IgnoredCopy, dir: &str) -> Vec<String> {
    let Some(path) = copy.path.strip_prefix(dir) else {
        return Vec::new();
    };

    let mut rules = vec![exact_line(path)];
    // A reset can move a start and drop the learner's rule at the same time.
    if let Some(archives) = REPLACED_STARTS.strip_prefix(dir)
        && !path.starts_with(archives)
        && let Some((stage, inner)) = path.split_once('/')
    {
        rules.push(format!("/{archives}{stage}/*{}", exact_line(inner)));
    }
    rules
}

fn report_tracked(
    workspace: &Workspace,
    copies: &BTreeSet<IgnoredCopy>,
) -> anyhow::Result<Option<String>> {
    let index =
        git::ask(workspace.root(), &["ls-files", "-z"])?.context("`git ls-files` failed")?;
    let index = String::from_utf8_lossy(&index);
    let files = index.split_terminator('\0');
    let tracked: BTreeSet<&str> = files.flat_map(|file| parents(file).chain([file])).collect();

    let mut originals = BTreeSet::new();
    let mut pathspecs = BTreeSet::new();
    for copy in copies.iter().filter(|it| tracked.contains(&*it.path)) {
        originals.insert(backlings_base::paths::shown(&copy.original));
        for path in [&copy.path, &copy.original] {
            if tracked.contains(path.as_str()) {
                pathspecs.insert(format!(":(literal){path}\n"));
            }
        }
    }

    let list = workspace.root().join(TRACKED_LIST);
    let reported = fs::read_to_string(&list).unwrap_or_default();
    let reported: BTreeSet<String> = reported.split_inclusive('\n').map(String::from).collect();
    if pathspecs.is_subset(&reported) {
        return Ok(None);
    }

    workspace.state_paths().create_local_dir(&RealDisk)?;
    save(&list, String::from_iter(pathspecs))?;
    Ok(Some(format!(
        "Git already tracks copies of {}, which you ignore. In the workspace's root, run `git rm -r \
         --cached --ignore-unmatch --pathspec-from-file={TRACKED_LIST}` and commit. Earlier commits \
         keep their copies, so replace any secret that you have pushed.",
        first_few(&Vec::from_iter(originals))
    )))
}
