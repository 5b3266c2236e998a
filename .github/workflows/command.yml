name: command

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

jobs:
  zip:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/java
      - run: bin/release 99.0.0
      - uses: actions/upload-artifact@v7
        with:
          name: portable
          path: target/release/kha-99.0.0-portable.zip
          retention-days: 1

  command:
    needs: zip
    strategy:
      fail-fast: false
      matrix:
        system: [macos-latest, windows-latest]
        from: [clone, zip]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 20
    env:
      KHA_SIMULATED: hosts
    steps:
      - if: matrix.from == 'clone'
        uses: actions/checkout@v7
        with:
          persist-credentials: false
          path: kha
      - if: matrix.from == 'clone'
        uses: ./kha/.github/actions/java
      - if: matrix.from == 'zip'
        uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - if: matrix.from == 'zip'
        uses: actions/download-artifact@v8
        with:
          name: portable
      - if: matrix.from == 'zip'
        shell: bash
        run: unzip -q kha-99.0.0-portable.zip && mv kha-99.0.0 kha
      - shell: bash
        run: echo "$GITHUB_WORKSPACE/kha/bin" >>"$GITHUB_PATH"
      # One command a step, because PowerShell goes on after a program has failed.
      - run: kha --version
      - run: kha init
      - run: kha apply --yes
      - run: kha verify
      - run: kha plan
