//! Invokes rustc and parses its diagnostics.
//!
//! Going through cargo would add about 0.2 s to every save.

use std::ffi::OsString;
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;

use backlings_base::supervise::{
    Cancel, ExitKind, Job, LimitExceeded, Limits, Supervisor, Termination,
};
use serde::Deserialize;

use super::artifacts::Artifacts;
use super::{STRIP, clean_env};
use crate::external::line_buffer::by_line;
use crate::verdict::environment_error::{INSTALL_C_TOOLCHAIN, remedy, shown_cache};
use crate::{Diagnostic, EnvironmentError, JudgeError, Level, Location, set_env};

/// A compiler that takes longer than this is considered stuck.
const WALL: Duration = Duration::from_secs(120);
/// The CPU time limit for compiling untrusted code.
const UNTRUSTED_CPU: Duration = Duration::from_secs(60);
/// The memory limit for compiling untrusted code, in bytes.
const UNTRUSTED_MEMORY: u64 = 2 << 30;
/// The largest file that the compiler may write for untrusted code, in bytes.
const UNTRUSTED_FILE_SIZE: u64 = 256 << 20;
/// The maximum number of diagnostics to retain.
const MAX_DIAGNOSTICS: usize = 200;

/// Returns whether to compile incrementally where possible. That makes an exercise's first
/// compilation slower and the later ones faster, so a one-time job can turn it off.
pub(crate) fn prefers_incremental() -> bool {
    std::env::var_os("BACKLINGS_INCREMENTAL").is_none_or(|it| it != "0")
}

/// What to compile, and how.
pub(crate) struct Compilation<'a> {
    /// rustc or clippy-driver.
    pub(crate) program: &'a Path,
    /// The staged workspace. The compiler runs here so that it prints workspace-relative paths.
    pub(crate) root: &'a Path,
    /// The crate root, relative to `root`.
    pub(crate) source: String,
    /// The crate name.
    pub(crate) name: &'a str,
    /// The value of `CARGO_MANIFEST_DIR`.
    pub(crate) package: PathBuf,
    /// The enabled features.
    pub(crate) features: &'a [String],
    /// The allowed lints.
    pub(crate) allow: &'a [String],
    /// The available dependencies.
    pub(crate) artifacts: &'a Artifacts,
    /// The linker, if it is not rustc's default.
    pub(crate) linker: Option<String>,
    pub(crate) output: Output,
    /// A file in `root` in which to list the files that the compiler reads.
    pub(crate) input_list: Option<String>,
}

/// What a compilation produces.
pub(crate) enum Output {
    /// A regular test binary.
    Binary {
        path: PathBuf,
        /// The incremental compilation directory, which requires file locking.
        incremental: Option<PathBuf>,
    },
    /// A test binary for untrusted code. It is built only once, under resource limits, because the
    /// code can make the compiler do arbitrary amounts of work.
    Untrusted {
        path: PathBuf,
        /// The parent of the compiler's temporary directory.
        scratch: PathBuf,
    },
    /// A test binary with line numbers for backtraces.
    Traced { path: PathBuf },
    /// Diagnostics only.
    Messages {
        /// The output directory for the crate metadata.
        dir: PathBuf,
    },
}

