//! Checks a wrapper script, which runs the command in its arguments.

use crate::{Run, Shell};

/// These words change if they are split, expanded, evaluated or dropped.
const COMMAND: [&str; 8] = [
    "my report",
    "two  words",
    "*",
    "",
    "it's",
    "$HOME",
    "--",
    "a\\b",
];
/// A shell variable can't hold the NUL byte, and `$(...)` removes the empty line.
const OUTPUT: &str = " 100% a\\b\0c\n\n";
const PROGRAM: &str = r#"[ . -ef "$work" ] || touch "$work/probe/moved"
cd "$work" || exit
echo run >>probe/runs
printf '[%s]\n' "$@" >probe/arguments
printf %s "${REGION-}" >probe/region
echo 'report: done' >&2
printf ' 100%% a\\b\000c\n\n'"#;

impl Shell {
    /// Adds a command to `args`, and expects the script to run it once and unchanged, and to
    /// succeed. `output` returns the command's standard output from wherever the script put it.
    #[track_caller]
    pub fn check_wrapper(&mut self, args: &[&str], output: impl Fn(&Self, &Run) -> String) {
        let work = self.quoted_path("");
        self.program(COMMAND[0], &format!("work={work}\n{PROGRAM}"));
        self.write("probe/runs", "");
        self.set("REGION", "eu");
        let run = self.run(&[args, &COMMAND].concat());
        let runs = self.read("probe/runs").lines().count();
        let arguments = String::from_iter(COMMAND[1..].iter().map(|it| format!("[{it}]\n")));
        run.require(
            runs == 1,
            &format!("ran the command {runs} times instead of once"),
        )
        .expect(
            "changed the command's arguments",
            arguments,
            self.read("probe/arguments"),
        )
        .require(
            self.read("probe/region") == "eu",
            "didn't pass on the environment variable REGION",
        )
        .require(
            !self.path("probe/moved").exists(),
            "ran the command in a different working directory",
        )
        .expect("changed the command's output", OUTPUT, output(self, &run))
        .require(
            run.stderr.contains("report: done"),
            "hid the command's standard error",
        )
        .exits_with(0);
        self.variables.remove("REGION");
    }

    /// Adds a command that fails with status 7 to `args`. Expects the script to run it once, to pass
    /// on its output and then print `last_lines`, and to exit with the same status.
    #[track_caller]
    pub fn check_failing_command(&self, args: &[&str], last_lines: &[&str]) {
        let command = ["sh", "-c", "echo partial; echo oops >&2; exit 7"];
        let run = self.run(&[args, &command].concat());
        run.exits_with(7);
        // Unless its output is prescribed, a script may add a message about the failure.
        if !last_lines.is_empty() || run.stdout.matches("partial\n").count() != 1 {
            run.prints([&["partial"], last_lines].concat());
        }
        run.require(
            run.stderr.contains("oops"),
            "hid the command's standard error",
        );
    }
}
