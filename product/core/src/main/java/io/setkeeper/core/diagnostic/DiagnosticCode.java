package io.setkeeper.core.diagnostic;

import io.setkeeper.core.diagnostic.Diagnostic.Severity;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The kind of a {@link Diagnostic}: a constant of an enum. Scripts rely on its label. */
public interface DiagnosticCode {
  String name();

  /** Its description in docs/reference/diagnostics.md. */
  String meaning();

  /** The code as users see it, such as {@code pvc-unbound}. */
  default String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The line below a message, for commands without JSON output. */
  default String line() {
    return "Code: " + label();
  }

  default Diagnostic of(Severity severity, String object, String cause, String remedy) {
    Optional<String> container = Optional.empty();
    return new Diagnostic(
        this, severity, object, cause, remedy, "", container, List.of(), false, Optional.empty());
  }

  default Diagnostic error(String object, String cause, String remedy) {
    return of(Severity.ERROR, object, cause, remedy);
  }

  default Diagnostic error(String cause, String remedy) {
    return error("", cause, remedy);
  }

  default Diagnostic warning(String object, String cause, String remedy) {
    return of(Severity.WARNING, object, cause, remedy);
  }

  default Diagnostic warning(String cause, String remedy) {
    return warning("", cause, remedy);
  }
}
