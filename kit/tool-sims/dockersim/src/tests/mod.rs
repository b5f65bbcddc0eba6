mod distributions;
mod languages;
mod outline;
mod projects;
mod python_tools;

use crate::{Build, Builder, Context, Error, MB};

const MAIN: &str = "fn main() { shop() }";
const BUILT: &str = "FROM rust:1-bookworm AS b\nWORKDIR /app\nCOPY . .\nRUN cargo build -r && cp target/release/shop /shop\n";
const DUMMY: &str = "FROM rust\nWORKDIR /app\nCOPY Cargo.* ./\nRUN mkdir src && echo 'fn main() {}' >src/main.rs && cargo build -r\nCOPY src src\n";

/// Reads one of the answers that the repository's deep tests also give to the real validators.
pub(crate) fn right_answer(path: &str) -> String {
    let crate_dir = std::path::Path::new(env!("CARGO_MANIFEST_DIR"));
    let answers = crate_dir.join("../../../tests/program/real_tools/answers");
    std::fs::read_to_string(answers.join(path)).unwrap()
}

fn context() -> Context {
    let mut context = Context::default();
    for (path, text) in [
        ("Cargo.toml", "manifest"),
        ("Cargo.lock", "lock"),
        ("src/main.rs", MAIN),
        (".env", "secret"),
    ] {
        context.write(path, text, 0);
    }
    context
}

fn build(dockerfile: &str) -> Result<Build, Error> {
    Builder::default().build(dockerfile, &context())
}

#[track_caller]
fn assert_rejected<T>(result: Result<T, Error>, expected: &str) {
    let result = result.map(drop);
    assert!(
        matches!(&result, Err(Error::Refused(why)) if why.contains(expected)),
        "expected {expected:?}, got {result:?}"
    );
}

#[test]
fn common_dockerfiles_build_start_and_cache_their_dependencies() {
    for style in include_str!("styles.txt").split("\n---\n") {
        for text in [
            style.to_string(),
            style.replace('\n', "\r\n").replace("    ", "\t"),
        ] {
            let (mut builder, mut context) = (Builder::default(), context());
            let edited = "fn main() { edited() }";
            for source in [MAIN, edited] {
                let build = builder
                    .build(&text, &context)
                    .unwrap_or_else(|error| panic!("{style}\n{error}"));
                let started = build
                    .image
                    .start()
                    .unwrap_or_else(|error| panic!("{style}\n{error}"));
                assert_eq!(started.program.source, source, "{style}");
                assert_eq!(
                    build.compiled_dependencies.is_some(),
                    source == MAIN,
                    "{style}"
                );
                assert!(
                    started.gets_signals
                        && started.program.release
                        && started.program.lock.is_some(),
                    "{style}"
                );
                assert!(
                    build.image.has_certificates() && build.image.size() < 150 * MB,
                    "{style}"
                );
                assert_eq!(build.image.check_health(true), Ok(true), "{style}");
                assert!(build.image.check_health(false).is_err(), "{style}");
                context.write("src/main.rs", edited, builder.now());
            }
        }
    }
}

#[test]
fn an_incomplete_file_never_causes_a_panic() {
    for style in include_str!("styles.txt").split("\n---\n") {
        for end in (0..style.len()).step_by(23) {
            let _ = build(&style[..end])
                .map(|build| (build.image.start(), build.image.check_health(true)));
        }
    }
}

#[test]
fn cargo_keeps_the_dummy_binary_unless_it_detects_a_change() {
    for (command, noticed) in [
        ("true", false),
        ("rm target/release/shop", false),
        ("touch src", false),
        ("cargo clean -p shop", false),
        ("touch src/*.rs", true),
        ("rm target/release/deps/shop*", true),
        ("rm -rf target/release/.fingerprint/shop-*", true),
        ("cargo clean -p shop --release", true),
        ("find . -name '*.rs' -exec touch {} \\;", true),
    ] {
        let image = build(&format!(
            "{DUMMY}RUN {command} && cargo build -r\nCMD target/release/shop"
        ))
        .unwrap()
        .image;
        let started = image.start().unwrap();
        assert_eq!(started.program.source == MAIN, noticed, "{command}");
        assert!(!started.gets_signals);
    }
}

