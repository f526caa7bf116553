package io.setkeeper.standin.raft;

import io.setkeeper.standin.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.StorageImplUtils;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;

/** A new Raft group that starts with existing data: it has a snapshot, but no log yet. */
public final class NewGroup {
  private NewGroup() {}

  /**
   * Writes the directory of a new group, so that {@link RaftNode#start} can start it.
   *
   * @param settings the settings of the new group; its directory must be new
   * @param store the data that the group starts with
   * @param term the last term of the former group. Elections use later terms, so terms increase as
   *     in MongoDB.
   * @param index the position of the snapshot; the log continues after it
   * @throws IOException if the disk can't be used
   */
  public static void write(RaftSettings settings, Store store, long term, long index)
      throws IOException {
    Files.createDirectories(settings.directory());
    try (var disk =
        StorageImplUtils.initRaftStorage(
            settings.group().toString(),
            RaftStorage.StartupOption.RECOVER,
            RaftRules.properties(settings))) {
      disk.getMetadataFile().persist(RaftStorageMetadata.valueOf(term, RaftPeerId.valueOf("")));
      var storage = new SimpleStateMachineStorage();
      storage.init(disk);
      DataStateMachine.save(store, storage, TermIndex.valueOf(term, index));
    }
  }
}
