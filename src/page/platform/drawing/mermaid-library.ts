import { dropNonFlowchartDefaults } from '../../../import/mermaid/parse/flowchart-settings.ts';
import { flowchartLimits } from '../../../import/flowchart.ts';

export type Mermaid = typeof import('mermaid').default;
type Options = NonNullable<Parameters<Mermaid['initialize']>[0]>;

let loaded: Promise<Mermaid> | undefined;
let queue: Promise<unknown> = Promise.resolve();

/** Settings that neither a diagram nor a theme can override. */
const fixedOptions: Options = {
  startOnLoad: false,
  securityLevel: 'strict',
  maxTextSize: flowchartLimits.characters,
  maxEdges: flowchartLimits.edges,
  suppressErrorRendering: true,
  logLevel: 'fatal',
  // Labels as <text>: readable in every viewer, and drawable on a canvas without tainting it.
  htmlLabels: false,
  // The same text gives the same picture.
  deterministicIds: true,
  deterministicIDSeed: 'quorate',
  handDrawnSeed: 1,
};

/**
 * Loads Mermaid on first use and runs `use` with the given options. Mermaid's settings are global,
 * so calls run one after the other.
 */
export async function withMermaid<T>(
  options: Options,
  use: (mermaid: Mermaid) => Promise<T>,
): Promise<T> {
  const turn = queue.then(async () => {
    loaded ??= import('mermaid').then(({ default: library }) => {
      dropNonFlowchartDefaults(library.mermaidAPI.defaultConfig);
      return library;
    });
    let mermaid: Mermaid;
    try {
      mermaid = await loaded;
    } catch (error) {
      // Forget the failed import, so that the next call tries again.
      loaded = undefined;
      throw error;
    }
    mermaid.initialize({ ...options, ...fixedOptions });
    return use(mermaid);
  });
  queue = turn.catch(() => undefined);
  return turn;
}
