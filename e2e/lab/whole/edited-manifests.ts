/** An upgrade of a cluster whose API servers got encryption, an audit log and a host alias by hand. */
import { isDeepStrictEqual } from 'node:util';
import { parse, stringify } from 'yaml';
import { auditPolicyText } from '../../../src/bundle/kubernetes/audit-policy.ts';
import { applyOrThrow } from '../../../src/design/commands/apply.ts';
import type { Topology } from '../../../src/design/model/topology.ts';
import { importConfigs } from '../../../src/import/configs/read-configs.ts';
import { labDesignOf } from '../design.ts';
import { LabError } from '../lab-error.ts';
import { labReleases } from './cache.ts';
import { collectFiles } from './collect.ts';
import { exportPlan, finishScript, startScript, type ScriptRun } from './scripts.ts';
import { lastLines, PlayFailure, type WholePlay, type WholeStage } from './stage.ts';

const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';
const [keys, policy, log] = ['/etc/kubernetes/enc', '/etc/kubernetes/audit.yaml', '/var/log/audit'];

const flags = [
  { name: 'encryption-provider-config', value: `${keys}/enc.yaml` },
  { name: 'audit-policy-file', value: policy },
  { name: 'audit-log-path', value: `${log}/api.log` },
];
const volumes = [
  { name: 'enc', hostPath: keys, mountPath: keys, readOnly: true, pathType: 'DirectoryOrCreate' },
  { name: 'audit', hostPath: policy, mountPath: policy, readOnly: true, pathType: 'File' },
  { name: 'audit-log', hostPath: log, mountPath: log, pathType: 'DirectoryOrCreate' },
];
const alias = { ip: '192.0.2.7', hostnames: ['login.corp.example'] };
const patches = '/etc/kubernetes/own-patches';
const encryption = stringify({
  apiVersion: 'apiserver.config.k8s.io/v1',
  kind: 'EncryptionConfiguration',
  resources: [
    {
      resources: ['secrets'],
      providers: [
        { aescbc: { keys: [{ name: 'one', secret: btoa('k'.repeat(32)) }] } },
        { identity: {} },
      ],
    },
  ],
});

export function editedManifestPlays(stage: WholeStage): WholePlay[] {
  if (stage.design.topology.cluster.kubernetesVersion !== labReleases.older)
    throw new LabError(`This play needs a design with Kubernetes ${labReleases.older}.`);
  const masters = stage.design.site.controlPlanes.map(({ name }) => name);
  const onMasters = (command: string): Promise<string[]> =>
    Promise.all(masters.map((name) => stage.hosts.sh(name, command)));
  const state = async (): Promise<string> =>
    (await onMasters('cksum /etc/kubernetes/manifests/*; kubeadm version')).join();
  let imported: Topology;

  const edit = async (): Promise<void> => {
    for (const name of masters) await editManifest(stage, name);
    await stage.kubectl('create secret generic before --from-literal=word=readable');
  };
  const stop = async (): Promise<void> => {
    imported = await importCluster(stage);
    const run = planUpgrade(stage, 'imported', imported);
    const before = await state();
    const { status, output } = await startScript(stage, run, '');
    const names = [...[...flags, ...volumes].map(({ name }) => name), 'hostAliases.ip'];
    const report = output.slice(output.indexOf('kubeadm would write manifests'));
    if (status !== 1 || !names.every((name) => report.includes(name)))
      throw new PlayFailure(`The plan did not stop at the edits.\n${lastLines(output)}`);
    if (['enc.yaml', alias.ip, ...alias.hostnames].some((value) => report.includes(value)))
      stage.fault('The check has printed a value.');
    if (report.includes('--from 2') || !report.includes('Secrets would become unreadable'))
      stage.fault('The advice does not insist on the encryption.');
    if ((await state()) !== before) stage.fault('The plan has changed a master before it stopped.');
  };
  const upgrade = async (): Promise<void> => {
    await addToConfigMap(stage);
    const patch = stringify({ spec: { hostAliases: [alias] } });
    for (const name of masters)
      await stage.hosts.sh(
        name,
        `mkdir -p ${patches} && cat >${patches}/kube-apiserver.yaml`,
        patch,
      );
    const run = planUpgrade(stage, 'patched', withPatchesFolder(imported));
    await finishScript(stage, run, '');
    stage.design = run.target;
    const local = `--server https://localhost:${run.target.topology.cluster.apiServerPort} --tls-server-name kubernetes`;
    const seen = await onMasters(
      `: >${log}/api.log; kubectl --kubeconfig /etc/kubernetes/admin.conf ${local} get secret before -o jsonpath={.data.word} && sleep 2 && grep -aq '"name":"before"' ${log}/api.log`,
    );
    if (seen.some((word) => atob(word) !== 'readable')) stage.fault('The Secret has changed.');
    const stored = await stage.kubectl('-n kube-system get configmap kubeadm-config -o yaml');
    if (!flags.every(({ value }) => stored.includes(value)))
      stage.fault('The ConfigMap has lost a flag.');
    for (const text of await onMasters(`cat ${manifest}`)) {
      if (!text.includes(`:v${labReleases.newer}`)) stage.fault('A manifest has the old version.');
      if (!isDeepStrictEqual(parse(text).spec.hostAliases, [alias]))
        stage.fault('A manifest has lost the host alias.');
    }
  };
  return [
    {
      title: 'Encryption, an audit log and a host alias are added by hand',
      run: edit,
      startsEmpty: true,
    },
    { title: 'The upgrade of the import stops before any change', run: stop },
    { title: 'After its advice, the upgrade keeps all three', run: upgrade },
  ];
}

