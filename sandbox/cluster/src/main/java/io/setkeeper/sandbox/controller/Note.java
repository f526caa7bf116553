package io.setkeeper.sandbox.controller;

import tools.jackson.databind.node.ObjectNode;

/**
 * An Event to be written.
 *
 * @param about the object that the Event is about
 * @param container the container of a pod that the Event is about; empty for the whole object
 * @param component the component that reports it, such as {@code statefulset-controller}
 * @param type Normal or Warning
 * @param reason one word, such as {@code SuccessfulCreate}
 * @param message a sentence for the user
 * @param standing whether the Event describes a lasting condition, which every pass reports again.
 *     Such an Event is written once and not counted.
 */
public record Note(
    ObjectNode about,
    String container,
    String component,
    Type type,
    String reason,
    String message,
    boolean standing) {

  /** The two types of Events in Kubernetes. */
  public enum Type {
    Normal,
    Warning
  }

  /** An Event for something that happened. */
  public static Note happened(
      ObjectNode about, String component, Type type, String reason, String message) {
    return new Note(about, "", component, type, reason, message, false);
  }

  /** The same Event, about one container of its pod. */
  public Note in(String which) {
    return new Note(about, which, component, type, reason, message, standing);
  }

  /** A Warning for a lasting condition. */
  public static Note warning(ObjectNode about, String component, String reason, String message) {
    return new Note(about, "", component, Type.Warning, reason, message, true);
  }
}
