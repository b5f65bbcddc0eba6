//! Simulates Gunicorn. A setting comes from the command line, from `GUNICORN_CMD_ARGS` or from the
//! configuration file, in that order.

use shellsim::among;
use sim_common::{limitation, note};

use super::environment::Environment;
use super::expression::Scope;
use super::shop;
use crate::commands::options::Syntax;
use crate::commands::{Args, probes};
use crate::error::{Result, refused, unsupported};
use crate::shell::Shell;
use crate::shell::expand::{self, Vars};

/// The options of the version in the project's requirements.txt.
pub(super) const SYNTAX: Syntax = Syntax {
    command: "gunicorn",
    valued: "-c --config -b --bind --backlog -w --workers -k --worker-class --threads \
        --worker-connections --max-requests --max-requests-jitter -t --timeout --graceful-timeout \
        --keep-alive --limit-request-line --limit-request-fields --limit-request-field_size \
        --reload-engine --reload-extra-file --chdir -e --env -p --pid --worker-tmp-dir -u --user -g \
        --group -m --umask --forwarded-allow-ips --access-logfile --access-logformat \
        --error-logfile --log-file --log-level --logger-class --log-config --log-config-json \
        --log-syslog-to --log-syslog-prefix --log-syslog-facility --statsd-host --dogstatsd-tags \
        --statsd-prefix -n --name --pythonpath --paste --paster --proxy-protocol --proxy-allow-from \
        --protocol --uwsgi-allow-from --keyfile --certfile --ssl-version --cert-reqs --ca-certs \
        --ciphers --http-protocols --http2-cleartext --http2-max-concurrent-streams \
        --http2-initial-window-size --http2-max-frame-size --http2-max-header-list-size \
        --paste-global --forwarder-headers --header-map --asgi-loop --asgi-lifespan \
        --asgi-disconnect-grace-period --websocket-max-message-size --http-parser --root-path \
        --dirty-app --dirty-workers --dirty-timeout --dirty-threads --dirty-graceful-timeout \
        --control-socket --control-socket-mode",
    plain: "--reload --spew --check-config --print-config --preload --no-sendfile --reuse-port -D \
        --daemon --initgroups --disable-redirect-access-to-syslog --capture-output --log-syslog -R \
        --enable-stdio-inheritance --enable-backlog-metric --suppress-ragged-eofs \
        --do-handshake-on-connect --permit-obsolete-folding --strip-header-spaces \
        --permit-unconventional-http-method --permit-unconventional-http-version \
        --casefold-http-method --no-control-socket",
    advice: "`gunicorn --bind 0.0.0.0:8080 shop:app` starts the shop",
};

const NUMBERS: &str = "-w --workers --threads -t --timeout --graceful-timeout --keep-alive";
const OUTPUT_FILES: &str = "--access-logfile --error-logfile --log-file -p --pid";
const SIMULATED: &str = "-b --bind -c --config --chdir --pythonpath -k --worker-class -D --daemon \
    --check-config --print-config";

struct Settings<'a> {
    from_command: Args<'a>,
    from_env: Args<'a>,
    from_file: Scope<'a>,
}

impl Settings<'_> {
    /// Returns the values of the setting that has these options, and this name in the file.
    fn values(&self, options: &str, name: &str) -> Result<Vec<String>> {
        let mut sources = [&self.from_command, &self.from_env].into_iter();
        if let Some(args) = sources.find(|args| args.has(options)) {
            return Ok(args.values(options).into_iter().map(String::from).collect());
        }

        match self.from_file.get(name) {
            Some(values) => Ok(values.to_vec()),
            None if self.from_file.has(name) => unsupported(
                format!("computing `{name}` in Gunicorn's configuration file"),
                &format!("Assign a plain value to `{name}`, outside of any block."),
            ),
            None => Ok(Vec::new()),
        }
    }

    fn value(&self, options: &str, name: &str) -> Result<Option<String>> {
        Ok(self.values(options, name)?.pop())
    }
}

pub(super) fn run(shell: &mut Shell, python: &Environment, words: &[&str]) -> Result<String> {
    python.import(shell, "gunicorn")?;

    let env = shell.vars.clone();
    let extra = extra_words(shell)?;
    let from_env = parse(shell, &Vec::from_iter(extra.iter().map(String::as_str)))?;
    let from_command = parse(shell, words)?;

    let either = |options| from_command.value(options).or(from_env.value(options));
    let file = configuration_file(shell, python, either("-c --config"))?;
    let settings = Settings {
        from_file: Scope::read(&file, &env),
        from_command,
        from_env,
    };

    check_worker_class(shell, python, &settings)?;
    let only_checks = settings.from_command.has("--check-config --print-config");
    if !only_checks {
        check_address(shell, &settings)?;
    }
    let daemon = settings.value("-D --daemon", "daemon")?;
    if daemon.is_some_and(|value| value != "False") {
        return refused(
            "gunicorn runs as a daemon, so its first process exits and the container stops",
        );
    }

    let source = application(shell, python, &settings)?;
    let program = shop::load(shell, python, source)?;
    if only_checks {
        return Ok(String::new());
    }
    probes::shop(shell, program, &[])
}

