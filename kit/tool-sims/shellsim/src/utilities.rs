//! The utilities that only transform text or start another program, such as `grep` and `xargs`.

use regex::Regex;

use crate::{Args, Call, Host, Result, among, failed, path, sed, unsupported};

/// The names of the utilities.
pub const NAMES: &str = "awk basename cat cut dirname echo env grep head printenv printf pwd \
    sed seq sort tail tee timeout tr uniq wc xargs";

/// Runs one of the utilities in [`NAMES`].
pub fn run(call: Call, host: &mut dyn Host) -> Result<String> {
    let (name, args) = (call.argv[0], &call.argv[1..]);
    match (name, args) {
        ("echo", _) => Ok(echo(args, false)),
        ("printf", _) => printf(args),
        ("pwd", _) => Ok(lines([call.dir])),
        ("basename", [file, suffix @ ..]) => {
            let name = path::name(file);
            Ok(lines([name.strip_suffix(&suffix.concat()).unwrap_or(name)]))
        }
        ("dirname", [file]) => Ok(lines([match file.trim_end_matches('/').rsplit_once('/') {
            Some(("", _)) => "/",
            Some((dir, _)) => dir,
            None => ".",
        }])),
        ("env" | "printenv", []) => Ok(lines(
            call.env
                .iter()
                .map(|(name, value)| format!("{name}={value}")),
        )),
        ("printenv", [name]) => match call.env.get(*name) {
            Some(value) => Ok(lines([value])),
            None => failed(format!("printenv: {name} is not set")),
        },
        ("env", [first, rest @ ..]) if !first.starts_with('-') => {
            let Some((name, value)) = first.split_once('=') else {
                return host.run(Call { argv: args, ..call });
            };
            let (argv, mut env) = (&[&["env"], rest].concat(), call.env.clone());
            env.insert(name.into(), value.into());
            run(
                Call {
                    argv,
                    env: &env,
                    ..call
                },
                host,
            )
        }
        ("timeout", [limit, argv @ ..]) if !limit.starts_with('-') && !argv.is_empty() => {
            host.run(Call {
                argv,
                replaces_shell: false,
                ..call
            })
        }
        ("xargs", _) => xargs(call, host),
        ("seq", [last] | [_, last]) => {
            let first = if args.len() == 2 { args[0] } else { "1" };
            Ok(lines(
                (number(first)?..=number(last)?)
                    .take(100_000)
                    .map(|n| n.to_string()),
            ))
        }
        ("tee", _) => {
            let args = Args::only(args, "", "-a --append")?;
            for file in args
                .operands
                .iter()
                .filter(|file| !file.starts_with("/dev/"))
            {
                host.write(
                    &path::join(call.dir, file),
                    call.input,
                    args.has("-a --append"),
                )?;
            }
            Ok(call.input.into())
        }
        ("tr", ["-d", set]) => Ok(call.input.replace(&characters(set)[..], "")),
        ("tr", [from, to]) if from.len() == 1 || !from.starts_with('-') => {
            let (from, to) = (characters(from), characters(to));
            let translate = |c| {
                let at = from.iter().position(|each| *each == c);
                at.and_then(|at| to.get(at).or(to.last()))
                    .map_or(c, |new| *new)
            };
            Ok(call.input.chars().map(translate).collect())
        }
        ("grep", _) => grep(call, host),
        ("sed", _) => sed::run(call, host),
        ("awk", _) => awk(call, host),
        ("cut", _) => cut(call, host),
        _ if among(name, "cat head tail sort uniq wc") => filter(call, host),
        _ => unsupported_call(call),
    }
}

pub(crate) fn unsupported_call<T>(call: Call) -> Result<T> {
    let rewrite = "Use a simpler form of the command, or write out the value that it computes.";
    unsupported(format!("`{}`", call.argv.join(" ")), rewrite)
}

fn lines<T: AsRef<str>>(lines: impl IntoIterator<Item = T>) -> String {
    lines
        .into_iter()
        .map(|line| line.as_ref().to_string() + "\n")
        .collect()
}

