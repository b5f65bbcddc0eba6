# The scripts in tools/ci define the checks. Every change gets `.ci/run`, and both test suites on each system.
# `tools/ci/release --everything` runs weekly, and so do the tests on the newest toolchains, which catch a change before
# it reaches learners.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      linux-only:
        description: Skip the tests on macOS and Windows
        type: boolean
        default: false
  schedule:
    - cron: "17 4 * * 1"
  workflow_dispatch:
    inputs:
      deep:
        description: Also run the release checks
        type: boolean
        default: true

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  CARGO_INCREMENTAL: 0
  # This must match `rust-version` in Cargo.toml, as must the matrix of the test suites. Pinning it also means
  # that a new clippy release can't fail a pull request.
  RUSTUP_TOOLCHAIN: "1.93"

jobs:
  run:
    name: Tests, linters and deep checks
    if: github.event_name != 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 75
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - name: Install Rust
        run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal --component clippy,rustfmt
      - uses: Swatinem/rust-cache@v2
      - name: Install micromamba
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      # The sandbox needs them, and Ubuntu restricts them by default.
      - name: Allow unprivileged user namespaces
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Run the checks
        env:
          BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
        run: .ci/run "$BASE"

  suites:
    name: Test suites (${{ matrix.os }}, Rust ${{ matrix.rust }})
    if: github.event_name != 'schedule'
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        # `xcode-27` is the only runner that has macOS 27.
        os: >-
          ${{ fromJSON(inputs.linux-only && '["ubuntu-24.04", "ubuntu-24.04-arm"]'
          || '["ubuntu-24.04", "ubuntu-24.04-arm", "macos-latest", "xcode-27", "windows-latest"]') }}
        rust: ["1.93", stable]
    env:
      RUSTUP_TOOLCHAIN: ${{ matrix.rust }}
    steps:
      - uses: actions/checkout@v5
      # The tests of `dev check` run clippy and rustfmt on exercises.
      - name: Install Rust
        run: rustup toolchain install ${{ matrix.rust }} --profile minimal --component clippy,rustfmt
      - uses: Swatinem/rust-cache@v2
      - name: Allow unprivileged user namespaces
        if: runner.os == 'Linux'
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Run the quick suite
        run: cargo test --locked --no-fail-fast
      - name: Run the full suite
        if: ${{ !cancelled() }}
        run: cargo test --locked --no-fail-fast --test program --test repository --test supervise
      - name: Solve an exercise and a project stage
        shell: bash
        run: tools/ci/smoke target/debug/backlings${{ runner.os == 'Windows' && '.exe' || '' }}

  newest:
    name: Rust ${{ matrix.rust }} with the newest Python and Go
    if: github.event_name == 'schedule' || inputs.deep
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        rust: [stable, beta]
    env:
      RUSTUP_TOOLCHAIN: ${{ matrix.rust }}
    steps:
      - uses: actions/checkout@v5
      - name: Install Rust
        run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal --component clippy,rustfmt
      - uses: actions/setup-python@v6
        with:
          python-version: 3.x
          check-latest: true
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - name: Allow unprivileged user namespaces
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Build without warnings
        shell: bash
        run: |
          cargo build --locked 2>&1 | tee "$RUNNER_TEMP/build.log"
          if grep '^warning' "$RUNNER_TEMP/build.log"; then exit 1; fi
      - name: Run the quick suite
        if: ${{ !cancelled() }}
        run: cargo test --locked --no-fail-fast
      - name: Run the full suite
        if: ${{ !cancelled() }}
        run: cargo test --locked --no-fail-fast --test program --test repository --test supervise
      - name: Solve an exercise and a project stage
        if: ${{ !cancelled() }}
        run: tools/ci/smoke target/debug/backlings
      - name: Run the deep tests that depend on a toolchain's behavior
        if: ${{ !cancelled() }}
        run: |
          status=0
          for tests in deep_advice deep_python deep_go_settings deep_projects_pass deep_from_scratch; do
            tools/ci/ignored-tests "$tests" program || status=1
          done
          exit $status
      - name: Test the Go kit, which reads the runtime's stack dumps
        if: ${{ !cancelled() }}
        run: go -C kit/go test -race ./...

  go-image:
    name: Container image of Conduit's Go reference
    if: github.event_name == 'schedule' || inputs.deep
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - run: docker build solutions/projects/conduit/go

  # One job couldn't finish within GitHub's limit of six hours. The shards rely on the runner image for Chromium and
  # a kernel with Landlock (Linux 6.12 or newer).
  release:
    name: Release checks (shard ${{ matrix.shard }})
    if: github.event_name == 'schedule' || inputs.deep
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        shard: [0, 1, 2, 3, 4, 5, 6, 7]
    env:
      # These checks run clippy, whose new lints would otherwise fail them every six weeks.
      RUSTUP_TOOLCHAIN: "1.95"
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - name: Install Rust
        run: rustup toolchain install "$RUSTUP_TOOLCHAIN" nightly --profile minimal --component clippy,rustfmt
      - name: Install micromamba
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Install Wine and the shell exercises' tools
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends wine wine64 wine64-preloader gcc-mingw-w64-x86-64-win32 curl jq lsof procps
      - name: Allow unprivileged user namespaces
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Run the checks
        run: tools/ci/release --everything --shard ${{ strategy.job-index }}/${{ strategy.job-total }}
      - name: Upload the logs
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: release-checks-${{ matrix.shard }}
          path: target/release-checks

  # The deep tests of these stages use stand-ins for kind and for the base images, and need a machine with cgroup v1.
  kind:
    name: Conduit in ${{ matrix.language }}, with ${{ matrix.engine }} and kind
    if: github.event_name == 'schedule' || inputs.deep
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        language: [python, go, rust]
        engine: [docker]
        include:
          - { language: python, engine: podman }
    steps:
      - uses: actions/checkout@v5
      - name: Install Rust
        run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      - name: Build backlings
        run: cargo build --locked
      - name: Install the kind and the kubectl that doctor recommends
        run: |
          kind=$(tools/setup/version.sh kind)
          kubectl=$(tools/setup/version.sh kubernetes-client)
          sudo curl -fsSL -o /usr/local/bin/kind "https://kind.sigs.k8s.io/dl/v$kind/kind-linux-amd64"
          sudo curl -fsSL -o /usr/local/bin/kubectl "https://dl.k8s.io/release/v$kubectl/bin/linux/amd64/kubectl"
          sudo chmod +x /usr/local/bin/{kind,kubectl}
      - name: Stop Docker, which backlings would prefer
        if: matrix.engine == 'podman'
        run: sudo systemctl stop docker.socket docker.service
      # Rootless Podman could only run kind's node with delegated cgroups.
      - name: Run both stages
        run: sudo -H tools/ci/deploy target/debug/backlings ${{ matrix.language }} ${{ matrix.engine }}
