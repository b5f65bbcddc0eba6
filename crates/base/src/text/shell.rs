//! Wraps shell commands with backslashes, so that they still work when they are copied.

use super::spacing::{indentation, width};

/// The programs that messages and chapters ask the learner to run.
const PROGRAMS: &[&str] = &[
    "apt",
    "apt-get",
    "backlings",
    "bash",
    "brew",
    "cargo",
    "cd",
    "curl",
    "docker",
    "git",
    "kubectl",
    "micromamba",
    "nc",
    "pip",
    "pipx",
    "printf",
    "psql",
    "python3",
    "redis-cli",
    "rm",
    "rustup",
    "sh",
    "sudo",
    "terraform",
    "uvx",
    "valkey-cli",
];

/// Returns whether `text` runs a well-known program, or assigns a variable in the shell's syntax.
pub fn is_command(text: &str) -> bool {
    let mut words = text.split_whitespace();
    while let Some(word) = words.next() {
        match word.split_once('=') {
            Some((name, _)) if name.contains(char::is_lowercase) => return false,
            Some((_, value)) if value.starts_with(['$', '\'']) => return true,
            Some(_) => {}
            None if word == "go" => return matches!(words.next(), Some("build" | "run" | "test")),
            None => return PROGRAMS.contains(&word.rsplit('/').next().unwrap_or(word)),
        }
    }
    false
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Quoting {
    Bare,
    Single,
    Double,
    /// `$'...'`, in which backslash escapes work.
    Dollar,
}

/// An offset at which a line can be broken, and the quoting that applies there.
#[derive(Clone, Copy)]
struct Break {
    at: usize,
    quoting: Quoting,
}

/// Follows the quoting of a script from one line to the next.
#[derive(Default)]
pub struct Script {
    /// The open quotes and parentheses, innermost last.
    open: Vec<Quoting>,
    ends_with_backslash: bool,
}

impl Script {
    /// Returns whether the next line belongs to the same command as the previous one.
    pub fn continues(&self) -> bool {
        self.ends_with_backslash || !self.open.is_empty()
    }

    /// Returns a line's code with `_` for each byte that is quoted or escaped, and its comment.
    pub fn mask_quotes<'l>(&mut self, line: &'l str) -> (String, &'l str) {
        let (breaks, comment) = self.scan(line);
        let is_bare = |at| {
            breaks
                .iter()
                .any(|it| it.at == at && it.quoting == Quoting::Bare)
        };

        let mut masked = String::new();
        for (at, character) in line[..line.len() - comment.len()].char_indices() {
            // There is never a break after a `$`.
            if is_bare(at) || masked.ends_with('$') {
                masked.push(character);
            } else {
                masked += &"_".repeat(character.len_utf8());
            }
        }
        (masked, comment)
    }

    /// Implements [`Script::fold`]. `wrap_comment` receives the comment and the prefix of its rows.
    pub(super) fn fold_with(
        &mut self,
        line: &str,
        columns: usize,
        wrap_comment: impl Fn(&str, &str) -> Vec<String>,
    ) -> Vec<String> {
        let (breaks, comment) = self.scan(line);
        if width(line.trim_end()) <= columns {
            return vec![line.trim_end().into()];
        }

        let indent = &line[..indentation(line)];
        let code = line[..line.len() - comment.len()].trim_end();

        let mut rows = Vec::new();
        if !code.is_empty() {
            rows.extend(fold_code(code, indent, &breaks, columns));
        }
        if let Some(comment) = comment.strip_prefix('#') {
            rows.extend(wrap_comment(comment, &format!("{indent}# ")));
        }

        rows
    }

    /// Returns the places at which a line can be broken, and its comment. Remembers the quotes that
    /// remain open for the next line.
    fn scan<'l>(&mut self, line: &'l str) -> (Vec<Break>, &'l str) {
        use Quoting::{Bare, Dollar, Double, Single};

        let mut breaks = Vec::new();
        let mut previous = ' ';
        let mut unbreakable_until = 0;
        self.ends_with_backslash = false;

        let mut characters = line.char_indices();
        while let Some((at, character)) = characters.next() {
            let quoting = self.open.last().copied().unwrap_or(Bare);
            if at >= unbreakable_until && previous != '$' {
                breaks.push(Break { at, quoting });
            }

            match (quoting, previous, character) {
                (Bare | Double | Dollar, _, '\\') => {
                    let escaped = characters.next();
                    self.ends_with_backslash = escaped.is_none();
                    if line[at..].starts_with(r"\x") {
                        unbreakable_until = at + r"\xff".len();
                    }
                }
                (Bare, ' ', '#') => return (breaks, &line[at..]),
                (Bare, '$', '\'') => self.open.push(Dollar),
                (Bare, _, '\'') => self.open.push(Single),
                (Bare, _, '"') => self.open.push(Double),
                (Bare, _, '(') | (Double, '$', '(') => self.open.push(Bare),
                (Single | Dollar, _, '\'') | (Double, _, '"') | (Bare, _, ')') => {
                    self.open.pop();
                }
                _ => {}
            }
            previous = character;
        }

        (breaks, "")
    }
}

