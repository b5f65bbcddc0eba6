//! String functions.

use super::{dates, each, yaml};
use crate::Value::{self, Bool, List, String as Text};
use crate::error::{Kind, Result, fail, unsupported};
use crate::template;
use crate::types::Type;
use base64::prelude::{BASE64_STANDARD, Engine};
use regex::{Captures, Match, Regex};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

pub(super) fn call(name: &str, args: &[Value]) -> Result<Option<Value>> {
    let text = |index: usize| args[index].to_text();
    Ok(Some(match (name, args.len()) {
        ("tostring", 1) => Type::String.convert(&args[0])?,
        ("sensitive" | "nonsensitive", 1) => args[0].clone(),
        ("lower", 1) => Text(text(0)?.to_lowercase()),
        ("upper", 1) => Text(text(0)?.to_uppercase()),
        ("title", 1) => Text(
            text(0)?
                .split_inclusive(|c: char| !c.is_alphanumeric() && c != '_')
                .flat_map(|word| {
                    word.chars()
                        .take(1)
                        .flat_map(char::to_uppercase)
                        .chain(word.chars().skip(1))
                })
                .collect(),
        ),
        ("indent", 2) => {
            let spaces = " ".repeat(args[0].to_count()?.min(1000));
            Text(text(1)?.replace('\n', &format!("\n{spaces}")))
        }
        ("abspath", 1) => Text(format!("/shop/{}", text(0)?).trim_end_matches("/.").into()),
        ("basename", 1) => text(0)?
            .trim_end_matches('/')
            .rsplit('/')
            .next()
            .unwrap_or_default()
            .into(),
        ("md5", 1) => digest(&text(0)?, 32),
        ("sha1", 1) => digest(&text(0)?, 40),
        ("sha256", 1) => digest(&text(0)?, 64),
        ("strrev", 1) => Text(text(0)?.chars().rev().collect()),
        ("trimspace", 1) => text(0)?.trim().into(),
        ("chomp", 1) => text(0)?.trim_end_matches(['\r', '\n']).into(),
        ("trim", 2) => text(0)?.trim_matches(|c| args[1].str().contains(c)).into(),
        ("trimprefix", 2) => text(0)?.strip_prefix(&text(1)?).unwrap_or(&text(0)?).into(),
        ("trimsuffix", 2) => text(0)?.strip_suffix(&text(1)?).unwrap_or(&text(0)?).into(),
        ("startswith", 2) => Bool(text(0)?.starts_with(&text(1)?)),
        ("endswith", 2) => Bool(text(0)?.ends_with(&text(1)?)),
        ("strcontains", 2) => Bool(text(0)?.contains(&text(1)?)),
        ("split", 2) if text(0)?.is_empty() => {
            List(text(1)?.chars().map(|c| Text(c.into())).collect())
        }
        ("split", 2) => List(text(1)?.split(&text(0)?).map(Value::from).collect()),
        ("join", 2..) => Text(
            each(&each(&args[1..], Value::to_items)?.concat(), Value::to_text)?.join(&text(0)?),
        ),
        ("substr", 3) => {
            let (text, from, length) = (text(0)?, args[1].to_number()?, args[2].to_number()?);
            let from = if from < 0.0 {
                from + text.chars().count() as f64
            } else {
                from
            };
            let length = if length < 0.0 {
                usize::MAX
            } else {
                length as usize
            };
            Text(text.chars().skip(from as usize).take(length).collect())
        }
        ("replace", 3) => match text(1)?
            .strip_prefix('/')
            .and_then(|rest| rest.strip_suffix('/'))
        {
            Some(pattern) => Text(compile(pattern)?.replace_all(&text(0)?, text(2)?).into()),
            None => Text(text(0)?.replace(&text(1)?, &text(2)?)),
        },
        ("regexall", 2) => List(matches(&text(0)?, &text(1)?)?),
        ("regex", 2) => match matches(&text(0)?, &text(1)?)?.into_iter().next() {
            Some(found) => found,
            None => fail!(Value, "the pattern does not match"),
        },
        ("format", 1..) => format(&text(0)?, &args[1..])?,
        ("formatlist", 1..) => {
            let rows = args
                .iter()
                .filter_map(|arg| arg.to_items().ok())
                .map(<[_]>::len)
                .max()
                .unwrap_or(1);
            let row = |index: usize| -> Vec<Value> {
                args[1..]
                    .iter()
                    .map(|arg| arg[index].or(arg).clone())
                    .collect()
            };
            List(
                (0..rows)
                    .map(|index| format(&text(0)?, &row(index)))
                    .collect::<Result<_>>()?,
            )
        }
        ("jsonencode", 1) => Text(
            args[0]
                .to_string()
                .replace('<', "\\u003c")
                .replace('>', "\\u003e")
                .replace('&', "\\u0026"),
        ),
        ("yamlencode", 1) => Text(yaml::encode(&args[0])),
        ("templatestring", 2) => template::eval_text(&text(0)?, &args[1])?,
        ("formatdate", 2) => dates::format(&text(0)?, &text(1)?)?,
        ("jsondecode", 1) if text(0)?.starts_with("data.") => {
            return unsupported(
                "decoding a data source's result",
                "Pass the values in as variables.",
            );
        }
        ("jsondecode", 1) => match serde_json::from_str::<serde_json::Value>(&text(0)?) {
            Ok(json) => Value::from(&json),
            Err(error) => fail!(Value, "{error}"),
        },
        ("base64encode", 1) => Text(BASE64_STANDARD.encode(text(0)?)),
        ("base64decode", 1) => match BASE64_STANDARD.decode(text(0)?).map(String::from_utf8) {
            Ok(Ok(decoded)) => Text(decoded),
            _ => return args[0].mismatch("a Base64-encoded string"),
        },
        _ => return Ok(None),
    }))
}

