/** Failures on a running cluster, and their repair with the chapters of the runbook. */
import { handwrittenPlays } from './handwritten-plays.ts';
import { zonePlays } from './zone-plays.ts';
import { withTestPods } from './test-pods.ts';
import { typeChapter } from './chapters.ts';
import { restoreFromCopy } from './restore-copy.ts';
import type { SiteHost } from '../../../src/design/site/site.ts';
import { predictOutcome } from '../cases.ts';
import { LabError } from '../lab-error.ts';
import { repeatUntil, sleep } from '../run.ts';
import { collectPlays } from './collect.ts';
import { bootBareHost, computerOf } from './company.ts';
import { PlayFailure, type WholePlay, type WholeStage } from './stage.ts';
import { measureClientWaits } from './client-waits.ts';
import { setupPlays } from './setup-plays.ts';
import { ownPolicyPlays } from './plan-plays.ts';
import { ownMemberPlays } from './own-members.ts';
import { secretsKeyPlays } from './secrets-key.ts';
import { readmePlays } from './readme-plays.ts';
import { editedManifestPlays } from './edited-manifests.ts';
import { upgradeRollbackPlays } from './upgrade-rollback.ts';

const plays = {
  collect: collectPlays,
  handwritten: handwrittenPlays,
  'edited-manifests': editedManifestPlays,
  'upgrade-rollback': (stage) => upgradeRollbackPlays(stage, 'whole'),
  'half-upgrade-rollback': (stage) => upgradeRollbackPlays(stage, 'half'),
  'own-policy': ownPolicyPlays,
  'own-members': ownMemberPlays,
  ...setupPlays,
  ...zonePlays,
  ...readmePlays,
  'power-cut': powerCuts,
  'client-waits': (stage) => [
    {
      title: 'One address of the API’s name fails',
      run: () => measureClientWaits(stage),
    },
  ],
  reboot: (stage) => [{ title: 'Reboot every host', run: () => rebootAll(stage) }],
  'replace-master': (stage) => [
    { title: 'Replace the first master', run: () => replaceMaster(stage, firstMaster(stage)) },
  ],
  'replace-load-balancer': (stage) => [
    { title: 'Replace a load balancer', run: () => replaceLoadBalancer(stage) },
  ],
  'replace-etcd-member': (stage) => [
    { title: 'Replace the first etcd member', run: () => replaceMember(stage) },
  ],
  'no-api': (stage) => [{ title: 'The API does not respond', run: () => stopApi(stage) }],
  'no-quorum': (stage) => [{ title: 'etcd has lost quorum', run: () => loseQuorum(stage) }],
  'etcd-full': (stage) => [{ title: 'etcd is full', run: () => fillEtcd(stage) }],
  certificates: (stage) => [{ title: 'Renew the certificates', run: () => renew(stage) }],
  'secrets-key': secretsKeyPlays,
  'kubelet-certificate': (stage) => [
    { title: 'A kubelet’s certificate has expired', run: () => expireKubelet(stage) },
  ],
  restore: (stage) => [
    { title: 'Restore a snapshot', run: () => restore(stage), losesWrites: true },
  ],
  'restore-copy': (stage) => [
    {
      title: 'Restore a copy from the backup target',
      run: () => restoreFromCopy(stage),
      losesWrites: true,
    },
  ],
} satisfies Record<string, (stage: WholeStage) => WholePlay[]>;

export type PlayName = keyof typeof plays;
export const playNames = Object.keys(plays) as PlayName[];

export function playsNamed(stage: WholeStage, name: PlayName): WholePlay[] {
  return plays[name](stage);
}

function needed(at: SiteHost | undefined, what: string): SiteHost {
  if (at === undefined) throw new LabError(`This play needs ${what}.`);
  return at;
}

const firstMaster = ({ design }: WholeStage): SiteHost =>
  needed(design.site.controlPlanes[0], 'a master');
const lastMaster = ({ design }: WholeStage): SiteHost =>
  needed(design.site.controlPlanes.at(-1), 'a master');

