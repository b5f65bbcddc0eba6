//! `proof.toml`, beside a solution: what was proved of an exercise, for whoever has the same content.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use serde::Deserialize;

use super::keys;
use super::pieces::{Fact, Facts, Piece};
use crate::track::{Exercise, Signature, Signatures, Track};

/// The proofs of one exercise.
#[derive(Debug, Deserialize)]
pub(super) struct Proof {
    /// The compiler that they were made with.
    compiler: String,
    proved: BTreeMap<Piece, Entry>,
}

#[derive(Debug, Deserialize)]
struct Entry {
    /// Stands for all that the proof depends on, and for how the piece ends.
    key: String,
    #[serde(default)]
    cargo: bool,
    #[serde(default)]
    runs: u32,
}

impl Proof {
    /// The name of its file.
    pub(super) const FILE: &str = "proof.toml";

    /// Where an exercise's proofs are, from the track's folder.
    pub(super) fn path(exercise: &Exercise) -> String {
        format!("{}/{}", exercise.solution_dir(), Self::FILE)
    }

    /// The recorded proofs. Without any that can be read, everything is judged.
    pub(super) fn read(track: &Track, exercise: &Exercise) -> Option<Self> {
        toml::from_str(&track.bundle().text(&Self::path(exercise)).ok()?).ok()
    }

    /// What is proved of a piece with this key, if it is that it ends like this.
    pub(super) fn fact(&self, piece: &Piece, key: &str, ended: Signature) -> Option<Fact> {
        let entry = self.proved.get(piece)?;
        (entry.key == keys::seal(key, &ended)).then(|| Fact {
            key: key.into(),
            compiler: self.compiler.clone(),
            ended,
            findings: Vec::new(),
            cargo: entry.cargo,
            runs: entry.runs,
            run_ms: None,
            verdict_ms: None,
            near_limit: false,
        })
    }
}

/// The text of `proof.toml`: of these facts, those in which this compiler found nothing to mend, and that end as the track says.
pub(super) fn to_toml(facts: &Facts, recorded: &Signatures, compiler: &str) -> String {
    let mut text = format!(
        "# What was proved of this exercise, and with which content: `backlings dev check --write` keeps it.\ncompiler = \"{compiler}\"\n\n[proved]\n"
    );
    let sound = |fact: &Fact| fact.findings.is_empty() && fact.compiler == compiler;
    for (piece, fact) in facts.iter().filter(|(_, fact)| sound(fact)) {
        let Some(ended) = piece.expected(recorded) else {
            continue;
        };
        let name = String::from(piece.clone());
        let name = match piece {
            Piece::Wrong(_) => toml::Value::from(name).to_string(),
            _ => name,
        };
        let _ = write!(
            text,
            "{name} = {{ key = \"{}\"",
            keys::seal(&fact.key, &ended)
        );
        match piece {
            Piece::Lints | Piece::Names => {}
            Piece::Solution => {
                let _ = write!(text, ", cargo = {}, runs = {}", fact.cargo, fact.runs);
            }
            Piece::Stub | Piece::Wrong(_) => {
                let _ = write!(text, ", cargo = {}", fact.cargo);
            }
        }
        text.push_str(" }\n");
    }
    text
}
