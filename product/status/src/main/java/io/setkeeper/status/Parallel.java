package io.setkeeper.status;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** Readings that run at the same time. */
public final class Parallel {
  /** The reading of a set opens a port-forward to each of its members. */
  private static final int AT_ONCE = 16;

  private Parallel() {}

  /** The results in the order of the items. It waits for all, and throws the first failure. */
  public static <T, R> List<R> map(List<T> items, Function<T, R> read) {
    try (ExecutorService threads =
        Executors.newFixedThreadPool(AT_ONCE, Thread.ofVirtual().factory())) {
      List<CompletableFuture<R>> begun =
          items.stream()
              .map(it -> CompletableFuture.supplyAsync(() -> read.apply(it), threads))
              .toList();
      return begun.stream().map(Parallel::result).toList();
    }
  }

  /** Combines two readings. */
  public static <A, B, R> R both(Supplier<A> one, Supplier<B> other, BiFunction<A, B, R> combine) {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      CompletableFuture<B> begun = CompletableFuture.supplyAsync(other, threads);
      return combine.apply(one.get(), result(begun));
    }
  }

  private static <R> R result(CompletableFuture<R> reading) {
    try {
      return reading.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