/// Returns a placeholder for a hash: hexadecimal digits that depend only on `text`.
fn digest(text: &str, length: usize) -> Value {
    let hash = BuildHasherDefault::<DefaultHasher>::new().hash_one(text);
    format!("{hash:016x}").repeat(4)[..length].into()
}

fn compile(pattern: &str) -> Result<Regex> {
    // In Terraform, `\d` matches only ASCII digits, which is also much faster to compile.
    let parts: Vec<_> = pattern
        .split(r"\\")
        .map(|part| part.replace(r"\d", "[0-9]"))
        .collect();
    Regex::new(&parts.join(r"\\")).or_else(|error| {
        // Go also accepts literal braces and `\Q…\E`.
        let why = error.to_string();
        if why.contains("repetition") && pattern.contains('{') || pattern.contains(r"\Q") {
            let what = format!("the regular expression {pattern:?}");
            return unsupported(what, "Escape each special character with a backslash.");
        }
        fail!(Value, "{why}")
    })
}

fn matches(pattern: &str, text: &str) -> Result<Vec<Value>> {
    let regex = compile(pattern)?;
    let names: Vec<&str> = regex.capture_names().flatten().collect();
    let group = |found: Option<Match>| found.map_or(Value::Null, |found| found.as_str().into());
    let value = |found: Captures| match found.len() {
        1 => group(found.get(0)),
        _ if names.is_empty() => List(found.iter().skip(1).map(group).collect()),
        _ => Value::Map(
            names
                .iter()
                .map(|name| (name.to_string(), group(found.name(name))))
                .collect(),
        ),
    };
    Ok(regex.captures_iter(text).map(value).collect())
}

fn format(mut pattern: &str, args: &[Value]) -> Result<Value> {
    let (mut out, mut args) = (String::new(), args.iter());
    while let Some((before, rest)) = pattern.split_once('%') {
        out += before;
        let (width, rest) = rest.split_at(rest.bytes().take_while(u8::is_ascii_digit).count());
        let (verb, rest) = rest.split_at_checked(1).unwrap_or_default();
        let mut next = || {
            args.next()
                .ok_or_else(|| Kind::Value.error("too few arguments"))
        };
        let piece = match verb {
            "%" => "%".into(),
            "s" | "t" => next()?.to_text()?,
            "d" => next()?.to_number()?.to_string(),
            "q" => Text(next()?.to_text()?).to_string(),
            "v" => next().map(|value| value.to_text().unwrap_or_else(|_| value.to_string()))?,
            "x" => format!("{:x}", next()?.to_count()?),
            _ => {
                return unsupported(
                    format!("the format `%{width}{verb}`"),
                    "Use %s, %d or string interpolation.",
                );
            }
        };
        let missing =
            usize::from(width.parse::<u16>().unwrap_or(0)).saturating_sub(piece.chars().count());
        out += &if width.starts_with('0') { "0" } else { " " }.repeat(missing);
        out += &piece;
        pattern = rest;
    }
    if args.next().is_some() {
        fail!(Value, "too many arguments");
    }
    Ok(Text(out + pattern))
}
