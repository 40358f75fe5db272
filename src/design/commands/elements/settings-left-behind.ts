import { joinMessagesWith, localizedTexts, message, type Message } from '../../model/message.ts';
import { cidrContains, cidrsOverlap, parseCidr } from '../../model/network/ip.ts';
import { propertyLabels } from '../../model/properties/registry.ts';
import type { Topology } from '../../model/topology.ts';
import { joinWithAnd } from '../../model/wording/join-list.ts';

const texts = localizedTexts({
  settings: 'These settings still refer to an address in {cidr}: {settings}.',
  vlans:
    'The hosts in {cidr} still have {count|VLAN|VLANs} {vlans}. If this network uses another VLAN, change it on these hosts.',
  sentences: '{one} {next}',
});

const addressInText = /\d{1,3}(?:\.\d{1,3}){3}|[\da-f]{1,4}(?::[\da-f]{0,4}){2,7}/gi;

/**
 * Names the settings that still have an address of the old network after a move, such as the DNS
 * servers, and the VLAN that the hosts have kept. It searches all values, so a new setting needs no
 * entry here.
 * @param hasMoved whether an address counts. By default, all in the old network do.
 */
export function describeSettingsLeftBehind(
  { cluster, network, endpoints, components, etcdClusters, hosts }: Topology,
  oldText: string,
  newText: string,
  hasMoved: (address: string) => boolean = () => true,
): Message | undefined {
  const [from = '', to = ''] = [oldText, newText].map(
    (each) => parseCidr(each.normalize('NFKC').trim())?.text,
  );
  const isLeft = (value: unknown): boolean =>
    (JSON.stringify(value ?? '').match(addressInText) ?? []).some(
      (each) => cidrContains(from, each) && !cidrContains(to, each) && hasMoved(each),
    );
  const labels = [
    ['cluster', cluster] as const,
    ['network', network] as const,
    ...[...endpoints, ...components].map((each) => [each.kind, each] as const),
    ...etcdClusters.map((each) => ['etcd-cluster', each] as const),
  ].flatMap(([owner, values]) =>
    Object.entries(values).flatMap(([name, value]) =>
      name !== 'name' && isLeft(value) ? propertyLabels(owner, [name]) : [],
    ),
  );
  const settings = [...new Map(labels.map((each) => [JSON.stringify(each), each])).values()];
  const moved = cidrsOverlap(from, to)
    ? []
    : hosts.filter(({ addresses: [address = ''] }) => cidrContains(to, address));
  const vlans = [...new Set(moved.flatMap(({ vlan }) => vlan?.toString() ?? []))];
  const notes = [
    ...(settings[0] ? [message(texts.settings, { cidr: from, settings })] : []),
    ...(vlans[0]
      ? [message(texts.vlans, { cidr: to, count: vlans.length, vlans: joinWithAnd(vlans) })]
      : []),
  ];
  return notes[0] && joinMessagesWith(texts.sentences, notes);
}
