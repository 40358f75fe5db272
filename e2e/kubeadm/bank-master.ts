import { existsSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { onTestFinished } from 'vitest';
import { bankDesign } from '../../src/testing/designs/bank-design.ts';
import { interfacesOf, unpackBundle } from '../configs/bundles.ts';
import { inNetns, runProgram } from '../configs/tools.ts';
import { toolsFolder } from '../lab/programs.ts';

const tools = toolsFolder(path.resolve(import.meta.dirname, '../..'));

/** `npm run lab:tools` provides the programs. */
export const isBuilt = ['kubeadm', 'kube-apiserver', 'etcd'].every((name) =>
  existsSync(path.join(tools, name)),
);

/** The bank’s bundle for the kubeadm that is built, and a way to run a script on its first master. */
export async function bankMaster() {
  const version = await runProgram(path.join(tools, 'kubeadm'), ['version', '-o', 'short']);
  const design = bankDesign();
  design.cluster.kubernetesVersion = version.stdout.trim().replace(/^v/, '');
  const unpacked = unpackBundle(design);
  onTestFinished(() => unpacked.remove());
  const [master] = unpacked.hosts;
  if (master?.address === undefined) throw new Error('no master');
  const overlay = unpacked.root(master);
  for (const top of ['var', 'root']) mkdirSync(path.join(overlay, top), { recursive: true });
  const env = { TOOLS: tools, ADDRESS: master.address };
  const options = { cwd: unpacked.folder, interfaces: interfacesOf(master), overlay, env };
  return { design, unpacked, run: (script: string) => inNetns(script, options) };
}
