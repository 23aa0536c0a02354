name: Nightly
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  nightly:
    if: vars.LOCKSTEP_CI == 'true'
    runs-on: ubuntu-latest
    # The script installs Debian packages, as root.
    container: node:24-bookworm
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      # The workspace belongs to the runner's user, and Git rejects a repository that another user owns.
      - run: chown -R "$(id -u):$(id -g)" "$GITHUB_WORKSPACE"
      - uses: actions/setup-go@v5
        with:
          go-version-file: test/conformance/go.mod
          cache-dependency-path: test/conformance/go.sum
      - run: .ci/nightly
