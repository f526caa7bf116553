"""image.py NAME TARBALL: writes an image of shop.py, with the files that this Python loads for it."""

import encodings.idna  # noqa: F401 (Python loads it with the first connection)
import hashlib
import io
import json
import os
import pathlib
import platform
import re
import subprocess
import sys
import tarfile

import pymongo.synchronous.auth

import shop

PYTHON = os.path.realpath(sys.executable)


def files():
    modules = {getattr(module, "__file__", None) for module in sys.modules.values()} - {None, __file__, shop.__file__}
    # PyMongo imports some of its modules only when it needs them.
    modules |= {str(path) for path in pathlib.Path(pymongo.__file__).parent.rglob("*.py")}
    programs = [PYTHON] + [path for path in modules if path.endswith(".so")]
    libraries = re.findall(r"(/\S+) \(0x", subprocess.check_output(["ldd", *programs], text=True))
    return sorted({os.path.normpath(path) for path in [*modules, *programs, *libraries]})


def add(tar, name, data):
    entry = tarfile.TarInfo(name)
    entry.size = len(data)
    tar.addfile(entry, io.BytesIO(data))


name, tarball = sys.argv[1:]
layer = io.BytesIO()
with tarfile.open(fileobj=layer, mode="w", dereference=True) as tar, open(shop.__file__, "rb") as source:
    for path in files():
        tar.add(path)
    add(tar, "shop.py", source.read())
config = {
    "os": "linux",
    "architecture": "arm64" if platform.machine() == "aarch64" else "amd64",
    "config": {"User": "1000", "Entrypoint": [PYTHON, "/shop.py"]},
    "rootfs": {"type": "layers", "diff_ids": ["sha256:" + hashlib.sha256(layer.getvalue()).hexdigest()]},
}
with tarfile.open(tarball, "w") as tar:
    add(tar, "layer.tar", layer.getvalue())
    add(tar, "config.json", json.dumps(config).encode())
    add(tar, "manifest.json", json.dumps([{"Config": "config.json", "RepoTags": [name], "Layers": ["layer.tar"]}]).encode())
