//! Runs the ignored test that starts an exercise's server, or a stage's whole system.

use std::fs;
use std::path::PathBuf;

use backlings_base::logging::LogError as _;
use backlings_base::supervise::{Cancel, Job, Stream, Termination};
use backlings_course::{Exercise, PORT_VARIABLE, ServerTest};
use backlings_judge::line_buffer::by_line;
use backlings_judge::{
    BACKTRACE_NOTE, Judge, JudgeError, JudgeStep, KitEvents, ServerBuild, clean_env, prebuilt,
    set_env,
};

use super::limits::server_limits;

/// Names the file in which a stage's system can list the ports for Prometheus to scrape.
const SCRAPE_PORTS_VARIABLE: &str = "BACKLINGS_SCRAPE_PORTS";
/// Names the file in which a stage's system can define variables and functions for the learner's shell.
const DEFINITIONS_VARIABLE: &str = "BACKLINGS_SHELL_DEFINITIONS";

/// Runs a server until it exits or is canceled, and passes each line that it prints to `print`.
pub fn run_server_test(
    judge: &Judge,
    exercise: &Exercise,
    build: ServerBuild,
    test: &ServerTest,
    port: u16,
    cancel: &Cancel,
    print: &mut dyn FnMut(&str),
) -> Result<Termination, JudgeError> {
    let data = build.data.clone();
    let mut access = build.access.clone();
    let own_dir = judge.cache_dir("serve")?;
    access.allow(&own_dir);
    let supervisor = judge.own_code_supervisor(exercise, &access)?;

    let servers = build.servers.clone();
    let configuration = [&build.env[..], &build.shell_env].concat();
    let program = own_dir.join(format!("server-{port}"));
    build.copy_to(&program)?;

    let mut env = clean_env();
    set_env(&mut env, PORT_VARIABLE, port.to_string());
    let scrape_ports = scrape_ports_file(judge, port)?;
    set_env(&mut env, SCRAPE_PORTS_VARIABLE, &scrape_ports);
    let definitions = definitions_file(judge, port)?;
    set_env(&mut env, DEFINITIONS_VARIABLE, &definitions);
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
    let has_learner_code = !exercise.edits_project() && exercise.needs().writes.is_some();
    let scratch = judge.scratch_dir(exercise)?;
    let dir = match data {
        Some(data) => data,
        // As in the tests, an answer can write to its working directory.
        None if has_learner_code => scratch.clone(),
        None => judge.dir().into(),
    };
    let mut job = Job {
        program,
        args: args.map(Into::into).into(),
        dir,
        env,
        scratch: Some(scratch),
        limits: server_limits(exercise),
    };
    let announce = &mut |step| {
        if let JudgeStep::StartingServer(server) = step {
            print(&format!("Starting {}…", server.product()));
        }
    };
    let _leases = judge
        .servers()
        .connect(&servers, &mut job, cancel, announce)?;
    job.env.extend(configuration);

    let mut events = KitEvents::listen(&judge.events_dir()?, &mut job)?;
    let on_line = without_libtest(&path, has_learner_code, print);
    let outcome = by_line(on_line, |sink| {
        prebuilt::run_tests(&supervisor, &job, cancel, sink)
    });

    fs::remove_file(&job.program).log_error("removing the server's binary");
    for file in [scrape_ports, definitions].iter().filter(|it| it.exists()) {
        fs::remove_file(file).log_error("removing a file that the server wrote");
    }

    events.check_outage()?;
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

/// Returns the lines that the system on `port` has for the learner's shell.
pub fn shell_definitions(judge: &Judge, port: u16) -> Result<Vec<String>, JudgeError> {
    let text = fs::read_to_string(definitions_file(judge, port)?).unwrap_or_default();
    Ok(text.lines().map(String::from).collect())
}

fn definitions_file(judge: &Judge, port: u16) -> Result<PathBuf, JudgeError> {
    Ok(judge.cache_dir("serve")?.join(format!("shell-{port}")))
}

/// Who is writing to stdout.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    LibtestHeader,
    Server,
    LibtestReport,
}

/// Prints the server's own lines, without those that libtest adds around the output of `test`.
fn without_libtest(
    test: &str,
    has_learner_code: bool,
    print: &mut dyn FnMut(&str),
) -> impl FnMut(Stream, &str) {
    let mut phase = Phase::LibtestHeader;
    let failure_line = format!("{test} --- FAILED");
    let panic_prefix = format!("thread '{test}'");

    move |stream, text| match (stream, phase) {
        // The binary has no debug info, so a backtrace would not help.
        (Stream::Err, _) if text.starts_with(BACKTRACE_NOTE) => {}
        // The kit reports a problem by panicking. Its message follows, and its location means nothing.
        (Stream::Err, _) if !has_learner_code && text.starts_with(&panic_prefix) => {}
        (Stream::Err, _) => print(text),
        (_, Phase::LibtestHeader) if text.starts_with("running ") => phase = Phase::Server,
        (_, Phase::Server)
            if text.ends_with(&failure_line) || text.starts_with("test result: ") =>
        {
            phase = Phase::LibtestReport;
        }
        (_, Phase::Server) => print(text),
        (_, Phase::LibtestHeader | Phase::LibtestReport) => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_panic_is_only_located_if_it_may_be_in_the_learners_code() {
        let lines = ["thread 'serve' (7) panicked at a.rs:1:1:", "it exited"];
        for (has_learner_code, expected) in [(true, &lines[..]), (false, &lines[1..])] {
            let mut shown = Vec::new();
            let mut print = |line: &str| shown.push(line.to_string());
            for line in lines {
                without_libtest("serve", has_learner_code, &mut print)(Stream::Err, line);
            }
            assert_eq!(shown, expected);
        }
    }
}
