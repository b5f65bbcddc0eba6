//! The environment in which programs run, either in a `RUN` step or in a container.

pub(crate) mod expand;
mod host;

use crate::commands::{self, loader, probes, python, users};
use crate::error::{Result, refused, unsupported};
use crate::filesystem::{Content, File, Files, READ, User, WRITE};
use crate::image::{Image, Started};
use crate::path;
use crate::project::Project;
use expand::Vars;

/// The events observed while running commands.
#[derive(Default)]
pub(crate) struct Events {
    pub compiled_dependencies: bool,
    pub started: Option<Started>,
    pub asked_for_health: bool,
    pub ran_shell: bool,
    /// Whether psql ran a query whose result isn't simulated.
    pub skipped_query: bool,
}

pub(crate) struct Shell {
    pub files: Files,
    pub vars: Vars,
    pub dir: String,
    pub user: User,
    pub clock: u64,
    pub serving: probes::Serving,
    /// The number of shell processes between PID 1 and the current process.
    pub waiting_shells: usize,
    /// The standard input of the current program.
    pub input: String,
    pub events: Events,
    /// The learner's own project, or `None` for `shop`.
    pub project: Option<Project>,
    depth: usize,
}

impl Shell {
    pub fn new(image: &Image) -> Result<Self> {
        let user = users::find(&image.files, &image.user)?;
        let mut vars = Vars::from([("HOME".into(), users::home(&image.files, user.uid))]);
        vars.extend(image.env.clone());
        Ok(Self {
            files: image.files.clone(),
            vars,
            dir: path::join("/", &image.workdir),
            user,
            clock: 0,
            serving: probes::Serving::Nothing,
            waiting_shells: 0,
            input: String::new(),
            events: Events::default(),
            project: None,
            depth: 0,
        })
    }

    pub fn path(&self, path: &str) -> String {
        path::join(&self.dir, path)
    }

    pub fn var(&self, name: &str) -> &str {
        self.vars.get(name).map_or("", String::as_str)
    }

    /// Returns the contents of a text file, if the user may read it.
    pub fn readable_text(&self, path: &str) -> Option<&str> {
        let path = self.path(path);
        self.files
            .text(&path)
            .filter(|_| self.files.allows(&path, self.user, READ))
    }

    /// Checks that the user can write to the path or, if it does not exist, to its nearest existing
    /// ancestor.
    pub fn may_write(&self, path: &str) -> Result {
        if self.files.get(path).is_none() {
            return self.may_write(&path::parent(path));
        }
        if !self.files.allows(path, self.user, WRITE) {
            return refused(format!(
                "{path}: permission denied for user {}",
                self.user.uid
            ));
        }
        Ok(())
    }

    /// Writes a file as the current user at the current time, creating any missing parent
    /// directories.
    pub fn write(&mut self, path: &str, file: File) -> Result {
        let path = self.path(path);
        if file.is_dir() && self.files.is_dir(&path) {
            return Ok(());
        }
        self.may_write(&path)?;
        self.clock += 1;
        self.files.put(
            &path,
            File {
                owner: self.user,
                modified: self.clock,
                ..file
            },
        )
    }

    /// Like `write`, but the parent directory must exist.
    pub fn create(&mut self, path: &str, file: File) -> Result {
        self.files.need(&path::parent(&self.path(path)))?;
        self.write(path, file)
    }

    pub fn write_text(&mut self, path: &str, text: &str, append: bool) -> Result {
        if path.starts_with("/dev/tcp/") {
            return unsupported(
                "bash's /dev/tcp",
                "Use the service's own health check command instead.",
            );
        }
        if path.starts_with("/dev/") {
            return Ok(());
        }
        let old = self.files.get(&self.path(path)).cloned();
        let kept = self.files.text(&self.path(path)).filter(|_| append);
        let mut file = File::text(&format!("{}{text}", kept.unwrap_or_default()));
        file.mode = old.map_or(file.mode, |old| old.mode);
        self.create(path, file)
    }

    /// Runs a program and returns its output. If the program fails, the error is `Refused`.
    pub fn start(&mut self, argv: &[impl AsRef<str>]) -> Result<String> {
        let argv: Vec<&str> = argv.iter().map(AsRef::as_ref).collect();
        let [name, args @ ..] = &argv[..] else {
            return refused("no command specified");
        };
        if self.depth > 16 {
            return unsupported("scripts nested this deeply", "Call the program directly.");
        }
        let (path, content) = loader::load(self, name)?;
        let outer = (self.dir.clone(), self.vars.clone());
        self.depth += 1;
        let result = match content {
            Content::Tool(tool, _) if tool.starts_with("python") => {
                python::run(self, &path, &tool, args)
            }
            Content::Tool(tool, _) => commands::run(self, &tool, args),
            Content::Program(program) => match &self.project {
                // The arguments of a learner's program are its own business.
                Some(project) => project
                    .expect_container(name)
                    .and_then(|()| probes::shop(self, program, &[])),
                None => probes::shop(self, program, args),
            },
            Content::Text(text) if text.starts_with("#!") => {
                let interpreter = text[2..].lines().take(1).flat_map(str::split_whitespace);
                self.start(
                    &interpreter
                        .chain([path.as_str()])
                        .chain(args.iter().copied())
                        .collect::<Vec<_>>(),
                )
            }
            _ => refused(format!("exec {path}: exec format error")),
        };
        self.depth -= 1;
        (self.dir, self.vars) = outer;
        result
    }
}
