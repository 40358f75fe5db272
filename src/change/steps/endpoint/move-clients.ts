import { stepCommands, stepText, byHand } from '../../../bundle/shell/step.ts';
import { sameValue } from '../../../design/model/utils/same-value.ts';
import { canonicalIp } from '../../../design/model/network/ip.ts';
import { isOutsideBalancer } from '../../../design/model/schema/endpoint-traits.ts';
import { dnsName, type ApiEndpoint } from '../../../design/site/api-endpoint.ts';
import { command, sh } from '../../../format/shell.ts';
import { message, type Localized } from '../../../design/model/message.ts';

import { onEveryWorker, waitForAllNodesReady } from '../../../bundle/shell/nodes.ts';
import { kubectl, onHost, retryCommand, onAll } from '../../../bundle/shell/remote.ts';
import { urlHost, type SiteHost } from '../../../design/site/site.ts';
import type { PlanItem } from '../../change-plan.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { livingMaster, livingMasters } from '../../cluster-state/living-hosts.ts';
import { apiHostAndPort } from './api-responds.ts';
import type { OldNameLine } from './old-name.ts';
import { isHealthCheckedDns } from '../../../design/model/load-balancing/dns-settings.ts';

const texts = {
  port: {
    en: 'The old and new endpoints use different ports on the same address, so clients cannot reach the API until they switch to the new port. To avoid this, give the new endpoint its own address.',
  },
} satisfies Record<string, Localized>;

/** Restarts kube-proxy if its DaemonSet exists. Some network plugins replace it. */
const restartKubeProxy = `proxy=$(${kubectl} -n kube-system get daemonset --ignore-not-found -o name kube-proxy) && { [ -z "$proxy" ] || ${kubectl} -n kube-system rollout restart "$proxy"; }`;

/**
 * Returns a command for a node that requests `/readyz` at `front`. It also fails if the API's
 * certificate lacks that name.
 */
function readyzCheck(front: ApiEndpoint): string {
  const server = command('--server', `https://${apiHostAndPort(front)}`);
  return `kubectl --kubeconfig=/etc/kubernetes/kubelet.conf ${server} get --raw /readyz && echo`;
}

/**
 * Whether the new endpoint has the old address, but another port. Only one host holds the address,
 * and its load balancer listens on only one port, so clients that use the other port fail.
 */
function isPortChange(from: ApiEndpoint, to: ApiEndpoint): boolean {
  return from.port !== to.port && to.addresses.some((each) => from.addresses.includes(each));
}

/**
 * Returns the manual task that changes the port of a cloud or external load balancer, which no file
 * on the hosts controls.
 */
function changeBalancerPortTask({ endpoint, port }: ApiEndpoint): PlanItem[] {
  if (endpoint === undefined || !isOutsideBalancer(endpoint)) return [];
  return [
    byHand(
      endpoint.kind === 'external-lb'
        ? { en: 'Ask the network team to change the port of “{name}” to {port} now.' }
        : { en: 'Change the port of the cloud load balancer “{name}” to {port} now.' },
      { name: endpoint.name, port: String(port) },
    ),
  ];
}

/** Returns the manual task for a new name that the nodes can learn only from DNS, as in a cloud. */
function newRecordTask(from: ApiEndpoint, to: ApiEndpoint): PlanItem[] {
  const name = dnsName(to.host ?? '');
  if (name === undefined || name === from.host || to.addresses.length > 0) return [];
  if (!isOutsideBalancer(to.endpoint)) return [];
  return [
    byHand(
      {
        en: 'In the DNS that hosts and users use, point `{name}` to the name or address of the load balancer “{balancer}”. Keep the old record until no client uses it.',
      },
      { name, balancer: to.endpoint.name },
    ),
  ];
}

