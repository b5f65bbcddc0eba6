//! Parses command-line options and operands. Lists of option names are space-separated strings,
//! such as `"-r --release"`.

use sim_common::note;

use crate::{Result, among, unsupported};

/// A parsed command line.
#[derive(Default)]
pub struct Args<'a> {
    options: Vec<(String, &'a str)>,
    /// The arguments that are not options or their values.
    pub operands: Vec<&'a str>,
}

impl<'a> Args<'a> {
    /// Parses `args`. `valued` lists the options that take a value.
    pub fn new(args: &[&'a str], valued: &str) -> Self {
        let mut parsed = Self::default();
        let mut args = args.iter().copied();
        while let Some(arg) = args.next() {
            if arg == "--" {
                parsed.operands.extend(&mut args);
            } else if arg.starts_with("--") {
                let (name, value) = match arg.split_once('=') {
                    Some(pair) => pair,
                    None if among(arg, valued) => (arg, args.next().unwrap_or_default()),
                    None => (arg, ""),
                };
                parsed.options.push((name.into(), value));
            } else if let Some(letters) = arg.strip_prefix('-').filter(|it| !it.is_empty()) {
                for (at, letter) in letters.char_indices() {
                    let name = format!("-{letter}");
                    if among(&name, valued) {
                        let value = match &letters[at + 1..] {
                            "" => args.next().unwrap_or_default(),
                            rest => rest,
                        };
                        parsed.options.push((name, value));
                        break;
                    }
                    parsed.options.push((name, ""));
                }
            } else {
                parsed.operands.push(arg);
            }
        }
        parsed
    }

    /// Like `new`, but stops at the first operand, as a program does that starts another one. The
    /// operands are that program and all of its arguments.
    pub fn before_command(args: &[&'a str], valued: &str) -> Self {
        let has_operand = |last: &usize| !Self::new(&args[..=*last], valued).operands.is_empty();
        let start = (0..args.len()).find(has_operand).unwrap_or(args.len());

        Self {
            operands: args[start..].to_vec(),
            ..Self::new(&args[..start], valued)
        }
    }

    /// Tells the learner that the simulator ignores each option of `program` that isn't `modeled`.
    pub fn note_other_options(&self, program: &str, modeled: &str) {
        for (name, _) in &self.options {
            if !among(name, modeled) {
                note::ignored(format!("the option `{name}` of `{program}`"));
            }
        }
    }

    /// Like `new`, but reports any option that is not listed as unsupported.
    pub fn only(args: &[&'a str], valued: &str, plain: &str) -> Result<Self> {
        let parsed = Self::new(args, valued);
        match parsed.unknown_option(&format!("{valued} {plain}")) {
            Some(name) => unsupported(
                format!("the option `{name}` of this command"),
                &format!(
                    "Use only these options: {}.",
                    format!("{plain} {valued}").trim()
                ),
            ),
            None => Ok(parsed),
        }
    }

    /// Returns the first option that is not among `known`.
    pub fn unknown_option(&self, known: &str) -> Option<&str> {
        let mut names = self.options.iter().map(|(name, _)| name.as_str());
        names.find(|name| !among(name, known))
    }

    /// Returns the values of all the options with one of these names.
    pub fn values(&self, names: &str) -> Vec<&'a str> {
        let named = self.options.iter().filter(|(name, _)| among(name, names));
        named.map(|(_, value)| *value).collect()
    }

    /// Returns the value of the last option with one of these names.
    pub fn value(&self, names: &str) -> Option<&'a str> {
        self.values(names).pop()
    }

    /// Returns whether an option with one of these names is present.
    pub fn has(&self, names: &str) -> bool {
        self.value(names).is_some()
    }
}
