package io.setkeeper.testkit;

/** The decisions from which {@link Any} builds an input. */
sealed interface Choices permits AllChoices, SeededChoices {
  /** Chooses a number between two bounds, which are inclusive. */
  int number(int min, int max);

  /** Chooses among that many alternatives, and favors none. */
  int index(int size);

  /** Chooses a seed for another generator of random numbers. */
  long seed();
}
