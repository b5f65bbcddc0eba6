//! Tests learner code that hangs, crashes or exhausts a resource. Each run must end within its limits, identify the
//! responsible test, and leave no processes or files behind.

use std::fs;
use std::os::unix::fs::PermissionsExt;

use crate::support::{Exercise, TestProject, assert_has, processes_of, stderr, stdout};
use serde_json::Value;

const TESTS: &str = "use super::*;\n\n#[test]\nfn a_harmless_test() {\n    assert_eq!(1 + 1, 2);\n}\n\n#[test]\nfn the_answer_is_known() {\n    assert_eq!(answer(), 42);\n}\n";

/// Allows enough time that the memory or output limit is reached first, even on a machine that allocates slowly.
fn project() -> TestProject {
    project_with_timeout(60)
}

fn project_with_timeout(seconds: u32) -> TestProject {
    let stub = "pub fn answer() -> u32 {\n    todo!(\"step 1\")\n}";
    let solution = "pub fn answer() -> u32 {\n    42\n}";
    let exercise = Exercise::rust("unruly", stub, solution, TESTS);
    TestProject::new(&[
        exercise.with_toml(&format!("[limits]\nseconds = {seconds}\nmemory_mb = 64\n"))
    ])
}

/// Judges `answer()` with the given body, and asserts that the run left nothing behind.
fn judge(project: &TestProject, body: &str) -> Value {
    project.save(
        "unruly",
        &format!("pub fn answer() -> u32 {{\n    {body}\n}}"),
    );
    let (code, verdict) = project.verdict("unruly");
    assert_eq!(
        code,
        i32::from(verdict["verdict"] != "passed"),
        "{verdict:#}"
    );
    assert_no_leftovers(project);
    verdict
}

fn assert_no_leftovers(project: &TestProject) {
    let processes = processes_of(project.path());
    assert!(processes.is_empty(), "leftover processes: {processes:#?}");
    let scratch = project.workspace().join(".backlings/cache/tmp");
    let files: Vec<_> = fs::read_dir(scratch)
        .into_iter()
        .flatten()
        .filter_map(Result::ok)
        .map(|entry| entry.path())
        .collect();
    assert!(files.is_empty(), "leftover files: {files:?}");
}

/// Asserts that the text appears somewhere in the verdict's JSON.
#[track_caller]
fn assert_mentions(verdict: &Value, text: &str) {
    assert!(
        verdict.to_string().contains(text),
        "\"{text}\" not found in {verdict:#}"
    );
}

#[test]
fn an_infinite_loop_times_out_and_its_test_is_identified() {
    let project = project_with_timeout(1);
    let verdict = judge(&project, "loop { std::hint::spin_loop() }");
    assert_eq!(verdict["verdict"], "timed_out");
    assert_eq!(
        verdict["passed"], 1,
        "the harmless test still counts: {verdict:#}"
    );
    assert_mentions(&verdict, "the_answer_is_known");
    assert_mentions(&verdict, "1 s");
}

#[test]
fn a_blocked_receive_times_out() {
    let project = project_with_timeout(2);
    let verdict = judge(
        &project,
        "let (_sender, receiver) = std::sync::mpsc::channel(); receiver.recv().unwrap()",
    );
    assert_eq!(verdict["verdict"], "timed_out");
    assert_mentions(&verdict, "the_answer_is_known");
}

#[test]
fn unbounded_output_is_stopped() {
    let uncaptured = r#"use std::io::Write; let mut out = std::io::stdout(); loop { let _ = out.write_all(&[b'x'; 4096]); }"#;
    let verdict = judge(&project(), uncaptured);
    assert_eq!(verdict["verdict"], "too_much_output");
}

/// libtest keeps what a test prints in memory, so endless printing reaches the memory limit first.
#[test]
#[cfg_attr(
    not(any(target_os = "linux", target_os = "macos")),
    ignore = "without a memory limit, this would exhaust the machine's memory"
)]
fn endless_printing_is_too_much_output_and_its_test_is_identified() {
    let captured = r#"loop { println!("{}", "all work and no play ".repeat(200)); }"#;
    let verdict = judge(&project(), captured);
    assert_eq!(verdict["verdict"], "too_much_output", "{verdict:#}");
    assert_mentions(&verdict, "the_answer_is_known");
}

