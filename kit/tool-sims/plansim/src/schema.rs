//! Validates a block's arguments and nested blocks against the provider schema.
//!
//! `schema.txt` contains the names and types that `terraform providers schema -json` prints for
//! version 6.46 of the AWS provider, plus the arguments of two backends. Each `[path]` is
//! followed by fields in the form `name:TYPE`, with an optional flag.
//!
//! - Types: `s` string, `n` number, `b` bool, `x` any, `l` list of strings, `u` set of strings, `m`
//!   map of strings, `B` repeated block, `O` at most one block, `A` block that can also be written
//!   as an argument.
//! - Flags: `!` required, `?` computed unless set, `=` always computed.

use crate::aws_values;
use crate::error::{Kind, Result, fail, unsupported};
use crate::expr::Scope;
use crate::instance::required;
use crate::types::Type;
use crate::value::{Map, Value};
use hcl_edit::structure::Body;
use sim_common::note;
use std::collections::BTreeMap;
use std::sync::LazyLock;

pub(crate) struct Field(&'static str);
type Fields = BTreeMap<&'static str, Field>;

static SCHEMA: LazyLock<BTreeMap<&str, Fields>> = LazyLock::new(|| {
    let blocks = include_str!("schema.txt")
        .split('[')
        .filter_map(|block| block.split_once(']'));
    blocks
        .map(|(path, fields)| {
            let fields = fields
                .split_ascii_whitespace()
                .filter_map(|field| field.split_once(':'));
            (
                path,
                fields.map(|(name, code)| (name, Field(code))).collect(),
            )
        })
        .collect()
});

impl Field {
    pub(crate) fn is_computed(&self) -> bool {
        matches!(self.0.as_bytes(), [_, b'?' | b'='])
    }

    pub(crate) fn is_block(&self) -> bool {
        self.0.as_bytes()[0].is_ascii_uppercase()
    }

    pub(crate) fn value_type(&self) -> Type {
        match self.0.as_bytes()[0] {
            b's' => Type::String,
            b'n' => Type::Number,
            b'b' => Type::Bool,
            b'l' => Type::List(Type::String.into()),
            b'u' => Type::Set(Type::String.into()),
            b'm' => Type::Map(Type::String.into()),
            _ => Type::Any,
        }
    }
}

pub(crate) fn fields(path: &str) -> Result<&'static Fields> {
    match SCHEMA.get(path) {
        Some(fields) => Ok(fields),
        None => unsupported(
            format!("`{path}`"),
            "Leave it out, because the exercise doesn't need it.",
        ),
    }
}

/// Returns a body's non-null arguments, and its nested blocks as lists. The meta-arguments in
/// `meta` are skipped.
pub(crate) fn read(scope: &Scope, path: &str, body: &Body, meta: &[&str]) -> Result<Value> {
    let (fields, mut map) = (fields(path)?, Map::new());
    for line in body
        .attributes()
        .filter(|line| !meta.contains(&line.key.as_str()))
    {
        let name = line.key.as_str();
        let field = match fields.get(name) {
            None if path == "aws_eip" && name == "vpc" => fail!(
                Invalid,
                "version 6 of the AWS provider replaced `vpc = true` with `domain = \"vpc\"`"
            ),
            None => fail!(Invalid, "{path} has no argument `{name}`"),
            Some(field) if field.0.ends_with('=') => {
                fail!(Invalid, "`{name}` is computed and cannot be set")
            }
            Some(field) if field.0.starts_with(['B', 'O']) => {
                fail!(Invalid, "`{name}` is a block: write it without `=`")
            }
            Some(field) => field,
        };
        match scope
            .eval(&line.value)
            .and_then(|value| field.value_type().convert(&value))
        {
            Ok(Value::Null) => {}
            Ok(value) => {
                if scope.is_planning() {
                    aws_values::check(path, name, &value)?;
                }
                map.insert(name.into(), value);
            }
            Err(error) if error.kind == Kind::Value => return Err(error.in_argument(name)),
            Err(error) => return Err(error),
        }
    }
    for block in body
        .blocks()
        .filter(|block| !meta.contains(&block.ident.as_str()))
    {
        let (name, (content, scopes)) = match (block.ident.as_str(), block.labels.as_slice()) {
            ("dynamic", [name]) => (name.as_str(), dynamic(scope, name.as_str(), &block.body)?),
            ("provisioner" | "connection", _) if !meta.is_empty() => {
                note::ignored("provisioners".into());
                continue;
            }
            (name, []) => (name, (&block.body, vec![scope.clone()])),
            (name, _) => fail!(Invalid, "the block `{name}` has too many labels"),
        };
        let field = match fields.get(name) {
            Some(field) if field.is_block() => field,
            Some(_) => fail!(Invalid, "`{name}` is an argument: write it with `=`"),
            None => fail!(Invalid, "{path} has no block `{name}`"),
        };
        for scope in scopes {
            let blocks = map.entry(name.into()).or_default();
            if field.0.starts_with('O') && !blocks.is_null() {
                fail!(Invalid, "only one `{name}` block is allowed");
            }
            *blocks = Value::List(
                [
                    blocks.items(),
                    &[read(&scope, &format!("{path}.{name}"), content, &[])?],
                ]
                .concat(),
            );
        }
    }
    match fields
        .iter()
        .find(|(name, field)| matches!(field.0.as_bytes(), [_, b'!']) && !map.contains_key(**name))
    {
        Some((name, _)) => fail!(Invalid, "{path} requires `{name}`"),
        None => Ok(Value::Map(map)),
    }
}

/// Returns the content of a `dynamic` block and a scope for each iteration.
fn dynamic<'a, 'b>(
    scope: &Scope<'a>,
    name: &str,
    body: &'b Body,
) -> Result<(&'b Body, Vec<Scope<'a>>)> {
    let Some(content) = body.get_blocks("content").next() else {
        fail!(Invalid, "`dynamic` requires a `content` block");
    };
    let mut keys = body.attributes().map(|line| line.key.as_str());
    if let Some(key) = keys.find(|key| !matches!(*key, "for_each" | "iterator" | "labels")) {
        note::ignored(format!(
            "`{key}` outside the `content` of a `dynamic` block"
        ));
    }
    if body.blocks().count() > 1 {
        note::ignored("the blocks in a `dynamic` block other than its first `content`".into());
    }
    let name = body
        .get_attribute("iterator")
        .and_then(|line| line.value.as_variable())
        .map_or(name, |name| name.as_str());
    let pairs = match required(scope, body, "for_each")? {
        Value::Unknown => vec![(Value::Unknown, Value::Unknown)],
        source => source.pairs()?,
    };
    let scopes = pairs
        .into_iter()
        .map(|(key, value)| scope.with(name, Value::object(&[("key", key), ("value", value)])));
    Ok((&content.body, scopes.collect()))
}
