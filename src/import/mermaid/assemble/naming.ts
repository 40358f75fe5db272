import { uniqueNames } from '../../../format/slug.ts';
import type { Outline } from '../simplify/outline.ts';
import type { DiagramPart } from './parts.ts';
import { defaultNamePrefixOf, type DrawnHost } from './places.ts';
import { oneLine } from '../shapes/label-readings.ts';
import { shapeNameFromLabel } from '../shapes/roles.ts';

export interface PartNames {
  readonly of: (part: DiagramPart) => string;
  /** `etcd → node1` for each name that differs from the label. */
  readonly changed: readonly string[];
}

/**
 * Names components and endpoints by their label, or by the title of their box. If several have the
 * same label, their names come from their box, their host or a number.
 */
export function assignDiagramPartNames(
  outline: Outline,
  parts: readonly DiagramPart[],
  hosts: readonly DrawnHost[],
): PartNames {
  const hostOf = new Map(hosts.flatMap((host) => host.parts.map((part) => [part, host] as const)));
  const uses = new Map<string, number>();
  const kindAndNameKey = (part: DiagramPart): string =>
    `${part.kind} ${shapeNameFromLabel(part.label).toLowerCase()}`;
  for (const part of parts)
    uses.set(kindAndNameKey(part), (uses.get(kindAndNameKey(part)) ?? 0) + 1);
  const counters = new Map<string, number>();
  const nextNumberedName = (part: DiagramPart): string => {
    const prefix = defaultNamePrefixOf(part.kind);
    const n = (counters.get(prefix) ?? 0) + 1;
    counters.set(prefix, n);
    return `${prefix}-${n}`;
  };
  const wanted = parts.map((part) => {
    const label = shapeNameFromLabel(part.label);
    if (label !== '' && uses.get(kindAndNameKey(part)) === 1) return label;
    const host = hostOf.get(part);
    const box = part.box === undefined ? undefined : outline.boxes.get(part.box);
    // The title of a box inside a host names the component, if it is more than the role. The title
    // of other boxes names the host.
    const inside = box !== undefined && host?.box !== undefined && box.id !== host.box.id;
    const title = inside ? shapeNameFromLabel(box.title) || box.title : '';
    if (inside && title.toLowerCase() !== defaultNamePrefixOf(part.kind)) return title;
    if (host?.box === undefined) return nextNumberedName(part);
    // A load balancer is named like its host in the diagram. A master or member gets the exact host
    // name.
    return part.kind === 'load-balancer' ? host.drawnName : host.name;
  });
  // Names are made unique per kind, so a master and its etcd member can both have their host's
  // name, as with kubeadm.
  const names = new Map<DiagramPart, string>();
  for (const kind of new Set(parts.map((part) => part.kind))) {
    const alike = [...parts.entries()].filter(([, part]) => part.kind === kind);
    const unique = uniqueNames(
      alike.map(([at]) => wanted[at] ?? ''),
      (name) => name,
      Number.MAX_SAFE_INTEGER,
    );
    alike.forEach(([, part], at) => names.set(part, unique[at] ?? ''));
  }
  const changed = parts.flatMap((part) => {
    const label = shapeNameFromLabel(part.label);
    const name = names.get(part) ?? '';
    return label === '' || label === name ? [] : [`${oneLine(label)} → ${name}`];
  });
  return { of: (part) => names.get(part) ?? '', changed };
}
