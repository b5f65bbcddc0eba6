# A multi-stage Dockerfile for a Go service
#
# `shop` is a small HTTP service written in Go. It needs an image that builds quickly, contains only
# what it needs, and shuts down cleanly. `go build` produces the binary `shop`, which listens on
# port 8080 and serves /healthz and /readyz. `shop --check` requests /healthz from a running
# instance. The project directory contains:
#
#     go.mod   go.sum   main.go   README.md   .env (a password)   .git/   bin/ (old builds)
#
# Write this file and the project's .dockerignore, which is named `Dockerfile.dockerignore` here.
# 1. The container runs `shop`, built from main.go with the modules in go.mod and go.sum. The image
#    declares port 8080 with EXPOSE and includes root certificates for future HTTPS calls.
# 2. The build context excludes everything in `.env`, `.git` and `bin`.
# 3. Editing main.go or README.md doesn't download the modules again.
# 4. The image is at most 50 MB. No layer contains a compiler, main.go or the password.
# 5. The service runs as a user specified by a numeric ID other than 0. SIGTERM reaches the service
#    directly, with no shell waiting as its parent.
# 6. A HEALTHCHECK requests /healthz. It succeeds if the service responds and fails if it doesn't.
#
#     some base images                  size      contents
#     golang:1.26                      ~850 MB    Debian with go and a C compiler
#     golang:1.26-alpine               ~230 MB    Alpine with go, but no C compiler
#     gcr.io/distroless/base-debian13   ~22 MB    glibc, root certificates
#     gcr.io/distroless/static-debian13  ~2 MB    root certificates
#     alpine:3.22                        ~8 MB    musl, a shell, apk, wget, root certificates
#     scratch                             0 MB    nothing
#
# Before you start: if there is a C compiler, Go links the `net` package against the C library,
# unless you set CGO_ENABLED=0. Which of these images can run the binary in each case?
#
# How it's tested: a simulator builds the image, runs it, edits files and rebuilds. It supports the
# common images and shell commands, and tells you if you use something that it doesn't support.
#
# To try it with Docker and the hadolint linter, run these commands in this file's directory:
# ```sh
# hadolint Dockerfile
# docker build -t shop:1.0 .
# docker run -d --rm --name backlings-shop -p 127.0.0.1:8080:8080 shop:1.0
# curl http://127.0.0.1:8080/healthz
# docker stop backlings-shop
# ```

# TODO step 1: a build stage that downloads the modules first and then compiles the shop

# TODO step 2: a final stage that contains the binary and specifies how to run it
