//! Builds a project's image, and runs it in a container or, in `cluster`, in a kind cluster.

mod build_output;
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

use std::path::Path;

use backlings_base::text::and_list;
use backlings_course::{ContainerCheck, LabServer};

use super::session::Session;
use super::stop::Stop;
use image::{Image, ImageConfig};
use lifecycle::Container;
use scenario::Scenario;
use settings::Settings;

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
        let defaults = Settings::new(image, check).defaults;
        let mut unset = Vec::from_iter(defaults.keys().map(String::as_str));
        let volume = check.volume.as_deref();
        unset.extend(volume.filter(|it| image.variable(it).is_none() && !unset.contains(it)));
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

    // A run that was killed may have left them behind.
    let image = Image::of(&engine, session);
    let container = Container::of(&image);
    container.remove_all();

    let built = image.build(session, dir).and_then(|()| image.config());
    let result = built.and_then(|config| work(session, &container, &config));

    (session.on_step)("removing the container, its volume and the image");
    session.report().notes.extend(container.remove_all());
    if session.cancel.is_cancelled() {
        return Err(Stop::Cancelled);
    }
    result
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
