package io.setkeeper.glusterfs.gluster;

import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** The XML that {@code gluster --xml} prints. Pure. */
record GlusterXml(Element root) {
  /** Parses an answer; returns empty for any other text. Entities and doctypes are refused. */
  static Optional<GlusterXml> parse(String text) {
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
      factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
      factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      factory.setExpandEntityReferences(false);
      DocumentBuilder builder = factory.newDocumentBuilder();
      builder.setErrorHandler(new DefaultHandler()); // the standard one prints every error
      Element root = builder.parse(new InputSource(new StringReader(text))).getDocumentElement();
      return root.getTagName().equals("cliOutput")
          ? Optional.of(new GlusterXml(root))
          : Optional.empty();
    } catch (SAXException notXml) {
      return Optional.empty();
    } catch (ParserConfigurationException | IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Why Gluster refused the request, or empty if it did not. */
  Optional<String> refusal() {
    if (text(root, "opRet").equals("0")) {
      return Optional.empty();
    }
    String reason = text(root, "opErrstr").strip().replaceAll("\\s*\n\\s*", ". ");
    return Optional.of(reason.isEmpty() ? "no reason given" : reason);
  }

  /** The machines in the answer to {@code pool list}. */
  List<Peer> peers() {
    return all(root, "peer").stream()
        .map(peer -> {
          String host = text(peer, "hostname");
          return new Peer(
              text(peer, "uuid"),
              host,
              text(peer, "connected").equals("1"),
              host.equals("localhost"));
        })
        .toList();
  }

  /** The volumes in the answer to {@code volume info}. */
  List<VolumeInfo> volumes() {
    return all(root, "volume").stream()
        .map(volume ->
            new VolumeInfo(
                text(volume, "name"),
                status(text(volume, "status")),
                all(volume, "brick").stream().map(GlusterXml::brick).toList(),
                options(volume)))
        .toList();
  }

  private static VolumeInfo.Status status(String number) {
    return switch (number) {
      case "0" -> VolumeInfo.Status.CREATED;
      case "1" -> VolumeInfo.Status.STARTED;
      default -> VolumeInfo.Status.STOPPED;
    };
  }

  private static Brick brick(Element brick) {
    String place = text(brick, "name");
    int colon = place.indexOf(":/");
    return new Brick(
        text(brick, "hostUuid"), place.substring(0, colon), place.substring(colon + 1));
  }

  private static Map<String, String> options(Element volume) {
    Map<String, String> options = new HashMap<>();
    all(volume, "option")
        .forEach(option -> options.put(text(option, "name"), text(option, "value")));
    return options;
  }

  /** The text of the first element with this name, or an empty text. */
  private static String text(Element parent, String name) {
    List<Element> found = all(parent, name);
    return found.isEmpty() ? "" : found.getFirst().getTextContent();
  }

  private static List<Element> all(Element parent, String name) {
    NodeList nodes = parent.getElementsByTagName(name);
    return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i)).toList();
  }
}
