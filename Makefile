# Short names for what is done often. The work is in CMakePresets.json and scripts/.
JOBS ?= $(shell nproc)
export UBSAN_OPTIONS ?= print_stacktrace=1
export JOBS

# $(call configure,PRESET): a new build folder compiles several sources at once; one that is there stays as it is.
configure = cmake --preset $(1) $(if $(wildcard build/$(1)/CMakeCache.txt),,-DTBX_UNITY=ON)

.PHONY: demo program install prefix package test test-host test-thorough rehearsals proof asan tsan clang lab whole real published \
  real-tools windows windows-x64 windows-arm64 windows-test windows-unit-test benchmark lint format packages test-packages \
  powershell-engine windows-packages package-packages clang-packages clean

demo: program
	@scripts/demo.sh build/release/tbx

program: packages
	@mkdir -p build
	@$(call configure,release) >build/configure.log || { cat build/configure.log; exit 1; }
	@cmake --build --preset release --parallel $(JOBS) --target tbx

PREFIX ?= /usr/local
install: prefix program
	@rm -f build/release/install_manifest.txt
	@umask 022 && cmake --install build/release --strip --prefix "$(PREFIX)"

prefix:
	@umask 022 && mkdir -p "$(DESTDIR)$(PREFIX)" && [ -w "$(DESTDIR)$(PREFIX)" ] || \
	  { echo 'nothing may be installed there: "sudo make install", or "make install PREFIX=$$HOME/.local"' >&2; exit 1; }

# Whose release it is: the manifests for winget and scoop have to say where it can be fetched.
REPOSITORY ?= $(or $(GITHUB_REPOSITORY),OWNER/tbx)
package: windows program package-packages
	@scripts/package.sh "$(REPOSITORY)"

# $(call build,PRESET,TARGETS): builds test programs, and the tbx that they start.
build = mkdir -p build && { $(call configure,$(1)) -DTBX_TESTS=ON >build/configure.log || { cat build/configure.log; exit 1; }; } && \
  cmake --build --preset $(1) --parallel $(JOBS) --target $(2)

# All tests that need no PowerShell, no lab and no QEMU.
test: test-packages
	@$(call build,release,tbx_tests)
	scripts/run_tests.sh build/release/tbx_tests

# All tests of the PowerShell scripts.
test-host: test-packages powershell-engine
	@$(call build,release,tbx_host_tests)
	python3 tests/powershell_engine/checks.py
	scripts/run_tests.sh build/release/tbx_host_tests 8

# All tests again, with random seeds, many more cases, and more kills.
test-thorough:
	TBX_THOROUGH=1 $(MAKE) test test-host

rehearsals: program
	scripts/proof.sh build/release/tbx

# One after the other, also with make -j: the targets share build folders, and real nodes need the machine to themselves.
proof:
	$(MAKE) -j1 rehearsals test-thorough whole lab real asan
	scripts/boot_disk_image.sh build/release

# Sanitizers see nothing inside PowerShell, so one host scenario is enough for tbx's side of the scripts.
asan tsan: test-packages powershell-engine
	@$(call build,$@,tbx_tests tbx_host_tests)
	scripts/run_tests.sh build/$@/tbx_tests
	scripts/run_tests.sh build/$@/tbx_host_tests 1 --gtest_filter='ExampleOnAHost.*'

clang: test-packages clang-packages
	@$(call build,clang-release,tbx_tests)
	scripts/run_tests.sh build/clang-release/tbx_tests

# $(call scenarios,PROGRAM,FILTER): runs tests against the lab. A skipped one fails.
scenarios = scripts/lab_scenarios.sh build/release/$(1) $(if $(2),'$(2)')

# The real tools against the lab: the lab's own tests, the scenarios of the simulated world, and the tests that ask a tool.
lab: test-packages
	scripts/lab_tools.sh lab
	@$(call build,release,tbx_tests tbx_lab_tests)
	scripts/lab_tools.sh go test -exec "$(CURDIR)/scripts/loopback_only.sh" -vet=off -count=1 -timeout 20m ./...
	LAB_JOBS=$(JOBS) $(call scenarios,tbx_tests)
	LAB_JOBS=$(JOBS) $(call scenarios,tbx_lab_tests,-WholeStack*:RealTalos.*:PublishedTalos.*)

