// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Authority of the caller above tenants.
 * @param isOperator Whether the caller can use the endpoints for operators.
 */
public record OperatorStatus(
    boolean isOperator) {}
