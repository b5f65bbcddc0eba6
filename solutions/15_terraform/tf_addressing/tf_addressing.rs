mod model;

use model::{Block, ExpandError, Instance, MoveError, Moved, Repeat, State, Value, without_key};
use std::collections::{BTreeMap, BTreeSet};

pub fn expand(blocks: &[Block]) -> Result<Vec<Instance>, ExpandError> {
    expand_module(blocks, "", None)
}

/// Expands one module instance's blocks. `parent_each` is that instance's `each` value.
fn expand_module(
    blocks: &[Block],
    prefix: &str,
    parent_each: Option<&Value>,
) -> Result<Vec<Instance>, ExpandError> {
    let mut resources = Vec::new();
    for block in blocks {
        let address = format!("{prefix}{}", block.name);
        for instance in instances(address, &block.repeat, parent_each)? {
            match &block.children {
                None => resources.push(instance),
                Some(children) => {
                    let prefix = format!("{}.", instance.address);
                    resources.extend(expand_module(children, &prefix, instance.each.as_ref())?);
                }
            }
        }
    }
    Ok(resources)
}

/// Returns the instances of a single block, without expanding its children.
fn instances(
    address: String,
    repeat: &Repeat,
    parent_each: Option<&Value>,
) -> Result<Vec<Instance>, ExpandError> {
    let value = match repeat {
        Repeat::Single => {
            return Ok(vec![Instance {
                address,
                each: None,
            }]);
        }
        Repeat::Count(Value::ParentEach) | Repeat::ForEach(Value::ParentEach) => parent_each,
        Repeat::Count(value) | Repeat::ForEach(value) => Some(value),
    };

    let indexed = |i: i64| Instance {
        address: format!("{address}[{i}]"),
        each: None,
    };
    let keyed = |key: &String, value: Value| Instance {
        address: format!("{address}[\"{key}\"]"),
        each: Some(value),
    };

    Ok(match (repeat, value) {
        (Repeat::Count(_), Some(&Value::Number(n @ 0..))) => (0..n).map(indexed).collect(),
        (Repeat::ForEach(_), Some(Value::Map(map))) => map
            .iter()
            .map(|(key, value)| keyed(key, value.clone()))
            .collect(),
        // A `BTreeSet` sorts the keys and removes duplicates.
        (Repeat::ForEach(_), Some(Value::Set(keys))) => BTreeSet::from_iter(keys)
            .into_iter()
            .map(|key| keyed(key, Value::String(key.clone())))
            .collect(),
        // Addresses have to be known at plan time, and they are printed, so they can't be secret.
        (_, Some(Value::Unknown)) => return Err(ExpandError::Unknown(address)),
        (_, Some(Value::Sensitive)) => return Err(ExpandError::Sensitive(address)),
        _ => return Err(ExpandError::Invalid(address)),
    })
}

/// `configured` holds the addresses of the instances in the new configuration.
pub fn apply_moves(
    state: &State,
    moves: &[Moved],
    configured: &BTreeSet<String>,
) -> Result<State, MoveError> {
    // A shared `from` collapses in the map and a shared `to` collapses in the set, so either leaves
    // fewer targets than there are moves.
    let next_address: BTreeMap<_, _> = moves.iter().map(|m| (&m.from, &m.to)).collect();
    if BTreeSet::from_iter(next_address.values()).len() < moves.len() {
        return Err(MoveError::Ambiguous);
    }

    // Follow each chain to its end. No two moves share a `to`, so a chain can only loop by
    // returning to its start.
    let mut destinations = BTreeMap::new();
    for Moved { from, to } in moves {
        let mut end = to;
        while let Some(&further) = next_address.get(end) {
            if end == from {
                return Err(MoveError::Cycle);
            }
            end = further;
        }
        destinations.insert(from, end);
    }

    let mentioned: BTreeSet<_> = moves
        .iter()
        .flat_map(|m| [without_key(&m.from), without_key(&m.to)])
        .collect();

    let mut moved = State::new();
    for (address, &id) in state {
        // Adding or removing `count` implies a move between `x` and `x[0]`, unless a move mentions
        // `x`.
        let counterpart = match address.strip_suffix("[0]") {
            Some(bare) => bare.to_string(),
            None => format!("{address}[0]"),
        };
        let has_implied_move = configured.contains(&counterpart)
            && !state.contains_key(&counterpart)
            && !mentioned.contains(without_key(address));

        let target = match destinations.get(address) {
            Some(&end) => end,
            None if has_implied_move => &counterpart,
            None => address,
        };

        if moved.insert(target.clone(), id).is_some() {
            return Err(MoveError::Occupied);
        }
    }
    Ok(moved)
}

/// The zones are distinct.
pub fn refactor(zones: &[&str]) -> (Block, Vec<Moved>) {
    let name = "aws_subnet.private";
    let keys = zones.iter().map(|zone| zone.to_string()).collect();
    let block = Block {
        name: name.into(),
        repeat: Repeat::ForEach(Value::Set(keys)),
        children: None,
    };

    // The old indexes follow the list's order, not the sorted order of the new keys.
    let moves = zones.iter().enumerate().map(|(i, zone)| Moved {
        from: format!("{name}[{i}]"),
        to: format!("{name}[\"{zone}\"]"),
    });
    (block, moves.collect())
}

#[cfg(test)]
mod tests;
