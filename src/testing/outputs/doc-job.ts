import { readPictureFonts } from '../../cli/picture/picture-fonts.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import type { DocJob } from '../../picture/files/doc-format.ts';
import { prepareMermaidExport, type JobOptions } from '../../picture/files/job.ts';
import type { Painter } from '../../picture/files/painter.ts';
import { AWKWARD_PIECES } from '../generators/awkward-text.ts';
import { topology } from '../topology-builder.ts';

/** A PNG with one transparent pixel. */
export const pixel = Uint8Array.from(
  Buffer.from(
    'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
    'base64',
  ),
);

/** A fast fake painter, which returns a one-pixel PNG. */
export const quickPainter: Painter = {
  png: async () => ({ bytes: pixel, notes: [] }),
  fonts: readPictureFonts,
};

const hostile = AWKWARD_PIECES.join('').slice(0, 200);

/** A design whose names are made of `AWKWARD_PIECES`, to test escaping. */
export const hostileDesign: Topology = topology()
  .zones(2)
  .stacked(2)
  .with((document) => {
    document.metadata.name = hostile;
    for (const host of document.hosts) host.name = hostile;
  })
  .build();

export function stubRenderJob(design: Topology, options: Partial<JobOptions> = {}): DocJob {
  return prepareMermaidExport(
    indexTopology(design),
    'cluster',
    { carry: true, ...options },
    quickPainter,
  );
}
