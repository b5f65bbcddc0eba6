#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Exited(u8),
    Signaled { signal: i32, core: bool },
}

// The fields in the low byte of a wait status. The exit code is the byte above it.
const SIGNAL_MASK: i32 = 0x7f;
const CORE_DUMP_FLAG: i32 = 0x80;

/// Decodes a status reported by `waitpid`.
pub fn outcome(status: i32) -> Outcome {
    match status & SIGNAL_MASK {
        0 => Outcome::Exited((status >> 8) as u8),
        signal => Outcome::Signaled {
            signal,
            core: status & CORE_DUMP_FLAG != 0,
        },
    }
}

// The calls you need. The `libc` functions are unsafe and return -1 on failure.
//
// ```text
// io::pipe()                         (reader, writer): close-on-exec, closed when dropped
// libc::fork()                       0 in the child, the child's PID in the parent
// libc::signal(SIGPIPE, SIG_DFL)     Rust programs ignore SIGPIPE, and children inherit that
// libc::chdir(dir.as_ptr())
// libc::execve(program, args, env)   takes pointers; returns only on failure
// libc::_exit(127)
// libc::waitpid(pid, &mut status, 0)
// ```
#[cfg(unix)]
pub mod unix {
    use super::{Outcome, outcome};
    use std::ffi::{CString, c_char};
    use std::io::{self, Read, Write};

    /// The command to run. A `CString` is null-terminated, as the kernel expects.
    #[derive(Clone, Debug)]
    pub struct Cmd {
        /// The path of the program. `PATH` is not searched.
        pub program: CString,
        /// All arguments, starting with `argv[0]`, which the program sees as its own name.
        pub args: Vec<CString>,
        /// The complete environment, as `NAME=value` strings.
        pub env: Vec<CString>,
        /// The child's working directory. `None` inherits the parent's.
        pub dir: Option<CString>,
    }

    /// The step that failed, with its error number.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum SpawnError {
        /// A call in the parent failed, such as creating the pipe or `fork`.
        Setup(i32),
        Chdir(i32),
        Exec(i32),
    }

    /// Given: returns the error number of the most recent failed call.
    fn errno() -> i32 {
        io::Error::last_os_error().raw_os_error().unwrap_or(0)
    }

    /// Given: builds the null-terminated pointer array that `execve` expects. This allocates.
    fn pointers(strings: &[CString]) -> Vec<*const c_char> {
        strings
            .iter()
            .map(|s| s.as_ptr())
            .chain([std::ptr::null()])
            .collect()
    }

    pub fn spawn(cmd: &Cmd) -> Result<libc::pid_t, SpawnError> {
        let setup_error = |error: io::Error| SpawnError::Setup(error.raw_os_error().unwrap_or(0));

        // Allocate before the fork. Another thread may hold the allocator's lock at that moment,
        // and it would stay locked forever in the child.
        let (args, env) = (pointers(&cmd.args), pointers(&cmd.env));

        // The child reports a failure through this pipe. It is close-on-exec, so a successful exec
        // closes it without a report.
        let (mut reader, mut writer) = io::pipe().map_err(setup_error)?;

        // SAFETY: the child makes only system calls, and never returns.
        let pid = unsafe { libc::fork() };
        if pid < 0 {
            return Err(SpawnError::Setup(errno()));
        }

        if pid == 0 {
            // SAFETY: the strings live in `cmd`, and both lists end with a null pointer.
            unsafe {
                libc::signal(libc::SIGPIPE, libc::SIG_DFL);
                let chdir_ok = cmd
                    .dir
                    .as_ref()
                    .is_none_or(|dir| libc::chdir(dir.as_ptr()) == 0);
                if chdir_ok {
                    libc::execve(cmd.program.as_ptr(), args.as_ptr(), env.as_ptr());
                }

                // Something failed. The report says which call it was, followed by the four bytes
                // of its error number.
                let [a, b, c, d] = errno().to_ne_bytes();
                let _ = writer.write_all(&[u8::from(chdir_ok), a, b, c, d]);
                // Unlike `exit`, `_exit` doesn't run the parent's exit handlers or flush its
                // buffers.
                libc::_exit(127);
            }
        }

        // The reader sees EOF only after every write end is closed, including ours.
        drop(writer);
        let mut report = Vec::new();
        reader.read_to_end(&mut report).map_err(setup_error)?;
        let [chdir_ok, a, b, c, d] = report[..] else {
            return Ok(pid);
        };

        // The caller never learns this child's PID, so reap it here, or it would stay a zombie.
        wait(pid).map_err(setup_error)?;
        let error_number = i32::from_ne_bytes([a, b, c, d]);
        Err(if chdir_ok == 1 {
            SpawnError::Exec(error_number)
        } else {
            SpawnError::Chdir(error_number)
        })
    }

    pub fn wait(pid: libc::pid_t) -> io::Result<Outcome> {
        let mut status = 0;
        // SAFETY: `status` is valid during the call.
        while unsafe { libc::waitpid(pid, &mut status, 0) } < 0 {
            // A signal handler can interrupt the wait, and then it has to be repeated.
            if errno() != libc::EINTR {
                return Err(io::Error::last_os_error());
            }
        }
        Ok(outcome(status))
    }
}

#[cfg(test)]
mod tests;
