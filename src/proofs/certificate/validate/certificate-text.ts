import { certificateConfig } from "./certificate-config.ts";
import type { Certificate } from "../invariant/certificate-module.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import { assemble } from "../../../frontend/config/assemble.ts";
import {
  type Model,
  type ModelRequest,
  overridesOf,
  type WrittenExpressions,
  writtenExpressions,
} from "../../../frontend/model/index.ts";

/** A certificate with everything that is needed to read it as a spec. */
export interface CertificateText {
  readonly certificate: Certificate;
  readonly config: string;
  /** The posed problem, which the module and its configuration must pose too. */
  readonly problem: Problem;
  /**
   * The spec's request, with the path of its root module. The certificate is read as if it were next to that module.
   * The request also carries the settings that a configuration cannot express.
   */
  readonly request: ModelRequest;
}

/** Prepares a model's certificate for being read as a spec. */
export function certificateText(certificate: Certificate, problem: Problem, model: Model): CertificateText {
  const written = writtenExpressions(model);
  return {
    certificate,
    problem,
    config: textOfConfig(certificate, problem, model, written),
    request: requestFor(certificate, model, written),
  };
}

/**
 * Returns the configuration of a certificate. It refers to the request's expressions by their names in the certificate.
 */
function textOfConfig(
  certificate: Certificate,
  problem: Problem,
  { lowered, request, config: original }: Model,
  { config, nameOf }: WrittenExpressions,
): string {
  const specification = lowered && assemble(lowered, original, overridesOf(request)).specification;
  const customary = specification === null ? ["INIT Init", "NEXT Next"] : [`SPECIFICATION ${specification}`];
  const { invariants, ...others } = overridesOf(request);
  // a request may name actions too, which INVARIANTS cannot
  const stateInvariants = invariants?.filter((name) =>
    checksOf(problem, "required", "state").some((p) => p.name === name),
  );
  const overrides = stateInvariants === undefined ? others : { ...others, invariants: stateInvariants };
  return certificateConfig(certificate, config, withNames(overrides, nameOf), customary);
}

/**
 * Returns the model's request with its expressions replaced by their names in the certificate. If the request overrides
 * the invariants, the certificate's invariant is added to them.
 */
function requestFor(certificate: Certificate, { request, files }: Model, { nameOf }: WrittenExpressions): ModelRequest {
  const { invariants } = request;
  const { constants: _, constraints: __, ...others } = request; // the certificate's configuration has them
  return {
    ...withNames(others, nameOf),
    spec: files.spec,
    invariants: invariants === undefined ? undefined : [certificate.invariant, ...invariants.map(nameOf)],
  };
}

/** Replaces the expressions in overrides by their names in the module. */
function withNames<T extends Pick<ModelRequest, "init" | "next" | "invariants" | "properties" | "constantInit">>(
  overrides: T,
  nameOf: WrittenExpressions["nameOf"],
): T {
  const { init, next, invariants, properties, constantInit } = overrides;
  return {
    ...overrides,
    ...(init === undefined ? {} : { init: nameOf(init) }),
    ...(next === undefined ? {} : { next: nameOf(next) }),
    ...(invariants === undefined ? {} : { invariants: invariants.map(nameOf) }),
    ...(properties === undefined ? {} : { properties: properties.map(nameOf) }),
    ...(constantInit === undefined ? {} : { constantInit: nameOf(constantInit) }),
  };
}
