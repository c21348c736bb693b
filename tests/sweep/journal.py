"""Results that outlast a run: a file to which each is appended as soon as it is known."""

import json
from hashlib import sha256
from pathlib import Path
from typing import Any
from zlib import crc32


class Journal:
    """Plain data by a key, which must name all that the data depends on.

    Each line has a checksum. One that is damaged, or was cut off, is not read, so its result is
    computed again. Of two lines with one key the later counts.
    """

    def __init__(self, path: Path) -> None:
        self.path = path
        self._values: dict[str, bytes] = {}
        lines = path.read_bytes().split(b"\n") if path.is_file() else []
        for line in lines:
            checksum, _, entry = line.partition(b" ")
            if entry and checksum == _checksum(entry):
                key, _, value = entry.partition(b" ")
                self._values[key.decode()] = value

    def __contains__(self, key: object) -> bool:
        return _digest(key) in self._values

    def __getitem__(self, key: object) -> Any:
        return json.loads(self._values[_digest(key)])

    def __setitem__(self, key: object, value: object) -> None:
        self._values[_digest(key)] = json.dumps(value).encode()
        append(self.path, key, value)


def append(path: Path, key: object, value: object) -> None:
    """Add a result to the journal at ``path``, without reading that."""
    entry = f"{_digest(key)} {json.dumps(value)}".encode()
    path.parent.mkdir(parents=True, exist_ok=True)
    with path.open("ab", buffering=0) as file:  # in one write, since processes share the file
        file.write(b"\n" + _checksum(entry) + b" " + entry)


def _digest(key: object) -> str:
    return sha256(repr(key).encode()).hexdigest()[:32]


def _checksum(entry: bytes) -> bytes:
    return b"%08x" % crc32(entry)
