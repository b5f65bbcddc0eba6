//! Instructions that change only the image configuration, not the filesystem.

use parse_dockerfile::{Command, Flag, HealthcheckArguments, Instruction};
use shellsim::among;
use sim_common::note;

use crate::error::{Result, refused, unsupported};
use crate::image::Image;
use crate::shell::expand::{self, Vars, expand};

const SIGNALS: &str = "ABRT ALRM BUS CHLD CLD CONT FPE HUP ILL INT IO IOT KILL PIPE POLL PROF PWR \
    QUIT SEGV STKFLT STOP SYS TERM TRAP TSTP TTIN TTOU URG USR1 USR2 VTALRM WINCH XCPU XFSZ";

pub(crate) fn apply(image: &mut Image, instruction: &Instruction, globals: &Vars) -> Result {
    let vars = image.vars();
    match instruction {
        Instruction::Arg(arg) => {
            image
                .args
                .extend(arguments(&arg.arguments.value, &vars, globals)?)
        }
        Instruction::Env(env) => image.env.extend(pairs(&env.arguments.value, &vars)?),
        Instruction::Label(label) => drop(pairs(&label.arguments.value, &vars)?),
        Instruction::User(user) => {
            image.user = expand(user.arguments.value.trim(), &vars)?;
            if image.user.contains(char::is_whitespace) {
                return refused(format!("invalid user: {:?}", image.user));
            }
        }
        Instruction::Stopsignal(signal) => {
            let signal = expand(signal.arguments.value.trim(), &vars)?;
            let name = signal.to_uppercase();
            let name = name.trim_start_matches("SIG");
            if !among(name, SIGNALS) && !name.starts_with("RTM") && name.parse::<u8>().is_err() {
                return refused(format!("invalid signal: {signal}"));
            }
            image.stop_signal = Some(signal);
        }
        Instruction::Shell(shell) => {
            image.shell = shell
                .arguments
                .iter()
                .map(|word| word.value.to_string())
                .collect()
        }
        Instruction::Cmd(cmd) => {
            image.cmd = argv(&cmd.arguments, &image.shell)?;
            image.cmd_is_inherited = false;
        }
        Instruction::Entrypoint(entrypoint) => {
            image.entrypoint = argv(&entrypoint.arguments, &image.shell)?;
            if image.cmd_is_inherited {
                image.cmd.clear();
            }
        }
        Instruction::Expose(expose) => {
            for argument in &expose.arguments {
                for port in expand(&argument.value, &vars)?.split_whitespace() {
                    image.exposed.push(exposed(port)?);
                }
            }
        }
        Instruction::Healthcheck(check) => {
            for (name, value) in flags(
                &check.options,
                "interval timeout start-period start-interval retries",
                &Vars::new(),
            )? {
                if name != "retries" {
                    let seconds = seconds(&value)?;
                    if seconds > 0.0 && seconds < 0.001 {
                        return refused(format!("--{name} cannot be less than 1ms"));
                    }
                } else if value.parse::<u32>().is_err() {
                    return refused(format!("--retries must be a number, not {value:?}"));
                }
            }
            image.healthcheck = match &check.arguments {
                HealthcheckArguments::Cmd { arguments, .. } => argv(arguments, &image.shell)?,
                _ => Vec::new(),
            };
        }
        Instruction::Maintainer(_) => {}
        Instruction::Volume(_) => note::ignored("`VOLUME`".into()),
        _ => {
            return unsupported(
                "`ONBUILD`",
                "Write the instruction in the stage that needs it.",
            );
        }
    }
    Ok(())
}

fn exposed(text: &str) -> Result<String> {
    let (ports, protocol) = text.split_once('/').unwrap_or((text, "tcp"));
    let port = ports.rsplit(':').next().unwrap_or_default();
    if port.split('-').any(|port| port.parse::<u16>().is_err()) {
        return refused(format!("invalid containerPort: {port}"));
    }
    let protocol = protocol.to_lowercase();
    if !among(&protocol, "tcp udp sctp") {
        return refused(format!("invalid proto: {protocol}"));
    }
    Ok(format!("{port}/{protocol}"))
}

