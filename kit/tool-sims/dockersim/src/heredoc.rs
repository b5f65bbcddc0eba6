//! Heredocs that the Dockerfile parser doesn't recognize.

use crate::image_config::logical_line;
use crate::shell::expand::split;

/// The heredoc that wraps the other heredocs of a `RUN` step.
pub(crate) const WRAPPER: &str = "<<'END_OF_STEP' ";

/// Rewrites a Dockerfile so that the `parse-dockerfile` crate can parse it, keeping its line numbers.
///
/// That crate only supports one heredoc, at the start of a `RUN` command. A step such as
/// `RUN cat > file <<EOF` therefore gets a heredoc there, which contains the bodies of the others.
pub fn wrap_heredocs(dockerfile: &str) -> String {
    let (mut out, mut lines) = (String::new(), dockerfile.lines());
    while let Some(first) = lines.next() {
        let mut step = format!("{first}\n");
        let is_skipped = |line: &str| line.trim().is_empty() || line.trim().starts_with('#');
        let mut continues = !is_skipped(first) && first.trim_end().ends_with('\\');
        while continues && let Some(line) = lines.next() {
            step.extend([line, "\n"]);
            continues = is_skipped(line) || line.trim_end().ends_with('\\');
        }
        let line = logical_line(&step).replace("<< ", "<<");
        let words = split(&line).unwrap_or_default();
        let keyword = words
            .first()
            .map(|word| word.to_uppercase())
            .unwrap_or_default();
        let command: Vec<&str> = words
            .into_iter()
            .skip(1)
            .skip_while(|word| word.starts_with("--"))
            .collect();
        let (mut bodies, mut is_complete) = (Vec::new(), true);
        if matches!(keyword.as_str(), "RUN" | "COPY" | "ADD") {
            for delimiter in command.iter().filter_map(|word| delimiter(word)) {
                is_complete = lines.any(|line| {
                    bodies.push(line);
                    line.trim_start_matches('\t') == delimiter
                });
            }
        }
        if let ("RUN", [program, _, ..], Some(last)) =
            (keyword.as_str(), &command[..], bodies.last_mut())
            && is_complete
        {
            let program = if program.starts_with("<<") {
                "<<"
            } else {
                program
            };
            let mut starts = step.match_indices(program).map(|(at, _)| at);
            let at = starts.find(|at| step[..*at].ends_with(char::is_whitespace));
            step.insert_str(at.unwrap_or(0), WRAPPER);
            *last = "END_OF_STEP";
        }
        out += &step;
        out.extend(bodies.into_iter().flat_map(|line| [line, "\n"]));
    }
    out
}

/// Returns the delimiter of a word such as `<<EOF` or `<<-"EOF"`.
fn delimiter(word: &str) -> Option<&str> {
    let name = word
        .strip_prefix("<<")?
        .trim_start_matches('-')
        .trim_matches(['"', '\'']);
    (!name.is_empty() && !name.contains('<')).then_some(name)
}
