# Runs the sweeps at full size, of which ci.yml checks only a sample (tests/README.md).
name: Full-size tests
on:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:
    inputs:
      seed:
        description: The seed of the random tests, from 0 to 200000. Leave it empty for a new one.

permissions:
  contents: read

jobs:
  choose-seed:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      seed: ${{ steps.choose.outputs.seed }}
    steps:
      - id: choose
        env:
          GIVEN_SEED: ${{ inputs.seed }}
        run: |
          seed=${GIVEN_SEED:-$(shuf -i 2-200000 -n 1)}
          echo "seed=$seed" >> "$GITHUB_OUTPUT"
          echo "The seed is $seed. To repeat the unit tests, run: SEED=$seed SOAK=0 npx vitest run --sequence.shuffle.files --sequence.seed $seed" | tee -a "$GITHUB_STEP_SUMMARY"

  unit-test:
    needs: choose-seed
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    env:
      SOAK: '0'
      SEED: ${{ needs.choose-seed.outputs.seed }}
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
      - run: npm run test:unit -- --sequence.shuffle.files --sequence.seed "$SEED" --shard ${{ matrix.shard }}/${{ strategy.job-total }}

  browser-test:
    needs: choose-seed
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    env:
      SOAK: '0'
      SEED: ${{ needs.choose-seed.outputs.seed }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends etcd-server fonts-wqy-microhei poppler-utils webkit2gtk-driver xvfb
      - run: npm ci
      - run: npm run test:browser -- --timeout 0 --shard ${{ matrix.shard }}/${{ strategy.job-total }}
