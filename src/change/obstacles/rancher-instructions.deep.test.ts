import { describe, expect, it } from 'vitest';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { distributionDesign } from '../../testing/designs/distribution-designs.ts';
import { planWithTexts, withAddressesByName } from '../../testing/plans/planned.ts';
import { withOnlyPlaceholders } from '../../testing/designs/placeholders.ts';

describe.each(['k3s', 'rke2'] as const)('a plan for %s', (installer) => {
  function design(
    cluster: Partial<Topology['cluster']> = {},
    checks: Partial<Topology['checks']> = {},
    workers = 1,
  ): Topology {
    const base = distributionDesign({ installer, workers });
    return {
      ...base,
      cluster: { ...base.cluster, kubernetesVersion: '1.35.4', ...cluster },
      checks: { ...base.checks, ...checks },
    };
  }

  const [three, five] = [3, 5].map((masters) =>
    withAddressesByName(distributionDesign({ installer, masters })),
  );

  it('saves a snapshot directly before it upgrades the servers, and then upgrades the agents', () => {
    const { steps } = planWithTexts(design(), design({ kubernetesVersion: '1.35.5' }));
    const [servers, agents] = steps('upgrade-kubernetes');
    expect(servers?.run).toMatch(/etcd-snapshot save[^]*v1\.35\.5\+[^]*systemctl restart/);
    expect(agents?.run).toContain(`systemctl restart ${installer}-agent`);
    expect(`${servers?.run}${agents?.run}`).not.toContain('get.k3s.io');
  });

  it('names a changed flag, and restarts the servers after that', () => {
    const withTtl = (value: string) => design({ apiServerOptions: [{ name: 'event-ttl', value }] });
    const { steps } = planWithTexts(withTtl('1h'), withTtl('2h'));
    expect(steps('install-files')[0]?.run).toMatch(
      /Remove .?event-ttl=1h[^]*Add .?event-ttl=2h.*kube-apiserver-arg/,
    );
    expect(steps('restart-masters')[0]?.run).toContain('systemctl restart');
  });

  it('adds a new name to tls-san before it restarts the servers', () => {
    const { steps } = planWithTexts(design(), design({ endpoint: 'api.corp.internal' }));
    expect(steps('renew-names')[0]?.run).toMatch(
      /api\.corp\.internal.*tls-san[^]*systemctl restart/,
    );
  });

  it('asks for a version and a data folder that the design lacks, and never creates tokens', () => {
    const checks = { unknown: [{ fact: 'kubernetes-version' }], changedKeys: ['data-dir'] };
    const [step] = planWithTexts(design({}, checks), design({}, checks, 2)).steps('add-workers');
    expect(step?.run).toMatch(
      /data_dir=[^]*\$\{data_dir:\?\}[^]*version=[^]*_VERSION="\$\{version:\?\}"/,
    );
    expect(step?.run).not.toMatch(/openssl|1\.35\.4/);
  });

  it('states nothing about the etcd of kubeadm', () => {
    const [from, to] = ['1.33.4', '1.34.2'].map((each) => design({ kubernetesVersion: each }));
    const steps = planWithTexts(from!, to!).steps('upgrade-kubernetes');
    expect(steps).not.toEqual([]);
    expect(JSON.stringify(steps)).not.toMatch(/kubeadm|3\.[56]\.\d/);
  });

  const upgradesBetween = (from: string, to: string) =>
    planWithTexts(design({ kubernetesVersion: from }), design({ kubernetesVersion: to })).steps(
      'upgrade-kubernetes',
    );

  it.each(['1.32.5', '1.33.5'])('takes only the servers from %s through a safe etcd', (from) => {
    const steps = upgradesBetween(from, '1.33.13');
    expect(steps.map(({ run }) => /v(1\.\d+\.\d+)\+/.exec(run)?.[1])).toEqual([
      '1.33.10',
      '1.33.13',
      '1.33.13',
    ]);
    expect(steps.flatMap(({ warnings }) => warnings).join()).not.toMatch(/Kubernetes/);
  });

  it('warns about etcd if the running patch is unknown', () => {
    expect(upgradesBetween('1.33', '1.34.13')[0]?.warnings.join()).toMatch(/etcd.*1\.33\.10/);
  });

  it('keeps a target that the installer may lack, and warns', () => {
    const [servers] = upgradesBetween('1.36.3', '1.36.14');
    expect(servers?.run).toContain('v1.36.14+');
    expect(servers?.warnings.join()).toMatch(/1\.36\.14.*1\.36\.8/);
  });

  it('takes a new node back with the commands that remove one', () => {
    const [master] = planWithTexts(three!, five!).steps('add-master');
    expect(master?.undo).toMatch(/kubectl drain[^]*-killall\.sh[^]*kubectl delete node master-4/);
    const [worker] = planWithTexts(design(), design({}, {}, 2)).steps('add-workers');
    expect(worker?.undo).toMatch(/-agent[^]*kubectl delete node worker-2/);
  });

  it('names the hosts without an interface, for which the export has no copy script', () => {
    const hosts = five!.hosts.map((host) => ({
      ...host,
      interface: host.name === 'master-4' ? 'eth0' : 'ens18',
    }));
    const run = (to: Topology) => planWithTexts(three!, to).steps('add-master')[0]?.run;
    expect(run(withOnlyPlaceholders({ ...five!, hosts }, ['eth0']))).toMatch(
      /interface for master-4[^]*\$ sh tools/,
    );
    expect(run(five!)).not.toContain('interface of the VIP');
  });

  it('says that a new server gets a taint that the running ones lack', () => {
    const workers = three!.components
      .filter(({ kind }) => kind === 'control-plane')
      .map(({ id, name, host }) => ({ id: `${id}-pods`, name, host, kind: 'worker' as const }));
    const [from, to] = [three!, five!].map((each) => ({
      ...each,
      components: [...each.components, ...workers],
    }));
    expect(planWithTexts(from!, to!).steps('add-master')[0]?.run).toContain('NoExecute');
    expect(planWithTexts(three!, five!).steps('add-master')[0]?.run).not.toContain('NoExecute');
  });

  it('stops a worker before it deletes the node', () => {
    const [step] = planWithTexts(design({}, {}, 2), design()).steps('remove-workers');
    expect(step?.run).toMatch(/kubectl drain[^]*-killall\.sh[^]*kubectl delete node worker-2/);
  });

  it('says that it does not change the keys that all servers share', () => {
    const serverKeys = [{ name: 'cluster-dns', value: '10.43.0.53' }];
    const { plan } = planWithTexts(
      design({}, { running: true, serverKeys }),
      design({}, { running: true }),
    );
    expect(plan.notes.map((note) => renderMessage(note, 'en')).join()).toContain('cluster-dns');
  });
});
