//! Idle processes for a script to find. They last as long as their [`Shell`].

use std::fs::File;
use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::process::{Command, Stdio};

use subprocess::{PATIENCE, poll};

use crate::group::Group;
use crate::shell::write;
use crate::{Shell, system};

/// Moves the descriptors in the arguments to 3 and up, and closes any others that were inherited.
const ARRANGE_DESCRIPTORS: &str = r#"
for ((i = 1; i <= $#; i++)); do eval "exec $((240 + i))<&${!i}"; done
for ((i = 1; i <= $#; i++)); do eval "exec $((2 + i))<&$((240 + i))"; done
for fd in /dev/fd/*; do ((${fd##*/} <= 2 + $#)) || eval "exec ${fd##*/}>&-"; done"#;
/// Echoing a line shows that the setup is complete. The loop ends if the tests die.
const ECHO: &str = r#"while read -r line; do echo "$line"; done"#;

impl Shell {
    /// Starts a process that runs the bash code in `setup`, such as `exec 3>>app.log`, and returns
    /// its PID. It starts out with the descriptors 0, 1 and 2.
    pub fn process(&mut self, name: &str, setup: &str) -> u32 {
        self.start(name, setup, |_| {}).0
    }

    /// Starts a process that has an existing file open for writing and holds a lock on it, which
    /// `lsof` shows as `3wW`. Returns its PID.
    pub fn lock_holder(&mut self, name: &str, file: &str) -> u32 {
        let path = self.path(file);
        let (pid, _) = self.start(name, "", |command| {
            let file = File::options().append(true).open(path);
            system::pass_locked(command, file.expect("the file exists"));
        });
        pid
    }

    /// Like [`Self::process`], but descriptor 3 listens on a loopback port. Returns the PID and the
    /// port.
    pub fn listener(&mut self, name: &str, setup: &str) -> (u32, u16) {
        let (pid, ports) = self.listener_on(name, &["127.0.0.1:0"], setup);
        (pid, *ports.first().expect("a loopback port is free"))
    }

    /// Like [`Self::listener`], but with a descriptor for each address that this machine can bind,
    /// and that its `lsof` can see.
    pub fn listener_on(&mut self, name: &str, addresses: &[&str], setup: &str) -> (u32, Vec<u16>) {
        let is_visible = |address: &&&str| !address.starts_with('[') || self.lsof_supports_ipv6();
        let addresses = Vec::from_iter(addresses.iter().filter(is_visible));
        let mut ports = Vec::new();
        let (pid, _) = self.start(name, setup, |command| {
            for socket in addresses.iter().flat_map(TcpListener::bind) {
                ports.push(socket.local_addr().expect("the socket is bound").port());
                system::pass_descriptor(command, socket);
            }
        });
        for (index, port) in ports.iter().enumerate() {
            let other = if index == 0 { "" } else { "other " };
            self.label(port, &format!("{other}port of {name}"));
        }
        (pid, ports)
    }

    /// Starts a process that has a running child, a stopped child, and `zombies` children that it
    /// never reaps. Returns its PID and those of the zombies.
    pub fn parent_of_zombies(&mut self, name: &str, zombies: usize) -> (u32, Vec<u32>) {
        // bash reaps its children, so they have to outlive its replacement by `cat`.
        let setup = "sleep 86400 & echo $!\n".repeat(zombies + 2) + "exec cat -u";
        let (pid, printed) = self.start(name, &setup, |_| {});
        let mut children = printed.iter().map(|it| it.parse().expect("$! is a PID"));
        let running = children.next().expect("there is a child");
        self.label(running, &format!("PID of {name}'s running child"));
        let stopped = children.next().expect("there is a second child");
        self.label(stopped, &format!("PID of {name}'s stopped child"));
        system::stop(stopped);
        self.wait_for_state(stopped, 'T');
        let zombies: Vec<u32> = children.collect();
        for (&child, number) in zombies.iter().zip(1..) {
            self.label(child, &format!("PID of {name}'s zombie {number}"));
            if number > 1 {
                // `ps` then shows the state as `ZN` instead of `Z`.
                system::lower_priority(child);
            }
            system::terminate(child);
            self.wait_for_state(child, 'Z');
        }
        (pid, zombies)
    }

    /// Some builds, such as conda-forge's, leave it out.
    fn lsof_supports_ipv6(&self) -> bool {
        !self
            .eval("lsof -i6 -v")
            .stderr
            .contains("IPv6 not supported")
    }

    fn wait_for_state(&self, pid: u32, state: char) {
        let query = format!("ps -o stat= -p {pid}");
        let has_state = || self.eval(&query).stdout.contains(state).then_some(());
        poll(PATIENCE, has_state).expect("the tests need a `ps` that supports -o and -p");
    }

    /// Returns the PID and the lines that `setup` printed.
    fn start(
        &mut self,
        name: &str,
        setup: &str,
        prepare: impl FnOnce(&mut Command),
    ) -> (u32, Vec<String>) {
        let code = [ARRANGE_DESCRIPTORS, setup, ECHO].join("\n");
        let mut group = Group::spawn(self.bash(&["-ec", &code, name]), |command| {
            prepare(command.stdin(Stdio::piped()).stderr(Stdio::null()));
        });
        let stdin = group.0.stdin.as_mut().expect("stdin is piped");
        writeln!(stdin, "ready").ok();
        let mut lines = BufReader::new(group.0.stdout.as_mut().expect("stdout is piped")).lines();
        let mut printed = Vec::new();
        loop {
            match lines.next() {
                Some(Ok(line)) if line == "ready" => break,
                Some(Ok(line)) => printed.push(line),
                _ => panic!("the tests can't start their process {name}, which runs `{setup}`"),
            }
        }
        let pid = group.0.id();
        write(&self.root.join(format!("groups/{pid}")), "");
        self.label(pid, &format!("PID of {name}"));
        self.processes.push(group);
        (pid, printed)
    }
}
