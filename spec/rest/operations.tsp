using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Operations", #{ description: "Health checks and metrics for operators. No token required." })
namespace Diminuendo;

/** Result of the liveness probe. */
model Health {
  status: "ok";
}

/** Result of checking a dependency of the gateway. */
model DependencyCheck {
  /** Name of the dependency, for example `storage`. */
  name: string;

  /** `failed` if the check reported an error or took longer than 2 seconds. */
  status: "ok" | "failed";

  /** Duration of the check in milliseconds. */
  latencyMs: float64;

  /** If true, the gateway is not ready without this dependency. */
  required: boolean;

  /** Cause of the failure, if an operator can fix it: the addresses that were tried and how each of them responded. */
  reason?: ErrorMessage;
}

/** Result of the readiness probe. */
model Readiness {
  /** `failed` if a required dependency is unavailable. */
  status: "ok" | "failed";

  /** Results for the individual dependencies. */
  checks: DependencyCheck[];
}

@route("")
@tag("Operations")
@useAuth(NoAuth)
interface Operations {
  /** Liveness probe. Does not check dependencies. */
  @get
  @route("/health")
  @ignoresUnknown("query")
  health(): Health;

  /**
   * Readiness probe. Reports the status and latency of each dependency. The HTTP status is 503 if a required dependency is
   * unavailable.
   */
  @get
  @route("/ready")
  @ignoresUnknown("query")
  ready(): Readiness | {
    @statusCode _: 503;

    @body body: Readiness;
  };

  /** Returns metrics in the Prometheus text format. */
  @summary("Returns metrics")
  @get
  @route("/metrics")
  @ignoresUnknown("query")
  metrics(): Stream<"text/plain">;

  /** Returns the OpenAPI document of this API. */
  @get
  @route("/api/v1/openapi.json")
  @ignoresUnknown("query")
  openapi(): {
    @body body: Record<unknown>;
  };
}
