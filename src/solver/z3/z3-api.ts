import { invariant } from "../../base/invariant.ts";
import type { Brand } from "../../base/brand.ts";
import { cacheEntries, type FunctionTable } from "./cache-entries.ts";

/** A compiled module, opaque to us; it can be posted to workers. */
export type WasmModule = Brand<object, "WasmModule">;

/** The part of the global `WebAssembly` that we use; the types of Node and of ES2024 leave it out. */
declare const WebAssembly: {
  compile(bytes: Uint8Array): Promise<WasmModule>;
  instantiate(module: WasmModule, imports: unknown): Promise<{ exports: { __indirect_function_table: FunctionTable } }>;
};

export const compileWasm = (bytes: Uint8Array): Promise<WasmModule> => WebAssembly.compile(bytes);

/** The functions of Z3's C interface that we call, as the Emscripten module exports them. All arguments and results are
 *  pointers or numbers. */
export interface Z3Module {
  readonly HEAPU32: Uint32Array;
  ccall(name: string, result: "number" | null, types: readonly string[], args: readonly (number | string)[]): number;
  UTF8ToString(pointer: number): string;
  _malloc(bytes: number): number;
  _free(pointer: number): void;
  _set_noop_error_handler(context: number): void;
  _Z3_mk_config(): number;
  _Z3_del_config(config: number): void;
  _Z3_mk_context_rc(config: number): number;
  _Z3_del_context(c: number): void;
  _Z3_eval_smtlib2_string(c: number, script: number): number;
  _Z3_get_error_code(c: number): number;
  _Z3_get_error_msg(c: number, code: number): number;
  _Z3_inc_ref(c: number, ast: number): void;
  _Z3_mk_bool_sort(c: number): number;
  _Z3_mk_int_sort(c: number): number;
  _Z3_mk_uninterpreted_sort(c: number, symbol: number): number;
  _Z3_mk_enumeration_sort(c: number, symbol: number, n: number, names: number, made: number, tests: number): number;
  _Z3_mk_int_symbol(c: number, n: number): number;
  _Z3_mk_true(c: number): number;
  _Z3_mk_func_decl(c: number, symbol: number, arity: number, domain: number, range: number): number;
  _Z3_mk_app(c: number, decl: number, count: number, args: number): number;
  _Z3_mk_not(c: number, a: number): number;
  _Z3_mk_and(c: number, count: number, args: number): number;
  _Z3_mk_xor(c: number, a: number, b: number): number;
  _Z3_mk_ite(c: number, condition: number, a: number, b: number): number;
  _Z3_mk_implies(c: number, a: number, b: number): number;
  _Z3_mk_le(c: number, a: number, b: number): number;
  _Z3_mk_eq(c: number, a: number, b: number): number;
  _Z3_mk_add(c: number, count: number, args: number): number;
  _Z3_mk_mul(c: number, count: number, args: number): number;
  _Z3_mk_div(c: number, a: number, b: number): number;
  _Z3_mk_mod(c: number, a: number, b: number): number;
  _Z3_mk_simple_solver(c: number): number;
  _Z3_mk_solver_for_logic(c: number, logic: number): number;
  _Z3_solver_inc_ref(c: number, solver: number): void;
  _Z3_solver_dec_ref(c: number, solver: number): void;
  _Z3_solver_assert(c: number, solver: number, ast: number): void;
  _Z3_solver_check_assumptions(c: number, solver: number, count: number, assumptions: number): number;
  _Z3_solver_set_params(c: number, solver: number, params: number): void;
  _Z3_solver_get_model(c: number, solver: number): number;
  _Z3_solver_get_unsat_core(c: number, solver: number): number;
  _Z3_solver_get_reason_unknown(c: number, solver: number): number;
  _Z3_solver_get_statistics(c: number, solver: number): number;
  _Z3_stats_inc_ref(c: number, stats: number): void;
  _Z3_stats_dec_ref(c: number, stats: number): void;
  _Z3_stats_size(c: number, stats: number): number;
  _Z3_stats_get_key(c: number, stats: number, i: number): number;
  _Z3_stats_is_uint(c: number, stats: number, i: number): number;
  _Z3_stats_get_uint_value(c: number, stats: number, i: number): number;
  _Z3_stats_get_double_value(c: number, stats: number, i: number): number;
  _Z3_mk_params(c: number): number;
  _Z3_params_inc_ref(c: number, params: number): void;
  _Z3_params_dec_ref(c: number, params: number): void;
  _Z3_params_set_uint(c: number, params: number, symbol: number, value: number): void;
  _Z3_model_inc_ref(c: number, model: number): void;
  _Z3_model_dec_ref(c: number, model: number): void;
  _Z3_model_get_const_interp(c: number, model: number, decl: number): number;
  _Z3_model_eval(c: number, model: number, ast: number, completes: number, result: number): number;
  _Z3_get_bool_value(c: number, ast: number): number;
  _Z3_ast_vector_inc_ref(c: number, vector: number): void;
  _Z3_ast_vector_dec_ref(c: number, vector: number): void;
  _Z3_ast_vector_size(c: number, vector: number): number;
  _Z3_ast_vector_get(c: number, vector: number, i: number): number;
  _Z3_get_numeral_string(c: number, ast: number): number;
}

/** Beyond this size a WebAssembly memory of 2 GiB is about to end. */
export const defaultMegabytes = 1800;

/** Runs one more instance of the compiled module in this thread. `start`: what z3-built.js exports. What Z3 prints to its
 *  error output goes to `onPrint`. */
export async function startZ3(
  start: unknown,
  module: WasmModule,
  megabytes: number,
  onPrint: (text: string) => void,
): Promise<Z3Module> {
  invariant(typeof start === "function", "z3-solver exports the start of its module");
  const started: unknown = await start({
    print: onPrint,
    printErr: onPrint,
    instantiateWasm: (imports: unknown, ready: (instance: unknown, module: WasmModule) => void) => {
      // Later, not now: the module's own variables are set only after this function has returned.
      void WebAssembly.instantiate(module, imports).then((instance) => {
        cacheEntries(instance.exports.__indirect_function_table);
        ready(instance, module);
      });
      return {};
    },
  });
  const z3 = started as Z3Module; // the package types its module as `any`
  z3.ccall("Z3_global_param_set", null, ["string", "string"], ["memory_max_size", String(megabytes)]);
  return z3;
}

/** Returns the output of an SMT-LIB script. It goes on the heap: `ccall` would copy it to a stack of 20 MB. */
export function runScript(z3: Z3Module, script: string): string {
  const bytes = new TextEncoder().encode(`${script}\0`);
  const context = createContext(z3);
  const pointer = z3._malloc(bytes.length) >>> 0;
  if (pointer === 0) throw new Error("out of memory");
  new Uint8Array(z3.HEAPU32.buffer).set(bytes, pointer);
  const output = z3.UTF8ToString(z3._Z3_eval_smtlib2_string(context, pointer));
  z3._free(pointer);
  z3._Z3_del_context(context);
  return output;
}

/** Returns a reference-counted context. It reports errors only by `Z3_get_error_code`, and only until the next call. */
export function createContext(z3: Z3Module): number {
  const config = z3._Z3_mk_config();
  const context = z3._Z3_mk_context_rc(config);
  z3._Z3_del_config(config);
  if (context === 0) throw new Error("out of memory");
  z3._set_noop_error_handler(context);
  return context;
}

/** A Z3 symbol of this text. */
export function symbol(z3: Z3Module, context: number, text: string): number {
  return z3.ccall("Z3_mk_string_symbol", "number", ["number", "string"], [context, text]);
}
