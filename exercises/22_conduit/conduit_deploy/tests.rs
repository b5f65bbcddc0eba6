mod build_context;
mod docker;
mod kubernetes;
mod postgres;
mod project;
mod simulation;
mod validation;

use std::time::Duration;

use build_context::{is_excluded, matches};
use conduit_api::{registration, user_fields};
use http_tests::{Database, Launch, Service, Signal, Value, poll};
use kubernetes::{Manifest, is_tcp, strings};
use validation::{items, text};

/// Starts the service with the container's environment, but on loopback and a temporary directory.
fn start(manifest: &Manifest) -> Service {
    let mut launch = Launch::new()
        .env_remove("TOKEN_SECRET")
        .env_remove("LOGIN_LIMIT");
    for (name, variable) in manifest.environment() {
        let is_replaced = ["HOST", "PORT", "DATA_DIR"].contains(&name.as_str())
            || Database::is_provided() && postgres::is_for_the_cluster(&name);
        let is_path =
            name.ends_with("PATH") || variable.value.starts_with('/') && !variable.is_secret;
        if !is_replaced && !is_path {
            launch = launch.env(&name, variable.value);
        }
    }
    launch.env("HOST", "127.0.0.1").start()
}

/// Returns the container's probes, after checking that the required ones exist.
fn probes(manifest: &Manifest) -> Vec<(&'static str, &Value)> {
    let mut probes = Vec::new();
    for name in ["readinessProbe", "livenessProbe", "startupProbe"] {
        let probe = &manifest.container()[name];
        if probe.is_null() {
            assert!(name == "startupProbe", "the container has no {name}");
        } else {
            probes.push((name, probe));
        }
    }
    probes
}

/// Checks that `command` runs the service itself, so that the service gets the signals.
fn check_command(command: &[String], owner: &str) {
    assert!(!command.is_empty(), "{owner} has no CMD or ENTRYPOINT");
    if let Some(mistake) = dockersim::exec_form_mistake(command) {
        panic!("{owner} can't start the service. {mistake}");
    }

    let is_shell = |program: &str| {
        ["sh", "bash", "ash", "dash"].contains(&program.rsplit('/').next().unwrap_or_default())
    };
    // A shell that runs `exec` is replaced by the program.
    let from_shell = Vec::from_iter(command.iter().skip_while(|word| !is_shell(word)));
    let mut options = from_shell
        .windows(2)
        .skip(1)
        .take_while(|words| words[0].starts_with('-') || words[0] == "pipefail");
    let stays_in_shell = options.any(|words| {
        let is_script = !words[0].starts_with("--") && words[0].contains('c');
        is_script && !words[1].split_whitespace().any(|word| word == "exec")
    });
    assert!(
        !stays_in_shell,
        "{owner} starts the service through a shell, which doesn't forward SIGTERM; use the exec form"
    );
}

fn is_root(user: &str) -> bool {
    ["", "root"].contains(&user) || user.parse() == Ok(0)
}

fn without_group(user: &str) -> &str {
    user.split(':').next().unwrap_or_default()
}

#[test]
fn every_base_image_is_pinned() {
    let dockerfile = docker::outline();
    let mut bases = dockerfile.bases.iter();
    if let Some(base) = bases.find(|base| !docker::is_pinned(base)) {
        println!("Not pinned: FROM {base}");
        panic!("every base image needs a digest or a tag other than `latest`");
    }
}

#[test]
fn the_image_starts_the_service_directly_and_not_as_root() {
    let image = docker::outline().image;
    assert!(
        !is_root(without_group(&image.user)),
        "the final stage runs as root; switch to another USER"
    );
    check_command(&[image.entrypoint, image.cmd].concat(), "the final stage");
}

