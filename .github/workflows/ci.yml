name: CI
on:
  push:
    branches: [main]
  pull_request:
  # release.yml runs these jobs before it publishes.
  workflow_call:

permissions:
  contents: read

# The version of Ubuntu is pinned, because the names of its packages change.
jobs:
  types-and-lint:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run typecheck
      - run: npm run lint

  unit-test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - uses: actions/setup-go@v7
        with:
          go-version: stable
          cache: false
      # The tests with a real etcd are skipped without it.
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends etcd-server
      - run: npm ci
      - run: npm run test:unit

  browser-test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      # The runner has Chromium and Firefox. Tests that need etcd, pdftoppm or WebKit are skipped without them.
      # It has no Chinese font. Without one, Chinese text is too narrow for the tests of overflow to fail.
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends etcd-server fonts-wqy-microhei poppler-utils webkit2gtk-driver xvfb
      - run: npm ci
      - run: npm run test:browser -- --shard ${{ matrix.shard }}/${{ strategy.job-total }}

  quick-test:
    # These systems do not hold up a release.
    if: github.ref_type != 'tag'
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm test
      - run: npm run test:slow
