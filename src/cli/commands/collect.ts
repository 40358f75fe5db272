import { standaloneCollectScript } from '../../bundle/operator-tools/collect-script.ts';
import { formatOption, type CliCommand } from '../command.ts';

export const collectCommand: CliCommand = {
  options: {},
  mostArguments: 0,
  async run({ options, environment }) {
    const script = standaloneCollectScript();
    const isJson = formatOption(options, ['text', 'json']) === 'json';
    environment.print(isJson ? `${JSON.stringify({ script })}\n` : script);
    return 0;
  },
};
