//! Runs the container check on a small service that can mishandle SIGTERM, and interrupts it.

use super::super::{assert_verdict, project};
use super::sandbox::{Engine, Sandbox};
use crate::support::write;

const CHECK: [&str; 4] = ["run", "one", "--real", "--format=json"];

/// Creates a base image, and a container that stands for the learner's own.
const SETUP: &str = concat!(
    "cd; install -D /bin/busybox base/busybox; cc -static -o base/service '",
    env!("CARGO_MANIFEST_DIR"),
    "/tests/program/real_tools/container/deep/service.c'
    tar -C base -c . | $ENGINE import - localhost/base:1
    $ENGINE create --network=none localhost/base:1 /service"
);

fn write_dockerfile(sandbox: &Sandbox, last_line: &str) {
    let start = "FROM localhost/base:1 AS build\nRUN [\"/busybox\", \"cp\", \"/service\", \"/app\"]\n\
        FROM localhost/base:1\nCOPY --from=build /app /app\nVOLUME /cache";
    let dockerfile = sandbox.project.own("Dockerfile");
    write(&dockerfile, &format!("{start}\n{last_line}\n"));
}

fn checks_a_shutdown_and_cleans_up(engine: Engine) {
    let sandbox = Sandbox::start(project(), engine);
    sandbox.shell(SETUP);
    let before = sandbox.inventory();

    for (command, verdict, text) in [
        (r#""/app""#, "passed", "exited with status 0"),
        (r#""/app", "wrong""#, "failed", "at /path."),
        (r#""/app", "abrupt""#, "failed", "in flight got no response"),
        (r#""/app", "deaf""#, "failed", "kept accepting requests"),
        (r#""/typo""#, "failed", "no such file"),
    ] {
        write_dockerfile(&sandbox, &format!("USER 10001\nCMD [{command}]"));
        assert_verdict(&mut sandbox.backlings(&CHECK), verdict, text);
        assert_eq!(sandbox.inventory(), before, "{command}");
    }

    for instruction in ["RUN", "CMD"] {
        let line = format!(r#"{instruction} ["/busybox", "sleep", "86400"]"#);
        write_dockerfile(&sandbox, &line);
        sandbox.interrupt_sleep(&CHECK);
        assert_eq!(sandbox.inventory(), before, "{instruction}");
    }
}

#[test]
#[ignore = "needs outside tools"]
fn deep_containers_shut_down_in_docker() {
    checks_a_shutdown_and_cleans_up(Engine::Docker);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_containers_shut_down_in_podman() {
    checks_a_shutdown_and_cleans_up(Engine::Podman);
}
