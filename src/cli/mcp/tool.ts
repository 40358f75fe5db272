import { withoutPrivateValues } from '../../design/model/provenance/private-values.ts';
import type { z } from '../../design/model/schema/z.ts';
import type { CliEnvironment } from '../command.ts';
import { readDesignWithNotes, type DesignSource } from '../edit/read-design-with-notes.ts';
import type { Voice } from '../edit/voice.ts';
import { confinedSource } from './own-folder.ts';

/**
 * The state that all tool calls of one connection share. Each call reads its design from the file
 * again.
 */
export interface ToolContext {
  readonly environment: CliEnvironment;
  readonly voice: Voice;
  /** For each file, the design before and after the agent's last change, to notice an undo. */
  readonly written: Map<string, { readonly before: string | undefined; readonly after: string }>;
  /** Collects the requests of one call's imports, so that the answer of every tool has them. */
  readonly requests?: Set<string>;
}

export interface Tool<Input extends z.ZodMiniType = z.ZodMiniType> {
  readonly description: string;
  /** Whether the tool writes files. Clients may run read-only tools without asking the user. */
  readonly writes: boolean;
  readonly input: Input;
  /** Resolves to the lines of the answer. Throws CliError for input that the agent must correct. */
  run(input: z.output<Input>, context: ToolContext): Promise<readonly string[]>;
}

export function defineTool<Input extends z.ZodMiniType>(definition: Tool<Input>): Tool {
  return definition;
}

/** Reads whatever the commands take as a design. Files must be below the working folder. */
export async function readConfinedDesign(
  path: string,
  { environment, voice, requests }: ToolContext,
): Promise<DesignSource> {
  const design = await readDesignWithNotes(await confinedSource(path, voice), environment, voice);
  for (const request of design.requests ?? []) requests?.add(request);
  return { ...design, topology: withoutPrivateValues(design.topology) };
}
