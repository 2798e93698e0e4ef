// Tokenizes text with the extension's TextMate grammars.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import oniguruma from "vscode-oniguruma";
import textmate from "vscode-textmate";
import { config, type Grammar, tla } from "../../editors/vscode/grammars.ts";

const { loadWASM, OnigScanner, OnigString } = oniguruma;
const require = createRequire(import.meta.url);

async function load(grammar: Grammar): Promise<textmate.IGrammar> {
  const registry = new textmate.Registry({
    onigLib: Promise.resolve({
      createOnigScanner: (patterns) => new OnigScanner(patterns),
      createOnigString: (text) => new OnigString(text),
    }),
    loadGrammar: async () => textmate.parseRawGrammar(JSON.stringify(grammar), "grammar.json"),
  });
  const loaded = await registry.loadGrammar(grammar.scopeName);
  if (loaded === null) throw new Error(`${grammar.name} has no grammar`);
  return loaded;
}

await loadWASM(readFileSync(require.resolve("vscode-oniguruma/release/onig.wasm")));
const grammars = { tla: await load(tla), config: await load(config) };

/** A token and its innermost scope; "" if it has only the scope of the file. */
export interface Coloured {
  readonly start: number; // offset in the whole text
  readonly text: string;
  readonly scope: string;
}

/** Colours a text as an editor does, line by line. */
export function colours(language: keyof typeof grammars, text: string): readonly Coloured[] {
  let state = textmate.INITIAL;
  let offset = 0;
  return text.split("\n").flatMap((line) => {
    const { tokens, ruleStack } = grammars[language].tokenizeLine(line, state);
    const start = offset;
    state = ruleStack;
    offset += line.length + 1;
    return tokens.map(({ startIndex, endIndex, scopes }) => ({
      start: start + startIndex,
      text: line.slice(startIndex, endIndex),
      scope: scopes.length > 1 ? (scopes.at(-1) ?? "") : "",
    }));
  });
}