/** The first host of each role loses its power, and boots again. */
function powerCuts(stage: WholeStage): WholePlay[] {
  const { site } = stage.design;
  const firsts = [site.controlPlanes[0], site.loadBalancers[0], site.hosts.find((at) => at.etcd)];
  return [...new Set(firsts.filter((at) => at !== undefined))].map((at) => {
    let predicted = 0;
    const run = async (): Promise<void> => {
      const failed = [at.host.id];
      const cut = { name: at.name, kind: 'host', hosts: failed, scenario: { failed } } as const;
      const { seen, recovery } = predictOutcome(
        stage.design,
        cut,
        await takeVips(stage, at),
      ).outside;
      predicted = seen === 'writable' ? recovery : Infinity;
      await withTestPods(stage, async (resolveNames) => {
        await stage.hosts.cut(at.name);
        await Promise.all([sleep((recovery + 20) * 1000), resolveNames()]);
        await stage.hosts.boot(computerOf(stage.design, at));
      });
    };
    return { title: `Power cut of ${at.name}`, run, predicted: () => predicted };
  });
}

/** One host after the other, without a shutdown. */
function rebootAll(stage: WholeStage): Promise<void> {
  return withTestPods(stage, async (resolveNames) => {
    for (const at of stage.design.site.hosts) {
      await stage.hosts.cut(at.name);
      await stage.hosts.boot(computerOf(stage.design, at));
      // The API still has the state of the node from before the boot.
      if ((at.controlPlane ?? at.worker) !== undefined) {
        await stage.hosts.sh(
          at.name,
          'until crictl ps -q --name ^pause$ | grep .; do sleep 2; done',
        );
      }
      await stage.settle();
    }
    await resolveNames();
  });
}

/** Moves the VIPs to a load balancer, which is the worst case. Returns their holders by endpoint. */
async function takeVips(stage: WholeStage, wanted: SiteHost): Promise<Map<string, string[]>> {
  const { site, topology } = stage.design;
  const holders = new Map<string, string[]>();
  for (const vip of topology.endpoints) {
    if (vip.kind !== 'vip') continue;
    const isMember = vip.members.includes(wanted.loadBalancer?.id ?? '');
    const holder = async (): Promise<SiteHost | undefined> => {
      for (const at of site.loadBalancers) {
        if ((await stage.hosts.sh(at.name, `ip -o address show to ${vip.address}`)) === '')
          continue;
        if (at === wanted || !isMember) return at;
        await stage.hosts.sh(at.name, 'systemctl restart keepalived; sleep 10');
      }
      return undefined;
    };
    const id = (await repeatUntil(holder, 90_000, 1000))?.loadBalancer?.id;
    if (id === undefined) throw new PlayFailure(`${vip.address} does not move to ${wanted.name}.`);
    holders.set(vip.id, [id]);
  }
  return holders;
}

async function replaceMaster(
  stage: WholeStage,
  lost: SiteHost,
  through = lastMaster(stage),
): Promise<void> {
  await bootBareHost(stage.hosts, stage.design, lost);
  const values = { lost: lost.name, through: through.name };
  await typeChapter(stage, 'Replace a master', values);
}

async function replaceLoadBalancer(stage: WholeStage): Promise<void> {
  const alone = stage.design.site.loadBalancers.find((at) => at.controlPlane === undefined);
  const lost = needed(alone, 'a load balancer on its own host');
  await bootBareHost(stage.hosts, stage.design, lost);
  const through = stage.design.site.loadBalancers.findLast((at) => at !== lost)?.name ?? '';
  await typeChapter(stage, 'Replace a load balancer', { lost: lost.name, through });
}

async function replaceMember(stage: WholeStage): Promise<void> {
  const members = stage.design.site.externalClusters[0]?.members ?? [];
  const lost = needed(members[0]?.at, 'external etcd');
  await bootBareHost(stage.hosts, stage.design, lost);
  const values = { lost: lost.name, through: members.at(-1)?.at.name ?? '' };
  await typeChapter(stage, 'Replace an etcd member', values);
}

/** No API server runs. The chapter must show that, and its remedy is to restart the kubelet. */
async function stopApi(stage: WholeStage): Promise<void> {
  const onMasters = (command: string) =>
    Promise.all(stage.design.site.controlPlanes.map(({ name }) => stage.hosts.sh(name, command)));
  await onMasters(
    'systemctl stop kubelet; crictl stop "$(crictl ps --quiet --name ^kube-apiserver$)"',
  );
  await typeChapter(stage, 'The API does not respond', {}, async (shell, { run, verify }) => {
    const statusOf = async (blocks: readonly string[]): Promise<number[]> => {
      const all: number[] = [];
      for (const block of blocks) all.push((await shell.type(block)).status);
      return all;
    };
    if (!(await statusOf(run)).some(Boolean)) stage.fault('No command shows the outage.');
    if (!(await statusOf(verify)).some(Boolean)) stage.fault('The check passes without an API.');
    await onMasters('systemctl restart kubelet');
    await stage.settle();
    // The load balancers need some checks to see the masters again.
    await sleep(10_000);
  });
}

