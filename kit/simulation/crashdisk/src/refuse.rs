//! Injects an I/O error into each operation in turn.

use std::io;

use crate::Disk;

/// Runs `act` repeatedly, failing a different disk operation each time, until every operation has
/// been tried.
///
/// `prepare` creates the disk and the state that uses it. `act` must return the injected error, and
/// `what` describes it in the disk's history and in failure messages. `check` then inspects the
/// result, with the disk working normally again.
///
/// # Panics
/// Panics, showing the disk's history, if an operation failed but `act` returned `Ok`.
#[track_caller]
pub fn refuse_each<S, T>(
    what: &str,
    prepare: impl Fn() -> (Disk, S),
    act: impl Fn(&Disk, &mut S) -> io::Result<T>,
    check: impl Fn(&Disk, S),
) {
    for step in 1.. {
        let (disk, mut state) = prepare();
        disk.note(what);
        disk.refuse_at(step);
        let result = act(&disk, &mut state);
        if !disk.has_refused() {
            return;
        }
        assert!(
            result.is_err(),
            "{what}: returned Ok even though a disk operation failed. Disk history:{}",
            disk.story()
        );
        check(&disk, state);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::File;
    use std::cell::Cell;
    use std::panic::catch_unwind;

    /// Returns the number of errors that were injected.
    fn refused(append: fn(&File) -> io::Result<()>) -> u32 {
        let prepare = || {
            let disk = Disk::new();
            let file = disk.create("a").unwrap();
            (disk, file)
        };
        let refused = Cell::new(0);
        let check = |disk: &Disk, file: File| {
            refused.set(refused.get() + 1);
            assert!(disk.has_refused());
            file.sync().unwrap();
        };
        refuse_each("append", prepare, |_, file| append(file), check);
        refused.get()
    }

    #[test]
    fn each_operation_fails_once() {
        let append = |file: &File| {
            file.append(b"1")?;
            file.sync()
        };
        assert_eq!(refused(append), 2, "a write and a sync");
        assert_eq!(refused(|_| Ok(())), 0);
    }

    #[test]
    fn an_ignored_write_error_is_caught() {
        let append = |file: &File| {
            let _ = file.append(b"1");
            file.sync()
        };
        let panic = catch_unwind(|| refused(append)).unwrap_err();
        let said = panic.downcast_ref::<String>().unwrap();
        assert!(said.contains("append: returned Ok"), "{said}");
        assert!(said.contains("failed, sync(a)"), "{said}");
    }
}
