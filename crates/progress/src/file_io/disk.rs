//! An abstraction over the file operations that the progress store needs.

use std::ffi::OsString;
use std::fs::{self, File, OpenOptions, TryLockError};
use std::io::{self, Read, Seek, SeekFrom, Write};
use std::path::Path;
use std::time::SystemTime;

use backlings_base::logging::LogError;
use backlings_base::pinned_dir;

/// A file system. Each method is one possible point of failure, so that tests can substitute an
/// implementation that injects a fault at every step.
pub trait Disk: Send + Sync {
    /// Returns the metadata of `path`, following symbolic links.
    fn stat(&self, path: &Path) -> io::Result<Stat>;
    /// Opens a file for reading at byte offset `from`.
    fn reader(&self, path: &Path, from: u64) -> io::Result<Box<dyn Read + '_>>;
    /// Lists a directory's entries in no particular order.
    fn list(&self, dir: &Path) -> io::Result<Vec<Item>>;
    /// Creates an empty file. Fails if it already exists.
    fn create(&self, path: &Path) -> io::Result<()>;
    /// Appends to a file, in a single system call if possible. Creates the file if needed.
    fn append(&self, path: &Path, bytes: &[u8]) -> io::Result<()>;
    /// Makes a file's contents durable.
    fn sync(&self, path: &Path) -> io::Result<()>;
    /// Copies the permissions of one file to another.
    fn copy_mode(&self, from: &Path, to: &Path) -> io::Result<()>;
    /// Sets permission bits, if the file system has them.
    fn set_mode(&self, _path: &Path, _mode: u32) {}
    /// Renames a file or directory, replacing any existing file at `to`.
    fn rename(&self, from: &Path, to: &Path) -> io::Result<()>;
    /// Removes a file.
    fn remove(&self, path: &Path) -> io::Result<()>;
    /// Creates a directory.
    fn create_dir(&self, path: &Path) -> io::Result<()>;
    /// Removes an empty directory.
    fn remove_dir(&self, path: &Path) -> io::Result<()>;
    /// Makes the creations, renames and removals in a directory durable.
    fn sync_dir(&self, path: &Path) -> io::Result<()>;
    /// Tries to lock a file. Returns `None` if it is already locked.
    fn try_lock(&self, path: &Path) -> io::Result<Option<Lock>>;
}

/// File metadata. If two values are equal, the file is almost certainly unchanged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stat {
    /// Whether it is a directory.
    pub folder: bool,
    /// The size in bytes.
    pub len: u64,
    /// The modification time.
    pub modified: Option<SystemTime>,
    /// The inode number, or 0 on platforms without inodes.
    pub id: u64,
}

/// A directory entry.
#[derive(Clone, Debug)]
pub struct Item {
    /// The file name.
    pub name: OsString,
    /// Whether it is a directory. Symbolic links are not followed.
    pub folder: bool,
}

/// A file lock that is released on drop.
#[derive(Debug)]
pub struct Lock(Option<File>);

impl Lock {
    /// Returns a no-op lock, for file systems without locking.
    pub fn none() -> Self {
        Self(None)
    }
}

impl Drop for Lock {
    fn drop(&mut self) {
        if let Some(file) = &self.0 {
            // Closing the file isn't enough, because a child process that another thread is
            // spawning holds a copy of the descriptor until it calls `exec`.
            file.unlock().log_error("releasing the progress lock");
        }
    }
}

/// The real file system.
#[derive(Clone, Copy, Debug, Default)]
pub struct RealDisk;

impl Disk for RealDisk {
    fn stat(&self, path: &Path) -> io::Result<Stat> {
        let meta = fs::metadata(path)?;
        Ok(Stat {
            folder: meta.is_dir(),
            len: meta.len(),
            modified: meta.modified().ok(),
            id: inode(&meta),
        })
    }

