name: CI

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:
  workflow_dispatch:
    inputs:
      publish:
        description: Publish the designer on GitHub Pages
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # The lab makes network namespaces, which needs root with all capabilities. The tests install
    # Debian's packages, and Ubuntu lacks some of them, such as firefox-esr.
    container:
      image: node:26-bookworm
      options: --privileged --init --shm-size 2g
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version-file: e2e/lab/tools/kubernetes/go.mod
          cache-dependency-path: e2e/lab/tools/*/go.sum
      # For the programs that Debian does not have, such as talosctl and kube-apiserver.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Run all tests
        # As root, git refuses a checkout of another user, and Firefox refuses that user's home.
        run: |
          chown -R root: . "$HOME"
          .ci/run
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-results
          path: test-results

  # The README's commands, as its readers run them. No release waits for this job.
  laptops:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: latest
      - run: npm ci
      - run: npm test

  action:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: ./
        with:
          designs: docs/examples
          pages: docs/examples/*.md
          fail-on-worse: true

  image:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - run: docker build -f deploy/Dockerfile -t quorate .
      - name: Start it as the documentation says
        run: |
          docker run --detach --read-only --tmpfs /tmp -p 127.0.0.1:8080:8080 quorate
          get() { curl -fsS --retry 10 --retry-all-errors --retry-delay 1 "http://127.0.0.1:8080/$1"; }
          get '' | grep -F '<title>Quorate</title>'
          get schema/topology-v3.schema.json | grep -F 'Quorate topology'
          get schema/topology-v2.schema.json | grep -F 'Quorate topology'
          get schema/topology-v1.schema.json | grep -F 'Quorate topology'

  publish:
    if: inputs.publish || startsWith(github.ref, 'refs/tags/v')
    needs: [test, action, image]
    runs-on: ubuntu-latest
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - name: The tag names the version
        if: github.ref_type == 'tag'
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      - run: npm ci
      - run: npm run build
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deploy
        uses: actions/deploy-pages@v5

  # The action downloads the package, so that it need not build Quorate in every run. The zip has
  # the built page, for a web server without Node.js.
  release:
    if: github.ref_type == 'tag'
    needs: [test, action, image]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      - run: npm pack
      - name: Zip the page that npm pack has built
        working-directory: dist
        run: zip -qr "../quorate-page-${GITHUB_REF_NAME#v}.zip" .
      - name: Attach both to the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          # Exists only if the tag names the version.
          archive="quorate-${GITHUB_REF_NAME#v}.tgz"
          test -f "$archive"
          page="quorate-page-${GITHUB_REF_NAME#v}.zip"
          if gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" "$archive" "$page" --clobber
          else
            gh release create "$GITHUB_REF_NAME" "$archive" "$page" --verify-tag --notes 'See CHANGELOG.md.'
          fi
