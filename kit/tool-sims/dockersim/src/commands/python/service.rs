//! Starts a learner's Python service: as a script, as a module, or with Gunicorn or Uvicorn.

use shellsim::among;

use super::environment::Environment;
use super::expression::Scope;
use super::gunicorn;
use super::imports::Importer;
use crate::commands::Args;
use crate::commands::options::Syntax;
use crate::error::{Result, refused, unsupported};
use crate::filesystem::{Linking, Program};
use crate::image::Started;
use crate::path;
use crate::project::programs::may_come_from_pip;
use crate::project::{Phase, Project};
use crate::shell::Shell;

/// Code without any of these calls can't start a server.
const STARTING_CALLS: [&str; 7] = [
    "run(",
    "run_",
    "serve(",
    "serve_",
    "start(",
    "os.exec",
    "execute_from_command_line",
];

/// The calls that are known to start one.
const SERVERS: [&str; 4] = ["uvicorn.", "app.run(", "app().run(", "serve_forever("];

const GUNICORN_CONFIG: &str = "gunicorn.conf.py";

pub(super) fn run_file(
    shell: &mut Shell,
    python: &Environment,
    project: &Project,
    file: &str,
) -> Result {
    project.expect_container(file)?;

    let dir = path::parent(&shell.path(file));
    let source = shell.readable_text(file).unwrap_or_default();
    let mut importer = Importer::new(shell, python, project, vec![dir]);
    importer.run(source, "")?;

    if starts_server(&importer, file)? {
        started(shell, source.to_string());
    }
    Ok(())
}

pub(super) fn run_module(
    shell: &mut Shell,
    python: &Environment,
    project: &Project,
    name: &str,
    words: &[&str],
) -> Result {
    project.expect_container(name)?;

    let source = match name {
        "gunicorn" => Some(run_gunicorn(shell, python, project, words)?),
        "uvicorn" => Some(run_uvicorn(shell, python, project, words)?),
        _ => run_own_module(shell, python, project, name)?,
    };
    if let Some(source) = source {
        started(shell, source);
    }
    Ok(())
}

fn started(shell: &mut Shell, source: String) {
    let program = Program {
        source,
        lock: None,
        release: true,
        linking: Linking::Static,
    };
    shell.events.started = Some(Started {
        program,
        gets_signals: shell.waiting_shells == 0,
    });
}

fn starts_server(importer: &Importer, name: &str) -> Result<bool> {
    let has_any = |calls: &[&str]| {
        let mut sources = importer.sources.iter();
        sources.any(|source| calls.iter().any(|call| source.contains(call)))
    };

    if has_any(&STARTING_CALLS) && !has_any(&SERVERS) {
        return unsupported(format!("finding out whether `{name}` starts a server"), "");
    }
    Ok(has_any(&SERVERS))
}

/// Returns the module's code if it starts a server.
fn run_own_module(
    shell: &Shell,
    python: &Environment,
    project: &Project,
    name: &str,
) -> Result<Option<String>> {
    let mut importer = Importer::new(shell, python, project, vec![shell.dir.clone()]);
    let main = format!("{name}.__main__");
    let name = importer.find(&main).map_or(name, |_| &main);
    if importer.find(name).is_none() && may_come_from_pip(shell, name) {
        return unsupported(format!("running `{name}`"), "");
    }

    let source = importer.require(name)?;
    Ok(starts_server(&importer, name)?.then(|| source.into()))
}

/// Returns the code of the module that Gunicorn serves.
fn run_gunicorn(
    shell: &Shell,
    python: &Environment,
    project: &Project,
    words: &[&str],
) -> Result<String> {
    python.import(shell, "gunicorn")?;

    let extra = gunicorn::extra_words(shell)?;
    let words = Vec::from_iter(
        extra
            .iter()
            .map(String::as_str)
            .chain(words.iter().copied()),
    );
    let syntax = Syntax {
        advice: "Check its spelling",
        ..gunicorn::SYNTAX
    };
    let args = syntax.parse(&words)?;
    if args.has("-D --daemon") {
        return refused("gunicorn runs as a daemon, so its first process exits");
    }

    let config = gunicorn_config(shell, &args)?;
    let settings = Scope::read(config, &shell.vars);
    if args.has("--chdir --pythonpath") || settings.has("chdir") || settings.has("pythonpath") {
        return unsupported("Gunicorn's `chdir` and `pythonpath`", "");
    }

    let mut importer = Importer::new(shell, python, project, vec![shell.dir.clone()]);
    importer.run(config, "")?;
    let configured = settings.get("wsgi_app").and_then(<[String]>::first);
    let application = match args
        .operands
        .first()
        .copied()
        .or(configured.map(String::as_str))
    {
        Some(application) => application,
        None if config.contains("wsgi_app") || config.contains("import *") => {
            return unsupported("computing Gunicorn's `wsgi_app`", "");
        }
        None => {
            return refused(format!(
                "gunicorn: No application module specified, in the command or in {}",
                shell.path(GUNICORN_CONFIG)
            ));
        }
    };
    let source = load_application(&mut importer, application)?;
    if let Some((_, name)) = application.split_once(':')
        && source.contains(&format!("\ndef {name}()"))
    {
        return refused(format!(
            "gunicorn: `{name}` is a function that creates the application, so write `{name}()`"
        ));
    }

    let mut addresses = args.values("-b --bind");
    let default = shell.vars.get("PORT").map(|port| format!("0.0.0.0:{port}"));
    if addresses.is_empty() {
        match settings.get("bind") {
            Some(values) => addresses.extend(values.iter().map(String::as_str)),
            // The service's own settings decide, and the tests run the service with those.
            None if config.contains("bind") || config.contains("import *") => {}
            None => addresses.push(default.as_deref().unwrap_or("127.0.0.1:8000")),
        }
    }
    check_addresses(project, "gunicorn", &addresses)?;

    let own_config = project.files.text(&path::join("/", GUNICORN_CONFIG));
    if config.is_empty() && own_config.is_some_and(|it| it.contains("\ndef ")) {
        let what = format!("finding out whether the service needs the hooks in {GUNICORN_CONFIG}");
        return unsupported(what, "");
    }
    Ok(source)
}

