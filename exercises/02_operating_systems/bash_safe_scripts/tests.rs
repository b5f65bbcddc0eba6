use std::fs;

use bash_runner::Shell;

const FILE: &str = "my site/prices.txt";

#[test]
fn backup_copies_files_with_any_name() {
    let shell = Shell::with_spaces("backup.sh");
    let cases = [
        ["a.txt", "b.txt"],
        ["my dir/May  report", "*.txt"],
        ["a.txt", "-n"],
    ];
    for (names, version) in cases.into_iter().zip(1..) {
        let text = |name: &str| format!("version {version} of the file '{name}'");
        names.iter().for_each(|name| shell.write(name, text(name)));
        let run = shell.run(&names);
        for name in names {
            run.expect(
                &format!("didn't copy '{name}'"),
                text(name),
                shell.read(&format!("{name}.bak")),
            );
            run.expect(&format!("changed '{name}'"), text(name), shell.read(name));
        }
        run.exits_with(0);
    }
}

#[test]
fn backup_replaces_an_existing_copy() {
    let mut shell = Shell::with_spaces("backup.sh");
    shell.describe("a.txt.bak already exists, and was modified more recently than a.txt.");
    for text in ["this", ""] {
        shell.write("a.txt", text);
        shell.write("a.txt.bak", "that");
        shell.eval("touch -t 200001010000 a.txt").exits_with(0);
        let run = shell.run(&["a.txt"]);
        run.expect("didn't replace a.txt.bak", text, shell.read("a.txt.bak"))
            .exits_with(0);
    }
}

#[test]
fn backup_continues_after_a_failure_and_reports_it() {
    let shell = Shell::with_spaces("backup.sh");
    shell.write("last", "text");
    let run = shell.run(&["missing", "also-missing", "last"]);
    run.expect("didn't copy the last file", "text", shell.read("last.bak"))
        .exits_with(1);
}

#[test]
fn backup_notices_that_it_cannot_write_a_copy() {
    let mut shell = Shell::with_spaces("backup.sh");
    let name = "x".repeat(253);
    shell.write(&name, "text");
    shell.describe("The file exists, but its name is too long once .bak is added.");
    shell.run(&[&name]).exits_with(1);
}

#[test]
fn compress_saves_the_output() {
    let mut shell = with_commands("compress.sh");
    shell.write("my dump.gz", "an earlier archive");
    shell.check_wrapper(&["my dump.gz"], |shell, run| {
        run.prints(["saved"]);
        run.require(
            !shell.read("my dump.gz").starts_with("an earlier archive"),
            "didn't replace the existing archive",
        );
        let unpacked = shell.eval("gzip -dc 'my dump.gz'");
        run.require(unpacked.status == 0, "didn't write a valid gzip file");
        unpacked.stdout
    });
    shell
        .run(&["empty.gz", "true"])
        .prints(["saved"])
        .require(
            shell.eval("gzip -t empty.gz").status == 0,
            "didn't write a valid gzip file",
        )
        .exits_with(0);
}

#[test]
fn compress_notices_a_failure_at_either_end() {
    let shell = with_commands("compress.sh");
    shell.write("not-a-directory", "");
    for args in [
        ["not-a-directory/out.gz", "true"],
        ["out.gz", "fail_halfway"],
        ["out.gz", "false"],
    ] {
        let run = shell.run(&args);
        run.fails().require(
            !run.stdout.lines().any(|it| it == "saved"),
            "printed `saved` after a failure",
        );
    }
    check_single_attempt(&shell, "out.gz");
}

#[test]
fn with_lock_holds_the_lock_during_the_command() {
    let mut shell = with_lock(0);
    let run = shell.run(&["report"]);
    run.expect(
        "made the wrong calls",
        "acquire_lock\nreport\nrelease_lock\n",
        shell.read("calls"),
    );
    shell.check_wrapper(&[], |_, run| run.stdout.clone());
    shell.check_failing_command(&[], &[]);
}

#[test]
fn with_lock_releases_the_lock_after_a_failure_or_sigterm() {
    for (command, status) in [
        ("fail_halfway", 3),
        ("exit_75", 75),
        ("no_such_program", 127),
        ("get_terminated", 143),
    ] {
        let shell = with_lock(0);
        shell.program("exit_75", "exit 75");
        // Process 0 is the script's own process group.
        shell.program("get_terminated", "kill -s TERM 0");
        let run = shell.run(&[command]);
        run.expect(
            "made the wrong calls",
            "acquire_lock\nrelease_lock\n",
            shell.read("calls"),
        )
        .exits_with(status);
    }
}

