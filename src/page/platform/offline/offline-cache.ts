/** The files of a build: path relative to index.html → SHA-256 in base64. */
export interface OfflineManifest {
  /** Different for any two builds. */
  readonly version: string;
  /** Files cached when the service worker is installed. */
  readonly files: Readonly<Record<string, string>>;
}

/** Functions of the service worker that the cache needs. */
export interface ServiceWorkerContext {
  /** URL of the folder of index.html, with its slash. */
  readonly scope: string;
  readonly caches: CacheStorage;
  readonly fetch: typeof fetch;
  /** URLs of the scripts that started the open pages, of any build. */
  readonly running: () => Promise<readonly string[]>;
  /** Whether a newer build is being installed or waits. Its cache must not be removed. */
  readonly updating: () => boolean;
}

export interface OfflineCache {
  /** Downloads all missing files. If one fails, it rejects and stores nothing. */
  install(): Promise<void>;
  /** The response to a request. Undefined leaves it to the browser. */
  answer(request: Request): Promise<Response> | undefined;
  /** Removes the caches of earlier builds that no open page uses. */
  tidy(): Promise<void>;
}

/** Parallel downloads during installation. Few, so that the page itself loads first. */
const PARALLEL_DOWNLOADS = 4;

/** Milliseconds that a visit waits for the server before the cached page opens. */
const SERVER_TIMEOUT = 1000;

/** Answers for a page of the manual if the server cannot be reached. The manual is not cached. */
function manualIsOffline(): Response {
  const page = `<!doctype html><html lang="en"><title>Quorate</title>
<meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
<p>The manual needs a connection to the server. Reload this page when you are online. The designer works offline.</p>
<p lang="zh-CN">手册需要连接服务器，请联网后重新加载此页面。设计器可以离线使用。</p>`;
  return new Response(page, {
    status: 503,
    headers: { 'content-type': 'text/html; charset=utf-8' },
  });
}

/** Caches one build. Each build has its own cache, and each file is stored under its hash. */
export function createOfflineCache(
  { version, files }: OfflineManifest,
  { scope, caches, fetch, running, updating }: ServiceWorkerContext,
): OfflineCache {
  // Cache names include `scope`, because several Quorate installations can share an origin and its
  // caches.
  const prefix = `quorate ${scope} `;
  const name = prefix + version;
  const hashes = new Map(Object.entries(files));

  const keyOf = (path: string): string =>
    `${scope}${path}?sha256=${encodeURIComponent(hashes.get(path) ?? '')}`;

  const otherCacheNames = async (): Promise<string[]> =>
    (await caches.keys()).filter((other) => other.startsWith(prefix) && other !== name);

  const fetchVerified = async (path: string, cache: RequestCache): Promise<Response> => {
    const integrity = `sha256-${hashes.get(path)}`;
    const response = await fetch(scope + path, { integrity, cache, priority: 'low' });
    if (!response.ok) throw new Error(`${path}: status ${response.status}`);
    return response;
  };

  /** Downloads a file of exactly this build: the browser checks the hash. */
  const download = async (path: string): Promise<Response> => {
    // Files in `assets/` have a hash in their names, so the browser's cached copy is always right.
    // For other files, ask the server, because a proxy may hold an old copy.
    const response = path.startsWith('assets/')
      ? await fetchVerified(path, 'force-cache').catch(() => fetchVerified(path, 'reload'))
      : await fetchVerified(path, 'no-cache');
    if (!response.redirected) return response;
    // Some hosts redirect `.html` addresses, but a browser rejects a redirected response for a page
    // load. Copy the response to remove the redirect.
    return new Response(await response.blob(), { headers: response.headers });
  };

  const serveCached = async (path: string, request: Request): Promise<Response> => {
    const cache = await caches.open(name);
    const hit = await cache.match(keyOf(path), { ignoreVary: true });
    if (hit) return hit;
    try {
      const response = await download(path);
      await cache.put(keyOf(path), response.clone());
      return response;
    } catch {
      // The disk is full, or the server already has another build. Pass its response on.
      return fetch(request);
    }
  };

  /** Serves an asset from the cache of an earlier build, for a page that still runs that build. */
  const serveFromOldBuild = async (path: string, request: Request): Promise<Response> => {
    for (const other of await otherCacheNames()) {
      const cache = await caches.open(other);
      const hit = await cache.match(scope + path, { ignoreSearch: true, ignoreVary: true });
      if (hit) return hit;
    }
    return fetch(request);
  };

  /**
   * The server's answer to a visit if it is a redirect, 401 or 403. The cached page would hide an
   * expired login, and without a login no newer build can be downloaded.
   */
  const loginResponse = async (request: Request): Promise<Response | undefined> => {
    const response = await Promise.race([
      fetch(request).catch(() => undefined),
      new Promise<undefined>((resolve) => setTimeout(resolve, SERVER_TIMEOUT)),
    ]);
    const isRefused = response?.status === 401 || response?.status === 403;
    return isRefused || response?.type === 'opaqueredirect' ? response : undefined;
  };

  const pageAt = (path: string): string | undefined =>
    [path === '' ? 'index.html' : path, `${path}.html`].find((page) => hashes.has(page));

  return {
    async install() {
      const cache = await caches.open(name);
      const before = await Promise.all(
        (await otherCacheNames()).map((other) => caches.open(other)),
      );
      const findInOldCaches = async (path: string): Promise<Response | undefined> => {
        for (const other of before) {
          const hit = await other.match(keyOf(path), { ignoreVary: true });
          if (hit) return hit;
        }
        return undefined;
      };
      const cacheFile = async (path: string): Promise<void> => {
        await cache.put(keyOf(path), (await findInOldCaches(path)) ?? (await download(path)));
      };
      const queue = [...hashes.keys()];
      const drainQueue = async (): Promise<void> => {
        for (let path = queue.shift(); path !== undefined; path = queue.shift())
          await cacheFile(path);
      };
      try {
        await Promise.all(Array.from({ length: PARALLEL_DOWNLOADS }, drainQueue));
      } catch (error) {
        queue.length = 0;
        await caches.delete(name);
        throw error;
      }
    },

    answer(request) {
      const { pathname, href, hash } = new URL(request.url);
      if (request.method !== 'GET' || !href.startsWith(scope)) return undefined;
      const path = pathname.slice(new URL(scope).pathname.length);
      if (request.mode === 'navigate') {
        const page = pageAt(path);
        // Share links and embeds skip the server: a login form loses `hash`, and may refuse a frame.
        if (page === 'index.html' && hash === '')
          return loginResponse(request).then((login) => login ?? serveCached(page, request));
        if (page !== undefined) return serveCached(page, request);
        if (path.startsWith('manual/')) return fetch(request).catch(manualIsOffline);
        // When offline, redirect an unknown path to the app's root. Serving the page here would
        // break its relative URLs.
        return fetch(request).catch(() => Response.redirect(scope));
      }
      if (hashes.has(path)) return serveCached(path, request);
      return path.startsWith('assets/') ? serveFromOldBuild(path, request) : undefined;
    },

    async tidy() {
      const [before, entries] = [await otherCacheNames(), await running()];
      if (updating()) return;
      for (const other of before) {
        const cache = await caches.open(other);
        const uses = entries.map((entry) => cache.match(entry, { ignoreSearch: true }));
        if ((await Promise.all(uses)).every((hit) => hit === undefined)) await caches.delete(other);
      }
    },
  };
}
