//! Commands that create, move and remove files.

use super::{Args, modes};
use crate::error::{Result, refused, unsupported};
use crate::filesystem::{Content, File};
use crate::path;
use crate::shell::Shell;

pub(super) fn mkdir(shell: &mut Shell, args: &[&str]) -> Result {
    let args = Args::only(args, "-m --mode", "-p --parents -v")?;
    let mode = modes::apply(args.value("-m --mode").unwrap_or("755"), 0o755)?;
    for path in &args.operands {
        let dir = File {
            mode,
            ..File::dir()
        };
        if args.has("-p --parents") {
            shell.write(path, dir)?;
        } else if shell.files.get(&shell.path(path)).is_some() {
            return refused(format!(
                "mkdir: cannot create directory '{path}': File exists"
            ));
        } else {
            shell.create(path, dir)?;
        }
    }
    Ok(())
}

pub(super) fn touch(shell: &mut Shell, args: &[&str]) -> Result {
    let args = Args::only(args, "", "-a -m -c")?;
    for path in &args.operands {
        match shell.files.get(&shell.path(path)) {
            Some(_) if args.has("-a") && !args.has("-m") => {}
            Some(file) => shell.create(path, file.clone())?,
            None if args.has("-c") => {}
            None => shell.create(path, File::text(""))?,
        }
    }
    Ok(())
}

pub(super) fn list(shell: &Shell, args: &[&str]) -> Result<String> {
    let (args, mut names) = (Args::new(args, ""), String::new());
    for operand in if args.operands.is_empty() {
        &["."]
    } else {
        &args.operands[..]
    } {
        let path = shell.path(operand);
        if !shell.files.need(&path)?.is_dir() || args.has("-d") {
            names.extend([operand, "\n"]);
            continue;
        }
        for each in shell.files.glob(&path::join(&path, "*")) {
            if args.has("-a -A") || !path::name(&each).starts_with('.') {
                names.extend([path::name(&each), "\n"]);
            }
        }
    }
    Ok(names)
}

pub(super) fn temporary(shell: &mut Shell, args: &[&str]) -> Result<String> {
    let path = format!("/tmp/tmp.{}", shell.clock);
    shell.create(
        &path,
        if args.contains(&"-d") {
            File::dir()
        } else {
            File::text("")
        },
    )?;
    Ok(path + "\n")
}

/// Simulates `strip` and `upx`, which only make a binary smaller.
pub(super) fn strip(shell: &mut Shell, args: &[&str]) -> Result {
    let args = Args::new(args, "-o -R");
    for path in &args.operands {
        let file = shell.files.need(&shell.path(path))?.clone();
        shell.create(args.value("-o").unwrap_or(path), file)?;
    }
    Ok(())
}

pub(super) fn remove(shell: &mut Shell, name: &str, args: &[&str]) -> Result {
    let args = Args::only(args, "", "-r -R --recursive -f --force -v")?;
    for operand in &args.operands {
        let path = shell.path(operand);
        if args.has("-f --force") && shell.files.get(&path).is_none() {
            continue;
        }
        let allowed = args.has("-r -R --recursive")
            || name == "rmdir" && shell.files.subtree(&path).len() == 1;
        if shell.files.need(&path)?.is_dir() && !allowed {
            return refused(format!("{name}: cannot remove the directory '{operand}'"));
        }
        shell.may_write(&path::parent(&path))?;
        shell.files.remove(&path);
    }
    Ok(())
}

/// Simulates `cp`, `mv`, `install` and `ln`.
pub(super) fn copy(shell: &mut Shell, name: &str, args: &[&str]) -> Result {
    let args = Args::only(
        args,
        "-m --mode -o -g -t",
        "-r -R -a -p -f -v -L -D -d -s -n --strip --recursive --archive --force --verbose",
    )?;
    if name == "install" && args.has("-d") {
        return args.operands.iter().try_for_each(|dir| {
            shell.write(dir, File::dir())?;
            installed(shell, &args, dir)
        });
    }
    let target = args.value("-t").map(|dir| format!("{dir}/"));
    let operands: Vec<&str> = args
        .operands
        .iter()
        .copied()
        .chain(target.as_deref())
        .collect();
    let Some((dest, sources)) = operands
        .split_last()
        .filter(|(_, sources)| !sources.is_empty())
    else {
        return refused(format!("{name}: missing file operand"));
    };
    for source in sources {
        let (from, mut to) = (shell.path(source), shell.path(dest));
        let into = shell.files.is_dir(&to) || dest.ends_with('/') && !shell.files.is_dir(&from);
        if into && !source.ends_with('.') {
            to = path::join(&to, path::name(source));
        }
        if name == "ln" && args.has("-s") {
            if args.has("-f --force") {
                shell.files.remove(&to);
            }
            shell.create(&to, File::new(Content::Link(source.to_string()), 0))?;
            continue;
        }
        if shell.files.need(&from)?.is_dir()
            && name != "mv"
            && !args.has("-r -R -a --recursive --archive")
        {
            return refused(format!(
                "{name}: -r not specified; omitting directory '{source}'"
            ));
        }
        if !args.has("-D") {
            shell.files.need(&path::parent(&to))?;
        }
        let tree = shell.files.subtree(&from);
        if name == "mv" || args.has("-a -p --archive") {
            shell.may_write(&to)?;
            shell.files.graft(&to, tree)?;
        } else {
            for (rest, file) in tree {
                shell.write(&path::join(&to, &rest), file)?;
            }
        }
        match name {
            "mv" => shell.files.remove(&from),
            "install" => installed(shell, &args, &to)?,
            _ => {}
        }
    }
    Ok(())
}

fn installed(shell: &mut Shell, args: &Args, path: &str) -> Result {
    modes::change(
        shell,
        "chmod",
        &[args.value("-m --mode").unwrap_or("755"), path],
    )?;
    if !args.has("-o -g") {
        return Ok(());
    }
    let owner = ["-o", "-g"]
        .map(|option| args.value(option).unwrap_or("0"))
        .join(":");
    modes::change(shell, "chown", &[&owner, path])
}

pub(super) fn find(shell: &mut Shell, args: &[&str]) -> Result<String> {
    let (top, mut rest) = args.split_first().unwrap_or((&".", &[]));
    let top = shell.path(top);
    shell.files.need(&top)?;
    let mut found = shell.files.subtree(&top);
    loop {
        match rest {
            ["-name", pattern, ..] => {
                found.retain(|(path, _)| path::matches(pattern, path::name(path)))
            }
            ["-type", kind @ ("f" | "d"), ..] => {
                found.retain(|(_, file)| file.is_dir() == (*kind == "d"))
            }
            ["-maxdepth", depth, ..] => {
                let depth = depth.parse().unwrap_or(0);
                found.retain(|(path, _)| path::parts(path).len() <= depth)
            }
            // The commands below tolerate a directory that is already gone.
            ["-prune" | "-depth", more @ ..] => {
                rest = more;
                continue;
            }
            _ => break,
        }
        rest = &rest[2..];
    }
    let command = match rest {
        [] | ["-print"] => &["echo", "{}"][..],
        ["-delete"] => &["rm", "-rf", "{}"],
        ["-exec", command @ .., "+" | ";"] => command,
        _ => {
            return unsupported(
                "this form of `find`",
                "Use only -name, -type, -maxdepth, -exec and -delete.",
            );
        }
    };
    let run = |(each, _): &(String, File)| {
        let path = path::join(&top, each);
        let argv = command.iter().map(|word| word.replace("{}", &path));
        shell.start(&argv.collect::<Vec<_>>())
    };
    found.iter().map(run).collect()
}
