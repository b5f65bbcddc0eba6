//! Settings for jobs that are servers, or that start them.

/// How a supervisor starts and stops its jobs. It has no effect on Windows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Launch {
    /// The user that runs the job and owns its temporary directory. Only root can set this.
    pub user: Option<User>,
    /// Whether the job's first process receives `SIGQUIT`, and a moment to exit, before the job is
    /// killed.
    pub quit_first: bool,
    /// Whether the job can report the time that it spends starting services, which then counts
    /// neither against its limits nor in its CPU time. The job needs a temporary directory.
    pub free_startups: bool,
}

/// A user ID and a group ID.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct User {
    pub uid: u32,
    pub(crate) gid: u32,
}

impl User {
    /// Returns the user `nobody` if we are root, and `None` otherwise.
    #[cfg(unix)]
    pub fn instead_of_root() -> Option<Self> {
        const USUAL_NOBODY_ID: u32 = 65_534;
        static NOBODY: std::sync::LazyLock<User> = std::sync::LazyLock::new(|| {
            // SAFETY: this is the only call of `getpwnam`, and it runs once, so nothing overwrites
            // the entry while it is read.
            let entry = unsafe { libc::getpwnam(c"nobody".as_ptr()).as_ref() };
            User {
                uid: entry.map_or(USUAL_NOBODY_ID, |entry| entry.pw_uid),
                gid: entry.map_or(USUAL_NOBODY_ID, |entry| entry.pw_gid),
            }
        });

        rustix::process::geteuid().is_root().then(|| *NOBODY)
    }

    /// Always returns `None`, because this platform has no root user.
    #[cfg(not(unix))]
    pub fn instead_of_root() -> Option<Self> {
        None
    }

    /// Makes `command` run as this user.
    #[cfg_attr(
        not(unix),
        allow(unused_variables, reason = "there is no user to switch to")
    )]
    pub fn apply(self, command: &mut std::process::Command) {
        #[cfg(unix)]
        {
            use std::os::unix::process::CommandExt as _;
            command.uid(self.uid).gid(self.gid);
        }
    }
}
