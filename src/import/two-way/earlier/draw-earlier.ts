import { withDeviceCards } from '../../../design/graph/device-cards.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { componentKinds } from '../../../design/model/schema/components.ts';
import {
  drawCollapsedDomains,
  drawDomainCounts,
} from '../../../picture/mermaid/failure-domains.ts';
import { drawComponentCounts } from '../../../picture/mermaid/summary.ts';
import type { Diagram, EarlierOptions, ViewId } from '../../../picture/mermaid/view.ts';
import { ClusterOfVersion3 } from './cluster-0.3.ts';
import { ClusterOfVersion4 } from './cluster-0.4.ts';
import { drawEarlierEtcd } from './etcd.ts';
import { drawEarlierDomains } from './failure-domains.ts';
import { drawEarlierLoadBalancing } from './load-balancing.ts';
import { drawEarlierTraffic } from './traffic.ts';
import { EarlierWriter } from './writer.ts';

type EarlierDetail = (drawing: EarlierWriter) => void;

/**
 * Reproduces a view as an earlier release drew it, selected by `options`. It uses the most detailed
 * variant that fits the size limits.
 */
export function drawEarlierView(
  design: TopologyIndex,
  view: ViewId,
  options: EarlierOptions,
): Diagram {
  const hasNotes = options.beforeNotes !== true;
  const index = hasNotes ? withDeviceCards(design) : design;
  for (const detail of renderersByDetailLevel(index, view, options)) {
    for (const noted of hasNotes ? [index, undefined] : [undefined]) {
      const drawing = new EarlierWriter(options, index.topology);
      detail(drawing);
      const { diagram, fits } = drawing.finish(noted);
      if (fits) return diagram;
    }
  }
  const drawing = new EarlierWriter(options, index.topology);
  if (view === 'failure-domains') drawDomainCounts(drawing, index);
  else drawComponentCounts(drawing, index, countedKinds[view]);
  return drawing.finish(hasNotes ? index : undefined).diagram;
}

const countedKinds = {
  cluster: componentKinds,
  'load-balancing': ['load-balancer', 'control-plane'],
  traffic: ['load-balancer', 'control-plane'],
  etcd: ['control-plane', 'etcd'],
} as const;

function renderersByDetailLevel(
  index: TopologyIndex,
  view: ViewId,
  options: EarlierOptions,
): EarlierDetail[] {
  switch (view) {
    case 'cluster': {
      const Cluster = options.beforeHostIds === true ? ClusterOfVersion3 : ClusterOfVersion4;
      return [options.detail === 'roles', true].map(
        (rolesOnly) => (drawing) => new Cluster(drawing, index, rolesOnly).draw(),
      );
    }
    case 'load-balancing':
      return [(drawing) => drawEarlierLoadBalancing(drawing, index)];
    case 'traffic':
      return [(drawing) => drawEarlierTraffic(drawing, index)];
    case 'etcd':
      return [7, 0].map((mostMeshed) => (drawing) => drawEarlierEtcd(drawing, index, mostMeshed));
    case 'failure-domains':
      return [
        (drawing) => drawEarlierDomains(drawing, index),
        (drawing) => drawCollapsedDomains(drawing, index, 'innermost'),
        (drawing) => drawCollapsedDomains(drawing, index, 'outermost'),
      ];
  }
}
