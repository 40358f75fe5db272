import { McpServer, type CallToolResult } from '@modelcontextprotocol/server';
import { renderMessage, type Language } from '../../design/model/message.ts';
import { z } from '../../design/model/schema/z.ts';
import { toolVersion } from '../../design/model/version.ts';
import { CliError } from '../cli-error.ts';
import type { CliEnvironment } from '../command.ts';
import { mostEntries } from '../edit/changes.ts';
import { messageRenderer } from '../edit/voice.ts';
import { designTool } from './design-tool.ts';
import { exportTool } from './export-tool.ts';
import { instructions } from './instructions.ts';
import { planTool, reviewTool, whatIfTool } from './reading-tools.ts';
import type { Tool, ToolContext } from './tool.ts';

const tools: Readonly<Record<string, Tool>> = {
  design: designTool,
  review: reviewTool,
  what_if: whatIfTool,
  plan: planTool,
  export: exportTool,
};

/** The server for one connection. Its tools use the files below the working folder. */
export function createMcpServer(outer: CliEnvironment, language: Language): McpServer {
  const server = new McpServer({ name: 'quorate', version: toolVersion }, { instructions });
  // Gives tools an empty input and sends their output to standard error, because standard input and
  // output carry the MCP protocol.
  const environment = {
    ...outer,
    readStandardInput: async () => new Uint8Array(),
    print: outer.log,
  };
  const context: ToolContext = {
    environment,
    voice: messageRenderer(language, 'agent'),
    written: new Map(),
  };
  // Runs tool calls one at a time. Agents send them in parallel, but each must see the previous
  // one's writes.
  let queue: Promise<unknown> = Promise.resolve();
  for (const [name, tool] of Object.entries(tools)) {
    const annotations = { readOnlyHint: !tool.writes, openWorldHint: false };
    const config = {
      description: tool.description,
      inputSchema: withJsonSchema(tool.input),
      annotations,
    };
    server.registerTool(name, config, (input) => {
      const answered = queue.then(() => callTool(tool, input, context));
      queue = answered;
      return answered;
    });
  }
  return server;
}

async function callTool(tool: Tool, input: unknown, context: ToolContext): Promise<CallToolResult> {
  try {
    const requests = new Set<string>();
    const lines = await tool.run(input, { ...context, requests });
    const unsaid = [...requests].filter((request) => !lines.includes(request));
    return { content: [{ type: 'text', text: [...lines, ...unsaid].join('\n') }] };
  } catch (error) {
    const isRefusal = error instanceof CliError;
    if (!isRefusal) context.environment.log(String((error as Error).stack));
    const text = isRefusal
      ? renderMessage(error.reason, context.voice.language)
      : (error as Error).message;
    return { content: [{ type: 'text', text }], isError: true };
  }
}

/** Adds the JSON Schema that the MCP SDK needs, because zod/mini schemas do not provide one. */
function withJsonSchema(schema: z.ZodMiniType) {
  const toJsonSchema = (): Record<string, unknown> => {
    const { $schema: _, ...rest } = z.toJSONSchema(schema, {
      io: 'input',
      // Omits limits that ordinary calls never reach, to keep the schema short. They are still
      // enforced.
      override: ({ jsonSchema }) => {
        delete jsonSchema.minLength;
        delete jsonSchema.propertyNames;
        if (jsonSchema.additionalProperties !== false) delete jsonSchema.additionalProperties;
        if (jsonSchema.maxItems === mostEntries) delete jsonSchema.maxItems;
      },
    });
    return rest;
  };
  return {
    '~standard': {
      ...schema['~standard'],
      jsonSchema: { input: toJsonSchema, output: toJsonSchema },
    },
  };
}
