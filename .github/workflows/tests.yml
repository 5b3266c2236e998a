name: tests

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

jobs:
  tests:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: | # the last one builds, and some tests also use 25
            25
            17
      # Without root, this leaves out the real hosts. The workflow quickstart has those.
      - run: KHA_JAVA_25=$JAVA_HOME_25_X64 bin/test --all
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: logs
          path: |
            target/*.log
            target/failed
            */target/surefire-reports
