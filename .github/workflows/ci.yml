# This workflow has been checked with actionlint, but has not run.
name: CI
on: [push, pull_request, workflow_dispatch]
permissions:
  contents: read
jobs:
  all-tests:
    runs-on: ubuntu-latest
    # `.ci/run` installs Debian's packages, as root. `--init` reaps the processes that tests kill.
    container:
      image: node:26-bookworm
      options: --init --shm-size=1g
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: apt-get update -qq && apt-get install -y -qq bzip2 procps
      - uses: mamba-org/setup-micromamba@v3
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: bash .ci/run
