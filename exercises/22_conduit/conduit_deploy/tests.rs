use std::thread;
use std::time::{Duration, Instant};

use blackbox::{Database, Launch, Service, Signal, Value};
use conduit_api::{registration, user_fields};
use docker::Dockerfile;
use kubernetes::{Manifest, is_tcp, items, strings, text};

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
    let is_shell = |program: &str| {
        ["sh", "bash", "ash", "dash"].contains(&program.rsplit('/').next().unwrap_or_default())
    };
    // A shell that runs `exec` is replaced by the program.
    let stays_in_shell = command.windows(3).any(|words| {
        let is_script = words[1].starts_with('-') && words[1].ends_with('c');
        is_shell(&words[0]) && is_script && !words[2].split_whitespace().any(|word| word == "exec")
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
    let dockerfile = Dockerfile::read();
    let mut bases = dockerfile.bases.iter();
    if let Some(base) = bases.find(|base| !docker::is_pinned(base)) {
        println!("Not pinned: FROM {base}");
        panic!("every base image needs a digest or a tag other than `latest`");
    }
}

#[test]
fn the_image_starts_the_service_directly_and_not_as_root() {
    let image = Dockerfile::read().image;
    assert!(
        !is_root(without_group(&image.user)),
        "the final stage runs as root; switch to another USER"
    );
    check_command(&[image.entrypoint, image.cmd].concat(), "the final stage");
}

#[test]
fn the_build_gets_the_source_code_but_no_data_or_secrets() {
    let patterns = project::read(".dockerignore");
    let mut unwanted = vec![
        ("data", "data/conduit.db"),
        ("data", "data/conduit.db-wal"),
        (".env", ".env"),
        (".git", ".git/HEAD"),
    ];
    if project::has("Cargo.toml") {
        unwanted.extend([
            ("target", "target/debug/conduit"),
            ("target", "target/release/conduit"),
        ]);
    } else if project::files().iter().any(|path| path.ends_with(".py")) {
        unwanted.push(("__pycache__", "__pycache__/main.pyc"));
    }
    for (name, file) in unwanted {
        assert!(
            docker::not_excluded(&patterns, &[file]).is_empty(),
            ".dockerignore doesn't exclude `{name}`"
        );
    }

    let dockerfile = Dockerfile::read();
    assert!(
        !dockerfile.sources.is_empty() || dockerfile.mounts_project,
        "the Dockerfile copies nothing from your project"
    );
    let files = project::files();
    let visible = docker::not_excluded(&patterns, &files);
    for source in &dockerfile.sources {
        // A pattern such as `go.su[m]` is the usual way to copy a file that may not exist.
        let is_optional = source.contains(['*', '?', '[']) && !docker::matches_any(source, &files);
        if !is_optional && !docker::matches_any(source, &visible) {
            println!("Not available to the build: {source}");
            panic!(
                "the Dockerfile copies a path that doesn't exist or that .dockerignore excludes"
            );
        }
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
fn the_token_secret_comes_from_a_secret_and_hashing_is_slow() {
    assert!(
        !Dockerfile::read()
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
    let signaled = Instant::now();
    service.signal(Signal::Term);
    // The service has begun to shut down once it no longer accepts connections.
    while signaled.elapsed() < Duration::from_millis(200) && service.connect().is_ok() {
        thread::sleep(Duration::from_millis(5));
    }
    pending.finish().expect_status(201);
    // Stay within the test run's own time limit.
    match service.wait_for_exit(Duration::from_secs(pod_grace.clamp(10, 30))) {
        Some(status) if status.success() => {}
        Some(_) => service.fail("expected exit status 0 after SIGTERM"),
        None => service
            .fail("the service was still running long after SIGTERM, so Kubernetes would kill it"),
    }
}

/// The rules that replace the volume and the single pod, once the stage `conduit_postgres` has moved
/// the data to PostgreSQL.
mod postgres {
    use super::{Dockerfile, Manifest};

    const URL: &str = "DATABASE_URL";

    /// Returns whether a variable is about servers or timeouts that only exist in the cluster.
    pub fn is_for_the_cluster(name: &str) -> bool {
        name.ends_with("_URL") || name.ends_with("_MS") || name.starts_with("PG")
    }

    pub fn check_database_url(manifest: &Manifest) {
        assert!(
            !Dockerfile::read().declared.iter().any(|name| name == URL),
            "the Dockerfile has {URL} in an ENV or ARG, which anyone with the image can read"
        );
        assert!(
            manifest
                .all("ConfigMap")
                .all(|map| map["data"][URL].is_null()),
            "{URL} is in a ConfigMap, but it contains a password and belongs in a Secret"
        );
        let Some(url) = manifest.environment().remove(URL) else {
            panic!("the container has no {URL} (see rule 7 of conduit_postgres)");
        };
        assert!(
            url.is_secret,
            "{URL} must come from a Secret, through secretKeyRef or secretRef"
        );
    }

    pub fn check_connection_budget(manifest: &Manifest) {
        let autoscalers = manifest.all("HorizontalPodAutoscaler");
        let maximums = autoscalers.filter_map(|each| each["spec"]["maxReplicas"].as_u64());
        let replicas = manifest.workload["spec"]["replicas"].as_u64().unwrap_or(1);
        let replicas = maximums.fold(replicas, u64::max);
        assert!(replicas > 0, "there must be at least one replica");
        let pool_size = manifest.number("DATABASE_POOL_SIZE", 10);
        if replicas.saturating_mul(pool_size) > 80 {
            println!("Up to {replicas} replicas, with {pool_size} connections each");
            panic!("the number of replicas times DATABASE_POOL_SIZE must be at most 80");
        }
    }
}

/// Reads the project's files.
mod project {
    use std::fs;
    use std::path::Path;

    use blackbox::project_dir;

    pub fn has(path: &str) -> bool {
        project_dir().join(path).exists()
    }

    /// Returns a file's text, without a byte order mark and with Unix line endings.
    pub fn read(path: &str) -> String {
        assert!(
            project_dir().join(path).is_file(),
            "your project has no `{path}`; create it, relative to the directory of backlings.toml"
        );
        let bytes = fs::read(project_dir().join(path))
            .unwrap_or_else(|error| panic!("`{path}` can't be read: {error}"));
        assert!(
            !bytes.contains(&0),
            "`{path}` seems to be encoded as UTF-16; save it as UTF-8"
        );
        let text = String::from_utf8_lossy(&bytes);
        text.trim_start_matches('\u{feff}').replace("\r\n", "\n")
    }

    /// Returns the paths of the project's files, apart from build output and dependencies.
    pub fn files() -> Vec<String> {
        let mut found = Vec::new();
        collect(&project_dir(), "", &mut found);
        found
    }

    fn collect(dir: &Path, prefix: &str, found: &mut Vec<String>) {
        for entry in fs::read_dir(dir).into_iter().flatten().flatten() {
            let name = entry.file_name().to_string_lossy().into_owned();
            if !entry.file_type().is_ok_and(|kind| kind.is_dir()) {
                found.push(format!("{prefix}{name}"));
            } else if !["target", ".git", ".venv", "node_modules"].contains(&name.as_str()) {
                collect(&entry.path(), &format!("{prefix}{name}/"), found);
            }
        }
    }
}

/// Works out what a Dockerfile says about its image, without running any of its commands.
mod docker {
    use std::collections::BTreeMap;

    use buildsim::Context;
    use parse_dockerfile::{Command, Flag, Instruction, Source};

    use super::project;

    type Variables = BTreeMap<String, String>;

    /// The configuration at the end of a build stage.
    #[derive(Clone, Default)]
    pub struct Image {
        pub env: Variables,
        pub user: String,
        pub workdir: String,
        pub entrypoint: Vec<String>,
        pub cmd: Vec<String>,
    }

    #[derive(Default)]
    pub struct Dockerfile {
        /// The images that `FROM` takes from a registry.
        pub bases: Vec<String>,
        /// The names of all `ENV` and `ARG` variables, in any stage.
        pub declared: Vec<String>,
        /// The paths and patterns that are copied from the project.
        pub sources: Vec<String>,
        /// Whether a `RUN` reads the project through a bind mount instead of a copy.
        pub mounts_project: bool,
        /// The result of the final stage.
        pub image: Image,
    }

    impl Dockerfile {
        pub fn read() -> Self {
            let text = buildsim::wrap_heredocs(&project::read("Dockerfile")) + "\n";
            let parsed = parse_dockerfile::parse(&text)
                .unwrap_or_else(|error| panic!("the Dockerfile can't be parsed: {error}"));
            let mut file = Self::default();
            let mut globals = Variables::new();
            for arg in parsed.global_args() {
                let values = file.declare(&arg.arguments.value, &globals, &globals);
                globals.extend(values);
            }
            let mut stages = BTreeMap::from([("scratch".to_string(), Image::default())]);
            for stage in parsed.stages() {
                let base = words(&stage.from.image.value, &globals).concat();
                file.image = stages
                    .get(&base.to_lowercase())
                    .cloned()
                    .unwrap_or_else(|| {
                        file.bases.push(base.clone());
                        // The distroless and Chainguard images with this tag already set a user.
                        let user = if base.contains("nonroot") {
                            "65532"
                        } else {
                            ""
                        };
                        Image {
                            user: user.into(),
                            ..Image::default()
                        }
                    });
                file.run_stage(stage.instructions, &globals);
                if let Some((_, name)) = &stage.from.as_ {
                    stages.insert(name.value.to_lowercase(), file.image.clone());
                }
            }
            file
        }

        fn run_stage(&mut self, instructions: &[Instruction], globals: &Variables) {
            let mut args = Variables::new();
            let mut cmd_is_inherited = true;
            for instruction in instructions {
                let mut variables = args.clone();
                variables.extend(self.image.env.clone());
                match instruction {
                    Instruction::Arg(arg) => {
                        args.extend(self.declare(&arg.arguments.value, &variables, globals));
                    }
                    Instruction::Env(env) => self.set_env(&env.arguments.value, &variables),
                    Instruction::User(user) => {
                        self.image.user = words(&user.arguments.value, &variables).concat();
                    }
                    Instruction::Workdir(dir) => {
                        let dir = words(&dir.arguments.value, &variables).join(" ");
                        self.image.workdir = absolute(&self.image.workdir, &dir);
                    }
                    Instruction::Cmd(cmd) => {
                        self.image.cmd = arguments(&cmd.arguments);
                        cmd_is_inherited = false;
                    }
                    Instruction::Entrypoint(entrypoint) => {
                        self.image.entrypoint = arguments(&entrypoint.arguments);
                        if cmd_is_inherited {
                            self.image.cmd.clear();
                        }
                    }
                    Instruction::Copy(copy) => self.copy(&copy.options, &copy.src, &variables),
                    Instruction::Add(add) => self.copy(&add.options, &add.src, &variables),
                    Instruction::Run(run) => {
                        self.mounts_project |= run.options.iter().any(is_project_mount);
                    }
                    _ => {}
                }
            }
        }

        /// Evaluates an `ARG`. A name without a value takes the one from before the first `FROM`.
        fn declare(&mut self, text: &str, variables: &Variables, globals: &Variables) -> Variables {
            let mut values = Variables::new();
            for word in words(text, variables) {
                let (name, value) = word
                    .split_once('=')
                    .unwrap_or((&word, globals.get(&word).map_or("", String::as_str)));
                self.declared.push(name.into());
                values.insert(name.into(), value.into());
            }
            values
        }

        /// Evaluates `ENV a=1 b=2`, or the legacy form `ENV a 1`.
        fn set_env(&mut self, text: &str, variables: &Variables) {
            let mut pairs = words(text, variables);
            if let [name, value @ ..] = &pairs[..]
                && !name.contains('=')
            {
                pairs = vec![format!("{name}={}", value.join(" "))];
            }
            for pair in pairs {
                let (name, value) = pair.split_once('=').unwrap_or_else(|| {
                    panic!("an ENV in the Dockerfile isn't of the form name=value")
                });
                self.declared.push(name.into());
                self.image.env.insert(name.into(), value.into());
            }
        }

        fn copy(&mut self, flags: &[Flag], sources: &[Source], variables: &Variables) {
            if flags.iter().any(|flag| flag.name.value == "from") {
                return;
            }
            for source in sources {
                if let Source::Path(path) = source
                    && !path.value.contains("://")
                {
                    self.sources.push(words(&path.value, variables).join(" "));
                }
            }
        }
    }

    fn is_project_mount(flag: &Flag) -> bool {
        let options = flag.value.as_ref().map_or("", |value| &value.value);
        let is_bind = options.contains("type=bind") || !options.contains("type=");
        flag.name.value == "mount" && is_bind && !options.contains("from=")
    }

    /// Returns the program and its arguments. Docker runs the shell form with `/bin/sh -c`.
    fn arguments(command: &Command) -> Vec<String> {
        match command {
            Command::Exec(list) => list
                .value
                .iter()
                .map(|word| word.value.to_string())
                .collect(),
            Command::Shell(line) => vec!["/bin/sh".into(), "-c".into(), line.value.into()],
            _ => Vec::new(),
        }
    }

    /// Splits a line into words, removes their quotes and expands their variables.
    fn words(line: &str, variables: &Variables) -> Vec<String> {
        let (mut words, mut word, mut quote) = (Vec::new(), String::new(), None);
        let mut chars = line.chars();
        while let Some(c) = chars.next() {
            match (quote, c) {
                (Some(open), _) if open == c => quote = None,
                (Some('\''), _) => word.push(c),
                (None, '"' | '\'') => quote = Some(c),
                (None, _) if c.is_whitespace() => words.push(std::mem::take(&mut word)),
                (_, '\\') => word.extend(chars.next()),
                (_, '$') => {
                    let (value, rest) = expand(chars.as_str(), variables);
                    word += &value;
                    chars = rest.chars();
                }
                _ => word.push(c),
            }
        }
        words.push(word);
        words.retain(|word| !word.is_empty());
        words
    }

    /// Expands the `NAME`, `{NAME}` or `{NAME:-default}` after a `$`, and returns the rest too.
    fn expand<'t>(text: &'t str, variables: &Variables) -> (String, &'t str) {
        let braced = text.strip_prefix('{').and_then(|text| text.split_once('}'));
        let (reference, rest) = braced.unwrap_or_else(|| {
            let end = text.find(|c: char| !c.is_ascii_alphanumeric() && c != '_');
            text.split_at(end.unwrap_or(text.len()))
        });
        let (name, default) = reference.split_once('-').unwrap_or((reference, ""));
        let value = variables.get(name.trim_end_matches(':'));
        let value = value.filter(|value| !value.is_empty());
        (value.map_or(default, String::as_str).into(), rest)
    }

    /// Resolves a path in the container against a directory.
    pub fn absolute(dir: &str, path: &str) -> String {
        let start = if path.starts_with('/') { "" } else { dir };
        let mut parts = Vec::new();
        for part in start.split('/').chain(path.split('/')) {
            match part {
                "" | "." => {}
                ".." => drop(parts.pop()),
                _ => parts.push(part),
            }
        }
        format!("/{}", parts.join("/"))
    }

    pub fn is_pinned(image: &str) -> bool {
        // A colon before the last slash belongs to the registry's port.
        let name = image.rsplit('/').next().unwrap_or_default();
        let tag = name.split_once(':').map_or("", |(_, tag)| tag);
        !["", "latest"].contains(&tag)
    }

    /// Returns the files that a `.dockerignore` with these patterns lets through.
    pub fn not_excluded(patterns: &str, files: &[impl AsRef<str>]) -> Vec<String> {
        let mut context = Context::default();
        for file in files {
            context.add_data(file.as_ref(), 0);
        }
        context.write(".dockerignore", patterns, 0);
        let mut visible = context.visible();
        visible.retain(|path| files.iter().any(|file| file.as_ref() == path));
        visible
    }

    /// Returns whether the source of a `COPY` matches any of the files.
    pub fn matches_any(source: &str, files: &[String]) -> bool {
        // A source uses the same patterns as `.dockerignore`.
        let pattern = absolute("/", source);
        pattern == "/" || not_excluded(&pattern, files).len() < files.len()
    }
}

/// Validates the manifest, and follows the references between its objects.
mod kubernetes {
    use std::collections::BTreeMap;

    use blackbox::{Database, Value, json};
    use clustersim::Manifests;
    use k8s_openapi::ByteString;
    use k8s_openapi::api::apps::v1::StatefulSet;
    use k8s_openapi::api::core::v1::PersistentVolumeClaim;
    use serde::Deserialize;

    use super::docker::{Dockerfile, Image};
    use super::project;

    const PATH: &str = "k8s/conduit.yaml";

    /// Stands in for the value of a Secret that is created separately.
    const SUPPLIED_SECRET: &str = "a-secret-that-was-created-with-kubectl";

    /// Returns the variables that a Secret is assumed to have if it's created separately.
    fn secret_variables() -> &'static [&'static str] {
        if Database::is_provided() {
            &["TOKEN_SECRET", "DATABASE_URL"]
        } else {
            &["TOKEN_SECRET"]
        }
    }

    #[derive(Clone)]
    pub struct Variable {
        pub value: String,
        pub is_secret: bool,
    }

    pub struct Manifest {
        /// The objects in the workload's namespace.
        objects: Vec<Value>,
        /// The Deployment or StatefulSet.
        pub workload: Value,
        pub image: Image,
    }

    pub fn items(list: &Value) -> &[Value] {
        list.as_array().map_or(&[], Vec::as_slice)
    }

    pub fn text(value: &Value) -> &str {
        value.as_str().unwrap_or_default()
    }

    impl Manifest {
        pub fn read() -> Self {
            let mut objects = documents(&project::read(PATH));
            if let Err(why) = validate(&objects) {
                panic!("{PATH} is invalid: {why}");
            }
            let is_workload =
                |each: &&Value| matches!(text(&each["kind"]), "Deployment" | "StatefulSet");
            let workloads: Vec<&Value> = objects.iter().filter(is_workload).collect();
            let [workload] = workloads[..] else {
                panic!(
                    "{PATH} needs exactly one Deployment or StatefulSet, with `---` between objects"
                );
            };
            let workload = workload.clone();
            objects.retain(|each| namespace(each) == namespace(&workload));
            let manifest = Self {
                objects,
                workload,
                image: Dockerfile::read().image,
            };
            let containers = items(&manifest.pod()["containers"]);
            assert!(
                containers.len() == 1,
                "the pod must have exactly one container"
            );
            manifest
        }

        pub fn all(&self, kind: &str) -> impl Iterator<Item = &Value> {
            self.objects.iter().filter(move |each| each["kind"] == kind)
        }

        pub fn named(&self, kind: &str, name: &Value) -> Option<&Value> {
            self.objects
                .iter()
                .rfind(|each| each["kind"] == kind && each["metadata"]["name"] == *name)
        }

        pub fn pod(&self) -> &Value {
            &self.workload["spec"]["template"]["spec"]
        }

        pub fn container(&self) -> &Value {
            &self.pod()["containers"][0]
        }

        /// Returns a `securityContext` setting. The container's overrides the pod's.
        pub fn security(&self, key: &str) -> &Value {
            let own = &self.container()["securityContext"][key];
            if own.is_null() {
                &self.pod()["securityContext"][key]
            } else {
                own
            }
        }

        /// Returns the container's program and arguments.
        pub fn command(&self) -> Vec<String> {
            let list = |key| {
                items(&self.container()[key])
                    .iter()
                    .map(|word| text(word).into())
                    .collect()
            };
            let (command, args): (Vec<String>, Vec<String>) = (list("command"), list("args"));
            if !command.is_empty() {
                [command, args].concat()
            } else if !args.is_empty() {
                [&self.image.entrypoint[..], &args].concat()
            } else {
                [&self.image.entrypoint[..], &self.image.cmd].concat()
            }
        }

        /// Returns how long the `preStop` hook sleeps, with the `sleep` action or the `sleep` command.
        pub fn pre_stop_seconds(&self) -> u64 {
            let hook = &self.container()["lifecycle"]["preStop"];
            let command = items(&hook["exec"]["command"]).iter();
            let mut words = command.flat_map(|word| text(word).split([' ', ';']));
            let argument = words
                .find(|word| word.ends_with("sleep"))
                .and_then(|_| words.next());
            let seconds = argument.and_then(|word| word.trim_end_matches('s').parse().ok());
            hook["sleep"]["seconds"].as_u64().or(seconds).unwrap_or(0)
        }

        /// Resolves a port's number or name.
        pub fn port_number(&self, port: &Value) -> Option<u64> {
            let named = items(&self.container()["ports"])
                .iter()
                .find(|each| each["name"] == *port && is_tcp(each));
            port.as_u64().or_else(|| named?["containerPort"].as_u64())
        }

        /// Returns the value of a numeric variable, or the service's default.
        pub fn number(&self, name: &str, default: u64) -> u64 {
            self.setting(name).map_or(default, |value| {
                value
                    .parse()
                    .unwrap_or_else(|_| panic!("the container's {name} isn't a number"))
            })
        }

        pub fn setting(&self, name: &str) -> Option<String> {
            Some(self.environment().remove(name)?.value)
        }

        /// Returns the container's variables: `env` overrides `envFrom`, which overrides the image.
        pub fn environment(&self) -> BTreeMap<String, Variable> {
            let mut env = BTreeMap::new();
            for (name, value) in self.image.env.clone() {
                env.insert(
                    name,
                    Variable {
                        value,
                        is_secret: false,
                    },
                );
            }
            for source in items(&self.container()["envFrom"]) {
                let is_secret = source["configMapRef"].is_null();
                let data = if is_secret {
                    self.secret(&source["secretRef"], secret_variables())
                } else {
                    self.config_map(&source["configMapRef"])
                };
                for (key, value) in data {
                    env.insert(
                        format!("{}{key}", text(&source["prefix"])),
                        Variable { value, is_secret },
                    );
                }
            }
            for entry in items(&self.container()["env"]) {
                if let Some(variable) = self.variable(entry, &env) {
                    env.insert(text(&entry["name"]).into(), variable);
                }
            }
            env
        }

        /// Evaluates an entry of `env`. Returns `None` if only a cluster would know its value.
        fn variable(
            &self,
            entry: &Value,
            earlier: &BTreeMap<String, Variable>,
        ) -> Option<Variable> {
            let from = &entry["valueFrom"];
            if from.is_null() {
                let mut value = text(&entry["value"]).to_string();
                for (name, variable) in earlier {
                    value = value.replace(&format!("$({name})"), &variable.value);
                }
                return Some(Variable {
                    value,
                    is_secret: false,
                });
            }
            let is_secret = from["configMapKeyRef"].is_null();
            let reference = from.get(if is_secret {
                "secretKeyRef"
            } else {
                "configMapKeyRef"
            })?;
            let key = text(&reference["key"]);
            let value = if !is_secret {
                self.config_map(reference).remove(key)
            } else if secret_variables().contains(&text(&entry["name"]))
                || self.named("Secret", &reference["name"]).is_some()
            {
                self.secret(reference, &[key]).remove(key)
            } else {
                return None;
            };
            assert!(
                value.is_some() || reference["optional"] == true,
                "{} refers to a key that its ConfigMap or Secret doesn't have",
                text(&entry["name"])
            );
            Some(Variable {
                value: value?,
                is_secret,
            })
        }

        fn config_map(&self, reference: &Value) -> BTreeMap<String, String> {
            let found = self.named("ConfigMap", &reference["name"]);
            assert!(
                found.is_some() || reference["optional"] == true,
                "the container refers to a ConfigMap that isn't in {PATH}"
            );
            found.map(|map| strings(&map["data"])).unwrap_or_default()
        }

        /// Returns a Secret's data. One that isn't in the file is assumed to have only `keys`.
        fn secret(&self, reference: &Value, keys: &[&str]) -> BTreeMap<String, String> {
            let Some(secret) = self.named("Secret", &reference["name"]) else {
                let supply = |key: &&str| (key.to_string(), SUPPLIED_SECRET.into());
                return keys.iter().map(supply).collect();
            };
            let mut data = strings(&secret["data"]);
            for value in data.values_mut() {
                let bytes = ByteString::deserialize(json!(value)).unwrap_or_default();
                *value = String::from_utf8_lossy(&bytes.0).into();
            }
            data.extend(strings(&secret["stringData"]));
            data
        }
    }

    pub fn is_tcp(port: &Value) -> bool {
        matches!(text(&port["protocol"]), "" | "TCP")
    }

    pub fn strings(map: &Value) -> BTreeMap<String, String> {
        let entries = map.as_object().into_iter().flatten();
        entries
            .map(|(key, value)| (key.clone(), text(value).into()))
            .collect()
    }

    fn namespace(object: &Value) -> &str {
        object["metadata"]["namespace"]
            .as_str()
            .unwrap_or("default")
    }

    fn documents(yaml: &str) -> Vec<Value> {
        let mut objects = Vec::new();
        for document in yaml_serde::Deserializer::from_str(yaml) {
            let parsed = yaml_serde::Value::deserialize(document).and_then(|mut value| {
                value.apply_merge()?;
                Value::deserialize(value)
            });
            let mut object =
                parsed.unwrap_or_else(|error| panic!("{PATH} isn't valid YAML: {error}"));
            read_octal_modes(&mut object);
            if object["kind"] == "List" {
                objects.extend_from_slice(items(&object["items"]));
            } else if !object.is_null() {
                objects.push(object);
            }
        }
        objects
    }

    /// kubectl reads a file mode such as `0440` as an octal number, but YAML 1.2 makes it a string.
    fn read_octal_modes(value: &mut Value) {
        for item in value.as_array_mut().into_iter().flatten() {
            read_octal_modes(item);
        }
        for (key, field) in value.as_object_mut().into_iter().flatten() {
            match i64::from_str_radix(text(field), 8) {
                Ok(mode) if key == "defaultMode" || key == "mode" => *field = mode.into(),
                _ => read_octal_modes(field),
            }
        }
    }

    /// Checks the objects as the API server would. The simulator only knows Deployments in the
    /// default namespace, so the objects are converted to that form first.
    fn validate(objects: &[Value]) -> Result<(), String> {
        let mut converted = String::new();
        for object in objects {
            let mut object = match (text(&object["apiVersion"]), text(&object["kind"])) {
                ("v1", "Namespace") => continue,
                ("v1", "PersistentVolumeClaim") => {
                    strict::<PersistentVolumeClaim>(object)?;
                    validate_claim(object)?;
                    continue;
                }
                ("apps/v1", "StatefulSet") => {
                    strict::<StatefulSet>(object)?;
                    items(&object["spec"]["volumeClaimTemplates"])
                        .iter()
                        .try_for_each(validate_claim)?;
                    as_deployment(object)
                }
                _ => object.clone(),
            };
            if let Some(metadata) = object.get_mut("metadata").and_then(Value::as_object_mut) {
                metadata.remove("namespace");
            }
            converted += &format!("---\n{object}\n");
        }
        if converted.is_empty() {
            return Ok(());
        }
        let has_stateful_set = objects.iter().any(|each| each["kind"] == "StatefulSet");
        let kind = if has_stateful_set {
            "The StatefulSet"
        } else {
            "The Deployment"
        };
        Manifests::apply(&converted)
            .map(drop)
            .map_err(|why| why.replace("The Deployment", kind))
    }

    fn strict<'v, T: Deserialize<'v>>(object: &'v Value) -> Result<(), String> {
        let mut unknown = None;
        let decoded: Result<T, _> = serde_ignored::deserialize(object, |path| {
            unknown = Some(format!(
                "unknown field {}",
                path.to_string().replace("?.", "")
            ));
        });
        match decoded.err().map(|error| error.to_string()).or(unknown) {
            Some(why) => Err(format!("{}: {why}", text(&object["kind"]))),
            None => Ok(()),
        }
    }

    fn validate_claim(claim: &Value) -> Result<(), String> {
        let spec = &claim["spec"];
        if items(&spec["accessModes"]).is_empty()
            || spec["resources"]["requests"]["storage"].is_null()
        {
            return Err("a claim needs `accessModes` and `resources.requests.storage`".into());
        }
        Ok(())
    }

    fn as_deployment(set: &Value) -> Value {
        let spec = &set["spec"];
        let mut template = spec["template"].clone();
        let mut volumes = items(&template["spec"]["volumes"]).to_vec();
        for claim in items(&spec["volumeClaimTemplates"]) {
            volumes.retain(|volume| volume["name"] != claim["metadata"]["name"]);
            volumes.push(json!({"name": claim["metadata"]["name"]}));
        }
        template["spec"]["volumes"] = volumes.into();
        json!({
            "apiVersion": "apps/v1",
            "kind": "Deployment",
            "metadata": set["metadata"],
            "spec": {"selector": spec["selector"], "template": template},
        })
    }
}
