//! The keys of proofs: two are alike when nothing differs that a verdict depends on, whoever built or checked out what.

use std::collections::BTreeMap;

use super::kit;
use super::pieces::Piece;
use crate::judge::Toolchain;
use crate::track::{
    ContentHash, Exercise, ExerciseKind, File, Signature, Track, TrackError, problem_text,
};

/// The version of the code that judges. Raise it when a verdict of `tests/dev_check/verdicts.rs` changes, or when the rules in
/// `judged.rs` ask for more: every proof is void then.
pub(super) const JUDGING: u32 = 2;

/// Makes the keys of one track's proofs.
pub(super) struct Keys {
    /// The compiler's release and host, by which proofs of different machines are told apart.
    pub(super) compiler: String,
    groups: BTreeMap<String, ContentHash>,
}

impl Keys {
    pub(super) fn new(track: &Track, toolchain: &Toolchain) -> Result<Self, TrackError> {
        let groups = track.groups().iter();
        let groups = groups.map(|group| {
            let seen = kit::of_group(track.bundle(), group)?;
            Ok((group.name.clone(), seen))
        });
        Ok(Self {
            compiler: format!("{} {}", toolchain.version, toolchain.host),
            groups: groups.collect::<Result<_, TrackError>>()?,
        })
    }

    /// What all verdicts on an exercise depend on, whatever the learner writes.
    pub(super) fn exercise(
        &self,
        track: &Track,
        exercise: &Exercise,
    ) -> Result<ContentHash, TrackError> {
        let group = self.groups[&track.group(exercise).name];
        let limits = exercise.limits;
        let mut context = format!(
            "{JUDGING} {} {} {:?} {group} {} {} {} {}",
            exercise.name,
            exercise.kind.name(),
            exercise.files,
            limits.seconds,
            limits.memory_mb,
            exercise.isolate,
            track.allowed_lints().join(","),
        );
        if !exercise.features.is_empty() || !exercise.data.is_empty() {
            context += &format!(" {:?} {:?}", exercise.features, exercise.data);
        }
        context.extend(track.house_rules().map(|rules| format!(" {rules:?}")));
        let given = track.pristine(exercise)?.into_iter();
        let given = given.filter(|file| !exercise.files.contains(&file.name));
        Ok(hash(
            &context,
            given.map(|file| (file.name, text(&file.bytes))),
        ))
    }
}

/// The key of one piece of an exercise, which is made of these files.
pub(super) fn piece(
    context: ContentHash,
    exercise: &Exercise,
    piece: &Piece,
    files: &[File],
) -> String {
    let files = files.iter().map(|file| {
        let text = text(&file.bytes);
        let whole = *piece == Piece::Lints || exercise.kind != ExerciseKind::Rust;
        let judged = match problem_text::header(&file.name, &text) {
            // No word of the problem's text changes a verdict.
            header if !whole => text[header.len()..].trim_start().to_string(),
            _ => text,
        };
        (file.name.clone(), judged)
    });
    hash(&context.to_string(), files).to_string()
}

/// The key under which the track records that a piece ends like this, and says this.
pub(super) fn seal(key: &str, ended: &Signature) -> String {
    let tests = ended.tests.join(" ");
    let parts = [key, &ended.verdict, &tests].map(|part| ("", part.as_bytes()));
    let said = ended.messages.iter();
    let said = said.map(|(test, message)| (test.as_str(), message.as_bytes()));
    ContentHash::of(parts.into_iter().chain(said)).to_string()
}

/// A file's text as every checkout has it, whatever git does to line endings.
pub(super) fn text(bytes: &[u8]) -> String {
    match std::str::from_utf8(bytes) {
        Ok(text) => text.replace("\r\n", "\n"),
        Err(_) => ContentHash::of([("", bytes)]).to_string(),
    }
}

fn hash(context: &str, files: impl Iterator<Item = (String, String)>) -> ContentHash {
    let files: Vec<(String, String)> = files.collect();
    let files = files
        .iter()
        .map(|(name, text)| (name.as_str(), text.as_bytes()));
    ContentHash::of([("", context.as_bytes())].into_iter().chain(files))
}
