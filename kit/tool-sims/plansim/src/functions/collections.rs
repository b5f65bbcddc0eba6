//! Functions on lists, maps and sets.

use super::each;
use crate::error::{Result, fail};
use crate::types::Type;
use crate::value::Map;
use crate::value::Value::{self, Bool, List, Null};

pub(super) fn lists(name: &str, args: &[Value]) -> Result<Option<Value>> {
    let filled = |value: &&Value| !value.is_null() && **value != "".into();
    let first = |found: Option<&Value>| match found {
        Some(value) => Ok(value.clone()),
        None => fail!(Value, "all arguments are empty"),
    };
    Ok(Some(match (name, args) {
        ("length", [Value::String(text)]) => text.chars().count().into(),
        ("length", [value]) => value.pairs()?.len().into(),
        ("tolist", [value]) => Type::List(Type::Any.into()).convert(value)?,
        ("concat", [_, ..]) => List(each(args, Value::to_list)?.concat()),
        ("contains", [list, item]) => Bool(list.to_items()?.contains(item)),
        ("alltrue", [list]) => Bool(!each(list.to_items()?, Value::to_bool)?.contains(&false)),
        ("anytrue", [list]) => Bool(each(list.to_items()?, Value::to_bool)?.contains(&true)),
        ("compact", [list]) => List(list.to_items()?.iter().filter(filled).cloned().collect()),
        ("coalesce", _) => first(args.iter().find(filled))?,
        ("coalescelist", _) => first(args.iter().find(|list| !list.items().is_empty()))?,
        ("reverse", [list]) => List(list.to_items()?.iter().rev().cloned().collect()),
        ("flatten", [list]) => List(flatten(list.to_items()?)),
        ("chunklist", [list, size]) => {
            let size = match size.to_count()? {
                0 => usize::MAX,
                size => size,
            };
            List(
                list.to_items()?
                    .chunks(size)
                    .map(|chunk| List(chunk.to_vec()))
                    .collect(),
            )
        }
        ("distinct", [list]) => {
            let mut seen = Vec::new();
            for item in list.to_items()? {
                if !seen.contains(item) {
                    seen.push(item.clone());
                }
            }
            List(seen)
        }
        ("sort", [list]) => {
            let mut texts = each(list.to_items()?, Value::to_text)?;
            texts.sort();
            List(texts.into_iter().map(Value::String).collect())
        }
        ("element", [list, index]) => match list.to_list()? {
            [] => fail!(Value, "the list is empty"),
            items => items[Value::Number(index.to_number()?.rem_euclid(items.len() as f64))
                .to_count()?
                % items.len()]
            .clone(),
        },
        ("index", [list, item]) => match list.to_list()?.iter().position(|other| other == item) {
            Some(index) => index.into(),
            None => fail!(Value, "{item} is not in the list"),
        },
        ("slice", [list, from, to]) => {
            match list.to_list()?.get(from.to_count()?..to.to_count()?) {
                Some(items) => List(items.to_vec()),
                None => fail!(
                    Value,
                    "the range {from} to {to} is out of bounds for the list"
                ),
            }
        }
        ("matchkeys", [values, keys, wanted]) => {
            let (pairs, wanted) = (
                values.to_list()?.iter().zip(keys.to_list()?),
                wanted.to_items()?,
            );
            let found = pairs.filter(|(_, key)| wanted.contains(key));
            List(found.map(|(value, _)| value.clone()).collect())
        }
        ("one", [list]) => match list.to_items()? {
            [] => Null,
            [item] => item.clone(),
            _ => fail!(Value, "the collection has more than one element"),
        },
        _ => return Ok(None),
    }))
}

fn flatten(items: &[Value]) -> Vec<Value> {
    items
        .iter()
        .flat_map(|item| match item {
            List(inner) | Value::Set(inner) => flatten(inner),
            _ => vec![item.clone()],
        })
        .collect()
}

pub(super) fn maps_and_sets(name: &str, args: &[Value]) -> Result<Option<Value>> {
    Ok(Some(match (name, args) {
        ("tomap", [value]) => Type::Map(Type::Any.into()).convert(value)?,
        ("toset", [value]) => Type::Set(Type::Any.into()).convert(value)?,
        ("keys", [map]) => List(map.to_map()?.keys().cloned().map(Value::String).collect()),
        ("values", [map]) => List(map.to_map()?.values().cloned().collect()),
        ("lookup", [map, key] | [map, key, _]) => {
            match map.to_map()?.get(&key.to_text()?).or(args.get(2)) {
                Some(value) => value.clone(),
                None => fail!(Value, "the key {key} does not exist"),
            }
        }
        ("merge", _) => {
            let mut merged = Map::new();
            for map in args.iter().filter(|map| !map.is_null()) {
                merged.extend(map.to_map()?.clone());
            }
            Value::Map(merged)
        }
        ("zipmap", [keys, _]) if !keys.is_known() => Value::Unknown,
        ("zipmap", [keys, values]) => {
            let (keys, values) = (each(keys.to_items()?, Value::to_text)?, values.to_list()?);
            if keys.len() != values.len() {
                fail!(Value, "{} keys, but {} values", keys.len(), values.len());
            }
            Value::Map(keys.into_iter().zip(values.iter().cloned()).collect())
        }
        ("setunion", [_, ..]) => Value::set(each(args, Value::to_items)?.concat()),
        ("setintersection" | "setsubtract", [first, others @ ..]) => {
            let mut items = first.to_items()?.to_vec();
            for other in each(others, Value::to_items)? {
                items.retain(|item| other.contains(item) == (name == "setintersection"));
            }
            Value::set(items)
        }
        ("setproduct", [_, _, ..]) => {
            let mut rows = vec![Null];
            for items in each(args, Value::to_items)? {
                rows = rows
                    .iter()
                    .flat_map(|row| {
                        items
                            .chunks(1)
                            .map(|item| List([row.items(), item].concat()))
                    })
                    .collect();
            }
            if args.iter().all(|arg| matches!(arg, List(_))) {
                List(rows)
            } else {
                Value::set(rows)
            }
        }
        _ => return Ok(None),
    }))
}