/// Breaks a line of shell code into rows with continuations, without changing its meaning.
fn fold_code(code: &str, indent: &str, breaks: &[Break], columns: usize) -> Vec<String> {
    let mut rows = Vec::new();
    let mut prefix = indent.to_string();
    let mut start = indent.len();

    while width(&prefix) + width(&code[start..]) > columns {
        let room = columns.saturating_sub(width(&prefix) + r" \".len());
        let Some(Break { at, quoting }) = best_break(code, start, breaks, room) else {
            break;
        };

        // An indentation in the middle of a word would become part of it, or end it.
        let between_words = quoting == Quoting::Bare && code[at..].starts_with(' ');
        let (ending, next_prefix) = match quoting {
            _ if between_words => (r" \", format!("{indent}  ")),
            Quoting::Bare | Quoting::Double => (r"\", String::new()),
            Quoting::Single => (r"'\", "'".into()),
            Quoting::Dollar => (r"'\", "$'".into()),
        };
        rows.push(format!("{prefix}{}{ending}", &code[start..at]));

        prefix = next_prefix;
        start = if between_words { at + 1 } else { at };
    }

    rows.push(prefix + &code[start..]);
    rows
}

/// Returns the last break within `room` columns after `start`. It prefers a space between words,
/// and then a space in a string.
fn best_break(code: &str, start: usize, breaks: &[Break], room: usize) -> Option<Break> {
    let preference = |candidate: &Break| {
        let is_space = code[candidate.at..].starts_with(' ');
        (is_space, is_space && candidate.quoting == Quoting::Bare)
    };

    breaks
        .iter()
        .copied()
        .filter(|it| (start + 1..code.len()).contains(&it.at))
        .take_while(|it| width(&code[start..it.at]) <= room)
        .max_by_key(preference)
}

#[cfg(all(test, unix))]
mod tests {
    use std::process::Command;

    use super::*;

    #[test]
    fn debug_output_is_not_a_command() {
        for command in ["go test -race", "PORT=1 backlings serve", "ID=$(curl -s)"] {
            assert!(is_command(command), "{command}");
        }
        for output in ["go left at 3", "N=5 M=7", "N=5 is too large", "name='Ann'"] {
            assert!(!is_command(output), "{output}");
        }
    }

    #[test]
    fn bash_runs_a_wrapped_script_like_the_original() {
        let original = r#"  printf '[%s]' '*1\r\n$4\r\nPING  \r\n' "a \"b\" $((1 + 2)) # c" # it's a comment
  printf '[%s]' $'\x41\x42\n\'\x43\x44\x45\x46' http://127.0.0.1:7001/a\ b \
    '{"name": "Zoë",
    "bio": "it'\''s two lines"}' "$(printf %s 'inner "quotes" and spaces')""#;
        let mut lines = vec![original.to_string()];
        for columns in 20..80 {
            let mut script = Script::default();
            let rows = Vec::from_iter(original.lines().flat_map(|it| script.fold(it, columns)));
            assert!(rows.iter().all(|row| width(row) <= columns), "{rows:#?}");
            assert!(!script.continues());
            lines.push(rows.join("\n"));
        }
        let all = lines.join("\nprintf @\n");
        let Ok(output) = Command::new("bash").args(["-c", &all]).output() else {
            return eprintln!("skipped: bash isn't installed");
        };
        let output = String::from_utf8(output.stdout).unwrap();
        let outputs = Vec::from_iter(output.split('@'));
        assert_eq!(outputs, vec![outputs[0]; lines.len()]);
    }
}
