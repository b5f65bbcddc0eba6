//! Moves rustc's error about a future that isn't `Send` to the value that is held across an `.await`.
//!
//! rustc reports it where the future is spawned, which is usually code that the learner hasn't touched.

use backlings_judge::{Diagnostic, Location};
use console::strip_ansi_codes;

const NOTE: &str = "note: future is not `Send` as this value is used across an await";

/// Swaps the error's own snippet with that of its note about the value, if it has such a note.
pub(super) fn relocate(error: &mut Diagnostic) {
    if let Some((rendered, location)) = relocated(error) {
        error.rendered = rendered;
        error.location = Some(location);
    }
}

fn relocated(error: &Diagnostic) -> Option<(String, Location)> {
    let lines = Vec::from_iter(error.rendered.lines());
    let (title, lines) = lines.split_first()?;
    let note = lines.iter().position(|it| strip_ansi_codes(it) == NOTE)?;

    let spawned = &lines[..note];
    let after_note = &lines[note + 1..];
    let length = after_note.iter().take_while(|it| is_in_snippet(it)).count();
    let (held, rest) = after_note.split_at(length);

    // In a project, rustc's paths lack the directory that the error's location has.
    let spawned_path = printed_location(spawned)?.path;
    let dir = error.location.as_ref()?.path.strip_suffix(&spawned_path)?;
    let mut location = printed_location(held)?;
    if std::path::Path::new(&location.path).is_absolute() {
        return None;
    }
    location.path.insert_str(0, dir);

    let heading = ["note: the future has to be `Send` here"];
    let lines = [&[*title], held, &heading, spawned, rest].concat();
    Some((lines.join("\n") + "\n", location))
}

fn is_in_snippet(line: &str) -> bool {
    strip_ansi_codes(line).starts_with(|it: char| it == ' ' || it == '.' || it.is_ascii_digit())
}

fn printed_location(snippet: &[&str]) -> Option<Location> {
    let line = strip_ansi_codes(snippet.first()?);
    Some(Location::from(line.trim().strip_prefix("--> ")?))
}

#[cfg(test)]
mod tests {
    use backlings_judge::Level;

    use super::*;

    #[test]
    fn the_error_points_to_the_await() {
        let mut error = Diagnostic {
            level: Level::Error,
            rendered: format!(
                "error: future cannot be sent\n --> src/main.rs:9:1\n9 | spawn()\n{NOTE}\n \
                 --> src/proxy.rs:5:2\n5 | call().await\nnote: required by `spawn`\n"
            ),
            location: Some(Location::from("projects/gateway/src/main.rs:9:1")),
        };

        relocate(&mut error);

        let location = error.location.unwrap().to_string();
        assert_eq!(location, "projects/gateway/src/proxy.rs:5:2");
        assert!(error.rendered.find("call()") < error.rendered.find("spawn()"));
        assert!(error.rendered.ends_with("required by `spawn`\n"));
    }
}
