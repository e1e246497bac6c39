#!/usr/bin/env python3
"""Runs clang-tidy on the C++ files that are named on stdin.

usage: scripts/new_files.sh | scripts/clang_tidy.py [--analyze] [--jobs N] BUILD_FOLDER

Nearly all of clang-tidy's time goes into the headers of libraries. So this script joins the sources of each build
target into a few units, and reports each finding at its place in the original file.
"""

import argparse
import json
import os
import re
import shlex
import subprocess
import sys
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
MOST_FILES_IN_A_UNIT = 64
MINGW = "/usr/lib/gcc/x86_64-w64-mingw32/12-posix/include/c++"  # clang does not find Debian's folder by itself

# The sources that only a build with g++ or for Windows compiles, with the options that they need beside those of tests.
OF_OTHER_BUILDS: dict[str, tuple[str, ...]] = {
    "cmake/fmt_archive.cpp": (),
    "cmake/json_templates.cpp": (),
    "tests/windows/no_lab.cpp": (),
    "tests/windows/powershell.cpp": (
        "--target=x86_64-w64-mingw32",
        f"-isystem{MINGW}",
        f"-isystem{MINGW}/x86_64-w64-mingw32",
    ),
}


@dataclass(frozen=True)
class Command:
    """How a source is compiled. Sources with equal commands may share a unit."""

    group: str
    options: tuple[str, ...]


@dataclass
class Unit:
    command: Command
    files: list[str]


def commands_in(build: Path) -> dict[str, Command]:
    commands: dict[str, Command] = {}
    for entry in json.loads((build / "compile_commands.json").read_text()):
        words = shlex.split(entry["command"])
        source = os.path.relpath(entry["file"], ROOT)
        # Private names differ within a library. Those of tests get a namespace each, so all tests can be joined.
        target = words[words.index("-o") + 1].split("/")[1].removesuffix(".dir")
        group = "tests" if source.endswith("_test.cpp") else target
        commands.setdefault(source, Command(group, tuple(words[1 : words.index("-o")])))
    for source, options in OF_OTHER_BUILDS.items():
        commands[source] = Command(Path(source).stem, commands["tests/docs_test.cpp"].options + options)
    return commands


def units_of(files: list[str], commands: dict[str, Command]) -> list[Unit]:
    groups: dict[Command, list[str]] = defaultdict(list)
    for file in files:
        if file.endswith(".cpp"):
            if file not in commands:
                sys.exit(f"{file}: no target compiles this file, so clang-tidy can't check it")
            groups[commands[file]].append(file)
    units = []
    for command, sources in groups.items():
        count = -(-len(sources) // MOST_FILES_IN_A_UNIT)
        size = -(-len(sources) // count)
        units += [Unit(command, sources[first : first + size]) for first in range(0, len(sources), size)]
    # A header counts even if no new source includes it.
    headers = [file for file in files if file.endswith(".h")]
    if headers:
        units.append(Unit(Command("headers", commands["tests/docs_test.cpp"].options), headers))
    return sorted(units, key=lambda unit: -len(unit.files))


def lines_in_unit(file: str) -> list[str]:
    if file.endswith(".h"):
        return [f'#include "{file}"']
    text = (ROOT / file).read_text(encoding="utf-8")
    if file.endswith("_test.cpp"):
        namespace = re.sub(r"\W", "_", file)
        text = text.replace("\nnamespace {\n", f"\nnamespace {namespace} {{\n")
    return text.removesuffix("\n").split("\n")


def check(unit: Unit, path: Path, tidy_options: list[str]) -> bool:
    lines: list[str] = []
    places: list[str] = []  # for each line of the unit, its place in the tree
    for file in unit.files:
        own = lines_in_unit(file)
        lines += own
        places += [f"{file}:{number}" for number in range(1, len(own) + 1)]
    path.write_text("\n".join(lines) + "\n", encoding="utf-8")
    result = subprocess.run(
        ["clang-tidy-16", *tidy_options, str(path), "--", *unit.command.options],
        cwd=ROOT,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        timeout=3600,
        check=False,
    )
    report = re.sub(r"(?m)^\d+ warnings? (and \d+ errors? )?generated\.\n", "", result.stdout)
    report = re.sub(re.escape(str(path)) + r":(\d+)", lambda found: places[int(found[1]) - 1], report)
    print(report, end="", flush=True)
    return result.returncode == 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="a build folder for clang, without units and precompiled headers")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    parser.add_argument("--analyze", action="store_true", help="also run the static analyzer, which is slow")
    arguments = parser.parse_args()

    files = [file for file in sys.stdin.read().splitlines() if file.endswith((".h", ".cpp"))]
    units = units_of(files, commands_in(arguments.build))
    folder = arguments.build.resolve() / "units"
    folder.mkdir(exist_ok=True)
    # Old headers stay exempt, also where a new source includes them.
    headers = "|".join(re.escape(file) for file in files if file.endswith(".h"))
    options = ["--quiet", f"--config-file={ROOT}/.clang-tidy", f"--header-filter=/({headers})$"]
    if not arguments.analyze:
        options.append("--checks=-clang-analyzer-*")
    with ThreadPoolExecutor(arguments.jobs) as pool:
        runs = [
            pool.submit(check, unit, folder / f"{number}_{unit.command.group}.cpp", options)
            for number, unit in enumerate(units)
        ]
    failed = sum(not run.result() for run in runs)
    print(f"clang-tidy checked {len(files)} files in {len(units)} units; {failed} units have findings")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
