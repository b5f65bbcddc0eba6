# The first stage has the Go compiler. Only the finished program is copied out of it.
FROM golang:1.26-bookworm AS build
WORKDIR /app
# The modules get a layer that stays cached until go.mod or go.sum changes.
COPY go.* ./
RUN go mod download
COPY cmd cmd
COPY internal internal
# pgx is pure Go, so the program can be linked statically.
RUN CGO_ENABLED=0 go build -mod=mod -o conduit ./cmd/conduit

# This image has CA certificates, but no shell and no C library.
FROM gcr.io/distroless/static-debian12:nonroot
COPY --from=build /app/conduit /usr/local/bin/conduit
# The user is a number, so that Kubernetes can verify that it isn't root.
USER 10001:10001
# Nothing outside a container can reach its 127.0.0.1.
ENV HOST=0.0.0.0 PORT=8080
EXPOSE 8080
# The exec form starts no shell, so SIGTERM goes to the service itself.
CMD ["/usr/local/bin/conduit"]
