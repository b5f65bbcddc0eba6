//! Finds the files of a learner's project.
//!
//! Unlike in an exercise's directory, hidden files count, because a project has files such as
//! `.gitignore`. Ignored and generated files don't, and such directories are never visited.

pub mod editor_files;
mod generated;
pub mod gitignore;
pub(crate) mod tree;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

use backlings_base::attributes::{Attributes, mode};
use backlings_course::File;
use backlings_course::project::PROJECTS;
use backlings_course::project::config::{CONFIG, ConfigError, ProjectConfig};

use super::unreadable::Unreadable;
use generated::Generated;
use gitignore::{GITIGNORE, Rules, parents};

/// Top-level names with this prefix belong to backlings.
const RESERVED_PREFIX: &str = ".backlings-";
/// The directory in a project where the code that will replace it is prepared.
pub const PROJECT_STAGING: &str = ".backlings-staging";
/// While this file exists in a project, the project is a mix of old and new code.
pub const PROJECT_JOURNAL: &str = ".backlings-staging/journal.json";

/// A larger file isn't source code. It is usually an executable or a data set.
const MAX_FILE_BYTES: u64 = 4 << 20;
const MAX_TOTAL_BYTES: u64 = 32 << 20;
const MAX_ENTRIES: usize = 2_000;

/// The directories and files that make up a project.
#[derive(Debug, Default)]
pub struct Listing {
    /// The project's directory.
    pub root: PathBuf,
    /// Every directory, starting with the project's own.
    pub dirs: Vec<PathBuf>,
    /// Each file's relative path, with `/` separators, and its metadata. A link to a file counts.
    pub files: Vec<(String, fs::Metadata)>,
    pub attributes: Attributes,
    pub rules: Rules,
    /// The entries of `dirs` that the rules ignore. A directory's path ends with `/`.
    pub ignored: Vec<String>,
    /// The files that are only left out because of their size.
    pub too_large: Vec<String>,
    /// The entries that are only left out because a build or a service usually writes such files.
    pub presumed_output: Vec<String>,
    /// The entries that are left out because their names aren't UTF-8.
    pub misnamed: Vec<String>,
    bytes: u64,
}

/// Lists a project without reading its files. Symbolic links to directories aren't followed. If
/// `dir` is `WORKSPACE/projects/NAME`, the workspace's `.gitignore` files apply too.
///
/// # Errors
/// Fails if a directory is unreadable, or if the project exceeds a limit or is being replaced.
pub fn list(dir: &Path) -> Result<Listing, Unreadable> {
    if dir.join(PROJECT_JOURNAL).exists() {
        return Err(Unreadable::BeingReplaced { path: dir.into() });
    }

    let mut listing = Listing {
        root: dir.into(),
        rules: workspace_rules(dir)?,
        ..Listing::default()
    };
    listing.visit(dir, "")?;
    if editor_files::contains(dir, editor_files::SETTINGS) {
        // Otherwise, a copy of the project would have an empty directory.
        listing.attributes.dirs.remove(".vscode");
    }
    listing.files.sort_by(|one, two| one.0.cmp(&two.0));
    Ok(listing)
}

/// Reads a project's files, sorted by name.
pub fn read(dir: &Path) -> Result<Vec<File>, Unreadable> {
    list(dir)?.read()
}

/// Parses the `backlings.toml` among the `files` of the project in `dir`. If the file exists but
/// wasn't read, the error says why.
pub fn config(dir: &Path, files: &[File]) -> Result<ProjectConfig, ConfigError> {
    let path = dir.join(CONFIG);
    match ProjectConfig::among(files) {
        Err(ConfigError::Missing) if path.is_symlink() || path.exists() => Err(why_unread(&path)),
        result => result,
    }
}

/// Explains why the configuration at `path` isn't among the project's files.
fn why_unread(path: &Path) -> ConfigError {
    match fs::metadata(path) {
        Ok(found) if found.is_file() && found.len() > MAX_FILE_BYTES => ConfigError::TooLarge {
            mebibytes: MAX_FILE_BYTES >> 20,
        },
        Ok(found) if found.is_file() => ConfigError::Missing,
        _ => ConfigError::NotAFile,
    }
}

impl Listing {
    /// Returns whether a file at this relative path is, or would be, ignored or generated.
    pub fn leaves_out(&self, name: &str) -> bool {
        let mut paths = parents(name).chain([name]);
        self.rules.ignores(name) || paths.any(|path| self.generated(path).is_some())
    }

    /// Returns what generated an entry, unless a `!` rule includes it anyway.
    fn generated(&self, path: &str) -> Option<Generated> {
        let generated = Generated::of(&self.root, path.trim_end_matches('/'))?;
        let is_included = match generated {
            Generated::Private => false,
            Generated::ByTool | Generated::OutputDir => self.rules.includes_by_name(path),
            Generated::DataFile => self.rules.includes(path),
        };
        (!is_included).then_some(generated)
    }

