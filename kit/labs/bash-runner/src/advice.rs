//! Explains a failure that comes from a common mistake, from this machine's programs, or from how the
//! tests differ from a terminal.

use std::fs;

use crate::syntax::{self, Command};
use crate::{Run, old_bash};

/// Parts of error messages, separated by `|`, and what they mean.
#[rustfmt::skip]
const ERRORS: &[(&str, &str)] = &[
    (": $: command not found", "`$` is the terminal's prompt, so leave it out of a script."),
    ("unary operator expected|[: too many arguments|binary operator expected",
        "In `[ ... ]`, put each variable in double quotes, so that it stays one word even if it is empty or has spaces."),
    ("missing `]'", "`[` is a command, and `]` is its last argument, so both need spaces around them."),
    ("ambiguous redirect", "Put the file name after `<` or `>` in double quotes."),
    ("value too great for base", "bash reads a number with a leading zero as octal. Write `10#$n` for decimal."),
    ("invalid arithmetic operator (error token is \".", "bash only calculates with integers. Use awk for fractions."),
    ("looking for matching", "A quote or a parenthesis is never closed. It may be on an earlier line."),
    ("unexpected end of file|unexpected token `fi'|unexpected token `done'|unexpected token `else'",
        "Check that each block has the form `if ...; then ...; fi` or `for ...; do ...; done`, and that the script doesn't end with `|` or `&&`."),
    ("missing argument to `-exec'|no terminating \";\"", "End find's `-exec` with `{} +` or `{} \\;`, including the space."),
    ("never defined|undefined function", "This machine's awk doesn't have that function. Only gawk has `asort`, `asorti` and `gensub`."),
    ("/dev/tty|a terminal is required", "The tests run the script without a terminal, so it can't prompt for input."),
    ("/files/home", HOME),
];
const HOME: &str = "In the tests, HOME is an empty temporary directory. Keep the files that the script needs next to it.";
const SPLIT_PATH: &str = "The paths of the test's directories have a space, so put a variable or `$(...)` that holds one in double quotes.";
const UNKNOWN_OPTIONS: &str = "illegal option|invalid option --|unrecognized option|unknown primary|unknown predicate|find: unrecognized";

