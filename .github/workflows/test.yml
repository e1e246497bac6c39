# What a pull request has to pass.
name: test
on:
  pull_request:
  push:
    branches: [main]
permissions: {}
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  debian:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # Debian 12 with Go. The tests run in network namespaces, which only a privileged container may have.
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
      - run: .ci/run

  program:
    uses: ./.github/workflows/windows-program.yml
    permissions:
      contents: read

  windows:
    needs: program
    runs-on: windows-2025
    timeout-minutes: 20
    permissions:
      contents: read
    defaults:
      run:
        shell: powershell # 5.1, which tbx uses
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: tbx.exe
          path: bin
      - name: Check the syntax of all scripts, and their calls of the real module Hyper-V
        run: tests\windows\check_scripts.ps1
      - name: Create and destroy a cluster on the stand-in host
        run: tests\windows\with_stand_in_host.ps1 -Tbx "$PWD\bin\tbx.exe" -Folder "$env:RUNNER_TEMP\lab"
