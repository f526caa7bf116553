package io.setkeeper.junit;

import java.lang.reflect.Constructor;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** The extension behind {@link MongoReplicaSet}. */
final class MongoReplicaSetExtension
    implements ParameterResolver,
        InvocationInterceptor,
        BeforeAllCallback,
        AfterEachCallback,
        AfterAllCallback {
  private static final Namespace NAMESPACE = Namespace.create(MongoReplicaSetExtension.class);

  MongoReplicaSetExtension() {}

  /** A test run's use of a set. It ends when JUnit closes its stores. */
  private record Use(MongoReplicaSet wanted) implements AutoCloseable {
    @Override
    public void close() {
      SharedSet.release(wanted);
    }
  }

  /**
   * With one instance for a class, JUnit creates it first, and Spring then starts its application.
   */
  @Override
  public <T> T interceptTestClassConstructor(
      Invocation<T> invocation,
      ReflectiveInvocationContext<Constructor<T>> constructor,
      ExtensionContext context)
      throws Throwable {
    setProperties(context);
    return invocation.proceed();
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    setProperties(context);
  }

  private static void setProperties(ExtensionContext context) {
    if (context.getStore(NAMESPACE).get(context.getRequiredTestClass()) != null) {
      return;
    }
    MongoReplicaSet wanted = wanted(context.getRequiredTestClass());
    Properties before = new Properties();
    context.getStore(NAMESPACE).put(context.getRequiredTestClass(), before);
    before.putAll(System.getProperties());
    for (String name : wanted.uriProperties()) {
      System.setProperty(name, SharedSet.of(wanted).keep().uri());
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == ReplicaSet.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    MongoReplicaSet wanted = wanted(context.getRequiredTestClass());
    context.getRoot().getStore(NAMESPACE).put(wanted, new Use(wanted));
    return SharedSet.of(wanted).set();
  }

  /** Build tools hide the standard error, so a failure on the stand-in carries the warning too. */
  @Override
  public void afterEach(ExtensionContext context) {
    started(context)
        .flatMap(SharedSet::warning)
        .ifPresent(
            warning ->
                context
                    .getExecutionException()
                    .ifPresent(
                        failure ->
                            failure.addSuppressed(new IllegalStateException("\n" + warning))));
    started(context).ifPresent(shared -> shared.set().repair());
  }

  /** Runs for nested classes too. They share the data of the class around them. */
  @Override
  public void afterAll(ExtensionContext context) {
    MongoReplicaSet wanted = wanted(context.getRequiredTestClass());
    Properties before =
        context.getStore(NAMESPACE).remove(context.getRequiredTestClass(), Properties.class);
    if (before != null) {
      for (String name : wanted.uriProperties()) {
        Optional.ofNullable(before.getProperty(name))
            .ifPresentOrElse(
                value -> System.setProperty(name, value), () -> System.clearProperty(name));
      }
    }
    if (annotation(context.getRequiredTestClass()).isPresent()) {
      if (wanted.port() != 0 && !isUsedAround(context, wanted)) {
        SharedSet.release(wanted); // the next class may want the port for another set
      }
      started(context).ifPresent(SharedSet::clean);
    }
  }

  private static boolean isUsedAround(ExtensionContext context, MongoReplicaSet wanted) {
    return context
        .getParent()
        .filter(
            outer ->
                outer
                        .getTestClass()
                        .flatMap(type -> annotation(type))
                        .filter(it -> it.port() == wanted.port())
                        .isPresent()
                    || isUsedAround(outer, wanted))
        .isPresent();
  }

  private static Optional<SharedSet> started(ExtensionContext context) {
    return SharedSet.running(wanted(context.getRequiredTestClass()));
  }

  /** The annotation of a class, or of a class around it. */
  static MongoReplicaSet wanted(Class<?> testClass) {
    for (Class<?> type = testClass; type != null; type = type.getEnclosingClass()) {
      Optional<MongoReplicaSet> found = annotation(type);
      if (found.isPresent()) {
        return found.get();
      }
    }
    throw new IllegalStateException(testClass + " has no annotation @MongoReplicaSet");
  }

  private static Optional<MongoReplicaSet> annotation(Class<?> type) {
    return AnnotationSupport.findAnnotation(type, MongoReplicaSet.class);
  }
}
