use bash_runner::Shell;

const URL: &str = "host=db user=shop";
const SERVER: [&str; 2] = ["bash", "server.sh"];

#[test]
fn launch_logs_to_standard_error() {
    let shell = prepare("launch.sh", &[]);
    let run = shell.run(&["sh", "-c", "echo running >&2"]);
    run.prints_nothing().expect(
        "printed the wrong text on stderr",
        "starting\nrunning\n",
        &run.stderr,
    );
}

#[test]
fn launch_hands_over_to_the_command() {
    check_handover(prepare("launch.sh", &[]));
}

#[test]
fn with_defaults_fills_in_a_missing_port() {
    let mut shell = prepare("with_defaults.sh", &[("DATABASE_URL", URL)]);
    shell.run(&["printenv", "PORT"]).prints([8080]);
    for (port, expected) in [("", 8080), ("3000", 3000), ("0", 0)] {
        shell.set("PORT", port);
        shell.run(&["printenv", "PORT"]).prints([expected]);
    }
    shell.run(&["printenv", "DATABASE_URL"]).prints([URL]);
}

#[test]
fn with_defaults_requires_a_database_url() {
    for variables in [
        &[][..],
        &[("DATABASE_URL", "")],
        &[("PORT", "3000")],
        &[("DATABASE_URL", ""), ("PORT", "3000")],
    ] {
        let shell = prepare("with_defaults.sh", variables);
        let run = shell.run(&["echo", "running"]);
        run.require(
            run.stderr.contains("DATABASE_URL"),
            "didn't name DATABASE_URL on stderr",
        );
        run.fails().prints_nothing();
    }
}

#[test]
fn with_defaults_hands_over_to_the_command() {
    check_handover(prepare("with_defaults.sh", &[("DATABASE_URL", URL)]));
    check_handover(prepare(
        "with_defaults.sh",
        &[("DATABASE_URL", URL), ("PORT", "3000")],
    ));
}

#[test]
fn entrypoint_migrates_only_when_asked() {
    let mut shell = prepare("entrypoint.sh", &[("MIGRATE", "1")]);
    shell
        .run(&["echo", "running"])
        .prints(["migrated", "running"])
        .exits_with(0);
    for value in ["0", "", "10", "01", "true"] {
        shell.set("MIGRATE", value);
        shell.run(&["echo", "running"]).prints(["running"]);
    }
}

#[test]
fn entrypoint_stops_after_a_failed_migration() {
    let mut shell = prepare("entrypoint.sh", &[("MIGRATE", "1")]);
    shell.write("migrate.sh", "exit 4");
    shell.describe("The migration exited with status 4.");
    shell
        .run(&["echo", "running"])
        .prints_nothing()
        .exits_with(4);
    shell.write("server.sh", "echo listening");
    shell.write("migrate.sh", "exit 1");
    shell.describe("The migration exited with status 1.");
    shell.run(&[]).prints_nothing().exits_with(1);
}

#[test]
fn entrypoint_hands_over_to_the_command() {
    check_handover(prepare("entrypoint.sh", &[]));
    let shell = prepare("entrypoint.sh", &[("MIGRATE", "1")]);
    shell.write("migrate.sh", "exit 0");
    check_handover(shell);
}

#[test]
fn entrypoint_starts_the_server_by_default() {
    check_sigterm(prepare("entrypoint.sh", &[]), &[], &[]);
    check_sigterm(
        prepare("entrypoint.sh", &[("MIGRATE", "1")]),
        &[],
        &["migrated"],
    );
}

fn prepare(script: &str, variables: &[(&str, &str)]) -> Shell {
    let mut shell = Shell::new(script);
    shell.write("server.sh", include_str!("server.sh"));
    shell.write("migrate.sh", include_str!("migrate.sh"));
    for (name, value) in variables {
        shell.set(name, value);
    }
    shell
}

fn check_handover(mut shell: Shell) {
    shell.check_wrapper(&[], |_, run| run.stdout.clone());
    shell.check_failing_command(&[], &[]);
    shell.run(&["false"]).exits_with(1);
    check_sigterm(shell, &SERVER, &[]);
}

fn check_sigterm(mut shell: Shell, args: &[&str], first_lines: &[&str]) {
    for status in [0, 7] {
        let server = include_str!("server.sh").replace("exit 0", &format!("exit {status}"));
        shell.write("server.sh", server);
        shell.describe(format!(
            "The test sends SIGTERM to the script once the server is listening.\n\
             On SIGTERM, the server prints `drained` and exits with status {status}."
        ));
        let run = shell.run_and_terminate(args, "listening");
        run.prints([first_lines, &["listening", "drained"]].concat())
            .exits_with(status);
    }
}
