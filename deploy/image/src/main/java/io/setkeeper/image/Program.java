package io.setkeeper.image;

import java.util.List;

/** The programs that have an image. */
enum Program {
  /** The sidecar. */
  KEEPER(
      "Setkeeper's sidecar",
      "Keeps the MongoDB replica set of a StatefulSet: a sidecar beside each mongod.",
      "65532:65532",
      """
      java.base java.logging java.management java.naming java.net.http java.security.jgss \
      java.security.sasl java.sql jdk.management\
      """),
  /** The stand-in for mongod, for tests. It runs as root, as in MongoDB's own image. */
  STANDIN(
      "Setkeeper's stand-in for mongod",
      "Speaks MongoDB's wire protocol where there is no mongod. For tests, never for production.",
      "0:0",
      """
      java.base java.logging java.management java.naming java.sql jdk.jfr jdk.management \
      jdk.unsupported\
      """),
  /** The provisioner and the CSI node driver for GlusterFS. The build finds its modules. */
  GLUSTERFS(
      "Setkeeper's GlusterFS volumes",
      "Creates and mounts GlusterFS volumes on Kubernetes 1.26 and later.",
      "65532:65532",
      ""),
  /** The backup process, in a volume that containers with mongod's image mount. */
  BACKUP(
      "Setkeeper's backup process",
      "Backs up a MongoDB replica set, and verifies that the backups can be restored.",
      "65532:65532",
      ""),
  /** A real mongod that was built or installed on this machine, for tests. It needs no Java. */
  MONGOD("MongoDB's mongod", "A mongod of the machine that made this image. For tests.", "0:0", "");

  private final String title;
  private final String description;
  private final String user;
  private final String modules;

  Program(String title, String description, String user, String modules) {
    this.title = title;
    this.description = description;
    this.user = user;
    this.modules = modules;
  }

  String title() {
    return title;
  }

  String description() {
    return description;
  }

  /**
   * The user and the group that the program runs as. They are numbers, because a kubelet can't look
   * up names for runAsNonRoot.
   */
  String user() {
    return user;
  }

  /**
   * The JDK modules that the program's jars need, as found by jdeps. A test compares them with the
   * jars.
   */
  List<String> modules() {
    return List.of(modules.split(" ", -1));
  }

  /** The name of the program in file names and in the image's name. */
  String label() {
    return name().toLowerCase(java.util.Locale.ROOT);
  }

  /**
   * Returns whether the image's command is {@code mongod}, as in manifests. Otherwise it is Java.
   */
  boolean isMongod() {
    return this == STANDIN || this == MONGOD;
  }

  /** The licence of the program, by its SPDX name. */
  String licence() {
    return this == MONGOD ? "SSPL-1.0" : "Apache-2.0";
  }

  /** The file name of the program's jar. */
  String jar(String version) {
    return "setkeeper-%s-%s.jar".formatted(label(), version);
  }
}
