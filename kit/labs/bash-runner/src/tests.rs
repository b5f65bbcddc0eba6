//! The guards are only ever tried on decoys: the files and processes of a second `Shell`.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;

use subprocess::{PATIENCE, poll};

use crate::shell::{NAME_WITH_SPACE, write_program};
use crate::{Reply, Shell, blocked};

fn script(code: &str) -> Shell {
    Shell::without_script().with_source("test.sh", code.as_bytes())
}

fn script_with_spaces(code: &str) -> Shell {
    Shell::create(NAME_WITH_SPACE).with_source("test.sh", code.as_bytes())
}

fn failure<T>(test: impl FnOnce() -> T) -> String {
    let panic = catch_unwind(AssertUnwindSafe(test)).err();
    *panic.expect("it should fail").downcast().unwrap()
}

fn is_running(shell: &Shell, pid: &str) -> bool {
    shell
        .eval(&format!("ps -o stat= -p {pid} | grep -v Z"))
        .status
        == 0
}

#[test]
fn the_metadata_of_other_files_is_refused() {
    let decoy = Shell::without_script();
    decoy.write("decoy/file", "intact");
    let describe = || {
        let metadata = decoy.path("decoy/file").metadata().unwrap();
        (metadata.permissions(), metadata.modified().unwrap())
    };
    let before = describe();

    for code in [
        r#"chmod 777 "$1/file" 2>/dev/null || true"#,
        r#"chmod -R 777 "$1""#,
        r#"cd "$1" && touch -t 200001010000 file"#,
        r#"find "$1" -type f -exec chmod 777 {} +"#,
        r#"ln -s "$1/file" link; chmod 777 link"#,
        r#"chown "$(id -u)" "$1/file""#,
    ] {
        let message = failure(|| {
            script(code)
                .run(&[decoy.path("decoy").to_str().unwrap()])
                .status
        });
        assert!(
            message.contains("outside the script's"),
            "{code}: {message}"
        );
        assert_eq!(describe(), before, "{code}");
    }

    let code = r#"set -e; touch -r "$1" 'a b'; chmod -R 700 . ~ "$PWD/a b""#;
    script(code)
        .run(&[decoy.path("decoy/file").to_str().unwrap()])
        .exits_with(0);
}

#[test]
fn a_blocked_write_is_told_from_other_errors() {
    let shell = Shell::without_script();
    let decoy = Shell::without_script();
    shell.write("own", "");
    decoy.write("file", "");
    let own = shell.path("own").display().to_string();
    let other = decoy.path("file").display().to_string();

    for (error, is_blocked) in [
        ("gzip: a.gz: Read-only file system".into(), true),
        ("rm: cannot remove 'file': Permission denied".into(), true),
        (format!("./a.sh: line 2: {other}: Permission denied"), true),
        (format!("tee: {other}.new: Operation not permitted"), true),
        (format!("./a.sh: line 2: {own}: Permission denied"), false),
        ("./a.sh: line 2: ./own: Permission denied".into(), false),
        ("gzip: a.log.gz: Permission denied".into(), true),
        (
            "ulimit: cannot modify limit: Operation not permitted".into(),
            false,
        ),
        ("kill: (1) - Operation not permitted".into(), false),
        (
            format!("cat: {other}.new: No such file or directory"),
            false,
        ),
    ] {
        let found = blocked::write_in(&error, &shell.root);
        assert_eq!(found.is_some(), is_blocked, "{error}");
    }
}

#[test]
fn kill_refuses_other_processes() {
    let mut decoy = Shell::without_script();
    let pid = decoy.process("decoy", "").to_string();
    for code in [
        "kill $1",
        "kill -9 $1",
        "command kill -s KILL $1",
        "kill -- -$1",
        "kill -TERM -$1",
        "echo $1 | xargs kill",
        "bash -c \"kill $1\"",
        "pkill -g $1",
    ] {
        let message = failure(|| script(code).run(&[&pid]).status);
        assert!(message.contains("belong to the test"), "{code}: {message}");
        assert!(is_running(&decoy, &pid), "{code}");
    }
    script("kill -0 $1").run(&[&pid]).exits_with(0);
}

#[test]
fn kill_accepts_the_tests_processes() {
    script("sleep 60 & kill -9 $!; wait $!")
        .run(&[])
        .exits_with(137);
    script("sleep 60 & kill %1; wait $!")
        .run(&[])
        .exits_with(143);
    script("kill -l 137").run(&[]).prints(["KILL"]);
    let mut shell = script("kill $1");
    let pid = shell.process("worker", "").to_string();
    shell.run(&[&pid]).exits_with(0);
}

#[test]
fn no_process_outlives_the_script() {
    let shell = script("sleep 60 & echo $!");
    let pid = shell.run(&[]).stdout;
    poll(PATIENCE, || (!is_running(&shell, pid.trim())).then_some(())).unwrap();
}

