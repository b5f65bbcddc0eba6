//! Simulates the Python code that people write themselves, which is usually a health check.

use super::environment::Environment;
use super::expression::{Scope, arguments};
use super::shop;
use crate::commands::probes;
use crate::error::{Result, refused, unsupported};
use crate::shell::Shell;

/// The functions that send a request. Those with a prefix come from another package.
const FUNCTIONS: [&str; 4] = ["urlopen", "HTTPConnection", "requests.get", "httpx.get"];

const REWRITE: &str = "To check the service's health, run `python shop.py --check`.";

pub(super) fn run(shell: &mut Shell, python: &Environment, code: &str) -> Result<String> {
    if code.trim() == "import psycopg2" {
        return shop::import_driver(shell, python).map(|_| String::new());
    }

    let mut functions = FUNCTIONS.into_iter();
    let Some((function, given)) = functions.find_map(|name| Some((name, arguments(code, name)?)))
    else {
        let first_line = code.trim().lines().next().unwrap_or_default();
        return unsupported(format!("the Python code `{first_line}`"), REWRITE);
    };
    if let Some((package, _)) = function.split_once('.') {
        python.import(shell, package)?;
    }

    let scope = Scope::read(code, &shell.vars);
    let computed = match function {
        "HTTPConnection" => connection_url(&scope, &given, code),
        _ => scope.evaluate(&given[0]),
    };
    let Some(url) = computed.or_else(|| literal_url(code)) else {
        return unsupported(format!("computing the URL from `{}`", given[0]), REWRITE);
    };
    if !url.contains("://") {
        return refused(format!("{function}: the URL {url:?} has no http://"));
    }
    probes::http(shell, function, &[&url])
}

/// Combines the arguments of `HTTPConnection(host, port)` and of `.request(method, path)`.
fn connection_url(scope: &Scope, given: &[String], code: &str) -> Option<String> {
    let parts = given
        .iter()
        .filter(|argument| !argument.contains("timeout"));
    let address: Vec<_> = parts
        .map(|part| scope.evaluate(part))
        .collect::<Option<_>>()?;
    let path = scope.evaluate(arguments(code, ".request")?.get(1)?)?;
    Some(format!("http://{}{path}", address.join(":")))
}

/// Returns the first string in the code that is a complete URL.
fn literal_url(code: &str) -> Option<String> {
    let is_complete = |text: &&str| {
        let has_path = text
            .strip_prefix("http://")
            .is_some_and(|it| it.contains('/'));
        has_path && !text.contains(['{', '%'])
    };
    code.split(['"', '\'']).find(is_complete).map(String::from)
}
