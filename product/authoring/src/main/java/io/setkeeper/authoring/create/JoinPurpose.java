package io.setkeeper.authoring.create;

import io.setkeeper.core.keys.Annotations;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Why a new StatefulSet joins a running replica set, and the words that follow from that. */
public enum JoinPurpose {
  /** Its members replace those of the source. */
  MIGRATION,
  /** It becomes the second site of the source. */
  STANDBY;

  static final String OWN_CA = "The set's own CA.";

  /** The purpose of a joining StatefulSet with these annotations. */
  public static JoinPurpose of(Map<String, String> annotations) {
    return "true".equals(annotations.get(Annotations.JOIN_STANDBY)) ? STANDBY : MIGRATION;
  }

  /** The option that names the source. */
  public String option() {
    return either("--join", "--standby-of");
  }

  /** The command that moves the primary to the new members. */
  public String takeOverCommand() {
    return either("migrate", "standby switch");
  }

  /** The step before which the new members must be able to work without the source. */
  public String lastStep() {
    return either("migrate --finish", "a switch");
  }

  /** What a refused command can't do to the source. */
  public String action() {
    return either("join", "create a standby of");
  }

  public String docs() {
    return either("docs/deploy/migrate.md", "docs/operate/standby.md");
  }

  /** A remedy, with a step that only a migration has. */
  public String remedy(String first, String afterMigration) {
    return either("%s, and %s after the migration.".formatted(first, afterMigration), first + ".");
  }

  /** The name of the file with the NetworkPolicies between the source and the new members. */
  public String policyFile() {
    return policyName() + ".yaml";
  }

  String policyName() {
    return either("join", "standby");
  }

  String policyComment() {
    return either(
        "Lets the old and the new members reach each other. Delete these objects after setkeeper migrate --finish.",
        "Lets the mongods and sidecars of both sites reach each other, whichever site is active.");
  }

  /** The comment on an option of mongod that the source has decided. */
  String optionComment() {
    return either(
        "This must match the source until the migration is finished.",
        "This must be the same on both sites.");
  }

  String declarationComment() {
    return either("A user or role of the source.", "A user or role of both sites.");
  }

  String caComment() {
    return either(OWN_CA, "The CA of both sites.");
  }

  /** The words before the name of the source's replica set. */
  String relation() {
    return either("to join", "as the standby of");
  }

  /**
   * What to do after the initial sync.
   *
   * @param command completes a command with the arguments that name the new set
   */
  String afterSync(UnaryOperator<String> command, String directory) {
    String takeOver = command.apply(takeOverCommand());
    return either(
        "When they have synced, move the primary to them:\n  %s -f %s"
            .formatted(takeOver, directory),
        "Failover is never automatic. To exchange the roles of the two sites:\n  %s\nIf the active site is lost:\n  %s"
            .formatted(takeOver, command.apply("promote")));
  }

  private String either(String migration, String standby) {
    return switch (this) {
      case MIGRATION -> migration;
      case STANDBY -> standby;
    };
  }
}
