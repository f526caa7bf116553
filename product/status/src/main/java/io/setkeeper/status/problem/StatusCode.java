package io.setkeeper.status.problem;

import io.setkeeper.core.diagnostic.DiagnosticCode;

/** The codes of the problems and warnings of a running deployment. */
public enum StatusCode implements DiagnosticCode {
  ANNOTATION_INVALID("An annotation of the StatefulSet is invalid"),
  AUTHENTICATION_DISABLED("Authentication is disabled"),
  AUTHENTICATION_OPTIONAL("Clients may connect without credentials"),
  AUTHENTICATION_UNKNOWN("It is unknown whether authentication is required"),
  BACKUP_DISABLED("The pods have no backup container"),
  BACKUP_DAMAGED("The integrity check found damage in a backup repository"),
  BACKUP_FAILED("Base backups or oplog archiving fail"),
  BACKUP_LOST("Backups have disappeared from the repository, and nobody has acknowledged that"),
  BACKUP_MISSING("There is no backup, and no backup container reports progress"),
  BACKUP_POSTPONED("A base backup was postponed, and is retried automatically"),
  BACKUP_UNCONFIRMED("The backups have not been seen in the repository for five minutes"),
  BACKUP_WORK_SPACE("The data is outgrowing the work directory of the backups"),
  BALANCER_OFF("The balancer is off, so the shards fill unevenly"),
  CA_EXPIRING("The members' CA expires soon"),
  CA_MISMATCH("The CA in the Secret has not signed a certificate that is in use"),
  CA_SWITCH_PENDING("The members are about to switch to a new CA"),
  CERTIFICATE_EXPIRED("The certificate in the Secret has expired"),
  CERTIFICATE_EXPIRING("The members' certificate expires soon"),
  CERTIFICATE_NOT_ACTIVATED("The members can't use a newly issued certificate"),
  CERTIFICATE_UNUSABLE("A pod that restarts can't use the TLS Secret"),
  CONFIG_PRIMARY_MISSING("No primary of the config servers answers"),
  CONFIG_SERVERS_MISSING("The sharded cluster has no config servers"),
  CONNECTIONS_EXHAUSTED("A member has reached its limit of connections"),
  CONTAINER_CANNOT_RUN("A container can't be created or started"),
  CREDENTIALS_MISSING("The members require authentication, and the CLI has no credentials"),
  DEPENDENCY_MISSING("A Secret, ConfigMap, key or ServiceAccount of the pods is missing"),
  DISK_FILLING("A member's disk is nearly full, or will be full soon"),
  DISK_FULL("A member's volume has no free space"),
  DISK_SLOW("A member's journal syncs are slow"),
  DISK_STALLED("A member's disk has stalled"),
  IMAGE_PULL_FAILED("A container's image can't be pulled"),
  IN_PLACE_SWITCH("An in-place restore has stopped the pods to switch their volumes"),
  KEY_FILE_REJECTED("Running servers reject the key file in the Secret"),
  MAINTENANCE_FAILED("The last maintenance run failed"),
  MAINTENANCE_OVERDUE("Scheduled maintenance has not run"),
  MEMBER_LOCKED("A member is locked by `fsyncLock`"),
  MEMBER_NOT_RESPONDING("A member's `mongod` runs, but does not respond"),
  MEMBER_TOO_STALE("A member has fallen off the oplog"),
  NAMES_UNRESOLVED("The set can't be initiated, because its members' names do not resolve"),
  NODE_FAILED("A pod's node is not ready"),
  OPLOG_ARCHIVING_STOPPED("Oplog archiving has stopped, so recent writes can't be restored"),
  OPLOG_SHORT("A member's oplog window is short"),
  PASSWORD_REJECTED("MongoDB rejects the sidecar's password"),
  POD_NOT_CREATED("The StatefulSet can't create a pod"),
  POD_UNSCHEDULABLE("No node can run a pod"),
  PROBE_FAILED("A running container keeps failing a probe"),
  PVC_EXPANSION_FAILED("The volume of a PVC can't be expanded"),
  PVC_UNBOUND("A PVC gets no volume"),
  RECONFIG_REFUSED("MongoDB refuses a change that the sidecar has decided on"),
  RECOVERY_TIME_EXCEEDED("A restore would take longer than the recovery time target"),
  REPORT_MISSING("A sidecar has no current report, and the CLI may not query its `mongod`"),
  REPOSITORY_MAINTENANCE_FAILED("A maintenance task of the backup repository failed"),
  RESTORE_TEST_FAILED("The last restore test failed"),
  ROUTE_TLS_FAILED("TLS fails at an external address"),
  ROUTE_UNREACHABLE("An external address does not resolve, or does not answer"),
  ROUTE_WRONG("An external address leads to a server that does not report it as its own"),
  ROUTER_BACKOFF("The kubelet delays the start of a router that was shut down again"),
  ROUTER_STUCK("A router's operations hang on an unavailable member"),
  ROUTER_UNAVAILABLE("A router has no pod, or does not answer"),
  ROUTERS_MISSING("The sharded cluster has no router"),
  SECOND_REPOSITORY_FAILED("The second backup repository is damaged, or can't be updated"),
  SHARD_NOT_ADDED("A replica set has not been added as a shard yet"),
  SHARD_WITHOUT_STATEFULSET("The sharded cluster lists a shard whose StatefulSet is missing"),
  SHARDS_MISSING("The sharded cluster has no shard"),
  SHARDS_UNKNOWN("No router lists the shards"),
  SINGLE_POINT_OF_FAILURE("The loss or drain of one node or zone would stop writes"),
  SINGLE_ROUTER("There is only one router"),
  SITE_FENCED("The other site was promoted, and this site still has its earlier data"),
  SITE_SWITCH_UNFINISHED("A switch between the active site and the standby has not finished"),
  STANDBY_DEGRADED("A member of the standby is down or recovering"),
  STANDBY_DISCONNECTED("The standby has no contact with the active site's primary"),
  STANDBY_LAGGING("The standby is more than a minute behind"),
  STANDBY_MISSING("The replica set has lost its standby, as after a promotion"),
  STANDBY_REMOVED("This standby was removed from the replica set"),
  STOPPED("The deployment is scaled to zero"),
  TLS_DISABLED("TLS is disabled"),
  TLS_OPTIONAL("Clients may connect without TLS"),
  TLS_UNKNOWN("It is unknown whether TLS is required"),
  UNHEALTHY("A replica set is not healthy, and its objects show no cause"),
  UNREADABLE("The CLI can't read an object or query a server"),
  WRITES_ROLLED_BACK("A member has rolled back writes in the last seven days");

  private final String meaning;

  StatusCode(String meaning) {
    this.meaning = meaning;
  }

  @Override
  public String meaning() {
    return meaning;
  }
}
