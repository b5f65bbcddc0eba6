//! Compiles an exercise that is a server, and runs it until it is canceled.

use std::path::{Path, PathBuf};

use std::{fs, io};

use backlings_base::supervise::{Cancel, Cancelled, Job, Stream, Termination};
use backlings_course::{Course, Exercise, LabServer, PORT_VARIABLE, ServerTest};

use super::line_buffer::{Line, LineBuffer};
use super::self_test::triage::Triage;
use super::sources::staging::Stage;
use super::{
    BACKTRACE_NOTE, Judge, JudgeError, JudgeStep, Service, Sources, Verdict, VerdictKind,
    clean_env, needed_servers, prebuilt, set_env,
};
use crate::compile::{self, BuildError};
use crate::external::server_limits;
use crate::project::{self, System};
use crate::self_test::triage;
use crate::toolchain::Overrides;

/// Names the file in which a stage's system can list the ports for Prometheus to scrape.
const SCRAPE_PORTS_VARIABLE: &str = "BACKLINGS_SCRAPE_PORTS";

/// The test binary of a server, an incident or a stage. Until it is run or dropped, no other process
/// can judge the exercise.
pub struct ServerBuild {
    pub(super) binary: PathBuf,
    /// The directory that holds the exercise's data files.
    pub(super) data: Option<PathBuf>,
    /// Additional environment variables.
    pub(super) env: Overrides,
    /// The variables from the learner's shell that take precedence in `serve`.
    pub(super) shell_env: Overrides,
    pub(super) servers: Vec<LabServer>,
    _lock: Lock,
}

/// Keeps other processes from replacing what was built.
enum Lock {
    Exercise { _stage: Stage },
    Project { _service: Service },
}

impl ServerBuild {
    /// Copies the test binary, so that the judge can replace the original while the copy runs.
    pub(crate) fn copy_to(self, path: &Path) -> io::Result<()> {
        let _ = fs::remove_file(path);
        // A child that is forked while the copy is open for writing would keep us from running it.
        backlings_base::supervise::with_spawns_paused(|| fs::copy(&self.binary, path)).map(drop)
    }
}

/// Compiles `sources` without running the tests. If that fails, returns a verdict that explains
/// why.
pub fn build(
    judge: &Judge,
    course: &Course,
    exercise: &Exercise,
    sources: &Sources,
    cancel: &Cancel,
    on: &mut dyn FnMut(JudgeStep),
) -> Result<Result<ServerBuild, Verdict>, Cancelled> {
    if exercise.edits_project() {
        let system = project::build_system(judge, course, exercise, sources, cancel, on)?;
        return Ok(system.map(
            |System {
                 binary,
                 env,
                 shell_env,
                 service,
             }| ServerBuild {
                binary,
                data: None,
                env,
                shell_env,
                servers: needed_servers(exercise, sources),
                _lock: Lock::Project { _service: service },
            },
        ));
    }
    let mut retried = false;
    loop {
        let mut verdict = Verdict::new(exercise, sources);
        let used = judge.workarounds();
        match compile::build(judge, course, exercise, sources, cancel, on) {
            Ok(built) => {
                return Ok(Ok(ServerBuild {
                    binary: built.binary.path,
                    data: built.stage.data.clone(),
                    env: built.binary.env,
                    shell_env: Vec::new(),
                    servers: exercise.needs().servers.to_vec(),
                    _lock: Lock::Exercise {
                        _stage: built.stage,
                    },
                }));
            }
            Err(BuildError::Compile(diagnostics, _)) => {
                verdict.diagnostics = diagnostics;
                verdict.kind = VerdictKind::CompileFailed;
            }
            Err(BuildError::Environment(error)) => verdict.kind = error.into(),
            Err(BuildError::Cancelled) => return Err(Cancelled),
        }
        match triage::triage(judge, course, exercise, &verdict, &used, cancel)? {
            Triage::Retry if !retried => {
                retried = true;
                continue;
            }
            Triage::EnvironmentError(error) => verdict.blame(error),
            Triage::Retry | Triage::Confirmed => {}
        }
        return Ok(Err(verdict));
    }
}