impl Output {
    fn debuginfo(&self) -> &'static str {
        match self {
            Self::Traced { .. } => "debuginfo=line-tables-only",
            _ => "debuginfo=0",
        }
    }

    /// With a low limit on codegen units, most edits change how rustc merges the units, so none of
    /// them can be reused.
    fn codegen_units(&self) -> &'static str {
        if self.incremental_dir().is_some() || matches!(self, Self::Traced { .. }) {
            "codegen-units=256"
        } else {
            "codegen-units=1"
        }
    }

    fn incremental_dir(&self) -> Option<&Path> {
        match self {
            Self::Binary { incremental, .. } => incremental.as_deref(),
            _ => None,
        }
    }

    /// Returns the arguments that tell the compiler what to write, and where.
    fn arguments(&self) -> Vec<OsString> {
        match self {
            Self::Binary { path, .. } | Self::Untrusted { path, .. } => {
                let mut args: Vec<OsString> = vec!["-C".into(), format!("strip={STRIP}").into()];
                if cfg!(target_os = "linux") {
                    args.extend(["-C".into(), "link-arg=-Wl,-O0".into()]);
                }
                if let Some(dir) = self.incremental_dir() {
                    let mut option = OsString::from("incremental=");
                    option.push(dir);
                    args.extend(["-C".into(), option]);
                }
                args.extend(["-o".into(), path.into()]);
                args
            }
            Self::Traced { path } => vec!["-o".into(), path.into()],
            Self::Messages { dir } => {
                vec!["--emit=metadata".into(), "--out-dir".into(), dir.into()]
            }
        }
    }
}

/// The result of a compilation.
#[derive(Debug)]
pub(crate) enum Compiled {
    /// Compilation succeeded, possibly with warnings.
    Done(Vec<Diagnostic>),
    /// The source has errors.
    Rejected(Vec<Diagnostic>),
    /// The dependencies are incompatible with this compiler and must be rebuilt.
    Stale,
}

/// Runs the compiler. Returns the result and the wall-clock time it took.
pub(crate) fn compile(
    supervisor: &Supervisor,
    compilation: &Compilation<'_>,
    cancel: &Cancel,
) -> Result<(Compiled, Duration), JudgeError> {
    let mut env = clean_env();
    set_env(&mut env, "CARGO_PKG_NAME", compilation.name);
    set_env(&mut env, "CARGO_MANIFEST_DIR", &compilation.package);
    set_env(&mut env, "CARGO_CRATE_NAME", compilation.name);
    set_env(&mut env, "CARGO_PKG_VERSION", "0.0.0");

    let mut job = Job {
        program: compilation.program.to_path_buf(),
        args: arguments(compilation)?,
        dir: compilation.root.to_path_buf(),
        env,
        limits: Limits {
            max_output: 256 << 20,
            ..Limits::timeout(WALL)
        },
        scratch: None,
    };
    if let Output::Untrusted { scratch, .. } = &compilation.output {
        job.scratch = Some(scratch.clone());
        job.limits.cpu = Some(UNTRUSTED_CPU);
        job.limits.memory = Some(UNTRUSTED_MEMORY);
        job.limits.file_size = Some(UNTRUSTED_FILE_SIZE);
    }

    let mut messages = Vec::new();
    // A line that was cut for its length isn't valid JSON, so it is skipped.
    let on_line = |_, line: &str| {
        if let Ok(message) = serde_json::from_str::<Message>(line) {
            messages.push(message);
        }
    };
    let outcome = by_line(on_line, |sink| supervisor.run(&job, cancel, sink))?;
    if outcome.termination == Termination::Cancelled {
        return Err(JudgeError::Cancelled);
    }

    let compiled = interpret(&outcome.termination, messages, &outcome.stderr.text())?;
    Ok((compiled, outcome.wall))
}

fn arguments(compilation: &Compilation<'_>) -> io::Result<Vec<OsString>> {
    let mut args: Vec<OsString> = Vec::new();
    let mut add = |words: &[&str]| args.extend(words.iter().map(OsString::from));
    add(&[
        "--crate-name",
        compilation.name,
        "--edition=2024",
        &compilation.source,
        "--test",
    ]);
    add(&["--error-format=json", "--json=diagnostic-rendered-ansi"]);
    add(&["-C", compilation.output.debuginfo()]);
    add(&["-C", compilation.output.codegen_units()]);
    // rustc clips source lines to this width, whereas a verdict wraps them and loses nothing.
    add(&["--diagnostic-width=200"]);

    for feature in compilation.features {
        add(&["--cfg", &format!("feature=\"{feature}\"")]);
    }
    for lint in compilation.allow {
        add(&["-A", lint]);
    }
    if let Some(file) = &compilation.input_list {
        add(&[&format!("--emit=link,dep-info={file}")]);
    }
    if let Some(linker) = &compilation.linker {
        add(&["-C", &format!("linker={linker}")]);
    }

    args.extend(compilation.output.arguments());

    let artifacts = compilation.artifacts;
    let dependencies = artifacts.rustc_arguments(compilation.root, compilation.name)?;
    args.extend(dependencies.into_iter().map(OsString::from));
    Ok(args)
}

