//! Shortens a server's log. For a failure's report, use [`subprocess::report::log_section`] instead,
//! so that backlings can find the error.

/// Returns the last `max` lines, with paths relative to `project_dir`.
pub fn excerpt(log: &[String], project_dir: &str, max: usize) -> Vec<String> {
    let prefix = format!("{project_dir}/");
    let tail = &log[log.len().saturating_sub(max)..];
    tail.iter().map(|line| line.replace(&prefix, "")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keeps_the_last_lines_with_relative_paths() {
        let log = ["listening", "panic", "/app/main.go:7"].map(String::from);
        assert_eq!(excerpt(&log, "/app", 2), ["panic", "main.go:7"]);
    }
}
