/** Generates what the built site contains about the rules, from the rules and their test tables. */
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { createServer, type Plugin } from 'vite';
import type { RuleFiles } from '../../src/help/rule-pages/files.ts';

const ROOT = path.resolve(import.meta.dirname, '../..');
const RULES = 'src/verdict/diagnostics/rules';

/**
 * Loads the test files without running them: `ruleTester` is replaced by a function that only
 * collects the tables.
 */
function collectTables(): Plugin {
  return {
    name: 'collect-tables',
    enforce: 'pre',
    resolveId(source) {
      if (source === 'vitest') return path.join(ROOT, 'src/testing/verdict/no-vitest.ts');
      if (source.endsWith('/testing/verdict/rule-tester.ts')) {
        return path.join(ROOT, 'src/testing/verdict/rule-cases.ts');
      }
      return null;
    },
  };
}

/** @returns `schema` is the path and text of the JSON Schema of a design. */
export async function generateFiles(): Promise<RuleFiles & { schema: readonly [string, string] }> {
  // Vite loads the source, because Node does not know `import.meta.glob`.
  const server = await createServer({
    root: ROOT,
    configFile: false,
    logLevel: 'error',
    plugins: [collectTables()],
    ssr: { noExternal: ['vitest'] },
    server: { middlewareMode: true, ws: false, watch: null },
    optimizeDeps: { noDiscovery: true },
  });
  try {
    const tests = readdirSync(path.join(ROOT, RULES), { recursive: true, encoding: 'utf8' })
      .map((file) => file.replaceAll('\\', '/'))
      .filter((file) => file.endsWith('.test.ts'))
      .sort();
    await server.ssrLoadModule('/src/testing/texts/load-texts.ts');
    for (const file of tests) await server.ssrLoadModule(`/${RULES}/${file}`);
    const { collectedRuleTests } = await server.ssrLoadModule('/src/testing/verdict/rule-cases.ts');
    const { rules } = await server.ssrLoadModule('/src/verdict/diagnostics/registry.ts');
    const { ruleHelpFiles } = await server.ssrLoadModule('/src/help/rule-pages/files.ts');
    const { jsonSchemaPath, topologyJsonSchemaText } = await server.ssrLoadModule(
      '/src/design/model/parsing/json-schema.ts',
    );
    return {
      ...ruleHelpFiles(collectedRuleTests(rules)),
      schema: [jsonSchemaPath, topologyJsonSchemaText()],
    };
  } finally {
    await server.close();
  }
}
