# shellcheck shell=bash disable=SC2154 # sourced by .ci/run, which defines quietly, once, omit, skip and the paths of the local tools
# Finds or installs the tools of the tests. Once its variable is set, a test that cannot use its tool fails.

# Packages of conda-forge. Chromium, HAProxy, zsh and the other Prometheus have the versions of the machine's distribution.
readonly -A CONDA_VERSIONS=(
  [actionlint]=1.7.12
  [kubernetes-client]=1.34.3
  [kubernetes-helm]=4.2.0
  [openjdk]=21.0.10
  [postgresql]=18.6
  [powershell]=7.6.6
  [prometheus]=2.34.0 # for the cluster; Debian's cannot discover targets there
  [python]=3.12.15 # for Patroni; 3.13 rejects a cluster whose authority has no key usage extension
  [shellcheck]=0.11.0
)
readonly OASDIFF=github.com/oasdiff/oasdiff@v1.39.0
readonly REQUIREMENTS=testing/system-tests/src/test/resources/api/requirements.txt
readonly MKDOCS_REQUIREMENTS=packaging/manual/requirements.txt
readonly PATRONI_REQUIREMENTS=testing/scenarios/patroni-requirements.txt
readonly cache=${HOTFLEET_TEST_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/hotfleet-tests}

has() {
  command -v "$1" >/dev/null
}

is_root() {
  [ "$(id -u)" = 0 ]
}

has_browser() {
  has chromium-headless-shell || has chromium || has chromium-browser || has google-chrome
}

# Installs a tool once for all checkouts, and again if the command has changed or was interrupted.
cached() { # name of its folder in the cache, command that fills the folder
  mkdir -p "$cache"
  (
    flock 9
    if [ ! -f "$cache/$1/.installed" ] || [ "$(<"$cache/$1/.installed")" != "${*:2}" ]; then
      rm -rf "${cache:?}/$1"
      quietly "${@:2}" 9>&-
      printf '%s' "${*:2}" >"$cache/$1/.installed"
    fi
  ) 9>"$cache/$1.lock"
}

from_conda() { # name of its folder in the cache, arguments of micromamba
  cached "$1" micromamba create -q -y -p "$cache/$1" -c conda-forge "${@:2}"
}

can_use_apt() { # updates the lists of packages, once in a run
  is_root && has apt-get && once apt-lists apt-get update -q
}

