package io.setkeeper.sandbox.api;

import io.setkeeper.manifests.json.Json;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Access reviews. They always allow the request, because every valid token has full access. */
final class Reviews {
  private Reviews() {}

  static boolean isOne(List<String> path) {
    return path.size() == 4
        && path.get(1).equals(Discovery.AUTHORIZATION.group())
        && Discovery.REVIEWS.stream().anyMatch(review -> review.plural().equals(path.get(3)));
  }

  static ObjectNode answer(ObjectNode review) {
    Json.with(review, "metadata");
    Json.with(review, "status")
        .put("allowed", true)
        .put("reason", "in the sandbox, every token has full access");
    return review;
  }
}
