//! `RUN` and its mounts. Mounted files do not become part of the layer.

use parse_dockerfile::{Command, RunInstruction};

use crate::builder::Job;
use crate::dockerfile::Flags;
use crate::error::{Result, refused};
use crate::filesystem::{File, Subtree, User, digest};
use crate::image::Image;
use crate::shell::Shell;
use crate::{image_config, path};

#[derive(Hash)]
struct Mount {
    target: String,
    /// The initial contents. A cache mount is initialized only the first time it is used.
    tree: Subtree,
    cache: Option<String>,
    read_only: bool,
}

impl Job<'_, '_> {
    pub(crate) fn run(
        &mut self,
        image: &mut Image,
        step: &str,
        flags: &Flags,
        run: &RunInstruction,
    ) -> Result {
        let mut vars = image.vars();
        let argv = command(run, image)?;
        let mut mounts = Vec::new();
        for (name, value) in flags {
            match (name.as_str(), value.as_str()) {
                ("mount", _) => mounts.extend(self.mount(image, value)?),
                ("network", "none") => drop(vars.insert("CARGO_NET_OFFLINE".into(), "true".into())),
                _ => {}
            }
        }
        mounts.sort_by_key(|mount| mount.target.len());
        let inputs = digest((&argv, &vars, &image.user, &mounts));
        self.layer(image, step, inputs, |job, image| {
            let mut shell = Shell::new(image)?;
            shell.vars.extend(vars);
            shell.clock = job.builder.clock;
            shell.project.clone_from(&job.context.project);
            let covered = job.attach(&mut shell, &mounts)?;
            shell.start(&argv)?;
            if shell.events.started.as_ref().is_some_and(|started| {
                ["/src/main.rs", "/main.go", "/shop.py"]
                    .iter()
                    .any(|file| job.context.files.text(file) == Some(&started.program.source))
            }) {
                return refused("this starts shop during the build, so the build never finishes");
            }
            job.detach(&mut shell, &mounts, covered)?;
            job.builder.clock = shell.clock;
            if shell.events.compiled_dependencies {
                job.build.compiled_dependencies.get_or_insert(step.into());
            }
            Ok(shell.files)
        })
    }

    fn mount(&mut self, image: &Image, text: &str) -> Result<Option<Mount>> {
        let field = |names: &[&str]| {
            text.split(',')
                .map(|field| field.split_once('=').unwrap_or((field, "true")))
                .find(|(name, _)| names.contains(name))
                .map(|(_, value)| value)
        };
        let kind = field(&["type"]).unwrap_or("bind");
        if matches!(kind, "secret" | "ssh") {
            if field(&["required"]) == Some("true") {
                return refused("a secret is required, but none was provided to this build");
            }
            return Ok(None);
        }
        let Some(target) = field(&["target", "dst", "destination"]) else {
            return refused("a mount needs a target");
        };
        let target = path::join(&image.workdir, target);
        let [uid, gid] =
            ["uid", "gid"].map(|name| field(&[name]).and_then(|id| id.parse().ok()).unwrap_or(0));
        let default_mode = if kind == "tmpfs" { 0o777 } else { 0o755 };
        let mode = field(&["mode"]).and_then(|mode| u32::from_str_radix(mode, 8).ok());
        let from = field(&["from"]);
        let tree = match kind {
            "cache" | "tmpfs" if from.is_none() => vec![(
                String::new(),
                File {
                    owner: User { uid, gid },
                    mode: mode.unwrap_or(default_mode),
                    ..File::dir()
                },
            )],
            _ => {
                let origin = self.source(from)?;
                self.select(&origin, from, field(&["source", "src"]).unwrap_or("/"))?
                    .pop()
                    .unwrap_or_default()
                    .1
            }
        };
        let cache = (kind == "cache").then(|| field(&["id"]).unwrap_or(&target).to_string());
        let read_only = kind == "bind"
            && field(&["rw", "readwrite"]) != Some("true")
            && field(&["ro", "readonly"]) != Some("false");
        Ok(Some(Mount {
            target,
            tree,
            cache,
            read_only,
        }))
    }

    /// Attaches the mounts and returns the files that each one hides.
    fn attach(&self, shell: &mut Shell, mounts: &[Mount]) -> Result<Vec<Subtree>> {
        let mut covered = Vec::new();
        for mount in mounts {
            covered.push(shell.files.subtree(&mount.target));
            shell.files.remove(&mount.target);
            let kept = mount
                .cache
                .as_ref()
                .and_then(|id| self.builder.cache_mounts.get(id));
            shell
                .files
                .graft(&mount.target, kept.unwrap_or(&mount.tree).clone())?;
        }
        Ok(covered)
    }

    fn detach(&mut self, shell: &mut Shell, mounts: &[Mount], covered: Vec<Subtree>) -> Result {
        for (mount, covered) in mounts.iter().zip(covered).rev() {
            let tree = shell.files.subtree(&mount.target);
            if mount.read_only && tree != mount.tree {
                return refused(format!("{}: read-only file system", mount.target));
            }
            if let Some(id) = &mount.cache {
                self.builder.cache_mounts.insert(id.clone(), tree);
            }
            shell.files.remove(&mount.target);
            shell.files.graft(&mount.target, covered)?;
        }
        Ok(())
    }
}

/// Returns the program that a step runs, and its arguments.
fn command(run: &RunInstruction, image: &Image) -> Result<Vec<String>> {
    let ([doc], Command::Shell(line)) = (&run.here_docs[..], &run.arguments) else {
        return image_config::argv(&run.arguments, &image.shell);
    };
    let (line, body) = (image_config::logical_line(line.value), &doc.value);
    let mut argv = image.shell.clone();
    if !line.trim().is_empty() {
        argv.push(format!("{line}\n{body}"));
        return Ok(argv);
    }
    if let Some(shebang) = body
        .lines()
        .next()
        .and_then(|first| first.strip_prefix("#!"))
    {
        argv = shebang
            .split_whitespace()
            .chain(["-c"])
            .map(String::from)
            .collect();
    }
    argv.push(body.to_string());
    Ok(argv)
}
