import { isDevice } from '../../../design/model/load-balancing/devices.ts';
import type { MermaidSubgraph, MermaidVertex } from '../../../format/print-mermaid.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { FailureDomain, Host } from '../../../design/model/topology.ts';
import {
  meaningOfElements,
  meaningOfHostBox,
  mermaidBox,
  mermaidVertex,
} from '../../../picture/mermaid/drawing.ts';
import {
  arrangeLocations,
  collapsedDomain,
  componentVertexInHostBox,
  componentNumbers,
  hostsWithoutLocation,
  outermostDomains,
} from '../../../picture/mermaid/failure-domains.ts';
import { isWorkerOnlyHost, componentsByRank } from '../../../picture/mermaid/hosts.ts';
import { deepestNesting } from '../../../picture/mermaid/locations.ts';
import { kindWords } from '../../../picture/mermaid/words.ts';
import {
  earlierHostVertex,
  earlierMostWorkers,
  earlierWorkersVertex,
  hadManyWorkers,
} from './hosts.ts';
import type { EarlierWriter } from './writer.ts';

export function drawEarlierDomains(drawing: EarlierWriter, index: TopologyIndex): void {
  const isEarlier = drawing.options.beforeHostIds === true;
  const workersAsOne = isEarlier
    ? index.workers.length > earlierMostWorkers
    : hadManyWorkers(index);
  const numbers = componentNumbers(index);

  const hostShape = (host: Host): Shape => {
    const name = drawing.nameOf(host);
    const components = index.componentsOnHost.get(host.id) ?? [];
    if (!isEarlier && drawing.options.detail === 'roles') {
      return earlierHostVertex(drawing, index, host, componentsByRank(index, host));
    }
    const id = drawing.hostId(host, meaningOfHostBox(host, components));
    if (components.length === 0 || isDevice(host.id))
      return mermaidVertex(id, drawing.labelWithAddress(name, host), 'rect');
    if (drawing.options.detail === 'roles') {
      const roles = [...new Set(components.map(({ kind }) => kindWords[kind]))];
      return mermaidVertex(id, `${name}\n${roles.join(', ')}`, 'rect');
    }
    const inside = components.map((component) =>
      componentVertexInHostBox(drawing, host, component, numbers),
    );
    return mermaidBox(id, drawing.titleWithAddress(name, host), inside);
  };
  const hostShapes = (hosts: readonly Host[]): Shape[] => {
    const together = workersAsOne ? hosts.filter((host) => isWorkerOnlyHost(index, host)) : [];
    const apart = new Set(isEarlier || together.length > 1 ? together : []);
    const shapes = hosts.filter((host) => !apart.has(host)).map(hostShape);
    return apart.size === 0 ? shapes : [...shapes, earlierWorkersVertex(drawing, index, together)];
  };
  const domainShape = (domain: FailureDomain, depth: number): Shape => {
    if (depth === deepestNesting) return collapsedDomain(drawing, index, domain);
    const name = drawing.nameOf(domain);
    // Up to 0.3, such a zone's ID did not state its kind, because a box around hosts that list
    // their roles is read as a zone.
    const isPlain =
      isEarlier &&
      domain.kind === 'zone' &&
      drawing.options.detail === 'roles' &&
      (index.hostsIn.get(domain.id) ?? [])
        .flatMap((host) => componentsByRank(index, host))
        .some((each) => each.kind !== 'worker' && !isDevice(each.id));
    const id = isPlain ? drawing.newId(name, meaningOfElements(domain)) : drawing.domainId(domain);
    const inside = arrangeLocations(
      (index.domainsIn.get(domain.id) ?? []).map((child) => domainShape(child, depth + 1)),
      hostShapes(index.hostsIn.get(domain.id) ?? []),
    );
    // Mermaid draws an empty box as an odd rectangle, so an empty domain is a shape with a name.
    return inside.length === 0
      ? mermaidVertex(id, name, 'rect')
      : { ...mermaidBox(id, name, inside), direction: 'TB' };
  };

  drawing.statements.push(
    ...arrangeLocations(
      outermostDomains(index).map((domain) => domainShape(domain, 0)),
      hostShapes(hostsWithoutLocation(index)),
    ),
  );
}

type Shape = MermaidVertex | MermaidSubgraph;
