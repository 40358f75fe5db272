import { expect, it } from 'vitest';
import { findConfigsInText, onceForCopies } from './pieces.ts';

const inventory = '[kube_control_plane]\ncp-1 ip=10.0.0.11\n';
const kubeadm = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n';

const readersOf = (text: string, file: string): string[] =>
  findConfigsInText(text, file).map(({ reader }) => reader.id);

it('finds each config in a page, with its line numbers', () => {
  const page = `# Ours\n\`\`\`ini\n${inventory}\`\`\`\nThen\n\`\`\`yaml\n${kubeadm}\`\`\`\n`;
  const pieces = findConfigsInText(page, 'README.md');
  expect(pieces.map(({ reader }) => reader.id)).toEqual(['ansible', 'kubeadm']);
  expect(pieces[1]?.text.split('\n').indexOf('kind: ClusterConfiguration')).toBe(
    page.split('\n').indexOf('kind: ClusterConfiguration'),
  );
});

it('finds none in a diagram, a design or source code', () => {
  expect(readersOf(inventory, 'hosts')).toEqual(['ansible']);
  expect(readersOf(`const text = \`\n${inventory}\`;\n`, 'hosts.test.ts')).toEqual([]);
  expect(readersOf(`text = """\n${kubeadm}"""\n`, 'make.py')).toEqual([]);
  expect(readersOf('flowchart TB\n  lb[haproxy] --> m1[master]\n', 'a.mmd')).toEqual([]);
  expect(readersOf('apiVersion: quorate/v3\nkind: Topology\nhosts: []\n', 'a.yaml')).toEqual([]);
});

it('examines a file again only if its text or its path on the host differs', () => {
  const firstCopyOf = onceForCopies(({ file }) => file);
  const files = [
    ['out/hosts/w1/install.sh', 'a'],
    ['out/hosts/w2/install.sh', 'a'],
    ['out/hosts/w3/install.sh', 'b'],
    ['w1/etc/rancher/k3s/config.yaml', 'a'],
    ['w2/etc/rancher/k3s/config.yaml', 'a'],
    ['w2/etc/other/config.yaml', 'a'],
  ] as const;
  expect(files.map(([file, text]) => firstCopyOf({ file, text }))).toEqual(
    [0, 0, 2, 3, 3, 5].map((at) => files[at]![0]),
  );
});
