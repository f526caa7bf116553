package io.setkeeper.testkit;

import com.mongodb.client.MongoClient;

/** The program of a {@link Writer} that moves money in a {@link Bank} that is open. */
public final class TransferMain {
  private TransferMain() {}

  /**
   * Runs the client.
   *
   * @param args the connection string, the writer's name, and the milliseconds between transfers
   */
  public static void main(String[] args) throws InterruptedException {
    try (MongoClient client = WriterMain.client(args[0])) {
      Bank bank = new Bank(client);
      WriterMain.run(
          number -> bank.transfer(args[1], number),
          () -> bank.transfersOf(args[1]),
          Long.parseLong(args[2]));
    }
  }
}
