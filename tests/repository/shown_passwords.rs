//! No command that we show has a server's password in its arguments, which other users can read.

use std::collections::BTreeSet;
use std::fs;

use crate::{FINISHED_PROJECTS, course_files, files, root};

/// The programs that a learner might give a server's credentials.
const PROGRAMS: &str = "curl docker env etcdctl kubectl pg_basebackup pg_dump pg_restore pgbench \
    podman psql rabbitmqadmin rabbitmqctl redis-benchmark redis-cli redis-server valkey-cli";

/// The endings of the variables that hold a password, alone or in a URL.
const VARIABLES: &str = "AMQP_URL DATABASE_URL KUBERNETES_URL PASSWORD POSTGRES_URL RABBITMQ_URL \
    REDISCLI_AUTH REDIS_URL REPLICA_URL SECRET";

const PASSWORD_OPTIONS: &str = "--masterauth --pass --password --requirepass --token";

/// Returns the first argument in `line` that would reveal a password.
fn revealing_argument(line: &str) -> Option<&str> {
    line.split(['`', '|', ';']).find_map(|command| {
        let words = command.split_whitespace();
        let words = words.map(|word| word.trim_matches(['"', '\'', ',']));
        let mut words = words.skip_while(|word| !is_in(PROGRAMS, without_opening(word)));

        let program = without_opening(words.next()?);
        let mut previous = program;
        for argument in words {
            if reveals_password(program, previous, argument) {
                return Some(argument);
            }
            previous = argument;
        }
        None
    })
}

/// Removes the code before a command, such as `$(` or `println!("`.
fn without_opening(word: &str) -> &str {
    word.rsplit(['(', '"']).next().unwrap_or(word)
}

fn reveals_password(program: &str, previous: &str, argument: &str) -> bool {
    let option = argument.split('=').next().unwrap_or(argument);
    let is_expanded = argument.contains('$');
    let names_secret = VARIABLES.split(' ').any(|name| argument.contains(name));

    let is_redis_client = ["redis-benchmark", "redis-cli", "valkey-cli"].contains(&program);
    // In a format string, this is the URL that the tests connect to.
    let is_url = ["{}", "{url}", "URL"].contains(&argument.trim_end_matches(['"', ')']));

    is_in(PASSWORD_OPTIONS, option)
        || has_url_with_password(argument)
        || (is_expanded && (names_secret || option == "--from-literal"))
        || (is_redis_client && option == "-a")
        || (is_url && ["psql", "-u"].contains(&previous))
}

fn has_url_with_password(argument: &str) -> bool {
    let Some((_, rest)) = argument.split_once("://") else {
        return false;
    };
    rest.split_once('@')
        .is_some_and(|(login, _)| login.contains(':'))
}

fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|it| it == word)
}

/// Returns the pages and the source files that can show a command. A simulator runs none.
fn paths() -> BTreeSet<String> {
    let mut paths = course_files();
    for dir in ["docs", "kit", "crates", "src", FINISHED_PROJECTS] {
        files(dir, &mut paths);
    }
    paths.insert("README.md".into());

    paths.retain(|path| {
        let is_text = [".md", ".toml", ".rs"].iter().any(|it| path.ends_with(it));
        is_text && !path.starts_with("kit/tool-sims/") && !path.ends_with("tests.rs")
    });
    paths
}

#[test]
fn no_shown_command_has_a_password_in_its_arguments() {
    let mut problems = Vec::new();
    for path in paths() {
        let text = fs::read_to_string(root().join(&path)).unwrap();
        let (text, _tests) = text.split_once("\nmod tests {").unwrap_or((&text, ""));

        // A TOML string escapes the backslash that continues a line.
        let text = text.replace("\\\\\n", " ").replace("\\\n", " ");
        for argument in text.lines().filter_map(revealing_argument) {
            problems.push(format!("{path}: {argument}"));
        }
    }

    assert!(
        problems.is_empty(),
        "pass these in the environment, as with PGPASSWORD, or on standard input:\n{}",
        problems.join("\n")
    );
}

#[test]
fn a_password_is_recognized_in_the_arguments_but_not_in_the_environment() {
    for line in [
        r#"sql() { psql "${BACKLINGS_POSTGRES_URL:?}" -c "$1"; }"#,
        r#"println!("redis-cli -u {url}");"#,
        r#"println!("{:14} psql {}", label, database.url());"#,
        "Run `pg_dump postgres://me:pw@127.0.0.1/shop`.",
        "redis-cli -a pw ping",
        "redis-server --requirepass pw",
        "kubectl --token=abc get pods",
        r#"kubectl create secret generic a --from-literal=b="$(openssl rand -hex 32)""#,
        "env PGPASSWORD=$password psql",
    ] {
        assert!(revealing_argument(line).is_some(), "{line}");
    }

    for line in [
        "PGPASSWORD=$password psql postgres://me@127.0.0.1:1/shop",
        "export DATABASE_URL=postgres://me:pw@127.0.0.1/shop",
        "docker run -e DATABASE_URL conduit",
        r#"echo "$PASSWORD" | docker login --password-stdin"#,
    ] {
        assert_eq!(revealing_argument(line), None, "{line}");
    }
}
