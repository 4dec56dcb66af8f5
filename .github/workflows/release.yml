# Publishes a tag like v1.2.0 to npm: `npm version minor && git push --follow-tags`. The first version is published by
# hand, and this workflow is then made the package's trusted publisher (CONTRIBUTING.md, "Publish the package").
name: Release
on:
  push:
    tags: ['v*']

permissions:
  contents: read
  id-token: write

jobs:
  publish:
    runs-on: ubuntu-latest
    # `test:all` takes about an hour on the two cores of a private repository's runner.
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      # The tests with a real etcd are skipped without it.
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends etcd-server
      # The runner has Chromium and Firefox. The tests install WebKit only as root, and skip it if it is missing.
      - run: sudo apt-get install -y --no-install-recommends webkit2gtk-driver xvfb
      - run: npm ci
      - run: npm run test:all
      - name: The tag is the version of package.json
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      # A provenance statement names the repository.
      - run: npm pkg set repository.url="git+https://github.com/$GITHUB_REPOSITORY.git"
      - run: npm publish --provenance --access public
