export interface ProgramResult {
  readonly status: number;
  readonly output?: string;
}

/**
 * A fake program for the simulated shell. It returns undefined if it cannot predict the real
 * result.
 */
export type Program = (args: readonly string[]) => ProgramResult | undefined;
