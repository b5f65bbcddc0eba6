//! Checks the options of a command whose options are all known.

use shellsim::among;

use super::Args;
use crate::error::{Result, refused};

/// All the options of a command, so any other option is an error.
pub(super) struct Syntax {
    pub command: &'static str,
    /// The options that take a value.
    pub valued: &'static str,
    pub plain: &'static str,
    /// What to tell someone who passes another option.
    pub advice: &'static str,
}

impl Syntax {
    /// Parses a command line, in which a long option may be abbreviated.
    pub fn parse<'a>(&self, words: &[&'a str]) -> Result<Args<'a>> {
        let args = Args::new(&self.spell_out(words)?, self.valued);
        match args.unknown_option(&format!("{} {}", self.valued, self.plain)) {
            Some(option) => self.reject(&format!("unrecognized option `{option}`")),
            None => Ok(args),
        }
    }

    fn names(&self) -> impl Iterator<Item = &'static str> {
        let valued = self.valued.split_whitespace();
        valued.chain(self.plain.split_whitespace())
    }

    fn spell_out<'a>(&self, words: &[&'a str]) -> Result<Vec<&'a str>> {
        // Debian's adduser has no short options, so it reads `-u` as an abbreviation too.
        let has_short_options = self.names().any(|name| !name.starts_with("--"));
        let prefix = if has_short_options { "--" } else { "-" };

        let mut spelled: Vec<&str> = Vec::new();
        for word in words {
            let is_value = spelled.last().is_some_and(|last| among(last, self.valued));
            if is_value || !word.starts_with(prefix) || *word == "--" {
                spelled.push(word);
                continue;
            }

            let (option, value) = match word.split_once('=') {
                Some((option, value)) => (option, Some(value)),
                None => (*word, None),
            };
            spelled.push(self.full_name(option)?);
            spelled.extend(value);
        }
        Ok(spelled)
    }

    fn full_name(&self, option: &str) -> Result<&'static str> {
        let start = format!("--{}", option.trim_start_matches('-').to_lowercase());
        if let Some(name) = self.names().find(|name| *name == start) {
            return Ok(name);
        }

        let candidates = Vec::from_iter(self.names().filter(|name| name.starts_with(&start)));
        match candidates[..] {
            [name] => Ok(name),
            [] => self.reject(&format!("unrecognized option `{option}`")),
            _ => self.reject(&format!("the option `{option}` is ambiguous")),
        }
    }

    fn reject<T>(&self, why: &str) -> Result<T> {
        refused(format!("{}: {why}. {}", self.command, self.advice))
    }
}
