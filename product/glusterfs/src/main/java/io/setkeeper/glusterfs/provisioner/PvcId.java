package io.setkeeper.glusterfs.provisioner;

/** The identity of a PersistentVolumeClaim. Another PVC with its name has another UID. */
record PvcId(String namespace, String name, String uid) {
  @Override
  public String toString() {
    return namespace + "/" + name;
  }
}
