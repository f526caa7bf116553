"""The disk for volumes with snapshots: XFS in a sparse file. A copy on it shares the blocks of its original, so it takes no time
for the data. The file is created with the first volume. Only the node has the mount, so the mount and its loop device end with
the node."""

import os
import shutil
import subprocess

IMAGE, DISK, SIZE = "/var/lib/reflinks.img", "/var/lib/reflinks", 100 << 30
VOLUMES, SNAPSHOTS = f"{DISK}/volumes", f"{DISK}/snapshots"


def run(*command):
    done = subprocess.run(command, capture_output=True, text=True)
    if done.returncode != 0:
        raise OSError(f"{command[0]}: {done.stderr.strip()}")
    return done.stdout.strip()


def exists():
    return os.path.exists(IMAGE)


def mount():
    if os.path.ismount(DISK):
        return
    if not exists():
        with open(f"{IMAGE}.new", "wb") as image:
            image.truncate(SIZE)
        run("mkfs.xfs", "-q", "-f", "-m", "reflink=1", f"{IMAGE}.new")
        os.rename(f"{IMAGE}.new", IMAGE)
    os.makedirs(DISK, exist_ok=True)
    run("mount", "-o", "loop,discard", IMAGE, DISK)  # discard: the file shrinks when volumes are deleted
    os.makedirs(VOLUMES, exist_ok=True)
    os.makedirs(SNAPSHOTS, exist_ok=True)
    # Otherwise the machine caches all data twice. Not every file system supports it.
    subprocess.run(["losetup", "--direct-io=on", run("findmnt", "-n", "-o", "SOURCE", DISK)], check=False)


def clone(folder, to):
    """Copies a folder, once. The files are cloned one after another, and cp fails if one is deleted meanwhile."""
    for attempts_left in reversed(range(3)):
        if os.path.exists(to):
            return
        shutil.rmtree(f"{to}.new", ignore_errors=True)
        try:
            run("cp", "--archive", "--reflink=always", folder, f"{to}.new")
            os.rename(f"{to}.new", to)
        except OSError:
            if attempts_left == 0:
                raise