#[test]
fn the_cache_depends_on_contents_and_arguments_but_not_timestamps() {
    let text = "FROM nothing AS unused\nFROM alpine\nRUN true\nARG A=1\nCOPY src /src\nRUN ls";
    let (mut builder, mut context) = (Builder::default(), context());
    assert_eq!(builder.build(text, &context).unwrap().ran.len(), 3);
    context.write("src/main.rs", MAIN, builder.now());
    context.write("README.md", "new", builder.now());
    assert!(builder.build(text, &context).unwrap().ran.is_empty());
    assert_eq!(
        builder
            .build(&text.replace("A=1", "A=2"), &context)
            .unwrap()
            .ran,
        ["RUN ls"]
    );
    context.write("src/main.rs", "new", 0);
    assert_eq!(
        builder.build(text, &context).unwrap().ran,
        ["COPY src /src", "RUN ls"]
    );
}

#[test]
fn a_file_deleted_in_a_later_step_still_adds_to_the_size() {
    let size = |joint| {
        build(&format!(
            "FROM debian\nRUN apt-get update {joint} rm -rf /var/lib/apt/lists/*"
        ))
        .unwrap()
        .image
        .size()
    };
    assert_eq!(size("\nRUN") - size("&&"), 20 * MB);
}

#[test]
fn the_last_matching_pattern_decides_what_is_ignored() {
    for (patterns, visible) in [
        ("", true),
        ("/src/", false),
        ("./src \r\n", false),
        ("*.rs", true),
        ("**/*.rs", false),
        ("**/src", false),
        ("sr", true),
        ("[r-t]r?", false),
        ("*\n!src", true),
        ("!src\n*", false),
        ("src\n!src/main.rs", true),
        ("src # no comment", true),
        (".", true),
    ] {
        let mut context = context();
        context.write(".dockerignore", patterns, 0);
        assert_eq!(
            context.visible().contains(&"src/main.rs".into()),
            visible,
            "{patterns:?}"
        );
    }
}

#[test]
fn rejects_what_docker_rejects() {
    for (base, steps, reason) in [
        ("scratch", "", "linked against glibc"),
        ("alpine", "", "linked against glibc"),
        ("gcr.io/distroless/base-debian12", "", "libgcc_s"),
        ("debian:bullseye-slim", "", "GLIBC_2.34"),
        ("gcr.io/distroless/cc", "RUN true", "no shell"),
        ("gcr.io/distroless/cc", "ENTRYPOINT ['/shop']", "no shell"),
        ("debian", "USER app", "no matching entries"),
        (
            "debian",
            "RUN chmod go-x /shop\nUSER 1",
            "permission denied",
        ),
        ("debian", "USER 1\nRUN apt-get update", "permission denied"),
        ("debian", "RUN apt-get install -y curl", "unable to locate"),
        ("debian", "RUN curl localhost", "not found"),
        (
            "debian",
            "COPY --from=b target/release/shop /",
            "no such file",
        ),
        ("debian", "COPY nothing /", "not found"),
        ("debian", "COPY --form=b a b", "unknown flag"),
        ("debian", "COPY --from=1 a b", "circular"),
        ("debian", "CMD [\"/shop\"]", "unknown argument"),
        ("debian", "RUN set -e; false; true", "exit code"),
        ("debian", "RUN true &&", "syntax error"),
        ("debian", "RUN /shop", "never finishes"),
        (
            "debian",
            "HEALTHCHECK --interval=5 CMD true",
            "missing unit",
        ),
        (
            "debian",
            "RUN --mount=type=cache,target=/c touch /c/a\nRUN cat /c/a",
            "no such file",
        ),
        ("debian", "RUN --mount=target=/c touch /c/a", "read-only"),
        ("debian", "RUN echo fn main() {} > a", "syntax error"),
        (
            "debian",
            "RUN if false; then true; else exit 3; fi; true",
            "exit code 3",
        ),
        ("debian:13-slim", "RUN adduser app", "adduser: not found"),
        ("ubuntu:24.04", "RUN addgroup app", "addgroup: not found"),
        ("rust", "RUN cargo fmt --check", "component add rustfmt"),
        ("debian", "CPY a b", "parse error"),
        ("debian", "RUN <<EOF\ntrue", "parse error"),
        ("debian", "RUN [[ -f /shop ]]", "[[: not found"),
        (
            "debian",
            "RUN <<A\n#!/bin/bash -e\nfalse\n:\nA",
            "exit code 1",
        ),
        (
            "debian",
            "RUN --mount=dst=/c,sharing=lock :",
            "invalid value",
        ),
        (
            "debian",
            "RUN --mount=dst=/c,shared=locked :",
            "unexpected key",
        ),
        ("debian", "RUN --network=off true", "invalid value"),
        ("debian", "COPY --from=bild /shop /", "no stage"),
        ("debian", "ARG S=b\nCOPY --from=$S /shop /", "expansion"),
        ("debian", "COPY --chown 1 src /", "missing a value"),
        ("debian", "COPY --link=yes src /", "boolean"),
        ("debian", "COPY --chmod=rwx src /", "invalid mode"),
        ("debian", "EXPOSE 8080/http", "invalid proto"),
        ("debian", "STOPSIGNAL TERMINATE", "invalid signal"),
        ("debian", "HEALTHCHECK --timeout=5us CMD true", "1ms"),
        ("debian", "ARG BASE=debian\nFROM $BASE", "not be blank"),
        ("debian:${UNSET}-slim", "", "invalid reference"),
        ("rust", "RUN cargo install --release --path .", "unexpected"),
        ("rust", "RUN cargo build --features tls", "the feature"),
        (
            "rust:1.60-slim",
            "COPY . .\nRUN cargo build",
            "1.65 or newer",
        ),
        ("rust", "RUN cargo auditable build", "no such command"),
        ("rust", "RUN rustup target add x86_64-musl", "the target"),
        ("rust", "COPY . .\nRUN --network=none cargo b", "offline"),
        ("rust", "RUN apt purge -y curl && curl -V", "not found"),
    ] {
        let got = build(&format!(
            "{BUILT}FROM {base}\nCOPY --from=b /shop /\nENTRYPOINT [\"/shop\"]\n{steps}"
        ))
        .and_then(|build| build.image.start());
        assert!(
            matches!(&got, Err(Error::Refused(why)) if why.contains(reason)),
            "{base}, {steps}: {got:?}"
        );
    }
}

