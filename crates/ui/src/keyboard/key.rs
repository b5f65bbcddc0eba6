//! The keys that backlings recognizes.

/// A key press.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Key {
    /// A character, in the case it was typed.
    Char(char),
    /// Ctrl plus a character.
    Ctrl(char),
    /// Enter.
    Enter,
    /// Tab.
    Tab,
    /// Escape.
    Escape,
    /// Backspace.
    Backspace,
    /// Up arrow.
    Up,
    /// Down arrow.
    Down,
    /// Page Up.
    PageUp,
    /// Page Down.
    PageDown,
    /// Home.
    Home,
    /// End.
    End,
}

impl Key {
    /// Returns the key that types `character`.
    pub fn typing(character: char) -> Self {
        match character {
            '\n' => Self::Enter,
            '\t' => Self::Tab,
            character => Self::Char(character),
        }
    }

    /// Returns the character that the key types, if any.
    pub(super) fn character(self) -> Option<char> {
        match self {
            Self::Enter => Some('\n'),
            Self::Tab => Some('\t'),
            Self::Char(character) => Some(character),
            _ => None,
        }
    }
}
