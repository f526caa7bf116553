package io.setkeeper.e2e;

import static org.junit.platform.commons.support.AnnotationSupport.findAnnotation;

import java.io.File;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The requirement of a test. If the cluster does not meet it, the test is skipped and a line says
 * so.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Needs.Condition.class)
@interface Needs {
  /** The requirement. */
  Thing value();

  /** The things that not every cluster has. */
  enum Thing {
    /** A real mongod. The stand-in has no logins, no TLS and no oplog. */
    MONGOD,
    /** Images of at least two major releases of MongoDB. */
    RELEASES,
    /** Volumes in memory whose size is limited. */
    SMALL_VOLUMES,
    /**
     * Access to the machine that the cluster runs on, to stop parts of it and to read its audit
     * log.
     */
    NODE,
    /** A GlusterFS pool beside the node, whose volumes the machine can mount. */
    STORAGE,
    /** Volumes that can grow. */
    GROWTH,
    /** An API server that enforces RBAC. */
    RIGHTS,
    /** Pods whose IPs and names may both be in one config. */
    ADDRESSES,
    /** The real kubectl, used with a real API server. */
    KUBECTL,
    /** The images of this build, loaded from their tarballs by e2e/cluster. */
    TARBALLS;

    /** Returns why this cluster lacks it, or empty if it has it. */
    Optional<String> lack(io.setkeeper.e2e.Target target) {
      if (this == MONGOD) {
        return target.mongodImage().contains("standin") || target.isSandbox()
            ? Optional.of("needs a real mongod on a real cluster: .ci/e2e --mongod FILE")
            : Optional.empty();
      }
      if (this == RELEASES && target.releaseImages().size() < 2) {
        return Optional.of("needs images of two major releases of MongoDB: -De2e.releaseImages=");
      }
      if (this == SMALL_VOLUMES && target.minorVersion() < 22) {
        return Optional.of("fills a volume in memory: needs Kubernetes 1.22 or later");
      }
      if (target.node().isPresent()) {
        return this == STORAGE && !Files.exists(Path.of("/dev/fuse"))
            ? Optional.of("mounts GlusterFS volumes: needs /dev/fuse, which 'modprobe fuse' adds")
            : Optional.empty();
      }
      return switch (this) {
        case MONGOD, RELEASES, SMALL_VOLUMES -> Optional.empty();
        case NODE ->
            Optional.of("stops parts of the node or reads its log: needs the node of e2e/cluster");
        case STORAGE ->
            Optional.of("cuts off a storage machine: needs the GlusterFS pool of e2e/cluster");
        case GROWTH ->
            target.isSandbox()
                ? Optional.empty()
                : Optional.of("grows volumes: needs the provisioner of e2e/cluster, or a sandbox");
        case TARBALLS ->
            Optional.of("looks into the images that e2e/cluster has loaded, and this is another");
        case RIGHTS ->
            target.isSandbox()
                ? Optional.of("needs an API server that enforces RBAC, and this is a sandbox")
                : Optional.empty();
        case ADDRESSES ->
            target.isSandbox()
                ? Optional.of(
                    "renames one member after the other: a sandbox's addresses are loopback's, and"
                        + " mongod takes no config in which some are and others are not")
                : Optional.empty();
        case KUBECTL ->
            target.isSandbox()
                ? Optional.of("needs a real cluster: kubectl on a sandbox is the module clients'")
                : isOnPath("kubectl") ? Optional.empty() : Optional.of("needs kubectl on the PATH");
      };
    }

    private static boolean isOnPath(String program) {
      String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
      return Arrays.stream(path.split(File.pathSeparator, -1))
          .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }
  }

  /** The condition that checks the cluster. */
  final class Condition implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      return findAnnotation(context.getElement(), Needs.class)
          .flatMap(needs -> needs.value().lack(io.setkeeper.e2e.Target.fromProperties()))
          .map(why -> leftOut(context, why))
          .orElseGet(() -> ConditionEvaluationResult.enabled("it has what it needs"));
    }

    /**
     * Prints why a test is skipped. Failsafe only counts skipped tests, and writes the reasons to
     * its report.
     */
    private static ConditionEvaluationResult leftOut(ExtensionContext context, String why) {
      String story =
          context.getRequiredTestClass().getSimpleName()
              + context.getTestMethod().map(method -> "." + method.getName()).orElse("");
      System.out.println("Left out: " + story + " " + why);
      return ConditionEvaluationResult.disabled(why);
    }
  }
}
