name: Audit
# Separate from CI, so that a new advisory doesn't block an unrelated change.
on:
  schedule:
    - cron: '43 5 * * 1'
  pull_request:
    paths: ['**/package-lock.json']
  workflow_dispatch:

permissions:
  contents: read

jobs:
  audit:
    if: vars.LOCKSTEP_CI == 'true'
    strategy:
      fail-fast: false
      matrix:
        folder: [., src/labs]
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - run: npm audit --audit-level=high
        working-directory: ${{ matrix.folder }}
