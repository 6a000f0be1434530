name: Build

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ matrix.stages == 'exhaustive' && 180 || 90 }}
    strategy:
      fail-fast: false
      matrix:
        stages: [default system lint, exhaustive, packages keycloak native]
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: '25', cache: maven}
      - uses: actions/setup-python@v6
        with: {python-version: '3.11'}
      - uses: actions/setup-go@v6
        with: {go-version: stable, cache: false}
      - uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none}
      - run: sudo apt-get update -q && sudo apt-get install -q -y --no-install-recommends zsh prometheus prometheus-alertmanager haproxy
      - run: .ci/run --strict ${{ matrix.stages }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs of ${{ matrix.stages }}
          path: |
            target/test-logs
            **/target/surefire-reports

  cluster:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none}
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: '25', cache: maven}
      - uses: helm/kind-action@v1
        with: {cluster_name: kind, config: testing/kind.yaml}
      - run: HOTFLEET_TEST_KUBECONFIG=$HOME/.kube/config .ci/run --strict cluster
        env:
          HOTFLEET_TEST_LOAD_IMAGE: kind load image-archive
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs of cluster
          path: |
            target/test-logs
            **/target/surefire-reports

  native:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: graalvm/setup-graalvm@v1
        with: {distribution: graalvm-community, java-version: '25', cache: maven}
      - run: ./hotfleet install --native --prefix "$RUNNER_TEMP/native"
      - name: Smoke-test the executables
        run: testing/native-smoke "$RUNNER_TEMP/native/bin/hotfleet"

  # The Windows runtime is linked on Linux, from the modules of a Windows JDK.
  windows-jdk:
    runs-on: windows-2025
    steps:
      - id: jdk
        uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: '21'}
      - uses: actions/upload-artifact@v4
        with:
          name: windows-jdk
          retention-days: 1
          path: |
            ${{ steps.jdk.outputs.path }}/release
            ${{ steps.jdk.outputs.path }}/bin/java.exe
            ${{ steps.jdk.outputs.path }}/jmods

  package:
    needs: windows-jdk
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - id: linker
        uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: '21'}
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: '25', cache: maven}
      - uses: actions/download-artifact@v5
        with: {name: windows-jdk, path: target/windows-jdk}
      - run: ./hotfleet package --windows-jdk target/windows-jdk --linker-jdk "$LINKER"
        env:
          LINKER: ${{ steps.linker.outputs.path }}
      - uses: actions/upload-artifact@v4
        with: {name: packages, path: target/dist}

  windows:
    needs: package
    runs-on: windows-2025
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v5
        with: {name: packages, path: dist}
      - run: Expand-Archive dist/*-windows-x64.zip unpacked
      - name: Windows PowerShell 5.1
        shell: powershell
        run: testing/windows/Test-WindowsPackage.ps1 -Package (Get-Item unpacked/*).FullName
      - name: PowerShell 7
        shell: pwsh
        run: testing/windows/Test-WindowsPackage.ps1 -Package (Get-Item unpacked/*).FullName

  agent:
    uses: ./.github/workflows/agent.yml

  release:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: [test, cluster, native, windows, agent]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v5
        with: {name: packages, path: dist}
      - name: Attach the packages to the tag
        run: |
          test -f "dist/hotfleet-cli-${GITHUB_REF_NAME#v}.zip"
          gh release create "$GITHUB_REF_NAME" dist/* --verify-tag --notes 'See CHANGELOG.md.'
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
