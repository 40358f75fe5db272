/** Limits what a page loads before it can be used: few files, and a maximum size. */
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { normalizePath, type Rolldown, type Plugin } from 'vite';

const ROOT = path.resolve(import.meta.dirname, '../..');
/** Packages with a single module that exports everything. A page includes only what it imports. */
const BY_NAME = ['lucide-react', 'radix-ui'];

/** The drawing of a design. One file, which several parts of both pages load. */
const PICTURE =
  /\/src\/(?:picture\/drawn\/|format\/(?:svg-element|xml)\.|page\/platform\/react\/svg-node\.)/;

type Modules = Rolldown.ChunkingContext;

/**
 * Maps the exported names of such a package to the modules that contain them.
 *
 * @param code code of the module with the exports
 */
function partsOf(code: string) {
  const exported = code.matchAll(/export \{([^}]*)\} from ['"]([^'"]+)['"]/g);
  const whole = code.matchAll(/import \* as (\w+) from ['"]([^'"]+)['"]/g);
  return new Map([
    ...Array.from(exported).flatMap(([, names = '', source = '']) =>
      Array.from(names.matchAll(/ as (\w+)/g), ([, name = '']) => [name, source] as const),
    ),
    ...Array.from(whole, ([, name = '', source = '']) => [name, source] as const),
  ]);
}

/**
 * The modules that a page imports without waiting for a use of them.
 *
 * @param page Its file.
 */
function startOf(page: string, modules: Modules) {
  const start = new Set([page]);
  const known = new Map<string, ReadonlyMap<string, string>>();
  // The loop also visits modules that are added while it runs.
  for (const id of start) {
    const { importedIds = [], code } = modules.getModuleInfo(id) ?? {};
    for (const imported of importedIds) {
      const from = BY_NAME.find((each) => imported.includes(`/node_modules/${each}/`));
      const named = from && code?.match(new RegExp(`import \\{([^}]*)\\} from "${from}"`))?.[1];
      if (!named) {
        start.add(imported);
        continue;
      }
      const all = modules.getModuleInfo(imported);
      const parts = known.get(from) ?? partsOf(all?.code ?? '');
      known.set(from, parts);
      for (const name of named.split(',')) {
        const source = parts.get(name.trim().split(' ')[0] ?? '')?.replace(/^\.\//, '');
        const part = all?.importedIds.find(
          (each) => each.endsWith(`/${source}`) || each.includes(`/node_modules/${source}/`),
        );
        if (part) start.add(part);
      }
    }
  }
  return start;
}

/**
 * Groups the modules that a page loads at start into three files: packages, own code, and code that
 * another page also needs at start. Code that is loaded on demand stays separate.
 *
 * @param soon modules that the page loads right after the first paint. They get
 *   one more file, and another one for what they share with the other page.
 * @param canvas a module that must not wait for those. It gets a file of its own.
 */
export function fewFiles(
  page: string,
  other: string,
  soon: readonly string[] = [],
  canvas?: string,
) {
  const known = new Map<string, ReadonlySet<string>>();
  const start = (file: string, modules: Modules) => {
    // Module IDs have slashes, also on Windows.
    const found = known.get(file) ?? startOf(normalizePath(path.join(ROOT, file)), modules);
    known.set(file, found);
    return found;
  };
  const name = (id: string, modules: Modules) => {
    // Helpers of the build belong to no page.
    if (id.startsWith('\0')) return null;
    const shared = start(other, modules).has(id);
    if (!start(page, modules).has(id)) {
      if (shared && PICTURE.test(id)) return 'picture';
      if (canvas !== undefined && start(canvas, modules).has(id)) return shared ? 'both' : 'canvas';
      if (!soon.some((file) => start(file, modules).has(id))) return null;
      return shared ? 'both' : 'panels';
    }
    // The page refers to its entry module by name.
    const info = modules.getModuleInfo(id);
    if (info?.isEntry === true || info?.importers.some((from) => from.endsWith('.html')))
      return null;
    if (shared) return 'common';
    return id.includes('/node_modules/') ? 'vendor' : 'app';
  };
  // Safe, because the dependencies of a module are in the same file, or in one that does not import
  // from it.
  return { includeDependenciesRecursively: false, groups: [{ name, debugName: 'first load' }] };
}

/**
 * Fails the build if a page loads too much at start. Fails only if `CI` is set, because compressed
 * sizes differ slightly between computers and Node versions. Otherwise it prints a warning.
 *
 * @param entry name of the page
 * @param budgets maximum compressed bytes by chunk name, and
 *   `rest` for all other chunks at start. A chunk named here also counts if it is loaded right
 *   after the start.
 * @param mostFiles maximum number of files at start
 */
export function firstLoadBudget(
  entry: string,
  { rest = 0, ...budgets }: Readonly<Record<string, number>>,
  mostFiles: number,
): Plugin {
  return {
    name: `first-load-${entry}`,
    apply: 'build',
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        const chunks = Object.values(bundle).filter((output) => output.type === 'chunk');
        const start = new Set(chunks.filter((chunk) => chunk.isEntry && chunk.name === entry));
        const tell = (grown: string) =>
          process.env['CI'] === undefined ? this.warn(grown) : this.error(grown);
        // The loop also visits chunks that are added while it runs.
        for (const { imports } of start) {
          for (const chunk of chunks) if (imports.includes(chunk.fileName)) start.add(chunk);
        }
        if (start.size === 0) this.error(`no page is called ${entry}`);
        const bytes = (of: readonly { readonly code: string }[]) =>
          of.reduce((sum, { code }) => sum + gzipSync(code).length, 0);
        const parts = Object.entries(budgets).map(([name, most]) => {
          const named = chunks.filter((chunk) => chunk.name === name);
          if (named.length === 0) tell(`nothing that ${entry} loads is called ${name}`);
          return { name, most, size: bytes(named) };
        });
        const others = [...start].filter(({ name }) => !Object.hasOwn(budgets, name));
        parts.push({ name: 'rest', most: rest, size: bytes(others) });
        const grown = parts.filter(({ size, most }) => size > most);
        if (grown.length > 0) {
          const told = grown.map(({ name, size, most }) => `${name}: ${size} bytes, not ${most}`);
          tell(
            `the first load of ${entry} has grown (compressed). Load what it does not need when it is used, or raise the budget: ${told.join('; ')}`,
          );
        }
        if (start.size > mostFiles) {
          const files = [...start].map(({ fileName }) => fileName);
          tell(`the first load of ${entry} has too many files: ${files.join(', ')}`);
        }
      },
    },
  };
}
