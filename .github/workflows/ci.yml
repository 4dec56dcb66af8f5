name: CI
on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    # `test:all` takes about an hour on the two cores of a private repository's runner.
    timeout-minutes: 120
    strategy:
      matrix:
        # The page does not depend on the version of Node.js, so the browser tests run only once.
        include:
          - { node: 20, script: 'test:unit' }
          - { node: 22, script: 'test:unit' }
          - { node: 24, script: 'test:all' }
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      # The tests with a real etcd are skipped without it.
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends etcd-server
      # The runner has Chromium and Firefox. The tests install WebKit only as root, and skip it if it is missing.
      - if: matrix.script == 'test:all'
        run: sudo apt-get install -y --no-install-recommends webkit2gtk-driver xvfb
      - run: npm ci
      - run: npm run ${{ matrix.script }}

  quick-test:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - run: npm test
      # The same files, with all random runs and sweeps at full size.
      - run: npx vitest run --project quick
