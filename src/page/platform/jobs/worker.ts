import { languagesIn, loadTranslations } from '../../../locales/load-translations.ts';
import { jobs, type JobName, type JobQuestion } from './jobs.ts';

/** Milliseconds that a job runs before it yields, so that the worker can receive `stop`. */
const slice = 30;
/** Milliseconds before the first progress report, and between two reports. */
const firstProgress = 200;
const nextProgress = 100;

/** Whether the running job was told that its answer is no longer needed. */
let stopped = false;

addEventListener('message', ({ data }: MessageEvent<JobQuestion<JobName> | 'stop'>) => {
  stopped = data === 'stop';
  if (data !== 'stop') void handleRequest(data);
});

async function handleRequest({ name, input }: JobQuestion<JobName>): Promise<void> {
  try {
    // The cast is needed because the compiler cannot match `input` to this job.
    const run = (await jobs[name]()) as (input: unknown) => unknown;
    if ('language' in input) await Promise.all(languagesIn(input).map(loadTranslations));
    const work = run(input);
    postMessage({ result: isGenerator(work) ? await runGeneratorInSlices(work) : work });
  } catch (error) {
    postMessage({ error: String(error) });
  }
}

function isGenerator(work: unknown): work is Generator<unknown> {
  return typeof work === 'object' && work !== null && Symbol.iterator in work && 'next' in work;
}

/** Runs the steps and returns their result, or undefined if it is no longer needed. */
async function runGeneratorInSlices(steps: Generator<unknown>): Promise<unknown> {
  let paused = performance.now();
  let told = paused + firstProgress - nextProgress;
  for (;;) {
    const { done, value } = steps.next();
    if (done === true) return value;
    const now = performance.now();
    if (typeof value !== 'number') postMessage({ early: value });
    else if (now - told > nextProgress) {
      postMessage({ progress: value });
      told = now;
    }
    if (now - paused > slice) {
      await new Promise((resolve) => setTimeout(resolve));
      if (stopped) return undefined;
      paused = performance.now();
    }
  }
}
