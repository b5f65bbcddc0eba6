//! Simulates the `shop` binary and the HTTP and TCP clients that health checks use.

use shellsim::among;

use super::Args;
use super::postgres_clients::Server;
use crate::error::{Result, refused, unsupported};
use crate::filesystem::Program;
use crate::image::Started;
use crate::shell::Shell;

/// The server that is listening in the container.
#[derive(Clone, PartialEq)]
pub(crate) enum Serving {
    Nothing,
    Shop,
    Postgres(Server),
}

pub(crate) const LOCAL: [&str; 3] = ["localhost", "127.0.0.1", "0.0.0.0"];

/// The container's address on its network.
pub(crate) const CONTAINER_ADDRESS: &str = "172.18.0.2";

/// Alpine's build of BusyBox wget. It tries only a hostname's first address, which is ::1 for
/// `localhost`, whereas curl and GNU Wget try each address in turn.
pub(crate) const ALPINE_WGET: &str = "busybox wget";

pub(crate) fn shop(shell: &mut Shell, program: Program, args: &[&str]) -> Result<String> {
    match args {
        [] if shell.serving == Serving::Shop => refused(
            "a second instance of shop starts and fails because port 8080 is already in use",
        ),
        [] => {
            shell.events.started = Some(Started {
                program,
                gets_signals: shell.waiting_shells == 0,
            });
            Ok(String::new())
        }
        ["--check", ..] => http(shell, "shop --check", &["127.0.0.1:8080/healthz"]),
        // Go's `flag` package accepts one dash too.
        ["-check", ..] if program.is_go() => shop(shell, program, &["--check"]),
        [other, ..] => refused(format!("shop: unknown argument {other}")),
    }
}

pub(super) fn http(shell: &mut Shell, name: &str, args: &[&str]) -> Result<String> {
    let urls = args.iter().map(|arg| arg.trim_start_matches("http://"));
    let mut local = urls.filter_map(|url| {
        let mut hosts = LOCAL.into_iter().chain([CONTAINER_ADDRESS]);
        hosts.find_map(|host| Some((host, url.strip_prefix(host)?)))
    });
    let Some((host, rest)) = local.next() else {
        return unsupported(
            format!("the request made by `{name} {}`", args.join(" ")),
            "Nothing can be downloaded, so start from your language's image and install programs \
             with apt-get, apk or pip. Send health checks to 127.0.0.1.",
        );
    };
    let (port, path) = rest.split_once('/').unwrap_or((rest, ""));
    if name == ALPINE_WGET && host == "localhost" {
        return refused(format!(
            "wget: can't connect to remote host: Connection refused. Alpine's wget resolves \
             localhost to [::1]{port}, but shop listens only on IPv4, so use 127.0.0.1"
        ));
    }
    if port != ":8080" || shell.serving != Serving::Shop {
        return refused(format!("{name}: {host}{port}: connection refused"));
    }
    if name.ends_with("wget") && !Args::new(args, "-O").has("-O --output-document --spider") {
        shell.write_text("index.html", "", false)?;
    }
    shell.events.asked_for_health |= path == "healthz";
    let options = Args::new(args, "-o --output -w --write-out");
    let is_saved = name == "curl" && options.value("-o --output").is_some_and(|file| file != "-");
    let status = if among(path, "healthz readyz") {
        "200"
    } else {
        "404"
    };
    let trailer = options.value("-w --write-out").unwrap_or_default();
    let trailer = trailer.replace("%{http_code}", status).replace("\\n", "\n");
    Ok(if is_saved {
        trailer
    } else {
        format!("ok\n{trailer}")
    })
}

/// Simulates `nc -z`, which only opens a TCP connection.
pub(super) fn connect(shell: &mut Shell, host: &str, port: &str) -> Result<String> {
    match &shell.serving {
        Serving::Postgres(server) if server.listens_on(host, port) => Ok(String::new()),
        _ if port == "5432" => refused(format!("nc: {host}:{port}: connection refused")),
        _ => http(shell, "nc", &[&format!("{host}:{port}")]),
    }
}
