import { describe, expect, it } from 'vitest';
import { withAddressesByName } from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';
import { templates } from '../../design/model/templates/registry.ts';
import { buildBundle } from '../bundle.ts';
import type { Language } from '../../design/model/message.ts';
import type { Topology, VipEndpoint } from '../../design/model/topology.ts';

function runbookChaptersOf(design: Topology, language: Language): string[] {
  const { files } = buildBundle(design, { language });
  const text = files.find(({ path }) => path === 'RUNBOOK.md')?.content ?? '';
  return text.split(/^## /m).slice(1);
}

/** Title and body of each part of a step. */
function subsectionsOf(step: string): [string, string][] {
  return step
    .split(/^### /m)
    .slice(1)
    .map((part): [string, string] => {
      const [title = '', ...rest] = part.split('\n');
      return [title, rest.join('\n').replaceAll('```sh', '').replaceAll('```', '').trim()];
    });
}

const designs: readonly { id: string; build: () => Topology }[] = [
  ...templates,
  { id: 'kube-vip', build: () => topology().zones(3).stacked(3).kubeVip('10.0.0.9').build() },
];

describe.each(designs)('the runbook of $id', ({ build }) => {
  it.each([
    ['en', ['Run', 'Verify', 'Roll back']],
    ['zh', ['执行', '检查', '回退']],
  ] as const)(
    'says in each step what to do, how to verify and how to roll back (%s)',
    (language, titles) => {
      const steps = runbookChaptersOf(build(), language);
      expect(steps.length).toBeGreaterThan(1);
      for (const step of steps) {
        const parts = subsectionsOf(step);
        expect({ step: step.split('\n')[0], parts: parts.map(([title]) => title) }).toEqual({
          step: step.split('\n')[0],
          parts: titles,
        });
        for (const [title, body] of parts) expect(`${title}: ${body}`).toMatch(/: \S/);
      }
    },
  );
});

it.each(designs)('stops at the first command that fails: $id', ({ build }) => {
  const blocks = runbookChaptersOf(build(), 'en').flatMap((step) =>
    Array.from(step.matchAll(/^```sh\n(.*?)\n```/gms), ([, block = '']) => block.split('\n')),
  );
  expect(blocks.length).toBeGreaterThan(5);
  for (const lines of blocks) {
    // Skips blocks that only set variables, because these cannot fail.
    if (lines.every((line) => /^[a-z]+=(?:[\w.-]+|'[\w. -]*')$/.test(line))) continue;
    const isLoop = lines[0]?.endsWith('; do') === true;
    const body = isLoop ? lines.slice(1, -1) : lines;
    for (const line of body.slice(0, -1)) expect(line).toMatch(/ &&$/);
    expect(!isLoop || body.at(-1)?.endsWith(' || exit')).toBe(true);
  }
});

it('resets only one master with each step, because the others may have joined', () => {
  const steps = runbookChaptersOf(topology().stacked(3).build(), 'en').filter((each) =>
    each.includes(': Add master'),
  );
  expect(steps.map((step) => step.match(/\S+ 'kubeadm reset -f/g))).toEqual([
    ["master-2 'kubeadm reset -f"],
    ["master-3 'kubeadm reset -f"],
  ]);
});

it('never empties the folder of an etcd service in a roll back', () => {
  const design = topology().stacked(3).build();
  for (const cluster of design.etcdClusters) cluster.placement = 'external';
  const resets = runbookChaptersOf(design, 'en').flatMap(
    (step) => step.match(/kubeadm reset -f[^']*/g) ?? [],
  );
  expect(resets.length).toBeGreaterThan(2);
  expect(new Set(resets)).toEqual(new Set(['kubeadm reset -f --skip-phases=remove-etcd-member']));
  expect(
    runbookChaptersOf(design, 'en')
      .filter((step) => step.includes(': Add master'))
      .join(),
  ).not.toContain('/var/lib/etcd');
});

it('stops a restore if it fails on one of the hosts', () => {
  const step = runbookChaptersOf(topology().stacked(3).build(), 'en').find((each) =>
    each.includes('Rehearse the restore'),
  );
  const lines = step?.match(/^\(for host in master-1 .*/gm) ?? [];
  expect(lines.length).toBeGreaterThan(8);
  for (const line of lines) expect(line).toContain('|| exit; done)');
});

it('rolls back a restore with the data that the script keeps', () => {
  const design = topology().controlPlanes(2).externalEtcd(3).build();
  const step =
    runbookChaptersOf(design, 'en').find((each) => each.includes('Rehearse the restore')) ?? '';
  const undo = step.split('### Roll back')[1] ?? '';
  const lines = undo.split('\n').filter((line) => line.startsWith('(for host '));
  const parts = [
    'member\\.before-.*restore\\.db',
    'etcd-restore\\.sh .*restore\\.db "\\$time" --dry-run',
    'crictl ps',
    'mv .*kube-apiserver',
    'until running=.*kube-apiserver',
    'stop etcd',
    'etcd-restore\\.sh .*restore\\.db "\\$time"\'',
    'start --no-block etcd',
    'mv .*stopped.*manifests',
  ];
  for (const [at, part] of parts.entries()) expect(lines[at]).toMatch(new RegExp(part));
  // The rollback must not move the old data folder back, because Kubernetes would ignore its lower
  // revisions.
  expect(undo).not.toContain('mv "$old" member');
});

it('restores the etcd of the masters only, because another one has other data', () => {
  const design = topology().controlPlanes(2).externalEtcd(3).build();
  const [cluster] = design.etcdClusters;
  const [host] = design.hosts;
  if (cluster === undefined || host === undefined) throw new Error('the design has no etcd');
  design.hosts.push({ ...host, id: 'host-events', name: 'events', addresses: ['10.0.9.9'] });
  design.components.push({ id: 'events-1', kind: 'etcd', name: 'events-1', host: 'host-events' });
  const members = [{ component: 'events-1', learner: false }];
  design.etcdClusters.unshift({ ...cluster, id: 'events', name: 'events', members });
  const steps = runbookChaptersOf(design, 'en');
  expect(steps.find((each) => each.includes('External etcd'))).toMatch(/[ ,]events\b/);
  expect(steps.find((each) => each.includes('Rehearse the restore'))).not.toMatch(/[ ,]events\b/);
});

describe('runbook for a running cluster', () => {
  const later = (design: Topology): Map<string, string> =>
    new Map(
      runbookChaptersOf(design, 'en')
        .filter((step) => !/^Step \d+: /.test(step))
        .map((step) => [step.slice(0, step.indexOf('\n')), step]),
    );

  it('replaces any lost master, including the first one', () => {
    const design = topology().stacked(3).loadBalancers(2).vip('10.0.0.100').build();
    const paths = new Set(buildBundle(design, { language: 'en' }).files.map(({ path }) => path));
    for (const master of ['master-1', 'master-2', 'master-3']) {
      for (const name of ['join-values.sh', 'join.sh', 'join.yaml']) {
        expect(paths).toContain(`hosts/${master}/etc/kubernetes/kubeadm/${name}`);
      }
    }
    const step = later(design).get('Replace a master') ?? '';
    expect(step.indexOf('member remove')).toBeGreaterThan(0);
    expect(step.indexOf('member remove')).toBeLessThan(step.indexOf('join.sh'));
  });

  it('lets the new member of an external etcd join the cluster that exists', () => {
    const design = topology().controlPlanes(3).externalEtcd(3).build();
    expect(later(design).get('Replace an etcd member')).toMatch(
      /member remove[^]*=existing\|[^]*install\.sh[^]*--learner[^]*member promote/,
    );
  });

  it('restores the quorum first if the lost master was one of two', () => {
    const step = later(topology().stacked(2).build()).get('Replace a master') ?? '';
    expect(step).toContain('First follow [etcd has lost quorum](#etcd-has-lost-quorum)');
    // After the restore, the failed member is no longer listed.
    expect(step).toContain('[ -z "$id" ] || retry etcd_ctl member remove');
  });

  it('goes on after a host that is down while the API does not respond', () => {
    const step = later(topology().stacked(3).build()).get('The API does not respond') ?? '';
    const asking = step.match(/\.\/on .*master-1,.*/g) ?? [];
    expect(asking.length).toBeGreaterThan(1);
    for (const line of asking) expect(line).toContain('./on --each ');
  });

  it('looks for another device with the VIP, in IPv4 and IPv6', () => {
    const lines = (vip: string): string[] => {
      const design = topology().stacked(3).loadBalancers(2).vip(vip).build();
      const step = later(design).get('The API does not respond') ?? '';
      return step
        .split('\n')
        .filter((line) => line.includes(`${vip} eth0`) || line.includes('-I eth0'));
    };
    expect(lines('10.0.0.100')).toEqual(["./on lb-1 'arping -D -c 3 -I eth0 10.0.0.100'"]);
    // Only exit code 2 of ndisc6 means “no reply”. A missing program must fail the check.
    expect(lines('fd00::9')).toEqual(["./on lb-1 'ndisc6 -1 fd00::9 eth0; [ $? -eq 2 ]'"]);
  });

  it('does not query etcd on unreachable hosts', () => {
    const design = topology().controlPlanes(1).externalEtcd(3).build();
    for (const host of design.hosts.slice(1)) host.addresses = [];
    const step = later(design).get('The API does not respond') ?? '';
    expect(step).toContain('readyz?verbose');
    expect(step).not.toMatch(/```sh\n\s*```/);
  });

  it('contains what fits the design, with its etcd quorum', () => {
    const external = later(topology().controlPlanes(3).externalEtcd(5).loadBalancers(2).build());
    expect([...external.keys()]).toEqual([
      'The API does not respond',
      'etcd has lost quorum',
      'etcd is full',
      'Replace a master',
      'Replace an etcd member',
      'Replace a load balancer',
      'Renew the certificates',
      'A kubelet’s certificate has expired',
      'Upgrade',
    ]);
    expect(external.get('etcd has lost quorum')).toContain('as soon as 3 of its 5 members');
    expect([...later(topology().stacked(1).build()).keys()]).toEqual([
      'The API does not respond',
      'etcd is full',
      'Renew the certificates',
      'A kubelet’s certificate has expired',
      'Upgrade',
    ]);
  });

  it('stops kube-apiserver before its etcd member when certificates are renewed', () => {
    const step = later(topology().stacked(3).build()).get('Renew the certificates') ?? '';
    expect(step).toMatch(/mv \S+kube-apiserver\.yaml .*until running=.*etcd.*crictl stop/);
  });

  it('upgrades kubeadm, then kubelet and kubectl, on every node', () => {
    const design = withAddressesByName(topology().stacked(2).workers(1).build());
    const step = later(design).get('Upgrade') ?? '';
    const lines = Array.from(
      step.matchAll(
        /^(?:retry )?\.\/on (\S+) .*?(kubeadm upgrade \w+|drain|uncordon|"\$version" kube\w+)/gm,
      ),
      ([, host, what]) => `${host} ${what}`,
    );
    expect(lines).toEqual([
      'master-1 "$version" kubeadm',
      'master-1 kubeadm upgrade apply',
      'master-2 "$version" kubeadm',
      'master-2 kubeadm upgrade node',
      'master-1 drain',
      'master-1 "$version" kubelet',
      'master-1 uncordon',
      'master-1 drain',
      'master-2 "$version" kubelet',
      'master-1 uncordon',
      'master-1 drain',
      'worker-1 "$version" kubeadm',
      'worker-1 kubeadm upgrade node',
      'worker-1 "$version" kubelet',
      'master-1 uncordon',
    ]);
  });

  it('looks for cgroup v1 before the upgrade to versions that refuse it', () => {
    const step = (kubernetesVersion: string) =>
      later(topology().cluster({ kubernetesVersion }).stacked(1).build()).get('Upgrade');
    expect(step('1.34.9')).toContain('/sys/fs/cgroup');
    expect(step('1.35.1')).not.toContain('/sys/fs/cgroup');
  });

  it('says what to do if masters were lost together with members of an external etcd', () => {
    const step = (masters: number) =>
      later(topology().controlPlanes(masters).externalEtcd(3).build()).get('etcd has lost quorum');
    expect(step(2)).toMatch(/If masters are lost too, .*\[Replace a master\]/);
    expect(step(1)).not.toContain('Replace a master');
  });

  it('asks every host before a restore stops anything', () => {
    for (const design of [
      topology().stacked(3).build(),
      topology().controlPlanes(2).externalEtcd(3).build(),
    ]) {
      const blocks = runbookChaptersOf(design, 'en')
        .flatMap((step) => step.split('```sh\n').slice(1))
        .filter((block) => /etcd-restore\.sh/.test(block));
      expect(blocks.length).toBeGreaterThan(2);
      for (const block of blocks) {
        const [, ask = '', ...stop] = block.split('\n');
        expect(ask).toContain('--dry-run');
        for (const host of stop.join('\n').match(/(?<=[ ,])(?:master|etcd)-\d\b/g) ?? []) {
          expect(stop.filter((line) => /stopped|stop etcd/.test(line))[0]).toBeDefined();
          expect(`${ask}${stop[0]}`).toContain(host);
        }
      }
    }
  });

  it('forgets the ssh key of a lost host before it asks the new one', () => {
    const design = withAddressesByName(
      topology().controlPlanes(3).externalEtcd(3).loadBalancers(2).build(),
    );
    const steps = later(design);
    for (const title of ['Replace a master', 'Replace an etcd member', 'Replace a load balancer']) {
      const step = steps.get(title) ?? '';
      const [, name = ''] = /^\.\/on (\S+) --send /m.exec(step) ?? [];
      const forget = step.indexOf(`./on ${name} --forget`);
      expect(forget).toBeGreaterThan(0);
      expect(forget).toBeLessThan(step.indexOf(`./on ${name} --send`));
    }
  });
});

describe('load balancer drill', () => {
  const stepOf = (patch: Partial<VipEndpoint>): string => {
    const design = topology().stacked(3).loadBalancers(3).vip('10.0.0.100', patch).build();
    return runbookChaptersOf(design, 'en')
      .filter((each) => /: Load balancers|: Rehearse the failover/.test(each))
      .join('');
  };

  it('stops the first holder, because without preemption the VIP does not return', () => {
    const step = stepOf({});
    expect(step.match(/\S+(?= --send )/g)).toEqual(['lb-1,lb-2,lb-3', 'lb-1', 'lb-2,lb-3']);
    expect(step).toContain("./on lb-1 'systemctl stop haproxy'");
    expect(step).toContain('The VIP stays on lb-2 (nopreempt). Move it back');
    expect(step).toContain("./on lb-2 'systemctl restart keepalived'");
  });

  it('needs no manual return if the first host preempts', () => {
    const step = stepOf({ preempt: true });
    expect(step).toContain(', and moves back when that load balancer recovers.');
    expect(step).not.toContain('restart keepalived');
  });
});

it.each(designs)('asks a load balancer only for files that it has: $id', ({ build }) => {
  const { files } = buildBundle(build(), { language: 'en' });
  const page = files.find(({ path }) => path === 'RUNBOOK.md')?.content ?? '';
  const chapter = page.split(/^## /m).find((text) => text.startsWith('Replace a load balancer'));
  const has = files.flatMap(({ path }) => /^hosts\/lb-1(\/.*)/.exec(path)?.[1] ?? []);
  const asked = chapter?.match(/(?<=(?:ls|test -e) )\/[\w./-]+/g) ?? [];
  expect(asked.filter((path) => !has.includes(path))).toEqual([]);
});
