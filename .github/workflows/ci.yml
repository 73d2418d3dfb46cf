# The quick checks. The full suite is .ci/run, which also installs browsers and servers.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  check:
    name: make ${{ matrix.target }}
    runs-on: ubuntu-latest
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        target: [test, lint]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
      - run: make ${{ matrix.target }}

  macos:
    name: make test and a notebook cell on macOS
    runs-on: macos-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
      - run: make test
      - name: Install a Jupyter client
        run: |
          python3 -m venv "$RUNNER_TEMP/venv"
          "$RUNNER_TEMP/venv/bin/pip" install nbconvert
          echo "$RUNNER_TEMP/venv/bin" >>"$GITHUB_PATH"
      - run: make lab-kernel
      - name: Run a cell
        run: go test -tags notebook -v -run '^TestOneCell$' ./scripts/notebooks
