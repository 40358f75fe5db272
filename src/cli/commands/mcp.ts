import { dirname } from 'node:path';
import { message, localizedTexts } from '../../design/model/message.ts';
import { CliError } from '../cli-error.ts';
import type { CliCommand } from '../command.ts';
import { isFolder } from '../input/files-below.ts';

const texts = localizedTexts({
  noFolder: '{folder} is not a directory.',
  root: 'Specify the directory that contains your designs: quorate mcp FOLDER.',
});

export const mcpCommand: CliCommand = {
  options: {},
  mostArguments: 1,
  async run({ positionals: [folder = '.'], language, environment }) {
    if (!(await isFolder(folder))) throw new CliError(message(texts.noFolder, { folder }));
    process.chdir(folder);
    // Refuses to serve the file system root, where desktop programs start their MCP servers by
    // default.
    if (dirname(process.cwd()) === process.cwd()) {
      throw new CliError(message(texts.root));
    }
    // Imports the MCP server lazily, because `quorate --help` loads this module too.
    const { serveStdio } = await import('@modelcontextprotocol/server/stdio');
    const { createMcpServer } = await import('../mcp/server.ts');
    serveStdio(() => createMcpServer(environment, language), {
      onerror: (error) => environment.log(`quorate: ${error.message}`),
    });
    // Returns at once, but the MCP server keeps the process alive until the agent closes its
    // standard input.
    return 0;
  },
};
