package io.setkeeper.core.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExternalAccessTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Shop-{Ordinal}.DB.example.org       | 12 | shop-12.db.example.org:27017 | *.db.example.org
          db.example.org:{30000 + ordinal}    | 12 | db.example.org:30012         | db.example.org
          db{ordinal+1}.corp:443              | 0  | db1.corp:443                 | db1.corp db2.corp
          db.{ordinal}.example.org            | 1  | db.1.example.org:27017       | db.0.example.org db.1.example.org
          office=a.org, b.org:2;vpn=c.org:1,  | 1  | b.org:2                      | a.org b.org c.org
          """)
  void aPatternGivesAddressesAndTheNamesForACertificate(
      String text, int ordinal, String address, String names) {
    ExternalAccess access = ExternalAccess.parse(text);
    assertThat(access.pattern().orElseThrow().address(ordinal)).contains(HostPort.parse(address));
    assertThat(String.join(" ", access.certificateNames(0, 2))).isEqualTo(names);
    assertThat(ExternalAccess.parse(access.toString())).isEqualTo(access);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.org,b.org", "a.org,b.org,,d.org", "a.org:{65534+ordinal}"})
  void aPodMayHaveNoAddress(String text) {
    assertThat(AddressPattern.parse(text).address(2)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ' '                                | it is empty
          office=                            | it has no address
          db.example.org:27017               | has no {ordinal}
          db-{index}.example.org             | unknown placeholder
          mongodb://db-{ordinal}.org/?tls=1  | more than a host and a port
          10.0.0.{ordinal}                   | IP address
          [fd00::1]:{30000+ordinal}          | IP address
          db_{ordinal}.example.org           | no valid DNS name
          db-{ordinal}.example.org.          | no valid DNS name
          db.example.org:3000{ordinal}       | a sum such as
          db-{ordinal}.example.org:70000     | no valid port
          a.org,a.org:27017                  | an address twice
          a-{ordinal}.org,b-{ordinal}.org    | mixes a list and a pattern
          a-{ordinal}.org;b-{ordinal}.org    | its own name
          a=a-{ordinal}.org;a=none           | its own name
          __default=a-{ordinal}.org          | the name of a horizon
          """)
  void aMistakeIsNamed(String text, String message) {
    assertThatThrownBy(() -> ExternalAccess.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          db-{ordinal}.example.org      | db-12.example.org | 12
          db{ordinal}0.example.org      | db10.example.org  | 1
          db-{ordinal}.example.org      | db-1.example.com  | -1
          192.0.2.7:{30000+ordinal}     | 192.0.2.7:30002   | 2
          192.0.2.7:{30000+ordinal}     | 192.0.2.7:27017   | -1
              192.0.2.7:{30000+ordinal}     | 192.0.2.7:50505   | -1
          192.0.2.{10+ordinal}          | 192.0.2.11        | 1
          a.example.org,,c.example.org  | c.example.org     | 2
          """)
  void aRoutableNameLeadsBackToItsOrdinal(String pattern, String host, int ordinal) {
    assertThat(
            AddressPattern.parseMemberNames(pattern).ordinalOf(HostPort.parse(host), 0).orElse(-1))
        .isEqualTo(ordinal);
  }
}