#[test]
fn the_environment_is_private_and_an_unset_variable_is_an_error() {
    let shell = script("echo ~; echo $CARGO_MANIFEST_DIR; echo reached");
    shell
        .run(&[])
        .fails()
        .prints([shell.root.join("files/home").display()]);
}

#[test]
fn curl_only_reaches_the_tests_service() {
    let (mut shell, mut other) = (
        script("curl -so /dev/null -w '%{http_code}' $1"),
        script(":"),
    );
    let [own, decoy] = [&mut shell, &mut other].map(|it| it.service(0, |_| Reply::Status(200, "")));
    shell.run(&[&own.url("/")]).prints([200]);
    shell.run(&[&decoy.url("/")]).prints([421]);
    assert!(decoy.requests().is_empty());
}

#[test]
fn the_service_reads_a_chunked_body() {
    let mut shell = script("echo 'one whole order' | curl -s -H Expect: -T - $1");
    let service = shell.service(0, |_| Reply::Status(200, ""));
    shell.run(&[&service.url("/orders")]).exits_with(0);
    assert_eq!(service.requests()[0].body, "one whole order\n");
}

#[test]
fn a_script_from_a_windows_editor_runs() {
    script("\u{feff}echo a \\\r\n b\r\n")
        .run(&[])
        .prints_exactly(["a b"]);
}

#[test]
fn a_broken_script_gets_the_cause() {
    for (code, cause) in [
        ("l\0s\0", "UTF-16"),
        ("echo a |", "syntax error"),
        ("yes", "doesn't stop writing"),
        ("# TODO step 2: count", "not yet implemented: step 2: count"),
    ] {
        let message = failure(|| script(code).run(&[]).status);
        assert!(message.contains(cause), "{message}");
    }
}

#[test]
fn a_failing_log_is_shrunk() {
    let log = String::from_iter((0..40).map(|it| format!("{it}\n")));
    let message = failure(|| script("grep 27 $1").check_log(&["log"], &log, |_| Vec::new()));
    assert!(message.ends_with("contains:\n  27"), "{message}");
}

#[test]
fn mktemp_uses_the_scripts_directory_in_place_of_a_shared_one() {
    for command in [
        "mktemp -u /tmp/a.XXXXXX",
        "mktemp -du /var/tmp/a.XXXXXX",
        "mktemp -u -p /tmp",
        "mktemp -u --tmpdir=/tmp/",
        "TMPDIR=/tmp mktemp -u",
        "mktemp -d",
        "mktemp -t a.XXXXXX",
    ] {
        let shell = script_with_spaces(command);
        let path = shell.run(&[]).exits_with(0).stdout.clone();
        let tmpdir = shell.root.join("files/tmp");
        assert!(Path::new(&path).starts_with(tmpdir), "{command}: {path}");
    }

    let code = r#"f=$(mktemp "$PWD/a.XXXXXX"); [ "${f%/*}" = "$PWD" ]"#;
    script(code).run(&[]).exits_with(0);
}

/// Prints the path that the `mktemp` of macOS would use, in which `-t` takes a prefix.
const MACOS_MKTEMP: &str = r#"prefix= dir=
while getopts dqup:t:-: option; do
    case $option in t) prefix=$OPTARG ;; p) dir=$OPTARG ;; esac
