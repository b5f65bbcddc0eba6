//! Rearranges a process's own mount namespace.
//!
//! Unlike Landlock, a read-only mount also protects a file's permissions and times, and a socket that
//! isn't mounted can't be reached on any kernel.

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::CStr;
use std::fs::{self, File};
use std::os::fd::{AsFd, AsRawFd as _, OwnedFd};
use std::os::unix::fs::symlink;
use std::path::{Component, Path, PathBuf};
use std::{env, io};

use rustix::fs::CWD;
use rustix::mount::{self, MountFlags, MoveMountFlags, OpenTreeFlags, UnmountFlags};

use super::SHARED_MEMORY;
use super::namespaces::check;

/// The links to a process's own descriptors, which lead into `/proc`.
const DESCRIPTOR_LINKS: [(&str, &str); 4] = [
    ("/dev/fd", "/proc/self/fd"),
    ("/dev/stdin", "/proc/self/fd/0"),
    ("/dev/stdout", "/proc/self/fd/1"),
    ("/dev/stderr", "/proc/self/fd/2"),
];

/// Where the new root is assembled. Any directory that always exists would do.
const NEW_ROOT: &str = "/proc";

/// The memory limit doesn't count files in a tmpfs. This is also Docker's default.
const SHARED_MEMORY_OPTIONS: &CStr = c"size=64m";

/// Makes every file read-only, except those in `writable`.
pub(super) fn make_read_only_except(writable: &[PathBuf]) -> io::Result<()> {
    let mut trees = Vec::new();
    for dir in writable {
        trees.push((dir.canonicalize()?, copy_tree(dir)?));
    }

    make_read_only(File::open("/")?)?;
    for (dir, tree) in trees {
        attach(tree, &dir)?;
    }

    // The working directory still refers to the mount that has just been covered.
    env::set_current_dir(env::current_dir()?)
}

/// Replaces the root directory with one that has only the given paths, each in its usual place, and
/// its own shared memory. Paths that can't be resolved are skipped.
pub(super) fn hide_all_except(read_only: &[&Path], writable: &[PathBuf]) -> io::Result<()> {
    let working_dir = env::current_dir()?;
    let mut skeleton = Skeleton::default();
    skeleton.add(&working_dir);
    // A directory on the `PATH` may be a link to an allowed one, as on NixOS.
    for dir in env::split_paths(&env::var_os("PATH").unwrap_or_default()) {
        skeleton.add(&dir);
    }

    // The map is sorted, so a directory is mounted before those inside it.
    let mut trees = BTreeMap::new();
    for path in read_only.iter().filter_map(|path| skeleton.add(path)) {
        let tree = copy_tree(&path)?;
        make_read_only(&tree)?;
        trees.insert(path, tree);
    }
    for path in writable.iter().filter_map(|path| skeleton.add(path)) {
        let tree = copy_tree(&path)?;
        trees.insert(path, tree);
    }

    let flags = MountFlags::empty();
    mount::mount("tmpfs", NEW_ROOT, "tmpfs", flags, None)?;
    let shared_memory = in_new_root(Path::new(SHARED_MEMORY));
    fs::create_dir_all(&shared_memory)?;
    // The cache may be in shared memory, so the skeleton comes second.
    mount::mount(
        "tmpfs",
        &shared_memory,
        "tmpfs",
        flags,
        SHARED_MEMORY_OPTIONS,
    )?;
    skeleton.create()?;
    let writable_shared_memory = copy_tree(&shared_memory)?;
    make_read_only(File::open(NEW_ROOT)?)?;
    attach(writable_shared_memory, &shared_memory)?;
    for (path, tree) in trees {
        attach(tree, &in_new_root(&path))?;
    }

    // This stacks the old root on the new one, from where it can be detached. See pivot_root(2).
    env::set_current_dir(NEW_ROOT)?;
    rustix::process::pivot_root(".", ".")?;
    mount::unmount(".", UnmountFlags::DETACH)?;
    env::set_current_dir(working_dir)?;

    release_old_files()
}

/// The empty directories, empty files and symbolic links that make paths resolve in the new root.
#[derive(Default)]
struct Skeleton {
    dirs: BTreeSet<PathBuf>,
    files: BTreeSet<PathBuf>,
    /// The target of each link.
    links: BTreeMap<PathBuf, PathBuf>,
}

impl Skeleton {
    /// Adds everything on the way to `path`, and returns its real path.
    fn add(&mut self, path: &Path) -> Option<PathBuf> {
        // This fails for a cycle of links, so the recursion ends.
        let destination = path.canonicalize().ok()?;

        let mut current = PathBuf::new();
        for component in std::path::absolute(path).ok()?.components() {
            if component == Component::ParentDir {
                current.pop();
                continue;
            }

            let next = current.join(component);
            if let Ok(target) = fs::read_link(&next) {
                current = self.add(&current.join(&target))?;
                self.links.insert(next, target);
                continue;
            }

            if next.is_dir() {
                self.dirs.insert(next.clone());
            } else {
                self.files.insert(next.clone());
            }
            current = next;
        }
        Some(destination)
    }

    fn create(mut self) -> io::Result<()> {
        let descriptor_links = DESCRIPTOR_LINKS.map(|(link, target)| (link.into(), target.into()));
        self.links.extend(descriptor_links);

        for dir in &self.dirs {
            fs::create_dir_all(in_new_root(dir))?;
        }
        for file in &self.files {
            File::create(in_new_root(file))?;
        }
        for (link, target) in &self.links {
            symlink(target, in_new_root(link))?;
        }
        Ok(())
    }
}

fn in_new_root(path: &Path) -> PathBuf {
    Path::new(NEW_ROOT).join(path.strip_prefix("/").unwrap_or(path))
}

/// Returns a detached bind mount of `path` and of the mounts below it.
fn copy_tree(path: &Path) -> io::Result<OwnedFd> {
    let flags = OpenTreeFlags::OPEN_TREE_CLONE
        | OpenTreeFlags::OPEN_TREE_CLOEXEC
        | OpenTreeFlags::AT_RECURSIVE;
    Ok(mount::open_tree(CWD, path, flags)?)
}

fn attach(tree: OwnedFd, path: &Path) -> io::Result<()> {
    let flags = MoveMountFlags::MOVE_MOUNT_F_EMPTY_PATH;
    Ok(mount::move_mount(tree, "", CWD, path, flags)?)
}

/// Makes a mount and those below it read-only.
fn make_read_only(tree: impl AsFd) -> io::Result<()> {
    let attributes = libc::mount_attr {
        attr_set: libc::MOUNT_ATTR_RDONLY,
        attr_clr: 0,
        propagation: 0,
        userns_fd: 0,
    };

    // SAFETY: the path and the attributes outlive the call, which only reads them.
    let result = unsafe {
        libc::syscall(
            libc::SYS_mount_setattr,
            tree.as_fd().as_raw_fd(),
            c"".as_ptr(),
            libc::AT_EMPTY_PATH | libc::AT_RECURSIVE,
            &raw const attributes,
            size_of_val(&attributes),
        )
    };
    check(result).map(drop)
}

/// Keeps the program from inheriting a descriptor that leads to the old, writable mounts.
fn release_old_files() -> io::Result<()> {
    rustix::stdio::dup2_stdin(File::open("/dev/null")?)?;

    let flags = libc::CLOSE_RANGE_CLOEXEC;
    // SAFETY: the call takes no pointers, and the descriptors stay open until `exec`.
    check(unsafe { libc::syscall(libc::SYS_close_range, 3, u32::MAX, flags) }).map(drop)
}
