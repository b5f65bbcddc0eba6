//! Reads input from the Windows console.

use std::io;

use crossterm::event::{self, Event, KeyCode, KeyEvent, KeyEventKind, KeyModifiers};

use super::burst::Burst;
use super::key::Key;

pub(super) fn read_burst() -> io::Result<Burst> {
    let mut burst = Burst::default();
    loop {
        match event::read()? {
            Event::Key(key) => burst.keys.extend(convert(key)),
            Event::Resize(..) => burst.is_resized = true,
            _ => {}
        }
        if !event::poll(burst.pause())? {
            return Ok(burst);
        }
    }
}

/// Converts a crossterm event. Returns `None` for key releases and unsupported keys.
fn convert(event: KeyEvent) -> Option<Key> {
    if event.kind == KeyEventKind::Release {
        return None;
    }
    let ctrl = event.modifiers.contains(KeyModifiers::CONTROL);
    Some(match event.code {
        KeyCode::Char(character) if ctrl => Key::Ctrl(character.to_ascii_lowercase()),
        KeyCode::Char(character) => Key::Char(character),
        KeyCode::Enter => Key::Enter,
        KeyCode::Tab => Key::Tab,
        KeyCode::Esc => Key::Escape,
        KeyCode::Backspace => Key::Backspace,
        KeyCode::Up => Key::Up,
        KeyCode::Down => Key::Down,
        KeyCode::PageUp => Key::PageUp,
        KeyCode::PageDown => Key::PageDown,
        KeyCode::Home => Key::Home,
        KeyCode::End => Key::End,
        _ => return None,
    })
}