/// Returns the code of the configuration file, which is empty if there is none.
fn gunicorn_config<'a>(shell: &'a Shell, args: &Args) -> Result<&'a str> {
    match args.value("-c --config") {
        None => Ok(shell.readable_text(GUNICORN_CONFIG).unwrap_or_default()),
        Some(name) if name.contains(':') || name == "/dev/null" => {
            unsupported(format!("Gunicorn's configuration in `{name}`"), "")
        }
        Some(name) => match shell.readable_text(name) {
            Some(code) => Ok(code),
            None => refused(format!("gunicorn: '{name}' doesn't exist")),
        },
    }
}

/// Returns the code of the module that Uvicorn serves.
fn run_uvicorn(
    shell: &Shell,
    python: &Environment,
    project: &Project,
    words: &[&str],
) -> Result<String> {
    python.import(shell, "uvicorn")?;

    let args = Args::new(words, "--app-dir --host --port --forwarded-allow-ips");
    let option = |name: &str, default| {
        let variable = format!("UVICORN_{}", name.to_uppercase().replace('-', "_"));
        let from_env = shell.vars.get(&variable).map(String::as_str);
        args.value(&format!("--{name}"))
            .or(from_env)
            .unwrap_or(default)
    };
    let named = args.operands.iter().copied().find(|it| it.contains(':'));
    let application = named.unwrap_or(option("app", ""));
    if application.is_empty() {
        return refused("uvicorn: expected an application in the form module:attribute");
    }

    let dirs = vec![shell.path(option("app-dir", "."))];
    let mut importer = Importer::new(shell, python, project, dirs);
    let source = load_application(&mut importer, application)?;

    let address = format!("{}:{}", option("host", "127.0.0.1"), option("port", "8000"));
    check_addresses(project, "uvicorn", &[&address])?;
    Ok(source)
}

/// Imports an application such as `conduit.app:create_app()`, and returns its module's code.
fn load_application(importer: &mut Importer, application: &str) -> Result<String> {
    let (module, expression) = application
        .split_once(':')
        .unwrap_or((application, "application"));
    let attribute = expression.split(['(', '.']).next().unwrap_or_default();
    let source = importer.require(module)?;

    if !may_define(source, attribute) {
        return refused(format!(
            "the module '{module}' has no attribute '{attribute}'"
        ));
    }
    Ok(source.into())
}

/// Returns whether `name` appears outside the bodies of the module's functions.
fn may_define(source: &str, name: &str) -> bool {
    let mut is_in_function = false;
    for line in source.lines().filter_map(|line| line.split('#').next()) {
        let is_top_level = line.starts_with(|it: char| it.is_alphabetic() || it == '_');
        if is_top_level {
            is_in_function = line.starts_with("def ") || line.starts_with("async def ");
        }

        let mut words = line.split(|it: char| !it.is_alphanumeric() && it != '_');
        if (is_top_level || !is_in_function) && words.any(|word| word == name) {
            return true;
        }
    }
    ["import *", "global ", "__getattr__"]
        .iter()
        .any(|it| source.contains(it))
}

/// Checks that one of a server's addresses is the container's port, if that is known.
fn check_addresses(project: &Project, server: &str, addresses: &[&str]) -> Result {
    let Phase::Start { port: Some(port) } = project.phase else {
        return Ok(());
    };

    let is_reachable = |address: &&str| {
        let address = address.trim_start_matches("tcp://");
        let (host, own_port) = address.rsplit_once(':').unwrap_or((address, "8000"));
        (host.is_empty() || among(host, "0.0.0.0 0 :: [::]")) && own_port == port.to_string()
    };
    // Kubernetes replaces a reference such as `$(PORT)`.
    let has_variable = addresses.iter().any(|address| address.contains("$("));
    if addresses.is_empty() || has_variable || addresses.iter().any(is_reachable) {
        return Ok(());
    }
    refused(format!(
        "{server} binds to {}, so requests to the container's port {port} don't reach it",
        addresses.join(" and ")
    ))
}
