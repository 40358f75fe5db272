import { configuredEndpointAddress } from '../../../design/graph/endpoint-target.ts';
import { nodeAddress, type TopologyIndex } from '../../../design/graph/topology-index.ts';
import { shortHostName } from '../../../design/layout/short-names.ts';
import { inLanguage, type Language } from '../../../design/model/message.ts';
import { kindNames, type ElementKind } from '../../../design/model/wording/kind-names.ts';
import { serviceKinds } from '../../../design/services/kinds.ts';
import type { SvgElement } from '../../../format/svg-element.ts';
import { drawPictureWithBoxes, type DrawnDesign } from '../../../picture/drawn/draw-picture.ts';
import type { PictureOptions } from '../../../picture/drawn/options.ts';
import type { PictureBox } from '../../../picture/drawn/table.ts';
import { shownDesign } from '../../../picture/shown-design.ts';
import { severities, type Severity } from '../../../verdict/diagnostics/diagnostic.ts';

/** The worst severity of each element, by id. */
export type Severities = ReadonlyMap<string, Severity>;

/** An element at its place in the picture, for screen readers. */
export interface EmbedShape {
  readonly area: PictureBox;
  /** The name of its kind, such as “host”. */
  readonly kind: string;
  /** Its name and address, as far as the picture has them. */
  readonly label: string;
  readonly severity?: Severity | undefined;
}

export interface SeverityBadge {
  readonly area: PictureBox;
  readonly severity: Severity;
}

/** All that an embed shows below its verdict. It has no id or other value of the design. */
export interface EmbedDrawing {
  readonly picture: SvgElement;
  readonly shapes: readonly EmbedShape[];
  readonly badges: readonly SeverityBadge[];
}

type EmbedParts = Pick<PictureOptions, 'addresses' | 'notes' | 'workers' | 'legend' | 'ports'>;

export interface EmbedLook {
  readonly theme: 'light' | 'dark';
  /** Whether the frame is a phone in portrait. */
  readonly isUpright: boolean;
}

/** A narrow picture is scaled down less, so its text is larger. */
const uprightWidth = 400;

export function drawForEmbed(
  index: TopologyIndex,
  severityOf: Severities,
  { isUpright, ...options }: EmbedLook & EmbedParts & { readonly language: Language },
): EmbedDrawing {
  const { picture, areas, table, externalServices } = drawPictureWithBoxes(index, {
    ...options,
    title: false,
    ...(isUpright && { width: uprightWidth }),
  });
  const drawn = new Set(textsOf(picture).flatMap(wordsOf));
  const named = namedElements(shownDesign(index, options.addresses !== false).index);
  const shapes = named.flatMap(({ id, kind, names }): EmbedShape[] => {
    const area = areas.get(id);
    if (area === undefined) return [];
    const shown = names.filter((name) => name !== '' && wordsOf(name).every((w) => drawn.has(w)));
    const severity = severityOf.get(id);
    const words = { kind: inLanguage(kindNames[kind], options.language), label: shown.join(' ') };
    return [{ area, ...words, ...(severity && { severity }) }];
  });
  const kind = inLanguage(serviceKinds.other.title, options.language);
  const services = [
    ...table.rows
      .flatMap(({ cards }) => cards)
      .flatMap(({ box, services: names }) => names.map((label) => ({ area: box, kind, label }))),
    ...externalServices.map(({ box, name, addresses }) => ({
      area: box,
      kind,
      label: [name, ...addresses].join(' '),
    })),
  ];
  // The hosts of a shape such as “12 workers” are listed once.
  const distinct = new Map([...shapes, ...services].map((shape) => [JSON.stringify(shape), shape]));
  return { picture, shapes: [...distinct.values()], badges: badgesOf(areas, severityOf) };
}

function textsOf({ children }: SvgElement): string[] {
  return children.flatMap((child) => (typeof child === 'string' ? child : textsOf(child)));
}

/** The names and addresses in a text, without a port or the punctuation after them. */
function wordsOf(text: string): string[] {
  return text
    .split(/[\s,;()[\]，。、；：（）]/)
    .map((word) => word.replace(/^([^:]+):\d+$/, '$1').replace(/[.:]$/, ''));
}

function namedElements(
  index: TopologyIndex,
): readonly { id: string; kind: ElementKind; names: readonly string[] }[] {
  const { failureDomains, hosts, components, endpoints, cluster } = index.topology;
  return [
    ...failureDomains.map(({ id, kind, name }) => ({ id, kind, names: [name] })),
    ...hosts.map((host) => ({
      id: host.id,
      kind: 'host' as const,
      names: [shortHostName(index, host.name), nodeAddress(host) ?? ''],
    })),
    ...components.map(({ id, kind, name }) => ({ id, kind, names: [shortHostName(index, name)] })),
    ...endpoints.map((endpoint) => ({
      id: endpoint.id,
      kind: endpoint.kind,
      names: [endpoint.name, configuredEndpointAddress(endpoint) ?? cluster.endpoint],
    })),
  ];
}

/** One badge for each shape that has problems. It shows the worst one. */
function badgesOf(areas: DrawnDesign['areas'], severityOf: Severities): readonly SeverityBadge[] {
  const badges = new Map<string, SeverityBadge>();
  for (const [id, severity] of severityOf) {
    const area = areas.get(id);
    if (area === undefined) continue;
    // Key by position, so that a host and its only component, which share a shape, get one badge.
    const key = `${area.x} ${area.y}`;
    const known = badges.get(key)?.severity;
    if (known === undefined || severities.indexOf(severity) < severities.indexOf(known)) {
      badges.set(key, { area, severity });
    }
  }
  return [...badges.values()];
}
