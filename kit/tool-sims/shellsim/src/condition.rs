//! The conditions of `test`, `[` and `[[`.

use crate::interpreter::Interpreter;
use crate::{Result, among, failed, path, unsupported, utilities};

const COMPARISONS: &str = "= == != =~ < > -eq -ne -lt -le -gt -ge";

/// Splits the words at the first `operator` that is outside parentheses.
fn split<'a>(words: &'a [&'a str], operator: &str) -> Option<(&'a [&'a str], &'a [&'a str])> {
    let mut depth = 0;
    let at = words.iter().position(|word| {
        depth += i32::from(*word == "(") - i32::from(*word == ")");
        depth == 0 && *word == operator
    })?;
    Some((&words[..at], &words[at + 1..]))
}

impl Interpreter<'_> {
    /// Expands and evaluates the words of `[[ … ]]`.
    pub(crate) fn extended_test(&mut self, words: &[String]) -> Result<bool> {
        let (mut expanded, mut previous) = (Vec::new(), "");
        for word in words {
            expanded.push(match previous {
                "=" | "==" | "!=" => self.pattern(word)?,
                "=~" => self.regex(word)?,
                _ => self.string(word)?,
            });
            previous = word;
        }
        self.test(
            &expanded.iter().map(String::as_str).collect::<Vec<_>>(),
            true,
        )
    }

    pub(crate) fn test(&mut self, words: &[&str], extended: bool) -> Result<bool> {
        if let [left, operator, right] = words
            && among(operator, COMPARISONS)
        {
            return self.compare(left, operator, right, extended);
        }
        if let Some((left, right)) = split(words, if extended { "||" } else { "-o" }) {
            return Ok(self.test(left, extended)? || self.test(right, extended)?);
        }
        if let Some((left, right)) = split(words, if extended { "&&" } else { "-a" }) {
            return Ok(self.test(left, extended)? && self.test(right, extended)?);
        }
        Ok(match words {
            [] => false,
            [text] | ["-n", text] => !text.is_empty(),
            ["!", rest @ ..] => !self.test(rest, extended)?,
            ["(", inner @ .., ")"] => self.test(inner, extended)?,
            ["-z", text] => text.is_empty(),
            ["-v", name] => self.shell.get(name).is_some(),
            ["-t", _] => false,
            [operator, file] if among(operator, "-e -r -w -f -d -s -x") => {
                let entry = self.host.entry(&path::join(&self.shell.dir, file))?;
                entry
                    .filter(|_| !file.is_empty())
                    .is_some_and(|entry| match *operator {
                        "-f" => !entry.is_dir,
                        "-d" => entry.is_dir,
                        "-s" => !entry.is_empty,
                        "-x" => entry.is_executable,
                        _ => true,
                    })
            }
            [operator, _] | [_, operator, _]
                if operator.starts_with('-') && !among(operator, COMPARISONS) =>
            {
                let rewrite = "Test files with `-e`, `-f`, `-d`, `-s` or `-x`.";
                return unsupported(format!("the test `{operator}`"), rewrite);
            }
            _ => {
                let words = words.join(" ");
                return failed(format!(
                    "test: `{words}` is not a condition. Is a variable empty?"
                ));
            }
        })
    }

    fn compare(&mut self, left: &str, operator: &str, right: &str, extended: bool) -> Result<bool> {
        let number = |text: &str| match text.trim().parse::<i64>() {
            Ok(number) => Ok(number),
            Err(_) if extended => crate::arithmetic::evaluate(text, &mut self.shell.clone()),
            Err(_) => failed(format!("test: `{text}` is not an integer")),
        };
        Ok(match operator {
            "=" | "==" | "!=" if extended => path::matches_text(right, left) != (operator == "!="),
            "=" | "==" | "!=" => (left == right) != (operator == "!="),
            "<" => left < right,
            ">" => left > right,
            "=~" if !extended => return failed("test: `=~` only works in `[[ … ]]`"),
            "=~" => {
                let found = utilities::regex(right, true)?.captures(left);
                let groups = found.iter().flat_map(|groups| groups.iter());
                let groups = groups.map(|group| group.map_or("", |it| it.as_str()).into());
                self.shell
                    .state
                    .arrays
                    .insert("BASH_REMATCH".into(), groups.collect());
                found.is_some()
            }
            "-eq" => number(left)? == number(right)?,
            "-ne" => number(left)? != number(right)?,
            "-lt" => number(left)? < number(right)?,
            "-le" => number(left)? <= number(right)?,
            "-gt" => number(left)? > number(right)?,
            _ => number(left)? >= number(right)?,
        })
    }
}
