# The first stage has the Go and C compilers. Only the finished program is copied out of it.
FROM golang:1.26-bookworm AS build
WORKDIR /app
# The SQLite driver calls C code through cgo. Without cgo, it compiles but fails at startup.
ENV CGO_ENABLED=1
# SQLite is slow to compile, so it gets a layer that stays cached until go.mod or go.sum changes.
COPY go.* ./
RUN go build -mod=mod github.com/mattn/go-sqlite3 golang.org/x/crypto/argon2
COPY migrations migrations
COPY *.go ./
RUN go build -o conduit .

# The program needs glibc because of cgo, so it can't run in scratch or Alpine.
FROM debian:bookworm-slim
RUN mkdir /data && chown 10001:10001 /data
COPY --from=build /app/conduit /usr/local/bin/conduit
# The user is a number, so that Kubernetes can verify that it isn't root.
USER 10001:10001
# Nothing outside a container can reach its 127.0.0.1.
ENV HOST=0.0.0.0 PORT=8080 DATA_DIR=/data
EXPOSE 8080
# The exec form starts no shell, so SIGTERM goes to the service itself.
CMD ["/usr/local/bin/conduit"]
