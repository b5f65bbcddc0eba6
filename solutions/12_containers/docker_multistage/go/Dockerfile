FROM golang:1.26 AS build
WORKDIR /app

# This stays cached until either file changes.
COPY go.mod go.sum ./
RUN go mod download

# Without cgo, the binary is statically linked and needs no C library.
COPY main.go ./
RUN CGO_ENABLED=0 go build -o shop .

FROM gcr.io/distroless/static-debian13:nonroot
COPY --from=build /app/shop /usr/local/bin/shop
USER 65532:65532
EXPOSE 8080
HEALTHCHECK --interval=10s --timeout=3s CMD ["/usr/local/bin/shop", "--check"]
ENTRYPOINT ["/usr/local/bin/shop"]