#[derive(Deserialize)]
pub(crate) struct Message {
    message: String,
    level: String,
    code: Option<Code>,
    #[serde(default)]
    spans: Vec<Span>,
    rendered: Option<String>,
    #[serde(default)]
    children: Vec<Note>,
}

impl Message {
    pub(crate) fn is_error(&self) -> bool {
        self.level.starts_with("error")
    }

    fn is_about_stale_dependency(&self) -> bool {
        self.code
            .as_ref()
            .is_some_and(|code| STALE.contains(&code.code.as_str()))
    }

    /// Returns whether this is the lint on `todo!` (RFC 3928), which every stub would trigger. It
    /// can't be turned off with `-A`, because older compilers warn about the unknown name.
    fn is_todo_lint(&self) -> bool {
        let code = self.code.as_ref();
        code.is_some_and(|it| it.code.starts_with("todo_macro"))
    }
}

/// A note attached to a diagnostic, such as the linker's output.
#[derive(Deserialize)]
struct Note {
    message: String,
    #[serde(default)]
    spans: Vec<Span>,
}

#[derive(Deserialize)]
struct Code {
    code: String,
}

#[derive(Deserialize)]
struct Span {
    file_name: String,
    line_start: usize,
    column_start: usize,
    is_primary: bool,
}

/// Interprets how the compiler ended. Fails if the machine is at fault.
pub(crate) fn interpret(
    termination: &Termination,
    messages: Vec<Message>,
    stderr: &str,
) -> Result<Compiled, EnvironmentError> {
    match termination {
        Termination::Exited(ExitKind::Code(0)) => Ok(Compiled::Done(diagnostics(messages))),
        // The usage is below the limit if the machine itself ran out of memory.
        Termination::Exceeded(LimitExceeded::Memory(used)) if *used < UNTRUSTED_MEMORY => {
            Err(EnvironmentError::new(
                "there is not enough memory to run the compiler",
                "close other programs, or run fewer jobs in parallel",
            ))
        }
        Termination::Exceeded(_) => Ok(Compiled::Rejected(vec![Diagnostic {
            level: Level::Error,
            rendered: format!(
                "compiling this code takes more than {} s of CPU time or {} GiB of memory",
                UNTRUSTED_CPU.as_secs(),
                UNTRUSTED_MEMORY >> 30
            ),
            location: None,
        }])),
        Termination::TimedOut | Termination::Cancelled => Err(EnvironmentError::new(
            format!("the compiler did not finish within {} s", WALL.as_secs()),
            "save again; if it keeps happening, look for an infinitely recursive type or a \
             constant whose evaluation never ends",
        )),
        Termination::TooMuchOutput => Err(EnvironmentError::new(
            "the compiler produced too much output",
            "save again, or run `backlings doctor` to see which compiler is in use",
        )),
        Termination::Exited(exit) => interpret_failure(*exit, messages, stderr),
    }
}

/// rustc's error codes for dependencies that are corrupt or were built by a different compiler.
const STALE: [&str; 5] = ["E0460", "E0461", "E0462", "E0514", "E0786"];

