import { groupBy } from '../../../design/model/utils/group-by.ts';
import { isPlainKubeadm, installerOf } from '../../../design/model/control-plane/installer.ts';
import { localizedTexts, type Localized } from '../../../design/model/message.ts';
import { isKnownCloud } from '../../../design/model/network/environment.ts';
import type { Cluster } from '../../../design/model/topology.ts';
import { unexplainedEndpoints, type FoundBalancer } from './assemble-balancers.ts';
import { installerIn, reportInstallerConflicts } from '../distributions/named-installer.ts';
import type { FoundVips } from './assemble-vips.ts';
import type { Evidence } from './evidence.ts';
import type { CloudBalancerFact, FileLine } from '../facts.ts';
import { mergeKeptKubeadmFields } from './kubeadm-fields.ts';
import type { KnownHost } from './known-hosts.ts';
import { mergedFlags } from './host-flags.ts';

const texts = localizedTexts({
  endpoint: 'Quorate did not find the API endpoint (controlPlaneEndpoint). {address} is assumed.',
  noEndpoint:
    'Quorate did not find the API endpoint (controlPlaneEndpoint). Add the VIP, or enter the API’s DNS name in Hosts.',
  noName:
    'Quorate did not find the name that nodes use to reach their local proxy. Enter it in Hosts as the API’s DNS name.',
  certified:
    'the API certificate also includes {names}, but Quorate did not find their addresses. If these names belong to masters, also import an inventory or the load balancer’s config.',
  usual:
    'Quorate did not find {settings}, so it uses common values. Check them in the cluster settings.',
  ofInstaller:
    'Quorate did not find {settings}, so it uses the {installer} defaults. Check them in the cluster settings.',
  unseen:
    'Quorate could not determine what responds at {address}. The design shows it as a load balancer that someone else runs. If you run it yourself, also import its haproxy.cfg and keepalived.conf.',
});

/** An API endpoint that is neither a VIP nor a load balancer of the design. */
export interface FoundEndpointTarget {
  readonly kind: 'cloud-lb' | 'external-lb' | 'dns' | 'direct';
  readonly name: string;
  readonly address: string;
  readonly port: number;
  readonly masters: readonly KnownHost[];
  readonly at: FileLine;
  readonly settings?: CloudBalancerFact['settings'];
  readonly devices?: CloudBalancerFact['devices'];
  /** Whether no file shows what answers at the address. */
  readonly isInvented?: true;
}

/**
 * Merges the cluster settings from all files. If two files differ, the first one counts.
 * @param hasNodeProxy nodes need no API endpoint then, because each has its own proxy
 */
export function assembleClusterSettings(
  evidence: Evidence,
  balancers: readonly FoundBalancer[],
  { vips }: FoundVips,
  hasNodeProxy: boolean,
): Partial<Cluster> {
  const settings: Record<string, unknown> = { apiServerPort: evidence.apiServerPort };
  const told = new Set<string>();
  for (const fact of evidence.clusters) {
    for (const [key, value] of Object.entries(fact.settings)) {
      if (value === '' || told.has(key)) continue;
      told.add(key);
      settings[key] = value;
    }
  }
  const installer = installerIn(evidence);
  const { name: installerName, networks } = installerOf({ installer });
  if (installer !== undefined) {
    reportInstallerConflicts(evidence, installer);
    // The installer's default networks are filled in, but not added to `told`: a file that was not
    // imported may override them.
    settings['installer'] = installer;
    if (networks !== undefined) {
      settings['podSubnets'] ??= [networks.pods];
      settings['serviceSubnets'] ??= [networks.services];
    }
  }
  for (const { at, certified = [] } of evidence.clusters) {
    const names = certified.filter((name) => evidence.findHost(name) === undefined);
    if (names.length > 0) evidence.addNote(at, texts.certified, { names });
  }
  const [balancer] = balancers.length === 1 ? balancers : [];
  const address =
    vips[0]?.settings.address ??
    evidence.cloudBalancers[0]?.settings.address ??
    balancer?.machine.addresses[0] ??
    (balancer === undefined ? undefined : evidence.nameOf(balancer.machine, 'lb'));
  const isUnset = evidence.clusters.some(({ settings: { endpoint } }) => endpoint === '');
  // A node proxy needs an endpoint name only with plain kubeadm.
  const needsNone = hasNodeProxy && address === undefined && !isPlainKubeadm({ installer });
  if (!told.has('endpoint') && !isUnset && !needsNone && evidence.masters.size > 0) {
    // Only notes the assumption. `settings.endpoint` stays unset, so clients use the design's VIP
    // or load balancer.
    const text =
      address !== undefined ? texts.endpoint : hasNodeProxy ? texts.noName : texts.noEndpoint;
    evidence.assume(['endpoint'], text, { address: address ?? '' });
  }
  const untold = usualWhereUntold.filter(({ key }) => !told.has(key));
  const assumptionTextOf = ({ key }: (typeof untold)[number]): Localized =>
    networks !== undefined && key !== 'kubernetesVersion' ? texts.ofInstaller : texts.usual;
  for (const [text, alike] of groupBy(untold, assumptionTextOf)) {
    const facts = alike.map(({ fact }) => fact);
    const data = { settings: alike.map(({ keyword }) => keyword) };
    evidence.assume(
      facts,
      text,
      text === texts.usual ? data : { ...data, installer: installerName },
    );
  }
  // Collects the mirrors of all files, because containerd has one file for each registry.
  const mirrors = evidence.clusters.flatMap((fact) => fact.settings.registryMirrors ?? []);
  if (mirrors.length > 0) settings['registryMirrors'] = [...new Set(mirrors)];
  return { ...settings, ...mergedFlags(evidence.clusters), ...mergeKeptKubeadmFields(evidence) };
}

