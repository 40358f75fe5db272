import { createHash } from 'node:crypto';
import { beforeEach, describe, expect, it } from 'vitest';
import { createOfflineCache, type OfflineCache, type OfflineManifest } from './offline-cache.ts';

const SCOPE = 'https://tools.example/quorate/';
const sha256 = (text: string): string => createHash('sha256').update(text).digest('base64');

/** The browser's cache storage, as far as it is used. */
class Caches {
  readonly kept = new Map<string, Map<string, Response>>();
  full = false;

  keys = async (): Promise<string[]> => [...this.kept.keys()];
  delete = async (name: string): Promise<boolean> => this.kept.delete(name);
  open = async (name: string) => {
    const entries = this.kept.get(name) ?? new Map<string, Response>();
    this.kept.set(name, entries);
    return {
      match: async (url: string, { ignoreSearch = false } = {}) => {
        const bare = (key: string): string => (ignoreSearch ? (key.split('?')[0] ?? '') : key);
        const key = [...entries.keys()].find((key) => bare(key) === bare(url));
        return key === undefined ? undefined : entries.get(key)?.clone();
      },
      put: async (url: string, response: Response) => {
        if (this.full) throw new DOMException('full', 'QuotaExceededError');
        entries.set(url, response);
      },
    };
  };
}

type Files = Readonly<Record<string, string>>;

let caches: Caches;
let served: Record<string, string>;
let asked: string[];
let running: string[];
let updating: boolean;
let elsewhere: ReadonlySet<string>;
/** The content of the browser's own cache for a path, if it differs from the server. */
let inBrowser: Files;
/** If set, the server answers every request with this status. */
let onlyStatus: number | undefined;

beforeEach(() => {
  caches = new Caches();
  served = {};
  asked = [];
  running = [];
  updating = false;
  elsewhere = new Set();
  inBrowser = {};
  onlyStatus = undefined;
});

/** A server with the files of `served`, and a browser that compares their hashes. */
const fetchFromServer: typeof fetch = async (input, init) => {
  const url = typeof input === 'object' && 'url' in input ? input.url : String(input);
  const path = url.slice(SCOPE.length) || 'index.html';
  asked.push(path);
  if (onlyStatus !== undefined) return new Response('from the server', { status: onlyStatus });
  const damaged = init?.cache === 'force-cache' ? inBrowser[path] : undefined;
  const text = damaged ?? served[path];
  if (text === undefined) return new Response('', { status: 404 });
  if (init?.integrity !== undefined && init.integrity !== `sha256-${sha256(text)}`) {
    throw new TypeError('Failed to fetch');
  }
  const response = new Response(text);
  if (elsewhere.has(path)) Object.defineProperty(response, 'redirected', { value: true });
  return response;
};

const hashesByPath = (files: Files): Record<string, string> =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [path, sha256(text)]));

function deployBuild(version: string, files: Files): OfflineCache {
  Object.assign(served, files);
  const manifest: OfflineManifest = {
    version,
    files: hashesByPath(files),
  };
  return createOfflineCache(manifest, {
    scope: SCOPE,
    caches: caches as unknown as CacheStorage,
    fetch: fetchFromServer,
    running: async () => running,
    updating: () => updating,
  });
}

interface Asked {
  readonly method?: string;
  readonly mode?: RequestMode;
}

/**
 * The response that a page gets for a path below the scope. Undefined if the browser sends the
 * request itself.
 */
async function requestThroughCache(
  cache: OfflineCache,
  path: string,
  { method = 'GET', mode = 'cors' }: Asked = {},
) {
  const request = { url: new URL(path, SCOPE).href, method, mode } as Request;
  return (await cache.answer(request))?.text();
}

const first = { 'index.html': 'page 1', 'assets/a-1.js': 'a', 'assets/b-1.js': 'b1' };
const second = { 'index.html': 'page 2', 'assets/a-1.js': 'a', 'assets/b-2.js': 'b2' };

