import { isSameLocation } from '../../../design/model/wording/location-name.ts';
import { message, type Localized } from '../../../design/model/message.ts';
import { ElementRows } from '../../element-rows.ts';
import type { ImportedElement } from '../../importer.ts';
import type { FileLine } from '../facts.ts';
import type { Evidence } from './evidence.ts';
import { pickLocationFact } from './host-location.ts';
import { fileLinesMessage } from './merged-notes.ts';

const implied: Localized = { en: 'Inferred from the other files.' };

/** Collects the elements of an imported design, each with the file lines that it comes from. */
export class DesignRows extends ElementRows {
  /** Sorts elements so that the components of a host follow it. */
  elementsSortedByHost(): readonly ImportedElement[] {
    const { failureDomains, hosts, components } = this.rows;
    const onHost = new Map(hosts.map(({ id }) => [id, [id]]));
    for (const { host, id } of components) onHost.get(host)?.push(id);
    const ids = [...failureDomains.map(({ id }) => id), ...[...onHost.values()].flat()];
    const places = new Map(ids.map((id, at) => [id, at]));
    const sortIndexOf = ({ id }: ImportedElement): number => places.get(id) ?? ids.length;
    return this.elements.toSorted((a, b) => sortIndexOf(a) - sortIndexOf(b));
  }

  recordElement(id: string, name: string, readAs: string, places: readonly FileLine[]): void {
    const [first] = places;
    this.elements.push({
      id,
      name,
      readAs,
      evidence: first === undefined ? message(implied) : fileLinesMessage(places),
      confidence: first === undefined ? 'guess' : 'sure',
      alternatives: [],
    });
  }

  /**
   * Returns the id of the innermost failure domain that a file names. Missing domains are created.
   */
  ensureDomain(evidence: Evidence, facts: Evidence['machines']): string | undefined {
    let parent: string | undefined;
    for (const kind of ['region', 'zone', 'rack', 'hypervisor'] as const) {
      const fact = pickLocationFact(evidence, facts, kind);
      const name = fact?.[kind];
      if (fact === undefined || name === undefined) continue;
      const known = this.rows.failureDomains.find(
        (each) => each.kind === kind && isSameLocation(each.name, name) && each.parent === parent,
      );
      if (known !== undefined) parent = known.id;
      else {
        const id = this.newId(kind);
        this.rows.failureDomains.push({
          id,
          kind,
          name,
          ...(parent === undefined ? {} : { parent }),
        });
        this.recordElement(id, name, kind, [fact.at]);
        parent = id;
      }
    }
    return parent;
  }
}
