package io.setkeeper.simulator.mongod;

import java.util.function.Consumer;

/** A pending command. It gets exactly one answer: from the process, or when the process ends. */
final class Call {
  private final MongodContext self;
  private final Consumer<Reply> then;
  private boolean answered;

  Call(MongodContext self, Consumer<Reply> then) {
    this.self = self;
    this.then = then;
    self.calls.add(this);
  }

  boolean answered() {
    return answered;
  }

  void answer(Reply reply) {
    if (!answered) {
      answered = true;
      self.calls.remove(this);
      then.accept(reply);
    }
  }

  void answer(int code, String words) {
    answer(new Reply(code, words));
  }
}
