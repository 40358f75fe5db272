import { nonEtcdDatastoreMessage } from '../../design/graph/sketch.ts';
import { isPlainKubeadm } from '../../design/model/control-plane/installer.ts';
import { hasProxy } from '../../design/model/load-balancing/load-balancer-settings.ts';
import { devicesOf } from '../../design/model/load-balancing/devices.ts';
import type { Component } from '../../design/model/topology.ts';
import { heading, tableBlock, type BlockPart } from '../../report/blocks/block.ts';
import { inlineCode, type Inline } from '../../report/blocks/inline.ts';
import { printMarkdown } from '../../report/blocks/print-markdown.ts';
import { durationText } from '../../verdict/analysis/duration-text.ts';
import { explainScenarioOutcome } from '../../verdict/analysis/scenario/explain-scenario.ts';
import {
  describeUncertainRecovery,
  recoveryTimeOf,
} from '../../verdict/analysis/scenario/tell-failure.ts';
import type { Scenario } from '../../verdict/analysis/verdict.ts';
import { nodeOfStoppedMaster } from '../runbook/operation-steps.ts';
import { buildSite, type SiteHost } from '../../design/site/site.ts';
import {
  etcdAccessOf,
  allHostsInDomain,
  vipMembers,
  domainChain,
  type TopologyIndex,
} from '../../design/graph/topology-index.ts';
import {
  localizedTexts,
  message,
  renderMessage,
  type Language,
  type Localized,
  type Message,
} from '../../design/model/message.ts';
import { isPreempting, vrrpSettings } from '../../design/model/load-balancing/vrrp-settings.ts';

/**
 * The maximum number of drills in each section of the report, already more than fit into one day.
 */
const mostDrills = 60;

const texts = localizedTexts({
  title: 'Game day',
  intro:
    'Run one drill at a time, easiest first. If a row lists several names, you only need to test one of them. Keep the client running in a second window, and wait until everything is healthy before the next drill. The recovery times are calculated from the timeouts in this bundle’s configs. They are upper limits, unless the row mentions an additional delay of unknown length.',
  client: 'Client: `while sleep 0.5; do kubectl get --raw /readyz || date; done`',
  stays:
    'The times below assume that {host} holds {endpoint}, which does not fail back after a drill (nopreempt). Move it back after each drill by running `systemctl restart keepalived` on the host that currently holds it.',
  programs: 'Processes',
  hosts: 'Hosts',
  zones: 'Failure domains',
  what: 'Drill',
  run: 'Action',
  expected: 'Expected',
  time: 'Recovered within',
  undo: 'Roll back',
  atOnce: 'immediately',
  powerOff: 'cut its power or network',
  powerOn: 'start it again',
  allOff: 'cut power to all of its hosts at once',
  cutOff: 'disconnect its network, but leave all hosts running',
  join: 'reconnect it',
  program: '{name}: {program}',
  host: '{name}',
  lost: '{name} lost',
  isolated: '{name} isolated',
  more: 'Similar drills not listed: {count}.',
});

interface Drill {
  /** The name of the host or failure domain that the drill affects. */
  readonly name: string;
  /** The template for the drill's title, such as “{name} isolated”. */
  readonly what: Localized;
  readonly program?: string;
  readonly run: Inline;
  readonly undo: Inline;
  readonly scenario: Scenario;
  /** Whether the drill is equivalent to an earlier one. It is then counted, but not listed. */
  readonly repeats?: boolean;
}

/**
 * Returns the failure drills: what to stop and how, the expected result, and how long it takes.
 * They cover the programs on load balancers and masters, hosts and failure domains. Undefined
 * without a master, and with a datastore other than etcd, whose failures Quorate cannot predict.
 */
export function gameDayReport(index: TopologyIndex, language: Language): string | undefined {
  if (index.controlPlanes.length === 0 || nonEtcdDatastoreMessage(index)) return undefined;
  const heads = [texts.what, texts.run, texts.expected, texts.time, texts.undo];
  const drillSection = (title: Localized, drills: readonly Drill[]): BlockPart => {
    const shown = drills.filter(({ repeats }) => repeats !== true).slice(0, mostDrills);
    const more = drills.length - shown.length;
    return (
      drills.length > 0 && [
        heading(2, title),
        tableBlock(heads, drillTableRows(index, shown, language)),
        more > 0 && message(texts.more, { count: more }),
      ]
    );
  };
  const report = [
    heading(1, texts.title),
    texts.intro,
    texts.client,
    isPlainKubeadm(index.topology.cluster) && nodeOfStoppedMaster,
    vipResetNotes(index),
    drillSection(texts.programs, stopProcessDrills(index)),
    drillSection(texts.hosts, hostDrills(index)),
    drillSection(texts.zones, failureDomainDrills(index)),
  ];
  return printMarkdown(report, language);
}

/**
 * Returns a reminder to move each VIP with `nopreempt` back after a drill, because the predicted
 * times assume its original holder.
 */
function vipResetNotes(index: TopologyIndex): Message[] {
  return index.topology.endpoints.flatMap((endpoint) => {
    if (endpoint.kind !== 'vip' || isPreempting(vrrpSettings(endpoint))) return [];
    const [holder, next] = vipMembers(index, endpoint);
    const host = index.hosts.get(holder?.host ?? '');
    if (host === undefined || next === undefined) return [];
    return [message(texts.stays, { endpoint: endpoint.name, host: host.name })];
  });
}

