//! Handles the keys that belong to the pager: searching, scrolling and handing its text to the editor.

use super::{Pager, Source};
use crate::keybindings::Key;
use crate::session::{Effect, Overlay, Session};

/// The pager's text in a form that an editor can show. It reveals no more than the pager does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Document {
    Text {
        /// The file's name, whose extension tells the editor the format.
        name: String,
        text: String,
    },
    /// The solution to this item, to compare with the learner's code.
    Solution(usize),
}

impl Session {
    /// Handles a key, and puts the pager back on the screen if it stays open.
    pub(in crate::session) fn pager_key(&mut self, mut pager: Pager, key: Key) -> Vec<Effect> {
        if pager.search_key(key, self.page()) || pager.scroll(key, self.page()) {
            self.overlay = Some(Overlay::Pager(pager));
            return Vec::new();
        }

        match self.document(&pager.source) {
            Some(document) if matches!(key, Key::Char('v' | 'V')) => {
                vec![Effect::OpenDocument(document)]
            }
            _ => self.leave_pager(&pager.source, key),
        }
    }

    /// Returns what the pager can hand to the editor, if anything.
    pub(crate) fn document(&self, source: &Source) -> Option<Document> {
        let current_name = &self.item().name;
        // On a pass screen, this may still be the previous exercise.
        let shown_name = &self.items[self.shown_item()].name;
        let document = |name: String, text: &str| Document::Text {
            name,
            text: text.into(),
        };

        Some(match source {
            Source::Chapter(text) => document(format!("{}.md", file_stem(text)), text),
            Source::Statement(text) => document(format!("{current_name}-instructions.md"), text),
            Source::Hints(text) => document(format!("{shown_name}-hints.md"), text),
            Source::Map(text) => document(format!("{current_name}-starting-code.md"), text),
            Source::After | Source::Everything => {
                let text = &self.passed.as_ref()?.after.text;
                if text.trim().is_empty() {
                    return None;
                }
                document(format!("{shown_name}-explanation.md"), text)
            }
            Source::Answer(text) => document(format!("{shown_name}-answer.md"), text),
            Source::Reference { notes, diff } => {
                let text = format!("{}\n\n{diff}", notes.join("\n"));
                document(format!("{shown_name}-solution.diff"), &text)
            }
            Source::PartSolution(files) => {
                let name = files.first()?.0.replace('/', "-");
                let texts: Vec<&str> = files.iter().map(|(_, text)| text.as_str()).collect();
                document(format!("{shown_name}/solution-{name}"), &texts.join("\n"))
            }
            Source::Solution(_) => Document::Solution(self.shown_item()),
            Source::Help | Source::RealCheck(_) | Source::Dashboard(..) => return None,
        })
    }
}

/// Names a chapter's file after the start of its title.
fn file_stem(chapter: &str) -> String {
    const MAX_WORDS: usize = 6;

    let title = chapter.lines().next().unwrap_or_default().to_lowercase();
    let words = title.split(|it: char| !it.is_ascii_alphanumeric());
    let words = words.filter(|word| !word.is_empty()).take(MAX_WORDS);
    let mut parts = vec!["chapter"];
    parts.extend(words);
    parts.join("-")
}
