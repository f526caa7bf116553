package io.setkeeper.keeper.settings;

import io.setkeeper.mongodb.settings.CheckedEnvironment;
import io.setkeeper.mongodb.settings.UnusableSettings;
import java.nio.file.Path;
import java.util.Map;

/**
 * The settings of a program that needs only the API server.
 *
 * @param serviceAccount the directory with {@code token}, {@code ca.crt} and {@code namespace}
 */
public record ApiSettings(Path serviceAccount, String host, int port) {
  /** Reads them from the environment. */
  public static ApiSettings read(Map<String, String> variables) throws UnusableSettings {
    CheckedEnvironment environment = new CheckedEnvironment(variables);
    var serviceAccount = environment.read(Variables.SERVICE_ACCOUNT);
    var host = environment.required(Variables.API_HOST);
    var port = environment.read(Variables.API_PORT);
    if (!environment.faults().isEmpty()) {
      throw new UnusableSettings(environment.faults());
    }
    return new ApiSettings(serviceAccount.orElseThrow(), host.orElseThrow(), port.orElseThrow());
  }
}