# Nothing simulated by tbx: its scripts in a PowerShell engine, the real tools, and HTTP by host name. WHOLE chooses scenarios.
# Those whose names begin with Sandbox need only ready-made tools.
WHOLE ?= *
whole: test-packages powershell-engine
	scripts/lab_tools.sh $(if $(filter Sandbox%,$(WHOLE)),sandbox,whole)
	@$(call build,release,tbx_lab_tests)
	$(call scenarios,tbx_lab_tests,WholeStack*.$(WHOLE))

# The same with real Talos nodes: QEMU runs the machines, from a disk image that is made of public packages. REAL chooses scenarios.
REAL ?= *
real: real-tools
	TBX_LONGEST_SCENARIO=3600 $(call scenarios,tbx_lab_tests,RealTalos.$(REAL))

# The same with what the public registries and chart repositories have. The VMs share the network of this machine, in which this
# sets up NAT: it is for a machine or a container that is thrown away afterwards, with KVM and 16 GB of memory.
published: real-tools
	@scripts/install_packages.sh nat
	TBX_TESTS_NETWORK=host TBX_LONGEST_SCENARIO=5400 $(call scenarios,tbx_lab_tests,PublishedTalos.$(REAL))

real-tools: test-packages powershell-engine
	scripts/lab_tools.sh real
	@$(call build,release,tbx_lab_tests)

# tbx.exe, compiled on Debian: build/windows-x64/tbx.exe and build/windows-arm64/tbx.exe.
windows: windows-x64 windows-arm64
windows-x64 windows-arm64: windows-%: windows-packages
	@scripts/windows/libraries.sh $*
	@scripts/windows/configure.sh $*
	cmake --build build/$@ --parallel $(JOBS) --target tbx
	@python3 scripts/windows/check_program.py build/$@/tbx.exe:$*

# Whole commands of tbx.exe under wine, with Hyper-V on the stand-in host.
windows-test: windows-x64 test-packages powershell-engine
	@scripts/install_packages.sh windows-test
	scripts/windows/check_rules.sh $(JOBS)
	cmake --build build/windows-x64 --parallel $(JOBS) --target powershell
	@$(call build,release,tbx_wine_tests)
	scripts/windows/test.sh commands

# The unit tests that make sense on Windows, under wine.
windows-unit-test: windows-x64
	@scripts/install_packages.sh windows-test
	cmake --build build/windows-x64 --parallel $(JOBS) --target tbx_tests
	scripts/windows/test.sh units

benchmark: test-packages
	@$(call build,release,tbx_benchmarks tbx_process_benchmarks)
	build/release/tbx_benchmarks
	build/release/tbx_process_benchmarks

# The folder is set up for clang, without precompiled headers: clang-tidy may not understand the options of g++.
# ANALYZE=1 adds clang's static analyzer.
lint: test-packages clang-packages
	@scripts/install_packages.sh python-linters
	@mkdir -p build
	@cmake --preset clang-release -B build/lint -DTBX_TESTS=ON -DTBX_PRECOMPILE=OFF >build/configure.log || { cat build/configure.log; exit 1; }
	@cmake --build build/lint --parallel $(JOBS) --target tbx_tidy_tests
	scripts/lint.sh build/lint $(if $(ANALYZE),--analyze)

format: clang-packages
	git ls-files -z '*.h' '*.cpp' | xargs -0 clang-format-16 -i

packages:
	@scripts/install_packages.sh build

test-packages:
	@scripts/install_packages.sh build test

powershell-engine:
	@tests/powershell_engine/build.sh

windows-packages:
	@scripts/install_packages.sh windows

package-packages:
	@scripts/install_packages.sh package

clang-packages:
	@scripts/install_packages.sh build clang

clean:
	rm -rf build