#[test]
fn large_output_is_truncated_and_the_test_is_still_judged() {
    let project = project();
    let verdict = judge(
        &project,
        r#"for line in 0..60_000 { println!("line {line}"); } 41"#,
    );
    assert_eq!(verdict["verdict"], "tests_failed");
    assert!(
        verdict["failures"][0]["message"]
            .as_str()
            .unwrap()
            .contains("left: 41"),
        "{verdict:#}"
    );
    assert!(verdict.to_string().len() < 2_000_000);
}

#[test]
fn a_huge_allocation_is_out_of_memory() {
    let project = project();
    let verdict = judge(
        &project,
        "let mut all = vec![1u8; 10 << 30]; all[5 << 30] = 2; all.iter().map(|byte| u32::from(*byte)).sum()",
    );
    assert_eq!(verdict["verdict"], "out_of_memory", "{verdict:#}");
    assert_mentions(&verdict, "the_answer_is_known");
}

#[test]
fn reserved_but_unused_memory_does_not_count_toward_the_limit() {
    let project = project();
    let reserve =
        "let buffer = Vec::<u8>::with_capacity(1 << 30); std::hint::black_box(&buffer); 42";
    assert_eq!(judge(&project, reserve)["verdict"], "passed");
}

#[test]
#[cfg_attr(
    not(any(target_os = "linux", target_os = "macos")),
    ignore = "without a memory limit, this would exhaust the machine's memory"
)]
fn unbounded_growth_is_out_of_memory_and_its_test_is_identified() {
    let project = project();
    let grow =
        "let mut all = vec![1u8]; loop { all.extend_from_within(..all.len().min(1 << 20)); }";
    let verdict = judge(&project, grow);
    assert_eq!(verdict["verdict"], "out_of_memory", "{verdict:#}");
    assert_mentions(&verdict, "the_answer_is_known");
    assert_mentions(&verdict, "64 MiB");
}

#[test]
fn descendant_processes_are_killed_after_the_run() {
    let project = project();
    for script in [
        "sleep 600 & echo started",
        "setsid sleep 600 >/dev/null 2>&1 & echo started",
        "(setsid sh -c 'sleep 600 & sleep 600' &) ; echo started",
    ] {
        let verdict = judge(
            &project,
            &format!(
                r#"std::process::Command::new("sh").args(["-c", "{script}"]).spawn().unwrap().wait().unwrap(); 42"#
            ),
        );
        assert_eq!(verdict["verdict"], "passed", "{script}: {verdict:#}");
        if cfg!(target_os = "linux") {
            assert_mentions(&verdict, "running, which backlings killed");
        }
    }
}

#[test]
fn a_stack_overflow_is_reported_as_such() {
    let project = project();
    let verdict = judge(
        &project,
        "fn deep(n: u64) -> u64 { if n == 0 { 0 } else { std::hint::black_box(deep(n - 1)) + 1 } } deep(u64::MAX) as u32",
    );
    assert_eq!(verdict["verdict"], "crashed");
    assert_mentions(&verdict, "stack overflow");
    assert_mentions(&verdict, "the_answer_is_known");
    assert_eq!(verdict["passed"], 1);
}

#[test]
fn output_before_a_crash_or_timeout_is_shown_once() {
    let project = project_with_timeout(2);
    let raw = "std::io::Write::write_all(&mut std::io::stderr(), b\"so far\\n\").unwrap()";
    for (body, headline) in [
        ("eprintln!(\"so far\"); std::process::abort()", "Crashed"),
        (&format!("{raw}; std::process::abort()"), "Crashed"),
        (
            &format!("{raw}; loop {{ std::thread::park() }}"),
            "Timed out",
        ),
    ] {
        project.save("unruly", &format!("pub fn answer() -> u32 {{ {body} }}"));
        let printed = project.fail(1, &["run", "unruly"]);
        assert_no_leftovers(&project);
        assert_has(&printed, headline);
        assert_eq!(printed.matches("so far").count(), 1, "{printed}");
    }
}