    fn reader(&self, path: &Path, from: u64) -> io::Result<Box<dyn Read + '_>> {
        let mut file = File::open(path)?;
        if from > 0 {
            file.seek(SeekFrom::Start(from))?;
        }
        Ok(Box::new(file))
    }

    fn list(&self, dir: &Path) -> io::Result<Vec<Item>> {
        let items = fs::read_dir(dir)?.map(|entry| {
            let entry = entry?;
            Ok(Item {
                folder: entry.file_type()?.is_dir(),
                name: entry.file_name(),
            })
        });
        items.collect()
    }

    fn create(&self, path: &Path) -> io::Result<()> {
        File::create_new(path).map(drop)
    }

    fn append(&self, path: &Path, bytes: &[u8]) -> io::Result<()> {
        OpenOptions::new()
            .append(true)
            .create(true)
            .open(path)?
            .write_all(bytes)
    }

    fn sync(&self, path: &Path) -> io::Result<()> {
        // Windows can only flush handles that are open for writing.
        let file = OpenOptions::new()
            .read(true)
            .append(cfg!(windows))
            .open(path)?;
        match file.sync_all() {
            #[cfg(unix)]
            Err(error) if is_unsupported(&error) => Ok(rustix::fs::fsync(&file)?),
            done => done,
        }
    }

    fn copy_mode(&self, from: &Path, to: &Path) -> io::Result<()> {
        fs::set_permissions(to, fs::metadata(from)?.permissions())
    }

    fn set_mode(&self, path: &Path, mode: u32) {
        backlings_base::attributes::set_mode(path, mode);
    }

    fn rename(&self, from: &Path, to: &Path) -> io::Result<()> {
        fs::rename(from, to)
    }

    fn remove(&self, path: &Path) -> io::Result<()> {
        fs::remove_file(path)
    }

    fn create_dir(&self, path: &Path) -> io::Result<()> {
        pinned_dir::check(path)?;
        fs::create_dir(path)
    }

    fn remove_dir(&self, path: &Path) -> io::Result<()> {
        fs::remove_dir(path)
    }

    #[cfg(unix)]
    fn sync_dir(&self, path: &Path) -> io::Result<()> {
        match File::open(path)?.sync_all() {
            // Some network and FUSE file systems can't sync directories, and there is no
            // alternative.
            Err(error) if is_unsupported(&error) => Ok(()),
            done => done,
        }
    }

    /// Windows can't sync directories.
    #[cfg(not(unix))]
    fn sync_dir(&self, _path: &Path) -> io::Result<()> {
        Ok(())
    }

    fn try_lock(&self, path: &Path) -> io::Result<Option<Lock>> {
        // Every write takes the lock, so none reaches a workspace that has taken this one's place.
        pinned_dir::check(path)?;

        let mut file = OpenOptions::new()
            .read(true)
            .write(true)
            .create(true)
            .truncate(false)
            .open(path)?;
        match file.try_lock() {
            Ok(()) => {}
            Err(TryLockError::WouldBlock) => return Ok(None),
            // The file system doesn't support locks. Writes are still atomic, and the history is
            // still complete.
            Err(TryLockError::Error(error)) if no_locks(&error) => {
                log::debug!("writing without the lock {}: {error}", path.display());
                return Ok(Some(Lock(None)));
            }
            Err(TryLockError::Error(error)) => return Err(error),
        }

        // The process ID only improves error messages. The lock works without it, for example on a
        // full disk.
        write_pid(&mut file).log_error("writing the process ID to the lock file");
        Ok(Some(Lock(Some(file))))
    }
}

/// Makes everything in a directory durable. Symbolic links aren't followed.
pub fn sync_tree(dir: &Path) -> io::Result<()> {
    for item in RealDisk.list(dir)? {
        let path = dir.join(item.name);
        if item.folder {
            sync_tree(&path)?;
        } else if !path.is_symlink() {
            RealDisk.sync(&path)?;
        }
    }
    RealDisk.sync_dir(dir)
}

/// Writes our process ID to the lock file, unless the file already contains it.
fn write_pid(file: &mut File) -> io::Result<()> {
    let ours = format!("{}\n", std::process::id());
    let mut existing = Vec::new();
    (&*file).take(64).read_to_end(&mut existing)?;
    if existing != ours.as_bytes() {
        file.set_len(0)?;
        file.rewind()?;
        file.write_all(ours.as_bytes())?;
    }
    Ok(())
}

#[cfg(unix)]
fn inode(meta: &fs::Metadata) -> u64 {
    std::os::unix::fs::MetadataExt::ino(meta)
}

#[cfg(not(unix))]
fn inode(_meta: &fs::Metadata) -> u64 {
    0
}

/// Returns whether the file system doesn't support this kind of sync, such as `F_FULLFSYNC` on
/// macOS or syncing a directory.
#[cfg(unix)]
fn is_unsupported(error: &io::Error) -> bool {
    matches!(
        error.kind(),
        io::ErrorKind::Unsupported | io::ErrorKind::InvalidInput
    )
}

fn no_locks(error: &io::Error) -> bool {
    #[cfg(unix)]
    if error.raw_os_error() == Some(libc::ENOLCK) {
        return true;
    }
    error.kind() == io::ErrorKind::Unsupported
}
