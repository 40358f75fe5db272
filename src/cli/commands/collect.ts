import { collectScript } from '../../bundle/installers/collect-script.ts';
import type { CliCommand } from '../command.ts';

export const collectCommand: CliCommand = {
  name: 'collect',
  synopsis: '> collect.sh',
  summary:
    'Print a script that copies the config files of running hosts over ssh. Run it as “sh collect.sh FOLDER USER@HOST…”, then give the folder to import or diff.',
  options: {},
  mostArguments: 0,
  async run({ environment }) {
    environment.print(collectScript());
    return 0;
  },
};
