name: starter

on:
  push:
    branches: [main]
  schedule:
    - cron: "47 4 * * 1" # the runners' images and the downloads change without a commit
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash # sets pipefail

jobs:
  # The runner is the cluster's only host, and kha reaches it over SSH like any other.
  one-master:
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-24.04, ubuntu-24.04-arm, ubuntu-26.04, ubuntu-26.04-arm]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/java
      # kha would keep Docker's containerd instead of installing its own, and refuse it because its CRI plugin is off.
      # It would also refuse Podman's CNI configuration.
      # The runner's swap, kubectl, nginx and iptables rules stay, because kha has to cope with them.
      - name: Remove Docker and Podman
        run: |
          sudo systemctl stop docker.socket docker.service containerd.service
          sudo apt-get purge -y docker-ce containerd.io podman
          sudo rm -rf /etc/containerd /var/lib/containerd /var/lib/docker /etc/cni/net.d
      - name: Allow SSH to the runner
        run: |
          address=$(ip -4 -json route get 192.0.2.1 | jq -er '.[0].prefsrc')
          echo "ADDRESS=$address" >>"$GITHUB_ENV"
          sudo ssh-keygen -A
          sudo systemctl start ssh.service
          chmod go-w ~ # sshd ignores the keys in a home that others can write to
          install -d -m 700 ~/.ssh
          ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519
          install -m 600 ~/.ssh/id_ed25519.pub ~/.ssh/authorized_keys
          echo "$address $(cat /etc/ssh/ssh_host_ed25519_key.pub)" >>~/.ssh/known_hosts
      - name: Write the definition
        run: |
          bin/kha init
          sed -i -e "s/^masters:.*/masters: [$ADDRESS]/" -e '/^workers:/d' -e 's/^# mastersRunPods:/mastersRunPods:/' \
            -e "s/^# ssh:.*/ssh: {user: $USER}/" cluster.yaml
          cat cluster.yaml
      - run: bin/kha apply --yes
      - run: bin/kha verify --deep
      # A plan with changes exits with 2.
      - run: bin/kha plan --diff
      - run: bin/kha reset --cluster --confirm prod
      - if: failure()
        run: bin/kha diagnose diagnosis.zip
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: diagnosis-${{ matrix.system }}
          path: diagnosis.zip
