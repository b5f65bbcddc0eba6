//! Builds a project's image, and runs it in a container or, in `cluster`, in a kind cluster.

mod build_output;
mod cleanup;
mod client;
pub(super) mod cluster;
pub(super) mod engine;
mod fault;
mod image;
mod lifecycle;
mod poll;
mod requests;
mod scenario;
mod settings;
mod stop_signal;

pub(super) use fault::Fault;

use std::collections::BTreeSet;
use std::path::Path;

use backlings_base::text::and_list;
use backlings_course::{ContainerCheck, LabServer};

use super::session::Session;
use super::stop::Stop;
use cleanup::with_cleanup;
use image::{Image, ImageConfig};
use lifecycle::Container;
use scenario::Scenario;

/// Checks the project in `dir` for `run --real`. Its service needs `servers`.
pub(super) fn check(
    session: &mut Session<'_>,
    dir: &Path,
    servers: &[LabServer],
    check: &ContainerCheck,
) -> Result<(), Stop> {
    with_image(session, dir, |session, container, image| {
        if let Some(server) = servers.first() {
            session.report().notes.push(format!(
                "The image was built but not started, because your service now needs {}, and a \
                 container can't reach the one that backlings runs.",
                server.product()
            ));
            return Ok(());
        }

        Scenario::new(container, image, check).run(session)
    })
}

/// Runs the project in `dir` for a stage. Unlike [`check`], this requires the image to have all of its
/// own settings.
pub(super) fn run(
    session: &mut Session<'_>,
    dir: &Path,
    check: &ContainerCheck,
) -> Result<(), Stop> {
    with_image(session, dir, |session, container, image| {
        let required = BTreeSet::from_iter(check.defaults.keys().chain(&check.volume));
        let mut unset = Vec::from_iter(required.into_iter().map(String::as_str));
        unset.retain(|name| image.variable(name).is_none());
        if !unset.is_empty() {
            return Err(Stop::from(Fault::new(format!(
                "The image doesn't set {}. No manifest applies here, so use `ENV` in the \
                 Dockerfile's final stage.",
                and_list(&unset)
            ))));
        }

        Scenario::new(container, image, check).run(session)
    })
}

/// Builds the image in `dir`, calls `work`, and then removes whatever either has created.
fn with_image(
    session: &mut Session<'_>,
    dir: &Path,
    work: impl FnOnce(&mut Session<'_>, &Container<'_>, &ImageConfig) -> Result<(), Stop>,
) -> Result<(), Stop> {
    let engine = engine::connect(session)?;
    session.report().tools.push(engine.program.clone());

    let image = Image::of(&engine, session);
    let container = Container::of(&image);
    let what = "the container, its volume and the image";
    let remove = || container.remove_all();
    with_cleanup(session, what, remove, |session| {
        image.build(session, dir)?;
        work(session, &container, &image.config()?)
    })
}

/// Returns the settings of the official course.
#[cfg(test)]
fn conduit_check() -> ContainerCheck {
    use std::sync::LazyLock;

    static CHECK: LazyLock<ContainerCheck> = LazyLock::new(|| {
        let course = backlings_course::Course::in_repository();
        let stage = course.exercise("conduit_container").unwrap();
        course.container_stage(stage).unwrap().1.clone()
    });
    CHECK.clone()
}
