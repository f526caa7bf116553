package io.setkeeper.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Any;
import io.setkeeper.testkit.Property;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.junit.jupiter.api.Test;

/** Tests that everything except hello and its replies passes unchanged. */
class PassThroughTest {
  private static final String INSIDE = "mongo-0:27017";
  private static final Map<String, String> PROXIES = Map.of(INSIDE, "127.0.0.1:27117");
  private static final int HELLO_ID = -1;

  @Test
  void requestsPassUnchanged() {
    Property.sample(
        300,
        any -> {
          List<byte[]> messages = messages(any);
          List<Integer> c = chunks(any);
          byte[] sent = joined(messages);

          assertThat(line(c).request(sent)).isEqualTo(sent);
        });
  }

  @Test
  void repliesToOtherRequestsPassUnchanged() {
    Property.sample(
        300,
        any -> {
          List<byte[]> messages = messages(any);
          List<Integer> c = chunks(any);
          Line line = line(c);
          line.request(hello());
          byte[] sent = joined(messages);

          assertThat(line.reply(sent)).isEqualTo(sent);
        });
  }

  @Test
  void aReplyToHelloIsFoundAmongOthers() {
    Property.sample(
        300,
        any -> {
          List<byte[]> before = messages(any);
          List<byte[]> after = messages(any);
          List<Integer> c = chunks(any);
          Line line = line(c);
          line.request(hello());
          byte[] reply = Wire.msg(1, HELLO_ID, 0, new BsonDocument("me", new BsonString(INSIDE)));
          byte[] rewritten =
              Wire.msg(1, HELLO_ID, 0, new BsonDocument("me", new BsonString("127.0.0.1:27117")));

          assertThat(line.reply(joined(before), reply, joined(after)))
              .isEqualTo(Wire.concat(joined(before), rewritten, joined(after)));
        });
  }

  @Test
  void aCutOffStreamIsPassedOnUpToTheCut() {
    Property.sample(
        300,
        any -> {
          List<byte[]> messages = messages(any);
          List<Integer> c = chunks(any);
          byte[] sent = joined(messages);
          byte[] cut = Arrays.copyOf(sent, any.number(0, sent.length));

          assertThat(line(c).request(cut)).isEqualTo(cut);
          assertThat(line(c).reply(cut)).isEqualTo(cut);
        });
  }

  @Test
  void aMalformedHelloAndItsReplyPassUnchanged() {
    Property.sample(
        500,
        any -> {
          byte[] noise = any.value(parts -> bytes(parts, 80));
          Line line = new Line(PROXIES);
          byte[] start = {0x10, 'h', 'e', 'l', 'l', 'o', 0, 1, 0, 0, 0};
          byte[] length = Wire.int32(4 + start.length + noise.length);
          byte[] hello = Wire.msg(HELLO_ID, 0, 0, Wire.concat(length, start, noise));
          byte[] reply = Wire.msg(1, HELLO_ID, 0, Wire.concat(length, start, noise));

          assertThat(line.request(hello)).isEqualTo(hello);
          assertThat(line.reply(reply)).isEqualTo(reply);
        });
  }

  private static List<byte[]> messages(Any any) {
    List<Function<Any, byte[]>> kinds =
        List.of(PassThroughTest::opMsg, PassThroughTest::anyMessage, PassThroughTest::largeMessage);
    return any.list(0, 6, each -> each.oneOf(kinds).apply(each));
  }

  private static List<Integer> chunks(Any any) {
    return any.list(1, 5, each -> each.number(1, 30_000));
  }

  /** A document that a careless rewriter would mistake for a hello reply. */
  private static byte[] opMsg(Any any) {
    List<String> names =
        List.of("hosts", "me", "primary", "compression", "hello", "cursor", "ismaster");
    BsonDocument document = new BsonDocument("find", new BsonInt32(1));
    for (String name : any.list(0, 5, each -> each.oneOf(names))) {
      document.put(name, new BsonArray(List.of(new BsonString(INSIDE))));
    }
    document.put("primary", new BsonString(INSIDE));
    return Wire.msg(id(any), id(any), any.oneOf(List.of(0, 1, 2, 3, 1 << 16)), document);
  }

  private static byte[] anyMessage(Any any) {
    int opCode = any.oneOf(List.of(0, 1, 2001, 2004, 2005, 2010, 2013, 77));
    return Wire.message(id(any), id(any), opCode, bytes(any, 200));
  }

  private static byte[] largeMessage(Any any) {
    byte[] body = new byte[any.number(16_000, 200_000)];
    Arrays.fill(body, anyByte(any));
    return Wire.message(id(any), id(any), 2013, body);
  }

  private static byte[] bytes(Any any, int longest) {
    byte[] bytes = new byte[any.number(0, longest)];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = anyByte(any);
    }
    return bytes;
  }

  private static byte anyByte(Any any) {
    return (byte) any.number(Byte.MIN_VALUE, Byte.MAX_VALUE);
  }

  /** A message id that never equals the hello's id. */
  private static int id(Any any) {
    return any.number(0, 5);
  }

  private static byte[] hello() {
    return Wire.msg(HELLO_ID, 0, 0, BsonDocument.parse("{hello: 1}"));
  }

  private static Line line(List<Integer> chunks) {
    return new Line(PROXIES, chunks);
  }

  private static byte[] joined(List<byte[]> messages) {
    return Wire.concat(messages.toArray(byte[][]::new));
  }
}
