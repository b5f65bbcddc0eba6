//! Opens the pager's text in the editor: prose as Markdown, and a solution as a diff.

use backlings_ui::editor::Position;

use super::Watch;
use crate::effects::documents::ReadingCopy;
use crate::session::{Document, Event};

impl Watch {
    pub(super) fn open_document(&mut self, document: &Document) {
        // Otherwise the exercise could open on top of the text.
        self.arrivals.settle(&self.session);

        match self.runner.write_copies(document) {
            Ok(copies) => copies.iter().for_each(|copy| self.open_copy(copy)),
            Err(error) => self.event(Event::warning(format!("{error:#}"))),
        }
    }

    fn open_copy(&mut self, copy: &ReadingCopy) {
        let editor = match self.runner.editor() {
            Ok(editor) => editor,
            Err(error) => {
                return self.event(Event::Notice(self.runner.no_editor(&copy.path, &error)));
            }
        };

        let answer = copy.answer.as_ref();
        let diff = answer.and_then(|answer| editor.diff(&copy.path, answer));
        let command = diff.unwrap_or_else(|| editor.open(&Position::start(copy.path.clone())));

        let (warning, back) = self.runner.launch(&editor, command, &copy.path);
        self.events(warning.map(Event::Notice));
        if let Some(back) = back {
            self.resumed(back);
        }
    }
}
