//! Runs Conduit's references in a container and in a cluster, with and without a learner's mistakes.

use std::fs;
use std::path::PathBuf;

use super::super::assert_verdict;
use super::sandbox::{Engine, Sandbox};
use crate::support::programs::succeeds;
use crate::support::pty::Terminal;
use crate::support::{TestProject, assert_has, one_line, write};

const CONTAINER: &str = "conduit_container";
const CLUSTER: &str = "conduit_cluster";
const DOCKERFILE: &str = "Dockerfile";
const MANIFEST: &str = "k8s/conduit.yaml";

/// A change to one of the Python reference's files, and the cause that the screen has to show.
struct Mistake {
    right: &'static str,
    wrong: &'static str,
    cause: &'static str,
}

const DOCKERFILE_MISTAKES: [Mistake; 5] = [
    Mistake {
        right: r#""gunicorn"]"#,
        wrong: r#""gunicron"]"#,
        cause: "No module named gunicron",
    },
    Mistake {
        right: "COPY migrations ./migrations\n",
        wrong: "",
        cause: "no such table",
    },
    Mistake {
        right: "-r requirements.txt",
        wrong: "requirements.txt",
        cause: "satisfies the requirement requirements.txt",
    },
    Mistake {
        right: r#""gunicorn"]"#,
        wrong: r#""gunicorn", "--bind", "127.0.0.1:8080"]"#,
        cause: "must listen on 0.0.0.0:8080",
    },
    Mistake {
        right: " && chown 10001 /data",
        wrong: "",
        cause: "unable to open database file",
    },
];

const MANIFEST_MISTAKES: [Mistake; 7] = [
    Mistake {
        right: "ports:",
        wrong: "imagePullPolicy: Always\n          ports:",
        cause: "imagePullPolicy",
    },
    Mistake {
        right: "ports:",
        wrong: "command: [.venv/bin/python, -m, gunicorn]\n          ports:",
        cause: r#"".venv/bin/python""#,
    },
    Mistake {
        right: "ports:",
        wrong: "securityContext: {readOnlyRootFilesystem: true}\n          ports:",
        cause: "No usable temporary directory",
    },
    Mistake {
        right: "mountPath: /data",
        wrong: "mountPath: /app",
        cause: "No application module specified",
    },
    Mistake {
        right: "memory: 128Mi\n            limits:\n              memory: 512Mi",
        wrong: "memory: 64Mi\n            limits:\n              memory: 64Mi",
        // With cgroup v1, the kernel may kill only the worker, so the pod isn't always `OOMKilled`.
        cause: "memory",
    },
    Mistake {
        right: "cpu: 100m",
        wrong: "cpu: 100",
        cause: "Insufficient cpu",
    },
    Mistake {
        right: "accessModes:",
        wrong: "storageClassName: gp2\n  accessModes:",
        cause: r#""gp2" not found"#,
    },
];

/// A learner who has taken the reference of `conduit_deploy`.
struct Learner {
    sandbox: Sandbox,
    dir: PathBuf,
}

impl Learner {
    fn new(language: &str, engine: Engine) -> Self {
        let project = TestProject::official(&["--roadmap", "junior", "--language", language]);
        project.succeed(&["solution", "conduit_deploy", "--spoil", "--take"]);
        let dir = project.workspace().join("projects/conduit");

        let sandbox = Sandbox::start(project, engine);
        sandbox.add_base_images(&dir);
        Self { sandbox, dir }
    }

    fn create_cluster(&self) {
        let command = "kind create cluster --name backlings --kubeconfig ~/.kube/course";
        self.sandbox.shell(command);
    }

    /// Lists the cluster's namespaces, except for those that are terminating, and the node's named images.
    fn cluster_inventory(&self) -> String {
        self.sandbox.shell(
            "kubectl --kubeconfig ~/.kube/course get namespaces --field-selector=status.phase=Active -o name
            $ENGINE exec backlings-control-plane crictl images | grep localhost/",
        )
    }

    #[track_caller]
    fn pass(&self, stage: &str) {
        let output = succeeds(self.sandbox.backlings(&["run", stage]));
        assert_has(&output, "Passed: 5 tests");
    }

    /// Replaces the first `right` in a file with `wrong` while `work` runs.
    fn with_edit(&self, file: &str, right: &str, wrong: &str, work: impl FnOnce()) {
        let path = self.dir.join(file);
        let original = fs::read_to_string(&path).unwrap();
        assert_has(&original, right);

        write(&path, &original.replacen(right, wrong, 1));
        work();
        write(&path, &original);
    }

