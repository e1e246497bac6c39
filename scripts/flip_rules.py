#!/usr/bin/env python3
"""Flips each comparison and each `&&` and `||` in the safety rules, one at a time, and runs the tests.

A flip that no test notices is a rule that could be wrong without anybody seeing it. Such a flip gives exit code 1.

usage: scripts/flip_rules.py BUILD_FOLDER [--jobs N] [FILE ...]     (default: all sources of engine/rules)
Pre: tbx_tests is built in BUILD_FOLDER. A comparison that can't matter says so on its line
or above: `// no flip: why`.
"""

from __future__ import annotations

import argparse
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
FLIPS = {"==": "!=", "!=": "==", "<": ">=", ">=": "<", ">": "<=", "<=": ">", "&&": "||", "||": "&&"}
# A comparison has blanks around it; `<` of a template, `&&` of a reference and `->` have none.
OPERATOR = re.compile(r" (==|!=|<=|>=|<|>|&&|\|\|)(?=[ \n])")
# Only the quick tests of rules and plans run. The property tests take a minute, and find faults only by chance.
TESTS = re.compile(r"tests/(engine/(rules|plan|facts|run)/(?!\w*property)|golden_test|support/)")
DEADLINE_SECONDS = 120


@dataclass(frozen=True)
class Flip:
    """One operator of one source."""

    file: Path
    start: int
    line: int
    operator: str

    def applied(self, text: str) -> str:
        """Give the source with this operator flipped."""
        return text[: self.start] + FLIPS[self.operator] + text[self.start + len(self.operator) :]

    def __str__(self) -> str:
        """Name the place as compilers do."""
        return f"{self.file.relative_to(ROOT)}:{self.line}: {self.operator}"


def without_literals(text: str) -> str:
    """Blank out comments and literals, so that every operator left is code. Lengths stay."""
    pattern = re.compile(r'//[^\n]*|"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])+\'')
    return pattern.sub(lambda match: "_" * len(match[0]), text)


def flips_of(file: Path) -> list[Flip]:
    """Find all operators of a source that no `// no flip:` comment exempts."""
    text = file.read_text()
    lines = text.split("\n")
    found = []
    for match in OPERATOR.finditer(without_literals(text)):
        line = text.count("\n", 0, match.start(1)) + 1
        if all("// no flip: " not in each for each in lines[max(line - 2, 0) : line]):
            found.append(Flip(file, match.start(1), line, match[1]))
    return found


class Bench:
    """Compiles a flipped source, links it before all others, and runs the tests."""

    def __init__(self, build: Path, folder: Path) -> None:
        """Learn from the build how tests are compiled and linked."""
        self.folder = folder
        self.rules: list[str] = []
        self.build = build
        commands = json.loads((build / "compile_commands.json").read_text())
        test = next(each for each in commands if each["file"].endswith("tests/engine/rules/rules_test.cpp"))
        words = shlex.split(test["command"])
        compiler = next(i for i, word in enumerate(words) if Path(word).name.startswith(("c++", "g++", "clang++")))
        self.compile = words[compiler : words.index("-o")]
        told = subprocess.run(
            ["ninja", "-C", str(build), "-t", "commands", "-s", "tbx_tests"], check=True, capture_output=True, text=True
        )
        link = shlex.split(told.stdout.strip().splitlines()[-1].split("&&")[1])
        link = [word for word in link if not word.endswith(".o") or TESTS.search(word)]
        # Tests run in this order, and most flips fail one of the rules' own.
        self.link = sorted(link[: link.index("-o")], key=lambda word: word.endswith(".o") + ("/rules/" not in word))
        self.link += link[link.index("-o") :]

    def compiles(self, source: Path, target: str) -> bool:
        """Compile without inlining, so that each call reaches the function that is linked first."""
        command = [*self.compile, "-O0", "-w", "-o", target, "-c", str(source)]
        return subprocess.run(command, cwd=self.build, capture_output=True).returncode == 0

    def compile_rules(self, jobs: int) -> None:
        """Compile each source of the rules separately, because the build may have joined some and inlined calls."""
        sources = sorted((ROOT / "engine" / "rules").glob("*.cpp"))
        self.rules = [str(self.folder / f"rules_{source.stem}.o") for source in sources]
        with ThreadPoolExecutor(jobs) as pool:
            if not all(pool.map(self.compiles, sources, self.rules)):
                sys.exit("engine/rules does not compile")

    def run(self, name: str, source: str) -> str:
        """Say what noticed the change of the source: "compiler", "tests"; or nothing."""
        file, program = self.folder / f"{name}.cpp", self.folder / name
        file.write_text(source)
        if not self.compiles(file, f"{program}.o"):
            return "compiler"
        at = self.link.index("-o")
        link = [*self.link[: at + 1], str(program), f"{program}.o", *self.link[at + 2 :]]
        link[1:1] = [f"{program}.o", *self.rules, "-Wl,--allow-multiple-definition", "-fuse-ld=gold"]
        subprocess.run(link, check=True, cwd=self.build, capture_output=True)
        try:
            tested = subprocess.run(
                [str(ROOT / "scripts/loopback_only.sh"), str(program), "--gtest_fail_fast", "--gtest_brief=1"],
                cwd=ROOT,
                capture_output=True,
                timeout=DEADLINE_SECONDS,
                env={**os.environ, "GTEST_FILTER": "-*Propert*"},
            )
        except subprocess.TimeoutExpired:
            return "tests"
        finally:
            for each in (file, program, Path(f"{program}.o")):
                each.unlink()
        return "" if tested.returncode == 0 else "tests"


def main() -> int:
    """Run all flips, and name those that nobody noticed."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("build", type=Path)
    parser.add_argument("files", nargs="*", type=Path)
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    asked = parser.parse_args()
    files = [file.resolve() for file in asked.files] or sorted((ROOT / "engine" / "rules").glob("*.cpp"))
    with tempfile.TemporaryDirectory(prefix="flips-") as folder:
        bench = Bench(asked.build.resolve(), Path(folder))
        bench.compile_rules(asked.jobs)
        if bench.run("as_it_is", files[0].read_text()):
            print("the tests fail without any flip", file=sys.stderr)
            return 1
        flips = [flip for file in files for flip in flips_of(file)]

        def noticed(numbered: tuple[int, Flip]) -> bool:
            number, flip = numbered
            seen = bool(bench.run(f"flip{number}", flip.applied(flip.file.read_text())))
            if not seen:
                print(f"{flip}: nobody notices that it is {FLIPS[flip.operator]}", flush=True)
            return seen

        with ThreadPoolExecutor(asked.jobs) as pool:
            results = list(pool.map(noticed, enumerate(flips)))
    print(f"{sum(results)} of {len(results)} flips were noticed")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
