name: Publish
# Deploys the default branch to GitHub Pages. To turn it on, see "GitHub Pages" in docs/adapting/index.mdx.
on:
  push:
    paths-ignore: ['exercises/**']
  workflow_dispatch:

permissions:
  contents: read
  pages: write
  id-token: write

jobs:
  publish:
    # A learner's fork has no site.
    if: >-
      github.ref == format('refs/heads/{0}', github.event.repository.default_branch)
      && (!github.event.repository.fork || github.event.repository.has_pages || github.event_name != 'push')
    runs-on: ubuntu-latest
    timeout-minutes: 30
    concurrency: pages
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          cache: npm
      - id: pages
        uses: actions/configure-pages@v5
      - run: npm ci
      - run: npm run check:content
      - run: npm run build
        env:
          LOCKSTEP_URL: ${{ steps.pages.outputs.origin }}
          LOCKSTEP_BASE_URL: ${{ steps.pages.outputs.base_path }}/
      - uses: actions/upload-pages-artifact@v3
        with:
          path: build
      - id: deploy
        uses: actions/deploy-pages@v4
