package io.setkeeper.operations.login;

import io.setkeeper.core.plan.LoginMode;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.operations.ManifestAdvice;
import io.setkeeper.operations.ObservedSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What a person reads about a login mode, and writes into a manifest for it. Pure. */
final class LoginLines {
  private LoginLines() {}

  /** mongod's options in a mode. */
  static StepReason options(LoginMode mode) {
    return switch (mode) {
      case OFF -> LoginReason.WITHOUT_KEY.with();
      case TRANSITION -> LoginReason.WITH_TRANSITION.with();
      case REQUIRED -> LoginReason.WITH_KEY.with();
    };
  }

  /** What a mode means for members and clients. */
  static StepReason meaning(LoginMode mode) {
    return switch (mode) {
      case OFF -> LoginReason.NOBODY_LOGS_IN.with();
      case TRANSITION -> LoginReason.MEMBERS_LOG_IN.with();
      case REQUIRED -> LoginReason.CLIENTS_LOG_IN.with();
    };
  }

  /** What a set has reached, and what a person should do next. */
  static List<StepReason> summary(ObservedSet set, PodTemplate template) {
    LoginMode mode = LoginPatch.modeOf(template);
    List<StepReason> lines =
        new ArrayList<>(List.of(LoginReason.REACHED.with(options(mode), meaning(mode))));
    if (mode == LoginMode.OFF) {
      lines.add(
          ManifestAdvice.of(
              set,
              LoginReason.MANIFEST_WITHOUT_LOGIN.with(),
              LoginReason.VALUES_WITHOUT_LOGIN.with()));
      return lines;
    }
    lines.add(
        (mode == LoginMode.TRANSITION ? LoginReason.REQUIRE_NEXT : LoginReason.WAY_BACK).with());
    StepReason manifest = LoginReason.MANIFEST.with(options(mode));
    String value = mode.name().toLowerCase(Locale.ROOT);
    lines.add(
        ManifestAdvice.of(
            set,
            manifest,
            LoginPatch.keyOf(template)
                .map(key -> LoginReason.VALUES.with(key.secret(), value))
                .orElse(manifest)));
    return lines;
  }
}
