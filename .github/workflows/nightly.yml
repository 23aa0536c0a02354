name: Nightly
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # Everything in a fresh clone, with nothing stored, and all seeds of the storms: a commit tries a tenth of them.
  fresh-clone:
    runs-on: ubuntu-latest
    # `.ci/run` installs packages of Debian, as root.
    container: node:24-bookworm
    timeout-minutes: 60
    env:
      LOCKSTEP_SEEDS: all
    steps:
      - uses: actions/checkout@v4
      - run: .ci/run
      # Safari's engine gives the same verdicts, in the same words. Chromium has the engine of Node, and cannot notice.
      - run: apt-get install -y --no-install-recommends webkit2gtk-driver xvfb xauth
      - run: npm run maintain -- e2e parity
        env:
          LOCKSTEP_BASE_URL: /lockstep/
          LOCKSTEP_ENGINE: webkit

  # On a shared machine their figures mean little. But a bench that nobody runs breaks unnoticed.
  benches:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - run: npm run maintain -- bench runner 1
      - run: npm run maintain -- bench site 1
      - run: npm run build
      - run: npm run maintain -- bench stage
      - run: npm run maintain -- bench types 1
      - run: npm run maintain -- bench start
