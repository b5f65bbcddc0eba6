//! An in-memory filesystem.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};

use sim_common::note;

use crate::error::{Result, refused, unsupported};
use crate::path;

/// One megabyte. Docker uses decimal units.
pub const MB: u64 = 1_000_000;

/// The time zone database. Its file `UTC` stands for every zone.
pub(crate) const ZONEINFO: &str = "/usr/share/zoneinfo";

/// The beginnings of the paths where a real image has far more files than its model.
const SYSTEM_PATHS: &str = "/dev/ /etc/ /lib /bin/ /proc/ /sbin/ /usr/bin/ /usr/include/ /usr/sbin/ \
    /usr/lib /usr/share/ /var/ /usr/local/include /usr/local/lib/lib /usr/local/etc /usr/local/sbin \
    /usr/local/share/ /usr/local/src /media /sys/ /root/.cache";

/// The same for the toolchains, which only some images have.
const TOOLCHAINS: [&str; 2] = ["/usr/local/go", "/usr/local/rustup"];

/// A simplified model of a file's contents.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Content {
    /// A directory.
    Dir,
    /// A symbolic link to this path.
    Link(String),
    /// A text file.
    Text(String),
    /// Opaque data that only has a size.
    Data,
    /// The root CA certificates.
    Certificates,
    /// glibc version 2.N.
    Glibc(u32),
    /// A command from a base image or a package.
    Tool(String, Linking),
    /// A binary built by cargo or go.
    Program(Program),
}

/// How an executable is linked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Linking {
    /// Statically linked.
    Static,
    /// Dynamically linked against glibc 2.N or later.
    Glibc(u32),
    /// Dynamically linked against musl.
    Musl,
}

/// The sample service: a binary, or a Python module with its dependencies.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Program {
    /// The contents of its source file.
    pub source: String,
    /// The contents of the lock file that pinned its dependencies.
    pub lock: Option<String>,
    /// Whether it is an optimized build.
    pub release: bool,
    /// How it is linked.
    pub linking: Linking,
}

impl Program {
    pub(crate) fn is_go(&self) -> bool {
        self.source.lines().any(|line| line == "package main")
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct User {
    pub uid: u32,
    pub gid: u32,
}

/// A file, directory or symbolic link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct File {
    /// The file's type and contents.
    pub content: Content,
    /// The size in bytes.
    pub size: u64,
    pub(crate) mode: u32,
    pub(crate) owner: User,
    pub(crate) modified: u64,
}

pub(crate) const READ: u32 = 4;
pub(crate) const WRITE: u32 = 2;
pub(crate) const EXECUTE: u32 = 1;

impl File {
    pub(crate) fn new(content: Content, size: u64) -> Self {
        let mode = match content {
            Content::Text(_) | Content::Data | Content::Certificates => 0o644,
            _ => 0o755,
        };
        Self {
            content,
            size,
            mode,
            owner: User::default(),
            modified: 0,
        }
    }

    pub(crate) fn text(text: &str) -> Self {
        Self::new(Content::Text(text.into()), text.len() as u64)
    }

    pub(crate) fn dir() -> Self {
        Self::new(Content::Dir, 0)
    }

    pub(crate) fn is_dir(&self) -> bool {
        self.content == Content::Dir
    }

    fn allows(&self, user: User, access: u32) -> bool {
        if user.uid == 0 {
            return access != EXECUTE || self.is_dir() || self.mode & 0o111 != 0;
        }
        let shift = match (user.uid == self.owner.uid, user.gid == self.owner.gid) {
            (true, _) => 6,
            (_, true) => 3,
            _ => 0,
        };
        (self.mode >> shift) & access != 0
    }
}

/// The build cache ignores modification times.
impl Hash for File {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.content, self.size, self.mode, self.owner).hash(state);
    }
}

pub(crate) fn digest(value: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}

/// A file or directory and all of its descendants, keyed by relative path. The root's path is
/// empty.
pub(crate) type Subtree = Vec<(String, File)>;

/// Files keyed by absolute path. Every entry's parent directory also exists.
#[derive(Clone, Debug)]
pub(crate) struct Files(pub BTreeMap<String, File>);

impl Default for Files {
    fn default() -> Self {
        Self(BTreeMap::from([("/".into(), File::dir())]))
    }
}