#[test]
fn with_lock_leaves_another_jobs_lock_alone() {
    let mut shell = with_lock(1);
    shell.describe("acquire_lock failed, because another job holds the lock.");
    let run = shell.run(&["report"]);
    run.expect(
        "made the wrong calls",
        "acquire_lock\n",
        shell.read("calls"),
    )
    .exits_with(75);
}

#[test]
fn publish_creates_the_file() {
    let mut shell = with_commands("publish.sh");
    fs::create_dir(shell.path("my site")).unwrap();
    shell.check_wrapper(&[FILE], |shell, _| shell.read(FILE));
    let run = shell.run(&["new.txt", "true"]);
    run.expect("wrote the wrong contents", "", shell.read("new.txt"))
        .exits_with(0);
}

#[test]
fn publish_keeps_the_old_file_after_a_failure() {
    let shell = with_commands("publish.sh");
    let run = shell.run(&["new.txt", "false"]);
    run.require(
        !shell.path("new.txt").exists(),
        "created the file although the command failed",
    );
    shell.write(FILE, "old\n");
    let run = shell.run(&[FILE, "fail_halfway"]);
    run.expect("changed the file", "old\n", shell.read(FILE))
        .fails();
    check_single_attempt(&shell, FILE);
    let run = shell.run(&[FILE, "echo", "new"]);
    run.expect(
        "wrote the wrong contents after a failed run",
        "new\n",
        shell.read(FILE),
    );
}

#[test]
fn publish_notices_a_failed_rename() {
    let mut shell = with_commands("publish.sh");
    shell.program("mv", "exit 1");
    shell.describe("The script has to rename a file with `mv`, which fails in this test.");
    shell.run(&["new.txt", "echo", "new"]).fails();
}

#[test]
fn publish_renames_a_file_from_the_same_directory() {
    let shell = with_commands("publish.sh");
    shell.write(FILE, "old\n");
    // Like a reader's open descriptor, a hard link keeps referring to the old file. It's in the
    // same directory, because Landlock's first version denies links between directories.
    fs::hard_link(shell.path(FILE), shell.path("my site/reader")).unwrap();
    let (dir, listing) = (shell.quoted_path("my site"), shell.quoted_path("listing"));
    shell.program(
        "mv",
        &format!("ls -AiR {dir} >{listing}\nPATH=${{PATH#*:}}\nexec mv \"$@\""),
    );

    let run = shell.run(&[FILE, "echo", "new"]);
    run.expect("wrote the wrong contents", "new\n", shell.read(FILE))
        .exits_with(0);
    run.require(
        shell.read("my site/reader") == "old\n",
        "overwrote the file while a reader had it open",
    );
    let (before, after) = (
        shell.read("listing"),
        shell.eval(&format!("ls -i '{FILE}'")).stdout,
    );
    let was_listed = |word| before.split_whitespace().any(|it| it == word);
    let inode = after.split_whitespace().next().unwrap();
    run.require(
        was_listed(inode),
        "didn't use `mv` on a temporary file in 'my site'",
    );
    run.require(
        was_listed("prices.txt"),
        "removed the old file before the new one was in place",
    );
}

/// A command that fails still runs only once, and its error message is visible.
fn check_single_attempt(shell: &Shell, file: &str) {
    let run = shell.run(&[file, "sh", "-c", "report; echo oops >&2; exit 3"]);
    run.expect(
        "didn't run the command once",
        "report\n",
        shell.read("calls"),
    )
    .require(
        run.stderr.contains("oops"),
        "hid the command's standard error",
    );
}

fn with_commands(script: &str) -> Shell {
    let shell = Shell::with_spaces(script);
    shell.program("report", "echo report >>calls");
    shell.program("fail_halfway", "echo 'the first half'; exit 3");
    shell
}

/// Provides functions that record their calls. `acquire_lock` returns `status`.
fn with_lock(status: i32) -> Shell {
    let shell = with_commands("with_lock.sh");
    let acquire = format!("acquire_lock() {{ echo acquire_lock >>calls; return {status}; }}\n");
    shell.write(
        "lock.sh",
        acquire + "release_lock() { echo release_lock >>calls; }\n",
    );
    shell
}
