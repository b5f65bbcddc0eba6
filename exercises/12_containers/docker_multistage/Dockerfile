# A multi-stage Dockerfile for a Rust service
#
# `shop` is a small HTTP service written in Rust. It needs an image that builds quickly, contains
# only what it needs, and shuts down cleanly. `cargo build --release` produces the binary
# `target/release/shop`, which listens on port 8080 and serves /healthz and /readyz. `shop --check`
# requests /healthz from a running instance. The project directory contains:
#
#     Cargo.toml   Cargo.lock   src/main.rs   README.md   .env (a password)   .git/   target/ (2 GB)
#
# Write this file and the project's .dockerignore, which is named `Dockerfile.dockerignore` here.
# 1. The container runs `shop`: a release build of src/main.rs with the versions in Cargo.lock. The
#    image declares port 8080 with EXPOSE and includes root certificates for future HTTPS calls.
# 2. The build context excludes everything in `.env`, `.git` and `target`.
# 3. Editing src/main.rs or README.md doesn't recompile the dependencies.
# 4. The image is at most 150 MB. No layer contains a compiler, src/main.rs or the password.
# 5. The service runs as a user specified by a numeric ID other than 0. SIGTERM reaches the service
#    directly, with no shell waiting as its parent.
# 6. A HEALTHCHECK requests /healthz. It succeeds if the service responds and fails if it doesn't.
#
#     some base images                  size      contents
#     rust:1.95-slim-trixie            ~800 MB    Debian with cargo; links against glibc and libgcc
#     rust:1.95-alpine                 ~800 MB    Alpine with cargo; links statically
#     debian:trixie-slim                ~75 MB    glibc, libgcc, a shell, apt-get
#     gcr.io/distroless/cc-debian13     ~25 MB    glibc, libgcc, root certificates
#     alpine:3.22                        ~8 MB    musl, a shell, apk, wget, root certificates
#     scratch                             0 MB    nothing
#
# Before you start: cargo recompiles a file only if it is newer than the last build, and COPY
# preserves modification times. If you build a dummy main.rs and then copy in the real one, what
# does cargo do?
#
# How it's tested: a simulator builds the image, runs it, edits files and rebuilds. It supports the
# common images and shell commands, and tells you if you use something that it doesn't support.
#
# To try it with Docker and the hadolint linter, run these commands in your workspace. The first
# three write the sample project, including your two files, to `multistage/shop`.
# ```sh
# backlings export docker_multistage multistage
# cd multistage
# cargo test -- --ignored export
# hadolint shop/Dockerfile
# docker build -t shop:1.0 shop
# docker run -d --rm --name backlings-shop -p 127.0.0.1:8080:8080 shop:1.0
# curl http://127.0.0.1:8080/healthz
# docker stop backlings-shop
# ```

# TODO step 1: a build stage that compiles the dependencies first and then the shop

# TODO step 2: a final stage that contains the binary and specifies how to run it
