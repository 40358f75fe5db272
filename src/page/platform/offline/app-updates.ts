import { openPageLockName, workerFile, type WorkerMessage } from './protocol.ts';

/** Newer builds of the app that can replace the running one. */
export interface AppUpdates {
  /** Number of times that an update was offered. 0 if there is none. */
  offers(): number;
  /** Whether newer builds cannot be installed. Only true on the visit that reports the problem. */
  isStuck(): boolean;
  /** Calls `listener` when `offers` or `isStuck` changes. Returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void;
  /** Reloads the page with the latest build. The caller must save first. */
  apply(): void;
  /** Removes the installed build and reloads the page from the server. The caller must save first. */
  leaveInstalled(): void;
}

/** Functions of the browser that this module needs. */
export interface UpdateBrowser {
  /** Undefined if the browser or the server has no service worker, or over plain HTTP. */
  readonly workers: ServiceWorkerContainer | undefined;
  readonly locks: LockManager | undefined;
  /** Resolves when the page has loaded and is idle. */
  readonly settled: () => Promise<void>;
  /** Calls back at most once an hour, while the page is visible. */
  readonly nowAndThen: (callback: () => void) => void;
  /** Remembers over visits how often in a row a newer build could not be installed. */
  readonly failures: { readonly read: () => number; readonly write: (count: number) => void };
  readonly reload: () => void;
}

/** Milliseconds to wait for a new worker to take over. */
const TAKEOVER_TIMEOUT = 5000;

/**
 * Failed installs in a row after which updates count as stuck. A single failure may be the network,
 * or a deployment in progress.
 */
const maxFailures = 3;

/**
 * Stores the app on this device and looks for newer builds. Nothing is replaced before `apply`. A
 * build is offered only after all its files were downloaded.
 *
 * @param entry URL of the script that started the page. The service worker keeps the build that
 *   contains it.
 */
export function watchAppUpdates(
  entry: string,
  page: UpdateBrowser = realUpdateBrowser(),
): AppUpdates {
  const { workers } = page;
  const listeners = new Set<() => void>();
  let offers = 0;
  let stuck = false;
  let applying = false;
  let registration: ServiceWorkerRegistration | undefined;

  const notifyListeners = (): void => {
    for (const listener of listeners) listener();
  };
  const offerUpdate = (): void => {
    offers += 1;
    page.failures.write(0);
    notifyListeners();
  };
  const countFailure = (): void => {
    const count = page.failures.read() + 1;
    page.failures.write(count);
    if (count !== maxFailures) return;
    stuck = true;
    notifyListeners();
  };
  const offerWaitingWorker = (): void => {
    if (registration?.waiting && workers?.controller) offerUpdate();
  };
  const watchInstallation = (worker: ServiceWorker | null): void => {
    let installed = false;
    worker?.addEventListener('statechange', () => {
      if (worker.state === 'installed') {
        installed = true;
        offerWaitingWorker();
      } else if (worker.state === 'redundant' && !installed && workers?.controller) countFailure();
    });
  };

  const start = async (container: ServiceWorkerContainer): Promise<void> => {
    // On a first visit, the first `controllerchange` is not an update: the page already runs that
    // build.
    let controlled = container.controller !== null;
    container.addEventListener('controllerchange', () => {
      if (applying) page.reload();
      else if (controlled) offerUpdate(); // another tab applied the update
      controlled = true;
    });
    await holdSharedLock(page.locks, openPageLockName(entry));
    container.controller?.postMessage('tidy' satisfies WorkerMessage);
    await page.settled();
    const found = await container.register(workerFile, { updateViaCache: 'none' });
    registration = found;
    found.addEventListener('updatefound', () => watchInstallation(found.installing));
    watchInstallation(found.installing);
    offerWaitingWorker();
    page.nowAndThen(() => void found.update().catch(ignoreFailure));
  };
  // Ignore a failure, because service workers can be forbidden (private mode, blocked storage). The
  // app then needs the network.
  if (workers !== undefined) void start(workers).catch(ignoreFailure);

  return {
    offers: () => offers,
    isStuck: () => stuck,
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    apply() {
      applying = true;
      const waiting = registration?.waiting;
      if (!waiting) return page.reload();
      setTimeout(page.reload, TAKEOVER_TIMEOUT);
      waiting.postMessage('activate' satisfies WorkerMessage);
    },
    leaveInstalled() {
      void registration?.unregister().catch(ignoreFailure).then(page.reload);
    },
  };
}

function ignoreFailure(): void {
  // Not an error: the running build continues, and the next check may reach the server.
}

/** Takes a shared lock. The browser releases it when the page closes or crashes. */
function holdSharedLock(locks: LockManager | undefined, name: string): Promise<void> {
  return new Promise((resolve) => {
    if (locks === undefined) return resolve();
    const forEver = new Promise<never>(() => {});
    locks
      .request(name, { mode: 'shared' }, () => {
        resolve();
        return forEver;
      })
      .catch(() => resolve());
  });
}

const HOUR = 3_600_000;
const failuresKey = 'quorate.failed-updates';

/** Milliseconds after the page load before the service worker may use the network. */
const REST = 3000;

/**
 * Whether the page came with the header `Server-Timing: no-service-worker`, as from `npm start` and
 * `quorate serve`. A page can read this header of its own response without a further request.
 */
function isServedWithoutWorker(): boolean {
  const [page] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return page?.serverTiming?.some(({ name }) => name === 'no-service-worker') === true;
}

function realUpdateBrowser(): UpdateBrowser {
  return {
    workers: isServedWithoutWorker() ? undefined : navigator.serviceWorker,
    locks: navigator.locks as LockManager | undefined,
    settled: async () => {
      if (document.readyState !== 'complete') {
        await new Promise((resolve) => addEventListener('load', resolve, { once: true }));
      }
      // Let the page load its own files first.
      await new Promise((resolve) => setTimeout(resolve, REST));
      // Safari has no idle callback.
      if (typeof requestIdleCallback !== 'function') return;
      await new Promise<void>((resolve) => requestIdleCallback(() => resolve(), { timeout: REST }));
    },
    nowAndThen: (callback) => {
      let last = Date.now();
      const callIfDue = (): void => {
        if (document.visibilityState !== 'visible' || Date.now() - last < HOUR) return;
        last = Date.now();
        callback();
      };
      document.addEventListener('visibilitychange', callIfDue);
      setInterval(callIfDue, HOUR / 4);
    },
    failures: {
      read: () => Number(localStorage.getItem(failuresKey)) || 0,
      write: (count) => localStorage.setItem(failuresKey, String(count)),
    },
    reload: () => location.reload(),
  };
}