#[test]
fn the_build_gets_the_source_code_but_no_data_or_secrets() {
    let patterns = project::read(".dockerignore");
    let files = project::files();
    let mut unwanted = vec![
        ("data", "data/conduit.db"),
        ("data", "data/conduit.db-wal"),
        (".env", ".env"),
        (".git", ".git/HEAD"),
    ];
    let is_rust = project::has("Cargo.toml");
    let is_python = !is_rust && files.iter().any(|path| path.ends_with(".py"));
    if is_rust {
        unwanted.extend([
            ("target", "target/debug/conduit"),
            ("target", "target/release/conduit"),
        ]);
    } else if is_python {
        unwanted.push(("__pycache__", "__pycache__/main.pyc"));
    }
    for (name, file) in unwanted {
        assert!(
            is_excluded(&patterns, file),
            ".dockerignore doesn't exclude `{name}`"
        );
    }

    let dockerfile = docker::outline();
    assert!(
        !dockerfile.sources.is_empty() || dockerfile.mounts_project,
        "the Dockerfile copies nothing from your project"
    );
    let copies = |source: &str, file: &str| matches(source, file) && !is_excluded(&patterns, file);
    for source in &dockerfile.sources {
        // A pattern such as `go.su[m]` is the usual way to copy a file that may not exist.
        let is_optional =
            source.contains(['*', '?', '[']) && !files.iter().any(|file| matches(source, file));
        if !is_optional && !files.iter().any(|file| copies(source, file)) {
            println!("Not available to the build: {source}");
            panic!(
                "the Dockerfile copies a path that doesn't exist or that .dockerignore excludes"
            );
        }
    }

    let reaches_build = |file: &str| {
        dockerfile.mounts_project && !is_excluded(&patterns, file)
            || dockerfile.sources.iter().any(|source| copies(source, file))
    };
    for file in ["Cargo.toml", "src/main.rs", "go.mod"] {
        assert!(
            !project::has(file) || reaches_build(file),
            "the Dockerfile doesn't copy `{file}`, or .dockerignore excludes it"
        );
    }
    let code = Vec::from_iter(files.iter().filter(|file| project::is_source_code(file)));
    assert!(
        code.is_empty() || code.iter().any(|file| reaches_build(file)),
        "the Dockerfile doesn't copy your source code, or .dockerignore excludes it"
    );

    // Python writes a `__pycache__` next to every module that it imports.
    let modules = code
        .iter()
        .filter(|file| file.ends_with(".py") && reaches_build(file));
    for (dir, _) in modules.filter_map(|file| file.rsplit_once('/')) {
        if is_python && reaches_build(&format!("{dir}/__pycache__/main.pyc")) {
            println!("Copied into the image: {dir}/__pycache__");
            panic!(
                ".dockerignore doesn't exclude `__pycache__` in subdirectories; a pattern only \
                 matches there if it starts with `**/`"
            );
        }
    }
}

#[test]
fn finally_the_image_builds_and_starts() {
    if let Err(reason) = simulation::start_image() {
        println!("{reason}");
        panic!("the image doesn't build, or its command doesn't start your service");
    }
}

#[test]
fn the_manifest_runs_a_pinned_image_directly_and_not_as_root() {
    let manifest = Manifest::read();
    assert!(
        docker::is_pinned(text(&manifest.container()["image"])),
        "the container's image needs a digest or a tag other than `latest`"
    );
    let user = match manifest.security("runAsUser") {
        Value::Null => without_group(&manifest.image.user).to_string(),
        id => id.to_string(),
    };
    assert!(!is_root(&user), "the container runs as root");
    assert!(
        *manifest.security("runAsNonRoot") != true || user.parse::<u32>().is_ok(),
        "the pod won't start, because runAsNonRoot needs a numeric USER or runAsUser"
    );
    check_command(&manifest.command(), "the container");
}

#[test]
fn finally_the_cluster_does_not_pull_a_local_image() {
    let manifest = Manifest::read();
    let container = manifest.container();
    let image = text(&container["image"]);
    let is_local = !image.contains('/') || image.starts_with("localhost/");
    assert!(
        !is_local || container["imagePullPolicy"] != "Always",
        "ErrImagePull: imagePullPolicy is Always, but the image is in no registry"
    );
}

