#[derive(Debug)]
pub struct User {
    pub id: u64,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Action {
    Read,
    Change,
    Delete,
    Share,
}

#[derive(Debug)]
pub struct Note {
    pub owner: u64,
    /// User IDs, in any order.
    pub shared_with: Vec<u64>,
}

/// Authorizes an action: returns whether the user is allowed to perform it on the note.
pub fn may(who: &User, action: Action, note: &Note) -> bool {
    who.id == note.owner || (action == Action::Read && note.shared_with.contains(&who.id))
}

#[cfg(test)]
mod tests;