    fn read(&self) -> Result<Vec<File>, Unreadable> {
        let mut files = Vec::new();
        for (name, _) in &self.files {
            let path = self.root.join(name);
            let name = name.clone();
            if let Some(bytes) = if_present(&path, fs::read(&path))? {
                files.push(File { name, bytes });
            }
        }
        Ok(files)
    }

    /// Lists a directory recursively. `prefix` is its path in the project, with a trailing slash.
    fn visit(&mut self, dir: &Path, prefix: &str) -> Result<(), Unreadable> {
        let Some(entries) = if_present(dir, fs::read_dir(dir))? else {
            return Ok(());
        };
        self.dirs.push(dir.into());
        if let Some(contents) = read_gitignore(dir)? {
            self.rules.add(prefix, &contents);
        }

        for entry in entries.flatten() {
            let Ok(metadata) = entry.metadata() else {
                continue;
            };
            let name = format!("{prefix}{}", entry.file_name().display());
            if entry.file_name().to_str().is_none() {
                self.misnamed.push(name);
                continue;
            }
            if name.starts_with(RESERVED_PREFIX) {
                continue;
            }

            // The rules recognize a directory by its trailing slash.
            let path = if metadata.is_dir() {
                format!("{name}/")
            } else {
                name.clone()
            };
            if self.rules.matches(&path) {
                self.ignored.push(path);
            } else if let Some(generated) = self.generated(&path) {
                if matches!(generated, Generated::OutputDir | Generated::DataFile) {
                    self.presumed_output.push(path);
                }
            } else if metadata.is_dir() {
                if let Some(mode) = mode(&metadata) {
                    self.attributes.dirs.insert(name, mode);
                }
                self.visit(&entry.path(), &path)?;
            } else {
                self.add_file(name, metadata);
            }
            self.check_limits()?;
        }
        Ok(())
    }

    /// Records a file's link target or mode, and lists it unless it is too large.
    fn add_file(&mut self, name: String, mut metadata: fs::Metadata) {
        let path = self.root.join(&name);
        if metadata.is_symlink() {
            if let Ok(target) = path.read_link()
                && target.to_str().is_some()
            {
                self.attributes.links.insert(name.clone(), target);
            }
            // Follow the link, unless it is broken.
            metadata = fs::metadata(&path).unwrap_or(metadata);
        } else if metadata.len() > MAX_FILE_BYTES {
            self.too_large.push(name.clone());
        } else if metadata.is_file()
            && let Some(mode) = mode(&metadata)
        {
            self.attributes.modes.insert(name.clone(), mode);
        }

        if metadata.is_file() && metadata.len() <= MAX_FILE_BYTES {
            self.bytes += metadata.len();
            self.files.push((name, metadata));
        }
    }

    fn check_limits(&self) -> Result<(), Unreadable> {
        if self.dirs.len() + self.files.len() > MAX_ENTRIES {
            return Err(Unreadable::ProjectTooLarge {
                path: self.largest_dir(|_| 1),
                limit: format!("{MAX_ENTRIES} files and directories"),
            });
        }
        if self.bytes > MAX_TOTAL_BYTES {
            return Err(Unreadable::ProjectTooLarge {
                path: self.largest_dir(fs::Metadata::len),
                limit: format!("{} MiB in total", MAX_TOTAL_BYTES >> 20),
            });
        }
        Ok(())
    }

    /// Returns the innermost directory that accounts for more than half of the project's size.
    fn largest_dir(&self, size: fn(&fs::Metadata) -> u64) -> PathBuf {
        let mut sizes: BTreeMap<&str, u64> = BTreeMap::new();
        for (name, found) in &self.files {
            for dir in parents(name) {
                *sizes.entry(dir).or_default() += size(found);
            }
        }

        let total: u64 = self.files.iter().map(|(_, found)| size(found)).sum();
        let largest = sizes.into_iter().rfind(|(_, size)| *size > total / 2);
        self.root.join(largest.unwrap_or_default().0)
    }
}

/// Reads the rules between a project and the root of its workspace, if it is in one.
fn workspace_rules(dir: &Path) -> Result<Rules, Unreadable> {
    let mut rules = Rules::default();
    if let Some(projects) = dir.parent().filter(|it| it.ends_with(PROJECTS))
        && let (Some(root), Some(name)) = (projects.parent(), dir.file_name())
    {
        let name = name.display();
        for (above, path) in [
            (projects, format!("{name}/")),
            (root, format!("{PROJECTS}/{name}/")),
        ] {
            rules.add_outer(&path, &read_gitignore(above)?.unwrap_or_default());
        }
    }
    Ok(rules)
}

fn read_gitignore(dir: &Path) -> Result<Option<Vec<u8>>, Unreadable> {
    let path = dir.join(GITIGNORE);
    if path.is_file() {
        if_present(&path, fs::read(&path))
    } else {
        Ok(None)
    }
}

/// Returns `None` if the file was deleted in the meantime.
fn if_present<T>(path: &Path, read: io::Result<T>) -> Result<Option<T>, Unreadable> {
    match read {
        Ok(read) => Ok(Some(read)),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(source) => Err(Unreadable::Io {
            path: path.into(),
            source,
        }),
    }
}