/// Returns the variables that `ARG` declares. A name without a value inherits the global one from
/// before the first `FROM`.
pub(crate) fn arguments(text: &str, vars: &Vars, globals: &Vars) -> Result<Vars> {
    let mut declared = Vars::new();
    for word in expand::split(text)? {
        declared.extend(match word.split_once('=') {
            Some((name, value)) => Some((name.to_string(), expand(value, vars)?)),
            None => globals
                .get(word)
                .map(|value| (word.to_string(), value.clone())),
        });
    }
    Ok(declared)
}

/// Parses `a=1 b=2` or the legacy form `a 1`.
fn pairs(text: &str, vars: &Vars) -> Result<Vars> {
    let words = expand::split(text)?;
    if let [name, _, ..] = words[..]
        && !name.contains('=')
    {
        return Ok(Vars::from([(
            name.into(),
            expand(&words[1..].join(" "), vars)?,
        )]));
    }
    match words.iter().find(|word| !word.contains('=')) {
        Some(word) => refused(format!(
            "can't find = in {word:?}. Must be of the form: name=value"
        )),
        None => arguments(text, vars, &Vars::new()),
    }
}

/// Returns the program and its arguments. The shell form is wrapped in a call to the shell.
pub(crate) fn argv(command: &Command, shell: &[String]) -> Result<Vec<String>> {
    match command {
        Command::Exec(words) => Ok(words
            .value
            .iter()
            .map(|word| word.value.to_string())
            .collect()),
        Command::Shell(text) => Ok([shell, &[logical_line(text.value)]].concat()),
        _ => unsupported(
            "this form of command",
            "Use the exec form or the shell form.",
        ),
    }
}

/// Joins the first line with its continuation lines, skipping any comments between them.
pub(crate) fn logical_line(text: &str) -> String {
    let mut joined = String::new();
    for line in text
        .lines()
        .map(str::trim_end)
        .filter(|line| !line.is_empty() && !line.trim_start().starts_with('#'))
    {
        match line.strip_suffix('\\') {
            Some(start) => joined += start,
            None => return joined + line,
        }
    }
    joined
}

/// Returns the names and values of an instruction's `--flags`.
pub(crate) fn flags(flags: &[Flag], allowed: &str, vars: &Vars) -> Result<Vec<(String, String)>> {
    flags
        .iter()
        .map(|flag| {
            let name = flag.name.value.to_string();
            if !among(&name, allowed) {
                return refused(format!("unknown flag: --{name}"));
            }
            let value = expand(flag.value.as_ref().map_or("", |value| &value.value), vars)?;
            let is_boolean = among(&name, "link parents keep-git-dir unpack");
            if !is_boolean && flag.value.is_none() {
                return refused(format!("missing a value on flag --{name}=VALUE"));
            }
            if is_boolean && !matches!(value.to_lowercase().as_str(), "" | "true" | "false") {
                return refused(format!("expecting a boolean for --{name}, not {value}"));
            }
            Ok((name, value))
        })
        .collect()
}

/// Parses a duration such as `1m30s` into seconds.
pub(crate) fn seconds(text: &str) -> Result<f64> {
    if text == "0" {
        return Ok(0.0);
    }
    let (mut sum, mut rest) = (0.0, text);
    loop {
        let (number, tail) = rest.split_at(rest.find(char::is_alphabetic).unwrap_or(rest.len()));
        let units = [
            ("ns", 1e-9),
            ("us", 1e-6),
            ("ms", 1e-3),
            ("s", 1.0),
            ("m", 60.0),
            ("h", 3600.0),
        ];
        match (
            number.parse::<f64>(),
            units.iter().find(|(unit, _)| tail.starts_with(unit)),
        ) {
            (Ok(number), Some((unit, factor))) if number >= 0.0 => {
                sum += number * factor;
                rest = &tail[unit.len()..];
            }
            (Ok(_), None) if tail.is_empty() => {
                return refused(format!("missing unit in duration {text:?}"));
            }
            _ => return refused(format!("invalid duration {text:?}")),
        }
        if rest.is_empty() {
            return Ok(sum);
        }
    }
}
