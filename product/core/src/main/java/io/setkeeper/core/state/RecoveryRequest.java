package io.setkeeper.core.state;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The request to continue with one survivor after the majority was lost for good, for example
 * {@code mongo-2@3/17 without mongo-0,mongo-1}. It names everything that the person must have
 * checked, so it applies to one moment only. It can't be carried out twice, because a forced
 * reconfig changes the config's version.
 *
 * @param survivor the pod whose mongod gets the forced config
 * @param version the version of the survivor's config. The term is -1 if that config was forced and
 *     no election has followed.
 * @param givenUp the members to give up, by pod name or {@code host:port}; or only {@link #NOBODY}
 */
public record RecoveryRequest(String survivor, ConfigVersion version, List<String> givenUp) {
  /**
   * The word for a request that gives up no member. All members of the survivor's config answer,
   * but the set has had a newer config, which nobody has any more.
   */
  public static final String NOBODY = "nobody";

  private static final Pattern FORM =
      Pattern.compile(
          "\\s*([a-z0-9][-a-z0-9.]*)@(-?[0-9]{1,18})/([0-9]{1,18})\\s+without\\s+(\\S.*?)\\s*");

  public RecoveryRequest {
    givenUp = List.copyOf(givenUp);
  }

  /**
   * Reads a request.
   *
   * @throws IllegalArgumentException if the text is not a request; the message has the correct form
   */
  public static RecoveryRequest parse(String text) {
    Matcher matcher = FORM.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          ("'%s' is not a valid recovery request: write SURVIVOR@TERM/VERSION without"
                  + " POD[,POD...]")
              .formatted(text));
    }
    ConfigVersion version =
        new ConfigVersion(Long.parseLong(matcher.group(2)), Long.parseLong(matcher.group(3)));
    List<String> givenUp =
        Stream.of(matcher.group(4).split(",", -1))
            .map(String::strip)
            .filter(name -> !name.isEmpty())
            .toList();
    if (givenUp.isEmpty()) {
      throw new IllegalArgumentException("'" + text + "' names no member to give up");
    }
    return new RecoveryRequest(matcher.group(1), version, givenUp);
  }

  /** Whether the request gives up no member. */
  public boolean givesUpNobody() {
    return givenUp.equals(List.of(NOBODY));
  }

  /** The text that {@link #parse} reads. */
  @Override
  public String toString() {
    return "%s@%d/%d without %s"
        .formatted(survivor, version.term(), version.version(), String.join(",", givenUp));
  }
}
