//! Builds the driver, and the parts of the standard library that every exercise needs.

use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::{env, fs};

use backlings_base::fs_util;
use backlings_base::supervise::{Cancel, ExitKind, Job, Stream, Supervisor, Termination};
use backlings_base::sync::lock;
use backlings_course::{ContentHash, Course, Exercise, File, go};

use super::BUILD_LIMITS;
use crate::cache::locks;
use crate::deps::first_builds::{Dependencies, State, take_turn};
use crate::verdict::environment_error::remedy;
use crate::{EnvironmentError, GoToolchain, Judge, JudgeError, cleanup, set_env};

/// The kit, and the package that `go test` adds to every test binary.
const PACKAGES: [&str; 2] = ["./...", "testing/internal/testdeps"];

/// Only the tests that import this package run with the race detector.
const SCENARIO_PACKAGE: &str = "\"kit/turns\"";

/// The course's Go kit, as one toolchain builds it.
#[derive(Clone)]
pub(super) struct Kit {
    supervisor: Supervisor,
    pub(super) go: GoToolchain,
    files: Vec<File>,
    dir: PathBuf,
    /// Whether the standard library has to be built a second time, with the race detector.
    needs_race_detector: bool,
}

impl Kit {
    pub(super) fn new(
        judge: &Judge,
        course: &Course,
        exercise: &Exercise,
    ) -> Result<Self, EnvironmentError> {
        let exercise_files = course.original_files(exercise)?;
        let imports_scenarios = |file: &File| file.text().contains(SCENARIO_PACKAGE);

        Ok(Self {
            supervisor: judge.supervisor.clone(),
            go: judge.go()?.clone(),
            files: go::kit(course.bundle())?,
            dir: judge.groups.cache.join("go"),
            needs_race_detector: exercise_files.iter().any(imports_scenarios),
        })
    }

    pub(super) fn driver(&self) -> PathBuf {
        self.dir.join(format!("driver{}", env::consts::EXE_SUFFIX))
    }

    /// Returns why the race detector can't be used, or an empty string if it can.
    pub(super) fn race_problem(&self) -> String {
        fs::read_to_string(self.dir.join("race")).unwrap_or_default()
    }

    /// Runs `go` in the kit, and passes the lines of its standard error to `on`. Returns its output.
    fn run(
        &self,
        args: &[&str],
        quit: &Cancel,
        on: &mut dyn FnMut(&str),
    ) -> Result<String, JudgeError> {
        let mut job = Job {
            program: self.go.path.clone(),
            args: args.iter().map(Into::into).collect(),
            dir: self.dir.clone(),
            env: self.go.env(),
            scratch: Some(self.dir.with_file_name("tmp")),
            limits: BUILD_LIMITS,
        };
        if !args.contains(&"-race") {
            set_env(&mut job.env, "CGO_ENABLED", "0");
        }

        let outcome = self.supervisor.run(&job, quit, &mut |stream, bytes| {
            if stream == Stream::Err {
                String::from_utf8_lossy(bytes).lines().for_each(&mut *on);
            }
        })?;

        match outcome.termination {
            Termination::Exited(ExitKind::Code(0)) => Ok(outcome.stdout.text()),
            Termination::Cancelled => Err(JudgeError::Cancelled),
            _ => {
                let errors = outcome.stderr.text();
                let cause = errors.lines().rfind(|it| it.contains(": "));
                let what = format!(
                    "`go {}` failed: {}",
                    args[0],
                    cause.unwrap_or(errors.trim())
                );
                let help = "check that you can write to `go env GOCACHE`, or reinstall Go";
                let help = remedy(&errors).unwrap_or_else(|| help.into());
                Err(EnvironmentError::new(what, help).into())
            }
        }
    }

    /// Identifies the kit's files and the toolchain.
    fn version(&self) -> String {
        let files = self.files.iter().map(|it| (it.name.as_str(), &*it.bytes));
        format!("{} {:?}", ContentHash::of(files), self.go)
    }