impl Files {
    /// Resolves the symbolic links in a path.
    pub fn real(&self, path: &str) -> String {
        let mut real = "/".to_string();
        let mut ahead = path::parts(path);
        ahead.reverse();
        let mut links_left = 40;
        while let Some(part) = ahead.pop() {
            let next = path::join(&real, part);
            match self.0.get(&next).map(|file| &file.content) {
                Some(Content::Link(target)) if links_left > 0 => {
                    links_left -= 1;
                    if target.starts_with('/') {
                        real = "/".into();
                    }
                    ahead.extend(path::parts(target).into_iter().rev());
                }
                _ => real = next,
            }
        }
        real
    }

    pub fn get(&self, path: &str) -> Option<&File> {
        self.0
            .get(path)
            .filter(|file| !matches!(file.content, Content::Link(_)))
            .or_else(|| self.0.get(&self.real(path)))
    }

    pub fn content(&self, path: &str) -> Option<&Content> {
        self.get(path).map(|file| &file.content)
    }

    pub fn text(&self, path: &str) -> Option<&str> {
        match self.content(path)? {
            Content::Text(text) => Some(text),
            _ => None,
        }
    }

    pub fn is_dir(&self, path: &str) -> bool {
        self.get(path).is_some_and(File::is_dir)
    }

    /// Like `get`, but fails if the file is missing. A missing system file is reported as
    /// unsupported, because the base image models are incomplete.
    pub fn need(&self, path: &str) -> Result<&File> {
        if let Some(file) = self.get(path) {
            return Ok(file);
        }

        if let Some(file) = self.time_zone(path) {
            note::ignored(format!("whether the time zone {path} exists"));
            return Ok(file);
        }
        if path::below(ZONEINFO, path).is_some() {
            return refused(format!(
                "{path}: no such file or directory. Install the package tzdata first"
            ));
        }

        if self.may_really_have(path) {
            return unsupported(
                format!("the system file {path}"),
                "Its base images have only the most common files, so leave this one out.",
            );
        }
        refused(format!("{path}: no such file or directory"))
    }

    /// Returns whether the real image may have files at a path where the model has none.
    pub fn may_really_have(&self, path: &str) -> bool {
        let is_system = SYSTEM_PATHS.split(' ').any(|start| path.starts_with(start));
        let is_in = |dir: &&str| path::below(dir, path).is_some() && self.is_dir(dir);
        let is_projects_own = path.contains("shop") || path.contains("certs");
        let is_in_python = self.get(&path::join(path, "../stdlib")).is_some();
        (is_system || is_in_python || TOOLCHAINS.iter().any(is_in)) && !is_projects_own
    }

    /// Returns the file that stands for a time zone, if the image has the database.
    fn time_zone(&self, path: &str) -> Option<&File> {
        path::below(ZONEINFO, &self.real(path))?;
        self.get(&format!("{ZONEINFO}/UTC"))
    }

    /// Returns whether the user can traverse the path and has the requested permission on it.
    pub fn allows(&self, path: &str, user: User, access: u32) -> bool {
        let path = self.real(path);
        self.get(&path)
            .is_some_and(|file| file.allows(user, access))
            && (path == "/" || self.allows(&path::parent(&path), user, EXECUTE))
    }

    /// Adds a file and creates any missing parent directories. An existing directory is left
    /// unchanged.
    pub fn put(&mut self, path: &str, file: File) -> Result {
        match (self.get(path).map(File::is_dir), file.is_dir()) {
            (Some(true), true) => return Ok(()),
            (Some(true), false) => return refused(format!("{path}: is a directory")),
            (Some(false), true) => return refused(format!("{path}: not a directory")),
            _ => {}
        }
        self.put(
            &path::parent(path),
            File {
                owner: file.owner,
                ..File::dir()
            },
        )?;
        self.0.insert(self.real(path), file);
        Ok(())
    }

    pub fn remove(&mut self, path: &str) {
        let path = path::join(&self.real(&path::parent(path)), path::name(path));
        self.0
            .retain(|each, _| each == "/" || path::below(&path, each).is_none());
    }

    pub fn subtree(&self, path: &str) -> Subtree {
        if let (None, Some(zone)) = (self.get(path), self.time_zone(path)) {
            return vec![(String::new(), zone.clone())];
        }

        let top = self.real(path);
        self.0
            .iter()
            .filter_map(|(each, file)| Some((path::below(&top, each)?.to_string(), file.clone())))
            .collect()
    }

    pub fn graft(&mut self, at: &str, tree: Subtree) -> Result {
        tree.into_iter()
            .try_for_each(|(rest, file)| self.put(&path::join(at, &rest), file))
    }

    pub fn glob(&self, pattern: &str) -> Vec<String> {
        let pattern = self.real(pattern).replace("**", "*");
        self.0
            .keys()
            .filter(|each| *each != "/" && path::matches(&pattern, each))
            .cloned()
            .collect()
    }
}
