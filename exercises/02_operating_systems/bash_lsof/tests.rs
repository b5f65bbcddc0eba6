use std::{fs, process};

use bash_runner::{Run, Shell};

#[test]
fn port_owner_is_the_listener_and_not_its_clients() {
    let mut shell = Shell::new("port_owner.sh");
    let (servers, _) = start_network(&mut shell);
    for (pid, port) in servers {
        shell.run(&[&port.to_string()]).prints([pid]);
    }
}

#[test]
fn port_owner_lists_every_process_that_shares_the_socket() {
    let mut shell = Shell::new("port_owner.sh");
    let (master, port) = shell.listener("master", "sleep 86400 & echo $! >worker.pid");
    let worker: u32 = shell.read("worker.pid").trim().parse().unwrap();
    shell.label(worker, "PID of worker");
    shell.describe("worker has inherited the listening socket from master.");
    shell
        .run(&[&port.to_string()])
        .prints_in_any_order([master, worker]);

    let prefix = port / 10;
    shell.label(prefix, "port of master without its last digit");
    let run = shell.run(&[&prefix.to_string()]);
    run.require(
        !lists(&run, master),
        "printed the PID of master, which listens on a different port",
    );
}

#[test]
fn port_owner_finds_an_ipv6_listener() {
    let mut shell = Shell::new("port_owner.sh");
    // There are no ports if this machine doesn't have IPv6.
    let (pid, ports) = shell.listener_on("proxy", &["[::1]:0"], "");
    shell.describe("proxy listens on the IPv6 address [::1].");
    for port in ports {
        // An unrelated process can have the same port number on IPv4.
        let run = shell.run(&[&port.to_string()]);
        run.require(lists(&run, pid), "didn't print the PID of proxy");
    }
}

#[test]
fn listening_ports_belong_to_one_process() {
    let mut shell = Shell::new("listening_ports.sh");
    let (servers, client) = start_network(&mut shell);
    for (pid, port) in servers {
        shell.run(&[&pid.to_string()]).prints_in_any_order([port]);
    }
    shell.run(&[&client.to_string()]).prints_nothing();
}

#[test]
fn listening_ports_lists_every_port() {
    let mut shell = Shell::new("listening_ports.sh");
    let sockets = ["127.0.0.1:0", "127.0.0.1:0", "[::1]:0"];
    let (pid, ports) = shell.listener_on("proxy", &sockets, "");
    shell.describe(
        "proxy listens on several ports, including an IPv6 one if this machine has IPv6.",
    );
    shell.run(&[&pid.to_string()]).prints_in_any_order(ports);
}

#[test]
fn log_writers_leaves_out_readers() {
    let mut shell = Shell::new("log_writers.sh");
    let writers = start_log_users(&mut shell);
    shell.run(&["my app.log"]).prints_in_any_order(writers);
    shell.write("unused.log", "");
    shell.run(&["unused.log"]).prints_nothing();
}

#[test]
fn deleted_holders_have_the_old_file_open() {
    let mut shell = Shell::new("deleted_holders.sh");
    let (name, holders) = start_holders(&mut shell);
    shell.run(&[&name]).prints_in_any_order(holders);
}

#[test]
#[ignore = "runs until it is stopped"]
fn serve_until_stopped() {
    let mut shell = Shell::without_script();
    let ([_, (pid, port)], _) = start_network(&mut shell);
    start_log_users(&mut shell);
    let (name, _) = start_holders(&mut shell);
    shell.describe("The tests' processes are running until you stop this command.");
    shell.serve(&[
        format!("lsof -nP -iTCP:{port}"),
        format!("lsof -nP -p {pid}"),
        format!("lsof {}", shell.quoted_path("my app.log")),
        format!("lsof -nP +L1   # look for {name}"),
    ]);
}

fn lists(run: &Run, pid: u32) -> bool {
    run.stdout
        .split_whitespace()
        .any(|it| it == pid.to_string())
}

/// Returns each server's PID and port, and the client's PID.
fn start_network(shell: &mut Shell) -> ([(u32, u16); 2], u32) {
    let database = shell.listener("database", "");
    let api = shell.listener(
        "api",
        &format!("exec 4<&3 5<>/dev/tcp/127.0.0.1/{}", database.1),
    );
    let client = shell.process("client", &format!("exec 3<>/dev/tcp/127.0.0.1/{}", api.1));
    shell.describe("client is connected to api, and api is connected to database.");
    ([database, api], client)
}

/// Returns the writers' PIDs.
fn start_log_users(shell: &mut Shell) -> [u32; 4] {
    let writers = [
        shell.process("api", "exec 2>>'my app.log' 3>>'my app.log'"),
        shell.process("cron", "ulimit -Sn 1024; exec 1000>>'my app.log'"),
        shell.process("editor", "exec 3<>'my app.log'"),
        shell.lock_holder("importer", "my app.log"),
    ];
    shell.process(
        "archiver",
        "mkdir copy; exec 3<'my app.log' 4>'my app.log.1' 5>'copy/my app.log'",
    );
    shell.describe(
        "api and cron write 'my app.log', archiver reads it, and editor does both.\n\
         importer writes it and holds a lock on it.",
    );
    writers
}

/// Returns the deleted file's name, which is unique on this machine, and its holders' PIDs.
fn start_holders(shell: &mut Shell) -> (String, [u32; 2]) {
    let name = format!("app{}.log", process::id());
    shell.label(process::id(), "N");
    let path = format!("old logs/{name}");
    shell.write(&path, "");
    let other = format!("old logs/2025/{name}");
    shell.write(&other, "");
    let holders = [
        shell.process("writer", &format!("exec 3>>'{path}' 4>&3")),
        shell.process("reader", &format!("ulimit -Sn 1024; exec 1000<'{other}'")),
    ];
    let similar = format!(
        "exec 3>'{path}.1' 4>'old logs/web{name}' 5>'{}' 6>'old logs/my {name}'",
        path.replace('.', "-")
    );
    shell.process("bystander", &similar);
    fs::remove_dir_all(shell.path("old logs")).unwrap();
    shell.write(&path, "");
    shell.process("successor", &format!("exec 3>>'{path}'"));
    shell.describe(
        "writer and reader hold deleted files named app<N>.log, and successor holds\n\
         a new file with that name. bystander holds deleted files with similar names.",
    );
    (name, holders)
}
