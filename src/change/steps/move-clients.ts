import { commands, say } from '../../bundle/shell/step.ts';
import { command, sh } from '../../format/shell.ts';
import { message, type Localized } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { onEveryWorker } from '../../bundle/shell/nodes.ts';
import { kubectl, onHost, retry } from '../../bundle/shell/remote.ts';
import { urlHost, type Site, type SiteHost } from '../../design/site/site.ts';
import { isOutsideBalancer } from '../../design/model/outside-balancer.ts';
import type { PlanItem } from '../change-plan.ts';
import type { PlanDraft } from '../draft.ts';
import { livingMaster, livingMasters, surplus } from '../hosts.ts';

const texts = {
  port: {
    en: 'The old and new port use the same address, so clients lose the API until they use the new port. To avoid this, give the new endpoint its own address.',
  },
} satisfies Record<string, Localized>;

const restartKubeProxy = `${kubectl} -n kube-system rollout restart daemonset kube-proxy`;

export type SiteEndpoint = Site['endpoint'];

/** `name:port` as kubeconfigs have it. */
export function serverOf({ host, port }: SiteEndpoint): string {
  return `${urlHost(host ?? '')}:${port}`;
}

/** Asks the API at an endpoint, and fails if its certificate does not have the name. */
function asks(front: SiteEndpoint): string {
  const server = command('--server', `https://${serverOf(front)}`);
  return `kubectl --kubeconfig=/etc/kubernetes/kubelet.conf ${server} get --raw /readyz && echo`;
}

/**
 * Whether the new endpoint has the old address, but another port. Only one host holds the address,
 * and its load balancer listens on only one port, so clients that use the other port fail.
 */
export function isPortChange(from: SiteEndpoint, to: SiteEndpoint): boolean {
  return from.port !== to.port && to.addresses.some((each) => from.addresses.includes(each));
}

/** No file of the hosts changes the port of a load balancer that is none of them. */
function changePortOutside({ endpoint, port }: SiteEndpoint): PlanItem[] {
  if (endpoint === undefined || !isOutsideBalancer(endpoint)) return [];
  return [
    say(
      endpoint.kind === 'external-lb'
        ? { en: 'Ask the network team to change the port of “{name}” to {port} now.' }
        : { en: 'Change the port of the cloud load balancer “{name}” to {port} now.' },
      { name: endpoint.name, port: String(port) },
    ),
  ];
}

/** Moves all clients to the new endpoint while the old one still works. */
export function moveClients(
  draft: PlanDraft,
  from: SiteEndpoint,
  to: SiteEndpoint,
  after: Topology,
): void {
  const master = livingMaster(draft);
  const masters = livingMasters(draft);
  const workers = draft.site.workers.filter(({ host }) => !draft.isDead(host.id));
  if (master === undefined || to.host === undefined) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  const known = from.addresses.join(', ');
  const addresses =
    to.addresses.length > 0 ? to.addresses.join(', ') : (to.endpoint?.name ?? to.host);
  if (from.host === to.host && from.port === to.port) {
    draft.add({
      kind: 'move-clients',
      title: message({ en: 'Point {name} to {addresses}' }, { name: to.host, addresses }),
      hosts: [],
      after,
      run: [
        say(
          {
            en: 'In the DNS that hosts and users use, change the record of `{name}` to {addresses}. The cluster’s hosts are already updated.',
          },
          { name: to.host, addresses },
        ),
        say({
          en: 'kube-proxy keeps the `/etc/hosts` with which it started, so start it again:',
        }),
        commands(onHost(master, restartKubeProxy)),
      ],
      check: [
        say({
          en: 'When the old record’s TTL has expired, every host resolves the new address, and the API responds there. Continue only then: later steps remove the old address. The list includes workers that are not in the design.',
        }),
        commands(
          onHost(master, `${command('getent', 'hosts', to.host)} && ${asks(to)}`),
          onEveryWorker(master, `hostname; ${command('getent', 'hosts', to.host)} && ${asks(to)}`),
        ),
      ],
      undo: [
        known === ''
          ? say({ en: 'Restore the old record.' })
          : say({ en: 'Restore the old record: {known}.' }, { known }),
      ],
    });
    return;
  }
  const [old, wanted] = [serverOf(from), serverOf(to)];
  const portChanges = isPortChange(from, to);
  const leaving = surplus(draft, 'load-balancer').flatMap(({ host }) => draft.at(host) ?? []);
  // An IPv6 address has brackets, which sed would read as a set of characters.
  const swap = sh(`s#https://${old.replaceAll(/[.[]/g, '\\$&')}#https://${wanted}#`);
  const maps = `for map in kube-system/kube-proxy kube-public/cluster-info; do ${kubectl} -n "\${map%/*}" get configmap "\${map#*/}" -o yaml | sed ${swap} | ${kubectl} apply -f -; done; ${restartKubeProxy}`;
  // A node changes its files only if the new address works there.
  const change = (files: string): string =>
    `${asks(to)} && sed -i ${swap} ${files} && systemctl restart kubelet`;
  // The controller manager and scheduler of a master use its own API server, and so does its
  // kubelet since Kubernetes 1.33. If clients used this master directly, that is the old address.
  const onMaster = (at: SiteHost): string => {
    const own = `${urlHost(at.address ?? at.name)}:${draft.now.cluster.apiServerPort}`;
    const files = ['*admin.conf', ...(old === own ? [] : ['kubelet.conf'])];
    return onHost(at, change(files.map((file) => `/etc/kubernetes/${file}`).join(' ')));
  };
  draft.add({
    kind: 'move-clients',
    title: message({ en: 'Move clients from {old} to {wanted}' }, { old, wanted }),
    hosts: [...masters, ...workers].map(({ host }) => host.id),
    after,
    losesApi: portChanges,
    warnings: portChanges ? [message(texts.port)] : [],
    run: [
      ...(portChanges && leaving.length > 0
        ? [
            say({ en: 'The VIP moves to the new load balancers:' }),
            commands(...leaving.map((at) => onHost(at, 'systemctl stop keepalived'))),
          ]
        : []),
      ...(portChanges ? changePortOutside(to) : []),
      say({
        en: 'kubeadm has no command for this. First update what the cluster itself distributes, then the kubeconfigs on every node:',
      }),
      commands(
        retry(onHost(master, asks(to))),
        onHost(master, maps),
        ...masters.map(onMaster),
        onEveryWorker(master, change('/etc/kubernetes/*.conf')),
      ),
      say({
        en: 'Give the new address to everyone else: change `server` in every kubeconfig of users and pipelines.',
      }),
    ],
    check: [
      say(
        {
          en: 'Every node is Ready, and no worker uses {old}. The controller manager and scheduler of a master use its own address. Continue only then: later steps remove the old address. The list includes workers that are not in the design. If one failed, change it by hand.',
        },
        { old },
      ),
      commands(
        onHost(master, `${kubectl} get nodes`),
        ...masters.map((at) => onHost(at, 'grep -H server: /etc/kubernetes/*.conf')),
        onEveryWorker(master, 'hostname; grep server: /etc/kubernetes/kubelet.conf'),
      ),
    ],
    undo: [
      say({
        en: 'While the old address still responds, run the same commands with the two addresses swapped.',
      }),
    ],
  });
}
