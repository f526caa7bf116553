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

/** The extension behind {@link MongoReplicaSet} and {@link MongoShardedCluster}. */
final class MongoExtension
    implements ParameterResolver,
        InvocationInterceptor,
        BeforeAllCallback,
        AfterEachCallback,
        AfterAllCallback {
  private static final Namespace NAMESPACE = Namespace.create(MongoExtension.class);

  MongoExtension() {}

  /** A test run's use of a set. It ends when JUnit closes its stores. */
  private record Use(Wanted wanted) implements AutoCloseable {
    @Override
    public void close() {
      Deployment.release(wanted);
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
    Wanted wanted = Wanted.by(context.getRequiredTestClass());
    Properties before = new Properties();
    context.getStore(NAMESPACE).put(context.getRequiredTestClass(), before);
    before.putAll(System.getProperties());
    for (String name : wanted.uriProperties()) {
      System.setProperty(name, Deployment.of(wanted).keep().uri());
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    return type == ReplicaSet.class || type == ShardedCluster.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    Wanted wanted = Wanted.by(context.getRequiredTestClass(), type);
    context.getRoot().getStore(NAMESPACE).put(wanted, new Use(wanted));
    return Deployment.of(wanted).as(type);
  }

  /** Build tools hide the standard error, so a failure on the stand-in carries the warning too. */
  @Override
  public void afterEach(ExtensionContext context) {
    started(context)
        .flatMap(Deployment::warning)
        .ifPresent(warning ->
            context
                .getExecutionException()
                .ifPresent(
                    failure -> failure.addSuppressed(new IllegalStateException("\n" + warning))));
    started(context).ifPresent(Deployment::repair);
  }

  /** Runs for nested classes too. They share the data of the class around them. */
  @Override
  public void afterAll(ExtensionContext context) {
    Wanted wanted = Wanted.by(context.getRequiredTestClass());
    Properties before =
        context.getStore(NAMESPACE).remove(context.getRequiredTestClass(), Properties.class);
    if (before != null) {
      for (String name : wanted.uriProperties()) {
        Optional.ofNullable(before.getProperty(name))
            .ifPresentOrElse(
                value -> System.setProperty(name, value), () -> System.clearProperty(name));
      }
    }
    if (Wanted.on(context.getRequiredTestClass()).isPresent()) {
      if (wanted.port() != 0 && !isUsedAround(context, wanted)) {
        Deployment.release(wanted); // the next class may want the port for another set
      }
      started(context).ifPresent(Deployment::clean);
    }
  }

  private static boolean isUsedAround(ExtensionContext context, Wanted wanted) {
    return context
        .getParent()
        .filter(outer ->
            outer
                    .getTestClass()
                    .flatMap(Wanted::on)
                    .filter(it -> it.port() == wanted.port())
                    .isPresent()
                || isUsedAround(outer, wanted))
        .isPresent();
  }

  private static Optional<Deployment> started(ExtensionContext context) {
    return Deployment.running(Wanted.by(context.getRequiredTestClass()));
  }
}
