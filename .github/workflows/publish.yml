# Tests every push and pull request. If the tests pass, it publishes the default branch on GitHub Pages, and attaches the
# files of a release to a tag such as v0.2.0. docs/contributing/releasing.md names the two settings that a fork needs.
name: Test and publish

on:
  push:
    branches: ["**"]
    tags: ["v*"]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: publish-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    name: test ${{ matrix.steps }}
    strategy:
      fail-fast: false
      matrix:
        # A tag also gets the long checks.
        steps: ${{ fromJSON(github.ref_type == 'tag' && '["native", "wasm browser", "lints", "site", "seeds", "replays", "shipped"]' || '["native", "wasm browser", "lints", "site"]') }}
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # The tests install Debian's browsers. Ubuntu offers its own only as snaps.
    container:
      image: rust:1-bookworm
      options: --shm-size=2g
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: rustup toolchain install --no-self-update
      - run: cargo xtask test --ci ${{ matrix.steps }}
        env:
          # Firefox does not start as root in a home folder that belongs to another user, as the job's does.
          HOME: /root
      - name: Keep the logs, and the screenshots of failed browser tests
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: failure of ${{ matrix.steps }}
          include-hidden-files: true
          path: |
            .tools/log
            target/e2e/*.png
      - name: Keep the tested site for publishing
        if: matrix.steps == 'site'
        uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  publish-site:
    if: github.ref == format('refs/heads/{0}', github.event.repository.default_branch)
    needs: test
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/deploy-pages@v5

  build-release:
    if: github.ref_type == 'tag'
    runs-on: ubuntu-latest
    # Built on Debian 12, the Linux program needs only glibc 2.34. A newer system would raise that.
    container: rust:1-bookworm
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: rustup toolchain install --no-self-update
      - run: cargo xtask release
      - uses: actions/upload-artifact@v6
        with:
          name: release-files
          path: target/release-files

  # A job of its own, so that nothing that the build runs may write to the repository.
  publish-release:
    needs: [test, build-release]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: release-files
      - name: Attach the files to the tag's release, which may have been made by hand
        run: |
          if gh release view "$GITHUB_REF_NAME"; then
            gh release upload "$GITHUB_REF_NAME" ./* --clobber
          else
            gh release create "$GITHUB_REF_NAME" ./* --verify-tag --notes-file README.txt
          fi
