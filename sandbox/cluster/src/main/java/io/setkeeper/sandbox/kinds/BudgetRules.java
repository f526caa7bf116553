package io.setkeeper.sandbox.kinds;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.sandbox.store.Causes;
import io.setkeeper.sandbox.store.Rules;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The rules for PodDisruptionBudgets. A mistyped budget would let all pods go, or none. */
final class BudgetRules implements Rules {
  private static final List<String> LIMITS = List.of("minAvailable", "maxUnavailable");
  private static final List<String> OPERATORS = List.of("In", "NotIn", "Exists", "DoesNotExist");
  private static final List<String> POLICIES = List.of("AlwaysAllow", "IfHealthyBudget");

  @Override
  public void validate(ObjectNode budget, Causes causes) {
    JsonNode spec = Json.at(budget, "spec");
    List<String> given = LIMITS.stream().filter(spec::hasNonNull).toList();
    if (given.size() > 1) {
      causes.forbidden("spec", "minAvailable and maxUnavailable cannot be both set");
    }
    for (String field : given) {
      JsonNode limit = spec.path(field);
      if (!limit.asString("").matches(limit.isNumber() ? "\\d{1,9}" : "0*(100|\\d{1,2})%")) {
        causes.invalid(
            "spec." + field,
            limit,
            "must be a number from 0 on, without quotes, or a percentage up to 100%");
      }
    }
    List<ObjectNode> expressions = Fields.objects(spec, "selector", "matchExpressions");
    for (int i = 0; i < expressions.size(); i++) {
      expression(expressions.get(i), "spec.selector.matchExpressions[" + i + "]", causes);
    }
    String policy = Json.text(spec, "unhealthyPodEvictionPolicy");
    if (!policy.isEmpty() && !POLICIES.contains(policy)) {
      causes.notSupported("spec.unhealthyPodEvictionPolicy", policy, POLICIES);
    }
  }

  private static void expression(JsonNode expression, String at, Causes causes) {
    if (Json.text(expression, "key").isEmpty()) {
      causes.required(at + ".key", "");
    }
    String operator = Json.text(expression, "operator");
    boolean compares = operator.equals("In") || operator.equals("NotIn");
    boolean hasValues = !expression.path("values").isEmpty();
    if (!OPERATORS.contains(operator)) {
      causes.notSupported(at + ".operator", operator, OPERATORS);
    } else if (compares && !hasValues) {
      causes.required(at + ".values", "the operator " + operator + " needs values");
    } else if (!compares && hasValues) {
      causes.forbidden(at + ".values", "the operator " + operator + " takes no values");
    }
  }
}
