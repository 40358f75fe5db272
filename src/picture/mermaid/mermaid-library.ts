import type { InitializeConfig, Mermaid } from '@mermaid-js/mermaid-base';

/** The largest text that Mermaid reads or draws for Quorate. The text cannot raise these limits. */
export const mermaidLimits = { characters: 200_000, edges: 2_000 } as const;

/** Returns a new instance of Mermaid for flowcharts. The code is loaded on first use. */
export async function loadMermaid(config: InitializeConfig = {}): Promise<Mermaid> {
  const [{ createMermaid }, { flowchart }] = await Promise.all([
    import('@mermaid-js/mermaid-base'),
    import('@mermaid-js/diagram-flowchart'),
  ]);
  const mermaid = createMermaid();
  mermaid.initialize({
    ...config,
    limits: { maxSourceLength: mermaidLimits.characters, maxEdges: mermaidLimits.edges },
  });
  await mermaid.registerPlugins([flowchart]);
  return mermaid;
}
