//! Simulates `pg_isready` and `psql`.

use std::collections::BTreeMap;

use shellsim::among;
use sim_common::note;

use super::Args;
use super::options::Syntax;
use super::probes::{LOCAL, Serving};
use crate::error::{Result, refused, unsupported};
use crate::shell::Shell;

const PG_ISREADY: Syntax = Syntax {
    command: "pg_isready",
    valued: "-d --dbname -h --host -p --port -t --timeout -U --username",
    plain: "-q --quiet",
    advice: "Its options are -h, -p, -U, -d, -t and -q",
};

const PSQL: Syntax = Syntax {
    command: "psql",
    valued: "-c --command -d --dbname -f --file -F --field-separator -h --host -L --log-file -o \
        --output -p --port -P --pset -R --record-separator -T --table-attr -U --username -v --set \
        --variable",
    plain: "-1 --single-transaction -a --echo-all -A --no-align -b --echo-errors --csv -e \
        --echo-queries -E --echo-hidden -H --html -l --list -n --no-readline -q --quiet -S \
        --single-line -t --tuples-only -w --no-password -W --password -x --expanded -X --no-psqlrc \
        -s --single-step -z --field-separator-zero -0 --record-separator-zero",
    advice: "Connect with -h, -p, -U and -d, and pass a query with -c",
};

const SIMULATED: &str = "-c --command -d --dbname -h --host -p --port -U --username -q --quiet \
    -l --list -w --no-password -A --no-align -t --tuples-only";

/// A PostgreSQL server in the same container. It always listens on its Unix socket.
#[derive(Clone, PartialEq)]
pub(crate) struct Server {
    /// The hostnames at which it accepts TCP connections.
    pub hosts: Vec<String>,
    pub user: String,
    pub database: String,
    /// The password that it requires from other addresses than the loopback address.
    pub password: Option<String>,
    /// Whether it doesn't require the password from the loopback address.
    pub trusts_loopback: bool,
}

impl Server {
    pub fn listens_on(&self, host: &str, port: &str) -> bool {
        port == "5432" && (is_socket(host) || self.hosts.iter().any(|each| each == host))
    }
}

fn is_socket(host: &str) -> bool {
    host.is_empty() || host.starts_with('/')
}

/// libpq's connection parameters, such as `host` and `dbname`.
type Parameters = BTreeMap<String, String>;

pub(super) fn run(shell: &mut Shell, name: &str, words: &[&str]) -> Result<String> {
    let syntax = if name == "psql" { PSQL } else { PG_ISREADY };
    let args = syntax.parse(words)?;
    args.note_other_options(name, SIMULATED);

    if let Some(option) = words.last().filter(|last| among(last, syntax.valued)) {
        return refused(format!(
            "{name}: option {option} requires an argument. Is a variable empty?"
        ));
    }
    if let ("pg_isready", [extra, ..]) = (name, &args.operands[..]) {
        return refused(format!(
            "{name}: too many command-line arguments (first is {extra:?}). Is a variable empty?"
        ));
    }

    let parameters = parameters(shell, &args);
    let host = parameters.get("host").map_or("", String::as_str);
    let port = parameters.get("port").map_or("5432", String::as_str);
    let server = match &shell.serving {
        Serving::Postgres(server) if server.listens_on(host, port) => server,
        _ => return refused(format!("{name}: {host}:{port} - no response")),
    };

    // pg_isready doesn't log in.
    if name == "pg_isready" {
        return Ok(format!("{host}:{port} - accepting connections\n"));
    }
    log_in(shell, server, &parameters, &args)?;
    Ok(query(shell, &args))
}

