/** v2 listed the placeholders of all elements in `checks.examples`, some of them with a prefix. */
import {
  listsPlaceholder,
  placeholderInterface,
  siteValuesIn,
} from '../../../model/provenance/placeholders.ts';
import { isRecord, type Fields } from '../../../model/utils/is-record.ts';
import { sameValue } from '../../../model/utils/same-value.ts';
import { listIn } from '../raw-values.ts';

/** Changes each element that can have placeholders, in the order in which v2 listed their values. */
function mapRawOwners(parent: Fields, change: (owner: Fields) => Fields): Fields {
  const mapped = { ...parent };
  for (const key of ['failureDomains', 'hosts', 'endpoints', 'devices', 'network', 'hostSubnets']) {
    const value = parent[key];
    const next = Array.isArray(value)
      ? value.map((it) => (isRecord(it) ? mapRawOwners(change(it), change) : it))
      : isRecord(value) && mapRawOwners(value, change);
    if (next && !sameValue(next, value)) mapped[key] = next;
  }
  return mapped;
}

const interfaceEntry = (owner: Fields, value: string): string =>
  `interface:${owner['id']}:${value}`;

/** Gives each entry of `checks.examples` to every element that has its value. */
export function withPlaceholdersOnElements(document: Fields): Fields {
  if (!isRecord(document['checks']) || !('examples' in document['checks'])) return document;
  const { examples, ...checks } = document['checks'];
  if (!Array.isArray(examples ?? [])) return document;
  const listed = new Set(listIn(examples));
  // An address that the user had also entered as the API's was real.
  if (isRecord(document['cluster'])) listed.delete(document['cluster']['endpoint']);
  return mapRawOwners({ ...document, checks }, (owner) => {
    // The name of a new host counted as kept once its address was real.
    const isNew = listIn(owner['addresses']).every((each) => !each || listed.has(each));
    const placeholders = siteValuesIn(owner).filter((value) =>
      value === owner['name']
        ? !('address' in owner) &&
          (listed.has(`name:${value}`) || (isNew && listed.has(`new-host:${value}`)))
        : listed.has(value) || listed.has(interfaceEntry(owner, value)),
    );
    return placeholders[0] ? { ...owner, placeholders } : owner;
  });
}

/**
 * In v2, an omitted interface was real if another host specified `eth0` and it held no VIP. It is
 * written out, because v3 reads every omitted one as a placeholder, and would export other files.
 */
export function withImpliedInterfaces(document: Fields): Fields {
  const [hosts, components, endpoints] = ['hosts', 'components', 'endpoints'].map((key) =>
    listIn(document[key]).filter(isRecord),
  ) as [Fields[], Fields[], Fields[]];
  const members = endpoints.flatMap((each) => each['members']);
  const holders = components.flatMap(({ id, host }) => (members.includes(id) ? host : []));
  const isImplied = (host: unknown): host is Fields =>
    isRecord(host) && host['interface'] == null && !holders.includes(host['id']);
  const isSpecified = hosts.some(
    (host) =>
      host['interface'] === placeholderInterface && !listsPlaceholder(host, placeholderInterface),
  );
  if (!isSpecified) return document;
  return {
    ...document,
    hosts: listIn(document['hosts']).map((host) =>
      isImplied(host) ? { ...host, interface: placeholderInterface } : host,
    ),
  };
}

/**
 * The document with its placeholders as the list of v2, for its hash. Exports, reviews and hosts hold
 * hashes that were made with that list. A value that another element has confirmed gets the id of
 * its element, so that different designs have different hashes.
 */
export function withPlaceholdersAsList(document: Fields): Fields {
  const confirmed = new Set<string>();
  const listed: [Fields, string][] = [];
  const plain = mapRawOwners(document, ({ placeholders, ...owner }) => {
    for (const value of siteValuesIn(owner))
      if (listIn(placeholders).includes(value)) listed.push([owner, value]);
      else confirmed.add(value);
    return owner;
  });
  const examples = new Set(
    listed.map(([owner, value]) => (confirmed.has(value) ? interfaceEntry(owner, value) : value)),
  );
  return examples.size === 0
    ? plain
    : { ...plain, checks: { ...(plain['checks'] as Fields), examples: [...examples] } };
}
