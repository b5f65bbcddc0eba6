//! Recognizes a build that failed because pip, uv or npm couldn't use its package registry.

use crate::EnvironmentError;

/// Recognizes the output of npm or uv when it can't reach its registry.
pub(crate) fn npm_or_uv_error(output: &str) -> Option<EnvironmentError> {
    const CODES: [&str; 6] = [
        "ENOTFOUND",
        "EAI_AGAIN",
        "ECONN",
        "ETIMEDOUT",
        "ENOTCACHED",
        "E401",
    ];
    let is_download_failure = |line: &&str| {
        let is_from_npm = line.starts_with("npm ") && CODES.iter().any(|code| line.contains(code));
        let is_from_uv = line.contains("Failed to fetch: `");
        is_from_npm || is_from_uv
    };
    let line = output.lines().find(is_download_failure)?;

    Some(download_error(
        line,
        "check your network connection and your package manager's registry, then save again",
    ))
}

/// Recognizes the output of pip when it has run out of retries.
pub(crate) fn pip_error(output: &str) -> Option<EnvironmentError> {
    let (_, after_last_retry) = output.rsplit_once("Retrying (Retry(total=0,")?;
    let (warning, rest) = after_last_retry.split_once('\n')?;
    if !rest.contains("ERROR: ") {
        return None;
    }

    let (_, cause) = warning.split_once("broken by '")?;
    let (exception, _path) = cause.rsplit_once("': ")?;
    let remedy = if exception.contains("Proxy") || exception.contains("Tunnel connection") {
        "check the proxy's address and credentials in HTTPS_PROXY or `pip config list`, then \
         restart backlings"
    } else if exception.contains("CERTIFICATE_VERIFY_FAILED") {
        "if your network has its own certificate authority, set PIP_CERT to its certificate, then \
         restart backlings"
    } else {
        "check your network connection and the index in `pip config list`, then save again"
    };
    Some(download_error(innermost_message(exception), remedy))
}

/// Returns the last string in the `repr` of nested Python exceptions, without any object's address.
fn innermost_message(exception: &str) -> &str {
    let arguments = exception.trim_end_matches(')');
    let Some(quote @ ('\'' | '"')) = arguments.chars().last() else {
        return exception;
    };

    let message = arguments.rsplit(quote).nth(1).unwrap_or(exception);
    message.split_once(">: ").map_or(message, |(_, rest)| rest)
}

fn download_error(reason: &str, remedy: &str) -> EnvironmentError {
    let reason = reason.trim();
    EnvironmentError::new(
        format!("the project's packages could not be downloaded: {reason}"),
        remedy,
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    fn last_retry(exception: &str) -> String {
        format!(
            "WARNING: Retrying (Retry(total=0, connect=None)) after connection broken by \
             '{exception}': /simple/flask/\n"
        )
    }

    #[test]
    fn pips_reason_is_kept_and_decides_the_remedy() {
        for (exception, reason, remedy) in [
            (
                "ProxyError('Cannot connect to proxy.', OSError('Tunnel connection failed: 407'))",
                "Tunnel connection failed: 407",
                "HTTPS_PROXY",
            ),
            (
                "OSError('Tunnel connection failed: 403')",
                "Tunnel connection failed: 403",
                "HTTPS_PROXY",
            ),
            (
                "SSLError(SSLCertVerificationError(1, '[SSL: CERTIFICATE_VERIFY_FAILED] expired'))",
                "[SSL: CERTIFICATE_VERIFY_FAILED] expired",
                "PIP_CERT",
            ),
            (
                "NewConnectionError('<HTTPSConnection object at 0x7f>: Connection refused')",
                "Connection refused",
                "network",
            ),
        ] {
            let output = last_retry(exception) + "ERROR: No matching distribution found for flask";
            let error = format!("{:?}", pip_error(&output).unwrap());
            assert!(error.contains(&format!("downloaded: {reason}")), "{error}");
            assert!(error.contains(remedy), "{error}");
        }
    }

    #[test]
    fn a_retry_that_succeeded_does_not_explain_a_later_failure() {
        let output = last_retry("TimeoutError('timed out')") + "SyntaxError: invalid syntax";
        assert!(pip_error(&output).is_none());
    }
}
