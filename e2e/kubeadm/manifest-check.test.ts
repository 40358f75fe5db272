/** Runs the check of a plan with the real kubeadm and kubectl, on manifests that kubeadm has written. */
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { parse, stringify } from 'yaml';
import { initPath } from '../../src/bundle/kubernetes/kubeadm.ts';
import { filesOfHost } from '../../src/change/compare/host-files.ts';
import { planChange } from '../../src/change/make-plan.ts';
import { planBundle } from '../../src/change/output/plan-bundle.ts';
import { indexTopology } from '../../src/design/graph/topology-index.ts';
import type { Topology } from '../../src/design/model/topology.ts';
import { buildSite } from '../../src/design/site/site.ts';
import { importedDesign } from '../../src/testing/imports/host-files.ts';
import { stackedDesign } from '../../src/testing/plans/planned.ts';
import { configDesigns } from '../configs/designs.ts';
import { runProgram } from '../configs/tools.ts';
import { toolsFolder } from '../lab/programs.ts';

const tools = toolsFolder(path.resolve(import.meta.dirname, '../..'));
const kubeadm = path.join(tools, 'kubeadm');

function changed(design: Topology, change: (copy: Topology) => unknown): Topology {
  const copy = structuredClone(design);
  change(copy);
  return copy;
}

const withSetting = (design: Topology): Topology =>
  changed(design, ({ cluster }) => cluster.schedulerOptions.push({ name: 'v', value: '3' }));

const upgraded = (design: Topology): Topology =>
  changed(design, ({ cluster }) => {
    cluster.kubernetesVersion = cluster.kubernetesVersion.replace(/\d+$/, (n) => `${+n + 1}`);
  });

/** The first master of `design` as a folder. A stub of kubectl reads the ConfigMap from a file. */
async function installedMaster(design: Topology, patch?: string) {
  const root = fs.mkdtempSync(path.join(tmpdir(), 'quorate-master-'));
  onTestFinished(() => fs.rmSync(root, { recursive: true, force: true }));
  const write = (file: string, text: string): void => {
    fs.mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
    fs.writeFileSync(path.join(root, file), text, { mode: 0o755 });
  };
  const read = (file: string): string => fs.readFileSync(path.join(root, file), 'utf8');
  const { stdout } = await runProgram(kubeadm, ['version', '-o', 'short']);
  design.cluster.kubernetesVersion = stdout.trim().slice(1);
  delete design.cluster.featureGates;
  const patches = { InitConfiguration: { patches: { directory: `${root}/patches` } } };
  if (patch !== undefined) {
    write('patches/kube-apiserver.yaml', patch);
    for (const host of design.hosts) host.kubeadm = patches;
  }
  const [master] = buildSite(indexTopology(design)).controlPlanes;
  const init = filesOfHost(design, master!.host.id)[initPath]!;
  write('init.yaml', init);
  write('configmap', init.split(/^---\n/m)[1]!);
  write(
    'bin/kubectl',
    `#!/bin/sh\ncase $* in *configmap*) exec cat ${root}/configmap ;; esac\nexec ${tools}/kubectl "$@"\n`,
  );
  // Stands in for the script `on`: runs its last argument on this one master.
  write('on', '#!/bin/sh\nfor last; do :; done\nexec sh -c "$last"\n');
  fs.mkdirSync(`${root}/manifests`);
  for (const phase of ['control-plane all', 'etcd local']) {
    const words = `init phase ${phase} --dry-run --config ${root}/init.yaml`.split(' ');
    const env = { KUBEADM_INIT_DRYRUN_DIR: `${root}/manifests` };
    expect(await runProgram(kubeadm, words, { env })).toMatchObject({ status: 0 });
  }
  return {
    write,
    read,
    patches,
    /** Changes a YAML file as an operator would. */
    // oxlint-disable-next-line no-explicit-any
    edit(file: string, change: (document: any) => unknown): void {
      const document: unknown = parse(read(file));
      change(document);
      write(file, stringify(document));
    },
    /** What the dry runs of step 1 print. Empty if all pass. */
    async complaint(to: Topology, from = design): Promise<string> {
      const plan = { ...planChange(from, to), running: from, problems: [] };
      const files = planBundle(plan, { from: 'a', to: 'b' }, 'en');
      const script = files.find((file) => file.path === 'check-manifests.sh')?.content ?? '';
      write(
        'check-manifests.sh',
        script.replaceAll('/etc/kubernetes/manifests', `${root}/manifests`),
      );
      const calls = (plan.steps[0]?.check ?? [])
        .flatMap((item) => ('commands' in item ? item.commands : []))
        .filter((line) => line.includes('check-manifests'));
      expect(calls).not.toEqual([]);
      const env = { PATH: `${root}/bin:${tools}:/usr/bin:/bin` };
      const ran = await runProgram('sh', ['-c', calls.join('\n')], { cwd: root, env });
      expect(ran.status === 0).toBe(ran.stdout + ran.stderr === '');
      return ran.stdout + ran.stderr;
    },
  };
}

