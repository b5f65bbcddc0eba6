//! Shortens the stack traces in a log, so that the error and the learner's own frames fit in a report.

use crate::Value;

/// Go and Node print the error first, so too many frames would push it out of the report.
const MAX_FRAMES: usize = 3;

/// Removes the frames of libraries from Python, Go and Node stack traces, and makes the others' paths
/// relative to `project_dir`.
pub(crate) fn shorten(log: &[String], project_dir: &str) -> Vec<String> {
    let prefix = format!("{project_dir}/");
    let is_own = |frame: &str| {
        let packages = ["/site-packages/", "/node_modules/", "/vendor/"];
        frame.contains(&prefix) && !packages.iter().any(|it| frame.contains(it))
    };
    let mut lines = log.iter().flat_map(|line| unfold(line)).peekable();
    let (mut kept, mut frames) = (Vec::new(), 0);
    while let Some(line) = lines.next() {
        // In Go, the function and its location are on separate lines.
        let line = lines.next_if(|it| is_go_location(it)).unwrap_or(line);
        if is_go_location(&line) || line.starts_with("    at ") {
            if is_own(&line) && frames < MAX_FRAMES {
                frames += 1;
                kept.push(line.replace(&prefix, ""));
            }
        } else if is_underline(&line) {
            continue;
        } else if !line.starts_with("  File \"/") {
            frames = 0;
            kept.push(line);
        } else if is_own(&line) {
            kept.push(line.replace(&prefix, ""));
        } else {
            // Python quotes the code below each frame.
            while lines.next_if(|it| it.starts_with("    ")).is_some() {}
        }
    }
    kept
}

/// Recognizes the marks that Python puts below a line of code. Wrapping would misalign them.
fn is_underline(line: &str) -> bool {
    line.contains('^') && line.trim_matches([' ', '^', '~']).is_empty()
}

fn is_go_location(line: &str) -> bool {
    line.starts_with('\t') && line.contains(".go:")
}

/// Moves the multiline fields of a JSON log line, such as a stack trace, to lines of their own.
fn unfold(line: &str) -> Vec<String> {
    let mut lines = vec![line.to_string()];
    if line.contains("\\n")
        && let Ok(Value::Object(mut fields)) = line.parse()
    {
        fields.retain(|_, value| {
            let text = value.as_str().filter(|it| it.contains('\n'));
            lines.extend(text.unwrap_or_default().lines().map(String::from));
            text.is_none()
        });
        lines[0] = Value::Object(fields).to_string();
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::json;

    fn shortened(log: &str) -> Vec<String> {
        shorten(&log.lines().map(String::from).collect::<Vec<_>>(), "/app")
    }

    #[test]
    fn a_go_panic_keeps_its_message_and_the_innermost_frames() {
        let library = "panic({0x6e1, 0x9a2})\n\t/go/src/runtime/panic.go:792 +0x132\n";
        let own = (1..9).map(|n| format!("main.f()\n\t/app/main.go:{n}\n"));
        let own: String = own.collect();
        let log = format!("panic: nil map\n{library}{own}{library}next");
        assert_eq!(
            shortened(&log).join("|"),
            "panic: nil map|\tmain.go:1|\tmain.go:2|\tmain.go:3|next"
        );
    }

    #[test]
    fn a_python_traceback_loses_its_library_frames_even_inside_json() {
        let traceback = [
            "  File \"/app/db.py\", line 3, in find",
            "    query()",
            "    ~~~~~^^",
            "  File \"/app/.venv/lib/site-packages/orm.py\", line 9, in query",
            "    execute()",
            "    ^^^^^^^^^",
            "OperationalError: no such table",
        ]
        .join("\n");
        let expected = [
            r#"{"level":"ERROR"}"#,
            "  File \"db.py\", line 3, in find",
            "    query()",
            "OperationalError: no such table",
        ];
        assert_eq!(shortened(&traceback), expected[1..]);
        let line = json!({"level": "ERROR", "exception": traceback});
        assert_eq!(shortened(&line.to_string()), expected);
    }
}