fn number(text: &str) -> Result<usize> {
    text.parse().or_else(|_| {
        unsupported(
            format!("`{text}` as a count"),
            "Use a plain positive number.",
        )
    })
}

/// Returns the contents of the files, or the standard input if there are none.
pub(crate) fn input(files: &[&str], call: Call, host: &mut dyn Host) -> Result<String> {
    let files = if files.is_empty() { &["-"] } else { files };
    let read = |file: &&str| match *file {
        "-" => Ok(call.input.into()),
        "/dev/null" => Ok(String::new()),
        _ => host.read(&path::join(call.dir, file)),
    };
    files.iter().map(read).collect()
}

/// Compiles a POSIX regular expression, which is either extended or basic.
pub(crate) fn regex(pattern: &str, extended: bool) -> Result<Regex> {
    let (mut translated, mut chars) = (String::new(), pattern.chars());
    while let Some(c) = chars.next() {
        let escaped = if c == '\\' { chars.next() } else { None };
        let c = escaped.unwrap_or(c);
        // In a basic expression, these are operators only when they are escaped.
        if escaped.is_some() != (!extended && "(){}|+?".contains(c)) {
            translated.push('\\');
        }
        translated.push(c);
    }
    Regex::new(&translated).or_else(|_| {
        let rewrite = "Write it without backreferences and lookaround.";
        unsupported(format!("the regular expression `{pattern}`"), rewrite)
    })
}

/// Interprets backslash escapes such as `\n`.
pub(crate) fn unescape(text: &str) -> String {
    let parts = text.split("\\\\");
    let parts = parts.map(|part| {
        part.replace("\\n", "\n")
            .replace("\\t", "\t")
            .replace("\\r", "\r")
    });
    parts.collect::<Vec<_>>().join("\\")
}

/// Simulates `echo`. Dash's version interprets escapes without `-e`.
pub(crate) fn echo(args: &[&str], escapes: bool) -> String {
    let count = args
        .iter()
        .take_while(|arg| among(arg, "-n -e -ne -en"))
        .count();
    let (options, text) = (args[..count].concat(), args[count..].join(" "));
    let text = if escapes || options.contains('e') {
        unescape(&text)
    } else {
        text
    };
    text + if options.contains('n') { "" } else { "\n" }
}

pub(crate) fn printf(args: &[&str]) -> Result<String> {
    let (["--", format, values @ ..] | [format, values @ ..]) = args else {
        return failed("printf: missing format");
    };
    let (format, mut values, mut out) = (unescape(format), values.iter(), String::new());
    loop {
        let (mut rest, before) = (format.as_str(), values.len());
        while let Some((text, tail)) = rest.split_once('%') {
            out += text;
            match tail.chars().next() {
                Some('%') => out.push('%'),
                Some('s' | 'd') => out += values.next().unwrap_or(&""),
                Some('b') => out += &unescape(values.next().unwrap_or(&"")),
                _ => {
                    return unsupported(
                        format!("the format {format:?}"),
                        "Use only `%s` and `%d`.",
                    );
                }
            }
            rest = &tail[1..];
        }
        out += rest;
        // The format is reused until the values run out.
        if values.len() == 0 || values.len() == before {
            return Ok(out);
        }
    }
}

/// Simulates `date` at a fixed time.
pub fn date(args: &[&str]) -> String {
    let format = args
        .iter()
        .find_map(|arg| arg.strip_prefix('+'))
        .unwrap_or("%FT%TZ");
    let fields = [
        ("%F", "%Y-%m-%d"),
        ("%T", "%H:%M:%S"),
        ("%Y", "2026"),
        ("%m", "01"),
        ("%d", "01"),
        ("%H", "00"),
        ("%M", "00"),
        ("%S", "00"),
        ("%s", "1767225600"),
    ];
    fields
        .iter()
        .fold(format!("{format}\n"), |text, (field, value)| {
            text.replace(field, value)
        })
}

