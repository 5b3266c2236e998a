name: quickstart

on:
  push:
    branches: [main]
  schedule:
    - cron: "17 4 * * 1" # downloads can disappear without a commit
  workflow_dispatch:

permissions:
  contents: read

jobs:
  real-cluster:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/java
      # Without --real, a failed download would end in the simulation, and pass.
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" bin/quickstart --real
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: log
          path: target/quickstart.log

  # The lab downloads Kubernetes by itself, so kha's own addresses are tried here.
  downloads:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/java
      - run: bin/kha init
      - run: bin/kha bundle --probe --arch amd64,arm64