impl Run<'_> {
    /// Returns a note about the most specific cause that both the script and this run point to.
    pub(crate) fn advice(&self) -> Option<String> {
        let (name, text) = (&self.shell.script, &self.shell.text);
        let code = syntax::without_comments(text);
        // backlings names pasted quotes, and they make every other symptom misleading.
        if code.contains(['‘', '’', '“', '”']) {
            return None;
        }
        let commands = syntax::commands(text);
        let in_command = || {
            let mut causes = commands
                .iter()
                .filter_map(|it| Some((it.line, self.mistake_in(it)?)));
            causes
                .next()
                .map(|(line, what)| format!("{name}:{line}: {what}"))
        };
        let in_script = |what: Option<String>| Some(format!("{name}: {}", what?));
        in_script(ignored_shebang(text, &code))
            .or_else(|| in_script(old_bash::explain(&code, &self.stderr)))
            .or_else(in_command)
            .or_else(|| in_script(self.explain_error(&code)))
            .or_else(|| in_script(self.environment(&code, &commands)))
            .or_else(|| self.errexit(&commands))
    }

    fn reports(&self, errors: &str) -> bool {
        errors.split('|').any(|it| self.stderr.contains(it))
    }

    fn mistake_in(&self, command: &Command) -> Option<String> {
        let is_keyword = |it: &&String| {
            ["if", "elif", "while", "then", "else", "do", "!"].contains(&it.as_str())
        };
        let words = Vec::from_iter(command.words.iter().skip_while(is_keyword));
        let (first, rest) = words.split_first()?;
        let is_unknown = self.reports("command not found|No such file");
        let has_spaced_equals = rest.first().is_some_and(|it| {
            it.starts_with('=')
                && self
                    .stderr
                    .contains(&format!(" {first}: command not found"))
                || first.ends_with('=')
                    && first.starts_with(char::is_lowercase)
                    && !self.stderr.is_empty()
        });
        if is_unknown && first.starts_with('[') && !first.ends_with('[') {
            return Some("`[` is a command, so it needs a space after it.".into());
        }
        if has_spaced_equals
            || first.starts_with('$') && !first.starts_with("${") && first.contains('=')
        {
            return Some("Write an assignment as `name=value`, without `$` before the name or spaces around `=`.".into());
        }
        rest.iter().find_map(|word| {
            self.misquoted(command, word)
                .or_else(|| self.unsupported_pattern(command, word))
        })
    }

    fn misquoted(&self, command: &Command, word: &str) -> Option<String> {
        let unset_field = (self.args.len() + 1..=9)
            .map(|it| format!("${it}"))
            .chain(["$NF".into()])
            .find(|it| word.contains(it));
        if command.has("awk") && word.starts_with('"') && self.reports("unbound variable") {
            return unset_field.map(|field| format!(
                "In double quotes, bash expands `{field}` before awk sees it. Put the awk program in single quotes."
            ));
        }
        self.args.iter().zip(1..).find_map(|(value, number)| {
            let name = format!("${number}");
            let is_bare = word.trim_start_matches('@').replace(['{', '}'], "") == name || ["$@", "$*"].contains(&word);
            if is_bare && value.contains(' ') && !command.has("[[ ]] case echo") {
                Some(format!("Without quotes, bash splits '{value}' into several words. Write \"{}\".", word.replace('*', "@")))
            } else if word == format!("'{name}'") && self.stderr.contains(&name) {
                Some(format!("bash doesn't expand anything in single quotes. Write \"{name}\"."))
            } else if command.has("jq") && word.starts_with('\'') && word.matches('\'').count() == 2 && word.contains(&name) {
                Some(format!("bash doesn't expand `{name}` in single quotes. Pass the value to jq with `--arg` or `--argjson`."))
            } else {
                None
            }
        })
    }

    /// Asks this machine's program whether it understands a part of a regular expression.
    fn unsupported_pattern(&self, command: &Command, word: &str) -> Option<String> {
        let matches = |filter: &str| {
            !self
                .shell
                .eval(&format!("echo 11 | {filter}"))
                .stdout
                .is_empty()
        };
        let interval = word
            .split('{')
            .skip(1)
            .filter_map(|it| Some(it.split_once('}')?.0))
            .find(|it| {
                it.split(',')
                    .next()
                    .is_some_and(|it| it.parse::<u8>().is_ok())
                    && !word.contains(&format!("${{{it}}}"))
            });
        if let Some(interval) =
            interval.filter(|_| command.has("awk") && !matches("awk '/^1{2}$/'"))
        {
            return Some(format!(
                "This machine's awk doesn't support intervals such as `{{{interval}}}`, which older versions of mawk lack. Repeat the pattern instead, or install gawk."
            ));
        }
        let is_perl = command
            .words
            .iter()
            .any(|it| it.starts_with('-') && it.contains('P') || it == "--perl-regexp");
        let probes = [
            ("awk", r"'/\d/'"),
            ("grep", r"'\d'"),
            ("sed", r"-n '/\d/p'"),
        ];
        let (program, probe) = probes.iter().find(|it| command.has(it.0))?;
        (word.contains(r"\d") && !is_perl && !matches(&format!("{program} {probe}")))
            .then(|| format!(r"This machine's {program} doesn't support `\d`. Write `[0-9]`."))
    }

    fn explain_error(&self, code: &str) -> Option<String> {
        if self.shows_split_path() {
            return Some(SPLIT_PATH.into());
        }
        if let Some((_, meaning)) = ERRORS.iter().find(|it| self.reports(it.0)) {
            return Some(meaning.to_string());
        }
        if self.stderr.contains("token `|'")
            && code.lines().any(|it| it.trim_start().starts_with('|'))
        {
            return Some(
                "To continue a pipeline, put the `|` at the end of the line before.".into(),
            );
        }
        let subject = |error: &str| self.stderr.split_once(error)?.0.rsplit(' ').next();
        if let Some(name) = subject(": unbound variable") {
            let name = name.trim_start_matches('$');
            return Some(format!(
                "`${name}` isn't set. The tests run `bash -u`, which makes that an error, and don't pass on your terminal's variables. Set it first, or write `${{{name}:-}}` if it is optional."
            ));
        }
        let replaces_path =
            syntax::mentions(code, "PATH") && !code.contains("$PATH") && !code.contains("${PATH");
        if replaces_path && code.contains("PATH=") {
            return Some("The script replaces PATH, which is where bash finds programs, including those that the tests provide.".into());
        }
        if let Some(name) =
            subject(": command not found").filter(|it| !it.is_empty() && syntax::mentions(code, it))
        {
            return Some(format!(
                "There is no program named `{name}` on your PATH. A script doesn't have your terminal's aliases and functions."
            ));
        }
        // An argument such as `-v` may have been taken for an option instead.
        (self.reports(UNKNOWN_OPTIONS) && !self.args.iter().any(|it| it.starts_with('-'))).then(|| {
            "This machine's program doesn't have that option. The GNU, BSD (macOS) and BusyBox versions differ, so check its man page.".into()
        })
    }

    /// Returns whether an error message shows one of the test's paths, cut off at its first space.
    fn shows_split_path(&self) -> bool {
        let root = self.shell.root.to_string_lossy();
        let Some((first_word, _)) = root.split_once(' ') else {
            return false;
        };
        self.stderr.contains(&format!("{first_word}:"))
            || self.stderr.contains(&format!("{first_word}'"))
    }

    fn environment(&self, code: &str, commands: &[Command]) -> Option<String> {
        let mut words = commands.iter().flat_map(|it| &it.words);
        let is_missing = |name: &str| {
            let mut errors = self
                .stderr
                .lines()
                .filter(|it| it.contains("No such file") || it.contains(" open"));
            code.contains(name) && errors.any(|it| it.contains(name))
        };
        let mut names = code.split(|it: char| it.is_whitespace() || "/\"';)".contains(it));
        let is_hidden =
            |it: &str| it.len() > 1 && it.starts_with('.') && syntax::mentions(&self.stderr, it);
        let may_use_arguments = |word: &String| {
            let is_literal = word.starts_with('\'') && word.matches('\'').count() == 2;
            word.contains('$') && !is_literal || ["source", "."].contains(&word.as_str())
        };
        let what = if names.any(|it| is_hidden(it) && is_missing(it)) {
            "The tests run a copy of the script in a temporary directory. They copy the files next to it, but not hidden ones or those outside the exercise's directory."
        } else if ["~/", "$HOME", "${HOME"].iter().any(|home| {
            words
                .clone()
                .any(|it| it.trim_start_matches(['"', '<', '>']).starts_with(home))
        }) {
            HOME
        } else if !self.args.is_empty() && !code.contains("<<") && !words.any(may_use_arguments) {
            "The script doesn't use its arguments, such as \"$1\". The tests pass different ones each time, and nothing on standard input."
        } else if self.stdout.contains('\u{fffd}') || self.stdout.contains(r"\303") {
            "The tests set LC_ALL=C, so programs treat a character such as ë as separate bytes."
        } else if self.reports("not a git repository") {
            "The tests run a copy of the script in a temporary directory, outside your Git repository."
        } else {
            return None;
        };
        Some(what.into())
    }

    /// `set -e` ends a script without a message, so `prelude.sh` records where.
    fn errexit(&self, commands: &[Command]) -> Option<String> {
        let is_option = |it: &String| it == "errexit" || it.starts_with('-') && it.contains('e');
        let is_enabled = commands
            .iter()
            .any(|it| it.has("set") && it.words.iter().any(is_option));
        // In a wrapper, the failure of its command is meant to end the script.
        if self.status == 0 || !is_enabled || commands.iter().any(|it| it.has("\"$@\"")) {
            return None;
        }
        let (name, status) = (&self.shell.script, self.status);
        let record = fs::read_to_string(self.shell.root.join("errexit")).unwrap_or_default();
        let Ok(line) = record.trim().parse::<usize>() else {
            let is_silent =
                self.stderr.is_empty() && !commands.iter().any(|it| it.has("exit exec"));
            return is_silent.then(|| format!("{name}: With `set -e`, the first command that fails ends the script. Run it with `bash -x` to see which."));
        };
        let code = self.shell.text.lines().nth(line.checked_sub(1)?)?;
        let reason = match status {
            1 if code.contains("grep") => " grep exits with 1 if nothing matches.",
            1 if code.contains("lsof") => " lsof exits with 1 if it finds nothing.",
            1 if code.replace("$((", "").contains("((") || syntax::mentions(code, "let") => {
                " An arithmetic command fails if its value is 0, as that of `n++` is when n is 0."
            }
            141 => {
                " That is SIGPIPE, which a command gets when a later one, such as head, stops reading."
            }
            _ => "",
        };
        Some(format!(
            "{name}:{line}: `set -e` ended the script here, after status {status}.{reason}"
        ))
    }
}

fn ignored_shebang(script: &str, code: &str) -> Option<String> {
    let shebang = script
        .lines()
        .next()
        .filter(|it| it.starts_with("#!"))?
        .trim_end();
    let is_same = match shebang.rsplit(['/', ' ']).next()? {
        "bash" => true,
        // Their `echo` expands backslash escapes, unlike bash's.
        "sh" | "dash" => !code
            .lines()
            .any(|it| it.contains("echo") && it.trim_end_matches('\\').contains('\\')),
        _ => false,
    };
    (!is_same).then(|| format!(
        "The tests run the script with `bash -u`, which ignores the line `{shebang}`. Write it in bash, and turn on any options with `set`."
    ))
}
