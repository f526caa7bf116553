package io.setkeeper.glusterfs.provisioner;

import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A writer of Events, which {@code kubectl describe} shows. The name of an Event is derived from
 * its content, so the same one is written once, and not again until Kubernetes has forgotten it.
 */
record Events(KubernetesClient client) {
  private static final Logger LOG = LoggerFactory.getLogger(Events.class);
  private static final String COMPONENT = "setkeeper-glusterfs";

  /** The API server's limit. */
  private static final int LONGEST_MESSAGE = 1024;

  /** The longest beginning of a name that leaves room for the rest. */
  private static final int LONGEST_NAME = 240;

  void normal(ObjectReference about, String reason, String message) {
    write(about, "Normal", reason, message);
  }

  void warning(ObjectReference about, String reason, String message) {
    write(about, "Warning", reason, message);
  }

  private void write(ObjectReference about, String type, String reason, String message) {
    String text = message.substring(0, Math.min(message.length(), LONGEST_MESSAGE));
    // The Events of objects without a namespace are in this one.
    String namespace = Objects.requireNonNullElse(about.getNamespace(), "default");
    String name = about.getName().substring(0, Math.min(about.getName().length(), LONGEST_NAME));
    int hash = String.join("\n", String.valueOf(about.getUid()), reason, text).hashCode();
    String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    try {
      var _ =
          client
              .v1()
              .events()
              .inNamespace(namespace)
              .resource(
                  new EventBuilder()
                      .withNewMetadata()
                      .withNamespace(namespace)
                      .withName("%s.%08x".formatted(name, hash))
                      .endMetadata()
                      .withInvolvedObject(about)
                      .withType(type)
                      .withReason(reason)
                      .withMessage(text)
                      .withFirstTimestamp(now)
                      .withLastTimestamp(now)
                      .withCount(1)
                      .withNewSource()
                      .withComponent(COMPONENT)
                      .endSource()
                      .withReportingComponent(COMPONENT)
                      .build())
              .create();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        LOG.warn("Can't write an Event on {}: {}", about.getName(), e.getMessage());
      }
    }
  }
}