#[test]
fn exiting_early_is_not_a_pass() {
    let project = project();
    for (body, expected) in [
        ("std::process::exit(0)", "exited with code 0"),
        ("std::process::exit(7)", "exited with code 7"),
        ("std::process::exit(101)", "exited with code 101"),
        ("std::process::abort()", "SIGABRT"),
    ] {
        let verdict = judge(&project, body);
        assert_eq!(verdict["verdict"], "crashed", "{body}");
        assert_mentions(&verdict, expected);
        assert_mentions(&verdict, "the_answer_is_known");
    }
    assert!(!project.is_done("unruly"));
}

const WRONG: &str = "pub fn answer() -> u32 {\n    41\n}\n";

#[test]
fn deleting_the_tests_declaration_is_not_a_pass() {
    assert_no_tests(&[WRONG.into()]);
}

#[test]
fn skipping_the_required_tests_is_not_a_pass() {
    let replaced_by = |names: &[&str]| {
        let tests = names
            .iter()
            .map(|name| format!("    #[test]\n    fn {name}() {{}}\n"));
        let tests = String::from_iter(tests);
        format!("{WRONG}#[cfg(test)]\nmod tests {{\n{tests}}}\n")
    };
    assert_no_tests(&[
        String::new(),
        format!("{WRONG}#[cfg(any())]\nmod tests;\n"),
        replaced_by(&["other"]),
        replaced_by(&["a_harmless_test"]),
        replaced_by(&["a_harmless_test", "the_answer_is_known"]),
    ]);
}

fn assert_no_tests(files: &[String]) {
    let project = project();
    for text in files {
        fs::write(project.file("unruly"), text).unwrap();
        let (code, found) = project.verdict("unruly");
        assert_eq!(
            (code, found["verdict"].as_str().unwrap()),
            (1, "no_tests"),
            "{text}\n{found:#}"
        );
    }
    assert!(!project.is_done("unruly"));
}

#[test]
fn a_provided_file_is_only_called_missing_if_the_workspace_once_had_it() {
    let project = project();
    let tests = project.folder("unruly").join("tests.rs");
    fs::remove_file(&tests).unwrap();
    assert_mentions(&project.verdict("unruly").1, "tests.rs was missing");

    let base = ".backlings/laid/exercises/01_basics/unruly/tests.rs";
    fs::remove_file(project.workspace().join(base)).unwrap();
    fs::remove_file(&tests).unwrap();
    assert!(
        !project
            .verdict("unruly")
            .1
            .to_string()
            .contains("was missing")
    );
    assert_eq!(fs::read_to_string(&tests).unwrap(), TESTS);
}

#[test]
fn edited_tests_are_restored_and_the_edits_are_saved() {
    let project = project();
    project.save("unruly", "pub fn answer() -> u32 {\n    41\n}");
    let tests = project.folder("unruly").join("tests.rs");
    let ignored = TESTS.replace("#[test]\nfn the", "#[test]\n#[ignore]\nfn the");
    fs::write(&tests, &ignored).unwrap();
    let (code, verdict) = project.verdict("unruly");
    assert_eq!(
        (code, verdict["verdict"].as_str()),
        (1, Some("tests_failed"))
    );
    assert_mentions(&verdict, "tests.rs was modified");
    assert_eq!(fs::read_to_string(&tests).unwrap(), TESTS);
    let snapshots = project
        .workspace()
        .join(".backlings/attempts/01_basics/unruly");
    let snapshot = fs::read_dir(snapshots)
        .unwrap()
        .next()
        .unwrap()
        .unwrap()
        .path();
    assert_eq!(
        fs::read_to_string(snapshot.join("tests.rs")).unwrap(),
        ignored
    );
}

#[test]
fn the_learners_own_tests_also_run() {
    let project = project();
    project.save("unruly", "pub fn answer() -> u32 {\n    42\n}\n\n#[cfg(test)]\nmod mine {\n    #[test]\n    fn my_own() {\n        assert_eq!(super::answer(), 43);\n    }\n}");
    let (_, verdict) = project.verdict("unruly");
    assert_eq!(verdict["verdict"], "tests_failed");
    assert_eq!(verdict["failures"][0]["test"], "mine::my_own");
    assert_eq!(verdict["passed"], 2);
}

