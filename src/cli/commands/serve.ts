import type { CliCommand } from '../command.ts';
import { showDesigner } from '../serve/show-designer.ts';

export const serveCommand: CliCommand = {
  options: { port: { type: 'string' } },
  mostArguments: 0,
  run: (invocation) => showDesigner(invocation, 'refuse'),
};
