import { findSecrets, withoutSecrets } from '../../design/model/secrets/secrets.ts';
import type { Topology } from '../../design/model/topology.ts';
import { writeDocument } from '../../design/persistence/write-document.ts';
import { sourceSettings } from '../../design/site/package-source.ts';
import type { Exporter } from '../exporter.ts';

/**
 * The design itself, to open in Quorate again. It has no header line, because JSON has no comments.
 */
export const topologyJsonExporter: Exporter = {
  id: 'topology',
  title: { en: 'Topology' },
  export: ({ source }) => ({
    files: [
      {
        path: 'topology.json',
        content: writeDocument(withoutPasswords(source)),
        mode: 0o644,
        syntax: 'json',
      },
    ],
    notes: [],
  }),
};

/**
 * Removes passwords from the design's proxy and mirror URLs, so that `topology.json`, like the
 * config files, contains none.
 */
export function withoutPasswords(topology: Topology): Topology {
  const cleaned = (['httpProxy', ...sourceSettings, 'registryMirrors'] as const).flatMap((key) => {
    const value = topology.cluster[key];
    return findSecrets(value).length === 0
      ? []
      : [[key, withoutSecrets(value, ['cluster', key])] as const];
  });
  if (cleaned.length === 0) return topology;
  return { ...topology, cluster: { ...topology.cluster, ...Object.fromEntries(cleaned) } };
}