describe('a cached build', () => {
  it('serves all of its files without the server', async () => {
    const cache = deployBuild('1', first);
    await cache.install();
    served = {};
    expect(await requestThroughCache(cache, 'assets/b-1.js')).toBe('b1');
    expect(await requestThroughCache(cache, '', { mode: 'navigate' })).toBe('page 1');
    expect(await requestThroughCache(cache, '?from=mail#design', { mode: 'navigate' })).toBe(
      'page 1',
    );
    expect(await requestThroughCache(cache, 'index.html', { mode: 'navigate' })).toBe('page 1');
  });

  it('opens pages at URLs without an extension', async () => {
    const cache = deployBuild('1', { ...first, 'embed.html': 'embedded' });
    await cache.install();
    served = {};
    expect(await requestThroughCache(cache, 'embed', { mode: 'navigate' })).toBe('embedded');
    expect(await requestThroughCache(cache, 'embed.html', { mode: 'navigate' })).toBe('embedded');
  });

  it('redirects unknown URLs to the page if the server is unreachable', async () => {
    const down = createOfflineCache(
      { version: '1', files: hashesByPath(first) },
      {
        scope: SCOPE,
        caches: caches as unknown as CacheStorage,
        fetch: async () => {
          throw new TypeError('Failed to fetch');
        },
        running: async () => [],
        updating: () => false,
      },
    );
    const request = { url: `${SCOPE}old/link`, method: 'GET', mode: 'navigate' } as Request;
    const answer = await down.answer(request);
    expect(answer?.status).toBe(302);
    expect(answer?.headers.get('location')).toBe(SCOPE);
  });

  it.each([
    ['another origin', 'https://example.org/quorate/index.html', {}],
    ['a folder beside it', 'https://tools.example/quorate-old/index.html', {}],
    ['the folder above', 'https://tools.example/', { mode: 'navigate' }],
    ['something sent', 'index.html', { method: 'POST' }],
    ['a file of no build', 'schema/topology-v1.schema.json', {}],
  ] as const)('leaves %s to the browser', async (_, url, init) => {
    const cache = deployBuild('1', first);
    await cache.install();
    asked = [];
    expect(await requestThroughCache(cache, url, init)).toBeUndefined();
    expect(asked).toEqual([]);
  });

  it('caches a missing file after its next use', async () => {
    const cache = deployBuild('1', { 'assets/panel-1.js': 'panel' });
    expect(await requestThroughCache(cache, 'assets/panel-1.js')).toBe('panel');
    served = {};
    expect(await requestThroughCache(cache, 'assets/panel-1.js')).toBe('panel');
  });

  it('returns the response even if the disk is full', async () => {
    const cache = deployBuild('1', { 'assets/panel-1.js': 'panel' });
    caches.full = true;
    expect(await requestThroughCache(cache, 'assets/panel-1.js')).toBe('panel');
  });

  it('asks the server if the browser has deleted the files', async () => {
    const cache = deployBuild('1', first);
    await cache.install();
    caches.kept.clear();
    expect(await requestThroughCache(cache, '', { mode: 'navigate' })).toBe('page 1');
    caches.kept.clear();
    served['index.html'] = 'page 2, which is newer';
    expect(await requestThroughCache(cache, '', { mode: 'navigate' })).toBe(
      'page 2, which is newer',
    );
  });

  it("asks the server if the browser's own copy is damaged", async () => {
    inBrowser = { 'assets/a-1.js': 'half of' };
    const cache = deployBuild('1', first);
    await cache.install();
    expect(await requestThroughCache(cache, 'assets/a-1.js')).toBe('a');
  });

  it('removes a redirect from the response for the page', async () => {
    const cache = deployBuild('1', first);
    elsewhere = new Set(['index.html']);
    await cache.install();
    const request = { url: SCOPE, method: 'GET', mode: 'navigate' } as Request;
    const answer = await cache.answer(request);
    expect(answer?.redirected).toBe(false);
    expect(await answer?.text()).toBe('page 1');
  });
});

describe('a visit', () => {
  it.each([
    ['', 401, 'from the server'],
    ['index.html?from=mail', 403, 'from the server'],
    ['', 200, 'page 1'],
    ['', 502, 'page 1'],
    ['#quorate1:x', 401, 'page 1'],
    ['embed.html?src=a.json', 401, 'embedded'],
  ])('to "%s" with the status %i shows: %s', async (path, status, shown) => {
    const cache = deployBuild('1', { ...first, 'embed.html': 'embedded' });
    await cache.install();
    onlyStatus = status;
    expect(await requestThroughCache(cache, path, { mode: 'navigate' })).toBe(shown);
  });
});

describe('the next build', () => {
  it('downloads only changed files', async () => {
    await deployBuild('1', first).install();
    asked = [];
    await deployBuild('2', second).install();
    expect(asked.toSorted()).toEqual(['assets/b-2.js', 'index.html']);
  });

  it.each([
    ['is missing on the server', undefined, 'assets/b-2.js: status 404'],
    ['is another than the build has', 'half of b', 'Failed to fetch'],
  ])('is discarded completely if a file %s', async (_, text, error) => {
    const old = deployBuild('1', first);
    await old.install();
    const next = deployBuild('2', second);
    if (text === undefined) delete served['assets/b-2.js'];
    else served['assets/b-2.js'] = text;
    await expect(next.install()).rejects.toThrow(error);
    expect([...caches.kept.keys()]).toEqual([`quorate ${SCOPE} 1`]);
    served = {};
    expect(await requestThroughCache(old, '', { mode: 'navigate' })).toBe('page 1');
  });

  it('serves old files to pages that run the old build, then removes them', async () => {
    await deployBuild('1', first).install();
    const next = deployBuild('2', second);
    await next.install();
    served = {};
    running = [`${SCOPE}assets/b-1.js`, `${SCOPE}assets/b-2.js`];
    await next.tidy();
    expect(await requestThroughCache(next, 'assets/b-1.js')).toBe('b1');
    running = [`${SCOPE}assets/b-2.js`];
    await next.tidy();
    expect([...caches.kept.keys()]).toEqual([`quorate ${SCOPE} 2`]);
  });

  it('is not removed by the previous build while it waits', async () => {
    const old = deployBuild('1', first);
    await old.install();
    await deployBuild('2', second).install();
    updating = true;
    await old.tidy();
    expect(caches.kept.size).toBe(2);
  });

  it('keeps the builds in other folders of the origin', async () => {
    await caches.open(`quorate ${SCOPE}beta/ 1`);
    await caches.open('something else');
    const cache = deployBuild('2', second);
    await cache.install();
    await cache.tidy();
    expect([...caches.kept.keys()].toSorted()).toEqual([
      `quorate ${SCOPE} 2`,
      `quorate ${SCOPE}beta/ 1`,
      'something else',
    ]);
  });
});
