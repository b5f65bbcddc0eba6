# Pushes and pull requests run the format, lint and quick jobs. The deep tier runs weekly. It includes the
# tests on nightly Rust, which catch changes in cargo before they reach learners.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 4 * * 1"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  CARGO_INCREMENTAL: 0
  RUSTUP_TOOLCHAIN: stable

jobs:
  format:
    name: Format
    if: github.event_name != 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
      - name: Install Rust
        run: rustup toolchain install stable --profile minimal --component rustfmt
      # `cargo fmt` skips the kit crates that are outside the workspace.
      - name: Check formatting
        run: |
          cargo fmt --all --check
          rustfmt --edition 2024 --check kit/*/src/lib.rs

  # The deep tier runs clippy on the kit crates that are outside the workspace.
  lint:
    name: Lint
    if: github.event_name != 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - name: Install Rust
        run: >
          rustup toolchain install stable --profile minimal --component clippy
          --target aarch64-apple-darwin,x86_64-pc-windows-msvc
      - name: Run clippy for Linux, macOS and Windows
        run: >
          cargo clippy --workspace --all-targets --locked --keep-going
          --target x86_64-unknown-linux-gnu --target aarch64-apple-darwin --target x86_64-pc-windows-msvc
          -- -D warnings

  quick:
    name: Quick tier (${{ matrix.os }}, Rust ${{ matrix.rust }})
    if: github.event_name != 'schedule'
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        # The first entry must match `rust-version` in Cargo.toml.
        rust: ["1.93", stable]
    env:
      RUSTUP_TOOLCHAIN: ${{ matrix.rust }}
    steps:
      - uses: actions/checkout@v5
      # The tests of `dev check` run clippy and rustfmt on exercises.
      - name: Install Rust
        run: rustup toolchain install ${{ matrix.rust }} --profile minimal --component clippy --component rustfmt
      # Plain `cargo run` needs a terminal, so this step uses the equivalent subcommands.
      - name: Create a workspace and solve an exercise
        shell: bash
        run: |
          cargo run --locked -- init my-backlings --no-git
          cp solutions/01_data_structures/two_sum/two_sum.rs my-backlings/exercises/01_data_structures/two_sum/
          cargo run --locked -- --workspace my-backlings run two_sum
      - name: Run the quick tier
        run: cargo test --workspace --locked --no-fail-fast

  # This job relies on the runner image for Chromium and a kernel with Landlock (Linux 6.12 or newer).
  deep:
    name: Deep tier
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 240
    env:
      BACKLINGS_GROUPS: all
    steps:
      - uses: actions/checkout@v5
      - name: Install Rust
        run: rustup toolchain install stable nightly --profile minimal --component clippy,rustfmt
      - name: Install micromamba
        uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: Install Wine
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends wine wine64 gcc-mingw-w64-x86-64-win32
      - name: Run the deep tier
        run: cargo test --workspace --locked --no-fail-fast -- --ignored deep_