/// Lists the characters in a set such as `a-z` or `[:upper:]`.
fn characters(set: &str) -> Vec<char> {
    let classes = [
        ("[:upper:]", "A-Z"),
        ("[:lower:]", "a-z"),
        ("[:digit:]", "0-9"),
        ("[:space:]", " \t\r\n"),
    ];
    let set = classes.iter().fold(unescape(set), |set, (class, members)| {
        set.replace(class, members)
    });
    let (mut all, mut rest) = (Vec::new(), &set.chars().collect::<Vec<_>>()[..]);
    while let [low, '-', high, tail @ ..] | [low @ high, tail @ ..] = rest {
        all.extend(*low..=*high);
        rest = tail;
    }
    all
}

fn xargs(call: Call, host: &mut dyn Host) -> Result<String> {
    let args = &call.argv[1..];
    let is_command = |at: &usize| !args[*at].starts_with('-') && call.argv[*at] != "-I";
    let (options, command) = args.split_at((0..args.len()).find(is_command).unwrap_or(args.len()));
    let options = Args::only(options, "-I", "-r")?;
    let command = if command.is_empty() {
        &["echo"]
    } else {
        command
    };
    let mut run = |argv: &[&str]| {
        host.run(Call {
            argv,
            input: "",
            replaces_shell: false,
            ..call
        })
    };
    let words: Vec<&str> = call.input.split_whitespace().collect();
    match options.value("-I") {
        Some(marker) => call
            .input
            .lines()
            .map(|line| {
                let argv: Vec<String> = command
                    .iter()
                    .map(|word| word.replace(marker, line.trim()))
                    .collect();
                run(&argv.iter().map(String::as_str).collect::<Vec<_>>())
            })
            .collect(),
        None if words.is_empty() && options.has("-r") => Ok(String::new()),
        None => run(&[command, &words].concat()),
    }
}

fn grep(call: Call, host: &mut dyn Host) -> Result<String> {
    let args = Args::only(
        &call.argv[1..],
        "-e -m",
        "-E -F -P -c -i -o -q -s -v -w -x --quiet",
    )?;
    let (patterns, files) = match (args.values("-e"), &args.operands[..]) {
        (patterns, files) if !patterns.is_empty() => (patterns, files),
        (_, [pattern, files @ ..]) => (vec![*pattern], files),
        _ => return failed("grep: missing pattern"),
    };
    let mut choices = Vec::new();
    for pattern in &patterns {
        choices.push(if args.has("-F") {
            regex::escape(pattern)
        } else {
            regex(pattern, args.has("-E -P"))?.to_string()
        });
    }
    let flag = |option, text| if args.has(option) { text } else { "" };
    let (case, word) = (flag("-i", "(?i)"), flag("-w", "\\b"));
    let (start, end, choices) = (flag("-x", "^"), flag("-x", "$"), choices.join("|"));
    let wanted = regex(
        &format!("{case}{start}{word}(?:{choices}){word}{end}"),
        true,
    )?;
    let text = input(files, call, host)?;
    let found = text
        .lines()
        .filter(|line| wanted.is_match(line) != args.has("-v"));
    let found: Vec<&str> = found
        .take(args.value("-m").map_or(Ok(usize::MAX), number)?)
        .collect();
    if found.is_empty() {
        failed(format!("grep: no line matches {:?}", patterns.join("|")))
    } else if args.has("-q --quiet") {
        Ok(String::new())
    } else if args.has("-c") {
        Ok(lines([found.len().to_string()]))
    } else if args.has("-o") {
        Ok(lines(
            found
                .iter()
                .flat_map(|line| wanted.find_iter(line))
                .map(|it| it.as_str()),
        ))
    } else {
        Ok(lines(found))
    }
}

