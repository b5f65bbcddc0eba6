//! Runs the container check with Debian's Podman, which needs root. Nothing is pulled.

use std::net::TcpListener;
use std::process::{Command, Stdio};
use std::sync::mpsc;
use std::time::Duration;

use rustix::process::{Pid, Signal, kill_process};

use super::{assert_verdict, check, project};
use crate::support::{TestProject, stderr, stdout, write};

/// Creates a base image, and a container that stands for the learner's own.
const SETUP: &str = r#"
packages="podman runc busybox-static"
dpkg -s $packages >/dev/null || apt-get install -y --no-install-recommends $packages
install -D "$FIXTURES/podman.sh" bin/podman
install -D /bin/busybox base/busybox
cc -static -o base/service "$FIXTURES/service.c"
tar -C base -c . | "$PWD/bin/podman" import - localhost/base:1
"$PWD/bin/podman" create --network=none localhost/base:1 /service
"#;
const INVENTORY: &str = r#"for list in "ps -a --external" "images -a" "volume ls"; do "$PWD/bin/podman" $list -q; done"#;

fn shell(project: &TestProject, script: &str) -> String {
    let fixtures = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/tests/program/real_tools/container"
    );
    let mut shell = Command::new("sh");
    shell.args(["-ec", script]).env("FIXTURES", fixtures);
    let output = shell.current_dir(project.path()).output().unwrap();
    assert!(output.status.success(), "{}", stderr(&output));
    stdout(&output)
}

fn write_dockerfile(project: &TestProject, last_line: &str) {
    let start = "FROM localhost/base:1 AS build\nRUN [\"/busybox\", \"cp\", \"/service\", \"/app\"]\n\
        FROM localhost/base:1\nCOPY --from=build /app /app\nVOLUME /cache\nUSER 10001";
    write(
        &project.own("Dockerfile"),
        &format!("{start}\n{last_line}\n"),
    );
}

#[test]
#[ignore = "needs outside tools"]
fn deep_podman_checks_a_container_and_leaves_everything_as_it_was() {
    let project = project();
    shell(&project, SETUP);
    let before = shell(&project, INVENTORY);
    for (last_line, verdict, text) in [
        (r#"CMD ["/app"]"#, "passed", "exited with status 0"),
        (
            r#"CMD ["/app", "wrong"]"#,
            "failed",
            "at /path, but got 200",
        ),
        (
            r#"CMD ["/app", "abrupt"]"#,
            "failed",
            "in flight got no response",
        ),
        (
            r#"CMD ["/app", "deaf"]"#,
            "failed",
            "kept accepting requests",
        ),
        (r#"CMD ["/typo"]"#, "failed", "no such file"),
        (r#"RUN ["/busybox", "false"]"#, "failed", "exit status 1"),
    ] {
        write_dockerfile(&project, last_line);
        assert_verdict(&mut check(&project), verdict, text);
        assert_eq!(shell(&project, INVENTORY), before, "{last_line}");
    }

    // Ctrl-C arrives while the build, and then the container, waits for a response from us.
    for instruction in ["RUN", "CMD"] {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let line = format!(r#"{instruction} ["/busybox", "wget", "-Y", "off", "-O-", "{url}"]"#);
        write_dockerfile(&project, &line);
        let (connected, connection) = mpsc::channel();
        std::thread::spawn(move || connected.send(listener.accept()));
        let mut child = check(&project).stdout(Stdio::null()).spawn().unwrap();
        let _connection = connection.recv_timeout(Duration::from_secs(300)).unwrap();
        kill_process(Pid::from_child(&child), Signal::INT).unwrap();
        assert_eq!(child.wait().unwrap().code(), Some(130));
        assert_eq!(shell(&project, INVENTORY), before, "{instruction}");
    }
    shell(&project, r#""$PWD/bin/podman" rm --all"#);
}
