package io.setkeeper.testkit;

import static org.junit.platform.commons.support.AnnotationSupport.findAnnotation;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Arrays;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * What a test needs of the machine, beside the JDK. If the machine lacks it, the test is skipped
 * and a line says why. CI fails on a skipped test, unless {@code .ci/allowed-skips} lists it.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Needs.Condition.class)
public @interface Needs {
  /** The needs. */
  Need[] value();

  /** The condition that checks the machine. */
  final class Condition implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      return Skips.unless(
          context,
          findAnnotation(context.getElement(), Needs.class).stream()
              .flatMap(needs -> Arrays.stream(needs.value()))
              .flatMap(need -> need.lack().stream())
              .findFirst());
    }
  }
}