/// Distinguishes errors in the code from stale dependencies, a broken machine and a crash.
fn interpret_failure(
    exit: ExitKind,
    messages: Vec<Message>,
    stderr: &str,
) -> Result<Compiled, EnvironmentError> {
    let errors: Vec<&Message> = messages.iter().filter(|it| it.is_error()).collect();
    if errors.iter().any(|error| error.is_about_stale_dependency()) {
        return Ok(Compiled::Stale);
    }

    for error in &errors {
        if error.spans.is_empty()
            && let Some(cause) = environment_error(error)
        {
            return Err(cause);
        }
    }

    let is_internal_error = errors
        .first()
        .is_some_and(|error| error.level == "error: internal compiler error");
    if is_internal_error || exit != ExitKind::Code(1) {
        return Err(EnvironmentError::new(
            format!("the compiler crashed: {}", last_line(stderr, exit)),
            format!(
                "save again; if it keeps happening, delete {} and check for low memory or a \
                 full disk",
                shown_cache()
            ),
        ));
    }
    Ok(Compiled::Rejected(diagnostics(messages)))
}

/// Recognizes errors that source code can't cause, such as a missing linker or a full disk.
fn environment_error(error: &Message) -> Option<EnvironmentError> {
    let text = &error.message;
    let notes: Vec<&str> = error
        .children
        .iter()
        .map(|note| note.message.as_str())
        .collect();

    let is_linker_missing =
        text.contains("linker") && (text.contains("not found") || text.contains("could not exec"));
    // Without Visual Studio, `link.exe` in Git Bash is the Unix tool that creates hard links.
    let is_wrong_linker = notes
        .iter()
        .any(|note| note.contains("link: extra operand"));
    let help = if is_linker_missing || is_wrong_linker {
        INSTALL_C_TOOLCHAIN.into()
    } else if let Some(help) = remedy(text) {
        help
    } else {
        notes.iter().find_map(|note| remedy(note))?
    };

    let first_line = text.lines().next().unwrap_or_default();
    let mut what = format!("the compiler could not run: {first_line}");
    for note in notes {
        if remedy(note).is_some() {
            what += &format!(": {}", note.trim());
        }
    }
    Some(EnvironmentError::new(what, help))
}

fn last_line(raw: &str, exit: ExitKind) -> String {
    let plain = raw
        .lines()
        .rev()
        .map(str::trim)
        .find(|line| !line.is_empty() && !line.starts_with('{'));
    match (plain, exit) {
        (Some(line), _) => line.to_string(),
        (None, ExitKind::Code(code)) => format!("exit code {code}"),
        (None, ExitKind::Signal(signal)) => format!("signal {signal}"),
    }
}

/// Converts rustc's messages to diagnostics, with errors first and without the closing summary.
fn diagnostics(messages: Vec<Message>) -> Vec<Diagnostic> {
    let mut found: Vec<Diagnostic> = messages.into_iter().filter_map(diagnostic).collect();
    found.sort_by_key(|diagnostic| diagnostic.level);
    found.truncate(MAX_DIAGNOSTICS);
    found
}

/// Converts one message, unless the learner doesn't need to see it.
fn diagnostic(message: Message) -> Option<Diagnostic> {
    let level = match message.level.as_str() {
        "error" => Level::Error,
        "warning" if !message.is_todo_lint() => Level::Warning,
        _ => return None,
    };
    if message.spans.is_empty() && is_summary(&message.message) {
        return None;
    }

    let primary = message.spans.iter().find(|span| span.is_primary);
    let location = primary.map(|span| {
        let file = span.file_name.replace('\\', "/");
        Location::new(file, span.line_start).with_column(span.column_start)
    });

    // On Windows, rustc mixes separators, as in `exercises/a/b\tests.rs`.
    let mut rendered = message.rendered.unwrap_or(message.message);
    let note_spans = message.children.iter().flat_map(|note| &note.spans);
    for span in message.spans.iter().chain(note_spans) {
        if span.file_name.contains('\\') {
            rendered = rendered.replace(&span.file_name, &span.file_name.replace('\\', "/"));
        }
    }

    Some(Diagnostic {
        level,
        rendered,
        location,
    })
}

