package io.setkeeper.image;

import com.google.cloud.tools.jib.api.Credential;
import com.google.cloud.tools.jib.api.DescriptorDigest;
import com.google.cloud.tools.jib.api.ImageReference;
import com.google.cloud.tools.jib.api.RegistryException;
import com.google.cloud.tools.jib.blob.BlobDescriptor;
import com.google.cloud.tools.jib.blob.Blobs;
import com.google.cloud.tools.jib.event.EventHandlers;
import com.google.cloud.tools.jib.hash.Digests;
import com.google.cloud.tools.jib.http.FailoverHttpClient;
import com.google.cloud.tools.jib.http.ResponseException;
import com.google.cloud.tools.jib.image.json.ManifestTemplate;
import com.google.cloud.tools.jib.image.json.OciIndexTemplate;
import com.google.cloud.tools.jib.image.json.OciManifestTemplate;
import com.google.cloud.tools.jib.json.JsonTemplateMapper;
import com.google.cloud.tools.jib.registry.ManifestAndDigest;
import com.google.cloud.tools.jib.registry.RegistryClient;
import java.io.IOException;
import java.security.DigestException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The repository of one program in a registry. Its tag names an index, which has an image for each
 * platform. A node of another platform then says so, and does not start a program that it can't
 * execute.
 */
record Repository(ImageReference name, RegistryClient client) {
  private static final JsonMapper JSON = new JsonMapper();

  /** Logs in. */
  static Repository open(
      ImageReference name, Optional<Credential> credentials, FailoverHttpClient http)
      throws IOException, RegistryException {
    RegistryClient.Factory factory =
        RegistryClient.factory(EventHandlers.NONE, name.getRegistry(), name.getRepository(), http)
            .setUserAgent("setkeeper");
    credentials.ifPresent(factory::setCredential);
    RegistryClient client = factory.newRegistryClient();
    if (!client.doPushBearerAuth()
        && credentials.filter(it -> !it.isOAuth2RefreshToken()).isPresent()) {
      client.configureBasicAuth();
    }
    return new Repository(name, client);
  }

  /** What the tag names now; empty if there is no such tag. */
  Optional<ManifestTemplate> tagged() throws IOException, RegistryException {
    try {
      return client.checkManifest(name.getQualifier()).map(ManifestAndDigest::getManifest);
    } catch (RegistryException e) {
      // Some registries answer so until the first push has created the repository.
      if (e.getCause() instanceof ResponseException answer && answer.getStatusCode() == 404) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** The descriptors in an index. */
  static List<JsonNode> images(OciIndexTemplate index) throws IOException {
    return JSON.readTree(JsonTemplateMapper.toUtf8String(index))
        .path("manifests")
        .valueStream()
        .toList();
  }

  /**
   * Uploads an image under its digest, without the blobs that the repository has.
   *
   * @return its descriptor for an index
   */
  JsonNode upload(Unpacked image) throws IOException, RegistryException {
    for (JsonNode part : image.parts().toList()) {
      DescriptorDigest digest = digest(part);
      if (client.checkBlob(digest).isEmpty()) {
        client.pushBlob(digest, Blobs.from(image.blob(part)), null, _ -> {});
      }
    }
    OciManifestTemplate manifest =
        JsonTemplateMapper.readJsonFromFile(image.manifest(), OciManifestTemplate.class);
    BlobDescriptor sent = Digests.computeDigest(manifest);
    client.pushManifest(manifest, sent.getDigest().toString());
    ObjectNode descriptor = JSON.createObjectNode();
    descriptor
        .put("mediaType", manifest.getManifestMediaType())
        .put("digest", sent.getDigest().toString())
        .put("size", sent.getSize());
    descriptor.putObject("platform").put("architecture", image.architecture()).put("os", "linux");
    return descriptor;
  }

  /**
   * Moves the tag to an index of images that are uploaded.
   *
   * @return the index's digest
   */
  String tag(Collection<JsonNode> images) throws IOException, RegistryException {
    ObjectNode index = JSON.createObjectNode();
    index.putArray("manifests").addAll(images);
    return client
        .pushManifest(
            JsonTemplateMapper.readJson(index.toString(), OciIndexTemplate.class),
            name.getQualifier())
        .toString();
  }

  private static DescriptorDigest digest(JsonNode descriptor) throws IOException {
    try {
      return DescriptorDigest.fromDigest(descriptor.path("digest").asString());
    } catch (DigestException e) {
      throw new IOException(e);
    }
  }
}
