# Each night: tbx creates and changes clusters of real Talos nodes, which run in VMs with KVM. tbx' scripts work on a stand-in
# for the Windows host; "real host" is the workflow with a real one.
#
# Two parts at once:
#   real       Talos from its published disk image, in a network of the test's own; also a moved switch, no internet, a lost VM
#   published  the default example with the charts and images of the public registries, until four dashboards answer; one worker
#              more, a restart of the host; upgrades of Talos and Kubernetes; three control planes; the medium of tbx fetch
#
# Not tried before the first night: KVM, the published disk image and all of "published", because the machines on which tbx was
# written reach neither. The stories of "real" have passed with emulated nodes (docs/windows.md, "What was tried").
name: real nodes
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions: {}

jobs:
  nodes:
    name: ${{ matrix.stories }}
    strategy:
      fail-fast: false
      matrix:
        stories: [real, published]
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    # Debian 12 with Go. VMs and their network want a privileged container.
    container:
      image: golang:1.26-bookworm
      options: --privileged
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # Without Go or the engine, `make` would leave the stories out.
      - name: Make sure that KVM, Go and the PowerShell engine are there
        run: |
          test -c /dev/kvm
          go version
          tests/powershell_engine/build.sh
      - run: make "$STORIES"
        env:
          STORIES: ${{ matrix.stories }}
