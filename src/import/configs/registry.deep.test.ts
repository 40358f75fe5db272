import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { importConfigs, isConfig } from './read-configs.ts';
import { configReaders } from './registry.ts';

/** Parts of files that the readers support, in unusual combinations. */
const pieces = [
  'apiVersion: kubeadm.k8s.io/v1beta4',
  'kind: ClusterConfiguration',
  'kind: Node',
  'apiVersion: v1',
  'apiVersion: kubekey.kubesphere.io/v1alpha2',
  'kind: Cluster',
  'spec: { hosts: [{ name: a }], roleGroups: { master: [a, "b[1:"] } }',
  'etcd: { external: { endpoints: [http://[::1, "", 7] } }',
  '  certSANs: [a1, a2, 10.0.0.1]',
  '[kube_control_plane]',
  '[kube_control_plane:children]',
  'cp[1:99999999] ip=10.0.0.1',
  'node_labels={"a": [}',
  'ETCD_INITIAL_CLUSTER=a=,=b,a=https://[::1]:x',
  'ETCD_NAME="',
  'etcd --name \\',
  'cat <<EOF',
  'EOF',
  '---',
  '&a [*a, *b]',
  '<<: *a',
  '\tx: y',
  'resource "aws_instance" "master" {',
  '{"format_version":"1.0","terraform_version":"1","values":{"root_module":7}}',
  'machine: { type: controlplane, network: { interfaces: [{ vip: 1 }] } }',
  'tls-san: [a, { b: c }]',
  '{{ x }}',
  '{',
  '}',
];

const confused = fc
  .array(fc.oneof({ weight: 4, arbitrary: fc.constantFrom(...pieces) }, fc.string()), {
    maxLength: 12,
  })
  .map((lines) => lines.join('\n'));

it('reads any text, or says why not', async () => {
  await fc.assert(
    fc.property(confused, confused, async (text, other) => {
      for (const reader of configReaders) {
        expect(typeof reader.canRead(text, 'a')).toBe('boolean');
        expect(typeof reader.read(text, 'a').ok).toBe('boolean');
      }
      isConfig({ file: 'a', text });
      await importConfigs([
        { file: 'a', text },
        { file: 'b', text: other },
      ]);
    }),
  );
});