#[test]
fn unsupported_features_are_reported_and_cannot_be_suppressed() {
    for step in [
        "FROM fedora",
        "RUN perl x || true",
        "RUN while true; do true; done",
        "RUN cargo vendor",
        "FROM rust:1-slim-trixy",
        "RUN apt-get update && apt-get install -y rustc",
        "RUN cp /usr/sbin/nologin /",
        "RUN cp /etc/os-release /",
        "ADD https://shop.test/a /",
        "ONBUILD RUN true",
    ] {
        let got = build(&format!("{BUILT}{step}")).map(drop);
        assert!(matches!(got, Err(Error::Unknown(_))), "{step}: {got:?}");
    }
}

#[test]
fn accepts_what_docker_accepts() {
    for steps in [
        "FROM debian:bookworm-slim\nRUN adduser app && adduser app users",
        "FROM debian\nRUN apt-get update && apt-get install -y adduser jq && adduser app",
        "FROM debian\nUSER www-data\nRUN true",
        "RUN chgrp -R users src && chmod -R g=u src\nUSER nobody:users\nRUN touch src/$(whoami)",
        "RUN find . -type d -name deps -prune -exec rm -rf {} + && ! ls target/release/deps",
        "RUN rustup component add clippy && cargo clippy",
        "RUN bash -ec 'pushd src; test -f main.rs; popd; test -d src'",
        "RUN rustup toolchain install 1.95 -c rustfmt && cargo +1.95 fmt --all -- --check",
        "RUN cat <<A >a && cat <<-'B' >b\n$HOME\nA\n\t$HOME\n\tB\nRUN grep -x /root a && grep HOME b",
        "RUN ldd /shop | awk '/=>/ {print $3}' | xargs ls && [ $(id -u) = 0 ]",
        "RUN find target -maxdepth 2 -type f -name shop -exec cp {} /srv \\; && ls /srv | grep shop",
        "FROM alpine\nRUN apk add -t .deps clang19 && which gcc && apk del .deps && ! which gcc",
        "FROM clux/muslrust:stable\nCOPY . .\nRUN cargo b -r && ls /volume/target/*-musl/release/shop",
    ] {
        let got = build(&format!("{BUILT}{steps}")).map(drop);
        assert_eq!(got, Ok(()), "{steps}");
    }
}

#[test]
fn only_alpines_own_wget_cannot_reach_localhost() {
    for (setup, host, passes) in [
        ("true", "localhost", false),
        ("true", "127.0.0.1", true),
        ("apk add wget", "localhost", true),
    ] {
        let check = format!("HEALTHCHECK CMD wget -q --spider http://{host}:8080/healthz");
        let built = build(&format!("FROM alpine\nRUN {setup}\n{check}")).unwrap();
        match built.image.check_health(true) {
            Ok(true) if passes => {}
            Err(Error::Refused(why)) if !passes && why.contains("[::1]:8080") => {}
            got => panic!("{setup}, {host}: {got:?}"),
        }
    }
}
