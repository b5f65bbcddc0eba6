//! The built-in functions. Each submodule returns `None` for a function that it does not implement.

mod collections;
mod dates;
mod numbers;
mod strings;
mod yaml;

use crate::error::{Kind, Result, fail, unsupported};
use crate::{Value, files};

/// Functions that only rearrange elements, and therefore accept unknown elements.
const STRUCTURAL: &[&str] = &[
    "chunklist",
    "coalescelist",
    "concat",
    "element",
    "flatten",
    "keys",
    "length",
    "lookup",
    "merge",
    "one",
    "reverse",
    "setproduct",
    "slice",
    "tolist",
    "tomap",
    "values",
    "zipmap",
];

/// The built-in functions of Terraform and OpenTofu that the simulator doesn't implement.
const UNSUPPORTED: &str = "base64gunzip base64gzip base64sha256 base64sha512 \
    bcrypt cidrcontains convert csvdecode dirname ephemeralasnull filebase64sha256 \
    filebase64sha512 fileexists filemd5 fileset filesha1 filesha256 filesha512 issensitive \
    pathexpand rsadecrypt sha512 textdecodebase64 textencodebase64 timeadd timecmp transpose \
    urldecode urlencode uuid uuidv5 yamldecode";

pub(crate) fn call(name: &str, args: &[Value]) -> Result<Value> {
    if args.contains(&Value::Unknown)
        || !(STRUCTURAL.contains(&name) || args.iter().all(Value::is_known))
    {
        return Ok(Value::Unknown);
    }
    for family in [
        files::call,
        collections::lists,
        collections::maps_and_sets,
        numbers::arithmetic,
        numbers::addresses,
        strings::call,
    ] {
        match family(name, args) {
            Ok(None) => {}
            Ok(Some(value)) => return Ok(value),
            Err(error) if error.kind == Kind::Value => fail!(Value, "{name}(): {}", error.message),
            Err(error) => return Err(error),
        }
    }
    if UNSUPPORTED.split(' ').any(|known| known == name) {
        return unsupported(
            format!("the function `{name}`"),
            "Write its result as a literal value, or leave out the argument that uses it.",
        );
    }
    fail!(
        Invalid,
        "there is no function `{name}` that takes {} argument(s)",
        args.len()
    )
}

fn each<'a, T>(items: &'a [Value], convert: fn(&'a Value) -> Result<T>) -> Result<Vec<T>> {
    items.iter().map(convert).collect()
}
