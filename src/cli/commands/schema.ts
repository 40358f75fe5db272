import { topologyJsonSchemaText } from '../../design/model/json-schema.ts';
import type { CliCommand } from '../command.ts';

export const schemaCommand: CliCommand = {
  name: 'schema',
  synopsis: '> topology.schema.json',
  summary:
    'Print the JSON Schema of topology files. With it, editors complete and check a design as you type.',
  options: {},
  mostArguments: 0,
  async run({ environment }) {
    environment.print(topologyJsonSchemaText());
    return 0;
  },
};