from_apt() { # COMMAND or COMMAND:PACKAGE...; installs those that are missing, if this user can
  local each packages=()
  for each in "$@"; do
    has "${each%:*}" || packages+=("${each#*:}")
  done
  if [ ${#packages[@]} -gt 0 ] && can_use_apt; then
    DEBIAN_FRONTEND=noninteractive quietly apt-get install -q -y --no-install-recommends "${packages[@]}"
  fi
}

use_program() { # variable, command, its package in conda-forge, what is omitted without it
  if [ -n "${!1:-}" ]; then
    return
  elif has micromamba; then
    from_conda "$2" "$3=${CONDA_VERSIONS[$3]}"
    export "$1=$cache/$2/bin/$2"
  elif has "$2"; then
    export "$1=$(command -v "$2")"
  else
    omit "$4: install $2 or micromamba"
  fi
}

# The tests prefer the headless shell to the full browser, which takes more processor time. Not every distribution has it.
use_browser() {
  if ! has chromium-headless-shell && can_use_apt && apt-cache show chromium-headless-shell >/dev/null 2>&1; then
    from_apt chromium-headless-shell
  fi
  has_browser || from_apt chromium
  if has_browser; then
    export HOTFLEET_REQUIRE_BROWSER=1
  else
    omit 'the browser tests: install Chromium'
  fi
}

has_samba() {
  has samba && has ldbmodify && has ip && has openssl && [ -d /usr/share/samba/setup/ad-schema ]
}

# The packages would start a file server on this machine, and enable it for the next boot. They are installed in a
# private mount namespace, in which Debian's helpers for starting and enabling services do nothing.
install_samba() {
  printf '#!/bin/sh\nexit 0\n' >"$logs/ignore"
  chmod +x "$logs/ignore"
  # shellcheck disable=SC2016 # the inner shell expands them
  DEBIAN_FRONTEND=noninteractive unshare --mount sh -ec '
    for helper in invoke-rc.d update-rc.d deb-systemd-invoke deb-systemd-helper; do
      ! path=$(command -v "$helper") || mount --bind "$0" "$path"
    done
    apt-get install -q -y -o DPkg::Lock::Timeout=300 --no-install-recommends --no-upgrade "$@"' \
    "$logs/ignore" samba-ad-dc samba-ad-provision ldb-tools iproute2 openssl
}

use_samba() {
  if ! has_samba && has apt-get; then
    quietly apt-get update -q && quietly install_samba
  fi
  has_samba
}

use_kubernetes_clients() {
  use_program HOTFLEET_TEST_KUBECTL kubectl kubernetes-client 'the tests of the manifests'
  [ -z "${HOTFLEET_TEST_KUBECTL:-}" ] || use_program HOTFLEET_TEST_HELM helm kubernetes-helm 'the tests of the chart'
}

# What the backup pod and the Prometheus of the cluster's tests run.
use_operation_tools() {
  if [[ -n ${HOTFLEET_TEST_POSTGRES_CLIENTS:-} && -n ${HOTFLEET_TEST_PROMETHEUS:-} ]]; then
    return
  elif has micromamba; then
    from_conda operation "postgresql=${CONDA_VERSIONS[postgresql]}" "prometheus=${CONDA_VERSIONS[prometheus]}"
    export HOTFLEET_TEST_POSTGRES_CLIENTS=$cache/operation/bin HOTFLEET_TEST_PROMETHEUS=$cache/operation/bin/prometheus
  else
    omit 'the restore and the alerts on Kubernetes: install micromamba'
  fi
}

build_release() { # folder, commit
  git clone -q --no-checkout . "$1" && git -C "$1" checkout -q "$2" &&
    HOTFLEET_NO_BUILD='' "$1/hotfleet" images --base none --no-cache --no-cluster-node
}

# Only the newest recorded release has OpenAPI documents.
use_previous_release() {
  local commit
  [ -z "${HOTFLEET_TEST_PREVIOUS_RELEASE:-}" ] || return 0
  commit=$(basename "$(dirname testing/releases/*/openapi)")
  if git cat-file -e "$commit" 2>/dev/null; then
    cached "release-$commit" build_release "$cache/release-$commit" "$commit"
    export HOTFLEET_TEST_PREVIOUS_RELEASE=$cache/release-$commit
  else
    omit "the upgrade on Kubernetes: fetch the commit $commit"
  fi
}

install_python() { # folder, file of requirements
  python3 -m venv "$1" && "$1/bin/pip" install -q --no-compile -r "$2"
}

use_venv() { # variable, program in the environment, file of requirements, what is omitted without it
  local name
  [ -z "${!1:-}" ] || return 0
  python3 -c 'import ensurepip' 2>/dev/null || from_apt python3-venv
  if python3 -c 'import ensurepip, sys; sys.exit(sys.version_info < (3, 11))' 2>/dev/null; then
    name=$2-$(python3 -V | cat - "$3" | cksum | cut -d ' ' -f 1)
    cached "$name" install_python "$cache/$name" "$3"
    export "$1=$cache/$name/bin/$2"
  else
    omit "$4: install Python 3.11 or newer, with venv"
  fi
}

use_python() {
  use_venv HOTFLEET_TEST_PYTHON python "$REQUIREMENTS" 'the generated clients and requests'
}

use_mkdocs() {
  use_venv MKDOCS mkdocs "$MKDOCS_REQUIREMENTS" "the manual's site"
}

use_oasdiff() {
  [ -z "${HOTFLEET_TEST_OASDIFF:-}" ] || return 0
  if has go; then
    # It runs for seconds, so optimising it would take longer than it saves.
    cached oasdiff env GOBIN="$cache/oasdiff" CGO_ENABLED=0 GOGC=400 \
      go install '-gcflags=all=-N -l -dwarf=false' -ldflags=-w "$OASDIFF"
    export HOTFLEET_TEST_OASDIFF=$cache/oasdiff/oasdiff
  else
    omit 'the comparison with released OpenAPI documents: install Go, or set HOTFLEET_TEST_OASDIFF'
  fi
}

use_vcenter_simulator() {
  local name sources=testing/vcenter-simulator
  [ -z "${HOTFLEET_TEST_VCENTER:-}" ] || return 0
  if has go; then
    name=vcenter-$(cat "$sources"/{go.mod,main.go} | cksum | cut -d ' ' -f 1)
    cached "$name" env CGO_ENABLED=0 GOGC=400 \
      go build -C "$sources" '-gcflags=all=-N -l -dwarf=false' -ldflags=-w -o "$cache/$name/vcenter-simulator"
    export HOTFLEET_TEST_VCENTER=$cache/$name/vcenter-simulator
  else
    omit 'the snapshots in vCenter: install Go, or set HOTFLEET_TEST_VCENTER'
  fi
}

install_patroni() { # folder, arguments of micromamba
  micromamba create -q -y -p "$1" -c conda-forge "${@:2}" pip && "$1/bin/pip" install -q -r "$PATRONI_REQUIREMENTS"
}

# Leaves HOTFLEET_TEST_PATRONI unset without micromamba.
use_patroni() {
  local name
  if [ -z "${HOTFLEET_TEST_PATRONI:-}" ] && has micromamba; then
    name=patroni-$(cksum <"$PATRONI_REQUIREMENTS" | cut -d ' ' -f 1)
    cached "$name" install_patroni "$cache/$name" "postgresql=${CONDA_VERSIONS[postgresql]}" "python=${CONDA_VERSIONS[python]}"
    HOTFLEET_TEST_PATRONI=$cache/$name
  fi
}

use_java_21() {
  if [ -z "${HOTFLEET_TEST_JAVA_21:-}" ] && has micromamba; then
    from_conda java-21 --no-deps "openjdk=${CONDA_VERSIONS[openjdk]}"
    export HOTFLEET_TEST_JAVA_21=$cache/java-21/lib/jvm
  fi
}

# A root file system that systemd-nspawn can boot.
use_debian() {
  local problem
  is_root || skip 'only root can start a container'
  from_apt systemd-nspawn:systemd-container nsenter:util-linux
  has systemd-nspawn || skip 'install systemd-nspawn'
  if [ -z "${HOTFLEET_TEST_DEBIAN:-}" ]; then
    from_apt debootstrap
    has debootstrap || skip 'install debootstrap, or set HOTFLEET_TEST_DEBIAN'
    cached debian debootstrap --variant=minbase --include=ca-certificates,curl,dbus,sudo,systemd-sysv bookworm "$cache/debian"
    export HOTFLEET_TEST_DEBIAN=$cache/debian
  fi
  problem=$(systemd-nspawn --quiet --directory="$HOTFLEET_TEST_DEBIAN" --read-only --private-network --register=no \
    --keep-unit --console=pipe true 2>&1 </dev/null) || skip "systemd-nspawn cannot start a container here: $problem"
}

install_local_wine() {
  mkdir -p "$W" && (cd "$W" && "$local_wine" setup)
}

# Leaves HOTFLEET_TEST_WINE unset unless the Windows package can be both built and run.
use_wine() {
  use_java_21
  if ! has micromamba && [[ -z ${HOTFLEET_TEST_JAVA_21:-} || -z ${HOTFLEET_TEST_WINDOWS_JDK:-} ]]; then
    unset HOTFLEET_TEST_WINE
    return
  fi
  if [ -z "${HOTFLEET_TEST_WINE:-}" ] && [ -x "$local_wine" ] && is_root; then
    export W=$cache/wine
    cached wine install_local_wine
    export HOTFLEET_TEST_WINE="$local_wine run w" HOTFLEET_TEST_WINE_FOLDER=$W
  fi
  if [ -n "${HOTFLEET_TEST_WINE:-}" ] && [ -z "${HOTFLEET_TEST_WINDOWS_JDK:-}" ]; then
    from_conda windows-jdk --platform win-64 "openjdk=${CONDA_VERSIONS[openjdk]}"
    export HOTFLEET_TEST_WINDOWS_JDK=$cache/windows-jdk/Library/lib/jvm
  fi
}
