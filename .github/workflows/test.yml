# Runs on every change: all checks on Linux, the tests on macOS and Windows, and the wheel on every Python.
name: test
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
jobs:
  # A quick verdict on the files of the library that a pull request changes, for contributors who do not program.
  record:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
        with: {fetch-depth: 2}
      - uses: actions/setup-python@v5
        with: {python-version: "3.12"}
      - run: pip install --quiet -c constraints.txt -e .
      - run: git diff --name-only --diff-filter=d HEAD^ -- 'src/formateur/library/*/*.yaml' ':!*/templates/*' | xargs --no-run-if-empty formateur check
  # What a pull request changes in the answers, on the summary page of the run.
  answers:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
        with: {fetch-depth: 2}
      - uses: actions/setup-python@v5
        with: {python-version: "3.12"}
      - run: make diff BASE=HEAD^ >> "$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v4
        if: always()  # also if an invariant is broken
        with: {name: changed-answers, path: build/sweep/report.md}
  linux:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-python@v5
        with: {python-version: "3.12"}
      - run: bash .ci/run
  other-systems:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-python@v5
        with: {python-version: "3.12"}
      - run: python -m pip install --quiet -c constraints.txt -e ".[dev]"
      - run: python -m pytest -m "not (slow or browser or mediawiki)"
  build:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-python@v5
        with: {python-version: "3.12"}
      - run: make dist
      - uses: actions/upload-artifact@v4
        with: {name: dist, path: dist}
  wheel:
    needs: build
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        python: ["3.11", "3.12", "3.13", "3.14"]
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-python@v5
        with: {python-version: "${{ matrix.python }}"}
      - uses: actions/download-artifact@v4
        with: {name: dist, path: dist}
      - run: python tools/checks/try_wheel.py python
