package io.setkeeper.sandbox.controller;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.sandbox.store.DeleteOptions;
import io.setkeeper.sandbox.store.ObjectStore;
import io.setkeeper.sandbox.store.ResourceType;
import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** The writer that applies changes in order, until one is refused. */
public final class Writer {
  private final ObjectStore store;
  private final Recorder recorder;
  private final Optional<VolumeStorage> storage;
  private final Map<String, ResourceType> types;

  /** A writer to this store. */
  public Writer(ObjectStore store, Recorder recorder) {
    this(store, recorder, Optional.empty());
  }

  /** A writer that also makes volumes in this storage. */
  Writer(ObjectStore store, Recorder recorder, Optional<VolumeStorage> storage) {
    this.store = store;
    this.recorder = recorder;
    this.storage = storage;
    this.types =
        store.types().stream().collect(Collectors.toMap(ResourceType::kind, Function.identity()));
  }

  /**
   * Applies the changes.
   *
   * @throws io.setkeeper.sandbox.store.StatusException a change was refused
   * @throws UncheckedIOException a directory can't be created or deleted
   */
  public void apply(List<Change> changes) {
    changes.forEach(this::apply);
  }

  private void apply(Change change) {
    switch (change) {
      case Change.Create create -> {
        store.create(type(create.object()), create.object());
        create.notes().forEach(recorder::write);
      }
      case Change.Update update -> store.update(type(update.object()), update.object());
      case Change.UpdateStatus status -> store.updateStatus(type(status.object()), status.object());
      case Change.Delete delete -> {
        delete(delete);
        delete.notes().forEach(recorder::write);
      }
      case Change.MakeDirectory make -> make(make.directory(), storageOf(make.provisioner()));
      case Change.DeleteDirectory delete ->
          deleteTree(delete.directory(), storageOf(delete.provisioner()));
      case Change.Requeue _ -> {}
      case Change.Say say -> recorder.write(say.note());
    }
  }

  private void delete(Change.Delete delete) {
    ObjectNode object = delete.object();
    store.delete(type(object), object, DeleteOptions.DEFAULT.onlyUid(Json.uid(object)));
  }

  private ResourceType type(ObjectNode object) {
    ResourceType type = types.get(Json.text(object, "kind"));
    if (type == null) {
      throw new IllegalArgumentException("no such kind: " + object);
    }
    return type;
  }

  private Optional<VolumeStorage> storageOf(String provisioner) {
    return storage.filter(its -> its.provisioner().equals(provisioner));
  }

  private static void make(Path directory, Optional<VolumeStorage> storage) {
    try {
      if (storage.isPresent()) {
        storage.get().make(directory);
      } else {
        Files.createDirectories(directory);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot make the directory of a volume: " + e.getMessage(), e);
    }
  }

  private static void deleteTree(Path directory, Optional<VolumeStorage> storage) {
    try {
      if (storage.isPresent()) {
        storage.get().delete(directory);
      } else {
        FileTree.delete(directory);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot delete the directory of a volume: " + e.getMessage(), e);
    }
  }
}
