import { describe, expect, it, vi } from 'vitest';
import { watchAppUpdates, type UpdateBrowser } from './app-updates.ts';
import { entryScriptsOfOpenPages } from './protocol.ts';

class Worker extends EventTarget {
  state = 'installing';
  readonly heard: unknown[] = [];
  postMessage(message: unknown): void {
    this.heard.push(message);
  }
  become(state: string): void {
    this.state = state;
    this.dispatchEvent(new Event('statechange'));
  }
}

class Registration extends EventTarget {
  installing: Worker | null = null;
  waiting: Worker | null = null;
  readonly update = vi.fn<() => Promise<void>>(async () => undefined);
  readonly unregister = vi.fn<() => Promise<boolean>>(async () => true);
  /** Simulates a newer build that is found, installed and waiting to activate. */
  find(): Worker {
    const worker = new Worker();
    this.installing = worker;
    this.dispatchEvent(new Event('updatefound'));
    return worker;
  }
  ready(worker: Worker): void {
    [this.installing, this.waiting] = [null, worker];
    worker.become('installed');
  }
}

class Container extends EventTarget {
  readonly registration = new Registration();
  controller: Worker | null;
  register: () => Promise<Registration> = async () => this.registration;
  constructor(controller: Worker | null) {
    super();
    this.controller = controller;
  }
  taken(by: Worker): void {
    this.controller = by;
    this.dispatchEvent(new Event('controllerchange'));
  }
}

const ENTRY = 'https://tools.example/quorate/assets/index-1.js';

/** A page with or without a worker from an earlier visit, after all its work is done. */
async function openPageWithUpdates({ visited = true, refuses = false, failures = 0 } = {}) {
  const container = new Container(visited ? new Worker() : null);
  if (refuses) container.register = () => Promise.reject(new Error('SecurityError'));
  const reload = vi.fn<() => void>();
  const held: string[] = [];
  let look = (): void => undefined;
  const page = {
    workers: container,
    locks: {
      request: async (name: string, _: unknown, granted: () => Promise<void>) => {
        held.push(name);
        await granted();
      },
    },
    settled: async () => undefined,
    nowAndThen: (callback: () => void) => {
      look = callback;
    },
    failures: {
      read: () => failures,
      write: (count: number) => {
        failures = count;
      },
    },
    reload,
  } as unknown as UpdateBrowser;
  const updates = watchAppUpdates(ENTRY, page);
  const heard = vi.fn<() => void>();
  updates.subscribe(heard);
  await new Promise((resolve) => setTimeout(resolve));
  const { registration } = container;
  return { container, registration, updates, reload, held, heard, look: () => look() };
}

describe('app updates', () => {
  it('offers none on the first visit', async () => {
    const { container, registration, updates, reload } = await openPageWithUpdates({
      visited: false,
    });
    registration.ready(registration.find());
    registration.waiting = null;
    container.taken(new Worker());
    expect(updates.offers()).toBe(0);
    expect(reload).not.toHaveBeenCalled();
  });

  it('offers a build after it was fully downloaded, and loads it on request', async () => {
    const { container, registration, updates, reload, heard } = await openPageWithUpdates();
    const worker = registration.find();
    expect(updates.offers()).toBe(0);
    registration.ready(worker);
    expect(updates.offers()).toBe(1);
    expect(heard).toHaveBeenCalledOnce();
    expect(worker.heard).toEqual([]);

    updates.apply();
    expect(worker.heard).toEqual(['activate']);
    expect(reload).not.toHaveBeenCalled();
    container.taken(worker);
    expect(reload).toHaveBeenCalledOnce();
  });

  it('does not offer a build with failed downloads', async () => {
    const { registration, updates } = await openPageWithUpdates();
    const worker = registration.find();
    registration.installing = null;
    worker.become('redundant');
    expect(updates.offers()).toBe(0);
  });

  it('tells once that updates keep failing, and can do without the installed build', async () => {
    const fail = ({ registration }: Awaited<ReturnType<typeof openPageWithUpdates>>): void =>
      registration.find().become('redundant');
    const second = await openPageWithUpdates({ failures: 1 });
    fail(second);
    expect(second.updates.isStuck()).toBe(false);
    const third = await openPageWithUpdates({ failures: 2 });
    fail(third);
    expect(third.updates.isStuck()).toBe(true);
    expect(third.heard).toHaveBeenCalledOnce();
    third.updates.leaveInstalled();
    await vi.waitFor(() => expect(third.reload).toHaveBeenCalledOnce(), { timeout: 300_000 });
    expect(third.registration.unregister).toHaveBeenCalledOnce();
    const fourth = await openPageWithUpdates({ failures: 3 });
    fail(fourth);
    expect(fourth.updates.isStuck()).toBe(false);
  });

  it('offers a build that has waited since an earlier visit', async () => {
    const container = new Container(new Worker());
    container.registration.waiting = new Worker();
    const updates = watchAppUpdates(ENTRY, {
      workers: container as unknown as ServiceWorkerContainer,
      locks: undefined,
      settled: async () => undefined,
      nowAndThen: () => undefined,
      failures: { read: () => 0, write: () => undefined },
      reload: () => undefined,
    });
    await vi.waitFor(() => expect(updates.offers()).toBe(1), { timeout: 300_000 });
  });

  it('offers to reload, but does not do so, if another tab did', async () => {
    const { container, registration, updates, reload } = await openPageWithUpdates();
    const worker = registration.find();
    registration.ready(worker);
    registration.waiting = null;
    container.taken(worker);
    expect(reload).not.toHaveBeenCalled();
    expect(updates.offers()).toBe(2);
    updates.apply();
    expect(reload).toHaveBeenCalledOnce();
  });

  it('reloads even if the new worker does not take over', async () => {
    const { registration, updates, reload } = await openPageWithUpdates();
    registration.ready(registration.find());
    vi.useFakeTimers();
    updates.apply();
    vi.advanceTimersByTime(10_000);
    vi.useRealTimers();
    expect(reload).toHaveBeenCalledOnce();
  });

  it('reports the running build while the page is open, and removes others', async () => {
    const { container, held } = await openPageWithUpdates();
    expect(entryScriptsOfOpenPages(held.map((name) => ({ name })))).toEqual([ENTRY]);
    expect(container.controller?.heard).toEqual(['tidy']);
  });

  it('looks for a newer build from time to time, also without a network', async () => {
    const { registration, look, updates } = await openPageWithUpdates();
    registration.update.mockRejectedValueOnce(new TypeError('Failed to fetch'));
    look();
    look();
    expect(registration.update).toHaveBeenCalledTimes(2);
    expect(updates.offers()).toBe(0);
  });

  it.each([
    ['refuses a worker', { refuses: true }],
    ['refuses a worker on the first visit', { refuses: true, visited: false }],
  ])('does nothing if the browser %s', async (_, how) => {
    const { updates, reload } = await openPageWithUpdates(how);
    expect(updates.offers()).toBe(0);
    updates.apply();
    expect(reload).toHaveBeenCalledOnce();
  });
});

it('ignores locks of other code', () => {
  expect(entryScriptsOfOpenPages([{ name: 'other' }, {}, { name: 'quorate runs x' }])).toEqual([
    'x',
  ]);
});
