import type { DOMWindow } from 'jsdom';
import { dropNonFlowchartDefaults } from '../../import/mermaid/parse/flowchart-settings.ts';
import { flowchartLimits } from '../../import/flowchart.ts';

type Mermaid = typeof import('mermaid').default;

/** Mermaid with the DOM that it runs in. */
export interface MermaidInDom {
  readonly window: DOMWindow;
  /**
   * Runs Mermaid with the global variables that it expects, and removes them afterwards, so that
   * other libraries do not mistake this process for a browser. Mermaid's settings are global too,
   * so each call sets its own.
   */
  use<T>(options: MermaidOptions, run: (mermaid: Mermaid) => Promise<T>): Promise<T>;
}

export type MermaidOptions = NonNullable<Parameters<Mermaid['initialize']>[0]>;

/** Global variables that Mermaid and its sanitiser expect. */
const domGlobals = [
  'window',
  'document',
  'DOMParser',
  'XMLSerializer',
  'Element',
  'Node',
  'HTMLElement',
  'SVGElement',
  'CSSStyleSheet',
  'getComputedStyle',
] as const;

/** Settings that neither a diagram nor a theme can override. */
const fixedOptions: MermaidOptions = {
  startOnLoad: false,
  securityLevel: 'strict',
  maxTextSize: flowchartLimits.characters,
  maxEdges: flowchartLimits.edges,
  suppressErrorRendering: true,
  logLevel: 'fatal',
  deterministicIds: true,
  deterministicIDSeed: 'quorate',
  handDrawnSeed: 1,
};

let loaded: Promise<MermaidInDom> | undefined;

/** Loads Mermaid and its DOM on first use. */
export function loadMermaid(): Promise<MermaidInDom> {
  loaded ??= createMermaidInDom();
  return loaded;
}

async function createMermaidInDom(): Promise<MermaidInDom> {
  const { JSDOM } = await import('jsdom');
  const { window } = new JSDOM('<!doctype html><body></body>');
  const withDom = async <T>(run: () => Promise<T>): Promise<T> => {
    const before = domGlobals.map((name) => Object.getOwnPropertyDescriptor(globalThis, name));
    for (const name of domGlobals) {
      const value: unknown = name === 'window' ? window : window[name];
      Object.defineProperty(globalThis, name, { value, configurable: true, writable: true });
    }
    try {
      return await run();
    } finally {
      domGlobals.forEach((name, at) => {
        const descriptor = before[at];
        if (descriptor === undefined) Reflect.deleteProperty(globalThis, name);
        else Object.defineProperty(globalThis, name, descriptor);
      });
    }
  };
  const { default: mermaid } = await withDom(() => import('mermaid'));
  dropNonFlowchartDefaults(mermaid.mermaidAPI.defaultConfig);
  let queue: Promise<unknown> = Promise.resolve();
  return {
    window,
    use(options, run) {
      const turn = queue.then(() =>
        withDom(() => {
          mermaid.initialize({ ...options, ...fixedOptions });
          return run(mermaid);
        }),
      );
      queue = turn.catch(() => undefined);
      return turn;
    },
  };
}
