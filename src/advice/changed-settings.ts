import { DiffDescriber } from '../design/diff/describe-diff.ts';
import { withDeviceCards } from '../design/graph/device-cards.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { isDevice } from '../design/model/load-balancing/devices.ts';
import { localizedTexts, message, type Message } from '../design/model/message.ts';
import { properties, type PropertyOwner } from '../design/model/properties/registry.ts';
import { isPlaceholder } from '../design/model/provenance/placeholders.ts';
import type { z } from '../design/model/schema/z.ts';
import type { Fields } from '../design/model/utils/is-record.ts';
import { sameValue } from '../design/model/utils/same-value.ts';

const texts = localizedTexts({
  changed: '{field} ({was} → {is})',
  dropped: '{field} ({was})',
  ofHost: '{field} of {name}',
});

/** The properties that only say how the parts are connected, or where a value came from. */
const structuralProperties =
  'name host members devices faults waivers placeholders unknown leftOut imported'.split(' ');

/**
 * Words the settings that change, and those that leave with a load balancer or an endpoint. It
 * compares the two designs, so that no switch or repair can change a setting without naming it.
 * @param skipped the properties that the caller names in another way
 */
export function changedSettingsOf(
  before: TopologyIndex,
  after: TopologyIndex,
  skipped: readonly string[],
): Record<'changes' | 'drops', Message[]> {
  const unlisted = new Set([...structuralProperties, ...skipped]);
  const [was, is] = [before.topology, after.topology];
  const describer = new DiffDescriber(was, is);
  const lists = { changes: new Map<string, Message>(), drops: new Map<string, Message>() };
  const compare = (owner: PropertyOwner, old: Fields, now: Fields | undefined): void => {
    const { usual } = properties[owner];
    const shape: Readonly<Record<string, z.ZodMiniType>> = properties[owner].shape;
    const list = now === undefined || now['kind'] !== old['kind'] ? 'drops' : 'changes';
    for (const field of old === now ? [] : Object.keys(properties[owner].rows)) {
      const [from, to] = [old[field], now?.[field]];
      if (unlisted.has(field) || sameValue(from, to)) continue;
      const isUnset =
        from === undefined ||
        sameValue(from, usual[field] ?? shape[field]?.safeParse(undefined).data) ||
        (typeof from === 'string' && isPlaceholder(old, from));
      if (isUnset && (list === 'drops' || field === 'address')) continue;
      for (const told of describer.describeProperty(
        owner,
        { field, before: from, after: to },
        String(old['id']),
      )) {
        const label = told.field ?? field;
        const name = String(old['name']);
        const text = message(list === 'drops' ? texts.dropped : texts.changed, {
          field: owner === 'host' ? message(texts.ofHost, { field: label, name }) : label,
          was: told.before,
          is: told.after,
        });
        lists[list].set(JSON.stringify(text), text);
      }
    }
  };
  for (const part of ['metadata', 'cluster', 'network', 'assumptions', 'checks'] as const)
    compare(part, was[part], is[part]);
  for (const [at, each] of before.loadBalancers.entries())
    compare(each.kind, each, after.loadBalancers[at] ?? after.loadBalancers[0]);
  for (const each of was.endpoints)
    compare(
      each.kind,
      each,
      after.endpoints.get(each.id) ?? is.endpoints[was.endpoints.indexOf(each)],
    );
  for (const each of was.etcdClusters) compare('etcd-cluster', each, after.clusters.get(each.id));
  const cards = new Map(withDeviceCards(after).topology.hosts.map((each) => [each.name, each]));
  for (const each of withDeviceCards(before).topology.hosts) {
    const now = cards.get(each.name);
    if (now === undefined) continue;
    // A host and the device of its name have only their location in common.
    const isSameHost = now.id === each.id && !isDevice(now.id);
    compare('host', each, isSameHost ? now : { ...each, failureDomain: now.failureDomain });
  }
  return { changes: [...lists.changes.values()], drops: [...lists.drops.values()] };
}
