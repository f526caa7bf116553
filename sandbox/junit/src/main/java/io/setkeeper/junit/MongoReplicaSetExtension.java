package io.setkeeper.junit;

import java.util.Optional;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** The extension behind {@link MongoReplicaSet}. */
final class MongoReplicaSetExtension
    implements ParameterResolver, AfterEachCallback, AfterAllCallback {
  private static final Namespace NAMESPACE = Namespace.create(MongoReplicaSetExtension.class);

  MongoReplicaSetExtension() {}

  /** The replica set of a test run, by what was asked for. It ends when JUnit closes its stores. */
  private record Shared(Sandbox sandbox, ReplicaSet set) implements AutoCloseable {
    static Shared start(MongoReplicaSet wanted) {
      Sandbox sandbox = Sandbox.start(wanted.members(), wanted.mongod());
      return new Shared(sandbox, new ReplicaSet(sandbox));
    }

    @Override
    public void close() {
      sandbox.close();
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == ReplicaSet.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    MongoReplicaSet wanted = wanted(context);
    return context
        .getRoot()
        .getStore(NAMESPACE)
        .getOrComputeIfAbsent(wanted, Shared::start, Shared.class)
        .set();
  }

  @Override
  public void afterEach(ExtensionContext context) {
    started(context).ifPresent(shared -> shared.set().repair());
  }

  /** Runs for nested classes too. They share the data of the class around them. */
  @Override
  public void afterAll(ExtensionContext context) {
    if (annotation(context.getRequiredTestClass()).isPresent()) {
      started(context).ifPresent(shared -> shared.set().clean());
    }
  }

  private static Optional<Shared> started(ExtensionContext context) {
    return Optional.ofNullable(
        context.getRoot().getStore(NAMESPACE).get(wanted(context), Shared.class));
  }

  private static MongoReplicaSet wanted(ExtensionContext context) {
    for (Class<?> type = context.getRequiredTestClass();
        type != null;
        type = type.getEnclosingClass()) {
      Optional<MongoReplicaSet> found = annotation(type);
      if (found.isPresent()) {
        return found.get();
      }
    }
    throw new IllegalStateException(
        context.getRequiredTestClass() + " has no annotation @MongoReplicaSet");
  }

  private static Optional<MongoReplicaSet> annotation(Class<?> type) {
    return AnnotationSupport.findAnnotation(type, MongoReplicaSet.class);
  }
}
