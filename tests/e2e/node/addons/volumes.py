"""The volume provisioner e2e.setkeeper/folder. It creates a folder for each claim of its StorageClass, on the node that the
scheduler chose. It deletes the folder when the claim is gone and the node is ready. A claim may ask for more later, if the class
allows that. The volumes have the type `local`, so the pod's fsGroup owns the files, as on a real disk. The volumes
of a class with the parameter `disk: reflinks` can have snapshots, and can be made from one. With `disk: sized`, their size is
enforced."""

import os
import shutil
import threading

import reflinks
import sized
import snapshots
from kube import Mirror, Refused, request

PROVISIONER, NODE, FOLDERS = "e2e.setkeeper/folder", "node-1", "/var/lib/volumes"
VOLUMES = "/api/v1/persistentvolumes"
BY = "pv.kubernetes.io/provisioned-by"
SELECTED = "volume.kubernetes.io/selected-node"


def on_disk_of(node, folder):
    """Returns the path under which this node sees a folder of any node."""
    return folder if node == NODE else f"/var/lib/workers/{node}{folder.removeprefix('/var')}"


def node_of(volume):
    return volume["spec"]["nodeAffinity"]["required"]["nodeSelectorTerms"][0]["matchExpressions"][0]["values"][0]


def path_of(volume):
    return on_disk_of(node_of(volume), volume["spec"]["local"]["path"])


def is_ours(volume):
    return volume["metadata"].get("annotations", {}).get(BY) == PROVISIONER


def is_away(name):
    conditions = (nodes.get("", name) or {}).get("status", {}).get("conditions", [])
    return any(c["type"] == "Ready" and c["status"] != "True" for c in conditions)


def class_of(claim):
    old = claim["metadata"].get("annotations", {}).get("volume.beta.kubernetes.io/storage-class")
    return classes.get("", old or claim["spec"].get("storageClassName"))


def wants_volume(claim, storage_class):
    return (
        storage_class is not None
        and storage_class["provisioner"] == PROVISIONER
        and claim.get("status", {}).get("phase") == "Pending"
        and not claim["spec"].get("volumeName")
        and (
            storage_class.get("volumeBindingMode") != "WaitForFirstConsumer"
            or SELECTED in claim["metadata"].get("annotations", {})
        )
    )


def provide(claim, storage_class):
    metadata, spec = claim["metadata"], claim["spec"]
    disk = storage_class.get("parameters", {}).get("disk")
    has_snapshots = disk == "reflinks"
    folder = f"{reflinks.VOLUMES if has_snapshots else FOLDERS}/{metadata['namespace']}_{metadata['name']}_{metadata['uid']}"
    if has_snapshots:
        reflinks.mount()
    if "dataSource" in spec:
        source = volume_snapshots.get(metadata["namespace"], spec["dataSource"]["name"])
        if not (has_snapshots and spec["dataSource"]["kind"] == "VolumeSnapshot" and snapshots.is_ready(source)):
            return  # the claim stays pending
        reflinks.clone(snapshots.folder_of(source), folder)
    node = metadata.get("annotations", {}).get(SELECTED, NODE)
    local = {"path": folder}
    if disk == "sized":
        sized.create(on_disk_of(node, folder), spec["resources"]["requests"]["storage"])
        local["fsType"] = "xfs"
    else:
        os.makedirs(on_disk_of(node, folder), exist_ok=True)
        os.chmod(on_disk_of(node, folder), 0o777)
    here = {"key": "kubernetes.io/hostname", "operator": "In", "values": [node]}
    reference = {"kind": "PersistentVolumeClaim", **{k: metadata[k] for k in ("namespace", "name", "uid")}}
    request("POST", VOLUMES, {
        "metadata": {"name": f"pvc-{metadata['uid']}", "annotations": {BY: PROVISIONER}},
        "spec": {
            "capacity": {"storage": spec["resources"]["requests"]["storage"]},
            "accessModes": spec["accessModes"],
            "storageClassName": storage_class["metadata"]["name"],
            "persistentVolumeReclaimPolicy": storage_class.get("reclaimPolicy", "Delete"),
            "local": local,
            "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [here]}]}},
            "claimRef": reference,
        },
    })
    print("made", folder, "on", node, flush=True)


def wants_more(claim, storage_class):
    return (
        storage_class is not None
        and storage_class["provisioner"] == PROVISIONER
        and storage_class.get("allowVolumeExpansion", False)
        and claim.get("status", {}).get("phase") == "Bound"
        and claim["status"].get("capacity", {}).get("storage") != claim["spec"]["resources"]["requests"]["storage"]
    )


def grow(claim):
    """Writes the new size, as an external resizer does: first on the volume, then on the claim."""
    size = claim["spec"]["resources"]["requests"]["storage"]
    volume = request("GET", f"{VOLUMES}/{claim['spec']['volumeName']}")
    if sized.exists(path_of(volume)):
        sized.grow(path_of(volume), size)
    volume["spec"]["capacity"]["storage"] = size
    request("PUT", f"{VOLUMES}/{volume['metadata']['name']}", volume)
    status = {**claim["status"], "capacity": {"storage": size}, "conditions": []}
    metadata = claim["metadata"]
    path = f"/api/v1/namespaces/{metadata['namespace']}/persistentvolumeclaims/{metadata['name']}/status"
    request("PUT", path, {**claim, "status": status})
    print("grew", metadata["name"], "to", size, flush=True)


def is_over(volume):
    return (
        is_ours(volume)
        and volume.get("status", {}).get("phase") == "Released"
        and volume["spec"]["persistentVolumeReclaimPolicy"] == "Delete"
        and not is_away(node_of(volume))
    )


def remove(volume):
    if sized.exists(path_of(volume)):
        sized.remove(path_of(volume))
    shutil.rmtree(path_of(volume), ignore_errors=True)
    request("DELETE", f"{VOLUMES}/{volume['metadata']['name']}")
    print("removed", volume["spec"]["local"]["path"], flush=True)


def attempt(act, *arguments):
    try:
        act(*arguments)
    except Refused as e:
        if e.status not in (404, 409):  # already done, but the watch does not show it yet
            print(act.__name__, repr(e), flush=True)
    except OSError as e:  # for example, the API server is down: the next round tries again
        print(act.__name__, repr(e), flush=True)


if reflinks.exists():
    attempt(reflinks.mount)
changed = threading.Event()
classes = Mirror("/apis/storage.k8s.io/v1/storageclasses", changed.set)
claims = Mirror("/api/v1/persistentvolumeclaims", changed.set)
nodes = Mirror("/api/v1/nodes", changed.set)
volumes = Mirror(VOLUMES, changed.set)
volume_snapshots = Mirror(f"{snapshots.API}/volumesnapshots", changed.set)
unready = []
while True:
    changed.wait(1 if unready else 5)
    changed.clear()
    unready = [snapshot for snapshot in volume_snapshots.all() if not snapshots.is_ready(snapshot)]
    for snapshot in unready:
        attempt(snapshots.advance, snapshot, PROVISIONER)
    attempt(snapshots.remove_all_but, volume_snapshots.all())
    for claim in claims.all():
        storage_class = class_of(claim)
        if wants_volume(claim, storage_class):
            attempt(provide, claim, storage_class)
        elif wants_more(claim, storage_class):
            attempt(grow, claim)
    for volume in volumes.all():
        if is_over(volume):
            attempt(remove, volume)
        elif is_ours(volume) and sized.exists(path_of(volume)):
            attempt(sized.attach, path_of(volume))  # after a restart of the cluster
