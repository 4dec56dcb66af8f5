# Publishes a tag like v1.2.0 to npm: `npm version minor && git push --follow-tags`. The first version is published by
# hand, and this workflow is then made the package's trusted publisher (docs/publishing.md).
name: Release
on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  ci:
    uses: ./.github/workflows/ci.yml

  publish:
    needs: ci
    permissions:
      contents: read
      id-token: write
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - name: The tag is the version of package.json
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      # A provenance statement names the repository.
      - run: npm pkg set repository.url="git+https://github.com/$GITHUB_REPOSITORY.git"
      - run: npm publish --provenance --access public
