import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import type { InventoryId } from '../../src/design/model/control-plane/installer.ts';
import {
  chooseInstaller,
  distributionDesign,
} from '../../src/testing/designs/distribution-designs.ts';
import { unpackBundle } from './bundles.ts';
import { describeWith, programPath, runProgram } from './tools.ts';

function unpack(installer: InventoryId) {
  const design = distributionDesign({ installer: 'k3s', front: 'pair', setting: 'company' });
  const { folder, remove } = unpackBundle(chooseInstaller(installer, design));
  onTestFinished(remove);
  const read = (file: string): string => readFileSync(path.join(folder, file), 'utf8');
  const write = (file: string, text: string): void => {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    writeFileSync(path.join(folder, file), text, { mode: 0o755 });
  };
  /** Runs the README's first block that has `text`, with `/etc/kubeasz` inside the folder. */
  const run = async (text: string): Promise<string> => {
    const blocks = read('README.md').match(/(?<=```sh\n)[^`]+/g) ?? [];
    const block = blocks.find((each) => each.includes(text)) ?? 'false';
    const script = `PATH=$PWD/bin:$PATH\n${block.replaceAll('/etc/kubeasz', 'kubeasz')}`;
    const { status, stdout, stderr } = await runProgram('sh', ['-c', script], { cwd: folder });
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    return stdout;
  };
  return { read, write, run };
}

describeWith(['ansible-inventory'], 'the README for Kubespray', () => {
  it('gives Ansible the hosts, their group variables and the ssh user', async () => {
    const { write, run } = unpack('kubespray');
    write('private/kubespray/inventory/sample', '');
    write(
      'private/venv/bin/ansible-playbook',
      `#!/bin/sh\n[ "$3 $4" = '-u root' ] && ${programPath('ansible-inventory')} "$1" "$2" --host master-1`,
    );
    await run('cp -R');
    const variables = JSON.parse(await run('cluster.yml'));
    expect(variables).toMatchObject({ loadbalancer_apiserver: { address: '10.0.0.100' } });
    expect(variables).not.toHaveProperty('ansible_user');
  });
});

it('gives KubeKey its inventory and its config', async () => {
  const { write, run } = unpack('kubekey');
  write('private/kk', '#!/bin/sh\ngrep -h ^kind: "$4" "$6"');
  expect(await run('kk create')).toBe('kind: Inventory\nkind: Config\n');
});

it('gives kubeasz its inventory, the version and the names of the API', async () => {
  const { read, write, run } = unpack('kubeasz');
  const folder = 'kubeasz/clusters/kubernetes';
  write('bin/docker', '#!/bin/sh');
  write(`${folder}/config.yml`, 'K8S_VER: old\nMASTER_CERT_HOSTS:\n  - old\n\nMAX_PODS: 110\n');
  await run('ezctl new');
  expect(read(`${folder}/hosts`)).toBe(read('tools/kubeasz/hosts'));
  expect(parse(read(`${folder}/config.yml`))).toEqual({
    K8S_VER: JSON.parse(read('topology.json')).cluster.kubernetesVersion,
    MASTER_CERT_HOSTS: ['api.corp.internal', '10.0.0.100'],
    MAX_PODS: 110,
  });
});
