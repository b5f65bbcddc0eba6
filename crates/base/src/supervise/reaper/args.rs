//! Passes a job to the reaper through its command line. An empty argument stands for a missing
//! value or an unset flag, and ends a list.

use std::ffi::{OsStr, OsString};
use std::path::PathBuf;
use std::time::Duration;

use crate::supervise::job::Job;
use crate::supervise::launch::{Launch, User};
use crate::supervise::sandbox::{Level, Policy, Sandbox};

/// The hidden first argument that makes backlings run as a reaper.
pub(super) const REAPER_ARG: &str = "__reaper";

const WRITES_ONLY: &str = "writes-only";

/// The reaper's command-line arguments. The working directory and the environment are inherited.
pub(super) struct ReaperArgs {
    pub(super) scratch: Option<PathBuf>,
    /// Whether the program runs in the scratch directory.
    pub(super) run_in_scratch: bool,
    pub(super) limits: ResourceLimits,
    pub(super) launch: Launch,
    pub(super) policy: Option<Policy>,
    pub(super) program: OsString,
    pub(super) args: Vec<OsString>,
}

/// The limits that the reaper and the kernel enforce on the program.
#[derive(Clone, Copy)]
pub(super) struct ResourceLimits {
    pub(super) cpu_limit: Option<Duration>,
    pub(super) memory: Option<u64>,
    pub(super) file_size: Option<u64>,
}

impl ReaperArgs {
    /// Returns the reaper's arguments for `job`.
    pub(super) fn encode(
        job: &Job,
        scratch: Option<PathBuf>,
        policy: Option<&Policy>,
        launch: Launch,
    ) -> Vec<OsString> {
        let mut args = vec![
            REAPER_ARG.into(),
            scratch.unwrap_or_default().into(),
            encode_flag(job.works_in_scratch(), "inside"),
            encode_number(job.limits.cpu.map(microseconds)),
            encode_number(job.limits.memory),
            encode_number(job.limits.file_size),
            encode_number(launch.user.map(|user| user.uid.into())),
            encode_number(launch.user.map(|user| user.gid.into())),
            encode_flag(launch.quit_first, "quit"),
            encode_flag(launch.free_startups, "free"),
        ];
        args.extend(encode_policy(policy));

        args.push(job.program.clone().into());
        args.extend(job.args.iter().cloned());
        args
    }

    /// Parses the arguments that follow [`REAPER_ARG`].
    pub(super) fn decode(mut args: impl Iterator<Item = OsString>) -> Option<Self> {
        let scratch = non_empty(args.next()?).map(PathBuf::from);
        let run_in_scratch = !args.next()?.is_empty();

        let limits = ResourceLimits {
            cpu_limit: decode_number(args.next()?)?.map(Duration::from_micros),
            memory: decode_number(args.next()?)?,
            file_size: decode_number(args.next()?)?,
        };

        let uid = decode_number(args.next()?)?;
        let gid = decode_number(args.next()?)?;
        let launch = Launch {
            user: uid.zip(gid).map(|(uid, gid)| User { uid, gid }),
            quit_first: !args.next()?.is_empty(),
            free_startups: !args.next()?.is_empty(),
        };

        let policy = match non_empty(args.next()?) {
            Some(level) => Some(decode_policy(&level, &mut args)?),
            None => None,
        };

        Some(Self {
            scratch,
            run_in_scratch,
            limits,
            launch,
            policy,
            program: args.next()?,
            args: args.collect(),
        })
    }
}

fn encode_flag(is_set: bool, name: &str) -> OsString {
    if is_set { name.into() } else { OsString::new() }
}

fn encode_number(number: Option<u64>) -> OsString {
    number.map_or_else(OsString::new, |number| number.to_string().into())
}

fn encode_policy(policy: Option<&Policy>) -> Vec<OsString> {
    let Some(policy) = policy else {
        return vec![OsString::new()];
    };

    let level = match policy.level {
        Level::WritesOnly => WRITES_ONLY,
        Level::Full => "full",
    };
    let sandbox = &policy.sandbox;
    let mut args = vec![
        level.into(),
        encode_flag(policy.own_mounts, "mounts"),
        encode_flag(sandbox.offline, "offline"),
    ];
    for paths in [&sandbox.read, &sandbox.write] {
        args.extend(paths.iter().map(OsString::from));
        args.push(OsString::new());
    }

    args
}

/// Returns `None` if the argument is invalid, and `Some(None)` if it is empty.
fn decode_number<T: std::str::FromStr>(arg: OsString) -> Option<Option<T>> {
    if arg.is_empty() {
        return Some(None);
    }

    let number = arg.to_str()?.parse().ok()?;
    Some(Some(number))
}

fn decode_policy(level: &OsStr, mut args: impl Iterator<Item = OsString>) -> Option<Policy> {
    let level = if level == WRITES_ONLY {
        Level::WritesOnly
    } else {
        Level::Full
    };

    Some(Policy {
        level,
        own_mounts: !args.next()?.is_empty(),
        sandbox: Sandbox {
            offline: !args.next()?.is_empty(),
            read: decode_paths(&mut args),
            write: decode_paths(&mut args),
        },
    })
}

fn decode_paths(args: impl Iterator<Item = OsString>) -> Vec<PathBuf> {
    args.map_while(non_empty).map(PathBuf::from).collect()
}

fn non_empty(arg: OsString) -> Option<OsString> {
    if arg.is_empty() { None } else { Some(arg) }
}

fn microseconds(time: Duration) -> u64 {
    time.as_micros().try_into().unwrap_or(u64::MAX)
}
