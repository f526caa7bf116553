package io.setkeeper.sandbox.controller;

import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * A snapshot of the cluster's volumes.
 *
 * @param pvcs all PVCs
 * @param volumes all PersistentVolumes
 * @param classes all StorageClasses
 * @param pods all pods
 * @param root the directory that contains the volumes' directories
 * @param stored the provisioner that has a storage of its own here; empty if none has
 */
record VolumeView(
    List<ObjectNode> pvcs,
    List<ObjectNode> volumes,
    List<ObjectNode> classes,
    List<ObjectNode> pods,
    Path root,
    String stored) {}