/** Moves all clients to the new endpoint while the old one still works. */
export function moveClients(
  draft: PlanDraft,
  from: ApiEndpoint,
  to: ApiEndpoint,
  oldName: OldNameLine,
): void {
  const master = livingMaster(draft);
  if (master === undefined || to.host === undefined) return;
  if (apiHostAndPort(from) === apiHostAndPort(to)) {
    const known = from.addresses.join(', ');
    const { run, others, check } = dnsRecordChange(master, from, to);
    draft.add({
      kind: 'move-clients',
      title: message({ en: 'Point {name} to {addresses}' }, dnsRecordOf(to)),
      hosts: [],
      looks: true,
      run: [...others, ...run],
      check,
      undo: [
        known === ''
          ? stepText({ en: 'Restore the old record.' })
          : stepText({ en: 'Restore the old record: {known}.' }, { known }),
      ],
    });
    return;
  }
  const portChanges = isPortChange(from, to);
  const { hosts, run, others, check } = kubeconfigChange(draft, from, to);
  draft.add({
    kind: 'move-clients',
    title: message(
      { en: 'Move clients from {old} to {wanted}' },
      { old: apiHostAndPort(from), wanted: apiHostAndPort(to) },
    ),
    hosts,
    changes: oldName.changes,
    losesApi: portChanges,
    warnings: portChanges ? [message(texts.port)] : [],
    run: [
      ...newRecordTask(from, to),
      ...(portChanges ? changeBalancerPortTask(to) : []),
      ...run,
      ...oldName.remove,
      ...others,
    ],
    check,
    undo: [
      stepText({
        en: 'While the old address still responds, run the same commands with the two addresses swapped.',
      }),
      ...oldName.add,
    ],
  });
}

function dnsRecordOf({ host = '', addresses, endpoint }: ApiEndpoint) {
  const unstated = message({ en: 'the address of “{name}”' }, { name: endpoint?.name ?? host });
  return { name: host, addresses: addresses.join(', ') || unstated };
}

export function restartKubeProxyItems(master: SiteHost): PlanItem[] {
  return [
    stepText({
      en: 'kube-proxy keeps using the `/etc/hosts` that it started with, so restart it:',
    }),
    stepCommands(onHost(master, restartKubeProxy)),
  ];
}

/**
 * Returns the steps that point the API's DNS record to new addresses. The cluster's hosts already
 * have them in `/etc/hosts`.
 */
function dnsRecordChange(master: SiteHost, from: ApiEndpoint, to: ApiEndpoint): ClientChange {
  const gone = from.addresses.filter((each) => !to.addresses.includes(each));
  return {
    hosts: [],
    others: [
      byHand(
        isHealthCheckedDns(to.endpoint)
          ? {
              en: 'Check with the network team that the DNS pool for `{name}` has exactly these members: {addresses}.',
            }
          : {
              en: 'In the DNS that hosts and users use, change the record for `{name}` to {addresses}. The cluster’s hosts are already updated.',
            },
        dnsRecordOf(to),
      ),
    ],
    run: isHealthCheckedDns(to.endpoint) ? [] : restartKubeProxyItems(master),
    check: [
      stepText({
        en: 'Once the old record’s TTL has expired, DNS no longer returns the old address, and every host can reach the API. Until then, the old address must keep working. This check includes workers that are not in the design.',
      }),
      stepCommands(
        ...(gone.length === 0
          ? []
          : [retryCommand(onHost(master, dnsLacksAddressesCheck(to.host ?? '', gone)))]),
        onHost(master, readyzCheck(to)),
        onEveryWorker(master, readyzCheck(to)),
      ),
    ],
  };
}

/**
 * Returns the steps that move clients: new kubeconfigs if the name or port changes, or a new DNS
 * record if only the addresses do. Otherwise undefined.
 */
export function clientMigrationItems(
  draft: PlanDraft,
  from: ApiEndpoint,
  to: ApiEndpoint,
): ClientChange | undefined {
  if (apiHostAndPort(from) !== apiHostAndPort(to)) return kubeconfigChange(draft, from, to);
  const master = livingMaster(draft);
  return master && !sameValue(from.addresses, to.addresses)
    ? dnsRecordChange(master, from, to)
    : undefined;
}

/** Takes clients and kubeadm's settings back to the old endpoint, once that runs again. */
export function undoClientMigration(
  draft: PlanDraft,
  from: ApiEndpoint,
  to: ApiEndpoint,
): PlanItem[] {
  const master = livingMaster(draft);
  if (master === undefined || apiHostAndPort(from) === apiHostAndPort(to)) return [];
  // Edits `controlPlaneEndpoint` in the ConfigMap directly, because a master that was installed by
  // hand has no old init.yaml to upload.
  const swap = sh(`/controlPlaneEndpoint/${sedReplace(apiHostAndPort(to), apiHostAndPort(from))}`);
  return [
    ...kubeconfigChange(draft, to, from).run,
    stepCommands(editConfigMap(master, 'kube-system', 'kubeadm-config', swap)),
    stepText({ en: 'Change `server` back in every kubeconfig that users and pipelines use.' }),
  ];
}

/**
 * Returns a sed expression that replaces `old` with `wanted`. It escapes dots, and the bracket of
 * an IPv6 address.
 */
function sedReplace(old: string, wanted: string): string {
  return `s#${old.replaceAll(/[.[]/g, '\\$&')}#${wanted}#`;
}

