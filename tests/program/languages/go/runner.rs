//! Tests the verdicts of Go exercises. With a cold cache, the first one takes a minute.

use std::fs;
use std::path::Path;
use std::process::Command;

use backlings_judge::GoToolchain;

use super::{DIR, STEP, answer, assert_says, dev, own_file, workspace};
use crate::support::pty::Terminal;
use crate::support::{TestProject, stderr, stdout, write};

const RACE: &str = "var wg sync.WaitGroup; sum := 0\nfor range n { wg.Go(func() {\nsum++\n}) }\n\
    wg.Wait(); return sum";
const LOST_UPDATE: &str = "var wg sync.WaitGroup; var sum atomic.Int64\n\
    for range n { wg.Go(func() { sum.Store(sum.Load() + 1) }) }\nwg.Wait(); return int(sum.Load())";
/// Correct code with the statements that are the hardest to add yields to.
const AWKWARD: &str = "m := map[int]uint8{}; var s []int\nouter: for i := 0; ; i++ {\n\
    switch { case i == n: break outer; case i > 0: fallthrough; default: m[0]++;m[1] -= 2 - 1 }\n\
    s = append(s, func() int { m[len(s)+2] += 1 << i; return i }()); select { default: }; for false {} }\n\
    fmt.Fprint(os.Stderr, \"panic: only a log line\"); goto end; end: return int(m[0]+m[1]) + len(s);;";

fn learner() -> Option<(TestProject, GoToolchain)> {
    let go = GoToolchain::find(Path::new("."));
    let go = go
        .map_err(|it| crate::support::skip("a Go test", it.what))
        .ok()?;
    Some((workspace(&["--language=go"]), go))
}

#[test]
fn go_failures_show_the_learners_lines() {
    let Some((project, _)) = learner() else {
        return;
    };
    let recovers = format!("defer func() {{ recover() }}()\n{STEP}");
    let cases: [(&str, &[&str]); 10] = [
        (&recovers, &["TODO", "step 1: count"]),
        (
            "_ = n; x := 1; return n",
            &["declared and not used", "count.go:5:8"],
        ),
        (
            "fmt.Print(\"mine\"); return 1",
            &["1 of 2", "mine", "expected: 3"],
        ),
        (
            "go func() { _ = []int{}[n] }(); select {}",
            &["out of range", "count.go:5"],
        ),
        ("return Count(n) + 1", &["stack overflow", "count.go:5"]),
        ("os.Exit(0); return n", &["2 of 2", "os.Exit"]),
        ("for range 9 { runtime.GC() }; panic(7)", &["panic: 7"]),
        ("for {}", &["Timed out", "One", "Count(1)", "count.go:5"]),
        (
            RACE,
            &["data race", "write at count.go:7: sum++", "go test -race"],
        ),
        (
            LOST_UPDATE,
            &["Plain `go test` can pass", "run count --test Many"],
        ),
    ];
    for (body, parts) in cases {
        write(&own_file(&project), &answer(body));
        let output = project.run(&["run", "count"]);
        for part in parts {
            assert_says(&(stdout(&output) + &stderr(&output)), part);
        }
        assert_eq!(output.status.code(), Some(1), "{body}");
    }
    project.unwrapped(&["run", "count", "--test", "One"]);
    assert!(!project.is_done("count"));

    write(&own_file(&project), &answer("return n"));
    let helper = own_file(&project).with_file_name("helper.go");
    for (source, part) in [
        (&b"// caf\xe9\npackage count"[..], "save it as UTF-8"),
        (b"// A long\ncomment\npackage count", "helper.go:2:1"),
        (
            b"package\tcount;import \"internal/race\"",
            "internal package",
        ),
    ] {
        fs::write(&helper, source).unwrap();
        let output = project.run(&["run", "count"]);
        assert_says(&stdout(&output), part);
        assert_eq!(output.status.code(), Some(1), "{part}");
    }
}

#[test]
fn go_errors_name_the_learners_file_that_causes_them() {
    let Some((project, _)) = learner() else {
        return;
    };
    let own = own_file(&project);
    write(
        &own.with_file_name("helper.go"),
        "package main\nfunc same(n int) int { return n }",
    );
    let cases: [(String, &[&str]); 3] = [
        (
            answer("return n") + "func TestOne() {}\n",
            &["go/count.go:7", "Delete your declaration"],
        ),
        (
            answer("return 1").replace("n int", "n string"),
            &["go/count.go:4"],
        ),
        (answer("return same(n)"), &["don't use your helper.go"]),
    ];
    for (code, parts) in cases {
        write(&own, &code);
        let shown = project.fail(1, &["run", "count"]);
        parts.iter().for_each(|part| assert_says(&shown, part));
    }
}