/**
 * Settings that get a default and an “assumed” note if no file states them, because they vary
 * between clusters.
 */
const usualWhereUntold = [
  { key: 'kubernetesVersion', keyword: 'kubernetesVersion', fact: 'kubernetes-version' },
  { key: 'podSubnets', keyword: 'podSubnet', fact: 'pod-network' },
  { key: 'serviceSubnets', keyword: 'serviceSubnet', fact: 'service-network' },
] as const;

/**
 * Returns the API endpoint if it is a cloud or external load balancer, a DNS name or a single
 * master.
 * @param hasNodeProxy whether each node has a local proxy, so that only outside clients use the
 * endpoint
 */
export function impliedEndpointTarget(
  evidence: Evidence,
  balancers: readonly FoundBalancer[],
  { vips }: FoundVips,
  hasNodeProxy: boolean,
): FoundEndpointTarget | undefined {
  const [cloud] = evidence.cloudBalancers;
  if (cloud !== undefined) {
    const { at, name, settings, targets, devices } = cloud;
    const { address = '', port = evidence.apiServerPort } = settings;
    const masters = targets?.map((clue) => evidence.machineOf(clue)) ?? [...evidence.masters];
    if (devices !== undefined) {
      const used = address || (unexplainedEndpoints(evidence)[0] ?? '');
      return { kind: 'external-lb', name, address: used, port, masters, at, devices };
    }
    return { kind: 'cloud-lb', name, address, port, masters, at, settings };
  }
  const fact = evidence.clusters.find(({ settings }) => (settings.endpoint ?? '') !== '');
  if (fact === undefined) return undefined;
  const { at, endpointAddress } = fact;
  const name = fact.settings.endpoint ?? '';
  const masters = [...evidence.masters];
  const port = fact.endpointPort ?? evidence.apiServerPort;
  if (balancers.length + vips.length > 0 || masters.length === 0) return undefined;
  const address = unexplainedEndpoints(evidence)[0] ?? addressOfName(evidence, name);
  if (address !== undefined) {
    evidence.addNote(at, texts.unseen, { address });
    const isCloud = evidence.clusters.some(({ settings: { environment = 'other' } }) =>
      isKnownCloud(environment),
    );
    return {
      kind: isCloud ? 'cloud-lb' : 'external-lb',
      name: fact.endpointLabel ?? name,
      address,
      port,
      masters,
      at,
      isInvented: true,
    };
  }
  // With a node proxy, the endpoint name resolves to each node's own proxy, so no endpoint is
  // added.
  if (hasNodeProxy) return undefined;
  const master = evidence.findHost(endpointAddress ?? name);
  return master !== undefined && evidence.masters.has(master)
    ? { kind: 'direct', name, address: '', port, masters: [master], at }
    : { kind: 'dns', name, address: '', port, masters, at };
}

/** Returns the address that /etc/hosts has for a name, unless it belongs to a host of the cluster. */
function addressOfName(evidence: Evidence, name: string): string | undefined {
  const machine = evidence.findHost(name);
  if (machine === undefined || evidence.masters.has(machine)) return undefined;
  const lines = evidence.machines.filter((fact) => evidence.machineOf(fact.machine) === machine);
  const isHost = lines.some(({ roles, isNode }) => roles.length > 0 || isNode === true);
  return lines.length === 0 || isHost ? undefined : machine.addresses[0];
}
