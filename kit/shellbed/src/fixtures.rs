//! Idle processes for a script to find. They last as long as their [`Shell`].

use std::io::{BufRead, BufReader, Write};
use std::net::{Ipv4Addr, TcpListener};
use std::process::Stdio;

use subprocess::{PATIENCE, poll};

use crate::group::Group;
use crate::shell::write;
use crate::{Shell, system};

const CLOSE_INHERITED: &str = r#"for fd in {3..254}; do eval "exec $fd>&-"; done"#;
/// Echoing a line shows that the setup is complete. The loop ends if the tests die.
const ECHO: &str = r#"while read -r line; do echo "$line"; done"#;

impl Shell {
    /// Starts a process that runs the bash code in `setup`, such as `exec 3>>app.log`, and returns
    /// its PID. It starts out with the descriptors 0, 1 and 2.
    pub fn process(&mut self, name: &str, setup: &str) -> u32 {
        self.start(name, setup, Stdio::null).0
    }

    /// Like [`Self::process`], but descriptor 3 listens on a loopback port. Returns the PID and the
    /// port.
    pub fn listener(&mut self, name: &str, setup: &str) -> (u32, u16) {
        let mut port = 0;
        let (pid, _) = self.start(name, &format!("exec 3<&2 2>/dev/null\n{setup}"), || {
            let socket = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("a port is free");
            port = socket.local_addr().expect("the socket is bound").port();
            system::to_stdio(socket)
        });
        self.label(port, &format!("port of {name}"));
        (pid, port)
    }

    /// Starts a process that has one running child, and `zombies` children that it never reaps.
    /// Returns its PID and those of the zombies.
    pub fn parent_of_zombies(&mut self, name: &str, zombies: usize) -> (u32, Vec<u32>) {
        // bash reaps its children, so they have to outlive its replacement by `cat`.
        let setup = "sleep 86400 & echo $!\n".repeat(zombies + 1) + "exec cat -u";
        let (pid, printed) = self.start(name, &setup, Stdio::null);
        let mut children = printed.iter().map(|it| it.parse().expect("$! is a PID"));
        let running = children.next().expect("there is a child");
        self.label(running, &format!("PID of {name}'s running child"));
        let zombies: Vec<u32> = children.collect();
        for (&child, number) in zombies.iter().zip(1..) {
            self.label(child, &format!("PID of {name}'s zombie {number}"));
            system::terminate(child);
            let query = format!("ps -o stat= -p {child}");
            let has_exited = || self.eval(&query).stdout.contains('Z').then_some(());
            poll(PATIENCE, has_exited).expect("the tests need a `ps` that supports -o and -p");
        }
        (pid, zombies)
    }

    /// Returns the PID and the lines that `setup` printed.
    fn start(
        &mut self,
        name: &str,
        setup: &str,
        stderr: impl FnOnce() -> Stdio,
    ) -> (u32, Vec<String>) {
        let code = [CLOSE_INHERITED, setup, ECHO].join("\n");
        let mut group = Group::spawn(self.bash(&["-ec", &code, name]), |command| {
            command.stdin(Stdio::piped()).stderr(stderr());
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
