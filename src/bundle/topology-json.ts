import { writeDocument } from '../design/persistence/write-document.ts';
import type { Exporter } from './exporter.ts';

/**
 * The design itself, to open in Quorate again. It has no header line, because JSON has no comments.
 */
export const topologyJsonExporter: Exporter = {
  id: 'topology',
  title: { en: 'Topology' },
  export: ({ index }) => ({
    files: [
      {
        path: 'topology.json',
        content: writeDocument(index.topology),
        mode: 0o644,
        syntax: 'json',
      },
    ],
    notes: [],
  }),
};