#[test]
fn a_service_reaches_the_port_that_conduit_listens_on() {
    let manifest = Manifest::read();
    assert!(
        manifest
            .setting("HOST")
            .is_some_and(|host| ["0.0.0.0", "::"].contains(&host.as_str())),
        "the container's HOST must be 0.0.0.0, or nothing outside the pod can connect"
    );
    let mut services: Vec<&Value> = manifest.all("Service").map(|each| &each["spec"]).collect();
    assert!(
        !services.is_empty(),
        "there is no Service in the pod's namespace"
    );
    let labels = strings(&manifest.workload["spec"]["template"]["metadata"]["labels"]);
    services.retain(|service| {
        let selector = strings(&service["selector"]);
        !selector.is_empty()
            && selector
                .iter()
                .all(|(key, value)| labels.get(key) == Some(value))
    });
    assert!(
        !services.is_empty(),
        "the Service's selector doesn't match the pod's labels"
    );
    let port = manifest.number("PORT", 8080);
    let mut entries = services.iter().flat_map(|service| items(&service["ports"]));
    let forwards = |entry: &Value| {
        let target = entry.get("targetPort").unwrap_or(&entry["port"]);
        is_tcp(entry) && manifest.port_number(target) == Some(port)
    };
    assert!(
        entries.any(forwards),
        "the Service's targetPort isn't the TCP port that Conduit listens on (PORT, or 8080)"
    );
}

#[test]
fn finally_the_pod_starts_and_accepts_connections() {
    // A broken image is the other test's failure.
    if let Err(reason) = simulation::start_pod(&Manifest::read())
        && simulation::start_image().is_ok()
    {
        println!("{reason}");
        panic!("with the manifest's settings, the container doesn't serve on its port");
    }
}

#[test]
fn the_token_secret_comes_from_a_secret_and_hashing_is_slow() {
    assert!(
        !docker::outline()
            .declared
            .iter()
            .any(|name| name == "TOKEN_SECRET"),
        "the Dockerfile has TOKEN_SECRET in an ENV or ARG, which anyone with the image can read"
    );
    let manifest = Manifest::read();
    assert!(
        manifest
            .all("ConfigMap")
            .all(|map| map["data"]["TOKEN_SECRET"].is_null()),
        "TOKEN_SECRET is in a ConfigMap, but it belongs in a Secret"
    );
    let secret = manifest
        .environment()
        .remove("TOKEN_SECRET")
        .unwrap_or_else(|| panic!("the container has no TOKEN_SECRET"));
    assert!(
        secret.is_secret,
        "TOKEN_SECRET must come from a Secret, through secretKeyRef or secretRef"
    );
    assert!(
        manifest.setting("PASSWORD_HASHING").as_deref() != Some("fast"),
        "PASSWORD_HASHING=fast is only for tests"
    );
}

#[test]
fn the_data_outlives_the_pod() {
    let manifest = Manifest::read();
    if Database::is_provided() {
        return postgres::check_database_url(&manifest);
    }
    let workdir = manifest.container()["workingDir"]
        .as_str()
        .unwrap_or(&manifest.image.workdir);
    let data_dir = docker::absolute(
        workdir,
        &manifest.setting("DATA_DIR").unwrap_or("data".into()),
    );
    let path = |mount: &Value| docker::absolute("/", text(&mount["mountPath"]));
    let mounts = items(&manifest.container()["volumeMounts"]).iter();
    let covering =
        mounts.filter(|mount| format!("{data_dir}/").starts_with(&format!("{}/", path(mount))));
    let Some(mount) = covering.max_by_key(|mount| path(mount).len()) else {
        println!("The data directory is {data_dir}");
        panic!(
            "DATA_DIR isn't inside a mounted volume, so the database would be lost with the pod"
        );
    };
    assert!(
        mount["readOnly"] != true,
        "the volume for DATA_DIR is read-only"
    );
    let templates = items(&manifest.workload["spec"]["volumeClaimTemplates"]);
    let template = templates
        .iter()
        .find(|claim| claim["metadata"]["name"] == mount["name"]);
    let claim = template.unwrap_or_else(|| {
        let volume = items(&manifest.pod()["volumes"])
            .iter()
            .find(|volume| volume["name"] == mount["name"]);
        let source = volume.and_then(|volume| volume.get("persistentVolumeClaim"));
        let source = source.unwrap_or_else(|| {
            panic!("the volume for DATA_DIR isn't backed by a PersistentVolumeClaim")
        });
        assert!(
            source["readOnly"] != true,
            "the volume for DATA_DIR is read-only"
        );
        let claim = manifest.named("PersistentVolumeClaim", &source["claimName"]);
        claim.unwrap_or_else(|| {
            panic!("the volume's claimName isn't the name of a PersistentVolumeClaim in the file")
        })
    });
    let modes = items(&claim["spec"]["accessModes"]);
    assert!(
        modes.iter().any(|mode| text(mode).starts_with("ReadWrite")),
        "the claim needs a writable access mode, such as ReadWriteOnce"
    );
}

