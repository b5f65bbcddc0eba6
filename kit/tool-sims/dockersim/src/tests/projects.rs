//! Builds and starts small projects in each language, as `conduit_deploy` does with a learner's.

use super::assert_rejected;
use crate::project::simulate;
use crate::{Container, Context, Error, check_project};

type Project = (&'static str, &'static [(&'static str, &'static str)]);

const PYTHON: Project = (
    "FROM python:3.13-slim\nWORKDIR /app\nCOPY requirements.txt ./\n\
     RUN pip install -r requirements.txt\nCOPY . .\nUSER 1000\nCMD [\"gunicorn\"]\n",
    &[
        (
            "requirements.txt",
            "Flask==3.1.3\ngunicorn==27.0.1\nPyJWT==2.15.1\n",
        ),
        (
            "gunicorn.conf.py",
            "wsgi_app = \"wiki.app:create()\"\nbind = settings.address\n",
        ),
        (
            "wiki/app.py",
            "import flask\nfrom . import db\n\ndef create():\n    app = 1\n",
        ),
        ("wiki/db.py", "import jwt, logging\nFILES = \"*.sql\"\n"),
        ("wiki/logging.py", ""),
        ("migrations/1_pages.sql", ""),
    ],
);

const RUST: Project = (
    "FROM rust:1.93-bookworm AS build\nWORKDIR /app\nCOPY . .\nRUN cargo build --release\n\
     FROM debian:bookworm-slim\nCOPY --from=build /app/target/release/wiki /usr/local/bin/\n\
     USER 1000\nCMD [\"wiki\"]\n",
    &[
        (
            "Cargo.toml",
            "[package]\nname = \"wiki\"\nedition = \"2024\"\n",
        ),
        ("src/main.rs", "mod db;\nfn main() {}\n"),
        (
            "src/db.rs",
            "const SQL: &str = include_str!(\"../migrations/1_pages.sql\");\n",
        ),
        ("migrations/1_pages.sql", ""),
    ],
);

const GO: Project = (
    "FROM golang:1.26-bookworm AS build\nWORKDIR /app\nCOPY . .\nRUN go build .\n\
     FROM debian:bookworm-slim\nCOPY --from=build /app/wiki /usr/local/bin/\n\
     USER 1000\nCMD [\"wiki\"]\n",
    &[
        ("go.mod", "module example.com/wiki\ngo 1.24\n"),
        (
            "main.go",
            "package main\nimport \"example.com/wiki/db\"\nfunc main() {}\n",
        ),
        ("routes.go", "package main\n"),
        (
            "db/db.go",
            "import _ \"github.com/mattn/go-sqlite3\"\n//go:embed sql/*.sql\n",
        ),
        ("db/sql/1_pages.sql", ""),
    ],
);

fn context(project: Project, ignored: &str) -> Context {
    let mut context = Context::default();
    for (path, text) in project.1 {
        context.write(path, text, 0);
    }
    context.write(".dockerignore", ignored, 0);
    context
}

fn start_edited(project: Project, from: &str, to: &str) -> Result<(), Error> {
    assert!(project.0.contains(from), "{from}");
    let container = Container {
        port: Some(8080),
        ..Container::default()
    };
    simulate(
        &project.0.replacen(from, to, 1),
        &context(project, ""),
        &container,
    )
}

#[test]
fn images_that_work_are_accepted() {
    let venv = "RUN python -m venv /venv\nENV PATH=/venv/bin:$PATH\nRUN pip";
    let cached = "COPY Cargo.toml .\nRUN mkdir src && echo 'fn main() {}' >src/main.rs && cargo build -r\n\
                  COPY . .\nRUN touch src/main.rs";
    for (project, from, to) in [
        (PYTHON, "", ""),
        (PYTHON, "RUN pip", venv),
        (
            PYTHON,
            "\"gunicorn\"",
            "\"python\", \"-m\", \"gunicorn\", \"-b\", \":8080\"",
        ),
        (PYTHON, "\"gunicorn\"", "\"sh\", \"-c\", \"exec gunicorn\""),
        (RUST, "", ""),
        (RUST, "COPY . .", cached),
        (RUST, "\"wiki\"", "\"wiki\", \"serve\""),
        (GO, "", ""),
        (GO, "build .", "build -o wiki main.go routes.go"),
        (GO, "build .", "test ./... && go build example.com/wiki"),
    ] {
        assert_eq!(start_edited(project, from, to), Ok(()), "{to}");
    }
}

