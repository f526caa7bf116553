package io.setkeeper.standin.replset;

import de.bwaldvogel.mongo.bson.Document;
import java.util.List;
import java.util.Optional;

/**
 * A replica-set config, with all of mongod's defaults filled in.
 *
 * @param setName {@code _id}
 * @param version its version and term; after a forced reconfig the term is {@link
 *     ConfigVersion#NO_TERM} and missing in the document
 * @param members the members in their given order
 * @param writeConcernMajorityJournalDefault whether a majority write must be on disk
 * @param settings the set's settings
 */
public record ReplicaSetConfig(
    String setName,
    ConfigVersion version,
    List<MemberConfig> members,
    boolean writeConcernMajorityJournalDefault,
    ReplicaSetSettings settings) {

  public ReplicaSetConfig {
    members = List.copyOf(members);
  }

  /**
   * Reads a stored config that mongod's rules had accepted.
   *
   * @throws IllegalArgumentException if the document is not a valid config
   */
  public static ReplicaSetConfig fromStored(Document stored) {
    try {
      return ConfigParser.parse(stored, ConfigParser.Source.STORED);
    } catch (InvalidConfigException e) {
      throw new IllegalArgumentException("Not a stored config: " + e.getMessage(), e);
    }
  }

  /** The member with this {@code _id}. */
  public Optional<MemberConfig> member(int id) {
    return members.stream().filter(m -> m.id() == id).findFirst();
  }

  /** The member with this "name:port". */
  public Optional<MemberConfig> memberAt(String host) {
    return members.stream().filter(m -> m.host().equals(host)).findFirst();
  }

  /** The number of members that vote now. Newly added members do not. */
  public int votingMembersCount() {
    return (int) members.stream().filter(MemberConfig::votesNow).count();
  }

  /** The number of voters that hold data. */
  public int writableVotingMembersCount() {
    return (int) members.stream().filter(m -> m.votesNow() && !m.arbiterOnly()).count();
  }

  /** The number of votes needed to elect a primary. */
  public int majorityVoteCount() {
    return votingMembersCount() / 2 + 1;
  }

  /** The number of data-bearing voters that must have a write for {@code w: "majority"}. */
  public int writeMajorityCount() {
    return Math.min(majorityVoteCount(), writableVotingMembersCount());
  }

  /**
   * Whether the implicit default write concern is "majority". Otherwise it is {@code w: 1}. That is
   * so if there are arbiters and the data-bearing voters are no more than a majority of the votes.
   */
  public boolean implicitWriteConcernIsMajority() {
    boolean hasArbiters = members.stream().anyMatch(MemberConfig::arbiterOnly);
    return !hasArbiters || writableVotingMembersCount() > majorityVoteCount();
  }

  /** Returns the same config in a new primary's term. A config without a term stays without one. */
  public ReplicaSetConfig inTerm(long term) {
    return version.term() == ConfigVersion.NO_TERM
        ? this
        : withVersion(new ConfigVersion(version.version(), term));
  }

  /** Returns the next version of the config, in which a newly added member has its vote. */
  public ReplicaSetConfig withVoteOf(int memberId, long term) {
    List<MemberConfig> voting =
        members.stream().map(m -> m.id() == memberId ? m.withNewlyAdded(false) : m).toList();
    return withMembers(voting).withVersion(new ConfigVersion(version.version() + 1, term));
  }

  ReplicaSetConfig withVersion(ConfigVersion newVersion) {
    return new ReplicaSetConfig(
        setName, newVersion, members, writeConcernMajorityJournalDefault, settings);
  }

  ReplicaSetConfig withMembers(List<MemberConfig> newMembers) {
    return new ReplicaSetConfig(
        setName, version, newMembers, writeConcernMajorityJournalDefault, settings);
  }

  ReplicaSetConfig withSettings(ReplicaSetSettings newSettings) {
    return new ReplicaSetConfig(
        setName, version, members, writeConcernMajorityJournalDefault, newSettings);
  }

  /** The document that replSetGetConfig shows. */
  public Document toDocument() {
    return toDocument(members.stream().map(MemberConfig::toDocument).toList());
  }

  /** The document that {@code local.system.replset} stores, with {@code newlyAdded}. */
  public Document toStoredDocument() {
    return toDocument(members.stream().map(MemberConfig::toStoredDocument).toList());
  }

  private Document toDocument(List<Document> memberDocuments) {
    Document document = new Document("_id", setName).append("version", version.version());
    if (version.term() != ConfigVersion.NO_TERM) {
      document.append("term", Math.toIntExact(version.term()));
    }
    return document
        .append("members", memberDocuments)
        .append("protocolVersion", 1L)
        .append("writeConcernMajorityJournalDefault", writeConcernMajorityJournalDefault)
        .append("settings", settings.toDocument());
  }
}
