package io.setkeeper.glusterfs.provisioner;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How a volume keeps its data: the parameter {@code volumetype} of a StorageClass. */
sealed interface Durability {
  /** Whole copies on several machines. */
  record Replicate(int copies) implements Durability {}

  /** Fragments of the data, of which some may be lost. */
  record Disperse(int data, int redundancy) implements Durability {}

  /** One copy. */
  record None() implements Durability {}

  /** The number of copies if none is given, as in Kubernetes' former plugin. */
  int COPIES = 3;

  /** The forms of the parameter. It may be empty. */
  Pattern FORM =
      Pattern.compile(
          "(replicate(:(?<copies>[1-9]\\d{0,2}))?"
              + "|disperse:(?<data>[1-9]\\d{0,2}):(?<redundancy>[1-9]\\d{0,2})|none)?");

  /**
   * Reads {@code replicate:3}, {@code disperse:4:2} or {@code none}.
   *
   * @throws VolumeFailure if it is none of these
   */
  static Durability parse(String text) throws VolumeFailure {
    Matcher given = FORM.matcher(text);
    if (!given.matches()) {
      throw new VolumeFailure(
          "volumetype may be replicate:COPIES, disperse:DATA:REDUNDANCY or none, and is '%s'"
              .formatted(text));
    }
    if (given.group("copies") != null) {
      return new Replicate(Integer.parseInt(given.group("copies")));
    }
    if (given.group("data") != null) {
      return new Disperse(
          Integer.parseInt(given.group("data")), Integer.parseInt(given.group("redundancy")));
    }
    return text.equals("none") ? new None() : new Replicate(COPIES);
  }

  /** The value in a request to the volume service. */
  default Map<String, Object> json() {
    return switch (this) {
      case Replicate(int copies) ->
          Map.of("type", "replicate", "replicate", Map.of("replica", copies));
      case Disperse(int data, int redundancy) ->
          Map.of("type", "disperse", "disperse", Map.of("data", data, "redundancy", redundancy));
      case None() -> Map.of("type", "none");
    };
  }
}
