package io.setkeeper.sandbox.store;

import java.util.List;
import java.util.stream.Collectors;

/** The refusal of a request, with Kubernetes' message and reason. */
public final class StatusException extends RuntimeException {
  private final Reason reason;
  private final Details details;

  /**
   * The object that the refusal is about. Any part may be empty.
   *
   * @param name the object's name
   * @param group the API group
   * @param kind the kind for Invalid, and the plural name for all other reasons, as in Kubernetes
   * @param uid the object's uid
   * @param causes the individual errors
   */
  public record Details(String name, String group, String kind, String uid, List<Cause> causes) {
    static final Details NONE = new Details("", "", "", "", List.of());
  }

  private StatusException(Reason reason, String message, Details details) {
    super(message);
    this.reason = reason;
    this.details = details;
  }

  /** A refusal without details. */
  public static StatusException of(Reason reason, String message) {
    return new StatusException(reason, message, Details.NONE);
  }

  public static StatusException badRequest(String message) {
    return of(Reason.BAD_REQUEST, message);
  }

  /** The path names nothing that the server has. */
  public static StatusException unknownPath() {
    return of(Reason.NOT_FOUND, "the server could not find the requested resource");
  }

  public static StatusException methodNotAllowed() {
    return of(
        Reason.METHOD_NOT_ALLOWED,
        "the server does not allow this method on the requested resource");
  }

  /** The refusal of a request for an object that does not exist. */
  public static StatusException notFound(ResourceType type, String name) {
    return about(Reason.NOT_FOUND, type, name, type.qualifiedPlural() + " \"%s\" not found");
  }

  /** The refusal to create an object that already exists. */
  public static StatusException alreadyExists(ResourceType type, String name) {
    return about(
        Reason.ALREADY_EXISTS, type, name, type.qualifiedPlural() + " \"%s\" already exists");
  }

  /** The refusal of a write that is based on outdated data. */
  public static StatusException conflict(ResourceType type, String name, String why) {
    return about(
        Reason.CONFLICT,
        type,
        name,
        "Operation cannot be fulfilled on " + type.qualifiedPlural() + " \"%s\": " + why);
  }

  /** The refusal of a write with an outdated resourceVersion. */
  public static StatusException modified(ResourceType type, String name) {
    return conflict(
        type,
        name,
        "the object has been modified; please apply your changes to the latest version and try"
            + " again");
  }

  /** The refusal of a request that no user may make. */
  public static StatusException forbidden(ResourceType type, String name, String why) {
    return about(
        Reason.FORBIDDEN, type, name, type.qualifiedPlural() + " \"%s\" is forbidden: " + why);
  }

  /** The refusal of an invalid object. */
  public static StatusException invalid(ResourceType type, String name, List<Cause> causes) {
    String lines = causes.stream().map(Cause::line).collect(Collectors.joining(", "));
    String message =
        "%s \"%s\" is invalid: %s"
            .formatted(type.qualifiedKind(), name, causes.size() == 1 ? lines : "[" + lines + "]");
    return new StatusException(
        Reason.INVALID, message, new Details(name, type.group(), type.kind(), "", causes));
  }

  /** The refusal of a watch from a version that is too old. */
  public static StatusException expired(long asked, long oldest) {
    return of(Reason.EXPIRED, "too old resource version: %d (%d)".formatted(asked, oldest));
  }

  /** The refusal of an apply that would change the fields of other managers. */
  public static StatusException applyConflict(List<Cause> causes) {
    String lines =
        causes.stream()
            .map(cause -> cause.message() + ": " + cause.field())
            .collect(Collectors.joining(", "));
    return new StatusException(
        Reason.CONFLICT,
        "Apply failed with %d conflict%s: %s"
            .formatted(causes.size(), causes.size() == 1 ? "" : "s", lines),
        new Details("", "", "", "", causes));
  }

  private static StatusException about(
      Reason reason, ResourceType type, String name, String message) {
    return new StatusException(
        reason,
        message.replace("%s", name),
        new Details(name, type.group(), type.plural(), "", List.of()));
  }

  /** The reason of the refusal. */
  public Reason reason() {
    return reason;
  }

  /** The object that the refusal is about, and the individual errors. */
  public Details details() {
    return details;
  }
}
