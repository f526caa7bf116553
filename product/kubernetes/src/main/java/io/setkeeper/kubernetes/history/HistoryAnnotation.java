package io.setkeeper.kubernetes.history;

import io.setkeeper.history.Bounds;
import io.setkeeper.history.History;
import io.setkeeper.manifests.json.Json;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import tools.jackson.core.JacksonException;

/**
 * The history as an annotation of the set's Lease: the format's number, a colon, and a {@link
 * HistoryDocument} in gzip and base64.
 *
 * <p>Every sidecar's Role may update that Lease, no sidecar watches it, and nothing else writes it
 * once the set has formed. The state ConfigMap has none of the last two properties: a write to it
 * wakes all sidecars and fails a compare-and-set that is in progress. Its writers also drop unknown
 * keys.
 */
public final class HistoryAnnotation {

  /** The longest value. Kubernetes allows 256 KiB for all annotations of an object. */
  static final int LONGEST = 48 * 1024;

  private static final int FORMAT = 1;
  private static final int LONGEST_DOCUMENT = 2 * 1024 * 1024;
  private static final Pattern NUMBER = Pattern.compile("([1-9][0-9]{0,5}):");

  private HistoryAnnotation() {}

  /** Reads the annotation's value, which is empty if there is none. */
  public static StoredHistory read(String value) {
    if (value.isEmpty()) {
      return new StoredHistory.Valid(History.EMPTY);
    }
    Matcher number = NUMBER.matcher(value);
    if (!number.lookingAt()) {
      return new StoredHistory.Damaged();
    }
    int format = Integer.parseInt(number.group(1));
    return format > FORMAT
        ? new StoredHistory.Newer(format)
        : unpacked(value.substring(number.end()));
  }

  private static StoredHistory unpacked(String data) {
    try (InputStream in =
        new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(data)))) {
      return new StoredHistory.Valid(
          HistoryDocument.read(Json.MAPPER.readTree(in.readNBytes(LONGEST_DOCUMENT))));
    } catch (IOException | JacksonException | IllegalArgumentException _) {
      return new StoredHistory.Damaged();
    }
  }

  /** The value for as much of a history as fits. */
  public static String write(History history, Instant now) {
    for (Bounds bounds = Bounds.USUAL; ; bounds = bounds.tighter()) {
      String value = FORMAT + ":" + packed(history.within(bounds, now));
      if (value.length() <= LONGEST) {
        return value;
      }
    }
  }

  private static String packed(History history) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      out.write(Json.MAPPER.writeValueAsBytes(HistoryDocument.of(history)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }
}
