//! Groups the sections of a failure's details into passages, each of which is ranked in its own way.

use backlings_judge::{Section, SectionKind};

use super::message::is_pointer;

/// Starts a Python traceback.
pub(super) const TRACEBACK: &str = "Traceback ";

pub(super) enum Passage<'a> {
    Labeled(&'a Section<'a>),
    /// A heading that ends in a colon, and its indented entries, such as a timeline.
    List(&'a Section<'a>),
    /// The commands that reproduce the failure, with their heading and remarks.
    Replay(String),
    /// A seed, or the path of a full record.
    Pointer(String),
    Prose(String),
}

pub(super) fn passages<'a>(sections: &'a [Section<'a>]) -> Vec<Passage<'a>> {
    let mut passages = Vec::new();
    for section in sections {
        let text = section.to_string();
        if !section.label.is_empty() {
            passages.push(Passage::Labeled(section));
        } else if section.kind == SectionKind::Reproduction {
            let preface = take_preface(&mut passages);
            passages.push(Passage::Replay(preface + &text));
        } else if is_pointer(&text) {
            passages.push(Passage::Pointer(text));
        } else {
            match passages.last_mut() {
                Some(Passage::Replay(replay)) => *replay += &format!("\n{text}"),
                _ if is_list(section) => passages.push(Passage::List(section)),
                Some(Passage::Prose(prose)) => *prose += &format!("\n{text}"),
                _ => passages.push(Passage::Prose(text)),
            }
        }
    }
    passages
}

/// Removes the text between the last labeled section and the replay commands, which says how to
/// prepare for them. A test prints its own findings before the sections.
fn take_preface(passages: &mut Vec<Passage<'_>>) -> String {
    let [.., Passage::Labeled(_), Passage::Prose(preface)] = &passages[..] else {
        return String::new();
    };

    let preface = format!("{preface}\n");
    passages.pop();
    preface
}

fn is_list(section: &Section<'_>) -> bool {
    let heading = section.lines[0];
    section.lines.len() > 1 && heading.ends_with(':') && !heading.starts_with(TRACEBACK)
}