/// Simulates the programs `{print $N}` and `/pattern/ {print $N}`.
fn awk(call: Call, host: &mut dyn Host) -> Result<String> {
    let args = Args::only(&call.argv[1..], "-F", "")?;
    let form = regex(
        r"^\s*(?:/(.*)/)?\s*\{\s*print \$(\d+|NF)\s*;?\s*\}\s*$",
        true,
    )?;
    let Some(program) = args
        .operands
        .first()
        .and_then(|program| form.captures(program))
    else {
        return unsupported_call(call);
    };
    let wanted = regex(program.get(1).map_or("", |it| it.as_str()), true)?;
    let text = input(&args.operands[1..], call, host)?;
    Ok(lines(
        text.lines()
            .filter(|line| wanted.is_match(line))
            .map(|line| {
                let mut fields = vec![line];
                match args.value("-F") {
                    Some(separator) => fields.extend(line.split(separator)),
                    None => fields.extend(line.split_whitespace()),
                }
                *fields
                    .get(program[2].parse().unwrap_or(fields.len() - 1))
                    .unwrap_or(&"")
            }),
    ))
}

fn cut(call: Call, host: &mut dyn Host) -> Result<String> {
    let args = Args::only(&call.argv[1..], "-d -f -c -b", "")?;
    let mut ranges = Vec::new();
    for range in args.value("-f -c -b").unwrap_or_default().split(',') {
        let (first, last) = range.split_once('-').unwrap_or((range, range));
        let bound = |text: &str, default| {
            if text.is_empty() {
                Ok(default)
            } else {
                number(text)
            }
        };
        ranges.push(bound(first, 1)?..=bound(last, usize::MAX)?);
    }
    let separator = if args.has("-f") {
        args.value("-d").unwrap_or("\t")
    } else {
        ""
    };
    Ok(lines(input(&args.operands, call, host)?.lines().map(
        |line| {
            if !line.contains(separator) {
                return line.to_string();
            }
            // Splitting at an empty separator also yields an empty string before the first character.
            let fields = line.split(separator).zip(usize::from(args.has("-f"))..);
            let chosen = fields.filter(|(_, at)| ranges.iter().any(|range| range.contains(at)));
            chosen
                .map(|(field, _)| field)
                .collect::<Vec<_>>()
                .join(separator)
        },
    )))
}

/// Simulates the utilities that select, reorder or count lines.
fn filter(call: Call, host: &mut dyn Host) -> Result<String> {
    let (name, mut words) = (call.argv[0], call.argv[1..].to_vec());
    // `head -1` is short for `head -n 1`.
    if let Some(count) = words.first().and_then(|word| word.strip_prefix('-'))
        && count.parse::<usize>().is_ok()
    {
        words.splice(..1, ["-n", count]);
    }
    let args = match name {
        "head" => Args::only(&words, "-n -c", "")?,
        "tail" => Args::only(&words, "-n", "")?,
        "sort" => Args::only(&words, "", "-r -u")?,
        "wc" => Args::only(&words, "", "-l -c -w")?,
        _ => Args::only(&words, "", "")?,
    };
    let text = input(&args.operands, call, host)?;
    let mut all: Vec<&str> = text.lines().collect();
    let count = args.value("-n").unwrap_or("10");
    match (name, args.value("-c")) {
        ("cat", _) => return Ok(text),
        ("head", Some(bytes)) => return Ok(text.chars().take(number(bytes)?).collect()),
        ("head", None) => all.truncate(number(count)?),
        ("tail", _) if count.starts_with('+') => {
            drop(all.drain(..all.len().min(number(count)?.saturating_sub(1))))
        }
        ("tail", _) => drop(all.drain(..all.len().saturating_sub(number(count)?))),
        ("wc", Some(_)) => return Ok(lines([text.len().to_string()])),
        ("wc", _) if args.has("-w") => {
            return Ok(lines([text.split_whitespace().count().to_string()]));
        }
        ("wc", _) => return Ok(lines([text.matches('\n').count().to_string()])),
        ("sort", _) => all.sort_unstable(),
        _ => {}
    }
    if name == "uniq" || args.has("-u") {
        all.dedup();
    }
    if args.has("-r") {
        all.reverse();
    }
    Ok(lines(all))
}
