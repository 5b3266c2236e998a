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
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/java
      # Without root, this leaves out the real hosts. The workflow quickstart has those.
      - run: bin/test --all
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs
          path: |
            target/*.log
            target/failed
            */target/surefire-reports
