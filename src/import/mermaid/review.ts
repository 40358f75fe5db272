import { localizedTexts, message } from '../../design/model/message.ts';
import type { ImportedShape } from '../importer.ts';
import { originalShapeIdOf, interpretationOf, type ReadDiagram } from './simplify/drawing.ts';
import type { Recognised } from './assemble/recognised.ts';
import { enclosingSubgraphs } from './simplify/outline.ts';
import type { DiagramPart } from './assemble/parts.ts';
import type { DrawnHost } from './assemble/places.ts';
import { oneLine } from './shapes/label-readings.ts';

const texts = localizedTexts({
  inside: 'It is inside the host “{box}”.',
});

/**
 * Explains the result for each shape and subgraph, in text order.
 * @param elements ids of elements by their shape
 */
export function explainImportedShapes(
  recognised: Recognised,
  elements: ReadonlyMap<string, readonly string[]>,
): readonly ImportedShape[] {
  const review = new Review(recognised, elements);
  const { vertices, boxes, order } = recognised.drawing.original;
  return [
    ...[...vertices.values()].map(({ id, label }) => review.reviewVertex(id, label)),
    ...[...boxes.values()].map(({ id, title }) => review.reviewBox(id, title)),
  ].toSorted((a, b) => (order.get(a.node) ?? 0) - (order.get(b.node) ?? 0));
}

type Made = Pick<ImportedShape, 'readAs' | 'evidence' | 'confidence' | 'alternatives'> &
  Partial<ImportedShape>;

class Review {
  readonly #drawing: ReadDiagram;
  readonly #elements: ReadonlyMap<string, readonly string[]>;
  readonly #parts = new Map<string, DiagramPart[]>();
  readonly #hostOf = new Map<DiagramPart, DrawnHost>();
  readonly #hosts = new Map<string, DrawnHost[]>();
  readonly #kinds = new Map<DiagramPart, string>();

  constructor(
    { drawing, parts, hosts, vips }: Recognised,
    elements: ReadonlyMap<string, readonly string[]>,
  ) {
    this.#drawing = drawing;
    this.#elements = elements;
    for (const part of parts) {
      for (const id of new Set(part.shapes.map((shape) => originalShapeIdOf(drawing, shape)))) {
        addTo(this.#parts, id, part);
      }
    }
    for (const host of hosts) {
      for (const part of host.parts) this.#hostOf.set(part, host);
      if (host.box !== undefined) addTo(this.#hosts, originalShapeIdOf(drawing, host.box.id), host);
    }
    for (const vip of vips) if (vip.part !== undefined) this.#kinds.set(vip.part, vip.kind);
  }

  reviewVertex(node: string, label: string): ImportedShape {
    const made = this.#describeParts(node) ?? this.#describeNonElement(node);
    return this.#toImportedShape(node, label, false, made);
  }

  reviewBox(node: string, title: string): ImportedShape {
    const reading = interpretationOf(this.#drawing, node);
    const { evidence, confidence, alternatives, domain, forced } = reading;
    const own = this.#describeParts(node);
    if (own !== undefined) return this.#toImportedShape(node, title, true, own);
    const hosts = this.#hosts.get(node) ?? [];
    const [host] = hosts;
    if (host !== undefined) {
      const said = forced === 'host';
      return this.#toImportedShape(node, title, true, {
        readAs: 'host',
        count: hosts.length,
        evidence: said ? evidence : host.evidence,
        confidence: said ? 'sure' : 'likely',
        alternatives: said ? [] : ['group', 'zone', 'rack'],
        ...this.#zoneOf(host),
      });
    }
    const readAs = domain ?? (forced === 'note' ? 'note' : 'group');
    return this.#toImportedShape(node, title, true, {
      readAs,
      evidence,
      confidence,
      alternatives: readAs === 'group' && forced === undefined ? [] : alternatives,
    });
  }

  #describeParts(node: string): Made | undefined {
    const parts = this.#parts.get(node) ?? [];
    const [first] = parts;
    if (first === undefined) return undefined;
    const kinds = new Map<string, number>();
    for (const part of parts) {
      const kind = this.#kinds.get(part) ?? part.kind;
      kinds.set(kind, (kinds.get(kind) ?? 0) + 1);
    }
    const reading = interpretationOf(this.#drawing, node);
    const host = this.#hostOf.get(first);
    const box = host?.box === undefined ? undefined : originalShapeIdOf(this.#drawing, host.box.id);
    const beside = host?.parts.find((part) => part !== first);
    const shared =
      box ??
      (beside === undefined ? undefined : originalShapeIdOf(this.#drawing, beside.shapes[0] ?? ''));
    return {
      readAs: [...kinds.keys()].join('+'),
      count: Math.max(...kinds.values()),
      evidence: reading.roles.length > 0 ? reading.evidence : first.evidence,
      confidence: reading.roles.length > 0 ? reading.confidence : 'likely',
      alternatives: reading.alternatives,
      ...(shared === undefined || shared === node ? {} : { host: shared }),
      ...(host === undefined ? {} : this.#zoneOf(host)),
    };
  }

  /** A shape without its own element: part of a host, or a note. */
  #describeNonElement(node: string): Made {
    const { original, expansion } = this.#drawing;
    const { evidence, confidence, alternatives, forced } = interpretationOf(this.#drawing, node);
    const machine = enclosingSubgraphs(original, node).find(
      ({ id }) => this.#hosts.has(id) || this.#parts.has(id) || expansion.machines.has(id),
    );
    if (machine === undefined || forced === 'note') {
      return { readAs: 'note', evidence, confidence, alternatives };
    }
    return {
      readAs: 'inside',
      evidence: message(texts.inside, { box: oneLine(machine.title) }),
      confidence: 'likely',
      alternatives: ['note'],
      host: machine.id,
    };
  }

  #zoneOf(host: DrawnHost): { zone?: string } {
    return host.domain === undefined ? {} : { zone: originalShapeIdOf(this.#drawing, host.domain) };
  }

  #toImportedShape(node: string, label: string, box: boolean, made: Made): ImportedShape {
    const elements = this.#elements.get(node) ?? [];
    return { node, label, box, count: 1, elements: [...new Set(elements)], ...made };
  }
}

function addTo<T>(map: Map<string, T[]>, key: string, value: T): void {
  const list = map.get(key);
  if (list === undefined) map.set(key, [value]);
  else list.push(value);
}
