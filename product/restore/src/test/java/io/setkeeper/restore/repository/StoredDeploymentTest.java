package io.setkeeper.restore.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.CommandException;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.Description;
import io.setkeeper.repository.history.StoredSet;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class StoredDeploymentTest {
  @Test
  void aDamagedDescriptionStopsOnlyTheRestoreOfItsOwnSeconds() throws Exception {
    Description older = new Description("older", "set", 1, 1, "a", Optional.empty());
    Description last = new Description("last", "set", 2, 2, "b", Optional.empty());
    StoredSet stored = new StoredSet("shop/mongo", Backups.NONE, List.of(older, last));
    StoredDeployment.DescriptionReader repository =
        description -> {
          if (description.equals(last)) {
            throw new CommandException("It can't be read", "Restore without it");
          }
          return "intact";
        };
    StringWriter said = new StringWriter();
    Consumer<String> words = said::write;

    assertThat(StoredDeployment.content(repository, stored, older, words)).isEqualTo("intact");
    assertThat(said.toString()).contains("It can't be read", "The volumes get the size");
    assertThatThrownBy(() -> StoredDeployment.content(repository, stored, last, words))
        .isInstanceOf(CommandException.class);
  }
}
