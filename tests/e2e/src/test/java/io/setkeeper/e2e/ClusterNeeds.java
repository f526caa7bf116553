package io.setkeeper.e2e;

import static org.junit.platform.commons.support.AnnotationSupport.findAnnotation;

import io.setkeeper.fixture.Target;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Skips;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * What a test needs of the cluster. If the cluster lacks it, the test is skipped and a line says
 * why. A test that no sandbox can run also has the tag {@code cluster}, and one that only a sandbox
 * can run the tag {@code sandbox}, so that a run can leave them out without a skip.
 */
@java.lang.annotation.Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(ClusterNeeds.Condition.class)
@interface ClusterNeeds {
  /** The needs. */
  Thing[] value();

  /** The things that not every cluster has. */
  enum Thing {
    /** A real mongod. The stand-in has no authentication, no TLS and no oplog. */
    MONGOD,
    /** At least two major releases of MongoDB: images, or programs for a sandbox. */
    RELEASES,
    /** The backup process, and a directory for its repository. */
    BACKUPS,
    /** A kubelet, which pulls images and enforces limits. */
    KUBELET,
    /** Volumes in memory whose size is limited. */
    SMALL_VOLUMES,
    /**
     * Access to the machine that the cluster runs on, to stop parts of it and to read its audit
     * log.
     */
    NODE,
    /**
     * The three further nodes of {@link Nodes}, and the taint for a node that is out of service.
     */
    WORKERS,
    /** Pods on this machine, to kill their processes and to reach them by their names. */
    LOCAL_PODS,
    /** A GlusterFS pool beside the node, whose volumes the machine can mount. */
    STORAGE,
    /** Volumes that can grow. */
    GROWTH,
    /** An API server that enforces RBAC. */
    PERMISSIONS,
    /** An API server that enforces the Pod Security Standards, and knows native sidecars. */
    POD_SECURITY,
    /** The admission policy, which the fixture installs. */
    ADMISSION_POLICY,
    /** Pods whose IPs and names may both be in one config. A sandbox's IPs are loopback's. */
    ADDRESSES,
    /** The real kubectl, used with a real API server. */
    KUBECTL,
    /** The images of this build, loaded from their tarballs by e2e/cluster. */
    TARBALLS,
    /** A sandbox. */
    SANDBOX;

    /** Returns why this cluster lacks it, or empty if it has it. */
    Optional<String> lack(Target target) {
      boolean hasNode = target.node().isPresent();
      boolean isSandbox = target.sandbox().isPresent();
      return switch (this) {
        case MONGOD -> unless(target.hasRealMongod(), "a real mongod: .ci/e2e --mongod FILE");
        case RELEASES ->
            isSandbox
                ? Need.MONGOD.lack().or(Need.FORMER_MONGOD::lack)
                : unless(
                    target.releaseImages().size() >= 2,
                    "images of two major releases of MongoDB: -De2e.releaseImages=");
        case BACKUPS ->
            isSandbox
                ? Need.RESTIC.lack()
                : unless(
                    hasNode
                        && Files.exists(
                            target.checkout().resolve("deploy/image/target/setkeeper-backup.tar")),
                    "e2e/cluster and the image of the backup process, for which the build needs restic");
        case KUBELET, PERMISSIONS, ADDRESSES ->
            unless(!isSandbox, "a real cluster, and this is a sandbox");
        case SMALL_VOLUMES ->
            unless(
                !isSandbox && target.minorVersion() >= 22,
                "Kubernetes 1.22 or later, to fill a volume in memory");
        case POD_SECURITY ->
            unless(!isSandbox && target.minorVersion() >= 29, "Kubernetes 1.29 or later");
        case ADMISSION_POLICY ->
            unless(
                hasNode && target.minorVersion() >= 30,
                "e2e/cluster, with Kubernetes 1.30 or later");
        case NODE, TARBALLS -> unless(hasNode, "the node of e2e/cluster");
        case WORKERS ->
            unless(
                hasNode && target.minorVersion() >= 28,
                "the workers of e2e/cluster, with Kubernetes 1.28 or later");
        case LOCAL_PODS, GROWTH -> unless(hasNode || isSandbox, "e2e/cluster or a sandbox");
        case STORAGE ->
            unless(
                hasNode && Files.exists(Path.of("/dev/fuse")),
                "the GlusterFS pool of e2e/cluster, and /dev/fuse, which 'modprobe fuse' adds");
        case KUBECTL ->
            unless(
                hasNode || (!isSandbox && Need.onPath("kubectl").isPresent()),
                "a real cluster, and kubectl on the PATH");
        case SANDBOX -> unless(isSandbox, "a sandbox: .ci/e2e --sandbox");
      };
    }

    private static Optional<String> unless(boolean isThere, String what) {
      return isThere ? Optional.empty() : Optional.of("needs " + what);
    }
  }

  /** The condition that checks the cluster. */
  final class Condition implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      return Skips.unless(
          context,
          findAnnotation(context.getElement(), ClusterNeeds.class).stream()
              .flatMap(needs -> Arrays.stream(needs.value()))
              .flatMap(thing -> thing.lack(Target.fromProperties()).stream())
              .findFirst());
    }
  }
}
