use bash_runner::Shell;

const LEAK: &str = r#"ulimit -Sn 1024
for fd in {90..119} 1000; do eval "exec $fd>>app.log"; done"#;

#[test]
fn count_fds_counts_numbered_descriptors() {
    let mut shell = Shell::new("count_fds.sh");
    let worker = shell.process("worker", "exec 3>>app.log");
    let (server, _) = shell.listener("server", LEAK);
    shell.describe("worker has descriptors 0 to 3 open, and server also has 90 to 119 and 1000.");
    shell.run(&[&worker.to_string()]).prints([4]);
    shell.run(&[&server.to_string()]).prints([35]);
}

#[test]
fn with_fd_limit_sets_only_the_soft_limit() {
    let shell = Shell::new("with_fd_limit.sh");
    for limit in ["64", "100"] {
        shell
            .run(&[limit, "bash", "-c", "ulimit -Sn"])
            .prints([limit])
            .exits_with(0);
    }
    let run = shell.run(&["64", "bash", "-c", "ulimit -Hn"]);
    run.require(
        run.stdout == shell.eval("ulimit -Hn").stdout,
        "changed the hard limit",
    );
}

#[test]
fn with_fd_limit_can_raise_the_soft_limit() {
    Shell::new("with_fd_limit.sh")
        .eval(r#"ulimit -Sn 64; bash -u with_fd_limit.sh 100 bash -c "ulimit -Sn""#)
        .prints([100]);
}

#[test]
fn with_fd_limit_passes_on_the_arguments_and_the_status() {
    let mut shell = Shell::new("with_fd_limit.sh");
    shell.check_wrapper(&["64"], |_, run| run.stdout.clone());
    shell.check_failing_command(&["64"], &[]);
}

#[test]
fn with_fd_limit_stops_if_the_limit_cannot_be_set() {
    let shell = Shell::new("with_fd_limit.sh");
    let hard_limit = shell.eval("ulimit -Hn").stdout.trim().parse::<u64>().ok();
    for limit in ["many".to_string()]
        .into_iter()
        .chain(hard_limit.map(|it| (it + 1).to_string()))
    {
        let run = shell.run(&[&limit, "touch", "ran"]);
        run.require(
            !shell.path("ran").exists(),
            "ran the command without the limit",
        )
        .fails();
    }
}

#[test]
fn zombies_are_the_exited_children_of_one_parent() {
    let mut shell = Shell::new("zombies.sh");
    let parents = [("worker", 2), ("cron", 1), ("api", 0)];
    let parents = parents.map(|(name, zombies)| shell.parent_of_zombies(name, zombies));
    shell.describe("To inspect such processes, run `backlings serve bash_process_limits`.");
    for (parent, zombies) in &parents {
        shell
            .run(&[&parent.to_string()])
            .prints_in_any_order(zombies);
    }
    shell.describe("A zombie has no children of its own.");
    shell.run(&[&parents[0].1[0].to_string()]).prints_nothing();
}

#[test]
fn explain_exit_describes_each_status() {
    let shell = Shell::new("explain_exit.sh");
    for (status, line) in [
        (0, "ok"),
        (1, "failed with 1"),
        // As text, 13 is between 128 and 192, and 2 comes after both.
        (2, "failed with 2"),
        (13, "failed with 13"),
        (125, "failed with 125"),
        (126, "not executable"),
        (127, "not found"),
        (128, "failed with 128"),
        (129, "signal 1"),
        (143, "signal 15"),
        (192, "signal 64"),
        (193, "failed with 193"),
        (255, "failed with 255"),
    ] {
        shell
            .run(&["sh", "-c", &format!("exit {status}")])
            .prints([line])
            .exits_with(status);
    }
}

#[test]
fn explain_exit_runs_real_commands() {
    let mut shell = Shell::new("explain_exit.sh");
    shell.run(&["echo", "hello"]).prints(["hello", "ok"]);
    shell.check_wrapper(&[], |_, run| {
        run.stdout.trim_end().trim_end_matches("ok").into()
    });
    shell.check_failing_command(&[], &["failed with 7"]);
    shell
        .run(&["./no-such-program"])
        .prints(["not found"])
        .exits_with(127);
    shell.program("get_killed", "echo run >>calls; kill -s KILL $$");
    let run = shell.run(&["get_killed"]);
    run.prints(["signal 9"]).exits_with(137);
    run.expect("didn't run the command once", "run\n", shell.read("calls"));
}

#[test]
#[ignore = "runs until it is stopped"]
fn serve_until_stopped() {
    let mut shell = Shell::without_script();
    let (server, _) = shell.listener("server", LEAK);
    let (parent, _) = shell.parent_of_zombies("worker", 2);
    shell.describe(format!(
        "Process {server} has leaked descriptors, and {parent} has two zombie children."
    ));
    shell.serve(&[
        format!("lsof -nP -p {server}"),
        "ps -A -o pid,ppid,stat,comm".into(),
    ]);
}
