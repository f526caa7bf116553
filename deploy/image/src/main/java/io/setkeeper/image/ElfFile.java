package io.setkeeper.image;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What the headers of a program or library for a 64-bit Linux say. elf(5) describes them.
 *
 * @param loader the path of the program that loads it; empty for a static program
 * @param libraries the names of the libraries that it needs itself
 */
record ElfFile(String architecture, Optional<String> loader, List<String> libraries) {
  private static final int PT_LOAD = 1;
  private static final int PT_DYNAMIC = 2;
  private static final int PT_INTERP = 3;
  private static final int DT_NEEDED = 1;
  private static final int DT_STRTAB = 5;
  private static final int EM_X86_64 = 62;
  private static final int EM_AARCH64 = 183;

  private record Segment(int type, long offset, long address, long size) {}

  /**
   * Reads a file.
   *
   * @throws Unbuildable it is for neither amd64 nor arm64
   */
  static ElfFile read(Path file) throws IOException {
    ByteBuffer bytes = bytes(file);
    String architecture =
        switch (MachineBase.isElf(file) ? bytes.getShort(0x12) : 0) {
          case EM_X86_64 -> "amd64";
          case EM_AARCH64 -> "arm64";
          default -> throw new Unbuildable(file + " is not a Linux binary for amd64 or arm64");
        };
    List<Segment> segments = segments(bytes);
    return new ElfFile(
        architecture,
        first(segments, PT_INTERP).map(segment -> text(bytes, segment.offset())),
        first(segments, PT_DYNAMIC)
            .map(dynamic -> libraries(bytes, dynamic, segments))
            .orElse(List.of()));
  }

  /**
   * Lets a program name another loader.
   *
   * @throws Unbuildable the path is longer than the present one
   */
  static void setLoader(Path program, String path) throws IOException {
    Segment loader =
        first(segments(bytes(program)), PT_INTERP)
            .filter(segment -> segment.size() > path.length())
            .orElseThrow(
                () -> new Unbuildable("%s has no room for the loader %s".formatted(program, path)));
    byte[] padded = Arrays.copyOf(path.getBytes(StandardCharsets.US_ASCII), (int) loader.size());
    try (FileChannel file = FileChannel.open(program, StandardOpenOption.WRITE)) {
      file.write(ByteBuffer.wrap(padded), loader.offset());
    }
  }

  private static ByteBuffer bytes(Path file) throws IOException {
    return ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static List<Segment> segments(ByteBuffer bytes) {
    return IntStream.range(0, bytes.getShort(0x38))
        .map(index -> (int) bytes.getLong(0x20) + index * bytes.getShort(0x36))
        .mapToObj(at ->
            new Segment(
                bytes.getInt(at),
                bytes.getLong(at + 8),
                bytes.getLong(at + 16),
                bytes.getLong(at + 32)))
        .toList();
  }

  private static Optional<Segment> first(List<Segment> segments, int type) {
    return segments.stream().filter(segment -> segment.type() == type).findFirst();
  }

  private static List<String> libraries(ByteBuffer bytes, Segment dynamic, List<Segment> all) {
    return values(bytes, dynamic, DT_NEEDED).stream()
        .map(name -> values(bytes, dynamic, DT_STRTAB).getFirst() + name)
        .map(address -> text(bytes, offset(address, all)))
        .toList();
  }

  /** The values of a tag in the dynamic section, which is a list of pairs up to the tag 0. */
  private static List<Long> values(ByteBuffer bytes, Segment dynamic, int tag) {
    List<Long> values = new ArrayList<>();
    for (int at = (int) dynamic.offset(); bytes.getLong(at) != 0; at += 16) {
      if (bytes.getLong(at) == tag) {
        values.add(bytes.getLong(at + 8));
      }
    }
    return values;
  }

  private static long offset(long address, List<Segment> segments) {
    return segments.stream()
        .filter(it -> it.type() == PT_LOAD)
        .filter(it -> it.address() <= address && address < it.address() + it.size())
        .mapToLong(it -> address - it.address() + it.offset())
        .findFirst()
        .orElseThrow();
  }

  private static String text(ByteBuffer bytes, long offset) {
    StringBuilder text = new StringBuilder();
    for (int at = (int) offset; bytes.get(at) != 0; at++) {
      text.append((char) bytes.get(at));
    }
    return text.toString();
  }
}
