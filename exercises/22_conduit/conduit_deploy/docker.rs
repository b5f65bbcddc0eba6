//! Works out what a Dockerfile says about its image, without running any of its commands.

use std::collections::BTreeMap;

use parse_dockerfile::{Command, Flag, Instruction, Source};

use crate::project;

type Variables = BTreeMap<String, String>;

/// The configuration at the end of a build stage.
#[derive(Clone, Default)]
pub struct Image {
    pub env: Variables,
    pub user: String,
    pub workdir: String,
    pub entrypoint: Vec<String>,
    pub cmd: Vec<String>,
}

#[derive(Default)]
pub struct Dockerfile {
    /// The images that `FROM` takes from a registry.
    pub bases: Vec<String>,
    /// The names of all `ENV` and `ARG` variables, in any stage.
    pub declared: Vec<String>,
    /// The paths and patterns that are copied from the project.
    pub sources: Vec<String>,
    /// Whether a `RUN` reads the project through a bind mount instead of a copy.
    pub mounts_project: bool,
    /// The result of the final stage.
    pub image: Image,
}

impl Dockerfile {
    pub fn read() -> Self {
        let text = buildsim::wrap_heredocs(&project::read("Dockerfile")) + "\n";
        let parsed = parse_dockerfile::parse(&text)
            .unwrap_or_else(|error| panic!("the Dockerfile can't be parsed: {error}"));
        let mut file = Self::default();
        let mut globals = Variables::new();
        for arg in parsed.global_args() {
            let values = file.declare(&arg.arguments.value, &globals, &globals);
            globals.extend(values);
        }
        let mut stages = BTreeMap::from([("scratch".to_string(), Image::default())]);
        for stage in parsed.stages() {
            let base = words(&stage.from.image.value, &globals).concat();
            file.image = stages
                .get(&base.to_lowercase())
                .cloned()
                .unwrap_or_else(|| {
                    file.bases.push(base.clone());
                    // The distroless and Chainguard images with this tag already set a user.
                    let user = if base.contains("nonroot") {
                        "65532"
                    } else {
                        ""
                    };
                    Image {
                        user: user.into(),
                        ..Image::default()
                    }
                });
            file.run_stage(stage.instructions, &globals);
            if let Some((_, name)) = &stage.from.as_ {
                stages.insert(name.value.to_lowercase(), file.image.clone());
            }
        }
        file
    }

    fn run_stage(&mut self, instructions: &[Instruction], globals: &Variables) {
        let mut args = Variables::new();
        let mut cmd_is_inherited = true;
        for instruction in instructions {
            let mut variables = args.clone();
            variables.extend(self.image.env.clone());
            match instruction {
                Instruction::Arg(arg) => {
                    args.extend(self.declare(&arg.arguments.value, &variables, globals));
                }
                Instruction::Env(env) => self.set_env(&env.arguments.value, &variables),
                Instruction::User(user) => {
                    self.image.user = words(&user.arguments.value, &variables).concat();
                }
                Instruction::Workdir(dir) => {
                    let dir = words(&dir.arguments.value, &variables).join(" ");
                    self.image.workdir = absolute(&self.image.workdir, &dir);
                }
                Instruction::Cmd(cmd) => {
                    self.image.cmd = arguments(&cmd.arguments);
                    cmd_is_inherited = false;
                }
                Instruction::Entrypoint(entrypoint) => {
                    self.image.entrypoint = arguments(&entrypoint.arguments);
                    if cmd_is_inherited {
                        self.image.cmd.clear();
                    }
                }
                Instruction::Copy(copy) => self.copy(&copy.options, &copy.src, &variables),
                Instruction::Add(add) => self.copy(&add.options, &add.src, &variables),
                Instruction::Run(run) => {
                    self.mounts_project |= run.options.iter().any(is_project_mount);
                }
                _ => {}
            }
        }
    }

    /// Evaluates an `ARG`. A name without a value takes the one from before the first `FROM`.
    fn declare(&mut self, text: &str, variables: &Variables, globals: &Variables) -> Variables {
        let mut values = Variables::new();
        for word in words(text, variables) {
            let (name, value) = word
                .split_once('=')
                .unwrap_or((&word, globals.get(&word).map_or("", String::as_str)));
            self.declared.push(name.into());
            values.insert(name.into(), value.into());
        }
        values
    }

