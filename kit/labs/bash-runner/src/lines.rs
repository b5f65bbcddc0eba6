//! Compares a script that reads a log with a model, and shrinks a log on which they differ.

use crate::Shell;
use crate::run::{excerpt, squeeze};

/// Each attempt runs the script, so more of them would delay the verdict.
const SHRINK_ATTEMPTS: usize = 16;

impl Shell {
    /// Writes `text` to the file that the first argument names, and expects the script to
    /// [print](crate::Run::prints) what `model` returns for its lines. A failure shows the lines that
    /// remain after removing those that make no difference.
    #[track_caller]
    pub fn check_log(&mut self, args: &[&str], text: &str, model: impl Fn(&[&str]) -> Vec<String>) {
        let file = args[0];
        let passes = |lines: &[&str]| {
            self.write_lines(file, lines);
            self.run(args).columns() == Vec::from_iter(model(lines).iter().map(|it| squeeze(it)))
        };
        let lines = Vec::from_iter(text.lines());
        if passes(&lines) {
            return;
        }
        let lines = shrink(lines, passes);
        self.write_lines(file, &lines);
        self.describe(format!("'{file}' contains:\n{}", excerpt(&lines, 0, "  ")));
        self.run(args)
            .prints(model(&lines))
            .require(false, "printed different results for the same input");
    }

    fn write_lines(&self, file: &str, lines: &[&str]) {
        self.write(
            file,
            String::from_iter(lines.iter().flat_map(|it| [it, "\n"])),
        );
    }
}

/// Removes ever smaller ranges of lines, but never the last line.
fn shrink(mut lines: Vec<&str>, passes: impl Fn(&[&str]) -> bool) -> Vec<&str> {
    let (mut start, mut length) = (0, lines.len() / 2);
    for _ in 0..SHRINK_ATTEMPTS {
        if length == 0 {
            break;
        }
        let mut fewer = lines.clone();
        fewer.drain(start..lines.len().min(start + length));
        if passes(&fewer) {
            start += length;
        } else {
            lines = fewer;
        }
        if start >= lines.len() || length >= lines.len() {
            (start, length) = (0, length.min(lines.len()) / 2);
        }
    }
    lines
}
