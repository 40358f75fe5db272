export interface ProgramResult {
  readonly status: number;
  readonly output?: string;
}

/** A stand-in for a program. Undefined means that nobody knows what the program would do. */
export type Program = (args: readonly string[]) => ProgramResult | undefined;
