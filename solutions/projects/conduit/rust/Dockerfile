# The first stage has the compiler. Only the finished program is copied out of it.
FROM rust:1.93-bookworm AS build
WORKDIR /app
# The dependencies get a layer that stays cached until Cargo.toml or Cargo.lock changes.
COPY Cargo.toml Cargo.lock ./
RUN mkdir src && echo 'fn main() {}' > src/main.rs && cargo build --release --locked
COPY migrations migrations
COPY src src
# Without `touch`, the real main.rs could look older than the dummy program's build.
RUN touch src/main.rs && cargo build --release --locked

FROM debian:bookworm-slim
COPY --from=build /app/target/release/conduit /usr/local/bin/conduit
# The user is a number, so that Kubernetes can verify that it isn't root.
USER 10001:10001
# Nothing outside a container can reach its 127.0.0.1.
ENV HOST=0.0.0.0 PORT=8080
EXPOSE 8080
# The exec form starts no shell, so SIGTERM goes to the service itself.
CMD ["/usr/local/bin/conduit"]
