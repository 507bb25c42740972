# Runs the stages of .ci/run side by side, and the full tier every night.
# Untried: it has never run on GitHub.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *" # the full tier and the audit
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  stage:
    if: github.event_name != 'schedule'
    name: ${{ matrix.stage }} ${{ matrix.part }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        stage: [lint, types, package, drill, quick]
        include:
          - { stage: slow, part: 1/4 }
          - { stage: slow, part: 2/4 }
          - { stage: slow, part: 3/4 }
          - { stage: slow, part: 4/4 }
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.15"
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - name: Let bubblewrap make user namespaces
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      # Root installs packages, and some tests change their account. Those other accounts must be
      # able to read the checkout. The runner has Chrome, while Ubuntu's Chromium is only a snap.
      - name: Run the stage
        env:
          STAGE: ${{ matrix.stage }}
          PART: ${{ matrix.part }}
        run: |
          chmod o+x "$HOME"
          sudo env "PATH=$PATH" CHROMIUM=/usr/bin/google-chrome \
            .ci/run "$STAGE" ${PART:+"--part=$PART"}

  full:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    name: full ${{ matrix.part }}
    runs-on: ubuntu-24.04
    # Debian, because Ubuntu's browsers are snaps. The jails need the privileges.
    container:
      image: python:3.15-bookworm
      options: --init --privileged --shm-size 2g
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        part: [1/4, 2/4, 3/4, 4/4]
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # a test upgrades from an earlier commit
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - name: Run a part of the full tier
        env:
          PART: ${{ matrix.part }}
          ACADEMY_TEST_REQUIRE_ALL: "1"
        run: |
          echo 0 > /proc/sys/kernel/apparmor_restrict_unprivileged_userns
          chown -R root: .
          "$(python3 manage.py environment)" -m academy.operations.testing.needs
          python3 manage.py test --full --part "$PART"

  # Not a stage of .ci/run, because a new advisory can fail it without any change to the code.
  # Untried: only a dry run, which reads the pins and looks up no advisories.
  audit:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.15"
      - run: python -m pip install pip-audit==2.10.1
      - name: Look for known vulnerabilities in the pinned packages
        run: |
          sed -n 's/^VERSION = "\(.*\)"/wasmtime==\1/p' labs/sandbox/student/wasm/install.py > wasmtime.txt
          pip-audit --strict --no-deps --disable-pip -r requirements.txt -r wasmtime.txt
