#!/usr/bin/env python3
"""Draws texts that users read from the sources, for a fresh reader who marks the unclear ones.

usage: scripts/draw_texts.py SEED [COUNT]     COUNT texts (default: 100), without their code
       scripts/draw_texts.py all              every text, with its file and line

A text is a string of five words or more in the program's C++, or a description in the schema of the cluster file.
What the program fills in stands in angle brackets, under the name that it has in the code. Each text comes with the
kind of output that shows it, since a user knows that, too.
"""

import json
import random
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parent.parent
FOLDERS = ("specs", "engine", "providers", "cli")
SCHEMA = "schemas/cluster.schema.json"
FEWEST_WORDS = 5

TOKEN = re.compile(
    r"""(?P<skipped>//[^\n]*|/\*.*?\*/|\s+|\#include[^\n]*)
      |R"(?P<fence>\w*)\((?P<raw>.*?)\)(?P=fence)"
      |"(?P<string>(?:\\.|[^"\\])*)"
      |(?P<code>\w[\w']*|'(?:\\.|[^'\\])+'|.)""",
    re.DOTALL | re.VERBOSE,
)
WORD = re.compile(r"(?<!\S)[A-Za-z][a-z']*[.,:;?]?(?!\S)")
# These names say how a value is formatted, not what the value is.
PLUMBING = {"fmt", "std", "format", "join", "value", "size", "front", "back", "string", "first", "second", "at"}

# These files hold no texts for people, only scripts, markup, and lists of words that tbx recognizes.
FILES_WITHOUT_TEXTS = {"completion_script.cpp", "other_keys.cpp", "generated_config.cpp", "sim_credentials.cpp"}
MARKUP = re.compile(r"</\w+>|<!doctype|\[Unit\]|apiVersion: tbx/v1|^[\w-]+: \{")
# These texts are errors of other programs, which the simulated world imitates.
QUOTED = re.compile(r"^(rpc error|Error|error: resource|tls: |The connection|The operation|Hyper-V was)|\(0x8")
# Maps a path to the kind of output that shows its texts. The first match counts.
SHOWN_IN = {
    "cli/arguments/other_words": "hint after an unknown command or option",
    r"cli/arguments/(\w*commands?|command_\w+|help)\.": "help: a command, an option, an example or an exit code",
    "cli/": "output or error of a command",
    "schemas/": "an editor's tooltip",
    "specs/load/spec_value": "tbx explain: where the value of a key comes from",
    "specs/": "a mistake in the user's file, after its line and column",
    "engine/views/explain/key_meanings": "tbx explain: what happens if a key of the cluster file changes",
    "engine/views/explain/": "tbx explain",
    "engine/ops/": "a step of a plan, or a part of what the step does",
    "engine/stages/": "why a plan has a step, or why it refuses one",
    "engine/rules/": "why a safety rule refuses or allows a step",
    "engine/views/doctor/": "tbx doctor: a problem, or its effect",
    "engine/adopt/": "tbx adopt",
    "engine/watch/metrics": "the description of a Prometheus metric",
    "engine/": "a plan, a status or a report of drift",
    r"providers/sim/.*/(world_|disturb_|make_clusters)": "tbx world, which shows and breaks a simulated cluster",
    r"providers/sim/.*check": "tbx simulate, after 'a bug in tbx broke the rule …:'",
    "providers/": "progress of a step; or its error, followed by the tool's own words and how to run tbx again",
}


class Text(NamedTuple):
    place: str
    words: str


class Token(NamedTuple):
    line: int
    text: str
    is_string: bool


def tokens_of(source: str) -> list[Token]:
    """Strings that follow each other become one token, as they do for the compiler."""
    tokens: list[Token] = []
    line = 1
    for found in TOKEN.finditer(source):
        string = found["raw"]
        if found["string"] is not None:
            string = re.sub(r"\\(.)", lambda escape: "\n" if escape[1] == "n" else escape[1], found["string"])
        if string is not None and tokens and tokens[-1].is_string:
            tokens[-1] = tokens[-1]._replace(text=tokens[-1].text + string)
        elif string is not None:
            tokens.append(Token(line, string, is_string=True))
        elif found["code"]:
            tokens.append(Token(line, found["code"], is_string=False))
        line += found[0].count("\n")
    return tokens


def parts_of(tokens: list[Token], start: int, separator: str) -> Iterator[list[Token]]:
    """Splits what follows `start` at each separator, up to the end of the expression."""
    part: list[Token] = []
    depth = 0
    for token in tokens[start:]:
        sign = "" if token.is_string else token.text
        depth += (sign in ("(", "[", "{")) - (sign in (")", "]", "}"))
        if depth < 0 or (depth == 0 and sign != separator and sign in (",", ";")):
            break
        if depth == 0 and sign == separator:
            yield part
            part = []
        else:
            part.append(token)
    yield part


