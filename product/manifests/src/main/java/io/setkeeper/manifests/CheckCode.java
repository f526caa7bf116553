package io.setkeeper.manifests;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.diagnostic.Diagnostic.Severity;
import io.setkeeper.core.diagnostic.DiagnosticCode;

/** The codes of the findings in manifests. */
public enum CheckCode implements DiagnosticCode {
  ADMISSION_POLICY("The Kubernetes cluster lacks the admission policy for the sidecars' tokens"),
  API_VERSION("The `apiVersion` has never existed for this kind"),
  APPLY_AUTHENTICATION("An apply would change the authentication mode or settings"),
  APPLY_BACKUP(
      "An apply would remove the backup container, change its repositories, or shorten its retention"),
  APPLY_CREDENTIALS("An apply would undo the rotation of a key, password or certificate"),
  APPLY_IMMUTABLE("An apply would change an immutable field"),
  APPLY_JOIN("An apply would restore the annotations of a finished migration"),
  APPLY_NEW("An apply would create the StatefulSet"),
  APPLY_REPLICAS("An apply would scale the StatefulSet"),
  APPLY_SHARDING("An apply would change the set's role in the sharded cluster"),
  APPLY_STORAGE("An apply would fail, because the volume size or class differs"),
  APPLY_TLS("An apply would change the TLS mode or settings"),
  APPLY_VERSION("An apply would change the MongoDB image"),
  BACKUP("The backup container has a wrong image or setting"),
  BACKUP_IMAGE("The backup image is not from the sidecar's registry"),
  BIND_ADDRESS("The server listens only on loopback, or not where the sidecar connects"),
  CACHE_SIZE("The cache of `mongod` is not smaller than its memory limit"),
  CA_CHANGE("A new CA from the issuer would split the set"),
  CHECKLIST("An item of the production checklist, which the field `item` names"),
  CLUSTER_KEY("The authentication or key file differs from that of the config servers"),
  CLUSTER_LABEL("The pods lack the label of their sharded cluster"),
  CLUSTER_PARTS("A component of a sharded cluster is missing, duplicated or has no role"),
  CLUSTER_PORT("`--port` is missing, so the port defaults to 27018 or 27019"),
  CLUSTER_RIGHTS("The config servers' sidecar can't list and watch StatefulSets"),
  CLUSTER_TLS("The TLS mode is incompatible with that of the config servers"),
  CLUSTER_USERS("Routers or a shard declare users that belong on the config servers"),
  CONFIGDB("`--configdb` is missing or does not match the config servers"),
  DELAYED_MEMBER("A delayed member leaves too few voters to tolerate a failure"),
  DELAYED_VOTER("A delayed member votes, so index builds and majority writes can wait for it"),
  EXTERNAL("External access lacks a valid address, TLS or authentication"),
  EXTERNAL_SERVICE("A Service for external access is missing, left over or unsuitable"),
  HEADLESS_SERVICE("The governing Service is not headless"),
  HOST_NETWORK("The pods use their nodes' host names"),
  INIT_DATA("The image writes initial data, but only empty members can join"),
  INVALID_OPTION(
      "An option of `mongod` or `mongos` is malformed or repeated, conflicts with another, or makes it exit"),
  IPV6("A Service or a pod uses IPv6, but `mongod` listens only on IPv4"),
  KEY_FILE("The key file is missing or invalid"),
  MAINTENANCE("The maintenance policy is invalid, or the CronJob's Role or placement is outdated"),
  MAX_UNAVAILABLE("A rolling update may replace several pods at a time"),
  MEMBER_NAMES("Routable names are invalid, or lack an address for a pod"),
  MISSING_SHELL("A probe or hook calls a MongoDB shell that the image lacks"),
  MONGODB_VERSION("The version is unsupported, or the image tag does not pin it"),
  NETWORK_POLICY("A NetworkPolicy blocks clients, exporters, members or probes"),
  NO_SIDECAR("The pod has no sidecar"),
  NO_VOLUME("The data is not on a persistent volume"),
  OPERATOR("An operator manages the StatefulSet, and would revert changes"),
  OPLOG_SETTINGS("The oplog settings are invalid, too large, or not in effect"),
  POD_PERMISSIONS("The pods may patch the pods of other workloads"),
  POD_SECURITY("A container violates the `restricted` Pod Security Standard"),
  QUOTED_VALUE("A number or boolean is written as a string"),
  RELOADER("Reloader restarts the pods when Setkeeper changes a ConfigMap or Secret"),
  REMOVED_OPTION("This MongoDB version no longer accepts an option"),
  RESTART_PROBE("The restart probe can't open its pipe"),
  ROUTER_SERVICE("A Service load-balances routers without session affinity"),
  SECOND_INITIATOR("A hook, Job, init container or image also initiates the set"),
  SECRET_IN_GIT("A Secret has credentials in a file that Git tracks or would add"),
  SELECTOR("The StatefulSet's selector does not match its pods"),
  SERVICE("The governing Service is missing"),
  SERVICE_ACCOUNT_TOKEN("`mongod` has the ServiceAccount token, or the sidecar lacks it"),
  SERVICE_MESH("The mesh's proxy may stop before the primary has stepped down"),
  SERVICE_SELECTOR("The governing Service does not select the pods"),
  SET_NAME("`--replSet` is missing"),
  SHARED_CLAIM("The members share one PVC"),
  SHARED_LABELS("The labels also match the pods of another set"),
  SHORT_IMAGE_NAME("An image names no registry, and the nodes run CRI-O"),
  SIDECAR_LABELS("The sidecar's label selector is missing or does not match its pods"),
  SIDECAR_LOGIN("`mongod` requires authentication, but the sidecar has no credentials"),
  SIDECAR_PORT("The sidecar's port differs from that of `mongod`"),
  SIDECAR_SERVICE("The sidecar does not use the governing Service"),
  SIDECAR_TLS("`mongod` requires TLS, but the sidecar does not use it"),
  SPLIT_SET("Another StatefulSet holds members of this set"),
  SPREADING("Spreading is required, but the cluster has too few nodes or zones"),
  STORAGE_CLASS("The StorageClass is undefined, or its provisioner may be unavailable"),
  TWO_BUDGETS("Two PodDisruptionBudgets select a pod, which blocks its eviction"),
  TWO_SIDECARS("The pod has more than one sidecar"),
  UNKNOWN_OPTIONS("Options of `mongod` are outside the manifests, and can't be checked"),
  UNKNOWN_VARIABLE("An environment variable resembles a setting, but has no effect"),
  UNPINNED_IMAGE("The sidecar's image is pinned by its digest, but the backup image is not"),
  UNQUOTED_VALUE("A string is written as a number or boolean"),
  UNRECOGNIZED_OPTION(
      "An option, parameter or config file entry of `mongod` or `mongos` is misspelled, or newer than the image"),
  UNSAFE_VERSION("The MongoDB version has a serious vulnerability, or its support has ended"),
  USERS("A declared user or role is invalid, or can't be applied"),
  WORK_VOLUME(
      "The backups' work volume can land in another zone than the data, or outlive its pod");

  private final String meaning;

  CheckCode(String meaning) {
    this.meaning = meaning;
  }

  @Override
  public String meaning() {
    return meaning;
  }

  /** An object in a manifest. Its {@code toString} has its kind and name. */
  public interface Declared {
    String file();
  }

  public Diagnostic of(Severity severity, Declared object, String cause, String remedy) {
    return of(severity, object.toString(), cause, remedy).withFile(object.file());
  }

  public Diagnostic error(Declared object, String cause, String remedy) {
    return of(Severity.ERROR, object, cause, remedy);
  }

  public Diagnostic warning(Declared object, String cause, String remedy) {
    return of(Severity.WARNING, object, cause, remedy);
  }
}
