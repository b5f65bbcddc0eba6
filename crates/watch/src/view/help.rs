//! Renders the help screen: the everyday keys, and the others that apply right now.

use backlings_base::text;
use backlings_ui::Tone;

use crate::keybindings::{Binding, EVERYDAY, OCCASIONAL, key_name};
use crate::session::Session;

const KEY_WIDTH: usize = 5;
/// The width of a key with its description. A terminal that has room for two gets two columns.
const COLUMN_WIDTH: usize = 40;

pub(super) fn lines(session: &Session) -> Vec<String> {
    let is_enabled = |binding: &&Binding| !session.is_disabled(binding.action);
    let everyday: Vec<_> = EVERYDAY.iter().filter(is_enabled).collect();
    let mut occasional: Vec<_> = OCCASIONAL.iter().filter(is_enabled).collect();
    occasional.retain(|binding| session.applies(binding.action));

    let mut lines = table(session, &everyday);
    if !occasional.is_empty() {
        lines.push(session.style.paint(Tone::Strong, "Right now"));
        lines.extend(table(session, &occasional));
    }
    lines
}

fn table(session: &Session, bindings: &[&Binding]) -> Vec<String> {
    let columns = (session.size.width / COLUMN_WIDTH).clamp(1, 2);
    let mut rows = vec![String::new(); bindings.len().div_ceil(columns)];

    for column in bindings.chunks(rows.len()) {
        for (row, binding) in rows.iter_mut().zip(column) {
            if !row.is_empty() {
                *row = text::pad(row, COLUMN_WIDTH);
            }
            let key = text::pad(&key_name(binding.action), KEY_WIDTH);
            *row += &format!(
                "  {} {}",
                session.style.paint(Tone::Info, key),
                binding.help
            );
        }
    }
    rows
}
