# Pushing a tag such as v1.2.3 runs the tests, builds an archive and a wheel for each system and attaches them to a
# draft release. Starting the workflow by hand on a branch stops after the builds. Only Linux has to pass: a macOS or Windows
# binary that fails its smoke test is left out. docs/releasing.md has the steps of a release.
name: Release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

env:
  CARGO_INCREMENTAL: 0
  RUSTUP_TOOLCHAIN: stable

defaults:
  run:
    shell: bash

jobs:
  test:
    name: Test
    uses: ./.github/workflows/ci.yml
    with:
      linux-only: true

  notices:
    name: Collect the dependencies' licenses
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - name: Install Rust
        run: rustup toolchain install stable --profile minimal
      - name: Write the notices
        run: |
          cargo install --locked cargo-bundle-licenses@5.0.0
          cargo bundle-licenses --format toml --output THIRD-PARTY-LICENSES.toml
          cd kit/groups
          cargo bundle-licenses --format toml --output ../../THIRD-PARTY-LICENSES-TESTS.toml
      - uses: actions/upload-artifact@v7
        with:
          name: notices
          path: THIRD-PARTY-LICENSES*.toml
          if-no-files-found: error

  build:
    name: Build for ${{ matrix.target }}
    needs: [test, notices]
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    timeout-minutes: 45
    continue-on-error: ${{ !contains(matrix.target, 'linux') }}
    strategy:
      fail-fast: false
      matrix:
        include:
          # A binary needs at least the glibc version it was built with, so Linux builds run on Debian 12.
          - os: ubuntu-24.04
            container: rust:bookworm
            target: x86_64-unknown-linux-gnu
          - os: ubuntu-24.04-arm
            container: rust:bookworm
            target: aarch64-unknown-linux-gnu
          - os: macos-latest
            target: aarch64-apple-darwin
          - os: macos-15-intel
            target: x86_64-apple-darwin
          - os: windows-latest
            target: x86_64-pc-windows-msvc
            suffix: .exe
    env:
      TARGET: ${{ matrix.target }}
      BINARY: target/wheel/programs/backlings${{ matrix.suffix }}
    steps:
      - uses: actions/checkout@v5
      - name: Install Rust
        run: rustup toolchain install stable --profile minimal
      - name: Install Python
        if: matrix.container
        run: apt-get update && apt-get install --yes --no-install-recommends python3-venv
      - uses: actions/download-artifact@v8
        with:
          name: notices
      - name: Build the wheel
        run: python3 tools/wheel/build.py
      - name: Check that the tag matches the version
        if: github.ref_type == 'tag'
        run: test "$("$BINARY" --version)" = "backlings ${GITHUB_REF_NAME#v}"
      - name: Solve an exercise and a project stage in Rust
        run: tools/ci/smoke "$BINARY"
      - name: Create the archive
        run: |
          name=backlings-$TARGET
          mkdir "$name" dist
          cp target/wheel/dist/*.whl dist
          cp target/wheel/programs/* README.md LICENSE-* THIRD-PARTY-LICENSES*.toml "$name"
          if [ "$RUNNER_OS" = Windows ]; then
            7z a "dist/$name.zip" "$name"
          else
            tar czf "dist/$name.tar.gz" "$name"
          fi
      - name: Install the wheel and use it without Rust
        run: python3 tools/wheel/smoke.py dist/*.whl
      - uses: actions/upload-artifact@v7
        with:
          name: backlings-${{ matrix.target }}
          path: dist/*
          if-no-files-found: error

  release:
    name: Create a draft release
    if: github.ref_type == 'tag'
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: backlings-*
          merge-multiple: true
      - name: Upload the archives, the wheels and their checksums
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          sha256sum backlings-* >SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "backlings ${GITHUB_REF_NAME#v}" \
            --notes "See CHANGELOG.md for the changes in this release." backlings-* SHA256SUMS
