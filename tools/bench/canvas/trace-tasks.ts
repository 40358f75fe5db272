import type { Page } from '@playwright/test';

/** An event of Chromium's trace. `tdur` is its processor time in microseconds. */
interface TraceEvent {
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  readonly tdur?: number;
  readonly args?: { readonly name?: string };
}

/** Milliseconds of processor time, on which other programs have little effect. */
export interface TaskTimes {
  readonly mainThread: number;
  readonly longestTask: number;
  readonly workers: number;
}

/** Records the tasks that the page and its workers run during `work`. */
export async function traceTasks(page: Page, work: () => Promise<void>): Promise<TaskTimes> {
  const browser = page.context().browser()!;
  await browser.startTracing(page, { categories: ['disabled-by-default-devtools.timeline'] });
  await work();
  const { traceEvents } = JSON.parse(String(await browser.stopTracing())) as {
    traceEvents: readonly TraceEvent[];
  };
  const threadOf = ({ pid, tid }: TraceEvent): string => `${pid} ${tid}`;
  const tasksIn = (thread: string): number[] => {
    const ids = new Set(traceEvents.filter(({ args }) => args?.name === thread).map(threadOf));
    return traceEvents
      .filter((event) => event.name === 'RunTask' && ids.has(threadOf(event)))
      .map(({ tdur = 0 }) => tdur / 1000);
  };
  const sum = (times: readonly number[]): number => times.reduce((a, b) => a + b, 0);
  const main = tasksIn('CrRendererMain');
  return {
    mainThread: sum(main),
    longestTask: main.reduce((a, b) => Math.max(a, b)),
    workers: sum(tasksIn('DedicatedWorker thread')),
  };
}
