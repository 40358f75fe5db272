import type { Exporter } from '../exporter.ts';
import { bundledCollectScript } from './collect-script.ts';

/** `tools/collect.sh`: copies the files of the running hosts, for a comparison with the design. */
export const collectExporter: Exporter = {
  id: 'collect',
  title: { en: 'Files of running hosts' },
  export: ({ header, site }) => {
    if (site.hosts.length === 0) return { files: [], notes: [] };
    const names = site.hosts.map(({ name }) => name);
    const content = bundledCollectScript(header, names);
    return {
      files: [{ path: 'tools/collect.sh', content, mode: 0o755, syntax: 'shell' }],
      notes: [],
    };
  },
};
