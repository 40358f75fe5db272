import { lacksCloudProvider } from '../../design/model/network/environment.ts';
import { installerOf, isPlainKubeadm } from '../../design/model/control-plane/installer.ts';
import { playedClusters } from '../../design/model/releases/tried.ts';
import { describeHostPlusZone } from '../../verdict/analysis/describe-demand.ts';
import {
  localizedTexts,
  message,
  type Localized,
  type Message,
} from '../../design/model/message.ts';
import { describeOwnDowntime } from '../../verdict/analysis/exact/downtime-notes.ts';
import type { GoalChoice, GoalOffer } from './choose.ts';
import { type Goal } from './goal.ts';
import { hostCountsOfLayout, type GoalLayout, type GoalFront } from './layout.ts';
import { roundTripRange } from './round-trips.ts';
import { manyNodes } from '../../design/model/control-plane/etcd-settings.ts';
import { hasCloudBalancer } from './survivors.ts';
import {
  capitalNumberWord,
  lowercaseNumberWord,
  domainKindNoun,
} from '../../verdict/analysis/words.ts';

const texts = localizedTexts({
  enough: '{Number} {count|host is|hosts are} enough',
  warned: '{Number} {count|host is|hosts are} enough, but there is still a problem',
  hosts: '{Number} {count|host|hosts}',
  ownVip: 'a VIP on the masters',
  named: '{title}, {differs}',
  masters: '{number} masters',
  withExternalEtcd: '{number} masters and external etcd',
  cloudNames:
    'These look like a cloud provider’s zone names. Select that cloud as the environment to get Terraform files.',
  unknown: 'Downtime not computed',
  neverInstalled: 'This kind of cluster has never been installed in Quorate’s tests.',
});

/**
 * A description of the design for each kind of load balancing. `{Masters}` is their number as a
 * word.
 */
const fronts = localizedTexts({
  direct: 'One master, without a load balancer.',
  'kube-vip': '{Masters} masters. {program} fails the VIP over between them.',
  'node-proxy': '{Masters} masters. Each node connects to them through its own proxy.',
  'on-masters': '{Masters} masters. HAProxy and keepalived run on them.',
  'own-hosts': '{Masters} masters, and {balancers} load balancers on separate hosts.',
  dns: '{Masters} masters, and {balancers} load balancers that share a DNS name.',
  'dns-checked': '{Masters} masters behind a DNS name with health checks (GSLB).',
  cloud: '{Masters} masters behind a cloud load balancer.',
  external: '{Masters} masters behind a load balancer outside the cluster, such as an F5.',
});
const externalEtcd = localizedTexts({ text: '{parts} etcd runs on {number} separate hosts.' });

const reasons = localizedTexts({
  fewer: 'This design has problems. Choose it only if using fewer hosts matters more to you.',
  hosts: 'Choose this to survive a host failure while another host is being upgraded.',
  zones: 'Choose this to survive the loss of more than one {zone}.',
  hostToo: 'Choose this to survive a host failure while a {zone} is down.',
  shared: 'Choose this if one master cannot handle all API requests.',
  separate: 'Choose this if the load balancers must keep running while you rebuild masters.',
  dns: 'Choose this if your DNS has no health checks, and you need failover for kubectl outside the cluster too.',
  'dns-checked': 'Choose this if your DNS service can run health checks on the masters.',
  outside: 'Choose this if your company runs a load balancer that fails over between sites.',
  etcd: 'Choose this if busy API servers slow down the etcd disks.',
}) satisfies Readonly<Record<GoalOffer, Localized>>;
const recommended = localizedTexts({
  only: 'No other design has an advantage over this one.',
  first: 'This design has the fewest hosts and is the simplest to operate.',
  sound: 'Designs with fewer hosts have more problems or need an additional service.',
});

const notes = localizedTexts({
  write:
    'Each etcd write waits {milliseconds} ms for another {zone}. Most teams run a separate cluster in each region.',
  writeNear: 'Each etcd write waits {milliseconds} ms for another {zone}.',
  writeBetween:
    'Each etcd write waits {least} to {most} ms for another region (based on medians that Microsoft published in July 2026). Most teams run a separate cluster in each region.',
  writeUnknown:
    'Each etcd write waits for another region. Enter the round-trip time to see how long. Most teams run a separate cluster in each region.',
  noHostToo: 'While a {zone} is down, one more host failure could take the API down.',
  hostToo: 'While a {zone} is down, the API can still survive the loss of any one host.',
  stacked:
    'etcd runs on the masters. Separate etcd hosts do not improve failure tolerance, but they help in clusters with more than {nodes} nodes.',
});

/** Returns the heading above the proposed designs, such as “Three hosts are enough”. */
export function hostsNeededHeading({ hosts, problems }: GoalChoice): Message {
  const isSound = hosts === 1 || problems.every(({ severity }) => severity === 'info');
  return message(isSound ? texts.enough : texts.warned, {
    Number: capitalNumberWord(hosts),
    count: hosts,
  });
}

/**
 * Returns the title of a choice, such as “Three hosts”. If another choice has as many hosts, it
 * adds the difference: “Three hosts, kube-vip”.
 */
