# The exhaustive tests: the whole sweep, every command on every polity, and the fuzzers.
name: slow
on:
  schedule:
    - cron: "43 2 * * 0"
  workflow_dispatch:
  workflow_call:
permissions:
  contents: read
jobs:
  slow:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-python@v5
        with: {python-version: "3.12"}
      - run: make slow
