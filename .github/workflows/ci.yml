name: CI
# Learners and companies copy this repository, so a repository has to opt in with LOCKSTEP_CI. See CONTRIBUTING.md.
on:
  push:
    branches: [main]
    paths-ignore: ['exercises/**']
  pull_request:
    paths-ignore: ['exercises/**']

permissions:
  contents: read

# The first three jobs run the tests of `.ci/run`, and try everything in the browser. They leave out the two tests that
# need LOCKSTEP_UPSTREAM, which would fail in a fork that keeps our title.
jobs:
  check:
    if: vars.LOCKSTEP_CI == 'true'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          cache: npm
      # A pull request skips slow tests that have passed with the same sources. On main, every test runs.
      - if: github.event_name == 'push'
        run: echo LOCKSTEP_FRESH=1 >> "$GITHUB_ENV"
      - uses: actions/cache@v4
        with:
          path: .lockstep
          key: lockstep-${{ github.sha }}
          restore-keys: lockstep-
      - run: npm ci
      - run: npm run check

  browse:
    if: vars.LOCKSTEP_CI == 'true'
    runs-on: ubuntu-latest
    timeout-minutes: 45
    env:
      LOCKSTEP_BASE_URL: /lockstep/
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - run: npm run test:e2e
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: playwright-traces
          path: .lockstep/e2e
          include-hidden-files: true

  labs:
    if: vars.LOCKSTEP_CI == 'true'
    runs-on: ubuntu-latest
    # `.ci/engines` installs packages of Debian, as root.
    container: node:24-bookworm
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - run: .ci/engines
      - run: npm ci
      - run: npm run maintain -- listings postgres
      - run: .ci/labs

  # What depends on the version of Node: the command line, the sandbox, and what programs calculate.
  node:
    if: vars.LOCKSTEP_CI == 'true'
    strategy:
      fail-fast: false
      matrix:
        node: [20, 22, 26]
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci
      - run: npm test
      - run: npm run test:unit -- test/course/determinism test/course/exercises test/course/sandbox

  # What depends on the operating system, such as file paths and the sandbox.
  system:
    if: vars.LOCKSTEP_CI == 'true'
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - run: npm test
      - run: npm run test:unit -- test/course/sandbox
      - run: npm run build
