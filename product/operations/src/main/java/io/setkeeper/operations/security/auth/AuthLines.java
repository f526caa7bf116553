package io.setkeeper.operations.security.auth;

import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.pod.PodAuthentication;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.ArrayList;
import java.util.List;

/** The messages about an authentication mode. Pure. */
final class AuthLines {
  private AuthLines() {}

  /** mongod's options in a mode. */
  static StepReason options(AuthMode mode) {
    return switch (mode) {
      case OFF -> AuthReason.WITHOUT_KEY.with();
      case TRANSITION -> AuthReason.WITH_TRANSITION.with();
      case REQUIRED -> AuthReason.WITH_KEY.with();
    };
  }

  /** What a mode means for members and clients. */
  static StepReason meaning(AuthMode mode) {
    return switch (mode) {
      case OFF -> AuthReason.NOBODY_LOGS_IN.with();
      case TRANSITION -> AuthReason.MEMBERS_LOG_IN.with();
      case REQUIRED -> AuthReason.CLIENTS_LOG_IN.with();
    };
  }

  /** What a set has reached, and what a person should do next. */
  static List<StepReason> summary(PodTemplate template) {
    AuthMode mode = PodAuthentication.modeOf(template);
    List<StepReason> lines =
        new ArrayList<>(List.of(AuthReason.REACHED.with(options(mode), meaning(mode))));
    if (mode != AuthMode.OFF) {
      lines.add(
          (mode == AuthMode.TRANSITION ? AuthReason.REQUIRE_NEXT : AuthReason.WAY_BACK).with());
    }
    return lines;
  }
}