fn is_summary(message: &str) -> bool {
    message.starts_with("aborting due to")
        || message.ends_with("warning emitted")
        || message.ends_with("warnings emitted")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn text(json: &str) -> Vec<Message> {
        json.lines()
            .map(|line| serde_json::from_str(line).unwrap())
            .collect()
    }

    const ERROR: &str = r#"{"message":"mismatched types","code":{"code":"E0308"},"level":"error","spans":[{"file_name":"exercises/a/b/b.rs","line_start":3,"column_start":9,"is_primary":true}],"rendered":"error[E0308]"}"#;
    const WARNING: &str = r#"{"message":"unused","code":null,"level":"warning","spans":[{"file_name":"b.rs","line_start":1,"column_start":1,"is_primary":true}],"rendered":"warning"}"#;
    const SUMMARY: &str = r#"{"message":"aborting due to 1 previous error; 1 warning emitted","code":null,"level":"error","spans":[],"rendered":"aborting"}"#;

    #[test]
    fn errors_come_first_and_the_summary_is_dropped() {
        let messages = text(&format!("{WARNING}\n{ERROR}\n{SUMMARY}"));
        let Ok(Compiled::Rejected(found)) =
            interpret(&Termination::Exited(ExitKind::Code(1)), messages, "")
        else {
            panic!()
        };
        assert_eq!(found.len(), 2);
        assert_eq!(found[0].location, Some("exercises/a/b/b.rs:3:9".into()));
        assert_eq!(
            (found[0].level, found[1].level),
            (Level::Error, Level::Warning)
        );
    }

    #[test]
    fn a_warning_about_todo_is_dropped() {
        let todo = WARNING.replace("null", r#"{"code":"todo_macro_uses"}"#);
        assert_eq!(diagnostics(text(&format!("{todo}\n{WARNING}"))).len(), 1);
    }

    #[test]
    fn windows_paths_are_reported_with_forward_slashes() {
        let json = ERROR
            .replace("b/b.rs", r"b\\b.rs")
            .replace("error[E0308]", r"--> exercises/a/b\\b.rs:3:9 '\\n'");
        let found = diagnostics(text(&json));
        assert_eq!(found[0].location, Some("exercises/a/b/b.rs:3:9".into()));
        assert_eq!(found[0].rendered, r"--> exercises/a/b/b.rs:3:9 '\n'");
    }

    #[test]
    fn the_link_command_of_git_bash_counts_as_a_missing_linker() {
        let json = r#"{"message":"linking with `link.exe` failed: exit code: 1","level":"error","children":[{"message":"link: extra operand 'a.o'"}]}"#;
        let error = environment_error(&text(json)[0]).unwrap();
        assert_eq!(error.help, INSTALL_C_TOOLCHAIN);
    }

    #[test]
    fn machine_problems_are_environment_errors() {
        for (message, remedy) in [
            ("linker `cc` not found", INSTALL_C_TOOLCHAIN),
            (
                "failed to write /x: No space left on device (os error 28)",
                "disk is full",
            ),
            (
                "couldn't create a temp dir: Permission denied (os error 13)",
                "permissions",
            ),
        ] {
            let json = format!(
                r#"{{"message":{message:?},"code":null,"level":"error","spans":[],"rendered":null}}"#
            );
            let Err(found) = interpret(&Termination::Exited(ExitKind::Code(1)), text(&json), "")
            else {
                panic!("{message}")
            };
            assert!(found.help.contains(remedy), "{found:?}");
        }
        let killed = interpret(&Termination::Exited(ExitKind::Signal(9)), Vec::new(), "");
        assert!(matches!(killed, Err(found) if found.what.contains("signal 9")));
    }

    #[test]
    fn crates_from_another_compiler_are_stale() {
        let json = r#"{"message":"found crate `x` compiled by an incompatible version of rustc","code":{"code":"E0514"},"level":"error","spans":[],"rendered":null}"#;
        assert!(matches!(
            interpret(&Termination::Exited(ExitKind::Code(1)), text(json), ""),
            Ok(Compiled::Stale)
        ));
    }
}