def shown(value: list[Token]) -> str:
    """`node.name` gives "<node name>", and `is_one ? "is" : "are"` gives "is"."""
    signs = [token.text for token in value if not token.is_string]
    strings = [token.text for token in value if token.is_string and token.text]
    if strings and (not signs or ("?" in signs and "+" not in signs and "format" not in signs)):
        return strings[0]
    names = [sign.strip("_") for sign in signs if sign[0].isalpha() and sign not in PLUMBING]
    return "<" + (" ".join(names[-2:]).replace("_", " ") or "value") + ">"


def filled(pattern: str, arguments: list[list[Token]]) -> str:
    following = iter(range(len(arguments)))

    def fill(found: re.Match[str]) -> str:
        if found[0] in ("{{", "}}"):
            return found[0][0]
        index = int(found[1]) if found[1] else next(following, len(arguments))
        return shown(arguments[index]) if index < len(arguments) else "<value>"

    return re.sub(r"\{\{|\}\}|\{(\d*)(?::[^{}]*)?\}", fill, pattern)


def is_looked_for(tokens: list[Token], index: int, path: Path) -> bool:
    """Whether tbx searches for this string, in what a user types or in what another program prints."""
    is_table = path.stem.endswith(("failure", "other_words"))
    before = [token.text for token in tokens[max(index - 4, 0) : index]]
    return (is_table and before[-1] == "{") or not {"find", "contains", "starts_with", "has"}.isdisjoint(before)


def texts_of_source(path: Path) -> Iterator[Text]:
    tokens = tokens_of(path.read_text(encoding="utf-8"))
    end_of_last = 0
    for index, token in enumerate(tokens):
        if token.text in ("TBX_ASSERT", "static_assert"):  # only developers read assertions
            end_of_last = index + 2 + sum(len(part) + 1 for part in parts_of(tokens, index + 2, ","))
        if not token.is_string or index < end_of_last or is_looked_for(tokens, index, path):
            continue
        if re.search(r"\{\d*(:[^{}]*)?\}", token.text):
            arguments = list(parts_of(tokens, index, ","))[1:]
            is_in_two_numbers = tokens[index - 4].text == "say_of"  # each word follows in singular and plural
            words = filled(token.text, arguments[::2] if is_in_two_numbers else arguments)
        elif tokens[index + 1].text == "+":
            parts = list(parts_of(tokens, index, "+"))
            end_of_last = index + sum(len(part) + 1 for part in parts)
            words = "".join(map(shown, parts))
        else:
            words = token.text
        if tokens[index - 1].text == "+":
            words = shown(tokens[index - 2 : index - 1]) + words
        yield Text(f"{path.relative_to(ROOT)}:{token.line}", words.strip())


def descriptions_in(node: object, key: str) -> Iterator[Text]:
    if isinstance(node, dict):
        for name, value in node.items():
            if name == "description" and isinstance(value, str):
                yield Text(SCHEMA, f"(the key {key} of the cluster file) {value}")
            else:
                yield from descriptions_in(value, key if name in ("properties", "items") else name)


def all_texts() -> list[Text]:
    sources = sorted(path for folder in FOLDERS for path in (ROOT / folder).rglob("*") if path.suffix in (".cpp", ".h"))
    texts = [text for path in sources if path.name not in FILES_WITHOUT_TEXTS for text in texts_of_source(path)]
    texts = [text for text in texts if not MARKUP.search(text.words) and not QUOTED.search(text.words)]
    texts += descriptions_in(json.loads((ROOT / SCHEMA).read_text(encoding="utf-8")), "")
    return [text for text in texts if len(WORD.findall(re.sub(r"<[^>]*>", " ", text.words))) >= FEWEST_WORDS]


def main(arguments: list[str]) -> int:
    if arguments == ["all"]:
        for text in all_texts():
            print(f"{text.place}\t{text.words}")
    elif len(arguments) in (1, 2) and all(argument.isdigit() for argument in arguments):
        count = int(arguments[1]) if len(arguments) == 2 else 100
        for number, text in enumerate(random.Random(int(arguments[0])).sample(all_texts(), count), 1):
            shown_in = next(kind for place, kind in SHOWN_IN.items() if re.match(place, text.place))
            print(f"{number}. [{shown_in}]\n{text.words}\n")
    else:
        print(__doc__, file=sys.stderr)
        return 2
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
