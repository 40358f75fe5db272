/** Zone labels and cluster DNS: after a new bundle, after an upgrade, and when a zone fails. */
import { groupBy } from '../../../src/design/model/utils/group-by.ts';
import { describeNode } from '../../../src/design/site/node-description.ts';
import type { SiteHost } from '../../../src/design/site/site.ts';
import { nodeLossOf } from '../../../src/verdict/analysis/scenario/explain/lost-nodes.ts';
import { computerOf, withEnteredInterfaces } from './company.ts';
import { exportTo, typeCommand } from './setup-plays.ts';
import type { WholePlay, WholeStage } from './stage.ts';
import { withTestPods } from './test-pods.ts';
import { containerdConfigPath } from '../../../src/bundle/kubernetes/containerd.ts';

export const zonePlays = {
  'new-bundle': (stage) => [
    { title: 'The current bundle of the same design', run: () => runNewBundle(stage) },
  ],
  'zone-cut': (stage) =>
    Array.from(
      groupBy(stage.design.site.hosts, (at) => zoneOf(stage, at)),
      ([zone, hosts]) => ({ title: `Power cut of ${zone}`, run: () => cutZone(stage, hosts) }),
    ),
  spread: (stage) => [
    { title: 'Labels and CoreDNS are as designed', run: () => checkLabelsAndDns(stage) },
  ],
} satisfies Record<string, (stage: WholeStage) => WholePlay[]>;

const zoneOf = ({ design }: WholeStage, at: SiteHost): string =>
  describeNode(design.index, at).labels['topology.kubernetes.io/zone'] ?? '';

const nodesOf = ({ design: { site } }: WholeStage): SiteHost[] => [
  ...site.controlPlanes,
  ...site.workers,
];

/**
 * Runs the current bundle, and again with the VIP's interface entered. Give the lab the zip of an
 * earlier release to play an update of Quorate.
 */
async function runNewBundle(stage: WholeStage): Promise<void> {
  const { name, topology, site } = stage.design;
  const programs = 'kubelet|containerd|etcd|kube-(api|con|sch).*|haproxy|nginx|keepalived';
  // Only the children of process 1 and of the runtime, because keepalived forks for each check.
  const list = `pgrep -lx -P "1,$(pgrep -d, containerd-shim || echo 1)" '${programs}'; pgrep -x haproxy || :`;
  const state = `${list}; cksum ${containerdConfigPath} 2>/dev/null || :; ip -br address show to ${site.endpoint.addresses[0]}`;
  const states = () => Promise.all(site.hosts.map((at) => stage.hosts.sh(at.name, state)));
  const before = await states();
  for (const next of [topology, withEnteredInterfaces(stage.design)]) {
    stage.design = exportTo(stage, name, next);
    await typeCommand(stage, 'sh setup.sh </dev/null');
    for (const [at, after] of (await states()).entries()) {
      if (after !== before[at])
        stage.fault(
          `A program, containerd’s config or the VIP on ${site.hosts[at]?.name} has changed.`,
        );
    }
  }
  await checkLabelsAndDns(stage);
}

async function checkLabelsAndDns(stage: WholeStage): Promise<void> {
  const label = String.raw`{.metadata.labels.topology\.kubernetes\.io/zone}`;
  for (const at of nodesOf(stage)) {
    const found = await stage.kubectl(`get node ${at.name} -o 'jsonpath=${label}'`);
    if (found !== zoneOf(stage, at)) stage.fault(`${at.name} has the zone label “${found}”.`);
  }
  const declared = '{.items[?(@.spec.topologySpreadConstraints)].spec.nodeName}';
  const names = await stage.kubectl(
    `-n kube-system get pods -l k8s-app=kube-dns -o 'jsonpath=${declared}'`,
  );
  const hosts = nodesOf(stage).filter(({ name }) => names.split(' ').includes(name));
  if (new Set(hosts.map((at) => zoneOf(stage, at))).size < 2) {
    stage.fault(`CoreDNS is not spread over two zones: “${names}”.`);
  }
}

/** How long lookups are watched after the predicted time, so that a later failure is seen. */
const furtherSeconds = 30;

/** Resolves a name as the node's test pod, twice a second. Prints the second of the last failure. */
const watchLookups = (
  seconds: number,
): string => `pod=$(grep -lszx QUORATE_TEST_POD=yes /proc/[0-9]*/environ | head -n 1)
pod=\${pod%/environ} began=$(date +%s) last=0
{ grep ^nameserver "$pod/root/etc/resolv.conf"; echo options timeout:1 attempts:1; } >/run/lab-resolv
while now=$(($(date +%s) - began)); [ "$now" -lt ${seconds} ]; do
    nsenter --net="$pod/ns/net" unshare --mount sh -c 'mount --bind /run/lab-resolv /etc/resolv.conf &&
        getent -s dns ahostsv4 kubernetes.default.svc.cluster.local.' >/dev/null || last=$now
    sleep 0.5
done
echo "$last"`;

/** The lab's DNS server has no health checks, so this moves the client as they would. */
function avoidLostAddresses(stage: WholeStage, lost: readonly SiteHost[]): void {
  const { site } = stage.design;
  if (site.endpoint.endpoint?.kind !== 'dns') return;
  const addresses = site.endpoint.addresses.filter((each) =>
    lost.every(({ address }) => address !== each),
  );
  const endpoint = { ...site.endpoint, addresses };
  stage.onNewAddress?.({ ...stage.design, site: { ...site, endpoint } });
}

function cutZone(stage: WholeStage, lost: readonly SiteHost[]): Promise<void> {
  return withTestPods(stage, async () => {
    const ids = lost.map(({ host }) => host.id);
    const { seconds: predicted } = nodeLossOf(stage.design.index, ids);
    const seconds = predicted + furtherSeconds;
    const watch = ({ name }: SiteHost) =>
      stage.hosts.sh(name, watchLookups(seconds), '', 2000 * seconds);
    const watchers = nodesOf(stage).filter((at) => !lost.includes(at));
    avoidLostAddresses(stage, lost);
    stage.record(await stage.kubectl('-n kube-system get leases'));
    const [answers] = await Promise.all([
      Promise.all(watchers.map(watch)),
      ...lost.map(({ name }) => stage.hosts.cut(name)),
    ]);
    const last = Math.max(...answers.map(Number));
    stage.say(`  The last lookup failed after ${last} s.`);
    if (last > predicted) stage.fault(`At most ${predicted} s were predicted.`);
    for (const at of lost) await stage.hosts.boot(computerOf(stage.design, at));
  });
}
