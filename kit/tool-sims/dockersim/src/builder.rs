//! Runs a build's stages and steps, and maintains the build cache.

use std::collections::{BTreeMap, BTreeSet};

use learner_files::{Place, line_at};
use parse_dockerfile::{Instruction, Stage};
use sim_common::note;

use crate::commands::users;
use crate::context::Context;
use crate::error::{Result, refused, unsupported};
use crate::filesystem::{File, Files, Subtree, digest};
use crate::image::Image;
use crate::shell::expand::{Vars, expand};
use crate::{base_images, dockerfile, image_config, path};

/// An image builder whose cache persists between builds.
#[derive(Clone, Debug, Default)]
pub struct Builder {
    layers: BTreeMap<u64, Files>,
    pub(crate) cache_mounts: BTreeMap<String, Subtree>,
    pub(crate) clock: u64,
}

/// The result of a build.
#[derive(Clone, Debug, Default)]
pub struct Build {
    /// The image of the final stage.
    pub image: Image,
    /// The steps that ran because they were not cached.
    pub ran: Vec<String>,
    /// The first step that compiled, installed or downloaded the dependencies.
    pub compiled_dependencies: Option<String>,
}

impl Builder {
    /// Returns a timestamp that is after all previous builds and before the next one.
    pub fn now(&mut self) -> u64 {
        self.clock += 1;
        self.clock
    }

    /// Builds the final stage and the stages it depends on.
    pub fn build(&mut self, dockerfile: &str, context: &Context) -> Result<Build> {
        let text = dockerfile::normalize(dockerfile);
        let parsed = dockerfile::parse(&text)?;
        if parsed
            .parser_directives
            .escape
            .as_ref()
            .is_some_and(|escape| escape.value.value != '\\')
        {
            return unsupported(
                "the `escape` directive",
                "Remove it, and continue lines with a backslash.",
            );
        }
        let globals = dockerfile::globals(&parsed)?;
        let stages: Vec<Stage> = parsed.stages().collect();
        let is_rebuild = !self.layers.is_empty();
        let mut job = Job {
            builder: self,
            context,
            build: Build::default(),
            text: &text,
            file: Place::in_text(dockerfile, 1),
            first_miss: None,
            stages: &stages,
            globals,
            images: BTreeMap::new(),
        };
        let image = job.stage(stages.len() - 1)?;
        for (number, stage) in stages.iter().enumerate() {
            if job.images.contains_key(&number) {
                note_replaced_instructions(stage);
            } else {
                let from = image_config::logical_line(&text[stage.from.from.span.start..]);
                note::ignored(format!(
                    "the stage `{from}`, because the final stage doesn't use it"
                ));
            }
        }

        // A test that complains about a slow rebuild quotes the step that caused it.
        if is_rebuild
            && job.build.compiled_dependencies.is_some()
            && let Some(place) = &job.first_miss
        {
            place.blame(&job.build.ran[0]);
        }
        Ok(Build { image, ..job.build })
    }
}

fn note_replaced_instructions(stage: &Stage) {
    let mut seen = BTreeSet::new();
    for instruction in stage.instructions {
        let keyword = match instruction {
            Instruction::Cmd(_) => "CMD",
            Instruction::Entrypoint(_) => "ENTRYPOINT",
            Instruction::Healthcheck(_) => "HEALTHCHECK",
            Instruction::Stopsignal(_) => "STOPSIGNAL",
            _ => continue,
        };
        if !seen.insert(keyword) {
            note::ignored(format!(
                "all but the last {keyword} in a stage that has more than one, as Docker does"
            ));
        }
    }
}

/// The state of a build in progress.
pub(crate) struct Job<'j, 'text> {
    pub builder: &'j mut Builder,
    pub context: &'j Context,
    pub build: Build,
    text: &'j str,
    /// The Dockerfile's first line, if it is the learner's.
    file: Option<Place>,
    /// The line of the first step that wasn't cached.
    first_miss: Option<Place>,
    stages: &'j [Stage<'text, 'j>],
    globals: Vars,
    /// The images by stage index. An entry is `None` while its stage is being built.
    images: BTreeMap<usize, Option<Image>>,
}