/** One row for all drills with the same action and result. */
function drillTableRows(
  index: TopologyIndex,
  drills: readonly Drill[],
  language: Language,
): Inline[][] {
  const rows = new Map<string, { drill: Drill; names: string[]; results: readonly string[] }>();
  for (const drill of drills) {
    const results = outcomeCells(index, drill.scenario, language);
    const key = JSON.stringify([drill.what, drill.program, drill.run, results]);
    const row = rows.get(key) ?? { drill, names: [], results };
    row.names.push(drill.name);
    rows.set(key, row);
  }
  return Array.from(rows.values(), ({ drill, names, results }) => [
    message(drill.what, { name: names, program: drill.program ?? '' }),
    drill.run,
    ...results,
    drill.undo,
  ]);
}

/** Returns two table cells: the expected outcome of `scenario`, and the recovery time. */
function outcomeCells(index: TopologyIndex, scenario: Scenario, language: Language): string[] {
  const { sentence, sides } = explainScenarioOutcome(index, scenario);
  const times = sides.flatMap(({ moves, interruptions }) =>
    [...moves, ...interruptions].flatMap(({ takes }) => (takes === null ? [] : [takes.max])),
  );
  const longest = Math.max(0, ...times);
  const known =
    longest === 0 ? message(texts.atOnce) : durationText({ min: longest, max: longest });
  const time = describeUncertainRecovery(recoveryTimeOf(sides)) ?? known;
  return [renderMessage(sentence, language), renderMessage(time, language)];
}

function stopProcessDrills(index: TopologyIndex): Drill[] {
  const stopServiceDrill = (at: SiteHost, name: string, failed: string): Drill => ({
    name: at.name,
    what: texts.program,
    program: name,
    run: inlineCode(`systemctl stop ${name}`),
    undo: inlineCode(`systemctl start ${name}`),
    scenario: { failed: [failed] },
  });
  const stopPodDrill = (at: SiteHost, name: string, failed: string): Drill => ({
    name: at.name,
    what: texts.program,
    program: name,
    run: inlineCode(`mv /etc/kubernetes/manifests/${name}.yaml /root/`),
    undo: inlineCode(`mv /root/${name}.yaml /etc/kubernetes/manifests/`),
    scenario: { failed: [failed] },
  });
  return hostsForDrills(index).flatMap((at) => {
    const { loadBalancer } = at;
    // Drills that stop kube-apiserver or etcd exist only for kubeadm, because other installers
    // start them differently.
    const { controlPlane, etcd }: Partial<SiteHost> = isPlainKubeadm(index.topology.cluster)
      ? at
      : {};
    const stacked =
      controlPlane !== undefined && etcdAccessOf(index, controlPlane)?.placement === 'stacked';
    return [
      ...(loadBalancer === undefined || !hasProxy(loadBalancer)
        ? []
        : [stopServiceDrill(at, loadBalancer.software, `${loadBalancer.id}:proxy`)]),
      ...(loadBalancer !== undefined && index.vipsOf.has(loadBalancer.id)
        ? [stopServiceDrill(at, 'keepalived', `${loadBalancer.id}:keepalived`)]
        : []),
      ...(controlPlane === undefined
        ? []
        : [stopPodDrill(at, 'kube-apiserver', `${controlPlane.id}:kube-apiserver`)]),
      ...(etcd === undefined
        ? []
        : [stacked ? stopPodDrill(at, 'etcd', etcd.id) : stopServiceDrill(at, 'etcd', etcd.id)]),
    ];
  });
}

function hostDrills(index: TopologyIndex): Drill[] {
  return hostsForDrills(index).map(({ host, name }) => ({
    name,
    what: texts.host,
    run: texts.powerOff,
    undo: texts.powerOn,
    scenario: { failed: [host.id] },
  }));
}

function hostsForDrills(index: TopologyIndex): SiteHost[] {
  return buildSite(index).hosts.filter(
    ({ loadBalancer, controlPlane, etcd }) => (loadBalancer ?? controlPlane ?? etcd) !== undefined,
  );
}

function failureDomainDrills(index: TopologyIndex): Drill[] {
  let ofWorkers = 0;
  return index.topology.failureDomains.flatMap(({ id, name }): Drill[] => {
    const inside = allHostsInDomain(index, id);
    if (inside.length === 0 || inside.length === index.hosts.size) return [];
    const repeats = hasOnlyWorkers(index, id) && ofWorkers++ > 0;
    return [
      {
        name,
        what: texts.lost,
        run: texts.allOff,
        undo: texts.powerOn,
        scenario: { failed: [id] },
        repeats,
      },
      {
        name,
        what: texts.isolated,
        run: texts.cutOff,
        undo: texts.join,
        scenario: { failed: [], cuts: [[id]] },
        repeats,
      },
    ];
  });
}

function hasOnlyWorkers(index: TopologyIndex, domain: string): boolean {
  const isWorker = ({ kind }: Component): boolean => kind === 'worker';
  const hasDevice = index.topology.endpoints
    .flatMap(devicesOf)
    .some(({ failureDomain }) => domainChain(index, failureDomain).some(({ id }) => id === domain));
  return (
    !hasDevice &&
    allHostsInDomain(index, domain).every(({ id }) =>
      (index.componentsOnHost.get(id) ?? []).every(isWorker),
    )
  );
}
