import path from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { shiftedClockVariables } from '../support/clock.ts';

const program = path.resolve(import.meta.dirname, '../../dist-cli/quorate.js');

/** The client's own limit of a minute would fail on a slow computer. */
const patience = { timeout: 540_000 };

/** Starts the built `quorate mcp` in a folder, and connects the official client to it. */
export async function connectAgent(cwd: string, args: readonly string[] = []) {
  const client = new Client({ name: 'test', version: '1' });
  await client.connect(
    new StdioClientTransport({
      command: process.execPath,
      args: [program, 'mcp', ...args],
      cwd,
      env: shiftedClockVariables,
    }),
    patience,
  );
  const call = async (name: string, input: Record<string, unknown>) => {
    const { content, isError } = await client.callTool({ name, arguments: input }, patience);
    const text = content.map((part) => (part.type === 'text' ? part.text : '')).join('');
    return { text, isError: isError === true };
  };
  return { client, call };
}
