name: CI

on:
  pull_request:
    branches: [main]
  push:
    branches: [main]

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    services:
      postgres:
        image: postgres:17
        env:
          POSTGRES_USER: conduit
          POSTGRES_PASSWORD: conduit
          POSTGRES_DB: conduit
        ports: ["5432:5432"]
        options: --health-cmd "pg_isready -h 127.0.0.1" --health-interval 2s --health-retries 15
      redis:
        image: redis:7
        ports: ["6379:6379"]
        options: --health-cmd "redis-cli ping" --health-interval 2s --health-retries 15
    # These values only exist for one job, so they aren't secrets, and forks can use them too.
    env:
      DATABASE_URL: postgres://conduit:conduit@localhost:5432/conduit
      REDIS_URL: redis://localhost:6379/0
      TOKEN_SECRET: a-secret-that-only-the-tests-ever-use
      PASSWORD_HASHING: fast
      BASE_URL: http://127.0.0.1:8080
    steps:
      - uses: actions/checkout@v5
      # This action also caches the modules and the build's output.
      - uses: actions/setup-go@v6
        with:
          go-version: "1.26"
          cache-dependency-path: go.mod
      - run: go vet -mod=mod ./...
      - name: Start the service for the API tests
        run: |
          go build -mod=mod -o target/conduit ./cmd/conduit
          target/conduit &
          curl --fail --retry 30 --retry-delay 1 --retry-connrefused "$BASE_URL/ready"
      - run: go test -mod=mod -race -count=1 ./...

  build:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
      - run: docker build .

  # Only this job can write to the registry, and it never runs a pull request's code.
  publish:
    if: github.event_name == 'push'
    needs: check
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v5
      - name: Build and push the image
        env:
          TOKEN: ${{ secrets.GITHUB_TOKEN }}
        run: |
          image="ghcr.io/${GITHUB_REPOSITORY,,}:$GITHUB_SHA"
          docker build -t "$image" .
          echo "$TOKEN" | docker login ghcr.io -u "$GITHUB_ACTOR" --password-stdin
          docker push "$image"
