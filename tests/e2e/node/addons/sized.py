"""Volumes whose size is enforced: each is XFS in a sparse file. The kubelet of any node mounts its loop device, through a link.
The first node keeps a mount too, so the device exists until the volume is deleted or the cluster stops."""

import os
from pathlib import Path

from reflinks import run

DISKS = Path("/var/lib/sized")


def _paths(link):
    name = Path(link).name
    return DISKS / f"{name}.img", DISKS / name


def _device(mount):
    return run("findmnt", "-n", "-o", "SOURCE", mount)


def _extend(image, quantity):
    run("truncate", "--size", ">" + run("numfmt", "--from=auto", quantity), image)


def exists(link):
    return _paths(link)[0].exists()


def create(link, quantity):
    image, mount = _paths(link)
    if not image.exists():
        mount.mkdir(parents=True, exist_ok=True)
        _extend(f"{image}.new", quantity)
        run("mkfs.xfs", "-q", "-f", f"{image}.new")
        os.rename(f"{image}.new", image)
    attach(link)


def attach(link):
    image, mount = _paths(link)
    if not mount.is_mount():
        run("mount", "-o", "loop", image, mount)
        Path(link).parent.mkdir(exist_ok=True)
        run("ln", "-sfn", _device(mount), link)


def grow(link, quantity):
    image, mount = _paths(link)
    _extend(image, quantity)
    run("losetup", "--set-capacity", _device(mount))
    run("xfs_growfs", mount)


def remove(link):
    image, mount = _paths(link)
    Path(link).unlink(missing_ok=True)
    if mount.is_mount():
        run("umount", mount)
    image.unlink()
    mount.rmdir()
