//! Builds the Dockerfile in a simulator and checks the image's contents and behavior.

mod project;

use dockersim::{Build, Builder, Content, Context, Error, Image, MB, Started};

use project::{
    ENV, LOCK, MAIN, MAX_MB, OLD_BUILDS, OUTPUT, SHIPS_SOURCE, SOURCE, STALE_ADVICE, UNLOCKED,
};

#[test]
fn a_container_starts_the_shop() {
    runs(&image(), MAIN, "after the first build");
}

#[test]
fn the_shop_is_a_release_build_with_the_locked_versions() {
    let program = start(&image()).program;
    assert!(
        program.release,
        "expected a release build, got a debug build"
    );
    assert!(
        program
            .lock
            .is_some_and(|lock| lock.lines().eq(LOCK.lines())),
        "{UNLOCKED}"
    );
}

#[test]
fn the_image_declares_its_port() {
    let ports = image().exposed;
    assert!(
        ports.iter().any(|port| port == "8080/tcp"),
        "EXPOSE in the final stage: expected 8080/tcp, got {ports:?}"
    );
}

#[test]
fn the_image_has_root_certificates() {
    assert!(
        image().has_certificates(),
        "expected root certificates in /etc/ssl/certs/ca-certificates.crt (package ca-certificates), got none that the user can read"
    );
}

#[test]
fn the_context_has_no_password_history_or_old_builds() {
    let mut got = context().visible();
    got.retain(|path| {
        path.split('/')
            .next()
            .is_some_and(|top| [".env", ".git", OUTPUT].contains(&top))
    });
    assert!(
        got.is_empty(),
        "build context after applying Dockerfile.dockerignore: expected nothing from .env, .git \
         or {OUTPUT}, got {got:?}"
    );
}

#[test]
fn dependencies_stay_cached_after_an_edit() {
    let (mut builder, mut context) = (Builder::default(), context());
    build(&mut builder, &context);
    let edited = format!("{MAIN}// edited\n");
    for (path, text) in [(SOURCE, edited.as_str()), ("README.md", "edited")] {
        context.write(path, text, builder.now());
        let again = build(&mut builder, &context);
        if let Some(step) = again.compiled_dependencies {
            panic!(
                "after editing {path}: expected the dependencies to be cached, but their step \
                 ran again\n  in: {step}\n  first step that missed the cache: {}",
                again.ran[0]
            );
        }
        runs(&again.image, &edited, &format!("after editing {path}"));
    }
}

#[test]
fn image_is_within_the_size_limit() {
    let image = image();
    assert!(
        image.size() <= MAX_MB * MB,
        "total size of all layers: expected at most {MAX_MB} MB, got about {} MB, starting with {}",
        image.size() / MB,
        image.layers[0].step
    );
}

#[test]
fn no_layer_contains_build_leftovers_or_the_password() {
    for layer in image().layers {
        for (path, file) in layer.files {
            let what = match file.content {
                Content::Tool(name, _) if ["rustc", "go", "gcc"].contains(&&*name) => "compiler",
                Content::Text(text) if text == MAIN && !SHIPS_SOURCE => "source code",
                Content::Text(text) if text.contains(ENV.trim()) => "password",
                _ => continue,
            };
            panic!(
                "expected no {what} in any layer, got {path}\n  in the layer created by: {}",
                layer.step
            );
        }
    }
}

#[test]
fn user_is_numeric_and_not_root() {
    let user = image().user;
    let number = user
        .split(':')
        .next()
        .and_then(|name| name.parse::<u32>().ok());
    assert!(
        number.is_some_and(|number| number != 0),
        "USER in the final stage: expected a number other than 0, got {}",
        if user.is_empty() {
            "none, which means root"
        } else {
            &user
        }
    );
}

#[test]
fn sigterm_reaches_the_shop() {
    let image = image();
    assert!(
        start(&image).gets_signals,
        "stopping the container: expected SIGTERM to reach the shop, got a shell that starts \
         the shop without `exec` and may not forward signals"
    );
    let signal = image.stop_signal.unwrap_or("SIGTERM".into()).to_uppercase();
    assert!(
        ["SIGTERM", "TERM", "15"].contains(&signal.as_str()),
        "STOPSIGNAL: expected SIGTERM, got {signal}"
    );
}

#[test]
fn health_check_reports_whether_the_shop_responds() {
    let image = image();
    let asked = done(
        "running the health check while the shop is responding",
        image.check_health(true),
    );
    assert!(
        asked,
        "the health check: expected a request for /healthz, got none"
    );
    let down = image.check_health(false);
    if !matches!(down, Err(Error::Refused(_))) {
        done("running the health check", down);
        panic!(
            "health check while the shop is not responding: expected a failure, got exit code 0"
        );
    }
}

fn context() -> Context {
    let mut lines = learner_files::read("Dockerfile").lines().map(str::trim);
    assert!(
        lines.any(|line| !line.is_empty() && !line.starts_with('#')),
        "not yet implemented: the Dockerfile"
    );
    let mut context = Context::default();
    for (path, text) in project::files() {
        context.write(path, text, 0);
    }
    let history = [
        (".git/HEAD", 0),
        (".git/config", 0),
        (".git/objects/pack/history.pack", 40),
    ];
    for (path, size) in history.into_iter().chain(OLD_BUILDS) {
        context.add_data(path, size * MB);
    }
    context
}

#[track_caller]
fn done<T>(doing: &str, result: Result<T, Error>) -> T {
    match result {
        Ok(value) => value,
        Err(error) => panic!("{doing}: {error}"),
    }
}

fn build(builder: &mut Builder, context: &Context) -> Build {
    done(
        "building the image",
        builder.build(learner_files::read("Dockerfile"), context),
    )
}

fn image() -> Image {
    build(&mut Builder::default(), &context()).image
}

fn start(image: &Image) -> Started {
    done("starting a container", image.start())
}

#[track_caller]
fn runs(image: &Image, source: &str, when: &str) {
    let got = start(image).program.source;
    assert!(
        got == source,
        "{when}: expected a program built from the project's {SOURCE}, got one built from {:?}\n  {STALE_ADVICE}",
        if got == MAIN {
            "its old version"
        } else {
            got.trim()
        }
    );
}
