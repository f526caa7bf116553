package io.setkeeper.glusterfs.provisioner;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.VersionInfo;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The provisioner's loop: observes the cluster, decides what is to do, and starts it. It keeps no
 * state of its own that matters, so it may end at any moment.
 */
public final class Provisioner implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Provisioner.class);

  /** How long the volume service may take for one volume. */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /** How often everything is read again without a change. */
  private static final Duration RESYNC = Duration.ofMinutes(1);

  private final KubernetesClient client;
  private final Set<String> names;
  private final TaskRunner runner;
  private final Events events;
  private final Semaphore changes = new Semaphore(1);
  private final SharedIndexInformer<PersistentVolumeClaim> pvcs;
  private final SharedIndexInformer<PersistentVolume> volumes;
  private final SharedIndexInformer<StorageClass> classes;
  private final Backoff backoff = new Backoff();
  private final Queue<Ended> ended = new ConcurrentLinkedQueue<>();
  private boolean plugin;

  private record Ended(Task task, boolean succeeded) {}

  /**
   * Creates the provisioner.
   *
   * @param names the provisioner names of the StorageClasses that it serves
   */
  public Provisioner(KubernetesClient client, Set<String> names) {
    this.client = client;
    this.names = Set.copyOf(names);
    this.runner =
        new TaskRunner(
            client,
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(10)).build(),
            TIMEOUT);
    this.events = new Events(client);
    this.pvcs =
        informer("persistentvolumeclaims", client.persistentVolumeClaims().inAnyNamespace());
    this.volumes = informer("persistentvolumes", client.persistentVolumes());
    this.classes = informer("storageclasses", client.storage().v1().storageClasses());
  }

  /** Works until the thread is interrupted. */
  public void run() throws InterruptedException {
    plugin = hasPlugin();
    if (plugin && names.contains(FormerPlugin.NAME)) {
      LOG.info("This Kubernetes has its own GlusterFS plugin: leaving {} to it", FormerPlugin.NAME);
    }
    List.of(pvcs, volumes, classes).forEach(SharedIndexInformer::start);
    while (true) {
      Duration pause = RESYNC;
      // Before the first lists have arrived, a PVC that is not there may still exist.
      if (pvcs.hasSynced() && volumes.hasSynced() && classes.hasSynced()) {
        pause = pass(Instant.now());
      }
      if (!changes.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS) && plugin) {
        plugin = hasPlugin(); // Kubernetes may have been upgraded.
      }
      var _ = changes.drainPermits();
    }
  }

  /**
   * One pass.
   *
   * @return how long to wait for a change
   */
  private Duration pass(Instant now) {
    for (Ended end = ended.poll(); end != null; end = ended.poll()) {
      if (end.succeeded) {
        backoff.succeeded(end.task, now);
      } else {
        backoff.failed(end.task, now);
      }
    }
    Observed observed =
        new Observed(
            pvcs.getStore().list(),
            volumes.getStore().list(),
            classes.getStore().list(),
            FormerPlugin.without(plugin, names));
    List<Task> tasks = new ArrayList<>(ProvisioningRule.decide(observed));
    tasks.addAll(Upkeep.decide(observed));
    for (Task task : backoff.due(tasks, now)) {
      backoff.started(task);
      var _ = Thread.ofVirtual().name(task.subject()).start(() -> carryOut(task));
    }
    Optional<Duration> retry = backoff.next().map(next -> Duration.between(now, next));
    return retry.filter(delay -> delay.compareTo(RESYNC) < 0).orElse(RESYNC);
  }

  private void carryOut(Task task) {
    boolean succeeded = false;
    try {
      runner.run(task);
      succeeded = true;
    } catch (VolumeFailure e) {
      LOG.warn("{}: {}", task.subject(), e.reason());
      report(task, e.reason());
    } catch (RuntimeException e) {
      LOG.error("{}: unexpected failure", task.subject(), e);
    } finally {
      ended.add(new Ended(task, succeeded));
      changes.release();
    }
  }

  private void report(Task task, String reason) {
    switch (task) {
      case Task.Create(PvcId pvc, _, _, _) ->
          events.warning(PersistentVolumes.reference(pvc), "ProvisioningFailed", reason);
      case Task.Refuse(PvcId pvc, _) ->
          events.warning(PersistentVolumes.reference(pvc), "ProvisioningFailed", reason);
      case Task.Expand(PvcId pvc, _, _, _, _) ->
          events.warning(PersistentVolumes.reference(pvc), "VolumeResizeFailed", reason);
      case Task.Delete(String volume, _, _) ->
          events.warning(PersistentVolumes.reference(volume), "VolumeFailedDelete", reason);
      case Task.Keep(String volume, _) ->
          events.warning(PersistentVolumes.reference(volume), "VolumeFailedDelete", reason);
    }
  }

  private boolean hasPlugin() {
    VersionInfo version = client.getKubernetesVersion();
    if (version.getMajor() == null || version.getMinor() == null) {
      throw new IllegalStateException("the API server does not report its version");
    }
    return FormerPlugin.isIn(version.getMajor(), version.getMinor());
  }

  private <T extends HasMetadata> SharedIndexInformer<T> informer(
      String resource, Informable<T> what) {
    return what.runnableInformer(0)
        .exceptionHandler((_, e) -> {
          LOG.warn("Can't watch {}, trying again: {}", resource, e.getMessage());
          return true;
        })
        .addEventHandler(
            new ResourceEventHandler<>() {
              @Override
              public void onList(String resourceVersion, boolean remainedEmpty) {
                changes.release();
              }

              @Override
              public void onAdd(T object) {
                changes.release();
              }

              @Override
              public void onUpdate(T before, T after) {
                changes.release();
              }

              @Override
              public void onDelete(T object, boolean lastStateUnknown) {
                changes.release();
              }
            });
  }

  /** Ends the watches. */
  @Override
  public void close() {
    List.of(pvcs, volumes, classes).forEach(SharedIndexInformer::close);
  }

  /** The GlusterFS plugin that Kubernetes had up to version 1.25. */
  static final class FormerPlugin {
    /** The name of the plugin in StorageClasses. */
    static final String NAME = "kubernetes.io/glusterfs";

    private static final int LAST_MINOR = 25;

    /** Some distributions write a plus sign after the number. */
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /** Whether a Kubernetes of this version has the plugin. */
    static boolean isIn(String major, String minor) {
      return number(major) == 1 && number(minor) <= LAST_MINOR;
    }

    private static int number(String text) {
      Matcher number = NUMBER.matcher(text);
      return number.lookingAt() ? Integer.parseInt(number.group()) : Integer.MAX_VALUE;
    }

    /** The names that the provisioner serves. The plugin's own is Kubernetes' while it has that. */
    static Set<String> without(boolean plugin, Set<String> names) {
      return names.stream()
          .filter(name -> !plugin || !name.equals(NAME))
          .collect(Collectors.toUnmodifiableSet());
    }
  }
}