async function editManifest(stage: WholeStage, master: string): Promise<void> {
  const pod = parse(await stage.hosts.sh(master, `cat ${manifest}`));
  pod.spec.hostAliases = [alias];
  const [container] = pod.spec.containers;
  container.command.push(...flags.map(({ name, value }) => `--${name}=${value}`));
  for (const { name, hostPath, mountPath, readOnly, pathType } of volumes) {
    container.volumeMounts.push({ name, mountPath, readOnly });
    pod.spec.volumes.push({ name, hostPath: { path: hostPath, type: pathType } });
  }
  await stage.hosts.sh(master, `mkdir -p ${keys} && cat >${keys}/enc.yaml`, encryption);
  await stage.hosts.sh(master, `cat >${policy}`, auditPolicyText('Written by hand.'));
  await stage.hosts.sh(master, `cat >/root/pod && mv /root/pod ${manifest}`, stringify(pod));
  await stage.hosts.sh(master, `timeout 110 sh -c 'until [ -s ${log}/api.log ]; do sleep 2; done'`);
  await stage.settle();
}

async function importCluster(stage: WholeStage): Promise<Topology> {
  const { result } = await importConfigs(await collectFiles(stage));
  if (!result.ok) throw new PlayFailure('The collected files give no design.');
  return result.design.topology;
}

/** Follows the advice of the plan: sets `HOST.kubeadm.InitConfiguration.patches.directory`. */
function withPatchesFolder(topology: Topology): Topology {
  const masters = topology.components.filter(({ kind }) => kind === 'control-plane');
  const hosts = topology.hosts.map((host) => {
    if (!masters.some((master) => master.host === host.id)) return host;
    const InitConfiguration = {
      ...host.kubeadm?.['InitConfiguration'],
      patches: { directory: patches },
    };
    return { ...host, kubeadm: { ...host.kubeadm, InitConfiguration } };
  });
  return { ...topology, hosts };
}

function planUpgrade(stage: WholeStage, name: string, topology: Topology): ScriptRun {
  const patch = { kubernetesVersion: labReleases.newer };
  const upgraded = applyOrThrow(topology, { type: 'update-settings', part: 'cluster', patch });
  const target = labDesignOf('upgraded', upgraded);
  const design = labDesignOf(name, topology);
  const folder = exportPlan({ design, hosts: stage.hosts }, target);
  // The script asks for the name, because the plan does not start from the installed design.
  const answers = `(echo ${topology.cluster.clusterName}; yes yes)`;
  return { folder, script: 'change.sh', target, straight: true, answers };
}

/** Follows the advice of the plan, as `kubectl edit` would. */
async function addToConfigMap(stage: WholeStage): Promise<void> {
  const map = JSON.parse(await stage.kubectl('-n kube-system get cm kubeadm-config -o json'));
  const config = parse(map.data.ClusterConfiguration);
  config.apiServer.extraArgs.push(...flags);
  config.apiServer.extraVolumes = volumes;
  map.data.ClusterConfiguration = stringify(config);
  await stage.kubectl('replace --validate=false -f -', JSON.stringify(map));
}
