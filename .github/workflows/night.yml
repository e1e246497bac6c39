# Each night: all that .ci/run leaves out, completely and with random seeds.
#
#   nodes  tbx creates and changes clusters of real Talos nodes, which run in VMs with KVM. Its scripts work on the stand-in host;
#          "real host" is the workflow with a real one.
#            real       Talos from its published disk image, in a network of the test's own; a moved switch, no internet, a lost VM
#            published  the default example with the public charts and images, until four dashboards answer; one more worker, a
#                       restart of the host, upgrades of Talos and Kubernetes, three control planes, the medium of tbx fetch
#   long   the long runs that need no KVM
#
# Not tried before the first night: KVM, the published disk image and all of "published", because the machines on which tbx was
# written reach neither. The scenarios of "real" have passed with emulated nodes (docs/windows.md, "What was tried").
name: night
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions: {}
env:
  TBX_NO_SKIPS: 1

jobs:
  nodes:
    name: ${{ matrix.target }}
    strategy:
      fail-fast: false
      matrix:
        target: [real, published]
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
      - run: test -c /dev/kvm
      - run: make "$TARGET"
        env:
          TARGET: ${{ matrix.target }}

  long:
    name: ${{ matrix.command }}
    strategy:
      fail-fast: false
      matrix:
        command:
          - make rehearsals test-thorough
          - make whole lab
          - make asan
          - make tsan
          - make clang lint ANALYZE=1
          - make windows-unit-test package && packaging/check_schemas.sh && scripts/check_packages.sh
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    container:
      image: golang:1.26-bookworm
      options: --privileged
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0 # the history tells the linters which files are new
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: sh -ec "$COMMAND"
        env:
          COMMAND: ${{ matrix.command }}
