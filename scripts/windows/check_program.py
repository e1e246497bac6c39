"""Checks programs for Windows without running them: their processor, and that they need Windows' own libraries alone.

usage: check_program.py PROGRAM.exe:x64|arm64 …
"""

import struct
import sys
from pathlib import Path

MACHINES = {"x64": 0x8664, "arm64": 0xAA64}
OF_WINDOWS = {"advapi32", "bcrypt", "kernel32", "mswsock", "ntdll", "shell32", "user32", "ws2_32"}


class Program:
    """The headers of a PE32+ file."""

    def __init__(self, data: bytes) -> None:
        self.data = data
        (start,) = struct.unpack_from("<I", data, 0x3C)
        if data[start : start + 4] != b"PE\0\0":
            raise ValueError("this is no program for Windows")
        self.machine, count, _, _, _, size = struct.unpack_from("<HHIIIH", data, start + 4)
        optional = start + 24
        (self.imports_at,) = struct.unpack_from("<I", data, optional + 112 + 8)
        self.sections: list[tuple[int, int, int, int]] = [
            struct.unpack_from("<IIII", data, optional + size + 40 * i + 8) for i in range(count)
        ]

    def place(self, address: int) -> int:
        """Translate an address in memory into an offset in the file."""
        for _, start, size, at in self.sections:
            if start <= address < start + size:
                return at + address - start
        raise ValueError(f"nothing is at {address:#x}")

    def libraries(self) -> list[str]:
        found = []
        at = self.place(self.imports_at)
        while name := struct.unpack_from("<I", self.data, at + 12)[0]:
            start = self.place(name)
            found.append(self.data[start : self.data.index(b"\0", start)].decode())
            at += 20
        return sorted(found, key=str.lower)


def complaints(file: str, processor: str) -> list[str]:
    program = Program(Path(file).read_bytes())
    libraries = program.libraries()
    print(f"{file}: {processor}, {Path(file).stat().st_size / 1e6:.1f} MB, needs {' '.join(libraries)}")
    found = []
    if program.machine != MACHINES[processor]:
        found.append(f"{file} is for another processor")
    for library in libraries:
        name = library.lower().removesuffix(".dll")
        if name not in OF_WINDOWS and not name.startswith("api-ms-win-crt-"):
            found.append(f"{file} needs {library}, which Windows does not bring")
    return found


def main() -> int:
    found = [line for word in sys.argv[1:] for line in complaints(*word.rsplit(":", 1))]
    for line in found:
        print(line, file=sys.stderr)
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
