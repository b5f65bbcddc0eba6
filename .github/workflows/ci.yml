# The README's two commands on the systems and compilers that learners have. Once a week on nightly instead, so that the next change of
# cargo is seen here before learners see it.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 4 * * 1"

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.rust }} on ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        # The oldest that Cargo.toml allows, and today's.
        rust: ${{ fromJSON(github.event_name == 'schedule' && '["nightly"]' || '["1.95", "stable"]') }}
    env:
      CARGO_TERM_COLOR: always
      CARGO_INCREMENTAL: 0
      BACKLINGS_GROUPS: ${{ github.event_name == 'schedule' && 'all' || '' }}
      RUSTUP_TOOLCHAIN: ${{ matrix.rust }}
    steps:
      - uses: actions/checkout@v5
      - name: Install Rust
        run: rustup toolchain install ${{ matrix.rust }} --profile minimal --component clippy,rustfmt
      # Without a terminal `cargo run --release` has nobody to ask. So the main job is said in words: a workspace, an answer, a verdict.
      - name: Main job
        shell: bash
        run: |
          cargo run --release --locked -- init my-backlings --no-git
          cp solutions/01_data_structures/two_sum/two_sum.rs my-backlings/exercises/01_data_structures/two_sum/
          cargo run --release --locked -- --workspace my-backlings run two_sum
      - name: Tests
        run: cargo test --workspace
