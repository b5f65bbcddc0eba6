//! Tests the usual ways to package the Python and Go services, and the usual mistakes.

use super::assert_rejected;
use super::right_answer;
use crate::{Builder, Context, Error};

const LOCK: &str = "gunicorn==27.0.1\npsycopg2==2\n";

/// Builds and starts an image, and checks that it has the pinned dependencies and is healthy.
pub(super) fn run(dockerfile: &str) -> Result<(), Error> {
    let mut context = Context::default();
    for (path, text) in [
        ("shop.py", "import psycopg2"),
        ("requirements.txt", LOCK),
        ("main.go", "package main"),
        (
            "go.mod",
            "module shop\n\ngo 1.24.0\n\nrequire uuid.test/uuid v1.0.0\n",
        ),
        ("go.sum", LOCK),
    ] {
        context.write(path, text, 0);
    }
    let image = Builder::default().build(dockerfile, &context)?.image;
    assert_eq!(image.start()?.program.lock.as_deref(), Some(LOCK));
    assert!(image.check_health(true)? && image.check_health(false).is_err());
    Ok(())
}

fn python(base: &str, build: &str, copy: &str) -> Result<(), Error> {
    run(&format!(
        r#"FROM python:{base} AS b
COPY requirements.txt .
RUN {build} -r requirements.txt
FROM python:3.13-slim
RUN apt-get update && apt-get install -y libpq5 && useradd -m -u 1000 app
{copy}
WORKDIR /app
COPY . .
USER 1000
HEALTHCHECK CMD python -c "import urllib.request as r; r.urlopen('http://localhost:8080/healthz')"
CMD ["python3", "-m", "gunicorn", "-b", ":8080", "-w2", "shop:app"]"#
    ))
}

fn go(base: &str, build: &str, last: &str) -> Result<(), Error> {
    run(&format!(
        r#"FROM golang:{base} AS b
WORKDIR /src
COPY . .
RUN {build}
FROM {last}
COPY --from=b /go/bin/shop /
HEALTHCHECK CMD ["/shop", "-check"]
CMD ["/shop"]"#
    ))
}

#[test]
fn python_packages_can_be_moved_between_stages_in_many_ways() {
    for (build, copy) in [
        ("pip install", "COPY --from=b /usr/local /usr/local"),
        ("pip3 install --prefix=/i", "COPY --from=b /i /usr/local"),
        (
            "python -m pip install -t /d",
            "COPY --from=b /d /d\nENV PYTHONPATH=/d",
        ),
        (
            "pip install --user",
            "COPY --from=b /root/.local /home/app/.local",
        ),
        (
            "pip wheel -w /w",
            "COPY --from=b /w /w\nRUN pip install /w/*",
        ),
        (
            "pip wheel -w /w",
            "RUN --mount=from=b,src=/w,dst=/w pip install --no-index -f /w gunicorn psycopg2",
        ),
        (
            "python -m venv /v && . /v/bin/activate && pip install -U pip && pip install",
            "COPY --from=b /v /v\nENV PATH=/v/bin:$PATH",
        ),
    ] {
        assert_eq!(python("3.13", build, copy), Ok(()), "{build}");
    }
}

#[test]
fn python_packages_must_suit_the_final_stage() {
    let copy = "COPY --from=b /d /d\nENV PYTHONPATH=/d";
    assert_rejected(python("3.12", "pip install -t /d", copy), "python3.12");
    let build = "apk add build-base postgresql-dev && pip install -t /d";
    assert_rejected(python("3.13-alpine", build, copy), "musl");
    let copy = "COPY --from=b /root/.local /root/.local";
    assert_rejected(python("3.13", "pip install --user", copy), "No module");
}

#[test]
fn a_go_binary_needs_a_c_library_only_with_cgo() {
    for (base, build, last) in [
        ("1.26", "go install", "gcr.io/distroless/base"),
        ("alpine", "go build -o /go/bin/ ./...", "scratch"),
        (
            "1",
            "CGO_ENABLED=0 go build -trimpath -ldflags='-s -w' -o /go/bin/shop main.go",
            "scratch",
        ),
    ] {
        assert_eq!(go(base, build, last), Ok(()), "{build}");
    }
    assert_rejected(go("1.26", "go install", "alpine"), "glibc");
    assert_rejected(
        go("1.26", "go build . -o shop", "alpine"),
        "flags go before",
    );
    assert_rejected(go("1.26", "rm go.sum && go install", "debian"), "go.sum");
}

#[test]
fn go_needs_a_recent_toolchain_and_its_requirements() {
    for (base, build) in [
        ("1.24.1-alpine", "go mod tidy && go install"),
        ("1-alpine", "go build net/http log && go install"),
        ("1.22-alpine", "GOTOOLCHAIN=auto go install"),
        (
            "1",
            "go env -w CGO_ENABLED=0 && go get -d ./... && go install",
        ),
        (
            "1",
            "go build std uuid.test/uuid && GOFLAGS=-tags=netgo go install",
        ),
    ] {
        assert_eq!(go(base, build, "scratch"), Ok(()), "{build}");
    }

    for (base, build, reason) in [
        ("1.23-alpine", "go mod download", "requires go >= 1.24"),
        ("alpine", "apk add gcc && go install", "musl-dev"),
        (
            "1",
            "mv main.go / && go mod tidy && mv /main.go . && go install",
            "`go mod tidy` removed",
        ),
    ] {
        assert_rejected(go(base, build, "debian"), reason);
    }
}

#[test]
fn the_example_answers_work() {
    for dockerfile in [
        right_answer("docker_multistage/alpine_time_zone.go/Dockerfile"),
        right_answer("docker_multistage/gunicorn_config.python/Dockerfile"),
        right_answer("docker_multistage/uv.python/Dockerfile"),
    ] {
        assert_eq!(run(&dockerfile), Ok(()), "{dockerfile}");
    }
}

#[test]
fn go_test_takes_flags_after_the_packages() {
    let build = "go test ./... -v && go vet shop/... && go install";
    assert_eq!(go("alpine", build, "scratch"), Ok(()));
    assert_rejected(go("alpine", "go install . -v", "scratch"), "not a package");
}
