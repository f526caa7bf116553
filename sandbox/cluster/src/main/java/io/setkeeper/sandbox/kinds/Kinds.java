package io.setkeeper.sandbox.kinds;

import static io.setkeeper.sandbox.store.Subresource.EVICTION;
import static io.setkeeper.sandbox.store.Subresource.LOG;
import static io.setkeeper.sandbox.store.Subresource.PORTFORWARD;
import static io.setkeeper.sandbox.store.Subresource.SCALE;
import static io.setkeeper.sandbox.store.Subresource.STATUS;

import io.setkeeper.manifests.model.Kind;
import io.setkeeper.sandbox.store.NameRule;
import io.setkeeper.sandbox.store.ResourceType;
import io.setkeeper.sandbox.store.Served;
import java.util.List;

/** The table of the kinds that the sandbox serves. To add a kind, add an entry here. */
public final class Kinds {

  public static final ResourceType NAMESPACE =
      Entry.of(Kind.NAMESPACE)
          .named(NameRule.DNS_LABEL)
          .with(STATUS)
          .selectable("status.phase")
          .rules(new CoreRules.Namespace())
          .columns(OtherColumns.NAMESPACE)
          .done();
  public static final ResourceType NODE =
      Entry.of(Kind.NODE)
          .with(STATUS)
          .selectable("spec.unschedulable")
          .columns(OtherColumns.NODE)
          .done();
  public static final ResourceType POD =
      Entry.of(Kind.POD)
          .inAll()
          .with(STATUS, LOG, PORTFORWARD, EVICTION)
          .selectable(
              "spec.nodeName",
              "spec.restartPolicy",
              "spec.schedulerName",
              "spec.serviceAccountName",
              "status.phase",
              "status.podIP",
              "status.nominatedNodeName")
          .rules(new PodRules())
          .columns(PodColumns.ALL)
          .done();
  public static final ResourceType SERVICE =
      Entry.of(Kind.SERVICE)
          .inAll()
          .named(NameRule.DNS_1035_LABEL)
          .with(STATUS)
          .rules(new ServiceRules())
          .columns(WorkloadColumns.SERVICE)
          .done();
  public static final ResourceType ENDPOINTS =
      Entry.of(Kind.ENDPOINTS).columns(WorkloadColumns.ENDPOINTS).done();
  public static final ResourceType CONFIG_MAP =
      Entry.of(Kind.CONFIG_MAP)
          .rules(new CoreRules.ConfigMap())
          .columns(OtherColumns.CONFIG_MAP)
          .done();
  public static final ResourceType SECRET =
      Entry.of(Kind.SECRET)
          .selectable("type")
          .rules(new CoreRules.Secret())
          .columns(OtherColumns.SECRET)
          .done();
  public static final ResourceType SERVICE_ACCOUNT =
      Entry.of(Kind.SERVICE_ACCOUNT).columns(OtherColumns.SERVICE_ACCOUNT).done();
  public static final ResourceType PERSISTENT_VOLUME =
      Entry.of(Kind.PERSISTENT_VOLUME)
          .with(STATUS)
          .rules(new StorageRules.Volume())
          .columns(OtherColumns.VOLUME)
          .done();
  public static final ResourceType PERSISTENT_VOLUME_CLAIM =
      Entry.of(Kind.PERSISTENT_VOLUME_CLAIM)
          .with(STATUS)
          .rules(new StorageRules.Pvc())
          .columns(OtherColumns.PVC)
          .done();
  public static final ResourceType EVENT =
      Entry.of(Kind.EVENT)
          .forgotten()
          .selectable(
              "involvedObject.kind",
              "involvedObject.namespace",
              "involvedObject.name",
              "involvedObject.uid",
              "involvedObject.apiVersion",
              "involvedObject.resourceVersion",
              "involvedObject.fieldPath",
              "reason",
              "reportingComponent",
              "type")
          .columns(OtherColumns.EVENT)
          .done();

  public static final ResourceType STATEFUL_SET =
      Entry.of(Kind.STATEFUL_SET)
          .alsoAs(StatefulSetRules.V1BETA1)
          .inAll()
          .with(STATUS, SCALE)
          .rules(new StatefulSetRules())
          .columns(WorkloadColumns.STATEFUL_SET)
          .done();
  public static final ResourceType CONTROLLER_REVISION =
      Entry.of(Kind.CONTROLLER_REVISION)
          .alsoAs(Served.of("apps", "v1beta1"))
          .columns(WorkloadColumns.CONTROLLER_REVISION)
          .done();

  /** CronJobs are stored, so that a set's manifests can be applied, but they never run. */
  public static final ResourceType CRON_JOB = Entry.of(Kind.CRON_JOB).done();

  public static final ResourceType STORAGE_CLASS =
      Entry.of(Kind.STORAGE_CLASS)
          .rules(new StorageRules.StorageClass())
          .columns(OtherColumns.STORAGE_CLASS)
          .done();
  public static final ResourceType LEASE = Entry.of(Kind.LEASE).columns(OtherColumns.LEASE).done();
  public static final ResourceType ROLE = Entry.of(Kind.ROLE).named(NameRule.PATH_SEGMENT).done();
  public static final ResourceType ROLE_BINDING =
      Entry.of(Kind.ROLE_BINDING).named(NameRule.PATH_SEGMENT).columns(OtherColumns.BINDING).done();
  public static final ResourceType CLUSTER_ROLE =
      Entry.of(Kind.CLUSTER_ROLE).named(NameRule.PATH_SEGMENT).done();
  public static final ResourceType CLUSTER_ROLE_BINDING =
      Entry.of(Kind.CLUSTER_ROLE_BINDING)
          .named(NameRule.PATH_SEGMENT)
          .columns(OtherColumns.BINDING)
          .done();
  public static final ResourceType POD_DISRUPTION_BUDGET =
      Entry.of(Kind.POD_DISRUPTION_BUDGET)
          .with(STATUS)
          .rules(new BudgetRules())
          .columns(WorkloadColumns.DISRUPTION_BUDGET)
          .done();

  /**
   * Network policies are stored but not enforced, because all pods share the machine's loopback
   * interface.
   */
  public static final ResourceType NETWORK_POLICY =
      Entry.of(Kind.NETWORK_POLICY).columns(WorkloadColumns.NETWORK_POLICY).done();

  public static final ResourceType ENDPOINT_SLICE =
      Entry.of(Kind.ENDPOINT_SLICE).columns(WorkloadColumns.ENDPOINT_SLICE).done();

  private static final List<ResourceType> ALL =
      List.of(
          NAMESPACE,
          NODE,
          POD,
          SERVICE,
          ENDPOINTS,
          CONFIG_MAP,
          SECRET,
          SERVICE_ACCOUNT,
          PERSISTENT_VOLUME,
          PERSISTENT_VOLUME_CLAIM,
          EVENT,
          STATEFUL_SET,
          CONTROLLER_REVISION,
          CRON_JOB,
          STORAGE_CLASS,
          LEASE,
          ROLE,
          ROLE_BINDING,
          CLUSTER_ROLE,
          CLUSTER_ROLE_BINDING,
          POD_DISRUPTION_BUDGET,
          NETWORK_POLICY,
          ENDPOINT_SLICE);

  private Kinds() {}

  /** All kinds, in the order of API discovery. */
  public static List<ResourceType> all() {
    return ALL;
  }
}
