import type { Plugin } from 'vite';

/**
 * Fails the build if a page loads a package at start that must load on demand.
 *
 * @param packages names below node_modules. A name that ends in `/` is a whole
 *   scope.
 * @param entry name of the page
 */
export function lazyOnly(packages: readonly string[], entry: string): Plugin {
  const folders = packages.map((name) => `/node_modules/${name.endsWith('/') ? name : `${name}/`}`);
  const isLazy = (id: string) => folders.some((folder) => id.includes(folder));

  return {
    name: `lazy-only-${entry}`,
    apply: 'build',
    generateBundle(_, bundle) {
      const start = new Set(Object.keys(bundle).filter((name) => isEntry(bundle[name], entry)));
      // The loop also visits the chunks that are added while it runs.
      for (const name of start) {
        const chunk = bundle[name];
        if (chunk?.type === 'chunk') for (const file of chunk.imports) start.add(file);
      }
      const modules = [...start].flatMap((name) => {
        const chunk = bundle[name];
        return chunk?.type === 'chunk' ? chunk.moduleIds : [];
      });
      const early = modules.find(isLazy);
      if (!early) return;
      const importers = modules.filter(
        (id) => !isLazy(id) && this.getModuleInfo(id)?.importedIds.some(isLazy),
      );
      this.error(
        `loaded at the start, but only for first use: ${early}, by ${importers.join(', ')}`,
      );
    },
  };
}

function isEntry(
  output: { type: string; isEntry?: boolean; name?: string | undefined } | undefined,
  entry: string,
) {
  return output?.type === 'chunk' && output.isEntry === true && output.name === entry;
}