/// Combines the environment, the options and a connection string, in increasing order of priority.
fn parameters(shell: &Shell, args: &Args) -> Parameters {
    let operand = |at: usize| args.operands.get(at).copied();
    let database = args.value("-d --dbname").or(operand(0));
    let connection_string = database.filter(|text| text.contains('=') || text.contains("://"));

    let sources = [
        ("host", args.value("-h --host"), "PGHOST"),
        ("port", args.value("-p --port"), "PGPORT"),
        ("user", args.value("-U --username").or(operand(1)), "PGUSER"),
        (
            "dbname",
            if connection_string.is_none() {
                database
            } else {
                None
            },
            "PGDATABASE",
        ),
        ("password", None, "PGPASSWORD"),
    ];
    let pairs = sources
        .map(|(name, option, variable)| (name, option.unwrap_or(shell.var(variable))))
        .into_iter()
        .chain(connection_string.into_iter().flat_map(parse));

    let given = pairs.filter(|(_, value)| !value.is_empty());
    given
        .map(|(name, value)| (name.into(), value.into()))
        .collect()
}

/// Parses `host=db user=app` or `postgres://app:password@db:5432/shop?sslmode=disable`.
fn parse(text: &str) -> Vec<(&str, &str)> {
    let Some((_, url)) = text.split_once("://") else {
        let pairs = text.split_whitespace().filter_map(|it| it.split_once('='));
        return pairs
            .map(|(name, value)| (name, value.trim_matches('\'')))
            .collect();
    };

    let (url, query) = url.split_once('?').unwrap_or((url, ""));
    let (login, url) = url.rsplit_once('@').unwrap_or(("", url));
    let (user, password) = login.split_once(':').unwrap_or((login, ""));
    let (address, database) = url.split_once('/').unwrap_or((url, ""));
    let (host, port) = address.rsplit_once(':').unwrap_or((address, ""));

    let mut pairs = vec![
        ("user", user),
        ("password", password),
        ("host", host.trim_matches(['[', ']'])),
        ("port", port),
        ("dbname", database),
    ];
    pairs.extend(query.split('&').filter_map(|it| it.split_once('=')));
    pairs
}

fn log_in(shell: &Shell, server: &Server, parameters: &Parameters, args: &Args) -> Result {
    let get = |name: &str| parameters.get(name).map(String::as_str);
    let own_name = if shell.user.uid == 0 {
        "root"
    } else {
        "postgres"
    };
    let user = get("user").unwrap_or(own_name);
    if user != server.user {
        return refused(format!("psql: the only role is {:?}", server.user));
    }

    let host = get("host").unwrap_or_default();
    let is_loopback = LOCAL.contains(&host) || host == "::1";
    let is_trusted = is_socket(host) || is_loopback && server.trusts_loopback;
    match (&server.password, get("password")) {
        (None, _) => {}
        _ if is_trusted => {}
        (Some(expected), Some(given)) if expected == given => {}
        (_, Some(_)) => {
            return refused(format!(
                "psql: password authentication failed for user {user:?}"
            ));
        }
        _ if !shell.var("PGPASSFILE").is_empty() => {
            return unsupported("PGPASSFILE", "Set PGPASSWORD instead.");
        }
        _ => {
            return refused(format!(
                "psql: no password supplied, but the server requires one for connections to \
                 {host}. Set PGPASSWORD, or use pg_isready, which doesn't log in"
            ));
        }
    }

    let default = if args.has("-l --list") {
        "postgres"
    } else {
        user
    };
    let database = get("dbname").unwrap_or(default);
    if database != server.database && !among(database, "postgres template1") {
        return refused(format!(
            "psql: database {database:?} does not exist. Pass `-d {}`",
            server.database
        ));
    }
    Ok(())
}

/// Returns the result of a query such as `SELECT 1`. Any other query succeeds without output.
fn query(shell: &mut Shell, args: &Args) -> String {
    let query = args.value("-c --command").unwrap_or(&shell.input);
    let query = query.trim().trim_end_matches(';').to_string();

    let lowercase = query.to_lowercase();
    let selected = lowercase.strip_prefix("select ").map(str::trim);
    if let Some(number) = selected.filter(|text| text.parse::<u32>().is_ok()) {
        if args.has("-t --tuples-only") {
            let padding = if args.has("-A --no-align") { "" } else { " " };
            return format!("{padding}{number}\n");
        }
        return format!(" ?column?\n----------\n {number}\n(1 row)\n");
    }

    if !query.is_empty() {
        note::ignored(format!("the query `{query}` and assumes that it succeeds"));
    }
    shell.events.skipped_query = true;
    String::new()
}
