package io.setkeeper.standin.command;

import static io.setkeeper.standin.Shell.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import de.bwaldvogel.mongo.exception.MongoServerError;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A feature that the stand-in lacks never seems to work. */
class UnsupportedTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          find          | collation: {locale: 'de'}                         | collations
          find          | tailable: true                                    | tailable cursors
          create        | capped: true                                      | collections with 'capped'
          create        | validator: {a: 1}                                 | collections with 'validator'
          createindexes | indexes: [{key: {at: 1}, expireAfterSeconds: 60}] | indexes with 'expireAfterSeconds'
          createindexes | indexes: [{key: {a: 1}}, {key: {b: 'text'}}]      | indexes of the kind 'text'
          createindexes | indexes: [{key: {'a.$**': 1}}]                    | wildcard indexes
          aggregate     | pipeline: [{$changeStream: {}}]                   | the stage $changeStream
          aggregate     | pipeline: [{$match: {}}, {$out: 'd'}]             | the stage $out
          """)
  void aMissingFeatureIsRefusedWithTheRemedy(String command, String options, String feature) {
    assertThatThrownBy(() -> Unsupported.check(command, json(options)))
        .isInstanceOfSatisfying(MongoServerError.class, e -> assertThat(e.getCode()).isEqualTo(115))
        .hasMessageEndingWith("does not support %s; run the set with a real mongod", feature);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          find          | collation: {locale: 'simple'}, tailable: false
          create        | capped: false
          createindexes | indexes: [{key: {a: 1, b: -1}, unique: true}]
          aggregate     | pipeline: [{$match: {}}]
          """)
  void optionsThatNeedNoMissingFeaturePass(String command, String options) {
    assertThatCode(() -> Unsupported.check(command, json(options))).doesNotThrowAnyException();
  }
}
