import type { CliCommand } from './command.ts';
import { commandHelps, type CommandName } from './help/commands.ts';

/** Loads each command when it is used, so that small ones answer at once. */
export const commandLoaders: Readonly<Record<CommandName, () => Promise<CliCommand>>> = {
  new: async () => (await import('./commands/new.ts')).newCommand,
  design: async () => (await import('./commands/design.ts')).designCommand,
  edit: async () => (await import('./commands/edit.ts')).editCommand,
  collect: async () => (await import('./commands/collect.ts')).collectCommand,
  import: async () => (await import('./commands/import.ts')).importCommand,
  check: async () => (await import('./commands/check.ts')).checkCommand,
  rules: async () => (await import('./commands/rules.ts')).rulesCommand,
  analyze: async () => (await import('./commands/analyze.ts')).analyzeCommand,
  simulate: async () => (await import('./commands/simulate.ts')).simulateCommand,
  compare: async () => (await import('./commands/compare.ts')).compareCommand,
  diff: async () => (await import('./commands/diff.ts')).diffCommand,
  plan: async () => (await import('./commands/plan.ts')).planCommand,
  render: async () => (await import('./commands/render.ts')).renderCommand,
  export: async () => (await import('./commands/export.ts')).exportCommand,
  share: async () => (await import('./commands/share.ts')).shareCommand,
  open: async () => (await import('./commands/open.ts')).openCommand,
  serve: async () => (await import('./commands/serve.ts')).serveCommand,
  schema: async () => (await import('./commands/schema.ts')).schemaCommand,
  mcp: async () => (await import('./commands/mcp.ts')).mcpCommand,
};

/** Commands that run until they are stopped, and so have no result to write to a file. */
const servers: ReadonlySet<CommandName> = new Set(['open', 'serve', 'mcp']);

/** The options of a command, followed by those that all commands share. */
export function allOptions(name: CommandName, { options }: CliCommand): CliCommand['options'] {
  return {
    ...options,
    ...(!servers.has(name) && {
      output: { type: 'string', short: 'o' },
      force: { type: 'boolean' },
    }),
    ...(commandHelps[name].formats.length > 0 && { format: { type: 'string' } }),
    language: { type: 'string' },
  };
}