async function loseQuorum(stage: WholeStage): Promise<void> {
  const dnsNodes = await stage.kubectl(
    `-n kube-system get pods -l k8s-app=kube-dns -o 'jsonpath={.items[*].spec.nodeName}'`,
  );
  stage.say(`  CoreDNS runs on ${dnsNodes}.`);
  // The worst case: the host that is replaced last had a CoreDNS pod.
  const runsDns = ({ name }: SiteHost): number => Number(dnsNodes.split(' ').includes(name));
  const members = stage.design.site.hosts
    .filter(({ etcd }) => etcd !== undefined)
    .toSorted((a, b) => runsDns(b) - runsDns(a));
  const lost = members.slice(0, -1).toReversed();
  const last = needed(lost[1] && members.at(-1), 'three etcd members');
  // This chapter installs new external members. “Replace a master” installs new masters.
  const isStacked = last.controlPlane !== undefined;
  await Promise.all(
    lost.map((at) =>
      isStacked ? stage.hosts.cut(at.name) : bootBareHost(stage.hosts, stage.design, at),
    ),
  );
  const values = { lost: lost.map(({ name }) => name).join(' '), through: last.name };
  // The member that is left needs some seconds to notice.
  await sleep(10_000);
  await typeChapter(stage, 'etcd has lost quorum', values);
  if (isStacked) for (const at of lost) await replaceMaster(stage, at, last);
}

async function fillEtcd(stage: WholeStage): Promise<void> {
  const filler = (text: string): string =>
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'filler' },
      data: { text: text.padEnd(1_000_000, '.') },
    });
  const refusal = async (): Promise<true | undefined> => {
    try {
      await stage.kubectl('apply --server-side --validate=false -f -', filler(String(Date.now())));
      return undefined;
    } catch (error) {
      return String(error).includes('database space exceeded') ? true : undefined;
    }
  };
  if (!(await repeatUntil(refusal, 600_000, 0))) {
    throw new LabError('etcd is not full after ten minutes. Give the design a smaller quota.');
  }
  await typeChapter(stage, 'etcd is full');
}

async function renew(stage: WholeStage): Promise<void> {
  const port = stage.design.topology.cluster.apiServerPort;
  const served = `openssl s_client -connect localhost:${port} 2>/dev/null | openssl x509 -noout -serial`;
  const serials = () =>
    Promise.all(stage.design.site.controlPlanes.map(({ name }) => stage.hosts.sh(name, served)));
  const before = await serials();
  await typeChapter(stage, 'Renew the certificates');
  if ((await serials()).some((serial) => before.includes(serial))) {
    stage.fault('An API server still uses its old certificate.');
  }
}

async function expireKubelet(stage: WholeStage): Promise<void> {
  const { name } = needed(stage.design.site.workers[0], 'a worker');
  const through = lastMaster(stage).name;
  const authority = '-CA /etc/kubernetes/pki/ca.crt -CAkey /etc/kubernetes/pki/ca.key';
  const expired = await stage.hosts.sh(
    through,
    `cd /run; openssl req -newkey rsa:2048 -nodes -keyout old.key -subj /O=system:nodes/CN=system:node:${name} |
      openssl x509 -req -days -1 ${authority}; cat old.key`,
  );
  const file = '/var/lib/kubelet/pki/kubelet-client-current.pem';
  await stage.hosts.sh(name, `cat >${file}; systemctl restart kubelet`, expired);
  await stage.kubectl(`wait --for=condition=Ready=Unknown --timeout=110s node/${name}`);
  await typeChapter(stage, 'certificate has expired', { lost: name, through });
}

async function restore(stage: WholeStage): Promise<void> {
  const members = stage.design.site.hosts.filter(({ etcd }) => etcd !== undefined);
  const secret = `secret-${Date.now()}`;
  await stage.kubectl(`create secret generic ${secret} --from-literal kept=yes`);
  for (const { name } of members) await stage.hosts.sh(name, 'systemctl start etcd-backup.service');
  await stage.kubectl(`delete secret ${secret}`);
  await typeChapter(stage, 'Rehearse the restore');
  await stage.settle();
  const found = await stage.kubectl(`get secret ${secret} --ignore-not-found -o name`);
  if (found === '') stage.fault('The restore did not bring a deleted Secret back.');
}