/// Returns the words of `GUNICORN_CMD_ARGS`, without their quotes.
pub(super) fn extra_words(shell: &Shell) -> Result<Vec<String>> {
    let words = expand::split(shell.var("GUNICORN_CMD_ARGS"))?;
    let unquote = |word| expand::expand(word, &Vars::new());
    words.into_iter().map(unquote).collect()
}

fn parse<'a>(shell: &Shell, words: &[&'a str]) -> Result<Args<'a>> {
    let args = SYNTAX.parse(words)?;
    args.note_other_options("gunicorn", &format!("{SIMULATED} {OUTPUT_FILES}"));

    let numbers = args.values(NUMBERS);
    if let Some(value) = numbers.iter().find(|it| it.trim().parse::<u32>().is_err()) {
        return refused(format!("gunicorn: invalid int value: {value:?}"));
    }
    for file in args.values(OUTPUT_FILES) {
        if file != "-" && !file.starts_with("/dev/") && !file.starts_with("/proc/") {
            shell.may_write(&shell.path(file))?;
        }
    }
    Ok(args)
}

/// Returns the code of the configuration file, which is empty if there is none.
fn configuration_file(shell: &Shell, python: &Environment, named: Option<&str>) -> Result<String> {
    let code = match named.map(|name| (name, name.strip_prefix("python:"))) {
        None => shell
            .readable_text("gunicorn.conf.py")
            .unwrap_or_default()
            .into(),
        Some((_, Some(module))) => shop::source(shell, python, module)?,
        Some(("/dev/null", _)) => String::new(),
        Some((name, None)) => match shell.readable_text(name.trim_start_matches("file:")) {
            Some(code) => code.into(),
            None => return refused(format!("gunicorn: '{name}' doesn't exist")),
        },
    };

    if code.contains("import *") {
        limitation::unmodeled(
            "`import *` in Gunicorn's configuration file",
            "Assign the settings in that file itself.",
        );
    }
    if !code.is_empty() {
        note::ignored(
            "everything in Gunicorn's configuration file except `bind`, `chdir`, `daemon`, \
             `pythonpath`, `worker_class` and `wsgi_app`"
                .into(),
        );
    }
    Ok(code)
}

/// Checks that a worker class from another package can be imported.
fn check_worker_class(shell: &Shell, python: &Environment, settings: &Settings) -> Result {
    let Some(class) = settings.value("-k --worker-class", "worker_class")? else {
        return Ok(());
    };
    let package = class.split(['.', '_']).next().unwrap_or_default();
    if !among(package, "sync gthread gunicorn") {
        python.import(shell, package)?;
        note::ignored(format!("whether the worker class `{class}` suits the shop"));
    }
    Ok(())
}

fn check_address(shell: &Shell, settings: &Settings) -> Result {
    let mut addresses = settings.values("-b --bind", "bind")?;
    if addresses.is_empty() {
        addresses.push(match shell.vars.get("PORT") {
            Some(port) => format!("0.0.0.0:{port}"),
            None => "127.0.0.1:8000".into(),
        });
    }

    let is_reachable = |address: &String| {
        let address = address.trim().trim_start_matches("tcp://");
        among(address, "0.0.0.0:8080 0:8080 :8080 [::]:8080")
    };
    if !addresses.iter().any(is_reachable) {
        return refused(format!(
            "gunicorn binds to {}, so requests to the container's port 8080 don't reach it",
            addresses.join(" and ")
        ));
    }
    Ok(())
}

/// Returns the source code of the module that Gunicorn serves.
fn application(shell: &mut Shell, python: &Environment, settings: &Settings) -> Result<String> {
    let names = match &settings.from_command.operands[..] {
        [] => settings.values("", "wsgi_app")?,
        operands => operands.iter().map(|name| name.to_string()).collect(),
    };
    let module = match &names[..] {
        [name] => name.split_once(':'),
        _ => None,
    };
    let wrong_name = || {
        refused(format!(
            "gunicorn: expected the application shop:app, got {names:?}"
        ))
    };
    let Some((module, variable)) = module else {
        return wrong_name();
    };

    if let Some(dir) = settings.value("--chdir", "chdir")? {
        shell.dir = shell.path(&dir);
    }
    if let Some(dirs) = settings.value("--pythonpath", "pythonpath")? {
        let dirs = format!("{}:{}", dirs.replace(',', ":"), shell.var("PYTHONPATH"));
        shell.vars.insert("PYTHONPATH".into(), dirs);
    }

    match shop::source(shell, python, module) {
        Ok(source) if !shop::is_shop(&source) => unsupported(
            format!("serving the module `{module}`"),
            "Serve `shop:app` directly.",
        ),
        Ok(_) if variable != "app" => wrong_name(),
        Err(_) if module != "shop" => wrong_name(),
        found => found,
    }
}
