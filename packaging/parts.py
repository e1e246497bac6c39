#!/usr/bin/env python3
"""Writes down what the programs of a release are made of, as SPDX 2.3.

usage: packaging/parts.py PACKAGES LIBRARIES VERSION HOMEPAGE TIME

PACKAGES is the folder with the archives; the document goes there, too. LIBRARIES has windows.tsv and linux.tsv, with
the name, version and licence of each linked library. TIME is the release time, such as 2026-01-31T12:00:00Z.
"""

import hashlib
import json
import re
import sys
from pathlib import Path
from urllib.parse import quote

KINDS = {"linux": "pkg:deb/debian", "windows": "pkg:generic"}


def identifier(*words: str) -> str:
    return "-".join(["SPDXRef", *(re.sub("[^A-Za-z0-9.]", "-", word) for word in words)])


def read_libraries(table: Path) -> list[dict[str, object]]:
    libraries: list[dict[str, object]] = []
    for line in table.read_text().splitlines():
        if line.startswith("#"):
            continue
        name, version, licence = line.split("\t")[:3]
        locator = f"{KINDS[table.stem]}/{quote(name, safe='')}@{quote(version, safe='')}"
        libraries.append(
            {
                "SPDXID": identifier(table.stem, name),
                "name": name,
                "versionInfo": version,
                "downloadLocation": "NOASSERTION",
                "filesAnalyzed": False,
                "licenseDeclared": licence,
                "externalRefs": [
                    {"referenceCategory": "PACKAGE-MANAGER", "referenceType": "purl", "referenceLocator": locator}
                ],
            }
        )
    return libraries


def describe(archive: Path, version: str, release: str) -> dict[str, object]:
    return {
        "SPDXID": identifier(archive.name),
        "name": "tbx",
        "versionInfo": version,
        "packageFileName": archive.name,
        "downloadLocation": f"{release}/{archive.name}",
        "filesAnalyzed": False,
        "licenseDeclared": "Apache-2.0",
        "checksums": [{"algorithm": "SHA256", "checksumValue": hashlib.sha256(archive.read_bytes()).hexdigest()}],
    }


def main() -> None:
    packages, libraries, version, homepage, time = Path(sys.argv[1]), Path(sys.argv[2]), *sys.argv[3:]
    release = f"{homepage}/releases/download/v{version}"
    linked = {system: read_libraries(libraries / f"{system}.tsv") for system in KINDS}
    archives = sorted(file for file in packages.iterdir() if file.suffix in (".zip", ".gz", ".deb"))
    document = {
        "spdxVersion": "SPDX-2.3",
        "dataLicense": "CC0-1.0",
        "SPDXID": "SPDXRef-DOCUMENT",
        "name": f"tbx-{version}",
        "documentNamespace": f"{release}/tbx-{version}.spdx.json",
        "creationInfo": {"created": time, "creators": ["Tool: packaging/parts.py"]},
        "documentDescribes": [identifier(archive.name) for archive in archives],
        "packages": [*(describe(a, version, release) for a in archives), *linked["linux"], *linked["windows"]],
        "relationships": [
            {
                "spdxElementId": identifier(archive.name),
                "relationshipType": "STATIC_LINK",
                "relatedSpdxElement": library["SPDXID"],
            }
            for archive in archives
            for library in linked["windows" if archive.suffix == ".zip" else "linux"]
        ],
    }
    (packages / f"tbx-{version}.spdx.json").write_text(json.dumps(document, indent=1) + "\n")


if __name__ == "__main__":
    main()