#[test]
fn images_that_cannot_work_are_rejected() {
    let stale = "COPY Cargo.toml .\nRUN mkdir src && echo 'fn main() {}' >src/main.rs && cargo build -r\n\
                 COPY . .";
    let command = "\"gunicorn\"";
    for (project, from, to, reason) in [
        (
            PYTHON,
            "RUN pip",
            "# pip",
            "\"gunicorn\": executable file not found",
        ),
        (
            PYTHON,
            "-r requirements.txt",
            "flask gunicorn",
            "No module named 'pyjwt'",
        ),
        (
            PYTHON,
            command,
            "\"python\", \"app.py\"",
            "can't open file /app/app.py",
        ),
        (
            PYTHON,
            command,
            "\"pyhton\", \"-m\", \"gunicorn\"",
            "not found",
        ),
        (
            PYTHON,
            command,
            "\"python\", \"-m\", \"gunicron\"",
            "No module named 'gunicron'",
        ),
        (
            PYTHON,
            command,
            "\"python\", \"-m\", \"wiki.app\"",
            "exits without starting",
        ),
        (
            PYTHON,
            command,
            "\"gunicorn\", \"wiki.app:app\"",
            "no attribute 'app'",
        ),
        (
            PYTHON,
            command,
            "\"gunicorn\", \"-b\", \"127.0.0.1:8080\"",
            "don't reach it",
        ),
        (
            PYTHON,
            command,
            "\"gunicorn\", \"-b\", \"0.0.0.0:8000\"",
            "don't reach it",
        ),
        (
            PYTHON,
            command,
            "\"gunicorn\", \"wiki.app:create\"",
            "write `create()`",
        ),
        (
            PYTHON,
            "USER",
            "RUN mv migrations /\nUSER",
            "reads migrations/1_pages.sql",
        ),
        (RUST, "1.93", "1.80", "requires rustc 1.85"),
        (RUST, "--release", "", "no such file"),
        (RUST, "COPY . .", stale, "placeholder"),
        (
            RUST,
            "debian:bookworm-slim",
            "alpine:3.22",
            "linked against glibc",
        ),
        (RUST, "\"wiki\"", "\"/usr/local/bin/wikki\"", "not found"),
        (GO, "RUN go", "RUN CGO_ENABLED=0 go", "requires cgo"),
        (GO, "1.26-bookworm", "1.26-alpine", "requires cgo"),
        (
            GO,
            "debian:bookworm-slim",
            "scratch",
            "linked against glibc",
        ),
        (
            GO,
            "build .",
            "build -o wiki main.go",
            "routes.go is undefined",
        ),
        (GO, "build .", "build ./cmd/wiki", "no main package"),
    ] {
        println!("{to}");
        assert_rejected(start_edited(project, from, to), reason);
    }
}

#[test]
fn every_file_that_the_code_refers_to_is_needed() {
    for (project, ignored, reason) in [
        (PYTHON, "gunicorn.conf.py", "No application module"),
        (PYTHON, "wiki/db.py", "No module named 'wiki.db'"),
        (PYTHON, "migrations", "reads migrations/1_pages.sql"),
        (RUST, "src/db.rs", "needs /app/src/db.rs"),
        (RUST, "migrations", "needs /app/migrations/1_pages.sql"),
        (GO, "db", "needs /app/db/db.go"),
        (GO, "db/sql", "no matching files"),
    ] {
        let result = simulate(project.0, &context(project, ignored), &Container::default());
        assert_rejected(result, reason);
    }
}

#[test]
fn a_volume_hides_the_files_below_it() {
    let container = Container {
        mounts: vec!["/app".into()],
        ..Container::default()
    };
    let result = simulate(PYTHON.0, &context(PYTHON, ""), &container);
    assert_rejected(result, "No application module");
}

#[test]
fn what_the_simulator_cannot_judge_passes_with_a_note() {
    for (from, to, note) in [
        ("-r requirements.txt", ".", "installing the project itself"),
        ("USER", "RUN python wiki/db.py\nUSER", "during the build"),
        (
            "\"gunicorn\"",
            "\"sh\", \"-c\", \"mkdir /data && exec gunicorn\"",
            "start script",
        ),
    ] {
        let dockerfile = PYTHON.0.replace(from, to);
        let result = check_project(&dockerfile, &context(PYTHON, ""), &Container::default(), "");
        assert_eq!(result, Ok(()));
        assert!(sim_common::note::was_shown(note), "{note}");
    }
}
