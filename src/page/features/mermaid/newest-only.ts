export interface NewestOnly<Input> {
  /** Computes a result for this input. Older unfinished requests are dropped. */
  ask(input: Input): void;
  /** Drops the waiting and the running request. */
  cancel(): void;
}

export interface NewestOnlyEvents<Input, Result> {
  readonly onResult: (result: Result, input: Input) => void;
  readonly onError: (error: unknown, input: Input) => void;
}

/**
 * Runs one computation at a time, on the main thread. Meanwhile, only the latest request waits. A
 * result is dropped if there is a newer request.
 */
export function createLatestOnlyRunner<Input, Result>(
  compute: (input: Input) => Promise<Result>,
  { onResult, onError }: NewestOnlyEvents<Input, Result>,
): NewestOnly<Input> {
  let running = false;
  let waiting: { readonly input: Input } | undefined;
  let newest = 0;

  const run = async (input: Input): Promise<void> => {
    running = true;
    const turn = newest;
    try {
      const result = await compute(input);
      if (turn === newest) onResult(result, input);
    } catch (error) {
      if (turn === newest) onError(error, input);
    }
    running = false;
    const next = waiting;
    waiting = undefined;
    if (next !== undefined) void run(next.input);
  };
  return {
    ask(input) {
      newest += 1;
      if (running) waiting = { input };
      else void run(input);
    },
    cancel() {
      newest += 1;
      waiting = undefined;
    },
  };
}
