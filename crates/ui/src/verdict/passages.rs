//! Groups the sections of a failure's details into passages, each of which is ranked in its own way.

use backlings_judge::{Section, SectionKind};

use super::message::is_pointer;

/// Starts a Python traceback.
pub(super) const TRACEBACK: &str = "Traceback ";

pub(super) enum Passage<'a> {
    Labeled(&'a Section),
    /// A heading that ends in a colon, and its indented entries, such as a timeline.
    List(&'a Section),
    /// The commands that reproduce the failure, with their introduction.
    Replay {
        commands: String,
        remark: String,
    },
    /// A seed, or the path of a full record.
    Pointer(String),
    Prose(String),
}

pub(super) fn passages(sections: &[Section]) -> Vec<Passage<'_>> {
    let mut passages = Vec::new();
    for section in sections {
        let text = section.to_string();
        match (section.facts.kind, passages.last_mut()) {
            _ if !section.label.is_empty() => passages.push(Passage::Labeled(section)),
            (SectionKind::Reproduction, _) => passages.push(Passage::Replay {
                commands: text,
                remark: String::new(),
            }),
            (SectionKind::Remark, Some(Passage::Replay { remark, .. })) => *remark = text,
            (kind, _) if kind == SectionKind::Pointer || is_pointer(&text) => {
                passages.push(Passage::Pointer(text));
            }
            _ if is_list(section) => passages.push(Passage::List(section)),
            (_, Some(Passage::Prose(prose))) => *prose += &format!("\n{text}"),
            _ => passages.push(Passage::Prose(text)),
        }
    }
    passages
}

fn is_list(section: &Section) -> bool {
    let heading = &section.lines[0];
    section.lines.len() > 1 && heading.ends_with(':') && !heading.starts_with(TRACEBACK)
}
