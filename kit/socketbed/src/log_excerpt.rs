//! Picks the lines of a server's log that explain a failure.

/// Returns at most `max` lines. Paths become relative to `project_dir`, and stack traces lose the frames
/// that are outside of it.
pub fn excerpt(log: &[String], project_dir: &str, max: usize) -> Vec<String> {
    let prefix = format!("{project_dir}/");
    let mut lines = log.iter().peekable();
    let mut kept = Vec::new();
    while let Some(line) = lines.next() {
        // In Go, the function and its location are on separate lines.
        let line = lines.next_if(|it| is_go_location(it)).unwrap_or(line);
        let is_python_frame = line.starts_with("  File \"/");
        let is_frame = is_python_frame || is_go_location(line) || line.starts_with("    at ");
        if is_frame && !line.contains(&prefix) {
            // Python quotes the code below each frame.
            while is_python_frame && lines.next_if(|it| it.starts_with("    ")).is_some() {}
        } else if !line.trim_matches([' ', '^', '~']).is_empty() {
            kept.push(line.replace(&prefix, ""));
        }
    }
    // The error may be followed by many other lines, such as the stacks of all goroutines.
    let tail = kept.len().saturating_sub(max);
    let start = match kept
        .iter()
        .rposition(|it| starts_trace(it) || ends_trace(it))
    {
        Some(index) if starts_trace(&kept[index]) => index,
        Some(index) => (index + 1).saturating_sub(max),
        None => tail,
    };
    kept.into_iter().skip(start.min(tail)).take(max).collect()
}

fn is_go_location(line: &str) -> bool {
    line.starts_with('\t') && line.contains(".go:")
}

/// Recognizes the first line of a panic in Go or Rust.
fn starts_trace(line: &str) -> bool {
    line.starts_with("panic: ")
        || line.starts_with("fatal error: ")
        || line.contains(" panicked at ")
}

/// Recognizes the line that names an exception in Python or JavaScript.
fn ends_trace(line: &str) -> bool {
    line.split_once(": ")
        .is_some_and(|(name, _)| name.ends_with("Error") && !name.contains(' '))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shortened(log: &str, max: usize) -> String {
        let log: Vec<_> = log.lines().map(String::from).collect();
        excerpt(&log, "/app", max).join("|")
    }

    #[test]
    fn a_go_panic_keeps_its_message_and_the_innermost_frame() {
        let library = "panic({0x6e1})\n\t/go/src/runtime/panic.go:792\n";
        let own = "main.f()\n\t/app/main.go:7\n".repeat(20);
        let log = format!("listening\npanic: nil map\n\n{library}{own}");
        assert_eq!(shortened(&log, 2), "panic: nil map|\tmain.go:7");
    }

    #[test]
    fn a_python_traceback_survives_later_output() {
        let own = "  File \"/app/main.py\", line 3\n    send()\n    ~~~~^^\n";
        let library = "  File \"/lib/socket.py\", line 9\n    write()\n";
        let log = format!("{own}{library}OSError: closed\n{}", "connected\n".repeat(9));
        let expected = "  File \"main.py\", line 3|    send()|OSError: closed";
        assert_eq!(shortened(&log, 3), expected);
    }
}