#[test]
fn go_settings_and_stray_files_do_not_affect_a_correct_answer() {
    let Some((project, _)) = learner() else {
        return;
    };
    let (own, code) = (
        own_file(&project),
        answer(AWKWARD).replace("Count", "helper"),
    );
    write(&own, &answer("return helper(n)"));
    write(
        &own.with_file_name("helper.go"),
        &format!("\u{feff}{}", code.replace('\n', "\r\n")),
    );
    write(
        &own.with_file_name("old.go"),
        &format!("\u{feff}// # Count\n\n{}", answer(STEP)),
    );
    write(&own.with_file_name("scratch.go"), "package main\nbroken");
    write(&own.with_file_name("go.test"), &"x".repeat(20 << 20));
    write(&project.workspace().join("go.work"), "go 1.25.0\n");
    let mut command = project.command(&["run", "count"]);
    let output = command
        .envs([
            ("GOFLAGS", "-mod=vendor -json -changed"),
            ("GOOS", "plan9"),
            ("CGO_ENABLED", "0"),
        ])
        .output()
        .unwrap();
    let text = format!("{output:?}");
    assert!(output.status.success(), "{text}");
    assert!(
        !text.contains("yields") && !text.contains("Data races"),
        "{text}"
    );
}

#[test]
#[cfg(target_os = "linux")]
fn go_needs_neither_rust_nor_a_c_compiler() {
    let Some((project, go)) = learner() else {
        return;
    };
    std::os::unix::fs::symlink(go.path, project.path().join("go")).unwrap();
    for (body, code) in [(RACE, 1), ("return n", 0)] {
        write(&own_file(&project), &answer(body));
        let mut command = project.command(&["run", "count"]);
        let output = command
            .env("PATH", project.path())
            .env_remove("CC")
            .output()
            .unwrap();
        assert_says(&stdout(&output), "Data races weren't checked");
        assert_eq!(output.status.code(), Some(code));
    }
}

#[test]
fn go_is_checked_watched_exported_and_graded() {
    let Some((project, go)) = learner() else {
        return;
    };
    dev(
        &project,
        &["check", "--write", "--agree", "--repeat=1", "version=go"],
    );
    // This builds the kit, which can take longer than the terminal waits.
    project.run(&["run", "count"]);
    let terminal = Terminal::spawn(&project.workspace(), &["watch", "count"]);
    terminal.wait_for_text("Not started");
    write(&own_file(&project), &answer("return n*n"));
    terminal.wait_for_text("Likely cause: Count once.");
    drop(terminal);

    write(&own_file(&project), &answer("return n"));
    project.unwrapped(&["run", "count"]);
    project.unwrapped(&["export", "count", "../class/ann"]);
    let class = project.path().join("class");
    for dir in [class.join("ann"), project.workspace().join(DIR)] {
        let output = Command::new(&go.path)
            .arg("test")
            .current_dir(dir)
            .output()
            .unwrap();
        assert!(output.status.success(), "{output:?}");
    }
    write(&class.join("bob/homework.go"), &answer(RACE));
    fs::remove_dir_all(project.workspace()).unwrap();
    let args = ["--track=track", "grade", "class", "count", "--language=go"];
    let report = project.json(&args).1.to_string();
    assert_says(&report, "\"verdict\":\"passed\"");
    assert_says(&report, "\"verdict\":\"tests_failed\"");
}

#[test]
fn go_watch_mode_ends_a_run_with_the_first_part_that_fails() {
    let Some((project, _)) = learner() else {
        return;
    };
    let project = project.unconfined();
    let parts = "part = [{ title = 'A', tests = ['One'] }, { title = 'B', tests = ['Many'] }]";
    write(&project.course_dir().join(DIR).join("exercise.toml"), parts);
    // This fills Go's cache.
    project.fail(1, &["run", "count"]);

    let marker = project.path().join("many_ran");
    let body = format!("if n > 1 {{ os.Create({marker:?}) }}; return 7");
    write(&own_file(&project), &answer(&body));
    let terminal = Terminal::run(&project.workspace(), project.command(&["watch", "count"]));
    terminal.wait_for_text("1 of 1 test failed");
    assert!(!marker.exists());

    write(&own_file(&project), &answer("return 1"));
    terminal.wait_for_text("Part 1 passed");
}

#[test]
fn go_watch_mode_runs_the_learners_main() {
    let Some((project, _)) = learner() else {
        return;
    };
    let main = "func main() {\n\tprintln(\"mine is\", Count(2))\n\tpanic(\"bad input\")\n}\n";
    write(&own_file(&project), &(answer("return 7") + main));
    assert!(!project.fail(1, &["run", "count"]).contains("mine is"));

    let terminal = Terminal::run(&project.workspace(), project.command(&["watch", "count"]));
    let screen = terminal.wait_for_text("count.go:9");
    assert_says(&screen, "mine is 7");
    assert_says(&screen, "panic: bad input");
}

#[test]
#[cfg(target_os = "linux")]
fn a_go_answer_cannot_write_outside_its_temporary_directory() {
    if crate::support::sandbox::skip_without(&[backlings_base::supervise::Protection::Files]) {
        return;
    }
    let Some((project, _)) = learner() else {
        return;
    };
    let decoy = project.path().join("decoy");
    write(&decoy, "precious");

    let body = format!(
        "for _, path := range []string{{\"own\", {decoy:?}}} {{\n\
        if err := os.WriteFile(path, nil, 0o600); err != nil {{ panic(err) }} }}\nreturn n"
    );
    write(&own_file(&project), &answer(&body));
    let output = project.fail(1, &["run", "count"]);
    crate::support::assert_has(&output, "blocked a write to");
    assert_eq!(fs::read_to_string(decoy).unwrap(), "precious");
}
