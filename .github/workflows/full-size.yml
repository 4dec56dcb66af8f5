# Runs the sweeps at full size, of which ci.yml checks only a sample (tests/README.md).
name: Full-size tests
on:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  unit-test:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    env:
      SOAK: '0'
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
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends etcd-server
      - run: npm ci
      - run: npm run test:unit -- --shard ${{ matrix.shard }}/${{ strategy.job-total }}

  browser-test:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    env:
      SOAK: '0'
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends etcd-server fonts-wqy-microhei poppler-utils webkit2gtk-driver xvfb
      - run: npm ci
      - run: npm run test:browser -- --timeout 0 --shard ${{ matrix.shard }}/${{ strategy.job-total }}
