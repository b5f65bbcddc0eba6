# The first stage has the compiler. Only the finished program is copied out of it.
FROM rust:1.93-bookworm AS build
WORKDIR /app
COPY Cargo.toml Cargo.lock ./
COPY migrations migrations
COPY src src
RUN cargo build --release --locked

FROM debian:bookworm-slim
COPY --from=build /app/target/release/conduit /usr/local/bin/conduit
# The user is a number, so that Kubernetes can verify that it isn't root.
USER 10001:10001
# Nothing outside a container can reach its 127.0.0.1.
ENV HOST=0.0.0.0 PORT=8080
EXPOSE 8080
# The exec form starts no shell, so SIGTERM goes to the service itself.
CMD ["/usr/local/bin/conduit"]
