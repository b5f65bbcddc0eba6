//! An in-memory disk for crash testing. It can simulate a power failure during any operation, which
//! loses unsynced data.
//!
//! The code under test gets a [`Disk`], a single directory of files whose operations return
//! `std::io::Result`. A test cuts the power during any change and then checks the states that the
//! disk could be left in:
//!
//! * File contents are durable after [`File::sync`]. Directory changes (create, rename, remove) are
//!   durable after [`Disk::sync_dir`]. Neither call implies the other.
//! * Each unsynced overwrite may be lost, survive, or be torn, meaning that only a prefix is
//!   written. Appends and `truncate` change the file's length, and those changes survive in order.
//!   The first append that does not fully survive may be torn, and its remainder is either missing
//!   or reads as zeros.
//! * Any unsynced directory change may be lost, but a change only survives if all earlier changes
//!   to the same file names also survive. A file with no directory entry is lost.
//! * The change during which the power fails may or may not take effect.
//!
//! After the power fails, every operation returns an error. [`Disk::after_crash`] returns the disk
//! as it is found on restart. [`sweep`] automates the process: it runs a workload, cuts the power
//! at each change in turn, checks several outcomes, then cuts the power during recovery and checks
//! again.
//!
//! A disk can also fail a single operation and keep working. [`Disk::refuse_at`] injects one such
//! error, and [`refuse_each`] tries every operation. This catches code that ignores a write error.
//! A power failure would hide that bug, because the following sync fails too.
//!
//! ```
//! use crashdisk::{Disk, sweep};
//!
//! // A counter that is replaced atomically with a rename.
//! fn save(disk: &Disk, value: u8) -> std::io::Result<()> {
//!     let file = disk.create("counter.new")?;
//!     file.append(&[value])?;
//!     file.sync()?;
//!     disk.rename("counter.new", "counter")?;
//!     disk.sync_dir()
//! }
//!
//! let start = Disk::new();
//! save(&start, 1).unwrap();
//! sweep(
//!     &start,
//!     7,
//!     |disk| save(disk, 2).is_ok(),
//!     |disk| _ = disk.remove("counter.new"),
//!     |disk, &saved| {
//!         let value = disk.open("counter").unwrap().read().unwrap();
//!         assert!(value == [2] || value == [1] && !saved, "{value:?}");
//!     },
//! );
//! ```

#![warn(missing_docs)]

mod disk;
mod log;
mod refuse;
mod state;
mod survive;
mod sweep;

pub use disk::{Disk, File};
pub use log::{Counts, Op};
pub use refuse::refuse_each;
pub use survive::Survival;
pub use sweep::{Swept, sweep};

#[cfg(test)]
mod tests;
