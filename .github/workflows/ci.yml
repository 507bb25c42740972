# Runs the stages of .ci/run side by side. Untried: it has never run on GitHub.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  stage:
    name: ${{ matrix.stage }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        stage: [lint, types, package, drill, quick, slow]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.11"
      - name: Let bubblewrap make user namespaces
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      # Root installs packages, and some tests change their account. Those other accounts must be
      # able to read the checkout. The runner has Chrome, while Ubuntu's Chromium is only a snap.
      - name: Run the stage
        env:
          STAGE: ${{ matrix.stage }}
        run: |
          chmod o+x "$HOME"
          sudo env "PATH=$PATH" CHROMIUM=/usr/bin/google-chrome .ci/run "$STAGE"
