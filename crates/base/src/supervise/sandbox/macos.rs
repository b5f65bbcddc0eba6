//! Confines writes on macOS, with `sandbox-exec`.

use std::ffi::{OsStr, OsString};
use std::process::Command;

use super::{Level, Policy};

/// The last rule that matches applies. bash 3.2 ignores `TMPDIR` for here-documents, and a sandboxed
/// process can't otherwise start `ps`, which is setuid.
const PROFILE: &str = r#"(version 1)
(allow default)
(deny file-write*)
(allow file-write-data (regex #"^/dev/(null|zero|dtracehelper|tty|ttys[0-9]+|fd/[0-9]+)$"))
(allow file-write* (regex #"^/private/(var/)?tmp/sh-(thd|np)"))
(allow process-exec (with no-sandbox) (literal "/bin/ps"))
"#;

impl Policy {
    /// Returns a command that runs `program` under this policy, if that only confines writes.
    pub(in crate::supervise) fn command(self, program: &OsStr) -> Command {
        if self.level == Level::Full {
            return Command::new(program);
        }

        let mut command = Command::new("/usr/bin/sandbox-exec");
        let mut profile = String::from(PROFILE);
        // Rules match real paths. As parameters, those need no escaping.
        let dirs = self.sandbox.write.iter().flat_map(|it| it.canonicalize());
        for (index, dir) in dirs.enumerate() {
            let mut parameter = OsString::from(format!("DIR{index}="));
            parameter.push(dir);
            command.arg("-D").arg(parameter);
            profile += &format!("(allow file-write* (subpath (param \"DIR{index}\")))\n");
        }

        command.arg("-p").arg(profile).arg(program);
        command
    }
}
