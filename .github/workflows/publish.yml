# Publishes the page with GitHub Pages. In the repository's settings, Pages has "GitHub Actions" as its source.
name: Publish
on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read
  pages: write
  id-token: write

concurrency:
  group: pages

jobs:
  publish:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      # The build takes preview pictures in a browser, and the runner has no Chinese font.
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends fonts-wqy-microhei
      - run: npm ci
      # Visitors store the page for offline use, so check it first. The slower tests run only in ci.yml.
      - run: npm run typecheck
      - run: npm test
      - id: pages
        uses: actions/configure-pages@v6
      - run: npm run build
        env:
          SITE: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deployment
        uses: actions/deploy-pages@v5