/** The lines of a complaint without its headings, each once. */
const listedIn = (complaint: string): string[] => [
  ...new Set(
    complaint
      .split('\n')
      .filter((line) => line !== '' && !line.startsWith('From the '))
      .map((line) => line.trim()),
  ),
];

const programs = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
const apiServer = 'manifests/kube-apiserver.yaml';
const limit = 'spec: {containers: [{name: kube-apiserver, resources: {limits: {memory: 4Gi}}}]}\n';

const designs = configDesigns.filter(({ name }) => /^(?:external-5|IPv6|bank)/.test(name));

// `npm run lab:tools` builds both programs, if Go is installed.
describe.skipIf(!fs.existsSync(path.join(tools, 'kubectl')))('the check of the manifests', () => {
  it.each(designs)('passes for $name as Quorate installs it', async ({ build }) => {
    const design = build();
    const master = await installedMaster(design);
    expect(await master.complaint(upgraded(withSetting(design)))).toBe('');
  });

  it('passes with patches, and if the target drops or changes a setting', async () => {
    const design = changed(stackedDesign(3), ({ cluster }) => {
      cluster.auditLog = true;
      cluster.apiServerOptions = [{ name: 'max-requests-inflight', value: '800' }];
    });
    const master = await installedMaster(design, limit);
    const target = changed(upgraded(design), ({ cluster }) => {
      cluster.auditLog = false;
      cluster.apiServerOptions = [{ name: 'max-requests-inflight', value: '900' }];
    });
    expect(await master.complaint(target)).toBe('');
    const unpatched = changed(design, ({ hosts }) => hosts.map((host) => delete host.kubeadm));
    expect(await master.complaint(upgraded(unpatched), unpatched)).toContain(
      'fields of kube-apiserver: containers.resources.limits.memory',
    );
  });

  it('stops an upgrade at edits until the design, the ConfigMap and a patch have them', async () => {
    const design = stackedDesign(3);
    const master = await installedMaster(design);
    const flag = { name: 'encryption-provider-config', value: '/etc/kubernetes/enc/hunter2.yaml' };
    const folder = '/etc/kubernetes/enc';
    master.edit(apiServer, ({ spec }) => {
      spec.containers[0].command.push(`--${flag.name}`, flag.value);
      spec.containers[0].volumeMounts.push({ name: 'enc', mountPath: folder, readOnly: true });
      spec.containers[0].resources.limits = { memory: '4096Mi' };
      spec.volumes.push({ name: 'enc', hostPath: { path: folder } });
    });
    const lost = [
      '  fields of kube-apiserver: containers.resources.limits.memory',
      '  flags of kube-apiserver: --encryption-provider-config',
      '  volumes of kube-apiserver: enc',
    ].join('\n');
    const intro = 'kubeadm would write manifests that lack or change these:';
    expect(await master.complaint(upgraded(design))).toBe(
      ['design', 'ConfigMap kubeadm-config']
        .map((source) => `From the ${source}, ${intro}\n${lost}\n`)
        .join(''),
    );

    const file = `master-1/etc/kubernetes/${apiServer}`;
    const { cluster } = (await importedDesign([{ file, text: master.read(apiServer) }]))!;
    master.write('patches/kube-apiserver.yaml', limit);
    const known = changed(design, (copy) => {
      const { apiServerOptions, kubeadm: fields } = cluster;
      Object.assign(copy.cluster, { apiServerOptions, kubeadm: fields });
      for (const host of copy.hosts) host.kubeadm = master.patches;
    });
    expect(await master.complaint(upgraded(known), known)).toMatch(
      /^From the ConfigMap.*\n.*--encryption-provider-config\n.*: enc\n$/,
    );
    master.edit('configmap', ({ apiServer: part }) => {
      part.extraArgs.push(flag);
      part.extraVolumes = [{ name: 'keys', hostPath: folder, mountPath: folder }];
    });
    expect(await master.complaint(upgraded(known), known)).toBe('');
  });

  it.each([
    ['kube-apiserver', '--enable-admission-plugins=NodeRestriction,AlwaysPullImages', true, true],
    ['etcd', '--data-dir=/data/etcd', true, true],
    ['etcd', '--listen-metrics-urls=http://10.0.0.21:2381', true, false],
    ['etcd', '--initial-cluster-state=existing', false, false],
  ])('of %s with %s stops an upgrade: %s, a join: %s', async (program, flag, ...stops) => {
    const design = stackedDesign(2);
    const master = await installedMaster(design);
    master.edit(`manifests/${program}.yaml`, ({ spec }) => spec.containers[0].command.push(flag));
    const { kubernetesVersion } = design.cluster;
    const larger = changed(stackedDesign(3), (copy) =>
      Object.assign(copy.cluster, { kubernetesVersion }),
    );
    const said = [await master.complaint(upgraded(design)), await master.complaint(larger)];
    const named = `flags of ${program}: ${flag.split('=')[0]}`;
    expect(said.map((text) => text.split('\n')[1]?.trim())).toEqual(
      stops.map((stop) => (stop ? named : undefined)),
    );
  });

  it('names edited fields without their values, and passes after the advice', async () => {
    const design = stackedDesign(3);
    const master = await installedMaster(design);
    const ofPod = {
      hostAliases: [{ ip: '192.0.2.7', hostnames: ['login.corp.example'] }],
      dnsPolicy: 'ClusterFirstWithHostNet',
      securityContext: { runAsUser: 1234 },
      terminationGracePeriodSeconds: 77,
    };
    const livenessProbe = { failureThreshold: 99 };
    master.edit(apiServer, ({ spec }) => {
      Object.assign(spec, ofPod);
      Object.assign(spec.containers[0].livenessProbe, livenessProbe);
    });
    const mirror = 'mirror.corp.example:5000/k8s';
    for (const file of programs.map((name) => `manifests/${name}.yaml`))
      master.write(file, master.read(file).replace('registry.k8s.io', mirror));
    expect(listedIn(await master.complaint(upgraded(design)))).toEqual([
      'fields of etcd: containers.image',
      'fields of kube-apiserver: containers.image containers.livenessProbe.failureThreshold dnsPolicy ' +
        'hostAliases.hostnames hostAliases.ip securityContext.runAsUser terminationGracePeriodSeconds',
      'fields of kube-controller-manager: containers.image',
      'fields of kube-scheduler: containers.image',
    ]);

    const containers = [{ name: 'kube-apiserver', livenessProbe }];
    master.write('patches/kube-apiserver.yaml', stringify({ spec: { ...ofPod, containers } }));
    master.edit('configmap', (config) => (config.imageRepository = mirror));
    const known = changed(design, ({ cluster, hosts }) => {
      cluster.imageRegistry = mirror;
      for (const host of hosts) host.kubeadm = master.patches;
    });
    expect(await master.complaint(upgraded(known), known)).toBe('');
  });

  it('passes if only values differ that kubeadm derives', async () => {
    const design = stackedDesign(3);
    const master = await installedMaster(design);
    master.edit('manifests/kube-scheduler.yaml', ({ spec }) => {
      const [container] = spec.containers;
      // The host follows `--bind-address`. The path is that of kubeadm 1.31, and the port that of 1.33.
      Object.assign(container.livenessProbe.httpGet, {
        host: '10.0.0.21',
        path: '/healthz',
        port: 10259,
      });
      // From a longer `controlPlaneComponentHealthCheck` at the installation.
      container.startupProbe.failureThreshold = 60;
      container.ports = [{ containerPort: 1234 }];
      container.image = 'registry.k8s.io/kube-scheduler:v1.30.0';
    });
    expect(await master.complaint(upgraded(design))).toBe('');
  });

  it('checks etcd if each phase has its own subfolder, as with kubeadm 1.31', async () => {
    const design = stackedDesign(3);
    const master = await installedMaster(design);
    const folder = 'KUBEADM_INIT_DRYRUN_DIR';
    master.write(
      'bin/kubeadm',
      `#!/bin/sh\n${folder}=$(mktemp -d "$${folder}/XXXXXX") exec ${kubeadm} "$@"\n`,
    );
    const flag = { name: 'log-level', value: 'warn' };
    master.edit('manifests/etcd.yaml', ({ spec }) =>
      spec.containers[0].command.push('--log-level=warn'),
    );
    expect(listedIn(await master.complaint(upgraded(design)))).toEqual([
      'flags of etcd: --log-level',
    ]);

    master.edit('configmap', ({ etcd }) => etcd.local.extraArgs.push(flag));
    const known = changed(design, ({ etcdClusters }) => etcdClusters[0]!.options.push(flag));
    expect(await master.complaint(upgraded(known), known)).toBe('');
  });

  it('fits the longest list into the 12 lines that change.sh shows', async () => {
    const design = stackedDesign(3);
    const master = await installedMaster(design);
    for (const program of programs) {
      master.edit(`manifests/${program}.yaml`, ({ spec }) => {
        spec.dnsPolicy = 'Default';
        spec.containers[0].command.push('--own');
        spec.containers[0].env = [{ name: 'OWN', value: '1' }];
        spec.containers[0].volumeMounts.push({ name: 'own', mountPath: '/own' });
        spec.volumes.push({ name: 'own', hostPath: { path: '/own' } });
      });
    }
    const [first = ''] = (await master.complaint(upgraded(design))).split('\nFrom ');
    expect(first.match(/s of [\w-]+:/g)).toHaveLength(16);
    expect(first.split('\n').length).toBeLessThanOrEqual(12);
  });

  it('stops, and says why, if kubeadm cannot answer', async () => {
    const design = stackedDesign(3);
    const master = await installedMaster(design);
    master.edit('configmap', (config) => (config.networking.serviceSubnet = 'none'));
    expect(await master.complaint(upgraded(design))).toMatch(
      /^kubeadm cannot say what it would write from the ConfigMap[^]*serviceSubnet/,
    );
  });
});