#[test]
fn finally_the_user_may_write_to_the_volume() {
    if Database::is_provided() {
        return;
    }

    let manifest = Manifest::read();
    let pod = manifest.pod();
    let changes_permissions = |container: &Value| {
        let command = format!("{} {}", container["command"], container["args"]);
        let has_volume = !items(&container["volumeMounts"]).is_empty();
        has_volume && (command.contains("chown") || command.contains("chmod"))
    };
    assert!(
        pod["securityContext"]["fsGroup"].is_u64()
            || items(&pod["initContainers"])
                .iter()
                .any(changes_permissions),
        "a new volume belongs to root, so set fsGroup in the pod's securityContext"
    );
}

#[test]
fn the_number_of_pods_suits_the_database() {
    let manifest = Manifest::read();
    if Database::is_provided() {
        return postgres::check_connection_budget(&manifest);
    }
    let spec = &manifest.workload["spec"];
    assert!(
        spec["replicas"].is_null() || spec["replicas"] == 1,
        "there must be exactly one replica"
    );
    assert!(
        manifest.all("HorizontalPodAutoscaler").next().is_none(),
        "an autoscaler would add replicas"
    );
    assert!(
        manifest.workload["kind"] == "StatefulSet" || spec["strategy"]["type"] == "Recreate",
        "a rolling update runs the old and the new pod at once; use the Recreate strategy"
    );
}

#[test]
fn the_service_passes_its_probes() {
    let manifest = Manifest::read();
    let probes = probes(&manifest);
    let service = start(&manifest);
    for (name, probe) in probes {
        let Some(action) = probe.get("httpGet").or(probe.get("tcpSocket")) else {
            panic!("the {name} must use httpGet or tcpSocket");
        };
        assert!(
            manifest.port_number(&action["port"]) == Some(manifest.number("PORT", 8080)),
            "the {name}'s port isn't the one that Conduit listens on (PORT, or 8080)"
        );
        assert!(
            text(&action["host"]).is_empty(),
            "the {name} must leave out `host`, so that it goes to the pod"
        );
        assert!(
            action["scheme"] != "HTTPS",
            "the {name} uses HTTPS, but Conduit speaks plain HTTP"
        );
        if probe.get("httpGet").is_some() {
            let mut request = service.get(&format!(
                "/{}",
                text(&action["path"]).trim_start_matches('/')
            ));
            for header in items(&action["httpHeaders"]) {
                request = request.header(text(&header["name"]), text(&header["value"]));
            }
            let response = request.about(&format!("as the {name}")).send();
            let status = response.status();
            response.expect(
                (200..400).contains(&status),
                &format!("expected a status from 200 to 399, got {status}"),
            );
        }
    }
}

#[test]
fn the_service_drains_within_the_grace_period() {
    let manifest = Manifest::read();
    let own_grace = manifest.number("SHUTDOWN_GRACE_SECONDS", 10);
    let pod_grace = manifest.pod()["terminationGracePeriodSeconds"]
        .as_u64()
        .unwrap_or(30);
    assert!(
        pod_grace > own_grace.saturating_add(manifest.pre_stop_seconds()),
        "terminationGracePeriodSeconds must be greater than SHUTDOWN_GRACE_SECONDS plus any preStop sleep"
    );

    let service = start(&manifest);
    let request = registration(&service, user_fields("alice")).about("in flight during SIGTERM");
    let pending = request.send_partly(10);
    // As in the shutdown stage, signal at a quiet moment, when no thread is just starting.
    service.wait_for_exit(Duration::from_millis(30));
    service.signal(Signal::Term);
    // The service has begun to shut down once it no longer accepts connections.
    poll(Duration::from_millis(200), || service.connect().err());
    pending.finish().expect_status(201);
    // Stay within the test run's own time limit.
    service.expect_clean_exit(
        Duration::from_secs(pod_grace.clamp(10, 30)),
        "after SIGTERM",
    );
}