    fn has_driver(&self) -> bool {
        // Go evicts what hasn't been used for some days, so this checks a file in its cache too.
        let record = fs::read_to_string(self.dir.join("built")).unwrap_or_default();
        let archive = record.strip_prefix(&self.version());
        archive.is_some_and(|it| Path::new(it.trim()).exists()) && self.driver().exists()
    }

    fn lacks_race_detector(&self) -> bool {
        self.needs_race_detector && !self.dir.join("race").exists()
    }

    /// Installs the kit, fills Go's build cache and builds the driver.
    fn build_driver(
        &self,
        is_early: bool,
        quit: &Cancel,
        state: &Mutex<State>,
    ) -> Result<(), JudgeError> {
        cleanup::remove_others(&self.dir, "", &[])?;
        for file in &self.files {
            fs_util::write(&self.dir.join(&file.name), &file.bytes)?;
        }

        self.build_packages("-race=false", is_early, quit, state)?;
        let query = |args: &[&str]| self.run(args, quit, &mut |_| {});
        let driver = format!("./{}", go::DRIVER);
        query(&["build", "-o", &self.driver().to_string_lossy(), &driver])?;

        // `has_driver` looks for this archive, because Go evicts files from its cache.
        let archive = query(&["list", "-export", "-f={{.Export}}", "testing"])?;
        fs::write(self.dir.join("built"), self.version() + &archive)?;
        Ok(())
    }

    /// Fills Go's build cache for the race detector, and records whether that works here.
    fn build_race_detector(
        &self,
        is_early: bool,
        quit: &Cancel,
        state: &Mutex<State>,
    ) -> Result<(), JudgeError> {
        let probe = format!("./{}/probe", go::DRIVER);
        let outcome = self
            .build_packages("-race", is_early, quit, state)
            .and_then(|()| self.run(&["run", "-race", &probe], quit, &mut |_| {}));

        let problem = match outcome {
            Ok(_) => String::new(),
            Err(JudgeError::Cancelled) => return Err(JudgeError::Cancelled),
            Err(_) if self.go.c_compiler.is_none() => {
                let help = GoToolchain::INSTALL_C;
                format!("Go's race detector needs a C compiler: {help}")
            }
            Err(JudgeError::Environment(error)) => format!(
                "Go's race detector doesn't work here ({}). To try again, delete {}",
                error.what,
                self.dir.display()
            ),
        };
        fs::write(self.dir.join("race"), problem)?;
        Ok(())
    }

    fn build_packages(
        &self,
        race_flag: &str,
        is_early: bool,
        quit: &Cancel,
        state: &Mutex<State>,
    ) -> Result<(), JudgeError> {
        let packages = self.run(&[["list", "-deps"], PACKAGES].concat(), quit, &mut |_| {})?;
        let total = packages.lines().count();

        let mut args = vec!["build", "-v", race_flag];
        if is_early {
            args.push("-p=1");
        }
        args.extend(PACKAGES);

        let mut done = 0;
        self.run(&args, quit, &mut |name| {
            done = total.min(done + 1);
            let name = name.into();
            *lock(state) = State::Building { done, total, name };
        })?;
        Ok(())
    }
}

impl Dependencies for Kit {
    const RECOUNTS: bool = false;

    fn dir(&self) -> &Path {
        &self.dir
    }

    fn dependencies_key(&self) -> String {
        format!("{} {}", self.version(), self.needs_race_detector)
    }

    fn is_built(&self) -> bool {
        self.has_driver() && !self.lacks_race_detector()
    }

    fn build(&self, is_early: bool, quit: &Cancel, state: &Mutex<State>) -> Result<(), JudgeError> {
        fs_util::create_dir_all(&self.dir)?;
        let path = self.dir.with_extension("lock");
        let _lock = take_turn(state, |on| locks::lock(&path, quit, on))?;

        if !self.has_driver() {
            self.build_driver(is_early, quit, state)?;
        }
        if self.lacks_race_detector() {
            self.build_race_detector(is_early, quit, state)?;
        }
        Ok(())
    }
}