export function goalChoiceTitle(choice: GoalChoice, choices: readonly GoalChoice[]): Message {
  const { hosts, layout } = choice;
  const title = message(texts.hosts, { Number: capitalNumberWord(hosts), count: hosts });
  const alike = choices.filter((each) => each !== choice && each.hosts === hosts);
  if (alike.length === 0) return title;
  const { front, masters, etcd } = hostCountsOfLayout(layout);
  const differs = alike.every((each) => each.layout.front !== front)
    ? message(
        front === 'kube-vip' && installerOf(choice.design.cluster).vip !== undefined
          ? texts.ownVip
          : frontNames[front],
      )
    : message(etcd > 0 ? texts.withExternalEtcd : texts.masters, {
        number: lowercaseNumberWord(masters),
      });
  return message(texts.named, { title, differs });
}

const frontNames = localizedTexts({
  direct: 'no load balancer',
  'kube-vip': 'kube-vip',
  'node-proxy': 'a proxy on each node',
  'on-masters': 'HAProxy on the masters',
  'own-hosts': 'separate load balancers',
  dns: 'a DNS name for load balancers',
  'dns-checked': 'a DNS name with health checks',
  outside: 'a load balancer outside the cluster',
}) satisfies Readonly<Record<GoalFront, Localized>>;

/** Says that the user must still choose the cloud, which the verdict does not mention. */
export function describePrerequisite({ design }: GoalChoice): Message | undefined {
  return lacksCloudProvider(design) ? message(texts.cloudNames) : undefined;
}

/** Warns if `playedClusters` has no cluster with the installer and the kind of endpoint of a choice. */
export function describeUntried({
  design: { cluster, endpoints },
}: GoalChoice): Message | undefined {
  const isTried =
    isPlainKubeadm(cluster) &&
    endpoints.every(({ kind }) => playedClusters.some(({ traits }) => traits.includes(kind)));
  return isTried ? undefined : message(texts.neverInstalled);
}

/**
 * Returns “Also survives a host while a zone is down” if this choice does, and the goal asks for
 * that or another choice does not. Otherwise {@link notesForAllChoices} says it once.
 */
export function hostPlusZoneAdvantage(
  { survives }: GoalChoice,
  { kind, survive }: Goal,
  choices: readonly GoalChoice[],
): Message | undefined {
  const differ = choices.some((choice) => !choice.survives.hostToo);
  return survives.hostToo && (differ || survive.hostToo) ? describeHostPlusZone(kind) : undefined;
}

export function describeDowntime({ downtime, design }: GoalChoice): Message {
  return downtime === null ? message(texts.unknown) : describeOwnDowntime(design, downtime);
}

/**
 * Describes the masters and load balancing of a layout: “Three masters. kube-vip moves the address
 * between them.”
 */
export function describeGoalLayout(layout: GoalLayout, goal: Goal): Message {
  const { front, masters, etcd, balancers } = hostCountsOfLayout(layout);
  const { name, vip } = installerOf(goal);
  const outside = hasCloudBalancer(goal) ? 'cloud' : 'external';
  const parts = message(fronts[front === 'outside' ? outside : front], {
    program: vip === undefined ? 'kube-vip' : name,
    Masters: capitalNumberWord(masters),
    balancers: lowercaseNumberWord(balancers),
  });
  return etcd === 0
    ? parts
    : message(externalEtcd.text, { parts, number: lowercaseNumberWord(etcd) });
}

/** Returns the sentence that says when to prefer this choice over the others. */
export function whenToChooseText(
  { offers: [offer] }: GoalChoice,
  { kind }: Goal,
  choices: readonly GoalChoice[],
): Message {
  if (offer !== undefined) return message(reasons[offer], { zone: domainKindNoun(kind) });
  if (choices.some(({ offers }) => offers.includes('fewer'))) return message(recommended.sound);
  return message(choices.length === 1 ? recommended.only : recommended.first);
}

/** Round-trip time in ms from which the network, not the disk, noticeably slows etcd writes. */
const slowRoundTrip = 5;
/** Round-trip time in ms from which zones get the same warning as regions. */
const farRoundTrip = 20;

/**
 * Returns the warning about slow etcd writes across regions or distant zones, shown above the
 * proposed designs.
 */
export function etcdLatencyWarning(goal: Goal): Message | undefined {
  const { kind, roundTrip, zones } = goal;
  if (zones.length === 1) return undefined;
  if (roundTrip !== undefined) {
    if (kind !== 'region' && roundTrip < slowRoundTrip) return undefined;
    const isFar = kind === 'region' || roundTrip >= farRoundTrip;
    return message(isFar ? notes.write : notes.writeNear, {
      milliseconds: roundTrip,
      zone: domainKindNoun(kind),
    });
  }
  if (kind !== 'region') return undefined;
  const [least, most] = roundTripRange(goal) ?? [];
  return least === undefined || most === undefined
    ? message(notes.writeUnknown)
    : message(notes.writeBetween, { least, most });
}

/** Returns the notes that apply to all proposed designs. */
export function notesForAllChoices(
  { kind, nodes, survive }: Goal,
  choices: readonly GoalChoice[],
): readonly Message[] {
  const allow = new Set(choices.map(({ survives }) => survives.hostToo));
  const surviveZones = choices.every(({ survives }) => survives.zones > 0);
  const isStacked = nodes <= manyNodes && choices.some(({ hosts }) => hosts > 1);
  return [
    ...(surviveZones && allow.size === 1 && !survive.hostToo
      ? [message(allow.has(true) ? notes.hostToo : notes.noHostToo, { zone: domainKindNoun(kind) })]
      : []),
    ...(isStacked ? [message(notes.stacked, { nodes: manyNodes })] : []),
  ];
}