/// Runs a server until it exits or is canceled, and passes each line that it prints to `print`.
pub fn run(
    judge: &Judge,
    exercise: &Exercise,
    build: ServerBuild,
    test: &ServerTest,
    port: u16,
    cancel: &Cancel,
    print: &mut dyn FnMut(&str),
) -> Result<Termination, JudgeError> {
    let program = judge.cache_dir("serve")?.join(format!("server-{port}"));
    let (data, servers) = (build.data.clone(), build.servers.clone());
    let mut env = clean_env();
    let configuration = [&build.env[..], &build.shell_env].concat();
    build.copy_to(&program)?;
    set_env(&mut env, PORT_VARIABLE, port.to_string());
    let scrape_ports = scrape_ports_file(judge, port)?;
    set_env(&mut env, SCRAPE_PORTS_VARIABLE, &scrape_ports);
    if let Some(data) = &data {
        set_env(&mut env, "CARGO_MANIFEST_DIR", data);
    }
    let path = test.path();
    // With a single thread, libtest doesn't warn about a test that runs for a long time.
    let args = [
        path.as_str(),
        "--exact",
        "--ignored",
        "--nocapture",
        "--quiet",
        "--test-threads=1",
    ];
    let mut job = Job {
        program,
        args: args.map(Into::into).into(),
        dir: data.unwrap_or_else(|| judge.dir.clone()),
        env,
        scratch: Some(judge.cache_dir("tmp")?),
        limits: server_limits(exercise),
    };
    let _leases = judge.servers.connect(&servers, &mut job, cancel)?;
    job.env.extend(configuration);
    let mut output = ServerOutput::new(&path);
    let outcome = prebuilt::run_tests(&judge.supervisor, &job, cancel, &mut |stream, bytes| {
        output.push(stream, bytes, print);
    });
    output.finish(print);
    let _ = fs::remove_file(&job.program);
    let _ = fs::remove_file(scrape_ports);
    Ok(outcome?.termination)
}

/// Returns the ports that expose the metrics of the server that is listening on `port`.
pub fn scrape_ports(judge: &Judge, port: u16) -> Result<Vec<u16>, JudgeError> {
    Ok(match fs::read_to_string(scrape_ports_file(judge, port)?) {
        Ok(text) => text
            .lines()
            .filter_map(|it| it.parse::<u16>().ok())
            .collect(),
        Err(_) => vec![port],
    })
}

fn scrape_ports_file(judge: &Judge, port: u16) -> Result<PathBuf, JudgeError> {
    Ok(judge.cache_dir("serve")?.join(format!("scrape-{port}")))
}

/// Splits a server's output into lines and removes what libtest adds to it.
struct ServerOutput {
    stdout: LineBuffer,
    stderr: LineBuffer,
    phase: Phase,
    /// The line with which libtest starts its report if the server panics.
    failed: String,
}

/// Who is writing to stdout.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    LibtestHeader,
    Server,
    LibtestReport,
}

impl ServerOutput {
    fn new(test: &str) -> Self {
        Self {
            stdout: LineBuffer::default(),
            stderr: LineBuffer::default(),
            phase: Phase::LibtestHeader,
            failed: format!("{test} --- FAILED"),
        }
    }

    fn push(&mut self, stream: Stream, bytes: &[u8], print: &mut dyn FnMut(&str)) {
        let mut lines = Vec::new();
        let buffer = match stream {
            Stream::Out => &mut self.stdout,
            Stream::Err => &mut self.stderr,
        };
        buffer.push(bytes, &mut |line| lines.push(line));
        for line in lines {
            self.forward(stream, &line, print);
        }
    }

    fn finish(mut self, print: &mut dyn FnMut(&str)) {
        let rest = [
            (Stream::Out, self.stdout.finish()),
            (Stream::Err, self.stderr.finish()),
        ];
        for (stream, line) in rest {
            if let Some(line) = line {
                self.forward(stream, &line, print);
            }
        }
    }

    fn forward(&mut self, stream: Stream, line: &Line, print: &mut dyn FnMut(&str)) {
        let text = String::from_utf8_lossy(&line.head);
        match (stream, self.phase) {
            // The binary has no debug info, so a backtrace would not help.
            (Stream::Err, _) if text.starts_with(BACKTRACE_NOTE) => {}
            (Stream::Err, _) => print(&text),
            (Stream::Out, Phase::LibtestHeader) if text.starts_with("running ") => {
                self.phase = Phase::Server;
            }
            (Stream::Out, Phase::Server)
                if text.ends_with(&self.failed) || text.starts_with("test result: ") =>
            {
                self.phase = Phase::LibtestReport;
            }
            (Stream::Out, Phase::Server) => print(&text),
            (Stream::Out, Phase::LibtestHeader | Phase::LibtestReport) => {}
        }
    }
}