impl Job<'_, '_> {
    fn named(&self, name: &str) -> Option<usize> {
        self.stages.iter().position(|stage| {
            stage
                .from
                .as_
                .as_ref()
                .is_some_and(|(_, own)| own.value.eq_ignore_ascii_case(name))
        })
    }

    /// Returns the filesystem that `--from` refers to, or the build context by default.
    pub fn source(&mut self, from: Option<&str>) -> Result<Files> {
        let Some(from) = from else {
            return Ok(self.context.filtered());
        };
        let image = match from.parse().ok().or(self.named(from)) {
            Some(number) => self.stage(number)?,
            None if !from.contains([':', '/']) && base_images::image(from).is_err() => {
                return refused(format!(
                    "--from={from}: no stage has this name. To copy from an image, add its tag"
                ));
            }
            None => base_images::image(from)?,
        };
        Ok(image.files)
    }

    fn stage(&mut self, number: usize) -> Result<Image> {
        let stage = match (self.stages.get(number), self.images.get(&number)) {
            (None, _) => return refused(format!("invalid stage index {number}")),
            (_, Some(None)) => {
                return refused(format!("circular dependency detected on stage {number}"));
            }
            (_, Some(Some(image))) => return Ok(image.clone()),
            (Some(stage), None) => stage,
        };
        self.images.insert(number, None);
        let base = dockerfile::base(stage, &self.globals)?;
        let mut image = match self.named(&base) {
            Some(earlier) if earlier < number => self.stage(earlier)?,
            _ => base_images::image(&base)?,
        };
        image.cmd_is_inherited = true;
        for instruction in stage.instructions {
            let step = dockerfile::describe(self.text, instruction);
            let place = self.place_of(instruction);
            self.step(&mut image, instruction, &step)
                .inspect_err(|error| error.blame(place.as_ref()))
                .map_err(|error| dockerfile::in_step(error, instruction, &step))?;

            if self.first_miss.is_none() && !self.build.ran.is_empty() {
                self.first_miss.clone_from(&place);
            }
            match instruction {
                Instruction::Entrypoint(_) => image.entrypoint_place = place,
                Instruction::Cmd(_) => image.cmd_place = place,
                Instruction::Healthcheck(_) => image.healthcheck_place = place,
                _ => {}
            }
        }
        self.images.insert(number, Some(image.clone()));
        Ok(image)
    }

    fn place_of(&self, instruction: &Instruction) -> Option<Place> {
        let line = line_at(self.text, dockerfile::start(instruction)?);
        Some(self.file.as_ref()?.on_line(line))
    }

    fn step(&mut self, image: &mut Image, instruction: &Instruction, step: &str) -> Result {
        let flags = dockerfile::flags(instruction, &image.vars())?;
        match instruction {
            Instruction::Copy(copy) => self.copy(image, step, &flags, &copy.src, &copy.dest.value),
            Instruction::Add(add) => self.copy(image, step, &flags, &add.src, &add.dest.value),
            Instruction::Run(run) => self.run(image, step, &flags, run),
            Instruction::Workdir(dir) => {
                image.workdir = path::join(
                    &image.workdir,
                    &expand(dir.arguments.value.trim(), &image.vars())?,
                );
                let owner = users::owner(&image.files, &image.user)?;
                let inputs = digest((&image.workdir, owner));
                self.layer(image, step, inputs, |_, image| {
                    let mut files = image.files.clone();
                    files.put(
                        &image.workdir,
                        File {
                            owner,
                            ..File::dir()
                        },
                    )?;
                    Ok(files)
                })
            }
            _ => image_config::apply(image, instruction, &self.globals),
        }
    }

    /// Adds a layer. Reuses the cached layer if the parent layer and `inputs` are unchanged, and
    /// calls `make` otherwise.
    pub fn layer(
        &mut self,
        image: &mut Image,
        step: &str,
        inputs: u64,
        make: impl FnOnce(&mut Self, &Image) -> Result<Files>,
    ) -> Result {
        let key = digest((image.key, inputs));
        if !self.builder.layers.contains_key(&key) {
            let files = make(self, image)?;
            self.builder.layers.insert(key, files);
            self.build.ran.push(step.into());
        }
        image.add_layer(step, key, self.builder.layers[&key].clone());
        Ok(())
    }
}