    /// Makes each mistake in `file`, and expects to see its cause in a small editor panel.
    fn see_causes(&self, stage: &str, file: &str, mistakes: &[Mistake]) {
        let mut unexplained = Vec::new();
        for mistake in mistakes {
            self.with_edit(file, mistake.right, mistake.wrong, || {
                let screen = self.verdict_screen(stage);
                println!("{screen}");
                if !screen.contains('✗') || !one_line(&screen).contains(mistake.cause) {
                    unexplained.push(mistake.cause);
                }
            });
        }
        assert!(unexplained.is_empty(), "not on screen: {unexplained:?}");
    }

    /// Presses `e` in watch mode, and returns the screen at the end of the run.
    fn verdict_screen(&self, stage: &str) -> String {
        let project = &self.sandbox.project;
        let watch = self.sandbox.backlings(&["watch", stage, "--no-advance"]);
        let mut terminal = Terminal::run(&project.workspace(), watch);
        terminal.wait_for_text("to build and test your image");
        terminal.resize(89, 14);

        // The limit for a wait applies to each step of the run, because all of them can take much longer.
        let has_verdict = |screen: &str| screen.lines().any(|line| line.starts_with(['✗', '✓']));
        terminal.send("e");
        let mut screen = terminal.text();
        while !has_verdict(&screen) {
            screen = terminal.wait_for("the next step", |now| now != screen);
        }

        let screen = terminal.redraw();
        terminal.send("q");
        terminal.wait_for_exit();
        screen
    }
}

fn runs_the_python_reference(engine: Engine) {
    let learner = Learner::new("python", engine);
    let sandbox = &learner.sandbox;
    let before = sandbox.inventory();

    learner.pass(CONTAINER);
    assert_eq!(sandbox.inventory(), before);

    // The local build would install packages, and the sandbox has no network. `--real` runs anyway.
    let build = r#"["python3", "build.py"]"#;
    learner.with_edit("backlings.toml", build, r#"["false"]"#, || {
        let mut check = sandbox.backlings(&["run", "conduit_deploy", "--real", "--format=json"]);
        assert_verdict(&mut check, "passed", "exited with status 0");
    });
    assert_eq!(sandbox.inventory(), before);

    let hang = r#""sleep", "86400""#;
    learner.with_edit(DOCKERFILE, r#""python", "-m", "gunicorn""#, hang, || {
        sandbox.interrupt_sleep(&["run", CONTAINER]);
    });
    assert_eq!(sandbox.inventory(), before);

    learner.see_causes(CONTAINER, DOCKERFILE, &DOCKERFILE_MISTAKES);
    assert_eq!(sandbox.inventory(), before);
}

fn deploys_the_python_reference(engine: Engine) {
    let learner = Learner::new("python", engine);
    learner.create_cluster();
    let inventory = || learner.sandbox.inventory() + &learner.cluster_inventory();
    let before = inventory();

    learner.pass(CLUSTER);
    assert_eq!(inventory(), before);

    let hang = "command: [sleep, \"86400\"]\n          ports:";
    learner.with_edit(MANIFEST, "ports:", hang, || {
        learner.sandbox.interrupt_sleep(&["run", CLUSTER]);
    });
    assert_eq!(inventory(), before);
}

fn passes_both_stages(language: &str) {
    let learner = Learner::new(language, Engine::Docker);
    learner.pass(CONTAINER);
    learner.create_cluster();
    learner.pass(CLUSTER);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_containers_run_python_in_docker() {
    runs_the_python_reference(Engine::Docker);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_containers_run_python_in_podman() {
    runs_the_python_reference(Engine::Podman);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_containers_deploy_python_from_docker() {
    deploys_the_python_reference(Engine::Docker);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_containers_deploy_python_from_podman() {
    deploys_the_python_reference(Engine::Podman);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_containers_explain_the_mistakes_in_a_manifest() {
    let learner = Learner::new("python", Engine::Docker);
    learner.create_cluster();
    let before = learner.cluster_inventory();

    learner.see_causes(CLUSTER, MANIFEST, &MANIFEST_MISTAKES);
    assert_eq!(learner.cluster_inventory(), before);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_containers_build_the_go_reference() {
    passes_both_stages("go");
}

#[test]
#[ignore = "needs outside tools"]
fn deep_containers_build_the_rust_reference() {
    passes_both_stages("rust");
}
