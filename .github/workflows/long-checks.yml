# This workflow has been checked with actionlint, but has not run.
name: Long checks
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  long-checks:
    runs-on: ubuntu-latest
    timeout-minutes: 210
    steps:
      - uses: actions/checkout@v7
        with:
          path: talus
      # the revisions of bench/compatibility/tables
      - uses: actions/checkout@v7
        with:
          repository: tlaplus/Examples
          ref: edebd2a47f09eb49e8c5a2fe6ea02259bed252f2
          path: examples
      - uses: actions/checkout@v7
        with:
          repository: tlaplus/tlaplus
          ref: 76957193632dfd942458f266b907ed32d591e4fd
          path: tlaplus
      - uses: actions/checkout@v7
        with:
          repository: apalache-mc/apalache
          ref: 00d67b025659179d93d7c5fc244863e7e5c7a06b
          path: apalache
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends wine wine64 redis-server cvc5 z3 berkeley-abc
      - run: gh release download v1.8.0 --repo tlaplus/tlaplus --pattern tla2tools.jar
        env:
          GH_TOKEN: ${{ github.token }}
      - run: npm ci
        working-directory: talus
      - run: npm run test:long -- --minutes 180 --examples ../examples --tlc ../tlaplus --apalache ../apalache
        working-directory: talus
        env:
          TLA2TOOLS_JAR: ${{ github.workspace }}/tla2tools.jar
