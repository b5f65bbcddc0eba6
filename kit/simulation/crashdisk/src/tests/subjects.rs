//! Correct storage code, and buggy variants that a sweep must catch.

use super::*;

/// The bugs that can be injected.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Bug {
    None,
    AcknowledgesBeforeSync,
    NameIsNotSynced,
    KeepsTornTail,
    SkipsChecksum,
}

/// A log of records `[length, sum, bytes ...]`.
struct Log {
    file: File,
    records: Vec<Vec<u8>>,
    bug: Bug,
}

fn sum(bytes: &[u8]) -> u8 {
    bytes.iter().fold(1, |sum, byte| sum ^ byte.rotate_left(1))
}

impl Log {
    fn open(disk: &Disk, bug: Bug) -> io::Result<Log> {
        let file = if disk.exists("log")? {
            disk.open("log")?
        } else {
            disk.create("log")?
        };
        if bug != Bug::NameIsNotSynced {
            disk.sync_dir()?;
        }
        let bytes = file.read()?;
        let (mut records, mut at) = (Vec::new(), 0);
        while let [len, check, rest @ ..] = &bytes[at..] {
            let Some(record) = rest.get(..*len as usize) else {
                break;
            };
            if *check != sum(record) && bug != Bug::SkipsChecksum {
                break;
            }
            records.push(record.to_vec());
            at += 2 + record.len();
        }
        if at < bytes.len() && bug != Bug::KeepsTornTail {
            file.truncate(at as u64)?;
            file.sync()?;
        }
        Ok(Log { file, records, bug })
    }

    fn push(&mut self, record: &[u8]) -> io::Result<()> {
        let mut bytes = vec![record.len() as u8, sum(record)];
        bytes.extend(record);
        self.file.append(&bytes)?;
        if self.bug != Bug::AcknowledgesBeforeSync {
            self.file.sync()?;
        }
        self.records.push(record.to_vec());
        Ok(())
    }
}

fn pushed(from: u8) -> Vec<Vec<u8>> {
    let records = from + 1..from + 4;
    records.map(|i| vec![i; 1 + i as usize % 3]).collect()
}

/// Pushes three records, then three more after crashing and restarting.
fn sweep_log(bug: Bug) -> Swept {
    let push = |disk: &Disk, from: u8| {
        let mut acknowledged = Vec::new();
        if let Ok(mut log) = Log::open(disk, bug) {
            for record in pushed(from) {
                if log.push(&record).is_err() {
                    break;
                }
                acknowledged.push(record);
            }
        }
        acknowledged
    };
    let check = |disk: &Disk, acknowledged: &Vec<Vec<u8>>| {
        let found = Log::open(disk, bug).unwrap().records;
        assert!(
            found.starts_with(acknowledged) && pushed(0).starts_with(&found),
            "{acknowledged:?} was acknowledged, but {found:?} was recovered"
        );
        // Records written after recovery must survive the next restart.
        let more = push(disk, 10);
        assert_eq!(more.len(), 3);
        let all = Log::open(disk, bug).unwrap().records;
        assert_eq!(all, [found, more].concat(), "after three more records");
    };
    let recover = |disk: &Disk| _ = Log::open(disk, bug);
    sweep(&Disk::new(), 3, |disk| push(disk, 0), recover, check)
}

#[test]
fn a_correct_log_survives_every_crash() {
    let swept = sweep_log(Bug::None);
    assert_eq!(
        swept.moments, 9,
        "create, sync_dir, 3 x (append, sync), and the end"
    );
    assert!(swept.disks > 30, "{swept:?}");
    assert_eq!(swept, sweep_log(Bug::None), "a sweep is deterministic");
}

#[test]
fn buggy_logs_are_caught() {
    for bug in [
        Bug::AcknowledgesBeforeSync,
        Bug::NameIsNotSynced,
        Bug::KeepsTornTail,
        Bug::SkipsChecksum,
    ] {
        let caught = catch_unwind(|| sweep_log(bug));
        assert!(caught.is_err(), "{bug:?} was not caught");
    }
}

/// Replaces a file atomically. Skipping either sync is a bug.
fn replace(disk: &Disk, value: &[u8], sync: bool, sync_dir: bool) -> io::Result<()> {
    if disk.exists("new")? {
        disk.remove("new")?;
    }
    let file = disk.create("new")?;
    file.append(value)?;
    if sync {
        file.sync()?;
    }
    disk.rename("new", "value")?;
    if sync_dir {
        disk.sync_dir()?;
    }
    Ok(())
}

#[test]
fn replacing_by_rename_needs_both_syncs() {
    let swept = |sync: bool, sync_dir: bool| {
        let start = Disk::new();
        replace(&start, b"old", true, true).unwrap();
        let workload = |disk: &Disk| replace(disk, b"newer", sync, sync_dir).is_ok();
        let check = |disk: &Disk, done: &bool| {
            let value = disk.peek("value").expect("the file exists");
            let right = value == b"newer" || value == b"old" && !done;
            assert!(right, "{:?}", String::from_utf8_lossy(&value));
        };
        catch_unwind(|| sweep(&start, 3, workload, |_| (), check))
    };
    assert_eq!(swept(true, true).unwrap().moments, 6);
    assert!(swept(false, true).is_err(), "the contents were not synced");
    assert!(swept(true, false).is_err(), "the directory was not synced");
}

/// Moves the amount in the file `add` into the file `total`.
fn apply(disk: &Disk, twice_is_once: bool) -> io::Result<()> {
    if !disk.exists("add")? {
        return Ok(());
    }
    let (total, add) = (disk.open("total")?, disk.open("add")?);
    let add = add.read()?[0];
    // A correct journal stores the new total, not the delta.
    let new = if twice_is_once {
        add
    } else {
        total.read()?[0] + add
    };
    total.write_at(0, &[new])?;
    total.sync()?;
    disk.remove("add")?;
    disk.sync_dir()
}

#[test]
fn a_recovery_that_is_not_idempotent_is_caught() {
    let swept = |twice_is_once: bool| {
        let start = Disk::new();
        file(&start, "total", &[10]);
        file(&start, "add", &[if twice_is_once { 15 } else { 5 }]);
        let check = |disk: &Disk, _: &()| {
            apply(disk, twice_is_once).unwrap();
            assert_eq!(disk.peek("total").unwrap(), [15]);
        };
        let recover = |disk: &Disk| _ = apply(disk, twice_is_once);
        catch_unwind(|| sweep(&start, 3, |_| (), recover, check))
    };
    assert_eq!(swept(true).unwrap().moments, 1);
    assert!(swept(false).is_err());
}