    /// Evaluates `ENV a=1 b=2`, or the legacy form `ENV a 1`.
    fn set_env(&mut self, text: &str, variables: &Variables) {
        let mut pairs = words(text, variables);
        if let [name, value @ ..] = &pairs[..]
            && !name.contains('=')
        {
            pairs = vec![format!("{name}={}", value.join(" "))];
        }
        for pair in pairs {
            let (name, value) = pair
                .split_once('=')
                .unwrap_or_else(|| panic!("an ENV in the Dockerfile isn't of the form name=value"));
            self.declared.push(name.into());
            self.image.env.insert(name.into(), value.into());
        }
    }

    fn copy(&mut self, flags: &[Flag], sources: &[Source], variables: &Variables) {
        if flags.iter().any(|flag| flag.name.value == "from") {
            return;
        }
        for source in sources {
            if let Source::Path(path) = source
                && !path.value.contains("://")
            {
                self.sources.push(words(&path.value, variables).join(" "));
            }
        }
    }
}

fn is_project_mount(flag: &Flag) -> bool {
    let options = flag.value.as_ref().map_or("", |value| &value.value);
    let is_bind = options.contains("type=bind") || !options.contains("type=");
    flag.name.value == "mount" && is_bind && !options.contains("from=")
}

/// Returns the program and its arguments. Docker runs the shell form with `/bin/sh -c`.
fn arguments(command: &Command) -> Vec<String> {
    match command {
        Command::Exec(list) => list
            .value
            .iter()
            .map(|word| word.value.to_string())
            .collect(),
        Command::Shell(line) => vec!["/bin/sh".into(), "-c".into(), line.value.into()],
        _ => Vec::new(),
    }
}

/// Splits a line into words, removes their quotes and expands their variables.
fn words(line: &str, variables: &Variables) -> Vec<String> {
    let (mut words, mut word, mut quote) = (Vec::new(), String::new(), None);
    let mut chars = line.chars();
    while let Some(c) = chars.next() {
        match (quote, c) {
            (Some(open), _) if open == c => quote = None,
            (Some('\''), _) => word.push(c),
            (None, '"' | '\'') => quote = Some(c),
            (None, _) if c.is_whitespace() => words.push(std::mem::take(&mut word)),
            (_, '\\') => word.extend(chars.next()),
            (_, '$') => {
                let (value, rest) = expand(chars.as_str(), variables);
                word += &value;
                chars = rest.chars();
            }
            _ => word.push(c),
        }
    }
    words.push(word);
    words.retain(|word| !word.is_empty());
    words
}

/// Expands the `NAME`, `{NAME}` or `{NAME:-default}` after a `$`, and returns the rest too.
fn expand<'t>(text: &'t str, variables: &Variables) -> (String, &'t str) {
    let braced = text.strip_prefix('{').and_then(|text| text.split_once('}'));
    let (reference, rest) = braced.unwrap_or_else(|| {
        let end = text.find(|c: char| !c.is_ascii_alphanumeric() && c != '_');
        text.split_at(end.unwrap_or(text.len()))
    });
    let (name, default) = reference.split_once('-').unwrap_or((reference, ""));
    let value = variables.get(name.trim_end_matches(':'));
    let value = value.filter(|value| !value.is_empty());
    (value.map_or(default, String::as_str).into(), rest)
}

/// Resolves a path in the container against a directory.
pub fn absolute(dir: &str, path: &str) -> String {
    let start = if path.starts_with('/') { "" } else { dir };
    let mut parts = Vec::new();
    for part in start.split('/').chain(path.split('/')) {
        match part {
            "" | "." => {}
            ".." => drop(parts.pop()),
            _ => parts.push(part),
        }
    }
    format!("/{}", parts.join("/"))
}

pub fn is_pinned(image: &str) -> bool {
    // A colon before the last slash belongs to the registry's port.
    let name = image.rsplit('/').next().unwrap_or_default();
    let tag = name.split_once(':').map_or("", |(_, tag)| tag);
    !["", "latest"].contains(&tag)
}
