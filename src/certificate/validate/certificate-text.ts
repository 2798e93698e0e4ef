import { certificateConfig } from "./certificate-config.ts";
import type { Certificate } from "../invariant/certificate-module.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { assemble } from "../../frontend/config/assemble.ts";
import {
  type Model,
  type ModelRequest,
  overridesOf,
  type WrittenExpressions,
  writtenExpressions,
} from "../../frontend/model/index.ts";

/** A certificate as text, and where it belongs. */
export interface CertificateText {
  readonly certificate: Certificate;
  readonly config: string;
  /** The posed problem, which the module and its configuration must pose too. */
  readonly problem: Problem;
  /** What the spec was read from, with the path of its root module: the certificate is read as if it lay beside it. It
   *  also has what the configuration cannot say. */
  readonly request: ModelRequest;
}

/** The certificate of a model with all that it takes to read it as a spec. */
export function certificateText(certificate: Certificate, problem: Problem, model: Model): CertificateText {
  const written = writtenExpressions(model);
  return {
    certificate,
    problem,
    config: textOfConfig(certificate, problem, model, written),
    request: requestFor(certificate, model, written),
  };
}

/** The configuration of a certificate, which names the expressions of the request as the certificate does. */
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

/** The request of the model, as the certificate names its expressions, and with the certificate's invariant among those
 *  that replace the configuration's. */
function requestFor(certificate: Certificate, { request, files }: Model, { nameOf }: WrittenExpressions): ModelRequest {
  const { invariants } = request;
  const { constants: _, ...others } = request; // the certificate's configuration has them
  return {
    ...withNames(others, nameOf),
    spec: files.spec,
    invariants: invariants === undefined ? undefined : [certificate.invariant, ...invariants.map(nameOf)],
  };
}

/** Overrides with the names that expressions have in a module. */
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
