//! The `s`, `d` and `p` commands of `sed`.

use regex::Regex;

use crate::utilities::{input, regex, unescape, unsupported_call};
use crate::{Args, Call, Host, Result, failed, path};

/// A command, and the pattern that selects the lines it applies to.
struct Edit {
    address: Regex,
    substitution: Option<(Regex, String)>,
    /// The flags of `s`, or the letter of another command.
    flags: String,
}

pub(crate) fn run(call: Call, host: &mut dyn Host) -> Result<String> {
    let args = Args::only(&call.argv[1..], "-e", "-E -r -i -n")?;
    let (script, files) = match (args.values("-e"), &args.operands[..]) {
        (scripts, files) if !scripts.is_empty() => (scripts.join(";"), files),
        (_, [script, files @ ..]) => (script.to_string(), files),
        _ => return failed("sed: missing script"),
    };
    let Some(edits) = parse(&script, args.has("-E -r")) else {
        return unsupported_call(call);
    };
    if !args.has("-i") {
        return Ok(apply(&edits, &input(files, call, host)?, args.has("-n")));
    }
    for file in files {
        let text = apply(&edits, &input(&[file], call, host)?, args.has("-n"));
        host.write(&path::join(call.dir, file), &text, false)?;
    }
    Ok(String::new())
}

/// Removes the text up to the next unescaped `delimiter` from `rest`, and returns it.
fn delimited(rest: &mut &str, delimiter: char) -> Option<String> {
    let mut escaped = false;
    let (text, after) = rest.split_once(|c| {
        let ends = c == delimiter && !escaped;
        escaped = c == '\\' && !escaped;
        ends
    })?;
    *rest = after;
    Some(text.replace(&format!("\\{delimiter}"), &delimiter.to_string()))
}

fn parse(script: &str, extended: bool) -> Option<Vec<Edit>> {
    let (mut edits, mut rest) = (Vec::new(), script.trim());
    while !rest.is_empty() {
        let (mut address, mut substitution) = (String::new(), None);
        if let Some(after) = rest.strip_prefix('/') {
            rest = after;
            address = delimited(&mut rest, '/')?;
        }
        if let Some(after) = rest.trim_start().strip_prefix('s') {
            let delimiter = after.chars().next()?;
            rest = &after[delimiter.len_utf8()..];
            let pattern = regex(&delimited(&mut rest, delimiter)?, extended).ok()?;
            substitution = Some((pattern, replacement(&delimited(&mut rest, delimiter)?)));
        }
        let (flags, after) = rest.split_once([';', '\n']).unwrap_or((rest, ""));
        let known = if substitution.is_some() { "gp " } else { "dp " };
        if !flags.chars().all(|flag| known.contains(flag)) {
            return None;
        }
        let address = regex(&address, extended).ok()?;
        edits.push(Edit {
            address,
            substitution,
            flags: flags.into(),
        });
        rest = after.trim_start();
    }
    Some(edits)
}

/// Translates `&` and `\1` to the syntax of the regex crate.
fn replacement(text: &str) -> String {
    let (mut out, mut chars) = (String::new(), text.chars());
    while let Some(c) = chars.next() {
        match (c, if c == '\\' { chars.next() } else { None }) {
            ('&', _) => out += "${0}",
            ('$', _) | (_, Some('$')) => out += "$$",
            (_, Some(group @ '0'..='9')) => out += &format!("${{{group}}}"),
            (_, Some(letter @ ('n' | 't'))) => out += &unescape(&format!("\\{letter}")),
            (_, escaped) => out.push(escaped.unwrap_or(c)),
        }
    }
    out
}

fn apply(edits: &[Edit], text: &str, quiet: bool) -> String {
    let mut out = String::new();
    'lines: for line in text.lines() {
        let mut line = line.to_string();
        for edit in edits {
            if !edit.address.is_match(&line) {
                continue;
            }
            match &edit.substitution {
                Some((pattern, _)) if !pattern.is_match(&line) => continue,
                Some((pattern, with)) => {
                    let limit = usize::from(!edit.flags.contains('g'));
                    line = pattern.replacen(&line, limit, with).into();
                }
                None if edit.flags.contains('d') => continue 'lines,
                None => {}
            }
            if edit.flags.contains('p') {
                out.extend([&line, "\n"]);
            }
        }
        if !quiet {
            out.extend([&line, "\n"]);
        }
    }
    out
}
