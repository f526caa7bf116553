package io.setkeeper.server.mongod;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The names of MongoDB's archives that a machine asks for. */
class MachineTest {
  static final Machine DEBIAN = linux("ID=debian;VERSION_ID=\"12\"");

  static Machine linux(String osRelease) {
    return new Machine("Linux", "amd64", osRelease.replace(';', '\n'));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ID=ubuntu;ID_LIKE=debian;VERSION_ID="26.04"                  | ubuntu2604 ubuntu2404 ubuntu2204
          ID=ubuntu;ID_LIKE=debian;VERSION_ID="25.10"                  | ubuntu2404 ubuntu2204
          ID=ubuntu;ID_LIKE=debian;VERSION_ID="20.04"                  | ubuntu2004 ubuntu1804
          ID=linuxmint;ID_LIKE="ubuntu debian";UBUNTU_CODENAME=jammy   | ubuntu2204
          ID=pop;ID_LIKE="ubuntu debian";UBUNTU_CODENAME=unheard       | ubuntu2404
          VERSION_ID="12";ID=debian                                    | debian12 ubuntu2204 debian11
          ID=debian                                                    | debian13 ubuntu2404 debian12
          ID=kali;ID_LIKE=debian;VERSION_ID="2026.1"                   | debian12
          ID=fedora;VERSION_ID=57                                      | rhel93 rhel90 rhel10
          ID=fedora;VERSION_ID=35                                      | rhel8 rhel80
          ID="rocky";ID_LIKE="rhel centos fedora";VERSION_ID="10.1"    | rhel10 rhel93 rhel90
          ID="ol";ID_LIKE="fedora";VERSION_ID="8.9";PLATFORM_ID="platform:el8" | rhel8 rhel80 rhel82
          ID="amzn";ID_LIKE="fedora";VERSION_ID="2023"                 | amazon2023 amazon2
          ID="amzn";ID_LIKE="centos rhel fedora";VERSION_ID="2"        | amazon2
          ID="opensuse-leap";ID_LIKE="suse opensuse";VERSION_ID="15.6" | suse15
          ID=arch                                                      | ubuntu2204
          """)
  void aDistributionAsksForItsOwnArchiveAndThenForEarlierOnes(String osRelease, String names) {
    List<String> first =
        Stream.of(names.split(" ", -1))
            .map(name -> "/linux/mongodb-linux-x86_64-" + name + "-9.0.4.tgz")
            .toList();

    assertThat(linux(osRelease).archives("9.0.4")).startsWith(first.toArray(String[]::new));
  }

  @Test
  void armHasOneNameOnLinuxAndAnotherOnMacOs() {
    assertThat(new Machine("Linux", "aarch64", DEBIAN.osRelease()).archives("8.0.9"))
        .contains("/linux/mongodb-linux-aarch64-ubuntu2204-8.0.9.tgz");
    assertThat(new Machine("Mac OS X", "aarch64", "").archives("8.0.9"))
        .containsExactly(
            "/osx/mongodb-macos-arm64-8.0.9.tgz", "/osx/mongodb-macos-x86_64-8.0.9.tgz");
  }

  @Test
  void thereIsNoneWithoutGlibcOrForOtherSystems() {
    assertThat(linux("ID=alpine").archives("8.0.9")).isEmpty();
    assertThat(new Machine("FreeBSD", "amd64", "").archives("8.0.9")).isEmpty();
  }
}
