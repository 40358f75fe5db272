import type { CliEnvironment } from '../command.ts';

/** Runs a generator to its end, passing each yielded fraction (0 to 1) to `progress`. */
export function withProgress<Result>(
  steps: Generator<number, Result>,
  { progress }: Pick<CliEnvironment, 'progress'>,
): Result {
  try {
    for (;;) {
      const { done, value } = steps.next();
      if (done === true) return value;
      progress?.(Math.min(value, 0.99));
    }
  } finally {
    progress?.(1);
  }
}

/** Milliseconds before the progress bar appears, so that short tasks do not flicker. */
const patience = 500;
const barLength = 20;

/** A bar on the last line of a terminal, for {@link CliEnvironment.progress}. */
export function progressBar(
  write: (text: string) => void,
  now: () => number,
): (share: number) => void {
  let start: number | undefined;
  let shown = '';
  return (share) => {
    start ??= now();
    const isShown = share < 1 && now() - start >= patience;
    const bar = `[${'#'.repeat(Math.round(share * barLength)).padEnd(barLength)}]`;
    const line = isShown ? `${bar} ${Math.floor(share * 100)}%` : '';
    if (line !== shown) write(`\r\u001B[K${line}`);
    shown = line;
    if (share >= 1) start = undefined;
  };
}
