# A multi-stage Dockerfile for a Python service
#
# `shop` is a small HTTP service written in Python. It needs an image that builds quickly, contains
# only what it needs, and shuts down cleanly. `gunicorn --bind 0.0.0.0:8080 shop:app` starts it, and
# `python shop.py --check` requests /healthz from a running instance. The project directory
# contains:
#
#     shop.py   requirements.txt   README.md   .env (a password)   .git/   .venv/ (200 MB)
#
# One of its requirements is psycopg2, a PostgreSQL driver that pip compiles from C. Compiling it
# takes the Debian packages gcc, libc6-dev and libpq-dev, but running it only takes libpq5.
#
# Write this file and the project's .dockerignore, which is named `Dockerfile.dockerignore` here.
# 1. The container serves shop.py with the versions in requirements.txt. The image declares port
#    8080 with EXPOSE and includes root certificates for future HTTPS calls.
# 2. The build context excludes everything in `.env`, `.git` and `.venv`.
# 3. Editing shop.py or README.md doesn't reinstall the dependencies.
# 4. The image is at most 200 MB. No layer contains a compiler or the password.
# 5. The service runs as a user specified by a numeric ID other than 0. SIGTERM reaches the service
#    directly, with no shell waiting as its parent.
# 6. A HEALTHCHECK requests /healthz. It succeeds if the service responds and fails if it doesn't.
#
#     some base images                  size      contents
#     python:3.13-slim                 ~120 MB    Debian with Python, pip and root certificates
#     python:3.13                     ~1100 MB    the same, plus gcc, libc6-dev, libpq-dev and curl
#     python:3.13-alpine                ~50 MB    Alpine with Python and pip; musl instead of glibc
#
# Before you start: each command in a virtual environment names its interpreter by an absolute path.
# What happens if you copy the environment to a different directory?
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

# TODO step 1: a build stage that installs the dependencies

# TODO step 2: a final stage that contains the shop and its dependencies, and specifies how to run it
