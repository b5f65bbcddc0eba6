//! The append-only file.

use std::fs::{self, File};
use std::io::{self, BufReader, ErrorKind, Seek, Write};
use std::path::Path;
use std::time::Duration;
use std::{process, thread};

use crate::records;
use crate::store::Store;

pub struct AppendOnlyFile(File);

impl AppendOnlyFile {
    /// Opens or creates the file, replays it into the store, and starts syncing it every second.
    pub fn open(dir: &Path, store: &mut Store) -> io::Result<Self> {
        fs::create_dir_all(dir)?;
        let file = File::options()
            .read(true)
            .append(true)
            .create(true)
            .open(dir.join("respd.aof"))?;
        // A new file's name is only durable once its directory has been synced.
        File::open(dir)?.sync_all()?;
        replay(&file, store)?;

        // This thread doesn't take the server's lock, so commands don't wait for it.
        let clone = file.try_clone()?;
        thread::spawn(move || {
            loop {
                thread::sleep(Duration::from_secs(1));
                exit_on_error(clone.sync_data());
            }
        });
        Ok(Self(file))
    }

    /// Hands the record to the operating system, because a `File` has no buffer.
    pub fn append(&mut self, record: &[u8]) {
        exit_on_error(self.0.write_all(record));
    }
}

/// Applies every complete record, and removes a torn one from the end.
fn replay(file: &File, store: &mut Store) -> io::Result<()> {
    let mut input = BufReader::new(file);
    loop {
        let end = input.stream_position()?;
        match records::read(&mut input) {
            Ok(changes) => store.apply(changes),
            Err(error) if error.kind() == ErrorKind::UnexpectedEof => return file.set_len(end),
            // Truncating here could throw away any number of good records.
            Err(error) => {
                let message = format!("can't read respd.aof after byte {end}: {error}");
                return Err(io::Error::new(error.kind(), message));
            }
        }
    }
}

/// The change is already in memory, where other clients would see it, so the server can't go on.
fn exit_on_error(result: io::Result<()>) {
    if let Err(error) = result {
        eprintln!("respd: can't write to respd.aof: {error}");
        process::exit(1);
    }
}
