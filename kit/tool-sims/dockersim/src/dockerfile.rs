//! Parses a Dockerfile, and checks the parts of it that don't depend on any image's files.

use parse_dockerfile::{Dockerfile, Instruction, Stage};
use shellsim::among;
use sim_common::note;

use crate::error::{Error, Result, refused, unsupported};
use crate::shell::expand::{Vars, expand};
use crate::{heredoc, image_config};

/// The names and values of an instruction's `--flags`.
pub(crate) type Flags = Vec<(String, String)>;

/// Returns the text to pass to [`parse`].
pub(crate) fn normalize(dockerfile: &str) -> String {
    heredoc::wrap_heredocs(dockerfile) + "\n"
}

pub(crate) fn parse(text: &str) -> Result<Dockerfile<'_>> {
    let has_several_heredocs =
        |line: &str| line.starts_with("COPY") && line.matches("<<").count() > 1;

    match parse_dockerfile::parse(text) {
        Ok(parsed) => Ok(parsed),
        Err(error) if text.lines().any(has_several_heredocs) => {
            let what = format!("several heredocs in one `COPY` ({error})");
            unsupported(what, "Use one `COPY` for each file.")
        }
        Err(error) => refused(format!("dockerfile parse error: {error}")),
    }
}

/// Returns the variables that `FROM` can use.
pub(crate) fn globals(parsed: &Dockerfile) -> Result<Vars> {
    let mut globals = Vars::new();
    for side in ["BUILD", "TARGET"] {
        for (name, value) in [
            ("PLATFORM", "linux/amd64"),
            ("OS", "linux"),
            ("ARCH", "amd64"),
            ("VARIANT", ""),
        ] {
            globals.insert(format!("{side}{name}"), value.into());
        }
    }

    for arg in parsed.global_args() {
        let declared = image_config::arguments(&arg.arguments.value, &globals, &globals)?;
        globals.extend(declared);
    }
    Ok(globals)
}

/// Returns the image or the earlier stage that a stage starts from.
pub(crate) fn base(stage: &Stage, globals: &Vars) -> Result<String> {
    for (_, platform) in image_config::flags(&stage.from.options, "platform", globals)? {
        if platform != "linux/amd64" {
            note::ignored(format!("`--platform={platform}`"));
        }
    }

    let base = expand(&stage.from.image.value, globals)?;
    if base.is_empty() {
        return refused(format!(
            "base name ({}) should not be blank. FROM can only use an ARG that comes before \
             the first FROM",
            stage.from.image.value
        ));
    }
    Ok(base)
}

/// Returns the checked flags of a `COPY`, an `ADD` or a `RUN`, and none for other instructions.
pub(crate) fn flags(instruction: &Instruction, vars: &Vars) -> Result<Flags> {
    let (flags, allowed) = match instruction {
        Instruction::Copy(copy) => (&copy.options, "from chown chmod link parents exclude"),
        Instruction::Add(add) => (
            &add.options,
            "chown chmod link exclude checksum keep-git-dir unpack",
        ),
        Instruction::Run(run) => (&run.options, "mount network security device"),
        _ => return Ok(Flags::new()),
    };

    let from = flags.iter().filter(|flag| flag.name.value == "from");
    let mut stages = from.filter_map(|flag| flag.value.as_ref());
    if stages.any(|stage| stage.value.contains('$')) {
        return refused(
            "variable expansion is not supported for --from. Define a stage with \
             `FROM ${NAME} AS stage`, and copy from that",
        );
    }

    let flags = image_config::flags(flags, allowed, vars)?;
    for (name, value) in &flags {
        match (name.as_str(), value.as_str()) {
            ("mount", _) => check_mount(value)?,
            ("network", "default" | "host" | "none") => {}
            ("network", _) => return refused(format!("invalid value for --{name}: {value:?}")),
            ("security" | "device", _) => note::ignored(format!("`RUN --{name}`")),
            _ => {}
        }
    }
    Ok(flags)
}

/// Checks the names and the values of a mount's options.
fn check_mount(text: &str) -> Result {
    for field in text.split(',') {
        let (name, value) = field.split_once('=').unwrap_or((field, "true"));
        let is_valid = match name.to_lowercase().as_str() {
            "type" => among(value, "bind cache tmpfs secret ssh"),
            "sharing" => among(&value.to_lowercase(), "shared private locked"),
            "ro" | "readonly" | "rw" | "readwrite" | "required" => {
                among(&value.to_lowercase(), "true false t f 1 0")
            }
            "uid" | "gid" => value.parse::<u32>().is_ok(),
            "mode" => u32::from_str_radix(value, 8).is_ok(),
            name if among(name, "target dst destination source src from id size env") => {
                field.contains('=')
            }
            _ => return refused(format!("unexpected key '{name}' in --mount={text}")),
        };
        if !is_valid {
            return refused(format!("invalid value for '{name}' in --mount={text}"));
        }
    }
    Ok(())
}

/// Returns the offset at which an instruction starts, if the simulator models it.
pub(crate) fn start(instruction: &Instruction) -> Option<usize> {
    let keyword = match instruction {
        Instruction::Add(it) => &it.add,
        Instruction::Arg(it) => &it.arg,
        Instruction::Cmd(it) => &it.cmd,
        Instruction::Copy(it) => &it.copy,
        Instruction::Entrypoint(it) => &it.entrypoint,
        Instruction::Env(it) => &it.env,
        Instruction::Expose(it) => &it.expose,
        Instruction::Healthcheck(it) => &it.healthcheck,
        Instruction::Label(it) => &it.label,
        Instruction::Onbuild(it) => &it.onbuild,
        Instruction::Run(it) => &it.run,
        Instruction::Stopsignal(it) => &it.stopsignal,
        Instruction::User(it) => &it.user,
        Instruction::Workdir(it) => &it.workdir,
        _ => return None,
    };
    Some(keyword.span.start)
}

/// Formats an instruction of the Dockerfile `text` on one line, for error messages.
pub(crate) fn describe(text: &str, instruction: &Instruction) -> String {
    let is_command = matches!(
        instruction,
        Instruction::Cmd(_) | Instruction::Entrypoint(_)
    );
    let Some(start) = start(instruction).filter(|_| !is_command) else {
        return "the image configuration".into();
    };
    image_config::logical_line(&text[start..])
        .split_whitespace()
        .collect::<Vec<_>>()
        .join(" ")
        .replace(heredoc::WRAPPER, "")
}

/// Adds the step that failed to an error, and points out a comment at the end of that step.
pub(crate) fn in_step(error: Error, instruction: &Instruction, step: &str) -> Error {
    // In a `RUN`, the shell removes the comment.
    if step.contains(" # ") && !matches!(instruction, Instruction::Run(_)) {
        let cause = "In a Dockerfile, `#` only starts a comment at the beginning of a line";
        return error.because(cause).at(step);
    }
    error.at(step)
}
