//! The time and space complexity that an exercise declares, and how answers are compared with it.

mod growth;
mod notation;

use std::collections::{HashMap, HashSet};

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Deserialize;

pub use notation::{MAX_LENGTH as MAX_COMPLEXITY_LENGTH, NotationError};

use growth::Growth;
use notation::Token;

/// What a complexity measures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Resource {
    /// Running time.
    Time,
    /// Memory.
    Space,
}

impl Resource {
    /// Both resources, in the order in which an interviewer asks about them.
    pub const ALL: [Self; 2] = [Self::Time, Self::Space];

    /// Returns the name used in files and output.
    pub fn name(self) -> &'static str {
        match self {
            Self::Time => "time",
            Self::Space => "space",
        }
    }
}

/// The `[complexity]` table of `exercise.toml`, which describes the reference solution.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, BorshSerialize, BorshDeserialize)]
#[serde(deny_unknown_fields)]
pub struct Complexity {
    pub time: String,
    pub space: String,
    /// What the variables mean, such as "n is the number of nodes".
    #[serde(rename = "where")]
    pub variables: String,
    #[serde(default)]
    pub also_time: Vec<String>,
    #[serde(default)]
    pub also_space: Vec<String>,
}

impl Complexity {
    /// Returns the reference solution's complexity.
    pub fn reference(&self, resource: Resource) -> &str {
        match resource {
            Resource::Time => &self.time,
            Resource::Space => &self.space,
        }
    }

    /// Returns the reference solution's complexity, followed by the accepted alternatives.
    fn accepted(&self, resource: Resource) -> impl Iterator<Item = &str> {
        let others = match resource {
            Resource::Time => &self.also_time,
            Resource::Space => &self.also_space,
        };
        std::iter::once(self.reference(resource)).chain(others.iter().map(String::as_str))
    }

    /// Describes each value that doesn't parse.
    pub fn errors(&self) -> Vec<String> {
        let values = Resource::ALL.into_iter().flat_map(|of| self.accepted(of));
        let error = |value| Some(format!("\"{value}\": {}", parse(value).err()?));
        values.filter_map(error).collect()
    }

    /// Returns whether `answer` is equivalent to the reference solution's complexity or to one of
    /// the alternatives.
    ///
    /// # Errors
    /// Fails if `answer` isn't big O notation in this problem's variables.
    pub fn check(&self, resource: Resource, answer: &str) -> Result<bool, NotationError> {
        let mut tokens = notation::tokens(answer)?;
        for token in &mut tokens {
            if let Token::Variable(name) = *token {
                *token = self.resolve_variable(name)?;
            }
        }
        let growth = notation::parse(&tokens)?;

        // O(n + m) is linear in the size of the input.
        let linear = answer.to_lowercase().contains("linear") && parse("n") == parse(answer);
        let mut accepted = self.accepted(resource).flat_map(parse);
        Ok(accepted.any(|one| one == growth || (linear && one.is_sum_of_variables())))
    }

    /// Returns what a letter in an answer means in this problem.
    fn resolve_variable(&self, name: char) -> Result<Token, NotationError> {
        let used = self.used_variables();
        if used.contains(&name) || self.defined_variables().contains(&name) {
            return Ok(Token::Variable(name));
        }
        if let Some(&synonym) = graph_synonyms(&used).get(&name) {
            return Ok(Token::Variable(synonym));
        }

        match name {
            // People write n for the size of the input, whatever the problem calls it.
            'n' if used.len() <= 1 => Ok(Token::Variable(used.into_iter().next().unwrap_or('n'))),
            'x' => Ok(Token::Symbol('*')),
            _ => Err(NotationError::UnknownVariable(name)),
        }
    }

    fn used_variables(&self) -> HashSet<char> {
        let values = Resource::ALL.into_iter().flat_map(|of| self.accepted(of));
        let variable = |token| match token {
            Token::Variable(name) => Some(name),
            _ => None,
        };
        let tokens = values.flat_map(notation::tokens).flatten();
        tokens.filter_map(variable).collect()
    }

    /// Returns the one-letter words of `where`.
    fn defined_variables(&self) -> HashSet<char> {
        let words = self.variables.split(|c: char| !c.is_alphanumeric());
        let letters = words.filter_map(|word| word.parse::<char>().ok());
        letters.map(|letter| letter.to_ascii_lowercase()).collect()
    }
}

/// A graph's size is written either as V and E or as n and m. Maps the other pair to the one in use.
fn graph_synonyms(used: &HashSet<char>) -> HashMap<char, char> {
    const NOTATIONS: [[char; 2]; 2] = [['v', 'e'], ['n', 'm']];
    let is_used = |pair: &[char; 2]| pair.iter().all(|name| used.contains(name));
    let Some(own) = NOTATIONS.into_iter().find(is_used) else {
        return HashMap::new();
    };
    NOTATIONS
        .into_iter()
        .flat_map(|pair| pair.into_iter().zip(own))
        .collect()
}

fn parse(text: &str) -> Result<Growth, NotationError> {
    notation::parse(&notation::tokens(text)?)
}

#[cfg(test)]
mod tests;