function editConfigMap(master: SiteHost, namespace: string, name: string, swap: string): string {
  return onHost(
    master,
    `map=$(${kubectl} -n ${namespace} get configmap --ignore-not-found ${name} -o yaml) && { [ -z "$map" ] || printf "%s\\n" "$map" | sed ${swap} | ${kubectl} replace -f -; }`,
  );
}

/**
 * Returns a command that fails while DNS resolves `name` to one of `addresses`. `-s dns` and
 * systemd-resolved's `--synthesize=no` skip `/etc/hosts`. An unknown name (status 2) passes.
 */
function dnsLacksAddressesCheck(name: string, addresses: readonly string[]): string {
  const patterns = addresses.flatMap((address) => ['-e', address]);
  const resolved = command('resolvectl', 'query', '--synthesize=no', name);
  const found = `found=$(${resolved} 2>/dev/null || ${command('getent', '-s', 'dns', 'ahosts', name)} || [ $? -eq 2 ])`;
  return `${found} && ! echo "$found" | ${command('grep', '-wF', ...patterns)}`;
}

interface ClientChange {
  readonly hosts: readonly string[];
  readonly run: readonly PlanItem[];
  /** Manual tasks for the clients outside the cluster. */
  readonly others: readonly PlanItem[];
  readonly check: readonly PlanItem[];
}

/**
 * Returns the steps that change `server` in all kubeconfigs. They work even if the old endpoint is
 * down.
 */
function kubeconfigChange(draft: PlanDraft, from: ApiEndpoint, to: ApiEndpoint): ClientChange {
  const master = livingMaster(draft);
  const masters = livingMasters(draft);
  if (master === undefined) return { hosts: [], run: [], others: [], check: [] };
  const workers = draft.site.workers.filter(({ host }) => !draft.isDead(host.id));
  const [old, wanted] = [apiHostAndPort(from), apiHostAndPort(to)];
  const swap = sh(sedReplace(`https://${old}`, `https://${wanted}`));
  // A node changes its files only if the new address works there.
  const switchServer = (files: string): string =>
    `${readyzCheck(to)} && sed -i ${swap} ${files} && systemctl restart kubelet`;
  // Leaves `kubelet.conf` unchanged if the old endpoint is this master's own address. A master's
  // controller manager and scheduler use its own API server, and so does its kubelet since
  // Kubernetes 1.33.
  const switchMasterKubeconfigs = (at: SiteHost): string => {
    const own = `${urlHost(at.address ?? at.name)}:${draft.now.cluster.apiServerPort}`;
    const files = ['*admin.conf', ...(old === own ? [] : ['kubelet.conf'])];
    return retryCommand(
      onHost(at, switchServer(files.map((file) => `/etc/kubernetes/${file}`).join(' '))),
    );
  };
  const usesNewServer = (file: string): string =>
    command('grep', '-F', `server: https://${wanted}`, `/etc/kubernetes/${file}`);
  return {
    hosts: [...masters, ...workers].map(({ host }) => host.id),
    run: [
      stepText({
        en: 'kubeadm has no command for changing the API endpoint. Change the kubeconfigs on the masters first, then the ones stored in ConfigMaps, and finally the ones on the workers:',
      }),
      stepCommands(
        ...masters.map(switchMasterKubeconfigs),
        editConfigMap(master, 'kube-public', 'cluster-info', swap),
        editConfigMap(master, 'kube-system', 'kube-proxy', swap),
        onHost(master, restartKubeProxy),
        onEveryWorker(master, switchServer('/etc/kubernetes/*.conf')),
      ),
    ],
    others: [
      ...(to.host !== from.host &&
      !isHealthCheckedDns(to.endpoint) &&
      canonicalIp(to.host ?? '') === undefined &&
      to.addresses.length > 0
        ? [
            byHand(
              { en: 'In the DNS that users and pipelines use, point `{name}` to {addresses}.' },
              dnsRecordOf(to),
            ),
          ]
        : []),
      byHand({
        en: 'Give the new address to all other clients: change `server` in every kubeconfig that users and pipelines use.',
      }),
    ],
    check: [
      stepText(
        {
          en: 'Every node is Ready, and no worker uses {old}. Until this check passes, the old address must keep working. Each master’s controller manager and scheduler use that master’s own address. The check includes workers that are not in the design. If it fails for a worker, update that worker manually.',
        },
        { old },
      ),
      stepCommands(
        onAll(masters, usesNewServer('admin.conf')),
        onEveryWorker(master, usesNewServer('kubelet.conf')),
        waitForAllNodesReady(master),
      ),
    ],
  };
}
