package io.setkeeper.glusterfs.volume;

/**
 * The number of copies that a volume gets.
 *
 * <p>MongoDB replicates by itself. Three copies below each of three members are nine, and one lost
 * machine then stops all members at once. Kubernetes asks for {@code replicate:3} if the
 * StorageClass has no {@code volumetype}, so this counts as no wish.
 */
public final class Copies {
  private static final int SENT_WITHOUT_WISH = 3;

  private Copies() {}

  /**
   * Reads what the request says about durability.
   *
   * @param type {@code replicate}, {@code none}, {@code disperse}, or empty
   * @param number for {@code replicate}; 0 if it is not given
   * @param otherwise the number for a class that has no wish
   * @throws IllegalArgumentException if the type is not supported
   */
  public static int of(String type, int number, int otherwise) {
    return switch (type) {
      case "" -> otherwise;
      case "none" -> 1;
      case "replicate" -> number == 0 || number == SENT_WITHOUT_WISH ? otherwise : number;
      case "disperse" ->
          throw new IllegalArgumentException(
              "volumetype disperse is not supported, because it is too slow for databases: remove"
                  + " it from the StorageClass, or use replicate:2");
      default ->
          throw new IllegalArgumentException(
              "There is no volumetype '%s': remove it from the StorageClass".formatted(type));
    };
  }
}