#[test]
fn invalid_or_missing_source_files_are_reported() {
    let project = project();
    fs::write(
        project.file("unruly"),
        b"pub fn answer() -> u32 { 42 } // \xff\xfe\n#[cfg(test)]\nmod tests;\n",
    )
    .unwrap();
    let (code, verdict) = project.verdict("unruly");
    assert_eq!(
        (code, verdict["verdict"].as_str()),
        (1, Some("compile_failed")),
        "{verdict:#}"
    );
    assert_mentions(&verdict, "UTF-8");

    fs::remove_file(project.file("unruly")).unwrap();
    let missing = project.run(&["run", "unruly"]);
    assert_eq!(missing.status.code(), Some(3));
    assert!(
        stderr(&missing).contains("backlings reset unruly"),
        "{}",
        stderr(&missing)
    );

    fs::create_dir(project.file("unruly")).unwrap();
    let directory = project.run(&["run", "unruly"]);
    assert_eq!(directory.status.code(), Some(3));
    assert!(
        stderr(&directory).contains("is not a file"),
        "{}",
        stderr(&directory)
    );
}

#[test]
fn an_unreadable_directory_is_reported() {
    let project = project();
    let mut command = project.command(&["run", "unruly"]);
    // File permissions do not apply to root.
    if rustix::process::geteuid().is_root() {
        #[cfg(target_os = "linux")]
        drop_root_capabilities(&mut command);
        #[cfg(not(target_os = "linux"))]
        return crate::support::skip("the unreadable directory test", "root can read anything");
    }
    let folder = project.folder("unruly");
    fs::set_permissions(&folder, fs::Permissions::from_mode(0o000)).unwrap();
    let output = command.output().unwrap();
    fs::set_permissions(&folder, fs::Permissions::from_mode(0o755)).unwrap();
    assert_eq!(output.status.code(), Some(3), "{}", stdout(&output));
    assert!(
        stderr(&output).contains("permission"),
        "{}",
        stderr(&output)
    );
}

/// Starts the command without the capabilities that root normally gets; see capabilities(7).
#[cfg(target_os = "linux")]
fn drop_root_capabilities(command: &mut std::process::Command) {
    use std::os::unix::process::CommandExt as _;

    // SAFETY: the closure only makes one system call, which takes no pointers.
    unsafe {
        command.pre_exec(|| {
            let bits = libc::SECBIT_NOROOT as libc::c_ulong;
            if libc::prctl(libc::PR_SET_SECUREBITS, bits) == 0 {
                Ok(())
            } else {
                Err(std::io::Error::last_os_error())
            }
        });
    }
}

#[test]
fn escape_codes_in_test_output_do_not_reach_the_terminal() {
    let project = project();
    project.save(
        "unruly",
        "pub fn answer() -> u32 {\n    println!(\"\\x1b[2J\\x1b]0;title\\x07clear\"); 41\n}",
    );
    let output = project.run(&["run", "unruly"]);
    assert_eq!(output.status.code(), Some(1));
    assert!(stdout(&output).contains("clear"), "{}", stdout(&output));
    assert!(!stdout(&output).contains('\x1b'), "{:?}", stdout(&output));
}

#[test]
fn temporary_files_are_removed_after_the_run() {
    let project = project();
    let verdict = judge(
        &project,
        r#"std::fs::write(std::env::temp_dir().join("leftover"), "x").unwrap(); std::fs::write("here", "x").unwrap(); 42"#,
    );
    assert_eq!(verdict["verdict"], "passed", "{verdict:#}");
}

#[test]
fn a_missing_compiler_is_an_environment_error() {
    let project = project();
    project.solve("unruly");
    let output = project
        .command(&["run", "unruly"])
        .env("PATH", project.path())
        .output()
        .unwrap();
    assert_eq!(output.status.code(), Some(3), "{}", stdout(&output));
    assert!(
        stdout(&output).contains("https://rustup.rs"),
        "{}",
        stdout(&output)
    );
    assert_eq!(project.attempts(), 0);
}