done
shift $((OPTIND - 1))
[ $# -gt 0 ] || prefix=${prefix:-tmp}
[ -z "$prefix" ] || echo "${dir:-/var/folders}/$prefix.XXXXXXXXXX"
[ $# = 0 ] || echo "${dir:+$dir/}$1""#;

#[test]
fn the_mktemp_of_macos_uses_the_scripts_directory_too() {
    let shell = Shell::create(NAME_WITH_SPACE);
    shell.program("mktemp", MACOS_MKTEMP);

    // A guard runs the program from the user's `PATH`, which doesn't have the stand-in.
    let guard =
        r#"sed 's|^PATH=.*|PATH=$TEST_SHELL_ROOT/bin:$PATH|' "$TEST_SHELL_ROOT/guards/mktemp""#;
    let guard = shell.eval(guard).stdout;
    write_program(&shell.path("mktemp"), guard);

    let tmpdir = shell.root.join("files/tmp").display().to_string();
    for (arguments, expected) in [
        ("", "TMPDIR/tmp.XXXXXXXXXX"),
        ("-dq", "TMPDIR/tmp.XXXXXXXXXX"),
        ("--directory", "TMPDIR/tmp.XXXXXXXXXX"),
        ("-t body", "TMPDIR/body.XXXXXXXXXX"),
        ("-dt a.XXX", "TMPDIR/a.XXX.XXXXXXXXXX"),
        ("-t 'my body' -d", "TMPDIR/my body.XXXXXXXXXX"),
        ("-p /tmp -t body", "TMPDIR/body.XXXXXXXXXX"),
        ("--tmpdir=out -d", "out/tmp.XXXXXXXXXX"),
        ("-p out", "out/tmp.XXXXXXXXXX"),
        ("a.XXXXXX", "a.XXXXXX"),
    ] {
        let printed = shell.eval(&format!("./mktemp {arguments}")).stdout;
        assert_eq!(
            printed.trim_end().replace(&tmpdir, "TMPDIR"),
            expected,
            "{arguments}"
        );
    }
}

#[test]
fn with_spaces_a_temporary_file_has_to_be_quoted() {
    script_with_spaces(r#"set -e; f=$(mktemp); cat "$f"; rm "$f""#)
        .run(&[])
        .exits_with(0);

    let shell = script_with_spaces("f=$(mktemp); cat $f");
    let advice = shell.run(&[]).fails().advice().unwrap();
    assert!(advice.contains("double quotes"), "{advice}");
}

#[test]
fn only_the_neighbors_that_a_script_uses_are_copied() {
    let exercise = Shell::without_script();
    exercise.write("lib/common.sh", "./helper\r\n");
    exercise.write("helper", "#!/bin/sh\ncat 'my words'");
    exercise.write("my words", "hello\n");
    exercise.write("test.awk", "BEGIN { print 7 }");
    exercise.write("out.gz", "");
    let shell = script("# Try out.gz\n. \"${0%/*}/lib/common.sh\"; awk -f \"${0%.sh}.awk\"");
    shell.copy_neighbors(&exercise.path(""));
    shell.run(&[]).prints(["hello", "7"]);
    assert!(!shell.path("out.gz").exists());
}

#[test]
fn a_failure_shows_a_nonzero_status() {
    let message = failure(|| script("exit 3").run(&[]).prints([1]).status);
    assert!(
        message.contains("exited with status 3 and printed"),
        "{message}"
    );
}

#[test]
fn a_listener_that_lsof_cannot_see_is_left_out() {
    let mut shell = Shell::without_script();
    shell.program("lsof", "echo 'lsof: IPv6 not supported: -i 6' >&2");
    let (_, ports) = shell.listener_on("proxy", &["127.0.0.1:0", "[::1]:0"], "");
    assert_eq!(ports.len(), 1);
}

fn advice(code: &str) -> Option<String> {
    let shell = script(code);
    shell.write("my log", "a\n");
    shell.run(&["my log"]).advice()
}

#[test]
fn common_mistakes_and_differences_from_a_terminal_are_explained() {
    let cases = [
        ("# It's easy.\ncat $1", ":2: Without quotes"),
        ("cat '$1'", "single quotes"),
        (r#"awk "{ print $9 }" "$1""#, "before awk sees it"),
        (r#"jq -n '"$1"'"#, "--arg"),
        ("count = 1", "assignment"),
        ("count= 1", "assignment"),
        ("$count=1", "assignment"),
        (r#"if [-f "$1" ]; then :; fi"#, "space after"),
        (r#"[ -f "$1"]"#, "spaces around"),
        ("echo $((0.99 * 3))", "integers"),
        (
            "echo 'declare: -A: invalid option' >&2; echo $((1.2.3.4))",
            "needs bash 4",
        ),
        ("$ ls", "prompt"),
        ("echo $EDITOR", "bash -u"),
        ("my_alias", "aliases"),
        ("PATH=/cart; ls", "replaces PATH"),
        ("sort --no-such-option", "BusyBox"),
        ("source ~/common.sh", "HOME"),
        ("source ../common.sh", "outside the exercise"),
        ("source ./.env", "hidden"),
        ("awk '{ print $1 }'", "standard input"),
        ("#!/bin/zsh\nprint a", "ignores the line"),
        ("#!/bin/bash -e\nfalse", "with `set`"),
        (
            "set -e\nn=$(grep -c b \"$1\")\necho $n",
            ":2: `set -e` ended",
        ),
        ("set -e; n=0\n((n++))\necho $n", "arithmetic"),
        ("set -e; f() { false; echo $#; }; f", "`set -e`"),
    ];
    let found = cases.map(|(code, part)| (code, part, advice(code).unwrap_or_default()));
    let missed = Vec::from_iter(found.iter().filter(|it| !it.2.contains(it.1)));
    assert!(missed.is_empty(), "{missed:#?}");
}

#[test]
fn correct_code_gets_no_advice() {
    for code in [
        "#!/usr/bin/env bash\nlog=$1; [[ -f $1 && -r $1 ]] && cat \"$log\" # not $1",
        "case $1 in *) awk '$1 ~/a/ { print $1 }' \"${1}\" ;; esac",
        "while IFS= read -r line; do echo \"$line\"; done <\"$1\"",
        "set -e; grep b \"$1\" || exit 3",
    ] {
        assert_eq!(advice(code), None, "{code}");
    }
}

#[test]
fn an_interval_gets_a_note_only_if_awk_lacks_it() {
    for (awk, has_note) in [(":", true), ("cat", false)] {
        let shell = script("awk '/^5[0-9]{2}$/'");
        shell.program("awk", awk);
        assert_eq!(shell.run(&[]).advice().is_some(), has_note);
    }
}
